/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Two alerts that take turns, in a whole cluster. Ann has 1/2, and Ben has 2/2. */

#include <string.h>

#include "../../time-zones.h"
#include "alerts/ladder.h"
#include "cluster.h"
#include "model/info.h"
#include "wording/message.h"

#define WEEKS "'hours':'Mon 08:00 Europe/Berlin','hours_for':'7d'"
#define DAYS "'hours':'Mon..Fri 08:00 Europe/Berlin','hours_for':'10h'"
/* from Ann to Ben, and from ISO week 53 to week 1 */
#define HANDOVER "2027-01-04T08:00:00+01:00"
#define NEXT_HANDOVER "2027-01-11T08:00:00+01:00"

static usec_t instant(const char *text) {
        usec_t usec = 0;

        g_assert_cmpint(usec_from_rfc3339(text, &usec), ==, 0);
        return usec;
}

static usec_t until(const char *text) {
        g_assert_cmpuint(instant(text), >, cluster_now().realtime);
        return instant(text) - cluster_now().realtime;
}

static int compare_alerts(gconstpointer a, gconstpointer b) {
        return strcmp((*(Message *const *) a)->notice->alert_name,
                        (*(Message *const *) b)->notice->alert_name);
}

/* "ALERT: SUBJECT" of the mails since the last call, without those to the default alert. */
static const char *sent_within(usec_t lasts) {
        g_autoptr(GString) text = g_string_new(nullptr);

        cluster_play(lasts);
        g_ptr_array_sort(cluster.mails, compare_alerts);
        FOREACH (const Message, mail, cluster.mails)
                if (!g_str_equal(mail->notice->alert_name, "ops"))
                        g_string_append_printf(text, "%s%s: %s", text->len > 0 ? "; " : "",
                                        mail->notice->alert_name, mail->subject);
        g_ptr_array_set_size(cluster.mails, 0);
        return g_intern_string(text->str);
}

#define assert_sent(lasts, expected) g_assert_cmpstr(sent_within(lasts), ==, expected)

static void add_alert(const char *name, const char *settings, const char *turn) {
        g_autofree char *json =
                        g_strdup_printf("{'name':'%s','type':'smtp','tags':['prod'],'smtp_host':'mail',"
                                        "'smtp_from':'q@example.com','smtp_to':['a@example.com'],"
                                        "%s,'turn':'%s'}",
                                        name, settings, turn);

        assert_done(cluster_change(CHANGE_ADD, "alert", nullptr, json));
}

/* It ends 20 minutes before that time. */
static void begin_before(const char *time, unsigned n_nodes, const char *settings) {
        cluster_options.wall_offset = instant(time) - USEC_PER_HOUR - 1800000000 * SEC;
        cluster_begin(n_nodes);
        assert_done(cluster_change(CHANGE_ADD, "check", nullptr,
                        "{'name':'web','type':'tcp','target':'web:80','interval':'10s','tags':['prod'],"
                        "'no_default_alerts':true}"));
        cluster_play(MINUTE);
        add_alert("ann", settings, "1/2");
        add_alert("ben", settings, "2/2");
        cluster_play(until(time) - 20 * MINUTE);
}

static void set_failing(bool fail) {
        for (size_t i = 0; i < G_N_ELEMENTS(cluster.hosts); i++)
                cluster.hosts[i].probes_fail = fail;
}

/* The only node is switched off until then, which costs no time to play. */
static void sleep_until(const char *time) {
        host_stop(0);
        cluster.now += until(time);
        host_start(0);
}

static void assert_step(const char *alert, const char *turn, const char *next, usec_t next_at) {
        _cleanup_(holds_freep) Holds *holds = holds_new(cluster_value(), &rule_timing_default,
                        /* master= */ nullptr, cluster_now().realtime);
        g_autoptr(GPtrArray) ladder = ladder_new(holds, value_check(cluster_value(), "web"));

        g_ptr_array_set_free_func(ladder, ladder_step_free_item);
        FOREACH (const LadderStep, step, ladder)
                if (g_str_equal(step->alert, alert)) {
                        g_assert_cmpstr(step->turn, ==, turn);
                        g_assert_cmpstr(step->next, ==, next);
                        g_assert_cmpuint(step->next_at, ==, next_at);
                        return;
                }
        g_assert_not_reached();
}

static void test_handover(void) {
        begin_before(HANDOVER, 1, WEEKS ",'remind':['30m']");
        set_failing(true);
        assert_sent(MINUTE, "ann: DOWN web");
        assert_step("ben", "2/2", "DOWN", instant(HANDOVER));
        assert_step("ann", "1/2", "STILL DOWN", instant(NEXT_HANDOVER));
        assert_sent(until(HANDOVER) - SEC, "");
        assert_sent(MINUTE, "ben: DOWN web");
        assert_sent(31 * MINUTE, "ben: STILL DOWN web");
        set_failing(false);
        assert_sent(MINUTE, "ann: RECOVERED web; ben: RECOVERED web");
        assert_sent(15 * MINUTE, "");
        set_failing(true);
        assert_sent(MINUTE, "ben: DOWN web");
        assert_step("ann", "1/2", "DOWN", instant(NEXT_HANDOVER));
        cluster_end();
}

static void test_failover(void) {
        begin_before(HANDOVER, 3, WEEKS);
        set_failing(true);
        assert_sent(until(HANDOVER) - 2 * SEC, "ann: DOWN web");
        host_stop(0);
        assert_sent(2 * MINUTE, "ben: DOWN web");
        set_failing(false);
        assert_sent(MINUTE, "ann: RECOVERED web; ben: RECOVERED web");
        cluster_end();
}

/* Ben's week has 169 hours, and lasts until the clocks show 08:00. */
static void test_end_of_summer_time(void) {
        static const char handover[] = "2027-11-01T08:00:00+01:00";

        begin_before(handover, 1, WEEKS);
        set_failing(true);
        assert_sent(until(handover) - SEC, "ben: DOWN web");
        assert_sent(MINUTE, "ann: DOWN web");
        cluster_end();
}

static void test_start_of_summer_time(void) {
        static const char handover[] = "2027-03-29T08:00:00+02:00";

        begin_before(handover, 1, WEEKS);
        set_failing(true);
        assert_sent(until(handover) - SEC, "ann: DOWN web");
        assert_sent(MINUTE, "ben: DOWN web");
        cluster_end();
}

static void test_unwatched(void) {
        begin_before(HANDOVER, 1, WEEKS);
        set_failing(true);
        assert_sent(25 * MINUTE, "ann: DOWN web; ben: DOWN web");
        assert_done(cluster_change(CHANGE_REMOVE, "check", "web", nullptr));
        assert_sent(MINUTE, "ann: UNWATCHED web; ben: UNWATCHED web");
        cluster_end();
}

/* Ann gets DOWN on her last afternoon, and the check recovers after her hours. */
static void recover_on_friday_night(void) {
        begin_before("2027-01-01T18:00:00+01:00", 1, DAYS);
        set_failing(true);
        assert_sent(25 * MINUTE, "ann: DOWN web");
        set_failing(false);
        assert_sent(15 * MINUTE, "");
        assert_step("ann", "1/2", "RECOVERED", instant(HANDOVER));
        sleep_until("2027-01-04T07:55:00+01:00");
}

static void test_end_keeps_the_hours(void) {
        recover_on_friday_night();
        assert_sent(until(HANDOVER) - SEC, "");
        assert_sent(MINUTE, "ann: RECOVERED web");
        cluster_end();
}

static bool leave_probe_unanswered(Host *host, const CoreEffect *effect) {
        return effect->kind == CORE_PROBE;
}

/* Votes from before 08:00 do not confirm a RECOVERED that has waited until then. */
static void test_end_needs_votes(void) {
        recover_on_friday_night();
        assert_sent(until(HANDOVER) - SEC, "");
        cluster_options.intercept = leave_probe_unanswered;
        assert_sent(6 * SEC, "");
        cluster_options.intercept = nullptr;
        assert_sent(2 * MINUTE, "ann: RECOVERED web");
        cluster_end();
}

/* The new outage is Ben's. RECOVERED would be Ann's last word about a check that is down. */
static void test_end_awaits_the_next_outage(void) {
        recover_on_friday_night();
        set_failing(true);
        assert_sent(30 * MINUTE, "ben: DOWN web");
        set_failing(false);
        assert_sent(2 * MINUTE, "ann: RECOVERED web; ben: RECOVERED web");
        cluster_end();
}

static usec_t recovery_time(void) {
        _cleanup_(holds_freep) Holds *holds = holds_new(cluster_value(), &rule_timing_default,
                        /* master= */ nullptr, cluster_now().realtime);

        return ladder_recovery(holds, value_check(cluster_value(), "web"));
}

static void acknowledge(void) {
        g_autofree char *json = g_strdup_printf("{'all':true,'by':'ann','until':%" G_GUINT64_FORMAT "}",
                        cluster_now().realtime + USEC_PER_HOUR);

        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, nullptr, nullptr, json));
}

/* The acknowledgement spares Ben, and delays RECOVERED by two minutes. */
static void test_acknowledged(void) {
        begin_before(HANDOVER, 1, WEEKS);
        set_failing(true);
        assert_sent(MINUTE, "ann: DOWN web");
        acknowledge();
        assert_sent(25 * MINUTE, "ann: ACKNOWLEDGED web");
        set_failing(false);
        assert_sent(MINUTE, "");
        g_assert_cmpuint(recovery_time(), >, cluster_now().realtime);
        assert_step("ann", "1/2", "RECOVERED", recovery_time());
        assert_sent(2 * MINUTE, "ann: RECOVERED web");
        cluster_end();
}

static void test_periods(void) {
        const Alert ben = {
                .hours = (char *) "Mon 08:00 Europe/Berlin",
                .hours_for_usec = 7 * USEC_PER_DAY,
                .turn = (char *) "2/2",
        };
        Alert disabled = ben;
        Hours *hours = hours_new();
        g_autoptr(GPtrArray) before = hours_list_periods(hours, &ben, instant(HANDOVER) - 1);
        g_autoptr(GPtrArray) during = hours_list_periods(hours, &ben, instant(HANDOVER));
        g_autoptr(GPtrArray) after = hours_list_periods(hours, &ben, instant(NEXT_HANDOVER));
        const AlertPeriod first = { instant(HANDOVER), instant(NEXT_HANDOVER), .active = false };

        g_ptr_array_set_free_func(before, alert_period_free_item);
        g_ptr_array_set_free_func(during, alert_period_free_item);
        g_ptr_array_set_free_func(after, alert_period_free_item);
        g_assert_cmpuint(before->len, ==, 3);
        g_assert_true(alert_period_equal(before->pdata[0], &first));
        g_assert_cmpuint(((AlertPeriod *) before->pdata[2])->from, ==, first.from + 28 * USEC_PER_DAY);
        g_assert_true(((AlertPeriod *) during->pdata[0])->active);
        g_assert_true(alert_period_equal(after->pdata[0], before->pdata[1]));
        disabled.disabled = true;
        g_assert_null(hours_list_periods(hours, &disabled, first.from));
        g_assert_null(hours_list_periods(hours, &(Alert){}, first.from));
        (void) hours_free(hours);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/duty/handover", test_handover);
        g_test_add_func("/duty/failover", test_failover);
        g_test_add_func("/duty/end-of-summer-time", test_end_of_summer_time);
        g_test_add_func("/duty/start-of-summer-time", test_start_of_summer_time);
        g_test_add_func("/duty/unwatched", test_unwatched);
        g_test_add_func("/duty/end-keeps-the-hours", test_end_keeps_the_hours);
        g_test_add_func("/duty/end-needs-votes", test_end_needs_votes);
        g_test_add_func("/duty/end-awaits-the-next-outage", test_end_awaits_the_next_outage);
        g_test_add_func("/duty/acknowledged", test_acknowledged);
        g_test_add_func("/duty/periods", test_periods);
        return g_test_run();
}
