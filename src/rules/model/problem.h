/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One entry of the list of problems. problems/overview.h makes the list. */

#include "model/field.h"

typedef enum Severity {
        SEVERITY_OK,      /* only of a whole list, or of a check: there is no problem */
        SEVERITY_INFO,    /* planned or harmless */
        SEVERITY_WARNING, /* it needs a person, but not at once */
        SEVERITY_CRITICAL,
        _SEVERITY_MAX
} Severity;
DECLARE_STRTAB(severity, Severity);

/* Problems of equal severity are listed in this order. */
typedef enum ProblemKind {
        PROBLEM_OTHER, /* a kind of a newer daemon */
        PROBLEM_NODE_REMOVED,
        PROBLEM_NO_QUORUM,
        PROBLEM_NODE_LAGGING,
        PROBLEM_CHECK_DOWN,
        PROBLEM_NODE_OFFLINE,
        PROBLEM_NODE_UNCOUNTED,
        PROBLEM_SECOND_CLUSTER,
        PROBLEM_ALERT_FAILING,
        PROBLEM_ALERT_UNTESTED,
        PROBLEM_NO_ALERT,
        PROBLEM_EDIT_REJECTED,
        PROBLEM_CHECK_STALE,
        PROBLEM_CHECK_UNSTABLE,
        PROBLEM_CHECK_EXPIRING,
        PROBLEM_CHECK_DISPUTED,
        PROBLEM_CLOCK_WRONG,
        PROBLEM_HEARTBEAT_FAILING,
        PROBLEM_NODE_OVERLOADED,
        PROBLEM_PORT_DIFFERS,
        PROBLEM_CREDENTIAL_MISSING,
        PROBLEM_FEW_NODES,
        PROBLEM_NOTE_OPEN,
        _PROBLEM_KIND_MAX
} ProblemKind;
DECLARE_STRTAB(problem_kind, ProblemKind);

typedef struct Problem {
        char *id; /* the same on all nodes; it stays while the fact changes */
        ProblemKind kind;
        char *newer_kind; /* Field.newer */
        Severity severity;
        char *subject; /* the name of the check, alert or node; NULL: this node or the whole cluster */
        char *subject_id;
        char *fact;          /* a sentence without full stop; quptime adds no command and no option to it */
        uint64_t claim_size; /* of the fact before its reason; 0: it has none */
        struct Remedy *remedy; /* may be NULL */
        usec_t since;          /* CLOCK_REALTIME; 0: not known */
        usec_t due_at;         /* when it is worth a notification; 0: it is held back, or never is */
        bool is_due;           /* that time has come */
        usec_t retry_at;       /* when quptime tries again, if waiting may end the problem; or 0 */

        bool has_expired; /* of PROBLEM_CHECK_EXPIRING, for the headline: neither sent nor copied */
} Problem;
DECLARE_OBJECT(Problem, problem);

/* A Problem as a row of the property LocalProblems. The members and kinds of a row are documented as fixed,
 * so any further kind becomes "other". The ID still begins with the true kind, and problem_from_local()
 * restores it in a copy. */
extern const ObjectType local_problem_type;
ProblemKind local_problem_kind(ProblemKind kind);
Problem *problem_from_local(const Problem *local);

GPtrArray *problem_list_new(void); /* frees its elements */
/* Appends a problem without a time and a remedy, and returns it. subject and its ID may be NULL. */
Problem *problem_add(GPtrArray *problems, ProblemKind kind, Severity severity, const char *subject,
                const char *subject_id, char *fact_consumed);
/* Makes the fact "CLAIM: REASON", unless the reason is empty. It may quote a job or a server. */
void problem_add_reason(Problem *problem, const char *reason);
const char *problem_reason(const Problem *problem); /* the end of its fact, or NULL */
/* Makes the ID differ from that of an earlier problem of the same kind and subject. */
void problem_set_episode(Problem *problem, const char *episode);
