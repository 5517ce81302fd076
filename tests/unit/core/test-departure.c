/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Nodes that reject each other, and whether a node leaves before its reset, with the real durations. */

#include <string.h>

#include "cluster.h"
#include "consensus/departure.h"

#define REDIAL (2 * SEC)

static const Consensus *consensus_of(unsigned i) {
        return core_consensus(cluster.hosts[i].core);
}

static Rejection rejection_at(unsigned i, const char *node_id) {
        PeerLife life;

        consensus_peer_life(consensus_of(i), cluster.now, node_id, &life);
        return life.rejection;
}

/* The node refuses each dial of the nodes that run. */
static void play_rejecting(const char *node_id, Rejection rejection, usec_t lasts) {
        for (usec_t played = 0; played < lasts; played += REDIAL) {
                for (unsigned i = 0; i < G_N_ELEMENTS(cluster.hosts); i++)
                        if (cluster.hosts[i].core && rejection == REJECTION_REMOVED)
                                core_barred(cluster.hosts[i].core, cluster_now(), node_id, "cluster", 99);
                        else if (cluster.hosts[i].core)
                                core_rejected(cluster.hosts[i].core, cluster_now(), node_id, rejection);
                cluster_play(REDIAL);
        }
}

/* ---- rejections ---- */

static void test_two_clusters(void) {
        PeerLife life;

        cluster_begin(3);
        host_stop(2);
        play_rejecting("id-2", REJECTION_REMOVED, 2 * MINUTE);
        consensus_peer_life(consensus_of(0), cluster.now, "id-2", &life);
        g_assert_false(life.live);
        g_assert_cmpint(life.problem, ==, PEER_PROBLEM_NONE);
        g_assert_cmpint(life.rejection, ==, REJECTION_REMOVED);
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        assert_mail_says(0, "so two clusters run; reset one of them");
        assert_mail_says(0, "quctl doctor");
        cluster_end();
}

static void test_locked_out(void) {
        cluster_begin(3);
        host_stop(2);
        play_rejecting("id-2", REJECTION_UNKNOWN_KEY, 2 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        assert_mail_says(0, "it runs, but rejects keys that it does not know; replace it");

        cluster_play(15 * SEC); /* it is off again */
        g_assert_cmpint(rejection_at(0, "id-2"), ==, REJECTION_NONE);
        cluster_end();
}

/* No node can be replaced then. */
static void test_locked_out_without_a_quorum(void) {
        cluster_begin(2);
        host_stop(1);
        play_rejecting("id-1", REJECTION_UNKNOWN_KEY, 6 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        assert_mail_says(0, "b is out of service: it runs, but rejects keys that it does not know\n");
        cluster_end();
}

static void test_rejections_that_mean_nothing(void) {
        cluster_begin(3);
        play_rejecting("id-2", REJECTION_WRONG_KEY, MINUTE); /* its own dial works */
        g_assert_cmpint(rejection_at(0, "id-2"), ==, REJECTION_NONE);
        play_rejecting("no-member", REJECTION_CLUSTER, MINUTE);
        g_assert_cmpint(rejection_at(0, "no-member"), ==, REJECTION_NONE);

        host_stop(1);
        cluster_play(10 * SEC);
        play_rejecting("id-1", REJECTION_UNKNOWN_KEY, 2 * REDIAL); /* it is about to catch up */
        g_assert_cmpint(rejection_at(0, "id-1"), ==, REJECTION_NONE);
        g_assert_cmpuint(cluster.mails->len, ==, 0);
        cluster_end();
}

/* ---- resets ---- */

static Departure decide_now(unsigned i, bool is_original) {
        return departure_decide(consensus_of(i), cluster.now, cluster.now, is_original);
}

/* each_second may be NULL. */
static Departure decide(unsigned i, void (*each_second)(void), usec_t *ret_waited) {
        const usec_t asked_at = cluster.now;
        Departure departure;

        while ((departure = departure_decide(consensus_of(i), cluster.now, asked_at,
                                /* is_original= */ false)) == DEPARTURE_WAIT) {
                g_assert_cmpuint(cluster.now - asked_at, <, 30 * SEC);
                if (each_second)
                        each_second();
                cluster_play(SEC);
        }
        *ret_waited = cluster.now - asked_at;
        return departure;
}

static void test_member_leaves(void) {
        cluster_begin(1);
        g_assert_cmpint(decide_now(0, /* is_original= */ false), ==, DEPARTURE_ALONE);
        cluster_end();

        cluster_begin(2);
        cluster_play(MINUTE);
        for (unsigned i = 0; i < 2; i++)
                g_assert_cmpint(decide_now(i, /* is_original= */ false), ==, DEPARTURE_LEAVE);
        cluster_end();
}

static void test_new_process_waits(const void *index) {
        const unsigned i = GPOINTER_TO_UINT(index);
        usec_t waited;

        cluster_begin(2);
        host_stop(i);
        cluster_play(30 * SEC);
        host_start(i);
        g_assert_cmpint(decide(i, NULL, &waited), ==, DEPARTURE_LEAVE);
        g_assert_cmpuint(waited, >, 12 * SEC);
        cluster_end();
}

/* Node c has the connections, and the original only reaches the master. */
static void original_dials_the_master(void) {
        core_sighted(cluster.hosts[0].core, cluster_now(), "id-2", 4711, "192.0.2.7");
}

static void test_copy_that_has_the_connection(void) {
        usec_t waited;

        cluster_begin(3);
        host_stop(2);
        host_start(2);
        cluster_play(3 * SEC);
        g_assert_cmpint(decide_now(2, /* is_original= */ true), ==, DEPARTURE_LEAVE);
        g_assert_cmpint(decide(2, original_dials_the_master, &waited), ==, DEPARTURE_COPY);
        cluster_end();
}

static void master_refuses_the_copy(void) {
        core_rejected(cluster.hosts[2].core, cluster_now(), "id-0", REJECTION_DUPLICATE);
}

/* It ends before the other nodes would stop counting the original. */
static void test_copy_that_is_refused(void) {
        usec_t waited;

        cluster_begin(3);
        host_stop(2);
        cluster.hosts[2].is_cut_off = true;
        host_start(2);
        g_assert_cmpint(decide(2, master_refuses_the_copy, &waited), ==, DEPARTURE_COPY);
        g_assert_cmpuint(waited, <, 8 * SEC);
        cluster_end();
}

static void test_without_the_master(void) {
        usec_t waited;

        cluster_begin(3);
        cluster.hosts[0].is_cut_from[2] = cluster.hosts[2].is_cut_from[0] = true;
        cluster_play(MINUTE);
        g_assert_cmpstr(consensus_via(consensus_of(2)), ==, "id-1");
        g_assert_cmpint(decide(2, NULL, &waited), ==, DEPARTURE_CUT_OFF);

        host_stop(0);
        host_stop(1);
        cluster_play(10 * SEC);
        g_assert_cmpint(decide(2, NULL, &waited), ==, DEPARTURE_CUT_OFF);
        g_assert_cmpuint(waited, <, 10 * SEC);
        cluster_end();
}

/* Its master would refuse the removal, because no majority would remain. */
static void test_second_cluster_is_reset(void) {
        cluster_begin(3);
        host_stop(2);
        play_rejecting("id-2", REJECTION_REMOVED, 30 * SEC);
        g_assert_cmpint(decide_now(1, /* is_original= */ false), ==, DEPARTURE_REMOVED);
        cluster_play(15 * SEC); /* the recovered node is gone, and this cluster is the only one */
        g_assert_cmpint(decide_now(1, /* is_original= */ false), ==, DEPARTURE_LEAVE);
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_election = ELECTION_QUICK;
        g_test_add_func("/core/rejection/two-clusters", test_two_clusters);
        g_test_add_func("/core/rejection/locked-out", test_locked_out);
        g_test_add_func("/core/rejection/locked-out-without-a-quorum", test_locked_out_without_a_quorum);
        g_test_add_func("/core/rejection/means-nothing", test_rejections_that_mean_nothing);
        g_test_add_func("/core/departure/member-leaves", test_member_leaves);
        g_test_add_data_func(
                        "/core/departure/new-first-node-waits", GUINT_TO_POINTER(0), test_new_process_waits);
        g_test_add_data_func("/core/departure/new-second-node-waits", GUINT_TO_POINTER(1),
                        test_new_process_waits);
        g_test_add_func("/core/departure/copy-that-has-the-connection", test_copy_that_has_the_connection);
        g_test_add_func("/core/departure/copy-that-is-refused", test_copy_that_is_refused);
        g_test_add_func("/core/departure/without-the-master", test_without_the_master);
        g_test_add_func("/core/departure/second-cluster", test_second_cluster_is_reset);
        return g_test_run();
}
