/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A gap is a valid setting that can never take effect, or that keeps an outage from being reported. Changes
 * warn of the gaps that they open, and "quctl doctor" lists all. A gap never prevents a change. */

#include "config/diagnostic.h"
#include "model/document.h"

#define PAIRS_ADVISED_MAX 50000 /* of a check and an alert that applies to it */

typedef struct Gap {
        char *topic; /* the name of the finding: "check web" */
        char *text;
        char *remedy;
        const char *field; /* of a check or an alert, or NULL; valid as long as the document */
        bool is_failure;   /* a check or alert cannot work at all */
        bool is_transient; /* only a change warns of it, since it may need no edit */
} Gap;

/* Of Gap: those that `before` does not have. before may be NULL. A list that is NULL counts as unknown, as
 * in a file that is only a part of a configuration. now is CLOCK_REALTIME. The array frees its elements. */
GPtrArray *gaps_find(const Document *document, const Document *before, usec_t now);
Diagnostic *gap_to_diagnostic(const Gap *gap, const char *field);
/* Adds the same gaps as Diagnostics. They have no field, which in a document would be a path. */
void gaps_warn(const Document *document, const Document *before, usec_t now, GPtrArray *warnings);
/* The pairs of an enabled check and an alert that applies to it, without the checks of nodes. */
size_t gaps_count_pairs(const Document *document);
