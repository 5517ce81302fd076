/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Status, history and messages give an outage one duration and one doubt, also between two commits. */

#include <string.h>

#include "alerts/ladder.h"
#include "archives.h"
#include "core/history.h"

/* What a query answers now. */
typedef struct Reading {
        Seconds seconds;
        bool is_bound;
        uint64_t until;
        unsigned n_blind_rows; /* in the list of incidents */
} Reading;

static Reading read_on(unsigned i, const char *check) {
        const Host *host = &cluster.hosts[i];
        const Instant instant = core_now(host->core, host_now(host));
        const KnowledgeNow now = { core_consensus(host->core), core_verdict(host->core), instant.boottime,
                instant.realtime };
        const char *id = value_check(cluster_value(), check)->id;
        _cleanup_(present_freep) Present *present = core_history_present(host->core, &now);
        const History history = present_history(present, host_history(i));
        _cleanup_(check_past_freep) CheckPast *past = history_file_past(archives[i].file, &history, id);
        g_autoptr(GArray) segments = NULL, blind = NULL;

        present_complete(present, id, past);
        segments = timeline_segments(past->timeline, (int64_t) history.since, (int64_t) history.until);
        blind = figures_unplanned_blind(past, segments, (int64_t) history.until);
        return (Reading){ figures_of(segments).seconds, figures_have_lower_bound(past, segments),
                history.until, blind->len };
}

static uint64_t age_of_state(const char *check) {
        const CheckStatus *status = value_object(
                        cluster_value(), RECORD_STATUS, value_check(cluster_value(), check)->id);

        return cluster_second() - (status->since / SEC);
}

static void begin(unsigned n) {
        archives_begin();
        cluster_begin(n);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'web','type':'tcp','target':'web:80','interval':'10s','timeout':'1s'}"));
        cluster_play(20 * SEC);
}

static void end(void) {
        cluster_end();
        archives_end();
}

static void play_targets(bool fail, usec_t lasts) {
        for (size_t i = 0; i < G_N_ELEMENTS(cluster.hosts); i++)
                cluster.hosts[i].probes_fail = fail;
        cluster_probe_now();
        cluster_play(lasts);
}

static void assert_last_mail(const char *subject, bool is_bound) {
        const Message *mail = cluster.mails->pdata[cluster.mails->len - 1];

        g_assert_cmpstr(mail->subject, ==, subject);
        g_assert_cmpint(strstr(mail->body, " or more") != NULL, ==, is_bound);
}

/* ---- the time after the record ---- */

static void test_reaches_to_now(const void *data) {
        const unsigned n = GPOINTER_TO_UINT(data);

        begin(n);
        g_assert_cmpuint(read_on(n - 1, "web").seconds.of[TIME_UP], ==, age_of_state("web"));
        play_targets(true, 10 * SEC);
        for (unsigned second = 0; second < 130; second++) {
                const Reading reading = read_on(second % n, "web");

                g_assert_cmpuint(reading.seconds.of[TIME_DOWN], ==, age_of_state("web"));
                g_assert_false(reading.is_bound);
                cluster_play(SEC);
        }
        end();
}

/* A window ends without a commit. */
static void test_end_of_a_window(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'70s'}"));
        cluster_play(100 * SEC);
        g_assert_cmpuint(read_on(0, "web").seconds.of[TIME_MAINTENANCE], ==, 70);
        g_assert_cmpuint(read_on(0, "web").seconds.of[TIME_UP], ==, age_of_state("web") - 70);
        end();
}

static void test_without_quorum(void) {
        begin(3);
        play_targets(true, 30 * SEC);
        cluster.hosts[2].is_cut_off = true;
        cluster_play(15 * SEC);
        g_assert_cmpuint(read_on(2, "web").until, ==, host_history(2)->until);
        g_assert_true(read_on(2, "web").is_bound);
        g_assert_cmpuint(read_on(0, "web").until, ==, cluster_second());
        g_assert_false(read_on(0, "web").is_bound);
        end();
}

/* The question is answered before the core has had its turn. */
static void test_just_after_a_suspend(void) {
        begin(1);
        cluster.now += USEC_PER_HOUR;
        g_assert_cmpuint(read_on(0, "web").until, ==, host_history(0)->until);
        play_targets(false, 20 * SEC);
        g_assert_cmpuint(read_on(0, "web").until, ==, cluster_second());
        g_assert_cmpuint(read_on(0, "web").seconds.of[TIME_BLIND], >=, 3600);
        end();
}

/* The state is from before the start. The master records only 5 s later that no vote confirms it. */
static void test_check_without_a_verdict(void) {
        uint64_t up;

        begin(1);
        up = age_of_state("web");
        host_stop_cleanly(0);
        cluster_play(MINUTE);
        cluster.hosts[0].cannot_probe = true;
        host_start(0);
        cluster_play(4 * SEC);
        g_assert_null(value_find(cluster_value(), RECORD_BLIND, value_check(cluster_value(), "web")->id));
        g_assert_cmpuint(read_on(0, "web").until, ==, cluster_second());
        g_assert_cmpuint(read_on(0, "web").seconds.of[TIME_UP], <=, up + 1);
        end();
}

/* ---- the start of an outage ---- */

static void set_disabled(bool disabled) {
        assert_done(cluster_change(
                        CHANGE_EDIT, "check", "web", disabled ? "{'disabled':true}" : "{'disabled':false}"));
}

static void assert_story(bool is_bound) {
        g_assert_cmpint(read_on(0, "web").is_bound, ==, is_bound);
        play_targets(false, 3 * MINUTE);
        g_assert_cmpint(read_on(0, "web").is_bound, ==, is_bound);
        assert_last_mail("RECOVERED web", is_bound);
}

static void test_after_enable(const void *is_seen_up) {
        begin(1);
        set_disabled(true);
        play_targets(!is_seen_up, 5 * MINUTE);
        set_disabled(false);
        cluster_play(30 * SEC);
        play_targets(true, MINUTE);
        assert_story(/* is_bound= */ !is_seen_up);
        end();
}

/* The time before the end of the window would have been planned anyway. */
static void test_enabled_in_a_window(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'5m'}"));
        cluster_play(SEC);
        set_disabled(true);
        play_targets(true, MINUTE);
        set_disabled(false);
        cluster_play(8 * MINUTE);
        assert_story(/* is_bound= */ false);
        end();
}

static void cut_off_during_a_proposal(unsigned i) {
        Host *host = &cluster.hosts[i];
        Change *change = change_new();

        change->id = g_strdup(host->id);
        change->kind = CHANGE_EDIT;
        change->object_kind = g_strdup("check");
        change->target = g_strdup("web");
        change->body = g_strdup("{\"tags\":[\"x\"]}");
        host->is_cut_off = true;
        core_submit(host->core, host_now(host), change, cluster.now + 2 * SEC);
}

/* A master whose proposal has waited through a gap records that gap only later. Here it loses its contact
 * again before that. */
static void lose_master_after_a_gap(usec_t lasts) {
        begin(3);
        cut_off_during_a_proposal(0);
        cluster_play(20 * SEC);
        cut_off_during_a_proposal(1);
        cluster_play(30 * SEC);
        cluster.hosts[2].is_cut_off = true;
        cluster.hosts[0].is_cut_off = cluster.hosts[1].is_cut_off = false;
        cluster_play(5 * SEC);
        cluster.hosts[1].is_cut_off = true;
        cluster_play(lasts);
        cluster.hosts[1].is_cut_off = false;
        for (unsigned second = 0; second < 70; second++) {
                cluster_play(SEC);
                g_assert_cmpuint(read_on(1, "web").seconds.of[TIME_UP], <=, age_of_state("web") - 29);
        }
        g_assert_cmpuint(history_skipped(host_history(1)).total, >=, 30 * SEC);
        end();
}

/* The length of the break decides whether a new term begins, and which node wins it. */
static void test_former_master_with_an_unrecorded_gap(void) {
        cluster_election = ELECTION_QUICK;
        for (usec_t lasts = 2 * SEC; lasts <= 12 * SEC; lasts += SEC)
                lose_master_after_a_gap(lasts);
        cluster_election = ELECTION_QUIET;
}

static void test_after_a_restore(void) {
        g_autofree char *backup = NULL;

        begin(1);
        backup = cluster_yaml();
        assert_done(cluster_change(CHANGE_REMOVE, "check", "web", NULL));
        play_targets(true, MINUTE);
        (void) core_edit(cluster.hosts[0].core, cluster_now(),
                        &(EditRequest){ .source = EDIT_SENT,
                                        .text = backup,
                                        .size = strlen(backup),
                                        .adopt = true,
                                        .cause = "test" });
        cluster_play(MINUTE);
        assert_story(/* is_bound= */ true);
        end();
}

static void test_node_from_its_last_contact(const void *data) {
        const unsigned lost = GPOINTER_TO_UINT(data);
        const char *name = lost == 0 ? "a" : "c";
        Reading reading;

        cluster_election = ELECTION_QUICK;
        begin(3);
        host_stop(lost);
        cluster_play(150 * SEC);
        reading = read_on(1, name);
        g_assert_cmpuint(reading.seconds.of[TIME_DOWN], ==, age_of_state(name));
        g_assert_cmpuint(reading.seconds.of[TIME_DOWN], >=, 150);
        g_assert_cmpuint(reading.seconds.of[TIME_DOWN], <=, 152);
        g_assert_false(reading.is_bound);

        host_start(lost);
        cluster_play(MINUTE);
        assert_last_mail(lost == 0 ? "RECOVERED a" : "RECOVERED c", /* is_bound= */ false);
        assert_mail_says(cluster.mails->len - 1, "was down for 2 min 3");
        end();
        cluster_election = ELECTION_QUIET;
}

static void test_node_that_the_master_has_long_missed(void) {
        Reading reading;

        begin(3);
        cluster.hosts[0].is_cut_from[2] = cluster.hosts[2].is_cut_from[0] = true;
        cluster_play(10 * MINUTE);
        host_stop(2);
        cluster_play(150 * SEC);
        reading = read_on(0, "c");
        g_assert_cmpuint(reading.seconds.of[TIME_DOWN], >=, 120);
        g_assert_cmpuint(reading.seconds.of[TIME_DOWN], <=, 152);
        g_assert_true(reading.is_bound);
        end();
}

/* ---- planned work on a node ---- */

static void add_on_c(const char *name, const char *type, const char *target) {
        g_autofree char *body = g_strdup_printf(
                        "{'name':'%s','type':'%s','target':'%s','nodes':['c']}", name, type, target);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static void begin_with_checks_on_c(void) {
        begin(3);
        add_on_c("cron", "unit", "cron.service");
        add_on_c("disk", "exec", "check_disk -p /");
        add_on_c("printer", "exec", "check_ping -H printer");
        cluster_play(MINUTE);
        g_ptr_array_set_size(cluster.mails, 0);
}

static void start_window(const char *selection) {
        g_autofree char *body = g_strdup_printf("{%s,'duration':'30m'}", selection);

        assert_done(cluster_change(CHANGE_ADD, "window", NULL, body));
}

static uint64_t minutes_of(const char *check, TimeClass class) {
        return (read_on(0, check).seconds.of[class] + 30) / 60;
}

/* As beside its state. */
static const char *hold_of(const char *check) {
        const Host *host = &cluster.hosts[0];
        _cleanup_(holds_freep) Holds *holds = holds_new(cluster_value(), &rule_timing_default, NULL,
                        core_now(host->core, host_now(host)).realtime);
        const Hold hold = holds_describe(holds, value_check(cluster_value(), check)).hold;

        return hold.maintenance ? "maintenance" : hold.behind ? hold.behind->name : "";
}

static void test_work_on_a_node(void) {
        begin_with_checks_on_c();
        assert_done(cluster_change(CHANGE_EDIT, "check", "c", "{'tags':['rack']}"));
        start_window("'tags':['rack']");
        cluster.hosts[2].probes_fail = true;
        assert_mails(20 * MINUTE, "DOWN printer");
        g_assert_cmpstr(hold_of("cron"), ==, "maintenance");
        g_assert_cmpstr(hold_of("printer"), ==, "");
        assert_mails(11 * MINUTE, "");
        assert_mails(2 * MINUTE, "DOWN cron, disk");
        g_assert_cmpuint(minutes_of("cron", TIME_MAINTENANCE), ==, 30);
        g_assert_cmpuint(minutes_of("disk", TIME_DOWN), ==, 3);
        g_assert_cmpuint(minutes_of("printer", TIME_MAINTENANCE), ==, 0);
        g_assert_cmpuint(minutes_of("web", TIME_MAINTENANCE), ==, 0);
        end();
}

static void test_edits_during_work_on_a_node(void) {
        begin_with_checks_on_c();
        start_window("'checks':['c']");
        cluster_play(10 * MINUTE);
        add_on_c("late", "unit", "late.service");
        assert_done(cluster_change(CHANGE_EDIT, "check", "cron", "{'nodes':['b']}"));
        cluster_play(5 * MINUTE);
        host_stop_cleanly(0);
        host_start(0);
        cluster_play(20 * MINUTE);
        g_assert_cmpuint(minutes_of("cron", TIME_MAINTENANCE), ==, 10);
        g_assert_cmpuint(minutes_of("late", TIME_MAINTENANCE), ==, 20);
        g_assert_cmpuint(minutes_of("disk", TIME_MAINTENANCE), ==, 30);
        end();
}

/* The alert "ops" may not get the DOWN of the node. It then learns from the checks that the work lasts. */
static void test_node_is_off_for_work(const void *is_suppressed) {
        begin_with_checks_on_c();
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'pair','type':'tcp','target':'db:1','nodes':['b','c']}"));
        if (is_suppressed)
                assert_done(cluster_change(CHANGE_EDIT, "check", "c", "{'suppress_alert_ids':['ops']}"));
        cluster_play(MINUTE);
        start_window("'checks':['c']");
        cluster_play(40 * SEC);
        host_stop(2);
        assert_mails(20 * MINUTE, "");
        g_assert_cmpstr(hold_of("disk"), ==, "maintenance");
        g_assert_cmpstr(hold_of("printer"), ==, "c");
        g_assert_cmpuint(read_on(0, "disk").n_blind_rows, ==, 0);
        g_assert_cmpuint(read_on(0, "printer").n_blind_rows, ==, 1);
        assert_mails(11 * MINUTE, "");
        g_assert_cmpuint(minutes_of("disk", TIME_MAINTENANCE), ==, 30);
        g_assert_cmpuint(minutes_of("printer", TIME_MAINTENANCE), ==, 0);
        g_assert_cmpuint(minutes_of("printer", TIME_BLIND), >=, 29);
        g_assert_cmpuint(read_on(0, "disk").n_blind_rows, ==, 1);
        assert_mails(20 * MINUTE, is_suppressed ? "CANNOT PROBE cron and 3 more" : "DOWN c");
        g_assert_cmpstr(hold_of("printer"), ==, "");
        end();
}

static void test_node_returns_from_work(void) {
        begin_with_checks_on_c();
        start_window("'checks':['c']");
        host_stop(2);
        assert_mails(29 * MINUTE, "");
        host_start(2);
        assert_mails(20 * MINUTE, "");
        end();
}

static void test_node_abstains_for_work(void) {
        begin_with_checks_on_c();
        start_window("'checks':['c']");
        cluster.hosts[2].cannot_probe = true;
        assert_mails(31 * MINUTE, "");
        assert_mails(3 * MINUTE, "CANNOT PROBE cron, disk, printer");
        end();
}

/* The node's services stop before its daemon does. */
static void test_node_reboots(void) {
        begin_with_checks_on_c();
        core_prepare_shutdown(cluster.hosts[2].core, cluster_now(), /* active= */ true);
        cluster.hosts[2].failing = "cron";
        assert_mails(MINUTE, "");
        g_assert_cmpint(cluster_state("cron"), ==, CHECK_DOWN);
        host_stop(2);
        assert_mails(3 * MINUTE, "");
        cluster.hosts[2].failing = NULL;
        host_start(2);
        assert_mails(20 * MINUTE, "");
        g_assert_cmpuint(read_on(0, "cron").seconds.of[TIME_DOWN], ==, 0);
        end();
}

/* The last probe of the service failed in the window, so only the node is known to be down. */
static void test_node_stays_off(const void *stays_broken) {
        begin_with_checks_on_c();
        start_window("'checks':['c']");
        cluster.hosts[2].failing = "cron";
        assert_mails(5 * MINUTE, "");
        g_assert_cmpint(cluster_state("cron"), ==, CHECK_DOWN);
        host_stop(2);
        assert_mails(120 * MINUTE, "DOWN c");
        g_assert_cmpuint(read_on(0, "cron").seconds.of[TIME_DOWN], ==, 0);
        if (!stays_broken)
                cluster.hosts[2].failing = NULL;
        host_start(2);
        assert_mails(4 * MINUTE, stays_broken ? "RECOVERED c; DOWN cron" : "RECOVERED c");
        assert_mails(20 * MINUTE, "");
        end();
}

/* Its runner is not ready for the first probes. */
static void test_node_returns_unready(void) {
        begin_with_checks_on_c();
        host_stop(2);
        assert_mails(30 * MINUTE, "DOWN c");
        cluster.hosts[2].cannot_probe = true;
        host_start(2);
        assert_mails(MINUTE, "RECOVERED c");
        cluster.hosts[2].cannot_probe = false;
        assert_mails(20 * MINUTE, "");
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_data_func("/present/reaches-to-now/alone", GUINT_TO_POINTER(1), test_reaches_to_now);
        g_test_add_data_func("/present/reaches-to-now/cluster", GUINT_TO_POINTER(3), test_reaches_to_now);
        g_test_add_func("/present/end-of-a-window", test_end_of_a_window);
        g_test_add_func("/present/without-quorum", test_without_quorum);
        g_test_add_func("/present/former-master", test_former_master_with_an_unrecorded_gap);
        g_test_add_func("/present/just-after-a-suspend", test_just_after_a_suspend);
        g_test_add_func("/present/check-without-a-verdict", test_check_without_a_verdict);
        g_test_add_data_func("/present/after-enable/down", NULL, test_after_enable);
        g_test_add_data_func("/present/after-enable/up", "up", test_after_enable);
        g_test_add_func("/present/enabled-in-a-window", test_enabled_in_a_window);
        g_test_add_func("/present/after-a-restore", test_after_a_restore);
        g_test_add_data_func("/present/node/follower", GUINT_TO_POINTER(2), test_node_from_its_last_contact);
        g_test_add_data_func("/present/node/master", GUINT_TO_POINTER(0), test_node_from_its_last_contact);
        g_test_add_func("/present/node/long-missed", test_node_that_the_master_has_long_missed);
        g_test_add_func("/present/node-work/covers", test_work_on_a_node);
        g_test_add_func("/present/node-work/edits", test_edits_during_work_on_a_node);
        g_test_add_data_func("/present/node-work/off", NULL, test_node_is_off_for_work);
        g_test_add_data_func("/present/node-work/off-and-suppressed", "", test_node_is_off_for_work);
        g_test_add_func("/present/node-work/returns", test_node_returns_from_work);
        g_test_add_func("/present/node-work/abstains", test_node_abstains_for_work);
        g_test_add_func("/present/node-work/reboot", test_node_reboots);
        g_test_add_data_func("/present/node-work/stays-off", NULL, test_node_stays_off);
        g_test_add_data_func("/present/node-work/stays-off-and-broken", "", test_node_stays_off);
        g_test_add_func("/present/node-work/returns-unready", test_node_returns_unready);
        return g_test_run();
}
