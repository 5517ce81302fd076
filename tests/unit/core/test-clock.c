/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cluster's clock, and what is dated by it. Host 0 is the master. tests/sim/ has the random faults. */

#include <string.h>

#include "cluster.h"
#include "consensus/messages.h"
#include "consensus/state.h"
#include "wire/codec.h"

#define HOUR USEC_PER_HOUR
#define NOTICE_USEC (10 * SEC) /* until every node has noticed that a clock was set */

static void begin(unsigned n) {
        cluster_options = (ClusterOptions){};
        cluster_begin(n);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'web','type':'tcp','target':'web:80','interval':'10s','timeout':'1s'}"));
        cluster_play(15 * SEC);
}

static void set_clock(unsigned i, int minutes_ahead) {
        cluster.hosts[i].clock_error = minutes_ahead * (int64_t) MINUTE;
        cluster_play(NOTICE_USEC);
}

static void set_failing(bool fail) {
        for (size_t i = 0; i < G_N_ELEMENTS(cluster.hosts); i++)
                cluster.hosts[i].probes_fail = fail;
}

static usec_t time_of(unsigned i) {
        return core_now(cluster.hosts[i].core, host_now(&cluster.hosts[i])).realtime;
}

static ClockState state_of(unsigned i) {
        return core_clock(cluster.hosts[i].core)->state;
}

static void assert_time(unsigned n_hosts, int minutes_ahead) {
        for (unsigned i = 0; i < n_hosts; i++)
                g_assert_cmpint((int64_t) (time_of(i) - cluster_now().realtime), ==,
                                minutes_ahead * (int64_t) MINUTE);
}

static void add_window(usec_t begins_in) {
        g_autofree char *start =
                        usec_to_rfc3339(cluster_now().realtime + begins_in, /* without_fraction= */ true);
        g_autofree char *body =
                        g_strdup_printf("{'name':'work','all':true,'start':'%s','duration':'1h'}", start);

        assert_done(cluster_change(CHANGE_ADD, "window", NULL, body));
}

static size_t n_periods(void) {
        size_t n;

        (void) value_slice(cluster_value(), RECORD_PERIOD, &n);
        return n;
}

/* As an older version asks: with the date of its host. */
static void ask_by_own_clock(unsigned i, ChangeKind kind, const char *target, const char *body) {
        Host *host = &cluster.hosts[i];
        Change *change = change_copy(&(Change){ .kind = kind,
                        .target = (char *) target,
                        .body = (char *) body,
                        .asked_at = host_now(host).realtime });

        change->id = g_strdup_printf("%" G_GUINT64_FORMAT, cluster.now);
        core_submit(host->core, host_now(host), change, cluster.now + 2 * SEC);
        cluster_play(2 * SEC);
        assert_done(cluster.outcome);
}

static void acknowledge_for_an_hour(unsigned i) {
        g_autofree char *body = g_strdup_printf("{\"all\":true,\"until\":%" G_GUINT64_FORMAT "}",
                        host_now(&cluster.hosts[i]).realtime + HOUR);

        ask_by_own_clock(i, CHANGE_ACKNOWLEDGE, /* target= */ NULL, body);
}

static const Incident *outage(void) {
        return value_incident(cluster_value(), value_check(cluster_value(), "web")->id);
}

/* How many mails in this time contain the words. */
static unsigned count_mails(usec_t lasts, const char *words) {
        g_free(cluster_play_for_mails(lasts));
        unsigned n = 0;

        FOREACH (const Message, mail, cluster.mails)
                n += strstr(mail->subject, words) || strstr(mail->body, words);
        return n;
}

/* ---- the clock ---- */

static void test_median(void) {
        begin(3);
        set_clock(0, 120);
        assert_time(3, 0);
        g_assert_nonnull(clock_problem(core_clock(cluster.hosts[0].core)));
        g_assert_null(clock_problem(core_clock(cluster.hosts[1].core)));
        set_clock(1, 120);
        assert_time(3, 120);
        set_clock(0, 0);
        assert_time(3, 0);
        g_assert_cmpint(state_of(1), ==, CLOCK_AGREED);
        cluster_end();
}

static void test_single_host(void) {
        begin(1);
        set_clock(0, -120);
        assert_time(1, -120);
        g_assert_null(clock_problem(core_clock(cluster.hosts[0].core)));
        cluster_end();
}

static void test_without_quorum(void) {
        begin(3);
        set_clock(2, 120);
        cluster.hosts[2].is_cut_off = true;
        cluster_play(MINUTE);
        g_assert_cmpint(state_of(2), ==, CLOCK_UNHEARD);
        assert_time(3, 0);
        set_clock(2, 0);
        assert_time(3, 0);
        cluster_end();
}

static void test_late_heartbeat(void) {
        const Heartbeat late = { .incarnation = 1, .leader = (char *) "", .history = &(HistoryStanding){} };
        g_autofree char *params = NULL;

        begin(2);
        late.history->realtime = cluster_now().realtime - 30 * SEC;
        params = codec_encode_text(&heartbeat_type, &late);
        g_assert_cmpint(core_receive(cluster.hosts[0].core, cluster_now(), "id-1",
                                        CONSENSUS_METHOD_HEARTBEAT, params, strlen(params), NULL),
                        ==, 0);
        assert_time(2, 0);
        cluster_end();
}

static void test_dispute_keeps_the_time(void) {
        begin(3);
        host_stop(2);
        for (int ahead = -120; ahead <= 120; ahead += 240) {
                set_clock(0, ahead);
                g_assert_cmpint(state_of(1), ==, CLOCK_DISPUTED);
                g_assert_nonnull(clock_problem(core_clock(cluster.hosts[1].core)));
                assert_time(2, 0);
        }
        cluster_end();
}

static void test_dispute_without_a_history(void) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        _cleanup_(value_unrefp) Value *value = NULL;
        const Host *host = &cluster.hosts[0];
        ClusterClock started = {};

        begin(2);
        delta_delete(delta, RECORD_HISTORY, "");
        value = value_apply(cluster_value(), delta);
        g_assert_null(value_history(value));
        for (int ahead = -2; ahead <= 2; ahead += 4) {
                ClusterClock clock = *core_clock(host->core);

                clock_update(&clock, &core_consensus(host->core)->liveness, value, host->id, cluster.now,
                                (usec_t) ((int64_t) cluster_now().realtime + (ahead * (int64_t) HOUR)));
                g_assert_cmpint(clock.state, ==, CLOCK_DISPUTED);
                g_assert_cmpuint(clock_of_cluster(&clock, cluster.now), ==, cluster_now().realtime);
        }

        /* A node that has just started has no course. The earlier clock dates nothing in the future. */
        clock_update(&started, &core_consensus(host->core)->liveness, value, host->id, cluster.now,
                        cluster_now().realtime + (2 * HOUR));
        g_assert_cmpuint(clock_of_cluster(&started, cluster.now), ==, cluster_now().realtime);
        cluster_end();
}

/* ---- windows and acknowledgements ---- */

static void test_master_is_ahead(void) {
        begin(3);
        add_window(2 * HOUR);
        set_clock(0, 121);
        set_failing(true);
        g_assert_cmpuint(count_mails(MINUTE, "DOWN"), ==, 1);
        g_assert_cmpuint(outage()->since, <, cluster_now().realtime);
        set_clock(0, 24 * 60);
        g_assert_cmpuint(n_periods(), ==, 1);
        cluster_end();
}

static void test_master_is_behind(void) {
        begin(3);
        set_clock(0, -120);
        add_window(/* begins_in= */ 0);
        set_failing(true);
        assert_mails(MINUTE, "");
        cluster_end();
}

static void test_asked_with_a_wrong_clock(void) {
        begin(3);
        add_window(/* begins_in= */ 0);
        set_clock(1, 30);
        ask_by_own_clock(1, CHANGE_END, "work", /* body= */ NULL);
        set_failing(true);
        g_assert_cmpuint(count_mails(3 * MINUTE, "DOWN"), ==, 1);

        acknowledge_for_an_hour(1);
        g_assert_cmpuint(usec_distance(outage()->ack_until, cluster_now().realtime + HOUR), <, 5 * SEC);
        cluster_end();
}

static void test_dispute_holds_nothing_back(void) {
        for (int ahead = -120; ahead <= 120; ahead += 240) {
                begin(2);
                add_window(/* begins_in= */ 0);
                set_failing(true);
                assert_mails(MINUTE, "");
                cluster.hosts[1].clock_error = ahead * (int64_t) MINUTE;
                g_assert_cmpuint(count_mails(20 * SEC, "the clocks of the nodes disagree"), ==, 1);
                cluster_end();
        }
}

static void test_dispute_ends_an_acknowledgement(void) {
        begin(2);
        set_failing(true);
        cluster_play(MINUTE);
        acknowledge_for_an_hour(0);
        set_clock(1, 30);
        g_assert_cmpuint(outage()->ack_until, >, 0);
        set_clock(1, 120);
        g_assert_cmpuint(outage()->ack_until, ==, 0);
        cluster_end();
}

static void test_dispute_deletes_no_window(void) {
        begin(2);
        add_window(/* begins_in= */ 0);
        cluster.hosts[0].clock_error = (int64_t) (2 * HOUR);
        set_clock(1, 240);
        cluster_play(MINUTE);
        g_assert_cmpuint(n_periods(), ==, 1);
        set_clock(1, 120);
        g_assert_cmpuint(n_periods(), ==, 0);
        cluster_end();
}

/* ---- beats ---- */

static void beat_by_own_clock(unsigned i) {
        g_autofree char *body = codec_encode_text(&beat_type,
                        &(Beat){ .check_id = (char *) "job", .at = host_now(&cluster.hosts[i]).realtime });

        ask_by_own_clock(i, CHANGE_BEAT, /* target= */ NULL, body);
}

static void add_job(const char *times) {
        g_autofree char *body =
                        g_strdup_printf("{'id':'job','name':'job','type':'beat','grace':'10s',%s}", times);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static void test_beat_after_restarts(void) {
        begin(3);
        add_job("'every':'1h'");
        set_clock(2, -120);
        beat_by_own_clock(2);
        for (unsigned i = 0; i < 2; i++) {
                host_stop(i);
                host_start(i);
                cluster_play(MINUTE);
        }
        g_assert_cmpint(cluster_state("job"), ==, CHECK_UP);
        cluster_end();
}

/* The test's time begins at 08:16 UTC. */
static void test_beat_in_a_dispute(void) {
        begin(2);
        add_job("'schedule':'09:00 UTC'");
        beat_by_own_clock(0);
        cluster_play(MINUTE);
        set_clock(1, 30);
        g_assert_cmpuint(count_mails(20 * MINUTE, "the clocks disagree"), ==, 1);
        cluster_end();
}

static void test_moved_schedule(void) {
        begin(1);
        add_job("'schedule':'08:00 UTC'");
        beat_by_own_clock(0);
        cluster_play(20 * MINUTE);
        assert_done(cluster_change(CHANGE_EDIT, "check", "job", "{'schedule':'08:30 UTC'}"));
        assert_mails(2 * MINUTE, "");
        assert_done(cluster_change(CHANGE_EDIT, "check", "job", "{'schedule':'','every':'5m'}"));
        assert_mails(4 * MINUTE, "");
        g_assert_cmpuint(count_mails(3 * MINUTE, "the job has not reported within"), ==, 1);

        /* An edit is no beat. */
        assert_done(cluster_change(CHANGE_EDIT, "check", "job", "{'every':'6m'}"));
        assert_done(cluster_change(CHANGE_EDIT, "check", "job", "{'every':'4m'}"));
        assert_mails(2 * MINUTE, "");
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();
}

/* ---- a single host that did not watch ---- */

static void assert_gap_is_admitted(void) {
        set_failing(true);
        cluster_play(MINUTE);
        set_failing(false);
        g_assert_cmpuint(count_mails(MINUTE, "or more"), ==, 1);
        cluster_end();
}

static void test_paused_host(void) {
        begin(1);
        cluster.now += 10 * MINUTE;
        assert_gap_is_admitted();
}

static void test_stopped_host(void) {
        begin(1);
        host_stop(0);
        cluster.now += 10 * MINUTE;
        host_start(0);
        assert_gap_is_admitted();
}

/* The second RECOVERED waits until the check has been up for ten minutes. */
static void test_gap_is_not_up(const void *is_stopped) {
        begin(1);
        for (unsigned i = 0; i < 4; i++) {
                set_failing(i % 2 == 0);
                cluster_play(MINUTE);
        }
        if (is_stopped)
                host_stop(0);
        cluster.now += 10 * MINUTE;
        if (is_stopped)
                host_start(0);
        assert_mails(9 * MINUTE, "");
        assert_mails(2 * MINUTE, "RECOVERED web");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/core/clock/median", test_median);
        g_test_add_func("/core/clock/single-host", test_single_host);
        g_test_add_func("/core/clock/without-quorum", test_without_quorum);
        g_test_add_func("/core/clock/late-heartbeat", test_late_heartbeat);
        g_test_add_func("/core/clock/dispute-keeps-the-time", test_dispute_keeps_the_time);
        g_test_add_func("/core/clock/dispute-without-a-history", test_dispute_without_a_history);
        g_test_add_func("/core/clock/master-is-ahead", test_master_is_ahead);
        g_test_add_func("/core/clock/master-is-behind", test_master_is_behind);
        g_test_add_func("/core/clock/asked-with-a-wrong-clock", test_asked_with_a_wrong_clock);
        g_test_add_func("/core/clock/dispute-holds-nothing-back", test_dispute_holds_nothing_back);
        g_test_add_func("/core/clock/dispute-ends-an-acknowledgement", test_dispute_ends_an_acknowledgement);
        g_test_add_func("/core/clock/dispute-deletes-no-window", test_dispute_deletes_no_window);
        g_test_add_func("/core/clock/beat-after-restarts", test_beat_after_restarts);
        g_test_add_func("/core/clock/beat-in-a-dispute", test_beat_in_a_dispute);
        g_test_add_func("/core/clock/moved-schedule", test_moved_schedule);
        g_test_add_func("/core/clock/paused-host", test_paused_host);
        g_test_add_func("/core/clock/stopped-host", test_stopped_host);
        g_test_add_data_func("/core/clock/pause-is-not-up", NULL, test_gap_is_not_up);
        g_test_add_data_func("/core/clock/stop-is-not-up", "stopped", test_gap_is_not_up);
        return g_test_run();
}
