/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When an alert's weekly or monthly report is due, and the change that sends it.
 *
 * A period is a calendar week from Monday, or a month, in the alert's time zone. Its report is due at 08:00
 * on the next day, or as soon after that as there is a master and the alert is on duty.
 *
 * One change stores the notification and moves the alert's RECORD_REPORTED past the period. It expects the
 * old record, so no second master can make that report again. Periods that have passed without a master go
 * into one report. */

#include "cluster/change.h"
#include "model/report.h"

typedef enum ReportStep {
        REPORT_WAIT,
        REPORT_BEGIN,  /* the setting is new, or the record is from a clock that was ahead */
        REPORT_FORGET, /* the alert is gone, is disabled, or sends no reports any more */
        REPORT_SEND
} ReportStep;

typedef struct ReportPlan {
        ReportStep step;
        int64_t next_day; /* for the record */
        usec_t from, to;  /* of REPORT_SEND: the time to cover, without its end */
} ReportPlan;

ReportPlan report_plan(const Value *value, const char *alert_id, usec_t now);

/* The change for any step but REPORT_WAIT. text: of REPORT_SEND. master: its node ID. */
Change *report_change(const Value *value, const char *alert_id, const ReportPlan *plan,
                const ReportText *text, const char *master, uint64_t term, usec_t now);

/* For `quctl report --send`: an uncommitted notification that borrows the text. test_id must be unique. */
Notice *report_notice_now(const Value *value, const Alert *alert, const ReportText *text,
                const char *test_id, const char *master, uint64_t term, usec_t now);

GTimeZone *report_zone(const Alert *alert); /* UTC if this node lacks it; the caller unrefs it */
