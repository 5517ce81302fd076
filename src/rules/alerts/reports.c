/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/reports.h"

#include <assert.h>

#include "alerts/hours.h"
#include "base/text.h"
#include "base/zone.h"
#include "delivery/notices.h"
#include "wording/customer-view.h"

#define DUE_AT_SECONDS (8 * SECONDS_PER_HOUR)
#define DAYS_PER_WEEK 7
#define CHECK_ID "report" /* every notification names a check */

GTimeZone *report_zone(const Alert *alert) {
        GTimeZone *zone = text_is_set(alert->time_zone) ? zone_from_name(alert->time_zone) : NULL;

        return zone ?: zone_from_name("UTC");
}

static int64_t first_day_of_period(ReportPeriod period, int64_t day) {
        const struct tm date = zone_split_time(day * SECONDS_PER_DAY);
        const int days_since_monday = (date.tm_wday + DAYS_PER_WEEK - 1) % DAYS_PER_WEEK;

        return day - (period == REPORT_WEEKLY ? days_since_monday : date.tm_mday - 1);
}

static bool is_on_duty(const Alert *alert, usec_t now) {
        Hours *hours = hours_new();
        const Occurrence duty = hours_at(hours, alert, now);

        (void) hours_free(hours);
        return duty.start <= now && now < duty.end;
}

static usec_t start_of(GTimeZone *zone, int64_t day) {
        return (usec_t) MAX(zone_day_start(zone, day), 1) * USEC_PER_SEC;
}

static ReportPlan plan_periods(const Alert *alert, const Reported *reported, usec_t now) {
        g_autoptr(GTimeZone) zone = report_zone(alert);
        const int64_t local_time = zone_local_time(zone, (int64_t) (now / USEC_PER_SEC));
        const int64_t today = local_time / SECONDS_PER_DAY;
        const int64_t due_until =
                        first_day_of_period(alert->report, (local_time - DUE_AT_SECONDS) / SECONDS_PER_DAY);
        /* After a change of the zone, the record may be one day ahead. */
        const bool is_plausible = reported && reported->next_day >= 0 && reported->next_day <= today + 1;

        if (!is_plausible)
                return (ReportPlan){ REPORT_BEGIN, first_day_of_period(alert->report, today) };
        if (reported->next_day >= due_until || !is_on_duty(alert, now))
                return (ReportPlan){ REPORT_WAIT };
        return (ReportPlan){
                .step = REPORT_SEND,
                .next_day = due_until,
                .from = start_of(zone, first_day_of_period(alert->report, reported->next_day)),
                .to = start_of(zone, due_until),
        };
}

ReportPlan report_plan(const Value *value, const char *alert_id, usec_t now) {
        const Alert *alert = value_object(value, RECORD_ALERT, alert_id);
        const Reported *reported = value_object(value, RECORD_REPORTED, alert_id);

        if (!alert || alert->disabled || alert->report == REPORT_OFF)
                return (ReportPlan){ reported ? REPORT_FORGET : REPORT_WAIT };
        return plan_periods(alert, reported, now);
}

/* ---- the notification ---- */

static Transition *invent_transition(
                const Value *value, const ReportText *text, const char *master, uint64_t term, usec_t now) {
        Transition *transition = transition_new();

        transition->check = check_copy(&(Check){ .id = (char *) CHECK_ID, .name = text->period });
        transition->detail = g_strdup(text->result);
        transition->number = now / USEC_PER_MSEC; /* so each report begins a thread of its own in a chat */
        transition->node_id = g_strdup(master);
        transition->node_name = g_strdup(value_node_name(value, master));
        transition->term = term;
        transition->when = now;
        return transition;
}

/* The text takes the place of the alert's body template, in a record of its own. */
static Alert with_text(const Alert *alert, const ReportText *text) {
        Alert sender = *alert;

        sender.subject_template = NULL;
        sender.body_template = text->body;
        return sender;
}

Change *report_change(const Value *value, const char *alert_id, const ReportPlan *plan,
                const ReportText *text, const char *master, uint64_t term, usec_t now) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        Change *change;

        assert(plan->step != REPORT_WAIT);
        assert(!text == (plan->step != REPORT_SEND));

        if (plan->step == REPORT_FORGET)
                delta_delete(delta, RECORD_REPORTED, alert_id);
        else
                delta_put_object(delta, RECORD_REPORTED,
                                reported_copy(&(Reported){ (char *) alert_id, plan->next_day }));
        if (text) {
                const Alert alert = with_text(value_object(value, RECORD_ALERT, alert_id), text);
                Notice *notice = notice_begin(
                                &alert, notices_last_sequence(value, alert_id) + 1, term, now, CHECK_ID);
                NoticeItem *item = notice_add_item(
                                notice, NOTICE_REPORT, invent_transition(value, text, master, term, now));

                item->since = plan->from;
                item->until = plan->to;
                notices_put_new(value, delta, &alert, notice);
        }
        change = change_from_delta(value, delta);
        change->cause = g_strdup("report");
        return change;
}

Notice *report_notice_now(const Value *value, const Alert *alert, const ReportText *text,
                const char *test_id, const char *master, uint64_t term, usec_t now) {
        Notice *notice = notice_begin(alert, /* sequence= */ 0, term, now, test_id);

        (void) notice_add_item(notice, NOTICE_REPORT, invent_transition(value, text, master, term, now));
        notice_set_link(notice, value);
        customer_view_apply(alert, notice);
        notice->report_body = text->body;
        return notice->recipients->len > 0 ? notice : notice_free(notice);
}
