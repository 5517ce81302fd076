/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <stdio.h>
#include <stdlib.h>

#include "truth.h"

#define DAY (24 * USEC_PER_HOUR)
#define DAYS_PER_UNSTABLE                                                                                   \
        (20 * 365) /* of one check, at least, if its target has only outages and slow hours */
#define TRIALS_PER_CHECK 2

typedef struct Settings {
        uint64_t seed;
        unsigned n_checks, n_days;
        usec_t interval, timeout;
        int only_check; /* -1: all */
        bool asserts;   /* fails where quptime's promise or the relation to the others does not hold */
        double tell_at; /* seconds into the year, of only_check */
        unsigned tell_nodes;
} Settings;

typedef struct Ledger {
        Score scores[_RULE_MAX];
        YearCounts counts;
        bool broken;
        uint64_t n_unstable;            /* messages */
        uint64_t n_restarts, n_outages; /* of the targets */
        GPtrArray *incidents;           /* of char *, quptime's */
        GPtrArray *pages;               /* quptime's: a GArray of Page for each check */
} Ledger;

static void ledger_init(Ledger *ledger) {
        *ledger = (Ledger){ .incidents = g_ptr_array_new_with_free_func(g_free) };
        ledger->pages = g_ptr_array_new_with_free_func((GDestroyNotify) g_array_unref);
        for (size_t i = 0; i < _RULE_MAX; i++)
                score_init(&ledger->scores[i]);
}

static void ledger_done(Ledger *ledger) {
        for (size_t i = 0; i < _RULE_MAX; i++)
                score_done(&ledger->scores[i]);
        g_ptr_array_unref(ledger->incidents);
        g_ptr_array_unref(ledger->pages);
}

/* ---- running ---- */

static void tell_incidents(Ledger *ledger, const GArray *told, unsigned number, unsigned n_nodes) {
        for (guint i = 0; i < told->len; i++) {
                const Trouble *incident = &g_array_index(told, Trouble, i);

                g_ptr_array_add(ledger->incidents, g_strdup_printf("%s: --nodes %u --check %u --at %.0f",
                                                                   incident->what, n_nodes, number,
                                                                   (double) (incident->at - TRUTH_BEGIN) /
                                                                                   (double) USEC_PER_SEC));
        }
}

static bool are_same_messages(const GArray *a, const GArray *b) {
        for (guint i = 0; i < MIN(a->len, b->len); i++) {
                const TruthMessage *x = &g_array_index(a, TruthMessage, i),
                                   *y = &g_array_index(b, TruthMessage, i);

                if (x->at != y->at || x->event != y->event)
                        return false;
        }
        return a->len == b->len;
}

/* Whether skipping the quiet stretches changes anything. */
static bool skips_nothing_that_matters(World *world, WorldTarget *target, const YearOptions *options,
                const Tale *tales, const GArray *messages) {
        g_autoptr(GArray) other_messages = g_array_new(FALSE, FALSE, sizeof(TruthMessage));
        YearOptions patient = *options;
        YearCounts counts = {};
        Tale others[_RULE_MAX];
        bool same = true;

        patient.patient = true;
        tales_init(others);
        year_run(world, target, &patient, others, other_messages, &counts);
        for (unsigned i = 0; i < _RULE_MAX; i++) {
                same = same && tales[i].pages->len == others[i].pages->len;
                for (guint j = 0; same && j < tales[i].pages->len; j++) {
                        const TruthPage *a = &g_array_index(tales[i].pages, TruthPage, j);
                        const TruthPage *b = &g_array_index(others[i].pages, TruthPage, j);

                        same = a->at == b->at && a->down == b->down;
                }
                if (!same)
                        printf("skipping quiet stretches changes the pages of: %s\n", rule_name(i));
        }
        tales_done(others);
        if (!are_same_messages(messages, other_messages)) {
                printf("skipping quiet stretches changes the messages\n");
                return false;
        }
        return same;
}

static void count_troubles(Ledger *ledger, const WorldTarget *target) {
        for (guint i = 0; i < target->states.spells->len; i++) {
                bool outage = spell_is_outage(&g_array_index(target->states.spells, Spell, i));

                ledger->n_outages += outage;
                ledger->n_restarts += !outage;
        }
}

static void run_check(const Settings *settings, World *world, unsigned number, const YearOptions *options,
                Ledger *ledger) {
        g_autoptr(GArray) messages = g_array_new(FALSE, FALSE, sizeof(TruthMessage));
        Tale tales[_RULE_MAX];
        WorldTarget target;

        world_target_init(&target, world, number, settings->interval, settings->timeout);
        tales_init(tales);
        year_run(world, &target, options, tales, messages, &ledger->counts);
        if (settings->asserts && number == 0 &&
                        !skips_nothing_that_matters(world, &target, options, tales, messages))
                ledger->broken = true;
        count_troubles(ledger, &target);
        for (guint i = 0; i < messages->len; i++)
                ledger->n_unstable += g_array_index(messages, TruthMessage, i).event == NOTICE_UNSTABLE;
        g_ptr_array_add(ledger->pages, g_array_ref(tales[RULE_QUPTIME].pages));
        for (size_t i = 0; i < _RULE_MAX; i++) {
                g_autoptr(GArray) told = g_array_new(FALSE, FALSE, sizeof(Trouble));

                score_add(&ledger->scores[i], world, &target, &tales[i], options, told);
                if (i == RULE_QUPTIME)
                        tell_incidents(ledger, told, number, options->n_nodes);
        }
        tales_done(tales);
        world_target_done(&target);
}

static void run_all(const Settings *settings, World *world, unsigned n_nodes, Ledger *ledger) {
        g_autoptr(GArray) leads = leads_new(world, n_nodes);
        YearOptions options = { .n_nodes = n_nodes, .leads = leads };

        if (settings->only_check >= 0) {
                usec_t at = TRUTH_BEGIN + (usec_t) (settings->tell_at * (double) USEC_PER_SEC);

                options.verbose = true;
                options.tell_from = usec_sub(at, 2 * USEC_PER_MINUTE);
                options.tell_until = at + 2 * USEC_PER_MINUTE;
                run_check(settings, world, (unsigned) settings->only_check, &options, ledger);
                return;
        }
        for (unsigned i = 0; i < settings->n_checks; i++)
                run_check(settings, world, i, &options, ledger);
        printf("\n%u %s, %u checks every %.0f s with a time-out of %.0f s, %u days, seed "
               "%" G_GUINT64_FORMAT ": %" G_GUINT64_FORMAT " probes, %" G_GUINT64_FORMAT
               " outages, %" G_GUINT64_FORMAT " restarts of less than 4 s, %u leads\n",
                        n_nodes, n_nodes == 1 ? "node" : "nodes", settings->n_checks,
                        (double) settings->interval / (double) USEC_PER_SEC,
                        (double) settings->timeout / (double) USEC_PER_SEC, settings->n_days, settings->seed,
                        ledger->counts.probes, ledger->n_outages, ledger->n_restarts, leads->len);
}

/* ---- tables ---- */

static void print_delays(const Score *score, OutageKind kind) {
        static const double quantiles[] = { 0.5, 0.9, 0.99, 1.0 };

        for (size_t i = 0; i < G_N_ELEMENTS(quantiles); i++) {
                usec_t delay = truth_quantile(score->delays[kind], quantiles[i]);

                if (delay == USEC_INFINITY)
                        printf(" |  -  ");
                else
                        printf(" | %5.1f", (double) delay / (double) USEC_PER_SEC);
        }
}

static void print_counts(const Ledger *ledger) {
        printf("\n| rule | false DOWN | restart paged | cut off | late | by, s | right | again | outages | "
               "missed | beyond "
               "bound |\n|---|---|---|---|---|---|---|---|---|---|---|\n");
        for (unsigned i = 0; i < _RULE_MAX; i++) {
                const Score *score = &ledger->scores[i];

                printf("| %s | %" G_GUINT64_FORMAT " | %" G_GUINT64_FORMAT " | %" G_GUINT64_FORMAT
                       " | %" G_GUINT64_FORMAT " | %.0f | %" G_GUINT64_FORMAT " | %" G_GUINT64_FORMAT
                       " | %" G_GUINT64_FORMAT " | %" G_GUINT64_FORMAT " | %" G_GUINT64_FORMAT " |\n",
                                rule_name(i), score->false_down, score->restarts, score->cut_off,
                                score->late, (double) score->latest / (double) USEC_PER_SEC, score->right,
                                score->repeated, score->outages, score->missed, score->beyond);
        }
}

static void print_distribution(const Ledger *ledger, OutageKind kind, const char *name) {
        printf("\n| %s, seconds | n | p50 | p90 | p99 | max |\n|---|---|---|---|---|---|\n", name);
        for (unsigned i = 0; i < _RULE_MAX; i++) {
                printf("| %s | %u", rule_name(i), ledger->scores[i].delays[kind]->len);
                print_delays(&ledger->scores[i], kind);
                printf(" |\n");
        }
}

static void print_ledger(const Ledger *ledger) {
        const Score *own = &ledger->scores[RULE_QUPTIME];

        print_counts(ledger);
        print_distribution(ledger, OUTAGE_REFUSING, "refuses");
        print_distribution(ledger, OUTAGE_SILENT, "silent");
        printf("\nquptime beyond its bound though all was calm: %" G_GUINT64_FORMAT
               "; rounds asked: %" G_GUINT64_FORMAT ", transitions: %" G_GUINT64_FORMAT "\n",
                        own->beyond_calm, ledger->counts.rounds, ledger->counts.transitions);
        for (guint i = 0; i < ledger->incidents->len; i++)
                printf("look at: %s\n", (const char *) g_ptr_array_index(ledger->incidents, i));
        printf("\n");
}

/* ---- the relation ---- */

/* told for nothing: none of these should have woken anybody */
static uint64_t n_wrong(const Score *score) {
        return score->false_down + score->restarts + score->late + score->repeated;
}

static bool holds(const Ledger *ledger, unsigned n_nodes) {
        const Score *own = &ledger->scores[RULE_QUPTIME], *original = &ledger->scores[RULE_ORIGINAL];
        const Score *first = &ledger->scores[RULE_FIRST];

        if (own->false_down > 0 || own->restarts > 0 || own->missed > 0 || own->beyond_calm > 0) {
                printf("%u nodes: quptime's promise does not hold\n", n_nodes);
                return false;
        }
        if (own->outages == 0 || first->false_down == 0 || n_wrong(original) <= n_wrong(own)) {
                printf("%u nodes: nothing was shown, the world is too kind\n", n_nodes);
                return false;
        }
        return true;
}

/* A single node has no bound, because it cannot tell a poor path from a poor target. */
static bool print_unstable(const Settings *settings, const Ledger *ledger, unsigned n_nodes) {
        const uint64_t n_days = (uint64_t) settings->n_checks * settings->n_days;
        const bool is_rare = n_nodes == 1 || ledger->n_unstable * DAYS_PER_UNSTABLE <= n_days;

        printf("\nin %.1f years of checks: %" G_GUINT64_FORMAT " marks \"unstable\", %" G_GUINT64_FORMAT
               " UNSTABLE\n",
                        (double) n_days / 365, ledger->counts.marks, ledger->n_unstable);
        if (!is_rare)
                printf("that is more than one UNSTABLE in 20 years\n");
        return is_rare;
}

/* Returns whether the promises hold. A single node's DOWN is not judged, because its test of its own uplink
 * is not simulated. */
static bool print_all(const Settings *settings, const World *world, const Ledger *ledger, unsigned n_nodes) {
        const PartialOptions partial = { settings->seed, n_nodes, TRIALS_PER_CHECK * settings->n_checks,
                settings->interval, settings->timeout };
        bool good = print_unstable(settings, ledger, n_nodes) && !ledger->broken;

        if (n_nodes > 1) {
                print_ledger(ledger);
                good = inbox_print(world, ledger->pages) && good;
                good = (!settings->asserts || holds(ledger, n_nodes)) && good;
        }
        if (n_nodes <= 3)
                good = partial_print(&partial) && good;
        return good;
}

static bool run(const Settings *settings) {
        static const unsigned sizes[] = { 1, 3, 5 };
        bool good = true;
        World world;

        world_init(&world, settings->seed, settings->n_days * DAY);
        for (size_t i = 0; i < G_N_ELEMENTS(sizes); i++) {
                Ledger ledger;

                if (settings->tell_nodes > 0 && settings->tell_nodes != sizes[i])
                        continue;
                ledger_init(&ledger);
                run_all(settings, &world, sizes[i], &ledger);
                if (settings->only_check < 0)
                        good = print_all(settings, &world, &ledger, sizes[i]) && good;
                ledger_done(&ledger);
        }
        world_done(&world);
        return good || !settings->asserts;
}

int main(int argc, char **argv) {
        gint64 seed = 1;
        gint checks = 100, days = 365, interval = 30, timeout = 10, only = -1, nodes = 0;
        gdouble at = 0;
        gboolean asserts = FALSE;
        GOptionEntry options[] = {
                { "seed", 0, 0, G_OPTION_ARG_INT64, &seed, "Of the world (default: 1)", "N" },
                { "checks", 0, 0, G_OPTION_ARG_INT, &checks, "How many (default: 100)", "N" },
                { "days", 0, 0, G_OPTION_ARG_INT, &days, "How long (default: 365)", "N" },
                { "interval", 0, 0, G_OPTION_ARG_INT, &interval, "Seconds (default: 30)", "N" },
                { "timeout", 0, 0, G_OPTION_ARG_INT, &timeout, "Seconds (default: 10)", "N" },
                { "nodes", 0, 0, G_OPTION_ARG_INT, &nodes, "Only 1, 3 or 5", "N" },
                { "check", 0, 0, G_OPTION_ARG_INT, &only, "Only this one, telling what happens", "N" },
                { "at", 0, 0, G_OPTION_ARG_DOUBLE, &at, "two minutes before and after", "SECONDS" },
                { "assert", 0, 0, G_OPTION_ARG_NONE, &asserts, "Fail unless quptime keeps its promise",
                                NULL },
                { NULL },
        };
        g_autoptr(GOptionContext) context = g_option_context_new("- what a page is worth");
        g_autoptr(GError) error = NULL;
        Settings settings;

        (void) setvbuf(stdout, NULL, _IOLBF, 0);
        g_option_context_add_main_entries(context, options, NULL);
        if (!g_option_context_parse(context, &argc, &argv, &error)) {
                fprintf(stderr, "%s\n", error->message);
                return 2;
        }
        if (checks < 1 || days < 1 || days > 3660 || timeout < 1 || interval < timeout) {
                fprintf(stderr, "there must be checks, days, and a time-out within the interval\n");
                return 2;
        }

        settings = (Settings){
                .seed = (uint64_t) seed,
                .n_checks = (unsigned) checks,
                .n_days = (unsigned) days,
                .interval = (usec_t) interval * USEC_PER_SEC,
                .timeout = (usec_t) timeout * USEC_PER_SEC,
                .only_check = only,
                .asserts = asserts,
                .tell_at = at,
                .tell_nodes = (unsigned) nodes,
        };
        return run(&settings) ? EXIT_SUCCESS : EXIT_FAILURE;
}
