/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a report says, collected from the rows of the history part by part. It keeps only the worst rows, so
 * its size does not grow with the checks. */

#include "api/history.h"
#include "model/report.h"
#include "problems/overview.h"

#define DIGEST_LINES_MAX 10 /* of each list */

typedef struct Digest {
        ReportRange range;
        /* As in the last line of `quctl report`, these two leave out the nodes. */
        ReportRow total;
        uint64_t n_checks;

        GPtrArray *worst; /* of ReportRow: checks and nodes that were down, unstable or not observed */
        uint64_t n_imperfect;
        GPtrArray *outages; /* of IncidentRow, the longest first */
        uint64_t n_outages;

        GPtrArray *attention; /* of sentences about the present */
        uint64_t n_attention;
} Digest;

Digest *digest_new(void);
Digest *digest_free(Digest *digest);
DEFINE_CLEANUP(Digest, digest_free);

/* All arguments are copied. */
void digest_add_row(Digest *digest, const ReportRow *row);
void digest_add_incident(Digest *digest, const IncidentRow *row);
/* with_cluster: also the problems that are about no check. */
void digest_add_problems(Digest *digest, const Overview *overview, bool with_cluster);
void digest_add_disabled(Digest *digest, const Check *check);

typedef struct DigestStyle {
        GTimeZone *zone;
        unsigned n_lines;   /* of each list */
        bool hides_reasons; /* and so all that needs attention */
} DigestStyle;

ReportText *digest_to_text(const Digest *digest, const DigestStyle *style); /* text.c; the caller frees */
