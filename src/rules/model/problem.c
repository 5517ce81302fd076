/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/problem.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/remedy.h"

#define FACT_MAX_BYTES ((size_t) 8 * DETAIL_MAX_BYTES) /* a reason, and the names of all nodes */

DEFINE_STRTAB(severity, Severity, "ok", "info", "warning", "critical");

DEFINE_STRTAB(problem_kind, ProblemKind, "other", "node-removed", "no-quorum", "node-lagging", "check-down",
                "node-offline", "node-uncounted", "second-cluster", "alert-failing", "alert-untested",
                "no-alert", "edit-rejected", "check-stale", "check-unstable", "check-expiring",
                "check-disputed", "clock-wrong", "heartbeat-failing", "node-overloaded", "port-differs",
                "credential-missing", "few-nodes", "note-open");
G_STATIC_ASSERT(G_N_ELEMENTS(problem_kind_names) == _PROBLEM_KIND_MAX);

static const Field problem_fields[] = {
        FIELD(Problem, id, FIELD_STRING, .max = FACT_MAX_BYTES),
        FIELD(Problem, kind, FIELD_ENUM, .names = &problem_kind_table,
                        .newer = offsetof(Problem, newer_kind)),
        FIELD(Problem, severity, FIELD_ENUM, .names = &severity_table),
        FIELD(Problem, subject, FIELD_STRING),
        FIELD(Problem, subject_id, FIELD_STRING),
        FIELD(Problem, fact, FIELD_STRING, .max = FACT_MAX_BYTES),
        FIELD(Problem, claim_size, FIELD_UINT, .flags = FIELD_INTERNAL),
        FIELD(Problem, remedy, FIELD_OBJECT, .object = &remedy_type),
        FIELD(Problem, since, FIELD_TIME),
        FIELD(Problem, due_at, FIELD_TIME),
        FIELD_AS("due", Problem, is_due, FIELD_BOOL),
        FIELD(Problem, retry_at, FIELD_TIME),
};
const ObjectType problem_type = OBJECT_TYPE(Problem, "problem", problem_fields);

#define LOCAL_PROBLEM_N_FIELDS 11 /* up to "due" */
const ObjectType local_problem_type = {
        .name = "problem",
        .size = sizeof(Problem),
        .fields = problem_fields,
        .n_fields = LOCAL_PROBLEM_N_FIELDS,
};

ProblemKind local_problem_kind(ProblemKind kind) {
        return kind == PROBLEM_SECOND_CLUSTER ? PROBLEM_OTHER : kind;
}

Problem *problem_from_local(const Problem *local) {
        Problem *problem = problem_copy(local);
        const char *id = local->id ?: "";
        g_autofree char *name = g_strndup(id, strcspn(id, ":"));
        const int kind = problem_kind_from_string(name);

        if (local->kind == PROBLEM_OTHER && kind >= 0)
                problem->kind = kind;
        return problem;
}

GPtrArray *problem_list_new(void) {
        return g_ptr_array_new_with_free_func(problem_free_item);
}

Problem *problem_add(GPtrArray *problems, ProblemKind kind, Severity severity, const char *subject,
                const char *subject_id, char *fact_consumed) {
        Problem *problem = problem_new();

        assert(severity > SEVERITY_OK);
        assert(fact_consumed);

        problem->id = g_strjoin(":", problem_kind_to_string(kind), subject_id, NULL);
        problem->kind = kind;
        problem->severity = severity;
        problem->subject = g_strdup(subject);
        problem->subject_id = g_strdup(subject_id);
        problem->fact = fact_consumed;
        g_ptr_array_add(problems, problem);
        return problem;
}

void problem_add_reason(Problem *problem, const char *reason) {
        g_autofree char *claim = NULL;

        if (!text_is_set(reason))
                return;
        claim = problem->fact;
        problem->claim_size = strlen(claim);
        problem->fact = g_strconcat(claim, ": ", reason, NULL);
}

const char *problem_reason(const Problem *problem) {
        return problem->claim_size > 0 ? problem->fact + problem->claim_size + strlen(": ") : NULL;
}

void problem_set_episode(Problem *problem, const char *episode) {
        g_autofree char *stem = problem->id;

        problem->id = g_strjoin(":", stem, episode, NULL);
}
