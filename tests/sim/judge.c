/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quptime-judge [--every N] [--tell] [PATTERN…]: plays the days whose names match, and judges them. */

#include "judge.h"

#include <stdio.h>
#include <stdlib.h>

static bool matches(const Day *day, char **patterns) {
        for (char **p = patterns; *p; p++)
                if (g_pattern_match_simple(*p, day->name))
                        return true;
        return !*patterns;
}

static void tell_story(const Day *day, const Evidence *evidence) {
        unsigned next = 0;

        for (int t = 1; t < PLAY_MAX; t++) {
                if (day->facts[t] != day->facts[t - 1])
                        (void) printf("%5d  facts: %#x\n", t, day->facts[t]);
                for (; next < evidence->lines->len && g_array_index(evidence->lines, Line, next).at <= t;
                                next++) {
                        const Line *line = &g_array_index(evidence->lines, Line, next);

                        (void) printf("%5d  level %d: %s %s: %s\n", t, line->level + 1, line->verb,
                                        watched_names[line->what], line->text);
                }
        }
}

static bool is_lawful(const Day *day, bool tell) {
        Evidence *evidence = everyday_play(day);
        g_autoptr(GPtrArray) breaches = laws_broken(day, evidence);

        if (tell)
                tell_story(day, evidence);
        for (unsigned i = 0; i < breaches->len; i++)
                (void) printf("%s: %s\n", day->name, (const char *) breaches->pdata[i]);
        evidence_free(evidence);
        return breaches->len == 0;
}

int main(int argc, char **argv) {
        gboolean tell = FALSE;
        int every = 1, n_matching = 0, n_played = 0, n_failed = 0;
        const GOptionEntry options[] = {
                { "every", 0, 0, G_OPTION_ARG_INT, &every,
                                "Play only every Nth day, unless QUPTIME_LONG is set", "N" },
                { "tell", 0, 0, G_OPTION_ARG_NONE, &tell, "Show the facts and the mails", NULL },
                {},
        };
        g_autoptr(GOptionContext) context = g_option_context_new("[PATTERN...]");
        g_autoptr(GError) error = NULL;
        g_autofree Day *day = g_new(Day, 1);

        (void) setvbuf(stdout, NULL, _IOLBF, 0);
        g_option_context_add_main_entries(context, options, NULL);
        if (!g_option_context_parse(context, &argc, &argv, &error)) {
                (void) fprintf(stderr, "%s\n", error->message);
                return 2;
        }
        if (every < 1 || g_getenv("QUPTIME_LONG"))
                every = 1;
        for (unsigned number = 0; number < day_count(); number++) {
                day_write(day, number);
                if (!matches(day, argv + 1) || n_matching++ % every != 0)
                        continue;
                n_played++;
                n_failed += !is_lawful(day, tell);
        }
        (void) printf("%d days, %d of them against a law\n", n_played, n_failed);
        return n_played > 0 && n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
