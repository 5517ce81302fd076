/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "ctl/short-add.h"

#include <string.h>

#include "base/url-login.h"
#include "ctl/check-trial.h"

static const Flag own_flags[] = {
        { .name = "name",
                        .type = FLAG_TEXT,
                        .value = "NAME",
                        .help = "Set the name (default: from the target)" },
        { .name = "yes", .letter = 'y', .type = FLAG_BOOL, .help = "Add the check even if it is not up" },
};

static const char *kind_of(const char *target) {
        if (g_regex_match_simple("^\\w+://", target, G_REGEX_RAW, 0))
                return "http";
        if (g_regex_match_simple("^(\\w[^:/@]*|\\[.*\\]):\\d+$", target, G_REGEX_RAW, 0))
                return "tcp";
        return NULL;
}

/* As quptime-import names a check: without the parts that may be secrets. */
static char *name_of(const char *target) {
        const char *scheme = strstr(target, "://"), *start = scheme ? scheme + strlen("://") : target;
        const char *login_end = url_login_end(start, strlen(start), LOGIN_LIKELY);
        size_t n;

        if (login_end)
                start = login_end + 1;
        n = strcspn(start, "?#");
        return g_strndup(start, n > 0 && start[n - 1] == '/' ? n - 1 : n);
}

static const Flag *with_own_flags(const Flag *flags) {
        GArray *all = g_array_new(/* zero_terminated= */ TRUE, /* clear_= */ FALSE, sizeof(Flag));

        g_array_append_vals(all, own_flags, G_N_ELEMENTS(own_flags));
        for (; flags->name; flags++)
                g_array_append_vals(all, flags, 1);
        return (const Flag *) (void *) g_array_free(all, /* free_segment= */ FALSE);
}

const Verb *short_add_find(char *const *argv) {
        static const char *const leading[] = { "-y", "--yes", "--dry-run", NULL };
        static Verb verb; /* a process runs one verb */
        const char *kind;
        size_t n;

        while (*argv && g_strv_contains(leading, *argv))
                argv++;
        kind = *argv ? kind_of(*argv) : NULL;
        if (!kind)
                return NULL;

        verb = *verb_find((char *[]){ "check", "add", (char *) kind, NULL }, &n);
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
        name = name_of(arguments_word(arguments, 0));
        arguments_prepend_word(arguments, arguments_text(arguments, "name") ?: name);
}

char *short_add_advice(const char *word) {
        g_autofree char *name = name_of(word), *host = g_strndup(name, strcspn(name, ":/"));

        if (!strchr(host, '.') && !g_str_equal(host, "localhost"))
                return NULL;
        return g_strdup_printf("The target needs a scheme or a port. Run one of:\n"
                               "    quctl check add https://%s\n"
                               "    quctl check add %s:PORT\n"
                               "    quctl check add icmp %s %s",
                        name, host, host, host);
}
