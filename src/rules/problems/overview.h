/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The one answer to "Is all well?": a headline, counts, and the list of problems. GetSummary(), quctl, the
 * dashboard, the private view, the metrics, the applet and the unit's status only draw it.
 *
 * The daemon and the clients run this code on the same rows. So a client that has read all rows needs no
 * further call. */

#include "model/problem.h"
#include "problems/groups.h"

/* The limit is for each kind, so that a mass outage does not hide a failing alert. */
#define PROBLEMS_PER_KIND_MAX 50

typedef struct ProblemCount {
        ProblemKind kind;
        char *newer_kind; /* Field.newer */
        Severity severity;
        uint64_t count;
        uint64_t n_due; /* of these */
} ProblemCount;
DECLARE_OBJECT(ProblemCount, problem_count);

typedef struct Overview {
        usec_t at;
        Severity severity; /* of the worst problem */
        /* Scripts read these four. They speak only of checks, nodes and failing alerts, and a new kind of
         * problem never changes them. */
        CheckState state; /* unknown: this node cannot tell */
        bool is_unstable; /* the state is up, but the headline is about checks with that mark */
        char *headline;   /* "3 of 15 checks are down" */
        char *text;       /* "3 of 15 checks are down. Node charlie is offline." */
        char *title;      /* the headline for screens, which call outages as their cards do */
        char *attention;  /* what else needs a person: "2 checks expire soon.", or empty */
        uint64_t n_checks;
        uint64_t groups[GROUP_COUNT];
        usec_t cannot_probe_after; /* ProblemDelays.cannot_probe, for clients that judge rows themselves */
        GPtrArray *counts; /* of ProblemCount, none of them 0; they include the problems that are left out */
        GPtrArray *problems; /* of Problem, the worst first */
} Overview;
DECLARE_OBJECT(Overview, overview);

Overview *overview_of(const ClusterReading *reading); /* the caller frees */

/* The same in steps, with memory that does not grow with the checks. */
typedef struct OverviewBuilder OverviewBuilder;
OverviewBuilder *overview_builder_new(void);
OverviewBuilder *overview_builder_free(OverviewBuilder *builder);
DEFINE_CLEANUP(OverviewBuilder, overview_builder_free);
/* Of the reading, it needs only the time, the delays and the configuration of the alerts. */
void overview_builder_add(OverviewBuilder *builder, const ClusterReading *reading, const CheckInfo *check);
/* Ignores the checks of the reading. Call it once. The caller frees the result. */
Overview *overview_builder_finish(OverviewBuilder *builder, const ClusterReading *reading);

/* The number of problems of this kind that have at least this severity. */
static inline uint64_t overview_count(const Overview *overview, ProblemKind kind, Severity least) {
        uint64_t n = 0;

        FOREACH (const ProblemCount, count, overview->counts)
                if (count->kind == kind && count->severity >= least)
                        n += count->count;
        return n;
}
