/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What NO QUORUM says: its cause, and the checks that fail on the node. The durations are the real ones. */

#include <string.h>

#include "cluster.h"

static void add_check(const char *name, const char *more) {
        g_autofree char *body = g_strdup_printf("{'name':'%s','type':'tcp','target':'x:1'%s}", name, more);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static void lose_second_node(void) {
        cluster_play(MINUTE);
        host_stop(1);
}

/* ---- the cause ---- */

static void test_full_disk_alone(void) {
        cluster_begin(1);
        add_check("web", "");
        cluster_play(MINUTE);
        cluster.hosts[0].disk_is_full = cluster.hosts[0].probes_fail = true;
        assert_mails(6 * MINUTE, "NO QUORUM a");
        assert_mail_says(0, "a is out of service: disk full or failing\n"
                            "may be down, seen by this node: web (status 404 No such token)\n"
                            "\nsince ");
        assert_mail_says(0, "monitoring is impaired, so outages may be missed\n");
        assert_mail_says(0, "\ncheck the disk of each node that is out of service\n");
        cluster.hosts[0].disk_is_full = false;
        assert_mails(2 * MINUTE, "QUORUM a; DOWN web");
        cluster_end();
}

static void test_two_full_disks(void) {
        cluster_begin(3);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'senders':['c']}"));
        cluster.hosts[0].disk_is_full = cluster.hosts[1].disk_is_full = true;
        (void) cluster_change(CHANGE_EDIT, "check", "a", "{'tags':['x']}");
        assert_mails(6 * MINUTE, "NO QUORUM c");
        assert_mail_says(0, "reaches a and b; a and b are out of service: disk full or failing\nno failing "
                            "checks "
                            "to report\n");
        cluster_end();
}

/* The master keeps its lease, but commits nothing. */
static void test_hung_disk_of_two(const void *index) {
        cluster_begin(2);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'senders':['a']}"));
        cluster.hosts[GPOINTER_TO_UINT(index)].disk_hangs = true;
        (void) cluster_change(CHANGE_EDIT, "check", "a", "{'tags':['x']}");
        assert_mails(6 * MINUTE, "NO QUORUM a");
        assert_mail_says(0, index ? "b is out of service" : "a is out of service");
        cluster_end();
}

static void test_lost_in_a_recovery(void) {
        cluster_begin(3);
        host_stop(0);
        host_stop(2);
        core_barred(cluster.hosts[1].core, cluster_now(), "id-0", "cluster", 99);
        assert_mails(10 * MINUTE, "");
        cluster_end();
}

static void test_false_claim_of_removal(void) {
        cluster_begin(5);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'senders':['b']}"));
        for (unsigned i = 2; i < 5; i++)
                host_stop(i);
        core_barred(cluster.hosts[1].core, cluster_now(), "id-0", "cluster", 99);
        assert_mails(6 * MINUTE, "NO QUORUM b");
        cluster_end();
}

/* ---- failing checks ---- */

static void test_later_failure(void) {
        cluster_begin(2);
        add_check("web", "");
        add_check("db", "");
        lose_second_node();
        assert_mails(6 * MINUTE, "NO QUORUM a");
        cluster.hosts[0].failing = "web";
        assert_mails(MINUTE, "NO QUORUM a");
        assert_mail_says(0,
                        "cannot reach b\nmay be down, seen by this node: web (status 404 No such token)\n");
        host_stop(0);
        host_start(0);
        assert_mails(10 * MINUTE, "");
        cluster.hosts[0].probes_fail = true;
        assert_mails(MINUTE, "NO QUORUM a");
        assert_mail_says(0, "seen by this node: db (status 404 No such token), web (");
        cluster_end();
}

static void test_flapping(void) {
        cluster_begin(2);
        add_check("web", "");
        lose_second_node();
        assert_mails(6 * MINUTE, "NO QUORUM a");
        for (unsigned i = 0; i < 20; i++) {
                cluster.hosts[0].probes_fail = i % 2 == 0;
                assert_mails(2 * MINUTE, i == 0 ? "NO QUORUM a" : "");
        }
        cluster_play(10 * MINUTE);
        cluster.hosts[0].probes_fail = true;
        assert_mails(MINUTE, "NO QUORUM a");
        cluster_end();
}

static void test_single_failed_probe(void) {
        cluster_begin(2);
        add_check("web", "");
        lose_second_node();
        assert_mails(6 * MINUTE, "NO QUORUM a");
        cluster.hosts[0].probes_fail = true;
        for (cluster.hosts[0].n_probes = 0; cluster.hosts[0].n_probes == 0;)
                cluster_play(SEC / 10);
        cluster.hosts[0].probes_fail = false;
        assert_mails(2 * MINUTE, "");
        cluster_end();
}

static void test_window(void) {
        cluster_begin(2);
        add_check("web", "");
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'checks':['web'],'duration':'10m'}"));
        lose_second_node();
        cluster.hosts[0].probes_fail = true;
        assert_mails(10 * MINUTE, "NO QUORUM a");
        assert_mail_says(0, "no failing checks to report");
        assert_mails(2 * MINUTE, "NO QUORUM a");
        assert_mail_says(0, "seen by this node: web");
        cluster_end();
}

static void test_not_probed(void) {
        cluster_begin(2);
        add_check("web", "");
        add_check("printer", ",'nodes':['b']");
        lose_second_node();
        assert_mails(6 * MINUTE, "NO QUORUM a");
        assert_mail_says(0, "\nstate unknown to this node: printer\n");
        cluster.hosts[0].probes_fail = true;
        assert_mails(2 * MINUTE, "NO QUORUM a");
        assert_mail_says(0, "No such token)\nstate unknown to this node: 1 more check\n");
        cluster_end();

        cluster_begin(2);
        add_check("web", "");
        lose_second_node();
        cluster.hosts[0].cannot_probe = true;
        assert_mails(6 * MINUTE, "NO QUORUM a");
        assert_mail_says(0, "\nstate unknown to this node: web\n");
        cluster_end();
}

static void test_alert_of_the_check(void) {
        cluster_begin(2);
        assert_done(cluster_change(CHANGE_ADD, "alert", NULL,
                        "{'name':'team','type':'smtp','smtp_host':'mail',"
                        "'smtp_from':'q@example.com','smtp_to':['team@example.com']}"));
        add_check("web", ",'alert_ids':['team'],'suppress_alert_ids':['ops']");
        add_check("db", "");
        lose_second_node();
        cluster.hosts[0].failing = "db";
        assert_mails(7 * MINUTE, "NO QUORUM a"); /* only to the default alert */
        cluster.hosts[0].probes_fail = true;
        assert_mails(MINUTE, "NO QUORUM a");
        assert_mail_says(0, "seen by this node: web (status 404 No such token)\n");
        cluster.hosts[0].probes_fail = false;
        cluster_play(MINUTE);
        host_start(1);
        assert_mails(MINUTE, "QUORUM a; QUORUM a");
        cluster_end();
}

/* The updates neither grow with the checks nor pile up while they cannot be sent. */
static void test_bounds(void) {
        char names[12][40];

        cluster_begin(2);
        for (unsigned i = 0; i < G_N_ELEMENTS(names); i++) {
                (void) g_snprintf(names[i], sizeof names[i], "%030u", i);
                add_check(names[i], "");
        }
        lose_second_node();
        cluster.hosts[0].sending_fails = true;
        cluster_play(6 * MINUTE);
        for (unsigned i = 0; i < 4; i++) {
                cluster.hosts[0].failing = names[i];
                cluster_play(90 * SEC);
        }
        cluster.hosts[0].probes_fail = true;
        cluster_play(2 * MINUTE);
        cluster.hosts[0].sending_fails = false;
        assert_mails(20 * MINUTE, "NO QUORUM a; NO QUORUM a");
        assert_mail_says(1, " and 8 more\n");
        cluster_end();
}

static void beat(const char *id, const char *failed) {
        g_autofree char *body = g_strdup_printf("{'check_id':'%s','at':%" G_GUINT64_FORMAT ",'failed':%s}",
                        id, cluster_now().realtime, failed);

        (void) cluster_change(CHANGE_BEAT, NULL, id, body);
}

static void test_beat_that_waits_for_the_quorum(void) {
        cluster_begin(2);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'id':'ran','name':'ran','type':'beat','every':'4m','grace':'1m'}"));
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'name':'late','type':'beat','every':'2m','grace':'1m'}"));
        lose_second_node();
        cluster_play(3 * MINUTE);
        beat("ran", "false");
        assert_mails(4 * MINUTE, "NO QUORUM a");
        assert_mail_says(0, "seen by this node: late (no beat within 3m0s)\n");
        beat("ran", "true");
        assert_mails(40 * SEC, "NO QUORUM a");
        assert_mail_says(0, "seen by this node: ran (the job failed), late");
        cluster_end();
}

/* ---- a node that returns ---- */

static void set_offline(bool is_offline) {
        cluster.hosts[2].is_cut_off = cluster.hosts[2].sending_fails = is_offline;
}

/* The third node is offline for 8 minutes, and the master stops meanwhile. */
static void return_after(usec_t without_master) {
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'after':'1h'}"));
        set_offline(true);
        cluster_play(6 * MINUTE);
        host_stop(0);
        cluster_play(without_master);
        host_start(0);
        cluster_play(2 * MINUTE - without_master);
        set_offline(false);
}

static void test_own_trouble_is_dropped(void) {
        cluster_begin(3);
        return_after(2 * SEC);
        assert_mails(30 * MINUTE, "");
        cluster_end();
}

static void test_mail_server_returns_before_the_nodes(void) {
        cluster_begin(3);
        return_after(2 * SEC);
        cluster.hosts[2].is_cut_off = true;
        host_stop(2);
        host_start(2);
        assert_mails(20 * SEC, "");
        set_offline(false);
        assert_mails(30 * MINUTE, "");
        cluster_end();
}

/* After a restart, the new master has yet to last when the contact breaks again. */
static void test_own_trouble_and_a_further_break(const void *restarts) {
        cluster_begin(3);
        return_after(2 * SEC);
        if (restarts) {
                cluster.hosts[2].is_cut_off = true;
                host_stop(2);
                host_start(2);
                assert_mails(2 * SEC, "");
                set_offline(false);
        }
        assert_mails(restarts ? 20 * SEC : 50 * SEC, "");
        cluster.hosts[2].is_cut_off = true;
        assert_mails(restarts ? 20 * SEC : 50 * SEC, "");
        set_offline(false);
        assert_mails(5 * MINUTE, "");
        cluster_end();
}

static void test_true_loss_arrives_late(void) {
        cluster_begin(3);
        return_after(90 * SEC);
        assert_mails(MINUTE, "NO QUORUM c; QUORUM c");
        assert_mail_says(0, "if most other nodes still work together, they keep monitoring");
        cluster_end();
}

/* ---- the ladder ---- */

#define OFF_DUTY "'hours':'20:00 UTC','hours_for':'1h'" /* the tests begin at about 08:17 UTC */

static struct {
        GString *sent;       /* by the third node */
        const char *failing; /* the name of an alert */
        AttemptResult result;
        usec_t retry_after;
} third;

/* "NO QUORUM ops; QUORUM ops": what the third node delivers in this time. */
#define assert_third_sends(lasts, expected)                                                                 \
        do {                                                                                                \
                g_string_truncate(third.sent, 0);                                                           \
                cluster_play(lasts);                                                                        \
                g_assert_cmpstr(third.sent->str, ==, expected);                                             \
        } while (false)

static bool deliver_for_third(Host *host, const CoreEffect *effect) {
        AttemptOutcome outcome = { .result = ATTEMPT_UNREACHED, .answer = "" };
        const Notice *notice;

        if (effect->kind != CORE_DELIVER || host != &cluster.hosts[2])
                return false;
        notice = effect->deliver.message->notice;
        if (g_strcmp0(notice->alert_name, third.failing) == 0) {
                outcome.result = third.result;
                outcome.retry_after_usec = third.retry_after;
        } else if (!host->sending_fails && core_may_deliver(host->core, host_now(host), effect->number)) {
                outcome.result = ATTEMPT_DELIVERED;
                if (notice_first(notice)->event == NOTICE_NO_QUORUM ||
                                notice_first(notice)->event == NOTICE_QUORUM)
                        g_string_append_printf(third.sent, "%s%s %s", third.sent->len > 0 ? "; " : "",
                                        notice_event_to_string(notice_first(notice)->event),
                                        notice->alert_name);
        }
        core_delivered(host->core, host_now(host), effect->number, &outcome);
        return true;
}

static void add_alert(const char *name, const char *more) {
        g_autofree char *body =
                        g_strdup_printf("{'name':'%s','type':'smtp','smtp_host':'mail',"
                                        "'smtp_from':'q@example.com','smtp_to':['a@example.com'],%s}",
                                        name, more);

        assert_done(cluster_change(CHANGE_ADD, "alert", NULL, body));
}

static void begin_ladder(unsigned n_nodes, const char *edit_of_ops) {
        third = (typeof(third)){ .sent = g_string_new(NULL) };
        cluster_options = (ClusterOptions){ .intercept = deliver_for_third };
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", edit_of_ops ?: "{'after':'1m'}"));
        add_alert("sms", "'default':true,'after':'10m'");
        add_alert("boss", "'default':true,'after':'30m'");
        add_check("web", "");
        cluster_play(MINUTE);
}

static void end_ladder(void) {
        cluster_end();
        cluster_options = (ClusterOptions){};
        (void) g_string_free(third.sent, /* free_segment= */ TRUE);
}

static void cut_tunnel(void) {
        cluster.hosts[2].is_cut_off = true;
}

static void test_ladder_climbs(void) {
        begin_ladder(3, NULL);
        cut_tunnel();
        assert_third_sends(6 * MINUTE, "NO QUORUM ops");
        cluster.hosts[2].probes_fail = true;
        assert_third_sends(4 * MINUTE - SEC, "NO QUORUM ops");
        assert_third_sends(10 * SEC, "NO QUORUM sms");
        assert_third_sends(10 * MINUTE, "");
        cluster.hosts[2].is_cut_off = false;
        assert_third_sends(40 * MINUTE, "QUORUM ops; QUORUM sms");
        end_ladder();
}

/* The third node sees the same as without its tunnel. The others return without waking the last level. */
static void test_ladder_with_two_dead_nodes(void) {
        begin_ladder(3, NULL);
        host_stop(0);
        host_stop(1);
        assert_third_sends(6 * MINUTE, "NO QUORUM ops");
        assert_third_sends(5 * MINUTE, "NO QUORUM sms");
        host_start(0);
        assert_third_sends(2 * MINUTE, "QUORUM ops; QUORUM sms");
        end_ladder();
}

static void test_ladder_survives_a_restart(void) {
        begin_ladder(3, NULL);
        cut_tunnel();
        assert_third_sends(20 * MINUTE, "NO QUORUM ops; NO QUORUM sms");
        host_stop(2);
        host_start(2);
        assert_third_sends(9 * MINUTE, "");
        assert_third_sends(2 * MINUTE, "NO QUORUM boss");
        end_ladder();
}

/* The third node learns of the change from a new master, which does not last. */
static void show_change_briefly(void) {
        host_stop(0);
        cluster_play(10 * SEC);
        host_start(0);
        cluster_play(20 * SEC);
        cluster.hosts[2].is_cut_off = false;
        cluster_play(10 * SEC);
        cut_tunnel();
}

static void test_alert_returns_during_the_loss(void) {
        const char *settings = "'id':'team','default':true,'after':'1m'";

        begin_ladder(3, NULL);
        add_alert("team", settings);
        cut_tunnel();
        assert_third_sends(6 * MINUTE, "NO QUORUM ops; NO QUORUM team");
        assert_done(cluster_change(CHANGE_REMOVE, "alert", "team", NULL));
        show_change_briefly();
        assert_third_sends(4 * MINUTE, "NO QUORUM sms");
        add_alert("team", settings);
        show_change_briefly();
        assert_third_sends(2 * MINUTE, "");
        cluster.hosts[2].is_cut_off = false;
        assert_third_sends(2 * MINUTE, "QUORUM ops; QUORUM sms; QUORUM team");
        end_ladder();
}

static void test_ladder_ignores_a_clock_step(void) {
        begin_ladder(3, NULL);
        cut_tunnel();
        assert_third_sends(6 * MINUTE, "NO QUORUM ops");
        cluster.hosts[2].clock_error = (int64_t) USEC_PER_HOUR;
        assert_third_sends(3 * MINUTE, "");
        end_ladder();
}

static void test_certain_loss_skips_the_ladder(void) {
        /* The one node that it reaches has no master either, and the other two are no majority. */
        begin_ladder(4, NULL);
        host_stop(0);
        host_stop(1);
        assert_third_sends(6 * MINUTE, "NO QUORUM ops; NO QUORUM sms; NO QUORUM boss");
        end_ladder();

        /* Three of five may be a majority. */
        begin_ladder(5, NULL);
        host_stop(0);
        host_stop(1);
        host_stop(4);
        assert_third_sends(6 * MINUTE, "NO QUORUM ops");
        end_ladder();

        begin_ladder(2, NULL);
        host_stop(1);
        assert_mails(6 * MINUTE, "NO QUORUM a; NO QUORUM a; NO QUORUM a");
        end_ladder();
}

static void test_ladder_skips_a_level(void) {
        static const AttemptResult failures[] = { ATTEMPT_UNREACHED, ATTEMPT_RETRY, ATTEMPT_UNKNOWN,
                ATTEMPT_REFUSED, ATTEMPT_NEEDS_EDIT };

        begin_ladder(3, "{'senders':['a']}");
        cut_tunnel();
        assert_third_sends(5 * MINUTE + 30 * SEC, "NO QUORUM sms");
        end_ladder();

        for (size_t i = 0; i < G_N_ELEMENTS(failures); i++) {
                begin_ladder(3, NULL);
                third.failing = "ops";
                third.result = failures[i];
                cut_tunnel();
                assert_third_sends(5 * MINUTE + 30 * SEC, "NO QUORUM sms");
                assert_third_sends(20 * MINUTE, "");
                end_ladder();
        }
}

/* All levels have failed. That is no reason to wake them when the node can send again. */
static void test_ladder_after_being_offline(void) {
        for (unsigned restarts = 0; restarts <= 1; restarts++) {
                begin_ladder(3, NULL);
                host_stop(0);
                host_stop(1);
                cluster.hosts[2].sending_fails = true;
                cluster_play(6 * MINUTE + 30 * SEC);
                if (restarts) {
                        host_stop(2);
                        host_start(2);
                }
                cluster.hosts[2].sending_fails = false;
                assert_third_sends(2 * MINUTE, "NO QUORUM ops");
                host_start(0);
                assert_third_sends(40 * MINUTE, "QUORUM ops");
                end_ladder();
        }
}

/* The retries of the later levels are due long before that of the first. */
static void test_ladder_retries_in_order(void) {
        begin_ladder(3, NULL);
        third.failing = "ops";
        third.result = ATTEMPT_RETRY;
        third.retry_after = 2 * MINUTE;
        cluster.hosts[2].sending_fails = true;
        cut_tunnel();
        cluster_play(7 * MINUTE + 30 * SEC);
        third.failing = NULL;
        cluster.hosts[2].sending_fails = false;
        assert_third_sends(2 * MINUTE + 20 * SEC, "NO QUORUM ops");
        end_ladder();
}

static void test_ladder_and_hours(void) {
        begin_ladder(3, "{" OFF_DUTY "}");
        cut_tunnel();
        assert_third_sends(6 * MINUTE, "NO QUORUM ops; NO QUORUM sms");
        end_ladder();

        begin_ladder(3, "{" OFF_DUTY "}");
        assert_done(cluster_change(CHANGE_EDIT, "alert", "sms", "{" OFF_DUTY "}"));
        assert_done(cluster_change(CHANGE_EDIT, "alert", "boss", "{" OFF_DUTY "}"));
        cut_tunnel();
        assert_third_sends(6 * MINUTE, "NO QUORUM ops");
        end_ladder();
}

/* The first level is notified all the same, because the other nodes may be dead. */
static void test_ladder_in_a_window(void) {
        begin_ladder(3, NULL);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'checks':['c'],'duration':'40m'}"));
        cut_tunnel();
        assert_third_sends(49 * MINUTE, "NO QUORUM ops");
        assert_third_sends(2 * MINUTE, "NO QUORUM sms");
        end_ladder();
}

static void test_ladder_of_a_check(void) {
        begin_ladder(3, NULL);
        add_alert("team", "'after':'5m'");
        add_check("db", ",'alert_ids':['team']");
        cut_tunnel();
        assert_third_sends(12 * MINUTE, "NO QUORUM ops; NO QUORUM sms");
        cluster.hosts[2].failing = "db";
        assert_third_sends(5 * MINUTE - SEC, "NO QUORUM ops; NO QUORUM sms");
        assert_third_sends(MINUTE, "NO QUORUM team");
        end_ladder();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/core/no-quorum/full-disk-alone", test_full_disk_alone);
        g_test_add_func("/core/no-quorum/two-full-disks", test_two_full_disks);
        g_test_add_data_func("/core/no-quorum/hung-disk-of-the-master", GUINT_TO_POINTER(0),
                        test_hung_disk_of_two);
        g_test_add_data_func("/core/no-quorum/hung-disk-of-the-follower", GUINT_TO_POINTER(1),
                        test_hung_disk_of_two);
        g_test_add_func("/core/no-quorum/lost-in-a-recovery", test_lost_in_a_recovery);
        g_test_add_func("/core/no-quorum/false-claim-of-removal", test_false_claim_of_removal);
        g_test_add_func("/core/no-quorum/later-failure", test_later_failure);
        g_test_add_func("/core/no-quorum/flapping", test_flapping);
        g_test_add_func("/core/no-quorum/single-failed-probe", test_single_failed_probe);
        g_test_add_func("/core/no-quorum/window", test_window);
        g_test_add_func("/core/no-quorum/not-probed", test_not_probed);
        g_test_add_func("/core/no-quorum/alert-of-the-check", test_alert_of_the_check);
        g_test_add_func("/core/no-quorum/bounds", test_bounds);
        g_test_add_func("/core/no-quorum/beat-that-waits-for-the-quorum",
                        test_beat_that_waits_for_the_quorum);
        g_test_add_func("/core/no-quorum/own-trouble-is-dropped", test_own_trouble_is_dropped);
        g_test_add_data_func(
                        "/core/no-quorum/further-break/late", NULL, test_own_trouble_and_a_further_break);
        g_test_add_data_func(
                        "/core/no-quorum/further-break/early", "", test_own_trouble_and_a_further_break);
        g_test_add_func("/core/no-quorum/alert-returns", test_alert_returns_during_the_loss);
        g_test_add_func("/core/no-quorum/true-loss-arrives-late", test_true_loss_arrives_late);
        g_test_add_func("/core/no-quorum/mail-server-returns-before-the-nodes",
                        test_mail_server_returns_before_the_nodes);
        g_test_add_func("/core/no-quorum/ladder/climbs", test_ladder_climbs);
        g_test_add_func("/core/no-quorum/ladder/two-dead-nodes", test_ladder_with_two_dead_nodes);
        g_test_add_func("/core/no-quorum/ladder/restart", test_ladder_survives_a_restart);
        g_test_add_func("/core/no-quorum/ladder/clock-step", test_ladder_ignores_a_clock_step);
        g_test_add_func("/core/no-quorum/ladder/certain", test_certain_loss_skips_the_ladder);
        g_test_add_func("/core/no-quorum/ladder/skips", test_ladder_skips_a_level);
        g_test_add_func("/core/no-quorum/ladder/offline", test_ladder_after_being_offline);
        g_test_add_func("/core/no-quorum/ladder/retries", test_ladder_retries_in_order);
        g_test_add_func("/core/no-quorum/ladder/hours", test_ladder_and_hours);
        g_test_add_func("/core/no-quorum/ladder/window", test_ladder_in_a_window);
        g_test_add_func("/core/no-quorum/ladder/alert-of-a-check", test_ladder_of_a_check);
        return g_test_run();
}
