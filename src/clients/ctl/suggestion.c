/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/suggestion.h"

#include <string.h>

#include "ctl/verbs.h"

#define ABBREVIATION_LEAST 3
#define LONG_WORD_LEAST 8 /* it can be recognized with several typos */

/* The first row applies that continues the name of a verb. */
static const struct {
        const char *ours, *theirs;
} synonyms[] = {
        { "add", "new create" },
        { "edit", "set change update" },
        { "list", "ls show" },
        { "remove", "rm del delete" },
        { "withdraw", "rm del delete remove" },
        { "end", "stop" },
        { "disable", "stop pause" },
        { "enable", "start resume" },
        { "icmp", "ping" },
        { "tls", "ssl cert certificate" },
        { "postgres", "postgresql pg pgsql" },
        { "mysql", "mariadb" },
        { "redis", "valkey" },
        { "mongodb", "mongo" },
        { "beat", "cron job heartbeat push" },
        { "node", "peer peers" },
        { "note", "incident" },
        { "status", "list ls show ps" },
        { "ack", "acknowledge" },
        { "maintenance start", "silence mute" },
        { "monitor", "watch log logs" },
        { "history", "incidents outages" },
        { "report", "uptime sla" },
        { "backup", "export dump" },
        { "restore", "import" },
        { "tui", "top dashboard" },
        { "serve", "start run daemon" },
};

static bool has_word(const char *list, const char *word) {
        g_auto(GStrv) words = g_strsplit(list, " ", -1);

        return g_strv_contains((const char *const *) words, word);
}

/* One letter is wrong, missing or extra, or two are swapped. */
static bool has_one_typo(const char *a, const char *b) {
        while (*a && *a == *b) {
                a++;
                b++;
        }
        if (!*a || !*b)
                return strlen(a) + strlen(b) == 1;
        return g_str_equal(a + 1, b + 1) || g_str_equal(a + 1, b) || g_str_equal(a, b + 1) ||
               (a[0] == b[1] && a[1] == b[0] && g_str_equal(a + 2, b + 2));
}

static bool resembles(const char *typed, const char *ours) {
        return has_one_typo(typed, ours) ||
               (strlen(typed) >= ABBREVIATION_LEAST && g_str_has_prefix(ours, typed)) ||
               (strlen(ours) >= LONG_WORD_LEAST && strncmp(typed, ours, ABBREVIATION_LEAST) == 0 &&
                               nearest_word((const char *[]){ ours, NULL }, typed));
}

/* prefix: empty, or ends with a blank. Returns it with the word that was meant, or NULL. */
static char *with_next_word(const char *prefix, const char *typed) {
        g_autofree char *as_typed = g_strconcat(prefix, typed, NULL);

        if (*typed && verbs_have_prefix(as_typed))
                return g_steal_pointer(&as_typed);
        for (size_t i = 0; i < G_N_ELEMENTS(synonyms); i++) {
                g_autofree char *name = g_strconcat(prefix, synonyms[i].ours, NULL);

                if (has_word(synonyms[i].theirs, typed) && verbs_have_prefix(name))
                        return g_steal_pointer(&name);
        }
        for (const Verb *const *verb = verbs_all(); *verb; verb++) {
                g_autofree char *ours = NULL;
                const char *rest;

                if (!g_str_has_prefix((*verb)->name, prefix))
                        continue;
                rest = (*verb)->name + strlen(prefix);
                ours = g_strndup(rest, strcspn(rest, " "));
                if (resembles(typed, ours))
                        return g_strconcat(prefix, ours, NULL);
        }
        return NULL;
}

/* Reads as many words as make sense. NULL: not even the first one. */
static char *name_meant(char *const *words) {
        char *name = NULL;

        for (; *words; words++) {
                g_autofree char *prefix = name ? g_strconcat(name, " ", NULL) : g_strdup("");
                char *longer = with_next_word(prefix, *words);

                if (!longer)
                        break;
                g_free(name);
                name = longer;
        }
        return name;
}

/* As in "list checks". */
static char *name_meant_swapped(char *const *words) {
        g_autofree char **swapped = g_memdup2(words, (g_strv_length((char **) words) + 1) * sizeof *words);
        g_autofree char *name = NULL;

        swapped[0] = words[1];
        swapped[1] = words[0];
        name = name_meant(swapped);
        return name && strchr(name, ' ') ? g_steal_pointer(&name) : NULL;
}

char *suggestion_for(char *const *words) {
        g_autofree char *name = NULL, *list = NULL;

        if (g_str_equal(words[0], "version"))
                return g_strdup("--version");
        if (words[1] && !verbs_have_prefix(words[0]))
                name = name_meant_swapped(words);
        if (!name)
                name = name_meant(words);
        if (!name)
                return NULL;

        list = g_strconcat(name, " list", NULL);
        return !words[1] && verbs_have_prefix(list) ? g_steal_pointer(&list) : g_steal_pointer(&name);
}
