/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* quptime-judge [--every N] [--part K/N] [--draw N] [--tell] [PATTERN…]: plays the days whose names match,
 * and judges them. Without a pattern, it plays all but the nights, the twins and the noise. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "mails.h"

#define FIXED_DRAWS (-1)

typedef struct Run {
        GArray *known; /* of KnownFailure */
        gboolean tell;
        int draw;              /* the only one to play, or FIXED_DRAWS */
        guint64 part, n_parts; /* the first part is 1 */
        int n_played, n_failed, n_known;
} Run;

static bool matches(const Day *day, char **patterns) {
        for (char **p = patterns; *p; p++)
                if (g_pattern_match_simple(*p, day->name))
                        return true;
        return !*patterns && !day->needs_pattern;
}

static void tell_story(const Day *day, const Evidence *evidence) {
        (void) printf("%s\n", day->name);
        for (int t = 1; t < evidence->end; t++) {
                if (day->facts[t] != day->facts[t - 1])
                        (void) printf("%5d  facts: %#x\n", t, day->facts[t]);
                if (day->server[t] != day->server[t - 1])
                        (void) printf("%5d  server: %#x\n", t, day->server[t]);
                EACH (const ShownForecast, forecast, evidence->forecasts)
                        if (forecast->at == t && forecast->verb)
                                (void) printf("%5d  why: %s to level %d at %d\n", t, forecast->verb,
                                                forecast->level + 1, forecast->due);
                EACH (const Mail, mail, evidence->mails) {
                        g_autofree char *body = mail->at == t ? g_strdup(mail->body) : NULL;

                        if (body)
                                (void) printf("%5d  level %d: %s: %s\n", t, mail->level + 1, mail->subject,
                                                g_strdelimit(body, "\n", '|'));
                }
        }
        for (Watched what = 0; what < N_WATCHED; what++)
                EACH (const UnstableTime, period, evidence->of[what].periods)
                        (void) printf("%s was unstable from %d to %d\n", watched_names[what], period->from,
                                        period->to);
        (void) printf("%s\n", evidence->report);
}

/* Of all draws of one day. */
typedef struct Result {
        bool has_failed, has_known_failure;
        int n_rack_mails;
} Result;

static void print_breach(const Day *day, const Breach *breach, bool is_known) {
        (void) printf("%s %d %s %s: %s", day->name, breach->law, breach->clause, watched_names[breach->what],
                        is_known ? "known: " : "");
        if (day->draw > 0)
                (void) printf("in draw %d, ", day->draw);
        (void) printf("%s\n", breach->sentence);
}

static void play_draw(Run *run, const Day *day, Result *result) {
        g_autoptr(Evidence) evidence = everyday_play(day);
        g_autoptr(GArray) breaches = NULL;

        if (day_has_twin(day))
                evidence_add_twin(evidence, day);
        breaches = laws_broken(day, evidence);
        if (run->tell)
                tell_story(day, evidence);
        EACH (const Breach, breach, breaches) {
                const bool is_known = known_failures_note(run->known, day, breach);

                result->has_failed |= !is_known;
                result->has_known_failure |= is_known;
                if (!is_known || run->tell)
                        print_breach(day, breach, is_known);
        }
        if (day->mean_mails_max > 0)
                result->n_rack_mails += count_rack_mails(evidence);
}

/* Only the count of mails is averaged. Each draw must keep all clauses by itself. */
static void play_all_draws(Run *run, Day *day, Result *result) {
        double mean;

        for (day->draw = 0; day->draw < N_DRAWS; day->draw++)
                play_draw(run, day, result);
        mean = (double) result->n_rack_mails / N_DRAWS;
        if (mean <= day->mean_mails_max) {
                (void) printf("A mean of %.1f mails, of at most %d, in %s\n", mean, day->mean_mails_max,
                                day->name);
                return;
        }
        (void) printf("%s 4 mean-of-mails %s: one level gets %.1f mails, instead of at most %d\n", day->name,
                        watched_names[RACK], mean, day->mean_mails_max);
        result->has_failed = true;
}

static void play(Run *run, Day *day, unsigned number) {
        Result result = {};

        day_write(day, number);
        day->draw = MAX(run->draw, 0);
        if (day->mean_mails_max > 0 && run->draw == FIXED_DRAWS)
                play_all_draws(run, day, &result);
        else
                play_draw(run, day, &result);
        run->n_played++;
        run->n_failed += result.has_failed;
        run->n_known += !result.has_failed && result.has_known_failure;
}

static void play_matching(Run *run, Day *day, char **patterns, int every) {
        int n_matching = 0;
        guint64 n_chosen = 0;

        for (unsigned number = 0; number < day_count(); number++) {
                day_name(day, number);
                if (!matches(day, patterns) || n_matching++ % every != 0)
                        continue;
                /* The parts take turns, because neighbouring days cost about the same. */
                if (n_chosen++ % run->n_parts == run->part - 1)
                        play(run, day, number);
        }
}

/* Plays the days of each listed failure until one shows it. Nights take long, so their lines can be left
 * out. */
static bool known_failures_remain(Run *run, Day *day, bool with_nights) {
        bool all_remain = true;

        EACH (const KnownFailure, failure, run->known) {
                g_autofree char *line = g_strjoinv(" ", failure->words);
                const bool is_of_night =
                                g_str_has_prefix(line, "night/") || strstr(line, "/overloaded-host/");

                if (!with_nights && is_of_night)
                        continue;
                for (unsigned number = 0; number < day_count() && failure->worst == 0; number++) {
                        day_name(day, number);
                        if (known_failure_is_about(failure, day))
                                play(run, day, number);
                }
                if (failure->worst == 0)
                        (void) printf("This no longer fails. Remove it from known-failures.txt: %s\n", line);
                all_remain &= failure->worst > 0;
        }
        return all_remain;
}

static void print_worst(const Run *run) {
        EACH (const KnownFailure, failure, run->known) {
                g_autofree char *line = g_strjoinv(" ", failure->words);

                if (failure->worst > 0)
                        (void) printf("At most %d for the known failure %s\n", failure->worst, line);
        }
}

static bool parse_part(Run *run, const char *text, GError **error) {
        g_auto(GStrv) numbers = g_strsplit(text, "/", -1);

        if (g_strv_length(numbers) == 2 &&
                        g_ascii_string_to_unsigned(numbers[1], 10, 1, G_MAXINT, &run->n_parts, NULL) &&
                        g_ascii_string_to_unsigned(numbers[0], 10, 1, run->n_parts, &run->part, NULL))
                return true;
        g_set_error(error, G_OPTION_ERROR, G_OPTION_ERROR_BAD_VALUE, "--part takes a form like 2/4: %s",
                        text);
        return false;
}

int main(int argc, char **argv) {
        Run run = { .draw = FIXED_DRAWS };
        gboolean spoil = FALSE, only_known = FALSE;
        int every = 1;
        g_autofree char *part = NULL;
        const GOptionEntry options[] = {
                { "every", 0, 0, G_OPTION_ARG_INT, &every,
                                "Play only every Nth day, unless QUPTIME_LONG is set", "N" },
                { "part", 0, 0, G_OPTION_ARG_STRING, &part, "Play only the Kth of N parts", "K/N" },
                { "draw", 0, 0, G_OPTION_ARG_INT, &run.draw, "Play only this draw of the random failures",
                                "N" },
                { "tell", 0, 0, G_OPTION_ARG_NONE, &run.tell, "Show facts, mails and known failures", NULL },
                { "known", 0, 0, G_OPTION_ARG_NONE, &only_known, "Check that each known failure remains",
                                NULL },
                { "spoil", 0, 0, G_OPTION_ARG_NONE, &spoil, "Test the judge with spoiled evidence", NULL },
                {},
        };
        g_autoptr(GOptionContext) context = g_option_context_new("[PATTERN...]");
        g_autoptr(GError) error = NULL;
        g_autoptr(GArray) known = NULL;
        g_autofree Day *day = g_new0(Day, 1);
        bool is_list_true;

        (void) setvbuf(stdout, NULL, _IOLBF, 0);
        g_option_context_add_main_entries(context, options, NULL);
        if (g_option_context_parse(context, &argc, &argv, &error) && parse_part(&run, part ?: "1/1", &error))
                run.known = known = known_failures_read(KNOWN_FAILURES, &error);
        if (!known) {
                (void) fprintf(stderr, "%s\n", error->message);
                return 2;
        }
        if (spoil)
                return spoiled_days_are_convicted(known) ? EXIT_SUCCESS : EXIT_FAILURE;

        if (!only_known)
                play_matching(&run, day, argv + 1, every < 1 || g_getenv("QUPTIME_LONG") ? 1 : every);
        is_list_true = argc > 1 || known_failures_remain(&run, day, only_known);
        print_worst(&run);
        (void) printf("%d days, %d of them against a law, %d more with known failures\n", run.n_played,
                        run.n_failed, run.n_known);
        return run.n_played > 0 && run.n_failed == 0 && is_list_true ? EXIT_SUCCESS : EXIT_FAILURE;
}
