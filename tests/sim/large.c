/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A large cluster in which three nodes probe each check, beside a cluster of five with the same checks. This
 * counts what each node sends and receives at rest. Then nodes fail while outages begin and end, and each
 * outage must get one DOWN and one RECOVERED, and no other check any message. All times are the defaults. */

#include <stdio.h>
#include <stdlib.h>

#include "cluster/voters.h"
#include "crowd.h"

#define FEW_NODES 5
#define DECIDE_USEC (70 * USEC_PER_SEC) /* a takeover, an interval, two rounds and the message */

typedef struct Costs {
        Counts follower; /* the highest count of any follower */
        Counts master;
} Costs;

static bool has_failed;

static void fail(const char *format, ...) G_GNUC_PRINTF(1, 2);
static void fail(const char *format, ...) {
        g_autofree char *text = NULL;
        va_list args;

        va_start(args, format);
        text = g_strdup_vprintf(format, args);
        va_end(args);
        printf("FAILED: %s\n", text);
        has_failed = true;
}

/* ---- at rest ---- */

static Costs measure(Crowd *crowd) {
        Costs costs = {};

        crowd_play(crowd, 40 * USEC_PER_SEC);
        for (unsigned i = 0; i < crowd->n_nodes; i++)
                crowd->nodes[i].counts = (Counts){};
        crowd_play(crowd, USEC_PER_MINUTE);
        for (unsigned i = 0; i < crowd->n_nodes; i++) {
                Counts *counts = &crowd->nodes[i] == crowd_master(crowd) ? &costs.master : &costs.follower;

                for (Count count = 0; count < _COUNT_MAX; count++)
                        counts->of[count] = MAX(counts->of[count], crowd->nodes[i].counts.of[count]);
        }
        return costs;
}

static void print_costs(const Costs *few, const Costs *many, unsigned n_nodes, unsigned n_checks) {
        static const char *const titles[_COUNT_MAX] = {
                [COUNT_PROBES] = "probes",
                [COUNT_VOTES] = "votes and rounds: messages",
                [COUNT_VOTES_BYTES] = "votes and rounds: bytes",
                [COUNT_VIEWS] = "views: messages",
                [COUNT_VIEWS_BYTES] = "views: bytes",
                [COUNT_HEARTBEATS] = "heartbeats: messages",
                [COUNT_HEARTBEATS_BYTES] = "heartbeats: bytes",
                [COUNT_OTHERS] = "pings and commits: messages",
                [COUNT_OTHERS_BYTES] = "pings and commits: bytes",
        };

        printf("\nOne simulated minute at rest with %u checks and 3 probes: sent and received by one "
               "node\n\n",
                        n_checks);
        printf("| | busiest follower of %d | of %u | master of %d | of %u |\n|---|---|---|---|---|\n",
                        FEW_NODES, n_nodes, FEW_NODES, n_nodes);
        for (Count count = 0; count < _COUNT_MAX; count++)
                printf("| %s | %zu | %zu | %zu | %zu |\n", titles[count], few->follower.of[count],
                                many->follower.of[count], few->master.of[count], many->master.of[count]);
        printf("\n");
}

static void compare_costs(const Costs *few, const Costs *many, unsigned n_nodes) {
        /* The hash spreads the checks only about evenly. */
        if (many->follower.of[COUNT_PROBES] * n_nodes > few->follower.of[COUNT_PROBES] * FEW_NODES * 3 / 2)
                fail("the probes of a node do not shrink with the number of nodes");
        if (many->follower.of[COUNT_VOTES_BYTES] > few->follower.of[COUNT_VOTES_BYTES])
                fail("the votes of a follower grow with the number of nodes");
}

/* ---- faults ---- */

static void expect_messages(const Crowd *crowd, const char *when) {
        unsigned n_wrong = 0;

        for (unsigned i = 0; i < crowd->n_checks; i++) {
                const CrowdTarget *target = &crowd->targets[i];

                if (target->n_down == target->has_failed && target->n_other == 0 &&
                                target->n_recovered == (target->has_failed && !target->fails))
                        continue;
                if (n_wrong++ == 0)
                        fail("%s: check %u %s, and got %u DOWN, %u RECOVERED and %u other messages", when, i,
                                        target->fails ? "fails" : "works", target->n_down,
                                        target->n_recovered, target->n_other);
        }
        printf("%s: %u checks with wrong messages\n", when, n_wrong);
}

static void set_target(CrowdTarget *target, bool fails) {
        target->fails = fails;
        target->has_failed = target->has_failed || fails;
}

static void recover_targets(Crowd *crowd) {
        for (unsigned i = 0; i < crowd->n_checks; i++)
                set_target(&crowd->targets[i], /* fails= */ false);
}

/* Fails some checks whose voters are mostly among the lost nodes, and as many others. lost: a mask of ranks.
 * Returns the number of the former. */
static unsigned fail_targets(Crowd *crowd, uint64_t lost) {
        const Value *value = core_value(crowd_master(crowd)->core);
        const unsigned n_wanted = MAX(crowd->n_checks / 200, 5);
        unsigned n[2] = {};

        for (unsigned i = 0; i < crowd->n_checks; i++) {
                CrowdTarget *target = &crowd->targets[i];
                const Voters voters = check_voters(value, value_object(value, RECORD_CHECK, target->id));
                const bool needs_takeover = __builtin_popcountll(voters.mask & lost) >= 2;

                if (!target->has_failed && n[needs_takeover] < n_wanted) {
                        n[needs_takeover]++;
                        set_target(target, /* fails= */ true);
                }
        }
        return n[true];
}

static uint64_t mask_of(unsigned first, unsigned n) {
        uint64_t mask = 0;

        for (unsigned i = first; i < MIN(first + n, PEERS_MAX); i++)
                mask |= UINT64_C(1) << i;
        return mask;
}

/* The first nodes include the master. */
static void kill_nodes(Crowd *crowd, unsigned n) {
        if (fail_targets(crowd, mask_of(0, n)) == 0)
                fail("no check loses its majority");
        crowd_play(crowd, 12 * USEC_PER_SEC); /* some checks are down by now, and some in a round */
        for (unsigned i = 0; i < n; i++)
                crowd_stop(crowd, &crowd->nodes[i]);
        crowd_play(crowd, DECIDE_USEC);
        expect_messages(crowd, "the master and other nodes die");
}

/* The nodes that are cut off see every target down, and report that when they are back. */
static void cut_off_nodes(Crowd *crowd, unsigned n) {
        const unsigned first = crowd->n_nodes - n;

        recover_targets(crowd);
        if (fail_targets(crowd, mask_of(first, n)) == 0)
                fail("no check loses its majority");
        for (unsigned i = first; i < crowd->n_nodes; i++)
                crowd_cut_off(crowd, &crowd->nodes[i], /* is_cut_off= */ true);
        crowd_play(crowd, DECIDE_USEC);
        expect_messages(crowd, "more nodes are cut off");
}

static void heal(Crowd *crowd) {
        const Value *value;

        for (unsigned i = 0; i < crowd->n_nodes; i++)
                if (!crowd->nodes[i].core)
                        crowd_start(crowd, &crowd->nodes[i]);
                else if (crowd->nodes[i].is_cut_off)
                        crowd_cut_off(crowd, &crowd->nodes[i], /* is_cut_off= */ false);
        crowd_play(crowd, CLUSTER_TIMING_DEFAULT.settle - 10 * USEC_PER_SEC);
        recover_targets(crowd);
        /* The lead moves back, and the new master may wait for the nodes to settle again. */
        crowd_play(crowd, CLUSTER_TIMING_DEFAULT.settle + 30 * USEC_PER_SEC);
        expect_messages(crowd, "all nodes are back");

        value = core_value(crowd_master(crowd)->core);
        if (value_find(value, RECORD_PROBERS, ""))
                fail("the nodes do not get their checks back");
}

/* One node has a bad uplink all the while. */
static void play_faults(Crowd *crowd) {
        const unsigned n_lost = (crowd->n_nodes - 1) / 4;

        crowd->nodes[crowd->n_nodes / 2].sees_all_down = true;
        kill_nodes(crowd, n_lost);
        cut_off_nodes(crowd, n_lost);
        heal(crowd);
}

int main(int argc, char **argv) {
        const bool is_long = g_getenv("QUPTIME_LONG");
        gint n_nodes = is_long ? 50 : 9, n_checks = is_long ? 20000 : 200;
        const GOptionEntry options[] = {
                { "nodes", 0, 0, G_OPTION_ARG_INT, &n_nodes, "Compare this many nodes with 5", "N" },
                { "checks", 0, 0, G_OPTION_ARG_INT, &n_checks, "Give both clusters this many checks", "N" },
                { NULL },
        };
        g_autoptr(GOptionContext) context = g_option_context_new("- simulate a large cluster");
        g_autoptr(GError) error = NULL;
        Costs few, many;
        Crowd *crowd;

        (void) setvbuf(stdout, NULL, _IOLBF, 0);
        g_option_context_add_main_entries(context, options, NULL);
        if (!g_option_context_parse(context, &argc, &argv, &error) || n_nodes < 9 || n_nodes > PEERS_MAX ||
                        n_checks < 100 || n_checks > CHECKS_MAX) {
                (void) fprintf(stderr, "%s\n",
                                error ? error->message : "Use 9 to 64 nodes, and 100 to 20000 checks.");
                return 2;
        }

        crowd = crowd_new(FEW_NODES, (unsigned) n_checks);
        few = measure(crowd);
        crowd_free(crowd);

        crowd = crowd_new((unsigned) n_nodes, (unsigned) n_checks);
        many = measure(crowd);
        print_costs(&few, &many, (unsigned) n_nodes, (unsigned) n_checks);
        compare_costs(&few, &many, (unsigned) n_nodes);
        play_faults(crowd);
        crowd_free(crowd);
        return has_failed ? EXIT_FAILURE : EXIT_SUCCESS;
}
