/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads the report of one alert from this node's history, by the queries that `quctl report` and `quctl
 * history` use. So the figures are the same. The alert gets only the checks that it applies to. */

#include "api/history.h"
#include "archive/archive.h"
#include "model/report.h"

typedef struct ReportReading ReportReading;

typedef struct ReportResult {
        const ReportText *text; /* NULL: it has failed */
        bool is_empty;          /* it has no check */
        ChangeOutcome outcome;  /* of the failure */
        const char *error;
} ReportResult;

/* It is called once, from the loop, and may free the reading. The result is borrowed until then. */
typedef void (*report_read_t)(void *userdata, const ReportResult *result);

/* The arguments are copied. Times are shown in the zone of the filter, or else in that of the alert. */
ReportReading *report_reading_new(Archive *archive, const Alert *alert, const HistoryFilter *filter,
                report_read_t done, void *userdata);
ReportReading *report_reading_free(ReportReading *reading); /* cancels it */
