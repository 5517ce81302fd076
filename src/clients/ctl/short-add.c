/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "ctl/short-add.h"

#include <string.h>

#include "api/suggestion.h"
#include "config/connection-string.h"
#include "ctl/check-trial.h"
#include "model/kinds.h"

static const Flag own_flags[] = {
        { .name = "name",
                        .type = FLAG_TEXT,
                        .value = "NAME",
                        .help = "Set the name (default: from the target)" },
        { .name = "yes", .letter = 'y', .type = FLAG_BOOL, .help = "Add the check even if it is not up" },
        {},
};

static const Flag *with_own_flags(const Flag *flags) {
        GArray *all = g_array_new(/* zero_terminated= */ TRUE, /* clear_= */ FALSE, sizeof(Flag));

        g_array_append_vals(all, own_flags, G_N_ELEMENTS(own_flags) - 1);
        for (; flags->name; flags++)
                g_array_append_vals(all, flags, 1);
        return (const Flag *) (void *) g_array_free(all, /* free_segment= */ FALSE);
}

static const Verb *long_form(const char *kind) {
        size_t n;

        return verb_find((char *[]){ "check", "add", (char *) kind, NULL }, &n);
}

static const char *word_after_options(char *const *argv);

/* The global --user takes no value, so "--user admin" can only be the login of a check. Users are often
 * named like their database: in "--user postgres URL", the target shows that postgres is no type. */
static bool is_login(char *const *argv) {
        CheckKind kind;

        if (g_str_has_prefix(argv[0], "--user="))
                return true;
        if (!g_str_equal(argv[0], "--user") || !argv[1] || *argv[1] == '-' || suggestion_kind(argv[1]))
                return false;
        if (!long_form(argv[1]))
                return true;
        kind = check_kind_from_string(argv[1]);
        return check_kind_has(kind, KIND_DATABASE) && suggestion_kind(word_after_options(argv + 2));
}

/* The option of the short form that argv begins with, or NULL. Before the target, a global option wins. */
static const Flag *find_option(char *const *argv) {
        const char *word = argv[0];
        const Flag *const tables[] = { own_flags, long_form("http")->flags, long_form("tcp")->flags };
        const Flag *option = NULL;
        g_autofree char *name = NULL;

        if (!g_str_has_prefix(word, "--"))
                return g_str_equal(word, "-y") ? flag_find(own_flags, "yes", /* letter= */ 0) : NULL;

        name = g_strndup(word + 2, strcspn(word + 2, "="));
        if (flag_find(output_flags, name, /* letter= */ 0) ||
                        (flag_find(connection_flags, name, /* letter= */ 0) && !is_login(argv)))
                return NULL;
        for (size_t i = 0; i < G_N_ELEMENTS(tables) && !option; i++)
                option = flag_find(tables[i], name, /* letter= */ 0);
        for (CheckKind kind = 0; kind < _CHECK_KIND_MAX && !option; kind++)
                if (kind_has_connection_string(kind))
                        option = flag_find(long_form(check_kinds[kind].name)->flags, name, /* letter= */ 0);
        return option;
}

/* The number of words of the option that argv begins with. */
static size_t option_length(const Flag *option, char *const *argv) {
        return option->type != FLAG_BOOL && !strchr(*argv, '=') && argv[1] ? 2 : 1;
}

static const char *word_after_options(char *const *argv) {
        const Flag *option;

        while (*argv && (option = find_option(argv)))
                argv += option_length(option, argv);
        return *argv ?: "";
}

/* Such as --invert and --match. */
static bool has_option_only_of_tcp(char *const *argv) {
        while (*argv && !g_str_equal(*argv, "--")) {
                const Flag *option = find_option(argv);

                if (option && flag_find(long_form("tcp")->flags, option->name, /* letter= */ 0) &&
                                !flag_find(long_form("mysql")->flags, option->name, /* letter= */ 0))
                        return true;
                argv += option ? option_length(option, argv) : 1;
        }
        return false;
}

/* A port only suggests MySQL, whereas a connection string names its type. */
static const char *choose_kind(char *const *argv) {
        const char *target = word_after_options(argv), *kind = suggestion_kind(target);
        const bool is_port_of_mysql = g_strcmp0(kind, "mysql") == 0 && connection_string_kind(target) < 0;

        return is_port_of_mysql && has_option_only_of_tcp(argv) ? "tcp" : kind;
}

const Verb *short_add_find(char *const *argv) {
        static Verb verb; /* a process runs one verb */
        const char *kind = choose_kind(argv);

        if (!kind)
                return NULL;

        verb = *long_form(kind);
        verb.name = verb_check_add.name;
        verb.args += strlen("NAME ");
        verb.flags = with_own_flags(verb.flags);
        verb.run = check_try_and_add;
        return &verb;
}

void short_add_name(const Verb *verb, Arguments *arguments) {
        g_autofree char *name = NULL;

        if (verb->run != check_try_and_add)
                return;
        name = suggestion_name(arguments_word(arguments, 0));
        arguments_prepend_word(arguments, arguments_text(arguments, "name") ?: name);
}

char *short_add_advice(const char *word) {
        g_autofree char *name = suggestion_host_and_path(word), *host = g_strndup(name, strcspn(name, ":/"));

        if (g_strv_contains((const char *const[]){ "server", "host", "disk", NULL }, word))
                return g_strdup("To watch the disks and units of a server, run:\n"
                                "    quctl check add beat NAME --for-server");
        /* None of these errors repeats the word, which may contain a password. */
        if (connection_string_is_of_dotnet(word))
                return g_strdup("A connection string of .NET is not supported. Run, with the type postgres "
                                "or mysql:\n"
                                "    quctl check add TYPE NAME HOST --user USER --password-file -");
        /* as in "cache:6380,password=x"; the advice for a URL omits its query */
        if (g_regex_match_simple("^[^?]*password=", word, G_REGEX_RAW | G_REGEX_CASELESS, 0))
                return g_strdup("This form of connection string is not supported. Run, with a type such as "
                                "redis:\n"
                                "    quctl check add TYPE NAME HOST:PORT --password-file -");
        if (strchr(word, '@'))
                return g_strdup("A target with a login needs its scheme, such as https://, postgres:// or "
                                "mysql://.");
        if (!strchr(host, '.') && !g_str_equal(host, "localhost"))
                return NULL;
        return g_strdup_printf("The target needs a scheme or a port. Run one of:\n"
                               "    quctl check add https://%s\n"
                               "    quctl check add %s:PORT\n"
                               "    quctl check add icmp %s %s",
                        name, host, host, host);
}
