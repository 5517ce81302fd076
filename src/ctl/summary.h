/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* problems/overview.h as "quctl status" prints it: for people, and as JSON for other front ends. */

#include "display/table.h"
#include "problems/overview.h"

typedef struct SummaryStyle {
        TableStyle table;
        char *const *states; /* list only such checks; NULL: all */
        bool shows_tags;
        GHashTable *reports; /* for JSON: check ID -> ReportRow with days; may be NULL */
} SummaryStyle;

/* The caller frees both. */
GPtrArray *summary_lines(const ClusterReading *reading, const SummaryStyle *style); /* of Line */
char *summary_json(const ClusterReading *reading, const SummaryStyle *style);
