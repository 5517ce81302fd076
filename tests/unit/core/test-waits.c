/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Delays, escalation, hours, tags, descriptions and time zones, in a whole cluster. */

#include <string.h>

#include "../../time-zones.h"
#include "alerts/ladder.h"
#include "alerts/rules.h"
#include "cluster.h"
#include "wording/message.h"
#include "wording/texts.h"

#define HOUR USEC_PER_HOUR
#define NINE_TO_TEN ",'hours':'09:00 UTC','hours_for':'1h'" /* the tests begin at about 08:17 UTC */

#define assert_matches(text, pattern)                                                                       \
        g_assert_cmpstr(g_regex_match_simple(pattern, text, 0, 0) ? (pattern) : (text), ==, pattern)

/* "ALERT: SUBJECT" of the mails that arrive in this time, sorted. */
#define assert_sent(lasts, expected)                                                                        \
        do {                                                                                                \
                g_autofree char *sent = play_for_mails(lasts);                                              \
                g_assert_cmpstr(sent, ==, expected);                                                        \
        } while (false)

static int compare_alerts(gconstpointer a, gconstpointer b) {
        return strcmp((*(Message *const *) a)->notice->alert_name,
                        (*(Message *const *) b)->notice->alert_name);
}

static char *play_for_mails(usec_t lasts) {
        GString *text = g_string_new(NULL);

        g_free(cluster_play_for_mails(lasts));
        g_ptr_array_sort(cluster.mails, compare_alerts);
        FOREACH (const Message, mail, cluster.mails)
                g_string_append_printf(text, "%s%s: %s", text->len > 0 ? "; " : "", mail->notice->alert_name,
                                mail->subject);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static const char *body(unsigned i) {
        return ((const Message *) cluster.mails->pdata[i])->body;
}

static void add_check(const char *name, const char *more) {
        g_autofree char *json = g_strdup_printf(
                        "{'name':'%s','type':'tcp','target':'%s:80','interval':'10s'%s}", name, name, more);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, json));
}

/* It applies to the checks with the tag "prod". */
static void add_alert(const char *name, const char *more) {
        g_autofree char *json =
                        g_strdup_printf("{'name':'%s','type':'smtp','tags':['prod'],'smtp_host':'mail',"
                                        "'smtp_from':'q@example.com','smtp_to':['a@example.com']%s}",
                                        name, more);

        assert_done(cluster_change(CHANGE_ADD, "alert", NULL, json));
}

static void edit(const char *kind, const char *name, const char *json) {
        assert_done(cluster_change(CHANGE_EDIT, kind, name, json));
}

static void acknowledge(usec_t lasts) {
        g_autofree char *json = g_strdup_printf("{'all':true,'by':'ann','until':%" G_GUINT64_FORMAT "}",
                        cluster_now().realtime + lasts);

        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, NULL, NULL, json));
}

static void set_failing(bool fail) {
        for (size_t i = 0; i < G_N_ELEMENTS(cluster.hosts); i++)
                cluster.hosts[i].probes_fail = fail;
}

static void begin(unsigned n_nodes) {
        cluster_begin(n_nodes);
        add_check("web", ",'tags':['prod']");
        cluster_play(MINUTE);
}

static void begin_ladder(unsigned n_nodes) {
        begin(n_nodes);
        add_alert("sms", ",'after':'10m'");
        add_alert("boss", ",'after':'30m'");
}

static usec_t until_hour(unsigned hour) {
        return (hour * HOUR + USEC_PER_DAY - cluster_now().realtime % USEC_PER_DAY) % USEC_PER_DAY;
}

static const Check *web(void) {
        return value_check(cluster_value(), "web");
}

static const Incident *outage(void) {
        return value_incident(cluster_value(), web()->id);
}

static Holds *holds_now(void) {
        return holds_new(cluster_value(), &rule_timing_default, /* master= */ NULL, cluster_now().realtime);
}

static void assert_next(HoldKind kind, const char *alert, usec_t until) {
        _cleanup_(holds_freep) Holds *holds = holds_now();
        HoldInfo next = {};

        g_assert_true(ladder_next(holds, web(), &next));
        g_assert_cmpint(next.kind, ==, kind);
        g_assert_cmpstr(next.name, ==, alert);
        g_assert_cmpuint(next.until, ==, until);
}

/* ---- delays ---- */

static void test_short_outage(void) {
        _cleanup_(value_unrefp) Value *before = NULL;

        begin(1);
        edit("check", "web", "{'after':'5m'}");
        set_failing(true);
        assert_sent(MINUTE, "");
        g_assert_cmpint(cluster_state("web"), ==, CHECK_DOWN);
        assert_next(HOLD_WAITING, "ops", outage()->since + 5 * MINUTE);
        before = value_ref((Value *) cluster_value());
        assert_sent(3 * MINUTE, "");
        g_assert_false(value_differs(before, cluster_value(),
                        RECORD_BIT(RECORD_INCIDENT) | RECORD_BIT(RECORD_STATUS) |
                                        RECORD_BIT(RECORD_NOTICE)));
        g_assert_null(outage()->alerts);
        set_failing(false);
        assert_sent(15 * MINUTE, "");
        g_assert_null(outage());
        cluster_end();
}

static void test_outages_add_up(void) {
        begin(1);
        edit("check", "web", "{'after':'5m'}");
        for (int i = 0; i < 2; i++) {
                set_failing(true);
                assert_sent(2 * MINUTE, "");
                set_failing(false);
                assert_sent(5 * MINUTE, "");
        }
        set_failing(true);
        assert_sent(30 * SEC, "");
        assert_sent(90 * SEC, "ops: DOWN web");
        assert_matches(body(0), "third outage since .* \\(5 min down in total\\)\n");
        set_failing(false);
        assert_sent(30 * SEC, "ops: RECOVERED web");
        set_failing(true);
        assert_sent(30 * SEC, "ops: DOWN web");
        set_failing(false);
        assert_sent(9 * MINUTE, "");
        assert_sent(2 * MINUTE, "ops: RECOVERED web");
        cluster_end();
}

static void test_a_round_confirms(void) {
        begin(1);
        edit("check", "web", "{'after':'1m','interval':'5m'}");
        set_failing(true);
        while (cluster_state("web") != CHECK_DOWN)
                cluster_play(SEC);
        set_failing(false);
        assert_sent(2 * MINUTE, "");
        g_assert_cmpint(cluster_state("web"), ==, CHECK_UP);
        cluster_end();
}

static void test_unconfirmed_down(void) {
        begin_ladder(1);
        edit("alert", "ops", "{'remind':['8m','1h']}");
        set_failing(true);
        assert_sent(5 * MINUTE, "ops: DOWN web");
        g_assert_null(strstr(body(0), "no clear result"));
        cluster.hosts[0].cannot_probe = true;
        assert_sent(7 * MINUTE, "ops: STILL DOWN web");
        assert_matches(body(0), "\nthere is no clear result now, so it may be up again\n");
        cluster.hosts[0].cannot_probe = false;
        assert_sent(4 * MINUTE, "");
        assert_sent(2 * MINUTE, "sms: DOWN web");
        assert_matches(body(0), "\ndown for 10 min\nnot observed from ");
        cluster_end();
}

static void test_ladder(void) {
        begin_ladder(3);
        set_failing(true);
        assert_sent(9 * MINUTE, "ops: DOWN web");
        assert_next(HOLD_ESCALATING, "sms", outage()->since + 10 * MINUTE);
        assert_sent(2 * MINUTE, "sms: DOWN web");
        assert_matches(body(0), "\ndown for 10 min\n");
        host_stop(0);
        assert_sent(18 * MINUTE, "ops: DOWN a");
        assert_sent(2 * MINUTE, "boss: DOWN web");
        set_failing(false);
        assert_sent(MINUTE, "boss: RECOVERED web; ops: RECOVERED web; sms: RECOVERED web");
        cluster_end();
}

static void test_acknowledgement(void) {
        _cleanup_(explanation_freep) Explanation *e = explanation_new();
        _cleanup_(holds_freep) Holds *holds = NULL;

        begin_ladder(1);
        set_failing(true);
        assert_sent(11 * MINUTE, "ops: DOWN web; sms: DOWN web");
        acknowledge(30 * MINUTE);
        assert_sent(29 * MINUTE, "");
        holds = holds_now();
        e->ladder = ladder_new(holds, web());
        g_assert_cmpuint(e->ladder->len, ==, 3);
        g_assert_cmpuint(((LadderStep *) e->ladder->pdata[1])->sent_at, >=, outage()->since + 10 * MINUTE);
        g_assert_cmpstr(((LadderStep *) e->ladder->pdata[2])->held, ==, "acknowledged");
        assert_sent(2 * MINUTE, "ops: STILL DOWN web; sms: STILL DOWN web");
        assert_sent(17 * MINUTE, "");
        assert_sent(2 * MINUTE, "boss: DOWN web");
        assert_matches(body(0), "\\(an earlier acknowledgement has ended\\)\n");
        cluster_end();
}

static void test_acknowledgement_spares_the_first_level(void) {
        begin_ladder(1);
        edit("alert", "ops", "{'after':'5m'}");
        set_failing(true);
        assert_sent(MINUTE, "");
        acknowledge(12 * HOUR);
        assert_sent(5 * MINUTE, "ops: DOWN web");
        assert_matches(body(0), "down for 5 min \\(acknowledged by ann\\)\n");
        add_alert("new", "");
        assert_sent(HOUR, "");
        edit("alert", "ops", "{'disabled':true}");
        g_assert_nonnull(incident_find_alert(outage(), value_alert(cluster_value(), "new")->id));
        cluster_end();
}

static void test_first_level_is_on_duty(void) {
        begin_ladder(1);
        edit("alert", "ops", "{'after':'1m'" NINE_TO_TEN "}");
        set_failing(true);
        assert_sent(MINUTE, "");
        acknowledge(12 * HOUR);
        assert_sent(2 * HOUR, "sms: DOWN web");
        cluster_end();
}

static void test_later_levels_count_anew(void) {
        begin_ladder(1);
        for (unsigned i = 0; i < 2; i++) {
                set_failing(true);
                assert_sent(9 * MINUTE, "ops: DOWN web");
                assert_sent(2 * MINUTE, "sms: DOWN web");
                set_failing(false);
                assert_sent(i == 0 ? MINUTE : 11 * MINUTE, "ops: RECOVERED web; sms: RECOVERED web");
        }
        cluster_end();
}

static void test_recovered_outlasts_its_alert(void) {
        begin_ladder(1);
        set_failing(true);
        assert_sent(9 * MINUTE, "ops: DOWN web");
        set_failing(false);
        assert_sent(MINUTE, "ops: RECOVERED web");
        add_alert("chat", "");
        assert_done(cluster_change(CHANGE_REMOVE, "alert", "ops", NULL));
        assert_sent(MINUTE, "");
        set_failing(true);
        assert_sent(9 * MINUTE, "chat: DOWN web");
        assert_sent(2 * MINUTE, "sms: DOWN web");
        g_assert_cmpuint(outage()->alerts->len, ==, 2);
        cluster_end();
}

static void test_later_level_does_not_overtake(void) {
        begin_ladder(1);
        add_check("router", ""); /* only ops applies to it */
        edit("check", "web", "{'depends_on':['router']}");
        cluster_play(MINUTE);
        set_failing(true);
        assert_sent(40 * MINUTE, "ops: DOWN router");
        cluster_end();
}

static void report_job(bool failed) {
        g_autofree char *beat = g_strdup_printf("{'check_id':'job','failed':%s,'at':%" G_GUINT64_FORMAT "}",
                        failed ? "true" : "false", cluster_now().realtime);

        assert_done(cluster_change(CHANGE_BEAT, "", NULL, beat));
}

static void test_reported_failure_outlasts_gathering(void) {
        begin(1);
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'id':'job','name':'job','type':'beat','every':'24h'}"));
        set_failing(true);
        while (cluster_state("web") != CHECK_DOWN)
                cluster_play(SEC / 10);
        report_job(/* failed= */ true);
        report_job(/* failed= */ false);
        assert_sent(MINUTE, "ops: DOWN job; ops: RECOVERED job");
        cluster_end();
}

static void test_unseen_outage_is_reported_soon(void) {
        begin(1);
        edit("alert", "ops", "{'after':'1m'}");
        set_failing(true);
        assert_sent(30 * SEC, "");
        edit("check", "web", "{'interval':'24h'}");
        cluster.hosts[0].cannot_probe = true;
        core_hasten(cluster.hosts[0].core, cluster_now(), web()->id);
        assert_sent(11 * MINUTE, "ops: CANNOT PROBE web");
        cluster_end();
}

static void test_alert_off_duty_keeps_no_acknowledgement(void) {
        begin(1);
        add_alert("day", NINE_TO_TEN);
        set_failing(true);
        assert_sent(until_hour(10), "day: DOWN web; ops: DOWN web");
        acknowledge(12 * HOUR);
        set_failing(false);
        assert_sent(5 * MINUTE, "ops: RECOVERED web");
        set_failing(true);
        assert_sent(MINUTE, "ops: DOWN web");
        cluster_end();
}

static void test_acknowledged_waits_for_hours(void) {
        begin(1);
        add_alert("day", ",'hours':'09,11:00 UTC','hours_for':'1h'");
        set_failing(true);
        assert_sent(until_hour(10) + MINUTE, "day: DOWN web; ops: DOWN web");
        acknowledge(12 * HOUR);
        assert_sent(until_hour(11) - SEC, "");
        assert_sent(MINUTE, "day: ACKNOWLEDGED web");
        cluster_end();
}

/* Only the first RECOVERED to each level restarts the delays: after 4 minutes down, and after 12 more. */
static void test_flapping_climbs_the_ladder(void) {
        begin_ladder(1);
        for (unsigned down = 4; down <= 48; down += 4) {
                set_failing(true);
                cluster_play(4 * MINUTE);
                set_failing(false);
                cluster_play(40 * SEC);
                g_assert_cmpint(incident_find_alert(outage(), value_alert(cluster_value(), "boss")->id) !=
                                                NULL,
                                ==, down >= 4 + 12 + 30);
        }
        cluster_end();
}

/* Only sms gets the second RECOVERED, when boss has 5 minutes left to wait. */
static void test_levels_restart_together(void) {
        begin_ladder(1);
        set_failing(true);
        assert_sent(MINUTE, "ops: DOWN web");
        set_failing(false);
        assert_sent(MINUTE, "ops: RECOVERED web");
        set_failing(true);
        assert_sent(25 * MINUTE, "ops: DOWN web; sms: DOWN web");
        set_failing(false);
        assert_sent(MINUTE, "sms: RECOVERED web");
        set_failing(true);
        assert_sent(9 * MINUTE, "");
        assert_sent(20 * MINUTE, "sms: DOWN web");
        assert_sent(2 * MINUTE, "boss: DOWN web");
        cluster_end();
}

static void test_reported_failure_skips_the_first_delay(void) {
        for (unsigned own_delay = 0; own_delay < 2; own_delay++) {
                begin_ladder(1);
                edit("alert", "ops", "{'after':'5m'}");
                assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                                "{'id':'job','name':'job','type':'beat','every':'24h','tags':['prod']}"));
                if (own_delay)
                        edit("check", "job", "{'after':'2m'}");
                report_job(/* failed= */ true);
                assert_sent(MINUTE, own_delay ? "" : "ops: DOWN job");
                assert_sent(2 * MINUTE, own_delay ? "ops: DOWN job" : "");
                assert_sent(8 * MINUTE, "sms: DOWN job");
                cluster_end();
        }
}

static void test_step_of_the_clock_is_no_time_down(void) {
        for (int sign = -1; sign <= 1; sign += 2) {
                begin_ladder(1);
                set_failing(true);
                assert_sent(5 * MINUTE, "ops: DOWN web");
                cluster.hosts[0].clock_error = sign * (int64_t) (6 * HOUR);
                assert_sent(4 * MINUTE, "");
                assert_sent(150 * SEC, "sms: DOWN web");
                set_failing(false);
                assert_sent(MINUTE, "ops: RECOVERED web; sms: RECOVERED web");
                assert_matches(body(0), "^was down for 11 min");
                cluster_end();
        }
}

static void test_crashing_host_is_not_mute(void) {
        unsigned n_mails = 0;

        begin(1);
        edit("alert", "ops", "{'after':'2m'}");
        set_failing(true);
        for (unsigned i = 0; i < 6; i++) {
                g_free(cluster_play_for_mails(40 * SEC));
                n_mails += cluster.mails->len;
                host_stop(0);
                host_start(0);
        }
        g_assert_cmpuint(n_mails, ==, 1);
        cluster_end();
}

static void test_planned_time_is_not_down(void) {
        begin(1);
        set_failing(true);
        assert_sent(150 * SEC, "ops: DOWN web");
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'20m30s'}"));
        assert_sent(25 * MINUTE + 30 * SEC, "");
        set_failing(false);
        assert_sent(MINUTE, "ops: RECOVERED web");
        assert_matches(body(0), "^was down for 7 min \\d+ s\nweb:80\na further 20 min [23]\\d s were "
                                "planned maintenance\n");
        cluster_end();
}

static void test_late_unwatched_says_what_is_true(void) {
        begin(1);
        edit("alert", "ops", "{'after':'0s'" NINE_TO_TEN "}");
        set_failing(true);
        assert_sent(until_hour(11), "ops: DOWN web");
        edit("check", "web", "{'disabled':true}");
        set_failing(false);
        edit("check", "web", "{'disabled':false}");
        assert_sent(until_hour(10), "ops: UNWATCHED web");
        assert_matches(body(0), "enabled since, and is up\n");
        cluster_end();
}

static void test_acknowledged_before_any_down(void) {
        begin(1);
        edit("alert", "ops", "{'after':'5m'}");
        set_failing(true);
        assert_sent(MINUTE, "");
        acknowledge(12 * HOUR);
        set_failing(false);
        assert_sent(MINUTE, "");
        set_failing(true);
        assert_sent(3 * MINUTE, "");
        assert_sent(2 * MINUTE, "ops: DOWN web");
        cluster_end();
}

static bool is_shown_as_acknowledged(void) {
        _cleanup_(holds_freep) Holds *holds = holds_now();

        return holds_describe(holds, web()).acknowledged;
}

/* The acknowledgement lasts until RECOVERED is sent. */
static void test_acknowledged_ladder_relapses(void) {
        begin_ladder(1);
        set_failing(true);
        assert_sent(MINUTE, "ops: DOWN web");
        acknowledge(12 * HOUR);
        set_failing(false);
        assert_sent(MINUTE, "");
        g_assert_true(is_shown_as_acknowledged());
        set_failing(true);
        assert_sent(15 * MINUTE, "");
        set_failing(false);
        assert_sent(11 * MINUTE, "ops: RECOVERED web");

        set_failing(true);
        assert_sent(MINUTE, "ops: DOWN web");
        acknowledge(12 * HOUR);
        set_failing(false);
        assert_sent(5 * MINUTE, "ops: RECOVERED web");
        g_assert_false(is_shown_as_acknowledged());
        set_failing(true);
        assert_sent(MINUTE, "ops: DOWN web");
        g_assert_true(outage()->reopened);
        assert_sent(10 * MINUTE, "sms: DOWN web");
        cluster_end();
}

static void assert_undelivered(unsigned level, const char *expected) {
        _cleanup_(holds_freep) Holds *holds = holds_now();
        _cleanup_(explanation_freep) Explanation *e = explanation_new();
        const LadderStep *step;

        e->ladder = ladder_new(holds, web());
        step = e->ladder->pdata[level];
        g_assert_cmpuint(step->sent_at, >, 0);
        g_assert_cmpstr(step->undelivered ?: "", ==, expected);
}

static void test_undelivered(void) {
        begin_ladder(1);
        set_failing(true);
        assert_sent(9 * MINUTE, "ops: DOWN web");
        cluster.hosts[0].sending_fails = true;
        assert_sent(2 * MINUTE, "");
        assert_undelivered(0, "");
        assert_undelivered(1, "pending");
        acknowledge(HOUR);
        assert_sent(MINUTE, "");
        assert_undelivered(1, "pending");
        cluster.hosts[0].sending_fails = false;
        cluster_play(15 * MINUTE);
        assert_undelivered(1, "");
        cluster_end();
}

static void fail_behind_router(void) {
        add_check("router", ",'tags':['prod']");
        edit("check", "web", "{'depends_on':['router']}");
        cluster_play(MINUTE);
        set_failing(true);
}

static void recover_router(void) {
        set_failing(false);
        cluster.hosts[0].failing = "web";
}

static void test_unreported_dependency(void) {
        for (int has_other_alert = 0; has_other_alert <= 1; has_other_alert++) {
                begin(1);
                edit("alert", "ops", "{'after':'5m'}");
                fail_behind_router();
                if (has_other_alert) { /* its recipients are not those of web */
                        add_alert("net", "");
                        edit("check", "web", "{'suppress_alert_ids':['net']}");
                }
                assert_sent(4 * MINUTE, has_other_alert ? "net: DOWN router" : "");
                recover_router();
                assert_sent(50 * SEC, has_other_alert ? "net: RECOVERED router" : "");
                assert_sent(40 * SEC, "ops: DOWN web");
                cluster_end();
        }
}

/* Only the farthest dependency has a delay. */
static void test_delayed_dependency(void) {
        for (int is_chain = 0; is_chain <= 1; is_chain++) {
                begin(1);
                add_check("gateway", ",'after':'5m'");
                if (is_chain)
                        add_check("switch", ",'depends_on':['gateway']");
                edit("check", "web", is_chain ? "{'depends_on':['switch']}" : "{'depends_on':['gateway']}");
                cluster_play(MINUTE);
                set_failing(true);
                assert_sent(MINUTE, "");
                recover_router();
                assert_sent(MINUTE, "ops: DOWN web");
                cluster_end();
        }
}

/* The dependency holds for 20 minutes, and for 2 more in which the delays run. */
static void test_another_hold_pauses(void) {
        begin_ladder(1);
        fail_behind_router();
        assert_sent(20 * MINUTE, "ops: DOWN router; sms: DOWN router");
        recover_router();
        assert_sent(MINUTE, "ops: RECOVERED router; sms: RECOVERED router");
        assert_sent(8 * MINUTE, "ops: DOWN web");
        assert_sent(2 * MINUTE, "sms: DOWN web");
        assert_sent(18 * MINUTE, "");
        assert_sent(2 * MINUTE, "boss: DOWN web");
        cluster_end();
}

static void test_maintenance_without_alert(void) {
        begin(1);
        edit("alert", "ops", "{'disabled':true}");
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'5m'}"));
        set_failing(true);
        for (unsigned minutes = 1; minutes <= 3; minutes += 2) { /* after the window */
                _cleanup_(holds_freep) Holds *holds = NULL;

                cluster_play(minutes == 1 ? 6 * MINUTE : 2 * MINUTE);
                holds = holds_now();
                g_assert_true(holds_describe(holds, web()).no_alert);
                g_assert_cmpint(holds_describe(holds, web()).hold.maintenance != NULL, ==, minutes == 1);
        }
        cluster_end();
}

static void test_first_up(void) {
        begin_ladder(1);
        add_alert("day", NINE_TO_TEN);
        add_alert("chat", "");
        add_check("db", ",'tags':['prod'],'after':'5m','suppress_alert_ids':['ops']");
        assert_sent(HOUR, "chat: UP db");
        cluster_end();
}

/* ---- hours ---- */

static void test_hours(void) {
        begin(1);
        add_alert("day", NINE_TO_TEN);
        set_failing(true);
        assert_sent(MINUTE, "ops: DOWN web");
        set_failing(false);
        assert_sent(15 * MINUTE, "ops: RECOVERED web");
        set_failing(true);
        assert_sent(until_hour(9) - SEC, "ops: DOWN web");
        assert_next(HOLD_ESCALATING, "day", cluster_now().realtime + SEC);
        assert_sent(MINUTE, "day: DOWN web");
        assert_matches(body(0), "this alert sends only at set hours\\)\n");
        assert_sent(until_hour(10), "");
        set_failing(false);
        assert_sent(5 * MINUTE, "ops: RECOVERED web");
        edit("alert", "day", "{'hours':'09,11:00 UTC'}");
        assert_sent(until_hour(11) - SEC, "");
        assert_sent(MINUTE, "day: RECOVERED web");
        cluster_end();
}

static bool waits_only_for_hours(void) {
        _cleanup_(holds_freep) Holds *holds = holds_now();
        HoldInfo next = {};

        return ladder_next(holds, web(), &next) && next.only_hours;
}

/* A desktop is notified then. Outages add up, and maintenance pauses the delay. */
static void test_delay_ends_off_duty(void) {
        for (int has_window = 0; has_window <= 1; has_window++) {
                _cleanup_(holds_freep) Holds *holds = NULL;

                begin(1);
                edit("alert", "ops", "{'after':'5m'" NINE_TO_TEN "}");
                set_failing(true);
                assert_sent(3 * MINUTE, "");
                holds = holds_now();
                g_assert_true(ladder_next(holds, web(), &(HoldInfo){}));
                g_assert_cmpuint(holds->wakeup.at, ==, outage()->since + 5 * MINUTE);

                if (has_window)
                        assert_done(cluster_change(
                                        CHANGE_ADD, "window", NULL, "{'all':true,'duration':'3m'}"));
                set_failing(has_window);
                assert_sent(3 * MINUTE, "");
                set_failing(true);
                assert_sent(MINUTE, "");
                g_assert_false(waits_only_for_hours());
                assert_sent(2 * MINUTE, "");
                g_assert_true(waits_only_for_hours());
                cluster_end();
        }
}

/* Its RECOVERED neither prolongs the incident for the others, nor leaves while the check is down. */
static void test_next_incident_off_duty(void) {
        begin(1);
        add_alert("day", ",'hours':'08,09:00 UTC','hours_for':'30m','after':'5m'");
        set_failing(true);
        assert_sent(15 * MINUTE, "day: DOWN web; ops: DOWN web");
        set_failing(false);
        assert_sent(until_hour(9) - 2 * MINUTE, "ops: RECOVERED web");
        set_failing(true);
        assert_sent(4 * MINUTE, "ops: DOWN web");
        g_assert_false(outage()->reopened);
        g_free(play_for_mails(2 * MINUTE));
        assert_matches(((const Message *) cluster.mails->pdata[cluster.mails->len - 1])->subject,
                        "^DOWN web");
        set_failing(false);
        assert_sent(MINUTE, "day: RECOVERED web; ops: RECOVERED web");
        cluster_end();
}

static bool leave_probe_unanswered(Host *host, const CoreEffect *effect) {
        return effect->kind == CORE_PROBE;
}

/* Likewise while the new DOWN waits for a slow round. */
static void test_next_incident_with_slow_round(void) {
        begin(1);
        add_alert("day", ",'hours':'08,09:00 UTC','hours_for':'30m'");
        set_failing(true);
        assert_sent(15 * MINUTE, "day: DOWN web; ops: DOWN web");
        set_failing(false);
        assert_sent(until_hour(9) - 2 * MINUTE, "ops: RECOVERED web");
        set_failing(true);
        assert_sent(until_hour(9) - SEC, "ops: DOWN web");
        cluster_options.intercept = leave_probe_unanswered;
        assert_sent(6 * SEC, "");
        cluster_options.intercept = NULL;
        g_free(play_for_mails(2 * MINUTE));
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        g_assert_cmpuint(((const Message *) cluster.mails->pdata[0])->notice->items->len, ==, 2);
        cluster_end();
}

/* RECOVERED waits for 09:00, and the check is down anew. */
static void begin_second_outage_off_duty(void) {
        begin(1);
        add_alert("day", ",'hours':'08,09:00 UTC','hours_for':'30m'");
        edit("alert", "ops", "{'disabled':true}");
        set_failing(true);
        assert_sent(15 * MINUTE, "day: DOWN web");
        set_failing(false);
        assert_sent(15 * MINUTE, "");
        set_failing(true);
        assert_sent(MINUTE, "");
}

static void test_outdated_recovery(void) {
        static const char *const edits[] = { "{'disabled':true}", "{'tags':['test']}", NULL };

        for (size_t i = 0; i < G_N_ELEMENTS(edits); i++) {
                begin_second_outage_off_duty();
                assert_done(cluster_change(
                                edits[i] ? CHANGE_EDIT : CHANGE_REMOVE, "check", "web", edits[i]));
                assert_sent(until_hour(9) + MINUTE, "day: UNWATCHED web");
                g_assert_cmpint(notice_first(((const Message *) cluster.mails->pdata[0])->notice)
                                                ->transition->to,
                                ==, CHECK_UNKNOWN);
                cluster_end();
        }
}

static void test_past_recovery_needs_votes(void) {
        begin_second_outage_off_duty();
        set_failing(false);
        assert_sent(until_hour(9) - 2 * MINUTE, "");
        cluster.hosts[0].cannot_probe = true;
        assert_sent(5 * MINUTE, "");
        cluster.hosts[0].cannot_probe = false;
        assert_sent(MINUTE, "day: RECOVERED web");
        cluster_end();
}

/* PROBED AGAIN waits for 10:00, after 15 minutes without a verdict. */
static void begin_probed_off_duty(bool is_down) {
        begin(1);
        add_alert("day", ",'hours':'08,10:00 UTC','hours_for':'30m'");
        edit("alert", "ops", "{'disabled':true}");
        cluster.hosts[0].cannot_probe = true;
        assert_sent(15 * MINUTE, "day: CANNOT PROBE web");
        cluster.hosts[0].cannot_probe = false;
        set_failing(is_down);
        assert_sent(5 * MINUTE, "");
}

static void test_probed_again_off_duty(void) {
        begin_probed_off_duty(/* is_down= */ false);
        cluster.hosts[0].cannot_probe = true;
        assert_sent(until_hour(10) + MINUTE, "day: CANNOT PROBE web");
        assert_matches(body(0), "^PROBED AGAIN web: .*\nCANNOT PROBE web: ");
        cluster_end();

        begin_probed_off_duty(/* is_down= */ true);
        assert_sent(until_hour(10) + MINUTE, "day: DOWN web, PROBED AGAIN web");
        assert_matches(body(0), "it is down, and needs attention; for 1[45] min it could not");
        cluster_end();
}

static void test_no_quorum_does_not_wait(void) {
        begin(2);
        edit("alert", "ops", "{'after':'1h'" NINE_TO_TEN "}");
        host_stop(1);
        assert_sent(6 * MINUTE, "ops: NO QUORUM a");
        cluster_end();
}

static void test_alert_failing_does_not_wait(void) {
        const Alert alert = { .id = (char *) "x",
                .is_default = true,
                .after_usec = HOUR,
                .hours = (char *) "09:00 UTC",
                .hours_for_usec = HOUR };
        const Incident failing = { .kind = INCIDENT_ALERT,
                .transition = &(Transition){ .check = &(Check){} } };
        _cleanup_(value_unrefp) Value *value = value_new_empty();
        _cleanup_(holds_freep) Holds *holds = holds_new(value, &rule_timing_default, NULL, USEC_PER_DAY);

        g_assert_true(holds_is_off_duty(holds, &alert));
        g_assert_cmpint(rules_apply(holds, &failing, NULL, &alert, NULL).action, ==, RULE_SEND);
}

static usec_t parse_time(const char *text) {
        g_autoptr(GDateTime) time = g_date_time_new_from_iso8601(text, NULL);

        return (usec_t) g_date_time_to_unix(time) * SEC;
}

static void test_duty(void) {
        static const struct {
                const char *hours, *now;
                unsigned n_hours, behind, ahead;
                bool is_on;
        } cases[] = {
                { "Mon..Fri 08:00 Europe/Berlin", "2027-01-15T07:59:59+01", 10, .is_on = false },
                { "Mon..Fri 08:00 Europe/Berlin", "2027-01-15T08:00:00+01", 10, .is_on = true },
                { "Mon..Fri 08:00 Europe/Berlin", "2027-01-15T18:00:00+01", 10, .is_on = false },
                { "Mon..Fri 08:00 Europe/Berlin", "2027-01-16T12:00:00+01", 10, .is_on = false },
                /* a start that summer time skips */
                { "02:30 Europe/Berlin", "2027-03-28T03:00:00+02", 10, .is_on = true },
                /* a night with an hour more */
                { "22:00 Europe/Berlin", "2027-10-31T07:59:59+01", 10, .is_on = true },
                { "22:00 Europe/Berlin", "2027-10-31T08:00:00+01", 10, .is_on = false },
                { "08:00 Mars/Olympus", "2027-01-15T00:00:00Z", 1, .is_on = true },
                /* clocks without a majority */
                { "08:00 UTC", "2027-01-15T06:30:00Z", 1, .ahead = 2, .is_on = true },
                { "08:00 UTC", "2027-01-15T10:30:00Z", 1, .behind = 2, .is_on = true },
                { "08:00 UTC", "2027-01-15T10:30:00Z", 1, .ahead = 2, .is_on = false },
        };
        _cleanup_(value_unrefp) Value *value = value_new_empty();

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const Alert alert = { .hours = (char *) cases[i].hours,
                        .hours_for_usec = cases[i].n_hours * HOUR };
                const MasterInputs master = { .behind = cases[i].behind * HOUR,
                        .ahead = cases[i].ahead * HOUR };
                _cleanup_(holds_freep) Holds *holds =
                                holds_new(value, &rule_timing_default, &master, parse_time(cases[i].now));

                g_test_message("%s at %s", cases[i].hours, cases[i].now);
                g_assert_cmpint(!holds_is_off_duty(holds, &alert), ==, cases[i].is_on);
        }
}

/* ---- tags and texts ---- */

static void test_tags_change_in_an_outage(void) {
        begin(1);
        add_alert("chat", "");
        edit("check", "web", "{'tags':['test']}");
        set_failing(true);
        assert_sent(MINUTE, "ops: DOWN web");
        g_ptr_array_set_size(cluster.mails, 0);
        edit("check", "web", "{'tags':['prod']}");
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        edit("check", "web", "{'tags':['test']}");
        set_failing(false);
        assert_sent(MINUTE, "chat: RECOVERED web; ops: RECOVERED web");
        cluster_end();
}

static void test_texts_survive_an_edit(void) {
        begin(1);
        edit("check", "web", "{'description':'Call Ann.\\nhttps://wiki.example.com/web'}");
        edit("alert", "ops", "{'time_zone':'Europe/Berlin'}");
        cluster.hosts[0].sending_fails = true;
        set_failing(true);
        assert_sent(MINUTE, "");
        edit("check", "web", "{'description':'Call Bob.'}");
        edit("alert", "ops", "{'time_zone':'Asia/Tokyo'}");
        cluster.hosts[0].sending_fails = false;
        assert_sent(5 * MINUTE, "ops: DOWN web");
        assert_matches(body(0), "seen by a\nCall Ann.\nhttps://wiki.example.com/web\n\n"
                                "down since 2027-01-15 09:\\d\\d:\\d\\d CET\n");
        g_assert_null(outage()->transition->check->description);
        set_failing(false);
        assert_sent(MINUTE, "ops: RECOVERED web");
        assert_matches(body(0), "web:80\n\nup since 2027-01-15 17:\\d\\d:\\d\\d JST\n");
        cluster_end();
}

static void test_quote(void) {
        static const char *const edits[] = { "{'quote_body':false}", "{'target':'http://other/'}" };

        for (size_t i = 0; i < G_N_ELEMENTS(edits); i++) {
                begin_ladder(1);
                edit("alert", "ops", "{'remind':['8m','1h']}");
                assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                                "{'name':'shop','type':'http','target':'http://shop/"
                                "','interval':'10s','tags':['prod'],'quote_body':true}"));
                cluster_play(MINUTE);
                cluster.hosts[0].failing = "shop";
                cluster.hosts[0].error_page = "disk is full";
                assert_sent(MINUTE, "ops: DOWN shop");
                assert_matches(body(0), "; body: disk is full\n");
                assert_sent(10 * MINUTE, "ops: STILL DOWN shop; sms: DOWN shop");
                g_assert_null(strstr(body(0), "disk is full"));
                assert_matches(body(1), "; body 9 min ago: disk is full\n");
                edit("check", "shop", edits[i]);
                assert_sent(20 * MINUTE, "boss: DOWN shop");
                g_assert_null(strstr(body(0), "disk is full"));
                cluster_end();
        }
}

static void test_descriptions_leave_room(void) {
        g_autofree char *text = g_strnfill(400, 'x');
        g_autofree char *more = g_strdup_printf(",'tags':['prod'],'description':'%s'", text);
        _cleanup_(message_context_freep) MessageContext *context = NULL;

        begin(1);
        add_check("api", more);
        add_check("db", more);
        add_alert("day", NINE_TO_TEN);
        edit("alert", "ops", "{'disabled':true}");
        set_failing(true);
        assert_sent(until_hour(9) + MINUTE, "day: DOWN api, db, web");
        assert_matches(body(0), "x{400}\nDOWN db\n  x{400}\nDOWN web\n");
        context = texts_render(cluster.mails->pdata[0], &(TextOptions){}); /* as for a chat */
        assert_matches(message_context_get(context)->text.bytes, "x{400}\nDOWN db\nDOWN web\n");
        cluster_end();
}

/* ---- after a window, and without a verdict ---- */

static void start_window(const char *duration) {
        g_autofree char *json = g_strdup_printf("{'all':true,'duration':'%s'}", duration);

        assert_done(cluster_change(CHANGE_ADD, "window", NULL, json));
}

static void test_delay_runs_after_a_window(void) {
        _cleanup_(holds_freep) Holds *holds = NULL;
        const Alert *ops;
        usec_t end;

        begin_ladder(1);
        edit("alert", "ops", "{'after':'1m'}");
        end = cluster_now().realtime + 5 * MINUTE;
        start_window("5m");
        set_failing(true);
        assert_sent(6 * MINUTE + 50 * SEC, "");
        holds = holds_now();
        ops = holds->alerts->pdata[0];
        g_assert_cmpuint(usec_distance(rules_plan_first(holds, outage(), web(), ops,
                                                       incident_find_alert(outage(), ops->id))
                                                         .at,
                                         end + 2 * MINUTE),
                        <=, SEC);
        assert_sent(20 * SEC, "ops: DOWN web");
        assert_sent(7 * MINUTE + 40 * SEC, "");
        assert_sent(20 * SEC, "sms: DOWN web");
        cluster_end();
}

static void begin_job(unsigned n_nodes) {
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_ADD, "check", NULL,
                        "{'id':'job','name':'job','type':'beat','every':'5m','grace':'1m'}"));
        report_job(/* failed= */ false);
        cluster_play(MINUTE);
}

static void test_window_excuses_a_missed_beat_once(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2) {
                begin_job(n_nodes);
                start_window("7m");
                assert_sent(10 * MINUTE, "");
                g_assert_cmpint(cluster_state("job"), ==, CHECK_UP);
                g_assert_cmpuint(value_incident(cluster_value(), "job")->account->down, ==, 0);
                start_window("4m");
                assert_sent(7 * MINUTE, "ops: DOWN job");
                cluster_end();
        }
}

static void test_window_excuses_no_earlier_beat(void) {
        begin_job(1);
        assert_sent(7 * MINUTE, "ops: DOWN job");
        start_window("7m");
        assert_sent(10 * MINUTE, "");
        g_assert_cmpint(cluster_state("job"), ==, CHECK_DOWN);
        cluster_end();
}

static void test_cannot_probe_is_gathered_and_climbs(void) {
        begin_ladder(1);
        add_check("db", ",'tags':['prod']");
        edit("check", "db", "{'interval':'30s'}");
        cluster_play(MINUTE);
        cluster.hosts[0].cannot_probe = true;
        assert_sent(29 * MINUTE, "ops: CANNOT PROBE db, web; sms: CANNOT PROBE db, web");
        assert_sent(2 * MINUTE, "boss: CANNOT PROBE db, web");
        cluster.hosts[0].cannot_probe = false;
        assert_sent(MINUTE,
                        "boss: PROBED AGAIN db, web; ops: PROBED AGAIN db, web; sms: PROBED AGAIN db, web");
        cluster_end();
}

/* ---- the ends of holds ---- */

static void begin_behind_gateway(void) {
        begin(1);
        add_check("gateway", "");
        edit("check", "web", "{'depends_on':['gateway']}");
        cluster_play(MINUTE);
}

static void test_dependency_holds_for_an_hour(void) {
        begin_behind_gateway();
        edit("alert", "ops", "{'remind':['24h']}");
        set_failing(true);
        assert_sent(59 * MINUTE, "ops: DOWN gateway");
        assert_sent(3 * MINUTE, "ops: DOWN web");
        cluster_end();
}

static void test_window_of_a_dependency_holds_longer(void) {
        begin_behind_gateway();
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'checks':['gateway'],'duration':'2h'}"));
        set_failing(true);
        assert_sent(90 * MINUTE, "");
        cluster_end();
}

static void test_dispute_ends_the_window_of_a_dependency(void) {
        begin(2);
        add_check("gateway", ",'suppress_alert_ids':['ops']");
        edit("check", "web", "{'depends_on':['gateway'],'after':'1m'}");
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'checks':['gateway'],'duration':'2h'}"));
        set_failing(true);
        assert_sent(30 * MINUTE, "");
        cluster.hosts[1].clock_error = (int64_t) (3 * HOUR);
        assert_sent(2 * MINUTE, "ops: DOWN web");
        cluster_end();
}

static void test_delay_after_a_window_with_any_number_of_nodes(void) {
        for (unsigned n_nodes = 2; n_nodes <= 4; n_nodes++) {
                begin(n_nodes);
                edit("alert", "ops", "{'after':'3m'}");
                start_window("5m");
                set_failing(true);
                assert_sent(7 * MINUTE + 50 * SEC, "");
                assert_sent(20 * SEC, "ops: DOWN web");
                cluster_end();
        }
}

static void test_disabling_confirms_no_recovery(void) {
        begin(1);
        for (unsigned i = 0; i < 4; i++) {
                set_failing(i % 2 == 0);
                cluster_play(15 * SEC);
        }
        g_ptr_array_set_size(cluster.mails, 0);
        edit("check", "web", "{'disabled':true}");
        cluster_play(MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        g_assert_cmpstr(((const Message *) cluster.mails->pdata[0])->subject, ==, "UNWATCHED web");
        cluster_end();
}

static void test_reminder_has_no_old_reason(void) {
        begin(1);
        edit("alert", "ops", "{'remind':['5m']}");
        set_failing(true);
        assert_sent(MINUTE, "ops: DOWN web");
        cluster.hosts[0].cannot_probe = true;
        assert_sent(6 * MINUTE, "ops: STILL DOWN web");
        g_assert_null(strstr(body(0), "404"));
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/waits/delay/short-outage", test_short_outage);
        g_test_add_func("/waits/delay/outages-add-up", test_outages_add_up);
        g_test_add_func("/waits/delay/confirming-round", test_a_round_confirms);
        g_test_add_func("/waits/delay/unconfirmed", test_unconfirmed_down);
        g_test_add_func("/waits/delay/ladder", test_ladder);
        g_test_add_func("/waits/delay/acknowledgement", test_acknowledgement);
        g_test_add_func("/waits/delay/relapse", test_acknowledged_before_any_down);
        g_test_add_func("/waits/delay/relapse-of-ladder", test_acknowledged_ladder_relapses);
        g_test_add_func("/waits/delay/undelivered", test_undelivered);
        g_test_add_func("/waits/delay/pause", test_another_hold_pauses);
        g_test_add_func("/waits/delay/unreported-dependency", test_unreported_dependency);
        g_test_add_func("/waits/no-alert", test_maintenance_without_alert);
        g_test_add_func("/waits/delay/delayed-dependency", test_delayed_dependency);
        g_test_add_func("/waits/first-up", test_first_up);
        g_test_add_func("/waits/hours/still-true", test_hours);
        g_test_add_func("/waits/hours/delay-ends", test_delay_ends_off_duty);
        g_test_add_func("/waits/hours/next-incident", test_next_incident_off_duty);
        g_test_add_func("/waits/hours/slow-round", test_next_incident_with_slow_round);
        g_test_add_func("/waits/hours/outdated-recovery", test_outdated_recovery);
        g_test_add_func("/waits/hours/past-recovery", test_past_recovery_needs_votes);
        g_test_add_func("/waits/hours/probed-again", test_probed_again_off_duty);
        g_test_add_func("/waits/hours/acknowledged", test_acknowledged_waits_for_hours);
        g_test_add_func("/waits/hours/no-quorum", test_no_quorum_does_not_wait);
        g_test_add_func("/waits/hours/alert-failing", test_alert_failing_does_not_wait);
        g_test_add_func("/waits/hours/duty", test_duty);
        g_test_add_func("/waits/tags", test_tags_change_in_an_outage);
        g_test_add_func("/waits/texts", test_texts_survive_an_edit);
        g_test_add_func("/waits/quote", test_quote);
        g_test_add_func("/waits/descriptions", test_descriptions_leave_room);
        g_test_add_func("/waits/delay/acknowledgement-spares-the-first-level",
                        test_acknowledgement_spares_the_first_level);
        g_test_add_func("/waits/delay/first-level-is-on-duty", test_first_level_is_on_duty);
        g_test_add_func("/waits/delay/later-levels-count-anew", test_later_levels_count_anew);
        g_test_add_func("/waits/delay/recovered-outlasts-its-alert", test_recovered_outlasts_its_alert);
        g_test_add_func("/waits/delay/later-level-does-not-overtake", test_later_level_does_not_overtake);
        g_test_add_func("/waits/delay/reported-failure-skips-the-first-delay",
                        test_reported_failure_skips_the_first_delay);
        g_test_add_func("/waits/delay/step-of-the-clock-is-no-time-down",
                        test_step_of_the_clock_is_no_time_down);
        g_test_add_func("/waits/delay/crashing-host-is-not-mute", test_crashing_host_is_not_mute);
        g_test_add_func("/waits/delay/planned-time-is-not-down", test_planned_time_is_not_down);
        g_test_add_func("/waits/delay/late-unwatched-says-what-is-true",
                        test_late_unwatched_says_what_is_true);
        g_test_add_func("/waits/delay/reported-failure-outlasts-gathering",
                        test_reported_failure_outlasts_gathering);
        g_test_add_func("/waits/delay/unseen-outage-is-reported-soon", test_unseen_outage_is_reported_soon);
        g_test_add_func("/waits/delay/alert-off-duty-keeps-no-acknowledgement",
                        test_alert_off_duty_keeps_no_acknowledgement);
        g_test_add_func("/waits/delay/flapping-climbs-the-ladder", test_flapping_climbs_the_ladder);
        g_test_add_func("/waits/delay/levels-restart-together", test_levels_restart_together);
        g_test_add_func("/waits/window/delay-runs-after-it", test_delay_runs_after_a_window);
        g_test_add_func("/waits/window/missed-beat", test_window_excuses_a_missed_beat_once);
        g_test_add_func("/waits/window/earlier-beat", test_window_excuses_no_earlier_beat);
        g_test_add_func("/waits/cannot-probe", test_cannot_probe_is_gathered_and_climbs);
        g_test_add_func("/waits/holds/dependency", test_dependency_holds_for_an_hour);
        g_test_add_func("/waits/holds/window-of-dependency", test_window_of_a_dependency_holds_longer);
        g_test_add_func("/waits/excuse/dispute", test_dispute_ends_the_window_of_a_dependency);
        g_test_add_func("/waits/excuse/any-number-of-nodes",
                        test_delay_after_a_window_with_any_number_of_nodes);
        g_test_add_func("/waits/holds/disabled", test_disabling_confirms_no_recovery);
        g_test_add_func("/waits/holds/reminder", test_reminder_has_no_old_reason);
        return g_test_run();
}
