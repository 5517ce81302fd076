/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The breaches that the product is known to commit. The list itself is no part of the judge, so the commit
 * that mends a fault strikes its line. */

#include "mails.h"

enum { DAYS, LAW, CLAUSE, CHECKS, CEILING, N_WORDS };

static void known_failure_done(void *failure) {
        g_strfreev(((KnownFailure *) failure)->words);
}

GArray *known_failures_read(const char *path, GError **error) {
        g_autoptr(GArray) known = g_array_sized_new(FALSE, FALSE, sizeof(KnownFailure), 1);
        g_autofree char *text = NULL;
        g_auto(GStrv) lines = NULL;

        g_array_set_clear_func(known, known_failure_done);
        if (!g_file_get_contents(path, &text, NULL, error))
                return NULL;
        lines = g_strsplit(text, "\n", -1);
        for (char **p = lines; *p; p++) {
                KnownFailure failure = {};

                if (!*g_strstrip(*p) || **p == '#')
                        continue;
                failure.words = g_regex_split_simple(" +", *p, 0, 0);
                if (g_strv_length(failure.words) == N_WORDS)
                        (void) g_ascii_string_to_unsigned(
                                        failure.words[CEILING], 10, 1, G_MAXINT, &failure.ceiling, NULL);
                g_array_append_val(known, failure);
                if (failure.ceiling == 0) {
                        g_set_error(error, G_FILE_ERROR, G_FILE_ERROR_INVAL,
                                        "%s: expected days, law, clause, checks and ceiling: %s", path, *p);
                        return NULL;
                }
        }
        return g_steal_pointer(&known);
}

/* patterns: separated by commas. */
static bool matches_any(const char *patterns, const char *name) {
        g_auto(GStrv) each = g_strsplit(patterns, ",", -1);

        for (char **p = each; *p; p++)
                if (g_pattern_match_simple(*p, name))
                        return true;
        return false;
}

bool known_failure_is_about(const KnownFailure *failure, const Day *day) {
        return matches_any(failure->words[DAYS], day->name);
}

bool known_failures_note(GArray *known, const Day *day, const Breach *breach) {
        g_autofree char *law = g_strdup_printf("%d", breach->law);

        EACH (KnownFailure, failure, known)
                if (known_failure_is_about(failure, day) && g_str_equal(failure->words[LAW], law) &&
                                g_str_equal(failure->words[CLAUSE], breach->clause) &&
                                matches_any(failure->words[CHECKS], watched_names[breach->what])) {
                        failure->worst = MAX(failure->worst, breach->amount);
                        return breach->amount > 0 && breach->amount <= (int) failure->ceiling;
                }
        return false;
}
