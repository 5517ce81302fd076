/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "../../time-zones.h"
#include "alerts/reports.h"
#include "fixture.h"
#include "wording/message.h"

static usec_t at(const char *time) {
        g_autoptr(GDateTime) parsed = g_date_time_new_from_iso8601(time, /* default_tz= */ NULL);

        return (usec_t) g_date_time_to_unix(parsed) * SEC;
}

static void set_alert(Value **value, ReportPeriod period, const char *zone) {
        Alert *alert = fixture_smtp("ops", "a@example.com", /* is_default= */ true);

        alert->report = period;
        alert->time_zone = g_strdup(zone);
        alert->body_template = g_strdup("{{.Verb}}");
        fixture_put(value, RECORD_ALERT, alert);
}

static ChangeOutcome commit(Value **value, const Change *change) {
        _cleanup_(change_answer_freep) ChangeAnswer *answer = NULL;
        Delta *delta = NULL;

        change_plan(*value, change, WALL, "node", /* next_id= */ NULL, /* userdata= */ NULL, &delta,
                        &answer);
        if (delta)
                fixture_apply(value, delta);
        return answer->outcome;
}

static Change *change_at(const Value *value, const char *time) {
        static const ReportText text = { (char *) "last week", (char *) "{{.Verb}} is text\n\n• a" };
        const ReportPlan plan = report_plan(value, "ops", at(time));

        return report_change(value, "ops", &plan, plan.step == REPORT_SEND ? &text : NULL, "node", TERM,
                        at(time));
}

/* Takes the step, as the master would. */
static ReportPlan expect(Value **value, const char *time, ReportStep step) {
        const ReportPlan plan = report_plan(*value, "ops", at(time));
        _cleanup_(change_freep) Change *change = step == REPORT_WAIT ? NULL : change_at(*value, time);

        g_assert_cmpint(plan.step, ==, step);
        if (change)
                g_assert_cmpint(commit(value, change), ==, CHANGE_DONE);
        g_assert_cmpint(report_plan(*value, "ops", at(time)).step, ==, REPORT_WAIT);
        return plan;
}

static void expect_report(Value **value, const char *time, const char *from, const char *to) {
        const ReportPlan plan = expect(value, time, REPORT_SEND);

        g_assert_cmpuint(plan.from, ==, at(from));
        g_assert_cmpuint(plan.to, ==, at(to));
}

static Value *begin(ReportPeriod period, const char *zone, const char *time) {
        Value *value = fixture_value(1, 1, 30 * SEC);

        set_alert(&value, period, zone);
        (void) expect(&value, time, REPORT_BEGIN);
        return value;
}

/* Summer time begins on Sunday, 29 March. */
static void test_weeks_of_the_alerts_zone(void) {
        _cleanup_(value_unrefp) Value *value =
                        begin(REPORT_WEEKLY, "Europe/Berlin", "2026-03-23T03:00:00+01");

        (void) expect(&value, "2026-03-23T08:00:00+01", REPORT_WAIT);
        (void) expect(&value, "2026-03-30T07:59:59+02", REPORT_WAIT);
        expect_report(&value, "2026-03-30T08:00:00+02", "2026-03-23T00:00:00+01", "2026-03-30T00:00:00+02");

        set_alert(&value, REPORT_WEEKLY, "Pacific/Honolulu"); /* there it is still Sunday */
        (void) expect(&value, "2026-03-30T08:01:00+02", REPORT_WAIT);
        (void) expect(&value, "2026-03-30T08:00:00-10", REPORT_WAIT);
}

static void test_missed_months_share_a_report(void) {
        _cleanup_(value_unrefp) Value *value = begin(REPORT_MONTHLY, NULL, "2026-12-31T23:00:00Z");

        expect_report(&value, "2027-01-03T12:00:00Z", "2026-12-01T00:00:00Z", "2027-01-01T00:00:00Z");
        expect_report(&value, "2027-03-31T12:00:00Z", "2027-01-01T00:00:00Z", "2027-03-01T00:00:00Z");
}

static void test_clock_that_was_ahead(void) {
        _cleanup_(value_unrefp) Value *value = begin(REPORT_WEEKLY, NULL, "2036-05-12T12:00:00Z");

        (void) expect(&value, "2026-05-12T12:00:00Z", REPORT_BEGIN);
        expect_report(&value, "2026-05-18T08:00:00Z", "2026-05-11T00:00:00Z", "2026-05-18T00:00:00Z");
        (void) expect(&value, "2026-05-17T23:00:00Z", REPORT_WAIT); /* a small step back repeats nothing */
        (void) expect(&value, "2026-05-18T08:00:00Z", REPORT_WAIT);
}

static void test_hours_and_switching_off(void) {
        _cleanup_(value_unrefp) Value *value = begin(REPORT_WEEKLY, NULL, "2026-05-12T12:00:00Z");
        Alert *alert = alert_copy(value_alert(value, "ops"));

        alert->hours = g_strdup("Tue 10:00 UTC");
        alert->hours_for_usec = USEC_PER_HOUR;
        fixture_put(&value, RECORD_ALERT, alert);
        (void) expect(&value, "2026-05-18T08:00:00Z", REPORT_WAIT);
        expect_report(&value, "2026-05-19T10:00:00Z", "2026-05-11T00:00:00Z", "2026-05-18T00:00:00Z");

        set_alert(&value, REPORT_OFF, NULL);
        (void) expect(&value, "2026-05-20T10:00:00Z", REPORT_FORGET);
        set_alert(&value, REPORT_WEEKLY, NULL);
        (void) expect(&value, "2026-08-20T10:00:00Z", REPORT_BEGIN);
        fixture_delete(&value, RECORD_ALERT, "ops");
        (void) expect(&value, "2026-08-20T10:00:00Z", REPORT_FORGET);
}

static void test_two_masters_make_one_report(void) {
        _cleanup_(value_unrefp) Value *value = begin(REPORT_WEEKLY, NULL, "2026-05-12T12:00:00Z");
        _cleanup_(change_freep) Change *first = change_at(value, "2026-05-18T08:00:00Z");
        _cleanup_(change_freep) Change *second = change_at(value, "2026-05-18T08:01:00Z");
        _cleanup_(message_freep) Message *message = NULL;
        Record *const *notices;
        unsigned flags;
        size_t n;

        g_assert_cmpint(commit(&value, first), ==, CHANGE_DONE);
        g_assert_cmpint(commit(&value, second), ==, CHANGE_CONFLICT);
        notices = notices_of_alert(value, "ops", &n);
        g_assert_cmpuint(n, ==, 1);
        g_assert_true(notice_is_warning(notices[0]->object));

        g_assert_cmpint(message_render(value, notices[0]->object, &message, &flags, /* faults= */ NULL), ==,
                        0);
        g_assert_cmpstr(message->subject, ==, "REPORT last week");
        g_assert_cmpstr(message->body, ==, "{{.Verb}} is text\n\n• a\n");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/alerts/reports/weeks-of-the-alerts-zone", test_weeks_of_the_alerts_zone);
        g_test_add_func("/alerts/reports/missed-months-share-a-report", test_missed_months_share_a_report);
        g_test_add_func("/alerts/reports/clock-that-was-ahead", test_clock_that_was_ahead);
        g_test_add_func("/alerts/reports/hours-and-switching-off", test_hours_and_switching_off);
        g_test_add_func("/alerts/reports/two-masters-make-one-report", test_two_masters_make_one_report);
        return g_test_run();
}
