/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Formats the result of ExplainCheck() for "quctl why" and the dashboard. */

#include "display/styled-text.h"
#include "model/explanation.h"
#include "model/findings.h"
#include "model/reason.h"

typedef struct WhyStyle {
        usec_t now_realtime;
        unsigned width;    /* chooses the columns of tables; 0: unlimited. The caller wraps the lines. */
        bool no_headers;   /* of tables */
        bool as_cells;     /* as in TableStyle */
        bool for_people;   /* in the words of display/words.h */
        bool is_brief;     /* without the ID, the term, the rule and the rounds */
        bool omits_report; /* the caller shows why_add_report() itself */
        bool is_json;      /* events keep the names that scripts know */
        const struct Card *card; /* the incident of the check; may be NULL */
        /* Appends more lines below the head; may be NULL. */
        void (*add_more)(GPtrArray *lines, unsigned width, void *userdata);
        void *userdata;
} WhyStyle;

/* of Line; the caller's */
GPtrArray *why_lines(const Explanation *explanation, const WhyStyle *style);
/* When each alert is notified. It adds nothing unless an alert has a delay or hours. */
void why_add_escalation(GPtrArray *lines, const Explanation *explanation, const WhyStyle *style);
void why_add_incident(GPtrArray *lines, const Explanation *e, const WhyStyle *style);
void why_add_lasting_acknowledgement(GPtrArray *lines, const Explanation *e); /* of a check that is up */
/* The table of the recent probes. It needs a why_count_probes() above 0. */
void why_add_probes(GPtrArray *lines, const Explanation *explanation, const WhyStyle *style);
bool why_has_failures(const Explanation *explanation);
void why_add_failures(GPtrArray *lines, const Explanation *explanation, const WhyStyle *style);
unsigned why_count_probes(const Explanation *explanation); /* the most that a voter has */
/* For how long the check is or was unstable, and why: "for 6m: some probes have failed". NULL: it has no
 * such mark. The caller frees the text. */
char *why_unstable(const Explanation *explanation, usec_t now_realtime);
/* "website has been down for 1m: connection refused (alpha, bravo)". The caller frees it. */
char *why_cause(const Explanation *explanation, usec_t now_realtime, bool for_people);
void why_prepend_cause(GPtrArray *lines, const Explanation *explanation, usec_t now_realtime);

/* servers and jobs */
bool why_is_about_beats(const Explanation *e);
bool why_is_about_server(const Explanation *e);
char *why_late(const Explanation *e, usec_t now_realtime); /* the cause, if Explanation.late_since is set */
const Reason *why_find_reason(const Explanation *e, ReasonKind kind); /* of a fresh vote, or NULL */
bool why_has_current_findings(const Explanation *e);                  /* false once the server is silent */
char **why_findings_advice(const Explanation *e); /* apart from ignoring them; the caller frees it */
/* The findings of a server with their remedies, or the output of a job. Without either, the title is
 * NULL. */
const char *why_report_title(const Explanation *e);
void why_add_report(GPtrArray *lines, const Explanation *e, const WhyStyle *style);
