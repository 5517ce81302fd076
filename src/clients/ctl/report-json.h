/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The figures of one check as a JSON object for scripts. quctl-json(7) lists its members. */

#include "api/history.h"

typedef enum ReportExtra { REPORT_PLAIN, REPORT_WITH_BARS, REPORT_WITH_MEAN } ReportExtra;

void report_row_append_json(GString *json, const ReportRow *row, ReportExtra extra);
void report_append_milliseconds(GString *text, usec_t usec); /* "182.413" */
