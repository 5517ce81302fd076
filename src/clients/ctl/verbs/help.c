/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <stdio.h>
#include <string.h>

#include "api/suggestion.h"
#include "ctl/output.h"
#include "ctl/pager.h"
#include "ctl/presets.h"
#include "ctl/short-add.h"
#include "ctl/suggestion.h"
#include "ctl/verbs.h"
#include "display/wrap.h"

#define HELP_WIDTH 80
#define PURPOSE "Control quptime, the clustered uptime monitor.\n"
#define LAST_LINES                                                                                          \
        "Run \"quctl COMMAND -h\" to list the options of a command.\n"                                      \
        "See quptime(7) for an introduction and quctl(1) for details.\n"

/* "-x, --name=VALUE" */
static char *option_text(const Flag *flag) {
        char letter[] = "-x, ";

        letter[1] = flag->letter;
        return g_strdup_printf("%s--%s%s%s", flag->letter ? letter : "    ", flag->name,
                        flag->value ? "=" : "", flag->value ?: "");
}

static void print_flags(const char *title, const Flag *flags) {
        static const char *const headers[] = { "", "", "" }; /* the empty first column indents */
        _cleanup_(table_freep) Table *table = table_new(headers, G_N_ELEMENTS(headers));
        g_autoptr(GPtrArray) lines = lines_new();

        for (; flags->name; flags++) {
                g_autofree char *option = option_text(flags);
                g_autoptr(GString) help = g_string_new(flags->help);

                if (flags->bits & FLAG_REQUIRED)
                        g_string_append(help, " (required)");
                if (flags->standard)
                        g_string_append_printf(help, " (default: %s)", flags->standard);
                table_add(table, "");
                table_add(table, option);
                table_add(table, help->str);
        }
        (void) printf("\n%s:\n", title);
        table_add_to(table, &(TableStyle){ .no_header = true }, lines);
        print_wrapped(lines, HELP_WIDTH);
}

/* A line with a URL stays whole, so that the URL can be copied. */
static void print_paragraph(const char *text) {
        g_auto(GStrv) lines = g_strsplit(text, "\n", -1);

        (void) printf("\n");
        for (char **line = lines; *line && (**line || line[1]); line++) {
                g_auto(GStrv) parts = wrap_text(*line, strstr(*line, "://") ? G_MAXUINT : HELP_WIDTH);

                for (char **part = parts; *part; part++)
                        (void) puts(*part);
        }
}

void verb_print_help(const Verb *verb) {
        bool has_flags = verb->flags && verb->flags->name;

        (void) printf("quctl %s%s%s%s\n\n%s\n", verb->name, verb->args ? " " : "", verb->args ?: "",
                        has_flags ? " [OPTION…]" : "", verb->help);
        if (has_flags)
                print_flags("Options", verb->flags);
        if (verb_depends_on_preset(verb))
                (void) printf("\nEach service in \"quctl alert types\" adds options.\n"
                              "To list them, name the %s before -h.\n",
                                verb->kind ? "type" : "alert");
        if (verb->more)
                print_paragraph(verb->more);
}

static bool verb_has_prefix(const Verb *verb, const char *prefix) {
        size_t n = strlen(prefix);

        return n == 0 || (strncmp(verb->name, prefix, n) == 0 && (verb->name[n] == ' ' || !verb->name[n]));
}

bool verbs_have_prefix(const char *prefix) {
        for (const Verb *const *verb = verbs_all(); *verb; verb++)
                if (verb_has_prefix(*verb, prefix))
                        return true;
        return false;
}

static void print_verb_line(const Verb *verb) {
        g_autofree char *usage = g_strdup_printf("%s %s", verb->name, verb->args ?: "");

        (void) printf("  %-28s  %s\n", g_strchomp(usage), verb->help);
}

/* The everyday commands are those before the second heading. */
static void print_overview(void) {
        const Verb *const *verb = verbs_all();

        (void) printf("quctl [OPTION…] COMMAND …\n\n" PURPOSE "\n%s:\n", verb_heading(*verb));
        do
                print_verb_line(*verb++);
        while (!verb_heading(*verb));
        (void) printf("\nSetup and backups: init, join, edit, backup, restore\n"
                      "Command families: check, alert, maintenance, page, note, node, config, cluster\n\n"
                      "Run \"quctl check\" to list one family, or \"quctl help\" for all commands and\n"
                      "the general options, such as --json and --host.\n" LAST_LINES);
}

static void verbs_print_help(const char *prefix) {
        (void) printf("quctl [OPTION…] %s%sCOMMAND …\n\n" PURPOSE, prefix, *prefix ? " " : "");
        (void) fputs(*prefix ? "\nCommands:\n"
                             : "To see only one family of commands, run \"quctl check\", or use alert,\n"
                               "maintenance, page, note, node or config in place of check.\n",
                        stdout);
        for (const Verb *const *verb = verbs_all(); *verb; verb++) {
                if (!verb_has_prefix(*verb, prefix))
                        continue;
                if (!*prefix && verb_heading(*verb))
                        (void) printf("\n%s:\n", verb_heading(*verb));
                print_verb_line(*verb);
        }
        if (*prefix && verb_has_prefix(&verb_check_add, prefix))
                (void) printf("\n" SHORT_ADD_HELP);
        if (!*prefix) {
                print_flags("Connection options (before the command; -H and -M anywhere)", connection_flags);
                print_flags("General options", output_flags);
        }
        (void) printf("\n" LAST_LINES);
}

/* prefix: "check add ". Returns "http, tcp, icmp". Caller frees. */
static char *subcommands(const char *prefix) {
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);

        for (const Verb *const *verb = verbs_all(); *verb; verb++)
                if (g_str_has_prefix((*verb)->name, prefix))
                        g_ptr_array_add(names, g_strdup((*verb)->name + strlen(prefix)));
        g_ptr_array_add(names, NULL);
        return g_strjoinv(", ", (char **) names->pdata);
}

static ExitStatus wrong_verb(char *const *words) {
        g_autofree char *meant = suggestion_for(words);
        g_autoptr(GString) typed = g_string_new(words[0]);
        g_autofree char *prefix = NULL, *choices = NULL, *advice = NULL;
        size_t n_valid = 0; /* bytes before the first wrong word */

        for (size_t i = 1; words[i] && words[i][0] != '-' && verbs_have_prefix(typed->str); i++) {
                n_valid = typed->len + 1;
                g_string_append_printf(typed, " %s", words[i]);
        }

        if (g_str_has_prefix(typed->str, "check add "))
                advice = short_add_advice(typed->str + n_valid);
        if (advice)
                return fail(STATUS_USAGE, "%s", advice);
        /* Words that were right anyway are no suggestion. */
        if (meant && (strlen(meant) + 1 != n_valid || !g_str_has_prefix(typed->str, meant)))
                return fail(STATUS_USAGE, "Unknown command \"%s\". Did you mean \"%s\"?", typed->str, meant);
        if (g_str_has_prefix(typed->str, "check add ") && words[3] && suggestion_kind(words[3]))
                return fail(STATUS_USAGE,
                                "The type is missing before the name. Usage: quctl check add %s NAME TARGET",
                                suggestion_kind(words[3]));
        if (n_valid <= 1)
                return fail(STATUS_USAGE, "Unknown command \"%s\". Run \"quctl help\" to list the commands.",
                                typed->str);

        prefix = g_strndup(typed->str, n_valid);
        choices = subcommands(prefix);
        return fail(STATUS_USAGE, "Unknown command \"%s\". After \"%s\", use one of: %s.", typed->str,
                        g_strchomp(prefix), choices);
}

ExitStatus verbs_help(Context *context, char *const *words) {
        g_autofree char *prefix = g_strjoinv(" ", (char **) words);
        const bool wants_overview = !words[0] && context->verb != &verb_help && is_for_people(context);
        const Verb *verb;
        size_t n;

        verb = verb_find(words, &n);
        if (!verb && words[0] && (!*words[0] || !verbs_have_prefix(prefix)))
                return wrong_verb(words);
        context->lookup = true; /* help starts no daemon */
        if (verb && verb_depends_on_preset(verb) &&
                        verb_specialize(context, &verb, words, NULL) != STATUS_DONE)
                return STATUS_USAGE;

        pager_open(context);
        if (verb)
                verb_print_help(verb);
        else if (wants_overview)
                print_overview();
        else
                verbs_print_help(prefix);
        return STATUS_DONE;
}

static ExitStatus run_help(Context *context, const Arguments *arguments) {
        g_autofree char **words = g_new0(char *, arguments_n_words(arguments) + 1);

        for (size_t i = 0; i < arguments_n_words(arguments); i++)
                words[i] = (char *) arguments_word(arguments, i);
        return verbs_help(context, words);
}

const Verb verb_help = {
        .name = "help",
        .args = "[COMMAND]",
        .help = "Show help for a command",
        .run = run_help,
};
