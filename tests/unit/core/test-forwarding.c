/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A follower repeats a change until the master answers, and the master applies it once. */

#include <glib.h>
#include <string.h>

#include "cluster.h"
#include "consensus/messages.h"

#define STEP_USEC (10 * USEC_PER_MSEC)

static const char *method_to_lose; /* NULL: it was lost */

static bool lose_one_message(Host *host, const CoreEffect *effect) {
        if (effect->kind != CORE_SEND || g_strcmp0(effect->send.method, method_to_lose) != 0)
                return false;
        method_to_lose = NULL;
        return true;
}

static void add_check_on(const Host *host) {
        Change *change = change_new();

        change->id = g_strdup("forwarded");
        change->kind = CHANGE_ADD;
        change->object_kind = g_strdup("check");
        change->body = g_strdup("{\"name\":\"web\",\"type\":\"tcp\",\"target\":\"h:1\"}");
        cluster.outcome = CHANGE_UNKNOWN_OUTCOME;
        core_submit(host->core, cluster_now(), change, cluster.now + MINUTE);
}

static void test_lost(const void *method) {
        const Host *follower = &cluster.hosts[1];
        uint64_t version;

        cluster_begin(3);
        g_assert_false(core_is_master(follower->core, cluster_now()));
        version = value_meta(cluster_value())->version;
        method_to_lose = method;
        cluster_options.intercept = lose_one_message;

        add_check_on(follower);
        cluster_play(MINUTE);
        g_assert_null(method_to_lose);
        assert_done(cluster.outcome);
        g_assert_nonnull(value_check(core_value(follower->core), "web"));
        g_assert_cmpuint(value_meta(cluster_value())->version, ==, version + 1);

        cluster_options.intercept = NULL;
        cluster_end();
}

/* With the times of a new cluster. */
static void begin(void) {
        static ClusterTiming timing;

        timing = CLUSTER_TIMING_DEFAULT;
        timing.election_default = ELECTION_NEW_USEC;
        cluster_options = (ClusterOptions){ .timing = &timing, .intercept = lose_one_message };
        cluster_begin(3);
}

static void end(void) {
        cluster_options = (ClusterOptions){};
        cluster_end();
}

static void play_transfer(const Host *host, const Host *peer, usec_t lasts) {
        for (usec_t played = 0; played < lasts; played += STEP_USEC) {
                core_transferring(host->core, cluster_now(), peer->id, /* received= */ 0);
                cluster_play(STEP_USEC);
        }
}

/* The loser's change first reaches the winner under the old term. The winner refuses it, or relays it to the
 * dead master. After the election, the two exchange the results of all checks in long messages. */
static void fail_over(usec_t phase, bool is_relayed) {
        Host *winner = &cluster.hosts[1], *loser = &cluster.hosts[2];
        uint64_t version;

        begin();
        loser->is_cut_from[0] = is_relayed;
        cluster_play(10 * SEC + phase);
        version = value_meta(cluster_value())->version;

        host_stop(0);
        add_check_on(loser);
        for (usec_t waited = 0; !core_is_master(winner->core, cluster_now()); waited += STEP_USEC) {
                g_assert_cmpuint(waited, <, 2 * ELECTION_NEW_USEC);
                cluster_play(STEP_USEC);
        }
        play_transfer(loser, winner, STEP_USEC);
        g_assert_cmpint(cluster.outcome, ==, CHANGE_DONE);

        cluster_play(MINUTE);
        g_assert_cmpuint(value_meta(cluster_value())->version, ==, version + 1);
        end();
}

static void test_failover(const void *is_relayed) {
        for (usec_t phase = 0; phase < SEC; phase += SEC / 4)
                fail_over(phase, is_relayed);
}

/* The long message may be the change itself, unless the master has already refused that. */
static void test_transfer(const void *is_refused) {
        static const char refusal[] = "{\"id\":\"forwarded\"}";
        const Host *master = &cluster.hosts[0], *follower = &cluster.hosts[1];

        begin();
        method_to_lose = CONSENSUS_METHOD_CHANGE;
        add_check_on(follower);
        cluster_play(STEP_USEC);
        if (is_refused)
                g_assert_cmpint(core_receive(follower->core, cluster_now(), master->id,
                                                CONSENSUS_METHOD_ANSWER, refusal, strlen(refusal),
                                                /* reterr_text= */ NULL),
                                ==, 0);

        play_transfer(follower, master, 3 * ELECTION_NEW_USEC);
        g_assert_cmpint(cluster.outcome, ==, is_refused ? CHANGE_DONE : CHANGE_UNKNOWN_OUTCOME);
        cluster_play(2 * ELECTION_NEW_USEC);
        g_assert_cmpint(cluster.outcome, ==, CHANGE_DONE);
        end();
}

/* A tunnel holds the follower's bytes back, and passes them on when its user has long been answered. */
static void test_late(const void *is_relayed) {
        Host *follower = &cluster.hosts[2];

        begin();
        follower->is_cut_from[0] = is_relayed;
        cluster_play(MINUTE);
        follower->stalled_until = cluster.now + 3 * SEC;
        cluster.taker = follower;
        g_assert_cmpint(cluster_change(CHANGE_ADD, "check", NULL,
                                        "{'name':'web','type':'tcp','target':'h:1'}"),
                        ==, CHANGE_UNKNOWN_OUTCOME);
        cluster_play(MINUTE);
        g_assert_null(value_check(cluster_value(), "web"));
        end();
}

/* ---- the words of a refusal ---- */

#define FULL_DISK(node) "Node " node " does not count: its disk is full or failing"

static ChangeOutcome change_a_setting(void) {
        return cluster_change(CHANGE_EDIT, "document", NULL, "{'private_url':'https://example.com/'}");
}

static void assert_only_disk_is_blamed(ChangeOutcome outcome, const char *words) {
        assert_refused(outcome, words);
        g_assert_null(strstr(cluster.refusal, "reach each other"));
        g_assert_null(strstr(cluster.refusal, "quptime-recovery"));
}

static void test_own_full_disk(void) {
        cluster_begin(1);
        cluster.hosts[0].disk_is_full = true;
        assert_only_disk_is_blamed(change_a_setting(), FULL_DISK("a")); /* the first write */
        assert_only_disk_is_blamed(change_a_setting(), "No quorum. " FULL_DISK("a"));
        assert_only_disk_is_blamed(
                        cluster_edit("peers:", "probes: 2\npeers:"), "No quorum. " FULL_DISK("a"));
        cluster_end();
}

static void test_other_full_disk(void) {
        cluster_begin(3);
        cluster.hosts[1].disk_is_full = true;
        host_stop(2);
        g_assert_cmpint(change_a_setting(), !=, CHANGE_DONE); /* b notices its disk when it writes */
        cluster_play(10 * SEC);
        assert_only_disk_is_blamed(change_a_setting(), FULL_DISK("b"));

        host_stop(1);
        cluster_play(MINUTE);
        assert_refused(change_a_setting(),
                        "No quorum: not enough nodes can reach each other. Nothing was changed. "
                        "If nodes are lost, see");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_data_func("/core/forwarding/lost-change", CONSENSUS_METHOD_CHANGE, test_lost);
        g_test_add_data_func("/core/forwarding/lost-answer", CONSENSUS_METHOD_ANSWER, test_lost);
        g_test_add_data_func("/core/forwarding/failover/refused", NULL, test_failover);
        g_test_add_data_func("/core/forwarding/failover/relayed", "relayed", test_failover);
        g_test_add_data_func("/core/forwarding/transfer/under-way", NULL, test_transfer);
        g_test_add_data_func("/core/forwarding/transfer/refused", "refused", test_transfer);
        g_test_add_data_func("/core/forwarding/late/direct", NULL, test_late);
        g_test_add_data_func("/core/forwarding/late/relayed", "relayed", test_late);
        g_test_add_func("/core/forwarding/own-full-disk", test_own_full_disk);
        g_test_add_func("/core/forwarding/other-full-disk", test_other_full_disk);
        return g_test_run();
}
