/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What each node of a cluster knows of a check, with the real durations. */

#include <string.h>

#include "../core/cluster.h"
#include "problems/of-checks.h"
#include "verdict/knowledge.h"

static KnowledgeNow now_on(unsigned host) {
        const Core *core = cluster.hosts[host].core;
        const Instant now = host_now(&cluster.hosts[host]);

        return (KnowledgeNow){ core_consensus(core), core_verdict(core), now.boottime, now.realtime };
}

static Doubt cluster_doubt_on(unsigned host) {
        const KnowledgeNow now = now_on(host);

        return knowledge_of_cluster(&now).doubt;
}

static Knowledge known_on(unsigned host) {
        const KnowledgeNow now = now_on(host);

        return knowledge_of_check(&now, "web", /* ret_view= */ NULL);
}
#define assert_doubt(host, name) g_assert_cmpstr(doubt_to_string(known_on(host).doubt), ==, name)

static void add_check(const char *fields) {
        g_autofree char *body = g_strdup_printf("{'id':'web','name':'web',%s}", fields);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static void begin(unsigned n) {
        cluster_begin(n);
        cluster_play(MINUTE);
        add_check("'type':'tcp','target':'192.0.2.80:1'");
        assert_doubt(n - 1, "waiting");
        cluster_play(2 * MINUTE);
        for (unsigned i = 0; i < n; i++)
                assert_doubt(i, "none");
}

static void assert_stays_current(unsigned host, usec_t lasts) {
        for (const usec_t end = cluster.now + lasts; cluster.now < end; cluster_play(SEC / 10))
                assert_doubt(host, "none");
}

/* With the timeout that the test cluster has otherwise, a failover is long enough to be a gap. */
static void test_rounds_and_failover(void) {
        begin(3);
        assert_done(cluster_edit("peers:", "election_timeout: 1s\npeers:"));
        cluster_play(MINUTE);
        host_stop(0);
        assert_stays_current(2, MINUTE);
        cluster.hosts[1].probes_fail = cluster.hosts[2].probes_fail = true;
        assert_stays_current(2, MINUTE);
        g_assert_true(known_on(2).state == CHECK_DOWN && known_on(2).failing == 2 &&
                        known_on(2).voters == 3);

        assert_done(cluster_change(CHANGE_EDIT, "check", "web", "{'disabled':true}"));
        assert_doubt(2, "disabled");
        g_assert_cmpuint(known_on(2).stale_since, ==, 0);
        cluster_end();
}

/* The node keeps its leader for longer than its copy is current. */
static void test_silent_master(void) {
        begin(3);
        assert_done(cluster_edit("peers:", "election_timeout: 10s\npeers:"));
        assert_stays_current(2, MINUTE);
        cluster.hosts[2].is_cut_off = true;
        assert_stays_current(2, 3 * SEC);
        cluster_play(3 * SEC);
        g_assert_cmpint(cluster_doubt_on(2), ==, DOUBT_NO_MASTER);
        g_assert_cmpuint(known_on(2).stale_since, <=, cluster_now().realtime - (6 * SEC));
        cluster_end();
}

static void test_hanging_disk(void) {
        begin(3);
        cluster.hosts[1].disk_hangs = true;
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].probes_fail = true;
        while (cluster_state("web") != CHECK_DOWN)
                cluster_play(SEC);
        cluster_play(6 * SEC);
        g_assert_cmpint(known_on(1).state, ==, CHECK_UP);
        assert_doubt(1, "lagging");
        assert_doubt(2, "none");
        cluster_end();
}

/* The master keeps its lease for a while. Its followers get no offer, so it must tell them. Node 2 has that
 * from node 1. */
static void test_hanging_disk_of_the_master(void) {
        begin(3);
        cluster.hosts[0].is_cut_from[2] = cluster.hosts[2].is_cut_from[0] = true;
        cluster_play(MINUTE);
        g_assert_cmpint(cluster_doubt_on(2), ==, DOUBT_NONE);
        cluster.hosts[0].disk_hangs = true;
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].probes_fail = true;
        for (unsigned i = 0; i < 120 && cluster_doubt_on(0) == DOUBT_NONE; i++)
                cluster_play(SEC);
        cluster_play(3 * SEC);
        for (unsigned i = 0; i < 3; i++) {
                g_assert_cmpint(known_on(i).state, ==, CHECK_UP);
                assert_doubt(i, "lagging");
        }

        /* A ping arrives before the next heartbeat. */
        host_stop(1);
        host_start(1);
        for (unsigned i = 0; i < 200; i++, cluster_play(SEC / 100))
                g_assert_cmpint(cluster_doubt_on(1), !=, DOUBT_NONE);
        g_assert_true(core_is_master(cluster.hosts[0].core, host_now(&cluster.hosts[0])));
        cluster_end();
}

/* Node 2 has only node 1, whose disk hangs from its start on. */
static void test_old_copy_of_a_peer(void) {
        begin(5);
        for (unsigned i = 0; i < 5; i++)
                cluster.hosts[2].is_cut_from[i] = i != 1;
        host_stop(1);
        cluster_play(2 * MINUTE);
        host_start(1);
        cluster.hosts[1].disk_hangs = true;
        for (unsigned i = 0; i < 100; i++, cluster_play(SEC / 10))
                g_assert_cmpint(cluster_doubt_on(2), !=, DOUBT_NONE);
        g_assert_cmpstr(consensus_via(now_on(2).consensus), ==, "id-1");
        cluster_end();
}

static GQueue waiting; /* senders, methods and parameters of the messages to node 2 */

static bool keep_message(Host *from, const CoreEffect *effect) {
        if (effect->kind != CORE_SEND || !g_str_equal(effect->send.node, "id-2") || from->is_cut_from[2])
                return false;
        g_queue_push_tail(&waiting, g_strdup(from->id));
        g_queue_push_tail(&waiting, g_strdup(effect->send.method));
        g_queue_push_tail(&waiting, g_strdup(effect->send.params));
        return true;
}

static void read_waiting(Host *host, unsigned n) {
        for (; n > 0 && waiting.length > 0; n--) {
                g_autofree char *from = g_queue_pop_head(&waiting);
                g_autofree char *method = g_queue_pop_head(&waiting);
                g_autofree char *params = g_queue_pop_head(&waiting);

                g_assert_cmpint(core_receive(host->core, host_now(host), from, method, params,
                                                strlen(params), NULL),
                                ==, 0);
        }
}

/* Node 2 is paused, and then cut off. What has waited in its sockets is old, however slowly it is read. */
static void test_pause(const void *is_cut_from_master) {
        Host *host = &cluster.hosts[2];
        Core *core;

        begin(3);
        cluster.hosts[0].is_cut_from[2] = is_cut_from_master;
        cluster_play(30 * SEC); /* no entry of the history is committed in the next seconds */
        core = TAKE_PTR(host->core);
        cluster_options.intercept = keep_message;
        cluster_play(5 * SEC);
        cluster_options.intercept = NULL;
        cluster_play(20 * SEC);
        host->core = core;
        read_waiting(host, 1);
        g_assert_cmpint(cluster_doubt_on(2), !=, DOUBT_NONE);

        host->core = NULL;
        cluster_play(2 * SEC);
        host->core = core;
        host->is_cut_off = true;
        read_waiting(host, UINT_MAX);
        for (unsigned i = 0; i < 100; i++, cluster_play(SEC / 10))
                g_assert_cmpint(cluster_doubt_on(2), !=, DOUBT_NONE);

        host->is_cut_off = false;
        cluster_play(3 * SEC);
        g_assert_cmpint(cluster_doubt_on(2), ==, DOUBT_NONE);
        cluster_end();
}

static void test_tie(void) {
        begin(2);
        cluster.hosts[1].probes_fail = true;
        for (unsigned i = 0; i < 60 && !verdict_is_unprobed(core_verdict(cluster.hosts[0].core), "web"); i++)
                cluster_play(SEC);
        assert_stays_current(0, 30 * SEC);
        cluster_play(15 * SEC);
        assert_doubt(0, "no-majority");
        assert_doubt(1, "no-majority");
        cluster.hosts[1].probes_fail = false;
        cluster_play(MINUTE);
        assert_doubt(1, "none");
        cluster_end();
}

static void test_lost_quorum(void) {
        usec_t lost_at;

        begin(2);
        host_stop(1);
        lost_at = cluster_now().realtime;
        cluster_play(MINUTE);
        assert_doubt(0, "no-master");
        g_assert_cmpuint(known_on(0).stale_since, <, lost_at + 4 * SEC);
        cluster_end();
}

/* The state on the disk may be weeks old. */
static void test_restart(void) {
        begin(1);
        host_stop(0);
        cluster_play(10 * MINUTE);
        cluster.hosts[0].cannot_probe = true;
        host_start(0);
        for (unsigned i = 0; i < 200; i++, cluster_play(SEC / 10))
                g_assert_true(doubt_is_stale(known_on(0).doubt));
        cluster.hosts[0].cannot_probe = false;
        cluster_play(MINUTE);
        assert_doubt(0, "none");
        cluster_end();
}

static void test_age_after_a_restart(void) {
        begin(1);
        cluster.hosts[0].cannot_probe = true;
        cluster_play(20 * MINUTE);
        host_stop(0);
        host_start(0);
        for (unsigned i = 0; i < 5; i++) {
                cluster_play(MINUTE);
                assert_doubt(0, "few-votes");
                g_assert_cmpuint(known_on(0).stale_since, <, cluster_now().realtime - 15 * MINUTE);
        }
        cluster_end();
}

/* The master that has restarted does not know how long the votes have been missing. */
static void test_failover_after_a_restart(void) {
        begin(2);
        for (unsigned i = 0; i < 2; i++)
                host_stop(i);
        cluster_play(10 * MINUTE);
        for (unsigned i = 0; i < 2; i++) {
                cluster.hosts[i].cannot_probe = true;
                host_start(i);
        }
        for (unsigned i = 0; i < 200 && cluster_doubt_on(1) != DOUBT_NONE; i++)
                cluster_play(SEC / 10);
        cluster_play(2 * SEC); /* the history does not call the check blind yet */
        g_assert_true(core_is_master(cluster.hosts[0].core, host_now(&cluster.hosts[0])));
        host_stop(0);
        cluster_play(SEC / 2); /* so it ignores the other candidate, and leads again */
        host_start(0);
        for (unsigned i = 0; i < 100; i++, cluster_play(SEC / 10)) {
                g_assert_cmpint(cluster_doubt_on(1), ==, DOUBT_NONE);
                assert_doubt(1, "few-votes");
        }
        cluster_end();
}

static void test_first_result(void) {
        cluster_begin(3);
        add_check("'type':'beat','every':'1d'");
        cluster_play(30 * MINUTE);
        assert_doubt(0, "waiting");
        assert_doubt(1, "waiting");

        assert_done(cluster_change(CHANGE_REMOVE, "check", "web", NULL));
        cluster.hosts[0].cannot_probe = cluster.hosts[1].cannot_probe = true;
        add_check("'type':'tcp','target':'192.0.2.80:1','interval':'1h'");
        cluster_play(MINUTE);
        assert_doubt(2, "few-votes");
        cluster_end();
}

static bool is_cannot_probe_due_on(unsigned host) {
        const usec_t since = known_on(host).stale_since;
        const usec_t interval = check_interval(value_check(cluster_value(), "web"));

        return since > 0 && cannot_probe_due_at(since, interval, /* delay= */ 0) <= cluster_now().realtime;
}

/* Clients count from stale_since, and must find CANNOT PROBE due when it is sent. */
static void assert_due_with_the_message(const char *fields, bool has_state) {
        bool was_due = false;

        cluster_begin(2);
        add_check(fields);
        if (has_state)
                cluster_play(MINUTE);
        cluster.hosts[0].cannot_probe = cluster.hosts[1].cannot_probe = true;
        for (g_ptr_array_set_size(cluster.mails, 0); cluster.mails->len == 0; cluster_play(10 * SEC)) {
                g_assert_false(was_due);
                was_due = is_cannot_probe_due_on(0);
        }
        g_assert_cmpint(((const NoticeItem *) ((const Message *) cluster.mails->pdata[0])
                                                        ->notice->items->pdata[0])
                                        ->event,
                        ==, NOTICE_CANNOT_PROBE);
        g_assert_true(is_cannot_probe_due_on(0));
        g_assert_true(is_cannot_probe_due_on(1));
        cluster_end();
}

static void test_stale_as_long_as_unprobed(void) {
        for (int has_state = 0; has_state <= 1; has_state++) {
                assert_due_with_the_message("'type':'tcp','target':'x:1'", has_state);
                assert_due_with_the_message("'type':'tcp','target':'x:1','interval':'10m'", has_state);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_election = ELECTION_QUICK;
        g_test_add_func("/knowledge/rounds-and-failover", test_rounds_and_failover);
        g_test_add_func("/knowledge/silent-master", test_silent_master);
        g_test_add_func("/knowledge/hanging-disk", test_hanging_disk);
        g_test_add_func("/knowledge/hanging-disk-of-the-master", test_hanging_disk_of_the_master);
        g_test_add_func("/knowledge/old-copy-of-a-peer", test_old_copy_of_a_peer);
        g_test_add_data_func("/knowledge/pause", GINT_TO_POINTER(false), test_pause);
        g_test_add_data_func("/knowledge/pause-behind-a-peer", GINT_TO_POINTER(true), test_pause);
        g_test_add_func("/knowledge/tie", test_tie);
        g_test_add_func("/knowledge/lost-quorum", test_lost_quorum);
        g_test_add_func("/knowledge/restart", test_restart);
        g_test_add_func("/knowledge/failover-after-a-restart", test_failover_after_a_restart);
        g_test_add_func("/knowledge/first-result", test_first_result);
        g_test_add_func("/knowledge/age-after-a-restart", test_age_after_a_restart);
        g_test_add_func("/knowledge/cannot-probe", test_stale_as_long_as_unprobed);
        return g_test_run();
}
