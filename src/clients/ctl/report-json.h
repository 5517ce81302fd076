/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The figures of one check as a JSON object for scripts. quctl-json(7) lists its members. */

#include "api/history.h"

void report_row_append_json(GString *json, const ReportRow *row, bool with_bars);
