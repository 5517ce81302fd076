/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* problems/overview.h as "quctl status" prints it: for people, and as JSON for other front ends. */

#include "display/table.h"
#include "problems/overview.h"
#include "problems/query.h"

/* All is borrowed. */
typedef struct StatusSummary {
        ClusterReading reading; /* its checks are one page, in order */
        const Overview *overview;
        const QueryCounts *counts;
} StatusSummary;

typedef struct SummaryStyle {
        TableStyle table;
        bool for_scripts;
        bool shows_tags;
        bool shows_counts;   /* for JSON */
        GHashTable *reports; /* for JSON: check ID -> ReportRow with days; may be NULL */
} SummaryStyle;

/* The caller frees both. */
GPtrArray *summary_lines(const StatusSummary *summary, const SummaryStyle *style); /* of Line */
char *summary_json(const StatusSummary *summary, const SummaryStyle *style);
