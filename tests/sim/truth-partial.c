/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Targets that fail a share of their requests for hours: how soon one alert learns of it, and how many
 * messages it gets. Each trial has a short world of its own. */

#include <stdio.h>

#include "truth.h"

#define BEFORE_USEC USEC_PER_HOUR /* the trouble begins within the next hour */
#define FAILING_USEC (6 * USEC_PER_HOUR)
#define TRIAL_USEC (11 * USEC_PER_HOUR)
#define MESSAGES_MAX 6 /* in the median trial: one an hour */

static const struct {
        unsigned percent;
        usec_t alone, with_three; /* 95 % of the trials must be named within this time; 0: no promise */
} shares[] = {
        { 50, 15 * USEC_PER_MINUTE, 10 * USEC_PER_MINUTE },
        { 30, 30 * USEC_PER_MINUTE, 15 * USEC_PER_MINUTE },
        { 20, USEC_PER_HOUR, USEC_PER_HOUR },
        { 10, 3 * USEC_PER_HOUR, 3 * USEC_PER_HOUR },
        { 5 },
};

typedef struct Trials {
        GArray *delays;   /* of uint64_t, until the first message; USEC_INFINITY: there was none */
        GArray *messages; /* of uint64_t */
        unsigned n_named, n_by_down;
        unsigned n_unfinished; /* the last word was not that all is well */
} Trials;

static void judge(Trials *trials, const GArray *messages, usec_t start) {
        uint64_t delay = USEC_INFINITY, n = 0;
        bool is_down = false, is_unstable = false;

        for (unsigned i = 0; i < messages->len; i++) {
                const TruthMessage *message = &g_array_index(messages, TruthMessage, i);
                const NoticeEvent event = message->event;

                if (message->at < start)
                        continue;
                n++;
                if (delay == USEC_INFINITY && (event == NOTICE_DOWN || event == NOTICE_UNSTABLE)) {
                        delay = message->at - start;
                        trials->n_named++;
                        trials->n_by_down += event == NOTICE_DOWN;
                }
                is_down = event == NOTICE_DOWN || (is_down && event != NOTICE_RECOVERED);
                is_unstable = event == NOTICE_UNSTABLE || (is_unstable && event != NOTICE_STABLE);
        }
        trials->n_unfinished += is_down || is_unstable;
        g_array_append_val(trials->delays, delay);
        g_array_append_val(trials->messages, n);
}

static void run_trial(const PartialOptions *options, uint64_t seed, unsigned percent, Trials *trials) {
        const usec_t start = TRUTH_BEGIN + BEFORE_USEC + truth_mix(seed) % USEC_PER_HOUR;
        g_autoptr(GArray) messages = g_array_new(FALSE, FALSE, sizeof(TruthMessage));
        g_autoptr(GArray) leads = NULL;
        Tale tales[_RULE_MAX];
        WorldTarget target;
        World world;

        world_init(&world, seed, TRIAL_USEC);
        leads = leads_new(&world, options->n_nodes);
        world_target_init(&target, &world, /* number= */ 0, options->interval, options->timeout);
        g_array_set_size(target.states.spells, 0); /* the DOWN of an outage would count as a success */
        target.partial = (Spell){ start, start + FAILING_USEC, SPELL_PARTIAL, percent / 100.0 };
        tales_init(tales);
        year_run(&world, &target, &(YearOptions){ .n_nodes = options->n_nodes, .leads = leads }, tales,
                        messages, &(YearCounts){});
        judge(trials, messages, start);
        tales_done(tales);
        world_target_done(&target);
        world_done(&world);
}

static void print_delay(usec_t delay) {
        if (delay == USEC_INFINITY)
                printf(" | never");
        else
                printf(" | %.0f", (double) delay / (double) USEC_PER_MINUTE);
}

static bool print_row(const PartialOptions *options, unsigned percent, usec_t bound) {
        g_autoptr(GArray) delays = g_array_new(FALSE, FALSE, sizeof(uint64_t));
        g_autoptr(GArray) messages = g_array_new(FALSE, FALSE, sizeof(uint64_t));
        Trials trials = { delays, messages };

        for (unsigned i = 0; i < options->n_trials; i++)
                run_trial(options, truth_mix(options->seed) + i, percent, &trials);
        printf("| %u %% | %u | %u", percent, trials.n_named, trials.n_by_down);
        print_delay(truth_quantile(delays, 0.5));
        print_delay(truth_quantile(delays, 0.95));
        print_delay(truth_quantile(delays, 1));
        printf(" | %" G_GUINT64_FORMAT " | %" G_GUINT64_FORMAT " |\n", truth_quantile(messages, 0.5),
                        truth_quantile(messages, 1));

        if (trials.n_unfinished > 0)
                printf("a DOWN or an UNSTABLE has no end\n");
        else if (bound > 0 && truth_quantile(delays, 0.95) > bound)
                printf("these targets are named too late\n");
        else if (truth_quantile(messages, 0.5) > MESSAGES_MAX)
                printf("these targets cause too many messages\n");
        else
                return true;
        return false;
}

bool partial_print(const PartialOptions *options) {
        bool good = true;

        printf("\n%u targets for each share, which fail for 6 h\n\n"
               "| requests that fail | named | first by DOWN | minutes, p50 | p95 | max | messages, p50 | "
               "max |\n"
               "|---|---|---|---|---|---|---|---|\n",
                        options->n_trials);
        for (size_t i = 0; i < G_N_ELEMENTS(shares); i++)
                if (!print_row(options, shares[i].percent,
                                    options->n_nodes == 1 ? shares[i].alone : shares[i].with_three))
                        good = false;
        return good;
}
