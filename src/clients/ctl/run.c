/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Parses the command line and runs the verb. */

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/secret.h"
#include "ctl/complete.h"
#include "ctl/document.h"
#include "ctl/edited.h"
#include "ctl/fields.h"
#include "ctl/headlines.h"
#include "ctl/id-prefix.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/pasted.h"
#include "ctl/presets.h"
#include "ctl/repeated-add.h"
#include "ctl/short-add.h"
#include "ctl/values.h"
#include "ctl/verbs.h"
#include "display/text.h"

void context_done(Context *context) {
        assert(context);

        (void) pager_close(context);
        (void) client_free(context->client);
        g_free(context->address);
        g_free(context->host);
        g_free(context->machine);
        g_free(context->subject_name);
        g_clear_pointer(&context->headlines, g_ptr_array_unref);
        (void) secret_free(context->new_token);
}

static JsonMode json_mode(const char *text) {
        if (!*text)
                return output_is_terminal() ? JSON_PRETTY : JSON_SHORT;
        return g_str_equal(text, "pretty")  ? JSON_PRETTY
               : g_str_equal(text, "short") ? JSON_SHORT
                                            : JSON_OFF;
}

static void take_output_options(Context *context, const Arguments *arguments) {
        const char *json = arguments_text(arguments, "json");

        if (json && !arguments_list(arguments, "json")) /* a list is the setting of an HTTP check */
                context->json = json_mode(json);
        if (arguments_given(arguments, "quiet"))
                context->quiet = arguments_bool(arguments, "quiet");
        if (arguments_given(arguments, "no-legend"))
                context->no_legend = arguments_bool(arguments, "no-legend");
        if (arguments_given(arguments, "full"))
                context->full = arguments_bool(arguments, "full");
        if (arguments_given(arguments, "no-pager"))
                context->no_pager = arguments_bool(arguments, "no-pager");
        if (arguments_given(arguments, "no-ask-password"))
                context->no_ask_password = arguments_bool(arguments, "no-ask-password");
}

static ExitStatus take_connection_options(Context *context, const Arguments *arguments) {
        bool system = arguments_bool(arguments, "system"), user = arguments_bool(arguments, "user");
        const char *address = arguments_text(arguments, "address");

        if (system + user + (address != NULL) > 1)
                return fail(STATUS_USAGE, "Use only one of --system, --user and --address.");
        if (address && !*address)
                return fail(STATUS_USAGE, "--address must not be empty.");

        context->bus_choice = system ? BUS_SYSTEM : user ? BUS_SESSION : address ? BUS_ADDRESS : BUS_CHOOSE;
        context->address = g_strdup(address);
        return STATUS_DONE;
}

/* -H and -M are also valid after the verb. */
static ExitStatus take_place(Context *context, const Arguments *arguments) {
        const char *host = arguments_text_by_letter(arguments, 'H'),
                   *machine = arguments_text_by_letter(arguments, 'M');

        if ((host && !*host) || (machine && !*machine))
                return fail(STATUS_USAGE, "%s must not be empty.", host && !*host ? "--host" : "--machine");
        /* A habit from curl. The header may be a secret, so it is not quoted. */
        if (host && strstr(host, ": "))
                return fail(STATUS_USAGE, "-H selects a remote host. For an HTTP header, use --header.");
        if (host) {
                g_free(context->host);
                context->host = g_strdup(host);
        }
        if (machine) {
                g_free(context->machine);
                context->machine = g_strdup(machine);
        }
        if ((context->host && context->machine) ||
                        ((context->host || context->machine) && context->bus_choice == BUS_ADDRESS))
                return fail(STATUS_USAGE, "Use only one of --host, --machine and --address.");
        if (context->host && context->bus_choice == BUS_SESSION)
                return fail(STATUS_USAGE, "--user cannot be combined with --host. Only the system bus of a "
                                          "remote host is reachable.");
        return STATUS_DONE;
}

static ExitStatus print_version(void) {
        (void) printf("quctl version %s\n", QUPTIME_VERSION);
        return STATUS_DONE;
}

static ExitStatus check_words(const Verb *verb, const Arguments *arguments) {
        const Flag *split = arguments_split_option(arguments);
        size_t n = arguments_n_words(arguments), least, most;

        verb_count_args(verb, &least, &most);
        if (n < least)
                return fail(STATUS_USAGE, "Too few arguments. Usage: quctl %s %s", verb->name, verb->args);
        if (n > most && split)
                return fail(STATUS_USAGE,
                                "Unexpected argument after the value of --%s. %s Usage: quctl %s%s%s",
                                split->name,
                                split->type == FLAG_LIST && !(split->bits & FLAG_REPEATED)
                                                ? "Separate a list with commas, and without spaces."
                                                : "Put a value with spaces or * in quotes.",
                                verb->name, verb->args ? " " : "", verb->args ?: "");
        if (n > most && g_strcmp0(verb->method, "EditCheck") == 0 && verb->type && n == 2)
                return fail(STATUS_USAGE, "Unexpected argument: expected 1, but got 2. To change the "
                                          "target, run \"quctl check edit NAME --target TARGET\".");
        if (n > most) /* not quoted: it may be the rest of a secret that contains a space */
                return fail(STATUS_USAGE,
                                "Unexpected argument: expected %zu, but got %zu. Usage: quctl %s%s%s", most,
                                n, verb->name, verb->args ? " " : "", verb->args ?: "");
        return STATUS_DONE;
}

static ExitStatus complete_word(Context *context, const Verb *verb, Arguments *arguments) {
        g_autofree char *id = NULL;
        ExitStatus status;

        status = id_complete(context, verb->listed_by, arguments_word(arguments, 0), &id);
        if (status != STATUS_DONE)
                return status;

        arguments_replace_word(arguments, 0, id);
        if (verb->method && is_for_people(context) && g_uuid_string_is_valid(id))
                return id_find_name(context, verb->listed_by, id, &context->subject_name);
        return STATUS_DONE;
}

static ExitStatus complete_list(
                Context *context, const char *method, const Flag *flag, Arguments *arguments) {
        char *const *list = arguments_list(arguments, flag->name);
        ExitStatus status = STATUS_DONE;

        for (size_t i = 0; list && list[i] && status == STATUS_DONE; i++) {
                g_autofree char *id = NULL;

                status = id_complete(context, method, list[i], &id);
                if (status == STATUS_DONE)
                        arguments_replace_item(arguments, flag->name, i, id);
        }
        return status;
}

static ExitStatus complete_ids(Context *context, const Verb *verb, Arguments *arguments) {
        ExitStatus status = STATUS_DONE;

        if (verb->listed_by && arguments_n_words(arguments) > 0)
                status = complete_word(context, verb, arguments);
        for (const Flag *flag = verb->flags; flag && flag->name && status == STATUS_DONE; flag++)
                if (flag->bits & FLAG_ALERTS)
                        status = complete_list(context, "ListAlerts", flag, arguments);
                else if (g_strcmp0(flag->value, "CHECK,…") == 0)
                        status = complete_list(context, "ListChecks", flag, arguments);
        return status;
}

/* HTTP checks have a setting --json=PATH=VALUE. Any other --json still selects the output. Returns the
 * remaining arguments; the caller frees the array. */
static char **take_json_output(Context *context, const Verb *verb, char *const *argv) {
        const Flag *output = flag_find(output_flags, "json", /* letter= */ 0);
        bool is_shadowed = flag_find(verb->flags, "json", /* letter= */ 0);
        char **rest = g_new0(char *, g_strv_length((char **) argv) + 1), **end = rest;

        for (; *argv; argv++) {
                const char *next = argv[1] ?: "-";

                is_shadowed = is_shadowed && !g_str_equal(*argv, "--");
                if (is_shadowed && g_str_has_prefix(*argv, "--json=") &&
                                flag_allows(output, *argv + strlen("--json=")))
                        context->json = json_mode(*argv + strlen("--json="));
                else if (is_shadowed && g_str_equal(*argv, "--json") &&
                                (*next == '-' || flag_allows(output, next)))
                        context->json = json_mode(*next == '-' ? "" : *++argv);
                else
                        *end++ = *argv;
        }
        return rest;
}

static Arguments *arguments_of(const Verb *verb) {
        Arguments *arguments = arguments_new();

        arguments_accept(arguments, verb->flags);
        arguments_accept(arguments, output_flags);
        arguments_refuse(arguments, connection_flags);
        return arguments;
}

static ExitStatus complete_and_run(Context *context, const Verb *verb, Arguments *arguments) {
        ExitStatus status;

        status = values_complete(context, verb, arguments);
        if (status == STATUS_DONE)
                status = complete_ids(context, verb, arguments);
        if (status != STATUS_DONE)
                return status;

        short_add_name(verb, arguments);
        status = verb->run(context, arguments);
        if (status == STATUS_DONE) {
                edited_show(context);
                warnings_show_of_change(context);
        }
        if (status == STATUS_DONE || status == STATUS_DIFFERENT)
                headlines_show_changed(context);
        return status;
}

/* The parser would take that option for the global --user in the wrong place. */
static bool gives_needless_user(const Verb *verb, char *const *argv) {
        if (verb->type != &check_type || !verb->kind || flag_find(verb->flags, "user", /* letter= */ 0))
                return false;
        for (; *argv && !g_str_equal(*argv, "--"); argv++)
                if (g_str_has_prefix(*argv, "--user=") ||
                                (g_str_equal(*argv, "--user") && argv[1] && *argv[1] != '-'))
                        return true;
        return false;
}

static ExitStatus fail_to_parse(const Verb *verb, char *const *argv, const char *error) {
        if (g_str_has_suffix(verb->args ?: "", " COMMAND"))
                return fail(STATUS_USAGE, "%s Put the command and its own options in quotes.", error);
        if (gives_needless_user(verb, argv))
                return fail(STATUS_USAGE,
                                "A check of the type %s has no login. Remove --user and its value.",
                                verb->kind);
        return fail(STATUS_USAGE, "%s", error);
}

static ExitStatus run_verb(Context *context, const Verb *verb, char *const *argv) {
        g_autofree char **rest = take_json_output(context, verb, argv);
        _cleanup_(arguments_freep) Arguments *arguments = arguments_of(verb), *typed = arguments_of(verb);
        g_autofree char *error = NULL;
        ExitStatus status;

        context->verb = verb;
        if (arguments_parse(arguments, rest, /* stop_at_word= */ false, /* ret_used= */ NULL, &error) < 0)
                return fail_to_parse(verb, rest, error);

        if (arguments_bool(arguments, "help")) {
                take_output_options(context, arguments);
                pager_open(context);
                verb_print_help(verb);
                return STATUS_DONE;
        }
        if (arguments_bool(arguments, "version"))
                return print_version();
        take_output_options(context, arguments);
        status = take_place(context, arguments);
        if (status == STATUS_DONE)
                status = check_words(verb, arguments);
        if (status == STATUS_DONE)
                status = pasted_examine(verb, arguments);
        if (status != STATUS_DONE)
                return status;

        (void) arguments_parse(typed, rest, /* stop_at_word= */ false, /* ret_used= */ NULL, &error);
        pasted_split(verb, arguments);
        pasted_split(verb, typed);
        short_add_name(verb, typed);
        context->typed = typed;
        status = complete_and_run(context, verb, arguments);
        context->typed = NULL;
        return status;
}

/* A first pass finds the daemon and the alert. run_verb() reports syntax errors. */
static ExitStatus find_options(Context *context, const Verb **verb, char *const *names, char *const *argv) {
        _cleanup_(arguments_freep) Arguments *arguments = arguments_new();
        g_autofree char *error = NULL;
        ExitStatus status;
        bool needs_type;

        arguments_accept(arguments, (*verb)->flags);
        arguments_accept(arguments, output_flags);
        arguments_refuse(arguments, connection_flags);
        arguments_skip_unknown(arguments);
        (void) arguments_parse(arguments, argv, /* stop_at_word= */ false, /* ret_used= */ NULL, &error);
        take_output_options(context, arguments);
        status = take_place(context, arguments);
        if (status != STATUS_DONE)
                return status;
        context->lookup = arguments_bool(arguments, "help"); /* help starts no daemon */
        needs_type = context->lookup || arguments_have_skipped(arguments) ||
                     arguments_given(arguments, FLAG_RELOAD_PRESET);
        return verb_specialize(context, verb, names, needs_type ? arguments_word(arguments, 0) : NULL);
}

/* Reads the name of a verb, and the options before and within the name, into words (NULL-terminated). If the
 * name is unknown, the arguments that follow are added for the suggestion. Advances *argv. Sets *ret_short
 * only for ctl/short-add.h. */
static ExitStatus parse_verb(
                Arguments *arguments, char *const **argv, char **words, const Verb **ret_short) {
        size_t n = 0, used;
        const Verb *verb;

        while (!(verb = verb_find(words, &used))) {
                g_autofree char *error = NULL, *prefix = g_strjoinv(" ", words);

                if (g_str_equal(prefix, verb_check_add.name)) {
                        *ret_short = short_add_find(*argv);
                        if (*ret_short)
                                break;
                }
                if (verbs_have_prefix(prefix)) {
                        if (arguments_parse(arguments, *argv, /* stop_at_word= */ true, &used, &error) < 0)
                                return fail(STATUS_USAGE, "%s", error);
                        *argv += used;
                        if (used > 0 && **argv && ***argv != '-')
                                continue; /* a target may follow the options */
                }
                if (!**argv)
                        break;
                words[n++] = *(*argv)++;
        }
        if (verb && verb_extend(verb, **argv))
                words[n] = *(*argv)++;
        return STATUS_DONE;
}

static ExitStatus run(Context *context, char *const *argv) {
        _cleanup_(arguments_freep) Arguments *arguments = arguments_new();
        g_autofree char **words = g_new0(char *, g_strv_length((char **) argv) + 1);
        const Verb *verb = NULL;
        ExitStatus status;
        size_t n;

        arguments_accept(arguments, connection_flags);
        arguments_accept(arguments, output_flags);
        status = parse_verb(arguments, &argv, words, &verb);
        if (status != STATUS_DONE)
                return status;
        if (arguments_bool(arguments, "version"))
                return print_version();

        take_output_options(context, arguments);
        status = take_connection_options(context, arguments);
        if (status == STATUS_DONE)
                status = take_place(context, arguments);
        if (status != STATUS_DONE)
                return status;
        verb = verb ?: verb_find(words, &n);
        if (!verb || arguments_bool(arguments, "help"))
                return verbs_help(context, words);
        if (verb_depends_on_preset(verb))
                status = find_options(context, &verb, words, argv);
        return status == STATUS_DONE ? run_verb(context, verb, argv) : status;
}

ExitStatus quctl_run(char *const *argv, ExitStatus (*dashboard)(Context *context)) {
        _cleanup_(context_done) Context context = { .dashboard = dashboard,
                .advise_on_existing = repeated_add_advise };
        ExitStatus status;

        assert(argv);
        assert(dashboard);

        if (argv[0] && strcmp(argv[0], "--complete") == 0)
                return complete_run(argv + 1);

        status = run(&context, argv);
        /* report a full disk or a closed pipe */
        if (!pager_close(&context) && (fflush(stdout) != 0 || ferror(stdout)) &&
                        (status == STATUS_DONE || status == STATUS_UNHEALTHY))
                status = fail(STATUS_FAILED, "Cannot write to standard output.");
        return status;
}
