/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Poor lines between the nodes, with the default times. */

#include <string.h>

#include "cluster.h"

#define MSEC USEC_PER_MSEC

static ClusterTiming timing;
static struct {
        const char *deaf; /* no value reaches this node */
        unsigned n_values, n_pings;
        bool has_slow_target;
        GQueue probes; /* of Hanging */
} wire;

typedef struct Hanging {
        Host *host;
        uint64_t number;
        usec_t until;
} Hanging;

static bool intercept(Host *host, const CoreEffect *effect) {
        bool is_value;

        if (effect->kind == CORE_PROBE && wire.has_slow_target) {
                const Hanging probe = { host, effect->number, cluster.now + TIMEOUT_DEFAULT_USEC };

                g_queue_push_tail(&wire.probes, g_memdup2(&probe, sizeof probe));
                return true;
        }
        if (effect->kind != CORE_SEND)
                return false;
        wire.n_pings += g_str_equal(effect->send.method, CONSENSUS_METHOD_PING);
        is_value = g_str_equal(effect->send.method, CONSENSUS_METHOD_OFFER) ||
                   g_str_equal(effect->send.method, CONSENSUS_METHOD_VALUE);
        if (!is_value || g_strcmp0(effect->send.node, wire.deaf) != 0)
                return false;
        wire.n_values++;
        return true;
}

static void begin(unsigned n, usec_t election) {
        timing = CLUSTER_TIMING_DEFAULT;
        timing.election_default = election;
        wire = (typeof(wire)){};
        cluster_options = (ClusterOptions){ .timing = &timing, .intercept = intercept };
        cluster_begin(n);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL, "{'name':'web','type':'tcp','target':'x:1'}"));
        assert_mails(MINUTE, "UP web");
        g_ptr_array_set_size(cluster.mails, 0);
}

static const Consensus *second(void) {
        return core_consensus(cluster.hosts[1].core);
}

static void change_something(void) {
        (void) cluster_change(CHANGE_EDIT, "check", "web", "{'tags':['x']}");
}

static void play(usec_t lasts) {
        for (usec_t t = 0; t < lasts; t += 100 * MSEC) {
                Hanging *probe;

                cluster_play(100 * MSEC);
                while ((probe = g_queue_peek_head(&wire.probes)) && probe->until <= cluster.now) {
                        core_probed(probe->host->core, host_now(probe->host), probe->number,
                                        observation_copy(&(Observation){ .result = OBSERVATION_FAILED }));
                        g_free(g_queue_pop_head(&wire.probes));
                }
        }
}

static void stall(unsigned host, usec_t each, usec_t every, usec_t lasts) {
        for (usec_t t = 0; t < lasts; t += every) {
                cluster.hosts[host].stalled_until = cluster.now + each;
                play(every);
        }
}

static unsigned count_mails(const char *start) {
        unsigned n = 0;

        FOREACH (const Message, mail, cluster.mails)
                n += g_str_has_prefix(mail->subject, start);
        return n;
}

/* ---- never mute ---- */

static void test_short_terms(const void *seconds) {
        const usec_t election = GPOINTER_TO_UINT(seconds) * SEC;

        begin(3, election);
        host_stop(2);
        cluster_play(3 * MINUTE);
        g_ptr_array_set_size(cluster.mails, 0);
        wire.has_slow_target = true;
        stall(0, 8 * SEC, 12 * SEC + 2 * election, 7 * MINUTE);
        g_assert_cmpuint(count_mails("NO QUORUM"), ==, 2);
        g_assert_cmpuint(count_mails("QUORUM"), ==, 0);
        assert_mail_says(0, "the nodes keep losing their master\nmay be down, seen by this node: web");
        g_assert_cmpuint(consensus_lost_leads(second(), cluster.now).n, >, 10);
        g_assert_cmpuint(consensus_lost_leads(second(), cluster.now + USEC_PER_HOUR).n, ==, 0);
        play(2 * MINUTE);
        g_assert_cmpuint(count_mails("DOWN web"), ==, 1);
        g_assert_cmpuint(count_mails("QUORUM"), ==, 1);
        g_queue_clear_full(&wire.probes, g_free);
        cluster_end();
}

static void test_poor_follower(void) {
        begin(3, ELECTION_NEW_USEC);
        stall(2, 8 * SEC, 12 * SEC, 7 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 0);
        g_assert_cmpuint(
                        consensus_slow_answers(core_consensus(cluster.hosts[0].core), cluster.now, "id-2").n,
                        >, 10);
        g_assert_cmpuint(
                        consensus_slow_answers(core_consensus(cluster.hosts[0].core), cluster.now, "id-1").n,
                        ==, 0);
        cluster_end();
}

static void test_rounds_survive_lapses(void) {
        uint64_t term;

        begin(2, SEC);
        term = consensus_term(second());
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'1m'}"));
        wire.has_slow_target = true;
        stall(0, 2 * SEC, 3 * SEC, 2 * MINUTE);
        g_assert_cmpuint(count_mails("DOWN web"), ==, 1);
        stall(0, 2 * SEC, 3 * SEC, 5 * MINUTE);
        g_queue_clear_full(&wire.probes, g_free);
        g_assert_cmpuint(consensus_term(second()), ==, term);
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        cluster_end();
}

static void test_timeouts_arrive_late(void) {
        begin(2, ELECTION_NEW_USEC);
        cluster.hosts[1].delay = 700 * MSEC;
        wire.has_slow_target = true;
        play(90 * SEC);
        g_assert_cmpuint(count_mails("DOWN web"), ==, 1);
        g_queue_clear_full(&wire.probes, g_free);
        cluster_end();
}

/* ---- the lead ---- */

static void lose_lead_for(usec_t wait) {
        stall(0, 5 * SEC, wait, wait);
        g_assert_cmpstr(consensus_leader(second()), ==, "id-1");
        cluster_play(15 * SEC);
        g_assert_cmpstr(consensus_leader(second()), ==, "id-0");
}

static void test_lost_leads(void) {
        begin(3, ELECTION_NEW_USEC);
        lose_lead_for(2 * MINUTE);
        lose_lead_for(4 * MINUTE);
        lose_lead_for(8 * MINUTE);
        g_assert_cmpuint(consensus_lost_leads(second(), cluster.now).n, ==, 3);
        cluster_play(USEC_PER_HOUR);
        lose_lead_for(2 * MINUTE);
        cluster_end();
}

static void test_loser_stands_last(void) {
        begin(3, ELECTION_NEW_USEC);
        lose_lead_for(2 * MINUTE);
        stall(0, 5 * SEC, 20 * SEC, 20 * SEC);
        stall(1, 5 * SEC, 20 * SEC, 20 * SEC);
        g_assert_cmpstr(consensus_leader(second()), ==, "id-2");
        cluster_end();
}

static void test_restarts_split_no_vote(void) {
        begin(3, ELECTION_NEW_USEC);
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].delay = 75 * MSEC;
        for (unsigned i = 0; i < 8; i++) {
                const unsigned master = (unsigned) (consensus_leader(second())[strlen("id-")] - '0');
                const uint64_t term = consensus_term(second());

                host_stop(master);
                cluster_play(10 * SEC);
                host_start(master);
                cluster_play(10 * SEC);
                g_assert_cmpuint(consensus_term(second()), ==, term + 1);
        }
        cluster_end();
}

/* ---- alive, but behind ---- */

static void test_behind(void) {
        begin(3, ELECTION_NEW_USEC);
        wire.deaf = "id-2";
        change_something();
        assert_mails(MINUTE, "");
        assert_mails(MINUTE, "DOWN c");
        assert_mail_says(0, "node is out of service: changes do not reach it");
        wire.deaf = NULL;
        assert_mails(MINUTE, "RECOVERED c");
        cluster_end();
}

static void test_majority_behind(void) {
        begin(2, ELECTION_NEW_USEC);
        wire.deaf = "id-1";
        change_something();
        assert_mails(6 * MINUTE, "NO QUORUM a");
        assert_mail_says(0, "b is out of service: changes do not reach it");
        cluster_end();
}

/* ---- traffic ---- */

/* With a cut link, the value comes from the other follower. */
static void test_one_copy(const void *is_cut) {
        begin(3, SEC);
        cluster.hosts[2].is_cut_from[0] = is_cut;
        cluster_play(10 * SEC);
        wire.deaf = "id-2";
        change_something();
        wire.n_values = 0;
        for (unsigned i = 0; i < 30; i++) {
                core_transferring(cluster.hosts[is_cut ? 1 : 0].core, cluster_now(), "id-2", 0);
                cluster_play(SEC);
        }
        g_assert_cmpuint(wire.n_values, ==, 0);
        cluster_play(6 * SEC);
        g_assert_cmpuint(wire.n_values, >, 0);
        cluster_end();
}

static unsigned pings_in_a_minute(void) {
        wire.n_pings = 0;
        cluster_play(MINUTE);
        return wire.n_pings;
}

static void test_pings_follow_the_line(void) {
        begin(2, ELECTION_NEW_USEC);
        g_assert_cmpuint(pings_in_a_minute(), <=, 62);
        stall(1, 1600 * MSEC, 2 * SEC, 2 * SEC);
        g_assert_cmpuint(pings_in_a_minute(), >=, 200);
        cluster_play(MINUTE);
        g_assert_cmpuint(pings_in_a_minute(), <=, 62);
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_data_func("/core/lines/short-terms/1s", GUINT_TO_POINTER(1), test_short_terms);
        g_test_add_data_func("/core/lines/short-terms/3s", GUINT_TO_POINTER(3), test_short_terms);
        g_test_add_func("/core/lines/poor-follower", test_poor_follower);
        g_test_add_func("/core/lines/rounds-survive-lapses", test_rounds_survive_lapses);
        g_test_add_func("/core/lines/timeouts-arrive-late", test_timeouts_arrive_late);
        g_test_add_func("/core/lines/lost-leads", test_lost_leads);
        g_test_add_func("/core/lines/loser-stands-last", test_loser_stands_last);
        g_test_add_func("/core/lines/restarts-split-no-vote", test_restarts_split_no_vote);
        g_test_add_func("/core/lines/behind", test_behind);
        g_test_add_func("/core/lines/majority-behind", test_majority_behind);
        g_test_add_data_func("/core/lines/one-copy/offered", NULL, test_one_copy);
        g_test_add_data_func("/core/lines/one-copy/fetched", "cut", test_one_copy);
        g_test_add_func("/core/lines/pings-follow-the-line", test_pings_follow_the_line);
        return g_test_run();
}
