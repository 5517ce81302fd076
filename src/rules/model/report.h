/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A report that an alert sends. alerts/reports.h says when, and reports/ makes its text. */

#include "model/field.h"

#define REPORT_TEXT_MAX_BYTES 32768

typedef struct ReportText {
        char *period; /* "2026-12-21 to 2026-12-27" */
        char *body;   /* plain lines, which may quote strangers */
        char *result; /* for the subject: "3 incidents, 99.950% available"; may be NULL */
} ReportText;
DECLARE_OBJECT(ReportText, report_text);

/* A RECORD_REPORTED. It exists while its alert sends reports. A date, unlike an instant, keeps its meaning
 * if the alert gets another time zone. */
typedef struct Reported {
        char *alert_id;
        int64_t next_day; /* the first that no report has covered, as in base/zone.h */
} Reported;
DECLARE_OBJECT(Reported, reported);
