/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The documents of the private view. Their links are relative, because a proxy may add a prefix. */

#include "display/past.h"
#include "display/styled-text.h"
#include "http/private-reports.h"
#include "model/explanation.h"
#include "model/page-data.h"
#include "page/writer.h"
#include "problems/overview.h"

#define PRIVATE_LIST_ROWS 500

/* What a visitor asks for. */
typedef struct Visit {
        const char *root; /* the link to the list: "./" or "../" */
        bool is_still;    /* the document does not reload itself */
        /* of the list; NULL: any */
        const char *tag;
        const char *name; /* a part of it */
        unsigned from;    /* the number of rows to skip */
} Visit;

/* All is borrowed. */
typedef struct PrivateCheck {
        usec_t at;
        const NodeInfo *node; /* may be NULL */
        const CheckInfo *check;
        const Explanation *explanation;
        const Past *past;
} PrivateCheck;

/* The checks that this visit shows, borrowed from the list. The caller frees the array. */
GPtrArray *private_list_rows(const Visit *visit, const ClusterReading *list);
/* summary: of all checks, if the list has only some; else NULL. */
GBytes *private_list_html(const Visit *visit, const ClusterReading *list, const Overview *summary,
                const PrivateReports *reports);
GBytes *private_check_html(const Visit *visit, const PrivateCheck *data);
GBytes *private_problem_html(const Visit *visit, const char *headline, const char *text);

/* ---- their parts ---- */

/* Up to the headline. The caller continues with paragraphs, and then ends the hero. */
Writer private_begin(const Visit *visit, ServiceState state, const char *headline);
void private_end_hero(Writer *out, const NodeInfo *node, usec_t at);
GBytes *private_end(Writer *out);

/* All text from the daemon goes through these two, which apply text_mask_urls(). */
void private_text(Writer *out, const char *text);
void private_lines(Writer *out, const GPtrArray *lines); /* of Line; sections become cards */

void private_heading(Writer *out, const char *title, unsigned count); /* count 0: none is shown */
/* An icon and the words of display/words.h. */
void private_state(Writer *out, const CheckInfo *check, usec_t now);
void private_paragraph(Writer *out, const char *class, const char *text); /* omits an empty one */
void private_bars(Writer *out, const ReportRow *report);                  /* as on a status page */
ServiceState private_service_state(CheckState state);
ServiceState private_state_of(const CheckInfo *check);
char *private_query(const Visit *visit); /* "?tag=shop", or "". The caller frees. */
