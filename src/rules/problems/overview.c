/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/overview.h"

#include "model/remedy.h"
#include "problems/headline.h"
#include "problems/hints.h"
#include "problems/of-alerts.h"
#include "problems/of-checks.h"
#include "problems/of-nodes.h"

#define LISTED_MAX ((size_t) _PROBLEM_KIND_MAX * PROBLEMS_PER_KIND_MAX)

static const Field problem_count_fields[] = {
        FIELD(ProblemCount, kind, FIELD_ENUM, .names = &problem_kind_table,
                        .newer = offsetof(ProblemCount, newer_kind)),
        FIELD(ProblemCount, severity, FIELD_ENUM, .names = &severity_table),
        FIELD(ProblemCount, count, FIELD_UINT),
        FIELD_AS("due", ProblemCount, n_due, FIELD_UINT),
};
const ObjectType problem_count_type = OBJECT_TYPE(ProblemCount, "count", problem_count_fields);

static const Field overview_fields[] = {
        FIELD_AS("time", Overview, at, FIELD_TIME),
        FIELD(Overview, severity, FIELD_ENUM, .names = &severity_table),
        FIELD(Overview, state, FIELD_ENUM, .names = &check_state_table),
        FIELD_AS("unstable", Overview, is_unstable, FIELD_BOOL),
        FIELD(Overview, headline, FIELD_STRING),
        FIELD(Overview, text, FIELD_STRING),
        FIELD(Overview, title, FIELD_STRING),
        FIELD(Overview, attention, FIELD_STRING),
        FIELD_AS("checks", Overview, n_checks, FIELD_UINT),
        FIELD_AS("checks_down", Overview, groups[GROUP_DOWN], FIELD_UINT),
        FIELD_AS("checks_stale", Overview, groups[GROUP_STALE], FIELD_UINT),
        FIELD_AS("checks_unstable", Overview, groups[GROUP_UNSTABLE], FIELD_UINT),
        FIELD_AS("checks_up", Overview, groups[GROUP_UP], FIELD_UINT),
        FIELD_AS("checks_waiting", Overview, groups[GROUP_WAITING], FIELD_UINT),
        FIELD_AS("checks_disabled", Overview, groups[GROUP_DISABLED], FIELD_UINT),
        FIELD(Overview, cannot_probe_after, FIELD_DURATION),
        FIELD_AS("problem_counts", Overview, counts, FIELD_LIST, .object = &problem_count_type),
        FIELD(Overview, problems, FIELD_LIST, .object = &problem_type, .max = LISTED_MAX),
};
const ObjectType overview_type = OBJECT_TYPE(Overview, "summary", overview_fields);

struct OverviewBuilder {
        uint64_t groups[GROUP_COUNT];
        ProblemCount counts[_SEVERITY_MAX][_PROBLEM_KIND_MAX];
        GPtrArray *worst[_PROBLEM_KIND_MAX]; /* of Problem, in order */
        GPtrArray *found;                    /* of Problem: those that are not counted yet */
        GPtrArray *node_checks;              /* of CheckInfo; their problems depend on their nodes */
        Blindness blindness;
        OutageTally outages, titled; /* see headline_write() */
        GHashTable *causes;          /* see checks_find_causes(); may be NULL */
};

/* ---- lifecycle ---- */

OverviewBuilder *overview_builder_new(void) {
        OverviewBuilder *builder = g_new0(OverviewBuilder, 1);

        for (ProblemKind kind = 0; kind < _PROBLEM_KIND_MAX; kind++)
                builder->worst[kind] = problem_list_new();
        builder->found = problem_list_new();
        builder->node_checks = g_ptr_array_new_with_free_func(check_info_free_item);
        return builder;
}

OverviewBuilder *overview_builder_free(OverviewBuilder *builder) {
        if (!builder)
                return NULL;

        for (ProblemKind kind = 0; kind < _PROBLEM_KIND_MAX; kind++)
                g_ptr_array_unref(builder->worst[kind]);
        g_ptr_array_unref(builder->found);
        g_ptr_array_unref(builder->node_checks);
        g_clear_pointer(&builder->causes, g_hash_table_unref);
        g_free(builder);
        return NULL;
}

/* ---- the worst of each kind ---- */

/* For two problems of one kind. The ID decides last, so the order in which checks are added does not
 * matter. */
static bool is_worse(const Problem *a, const Problem *b) {
        if (a->severity != b->severity)
                return a->severity > b->severity;
        if (a->is_due != b->is_due)
                return a->is_due;
        if (a->since != b->since)
                return a->since > b->since;
        return (g_strcmp0(a->subject, b->subject) ?: g_strcmp0(a->id, b->id)) < 0;
}

static void keep_if_bad(GPtrArray *worst, Problem *problem_consumed) {
        unsigned place = worst->len;

        while (place > 0 && is_worse(problem_consumed, worst->pdata[place - 1]))
                place--;
        g_ptr_array_insert(worst, (int) place, problem_consumed);
        if (worst->len > PROBLEMS_PER_KIND_MAX)
                g_ptr_array_set_size(worst, PROBLEMS_PER_KIND_MAX);
}

static void count_found(OverviewBuilder *builder, usec_t now) {
        while (builder->found->len > 0) {
                Problem *problem = g_ptr_array_steal_index_fast(builder->found, 0);
                ProblemCount *count = &builder->counts[problem->severity][problem->kind];

                if (problem->severity == SEVERITY_INFO)
                        problem->due_at = 0;
                problem->is_due = problem->due_at > 0 && problem->due_at <= now;
                count->count++;
                count->n_due += problem->is_due;
                keep_if_bad(builder->worst[problem->kind], problem);
        }
}

/* ---- steps ---- */

void overview_builder_add(OverviewBuilder *builder, const ClusterReading *reading, const CheckInfo *check) {
        if (check_is_listed(check, reading))
                builder->groups[check_group(check)]++;
        if (check_is(check, CHECK_DOWN) && check_is_listed(check, reading)) {
                outage_tally_add(&builder->outages, outage_kind(check));
                if (check->check.type != CHECK_NODE)
                        outage_tally_add(&builder->titled, outage_kind(check));
        }
        blindness_learn(&builder->blindness, check);
        if (check->check.type == CHECK_NODE)
                g_ptr_array_add(builder->node_checks, check_info_copy(check));
        else
                problems_of_check(check, reading, builder->causes, builder->found);
        count_found(builder, reading->at);
}

/* Takes the problems of one severity and kind, which are at the head of their list by now. */
static void list_problems(
                OverviewBuilder *builder, Severity severity, ProblemKind kind, Overview *overview) {
        ProblemCount *count = &builder->counts[severity][kind];
        GPtrArray *worst = builder->worst[kind];

        if (count->count == 0)
                return;
        count->kind = kind;
        count->severity = severity;
        g_ptr_array_add(overview->counts, problem_count_copy(count));
        overview->severity = MAX(overview->severity, severity);
        while (worst->len > 0 && ((const Problem *) worst->pdata[0])->severity == severity)
                g_ptr_array_add(overview->problems, g_ptr_array_steal_index(worst, 0));
}

/* See remedy_advise_change(). The doctor says how to restore the quorum. */
static void postpone_changes(GPtrArray *problems) {
        FOREACH (Problem, problem, problems)
                if (remedy_needs_quorum(problem->remedy)) {
                        (void) remedy_free(problem->remedy);
                        problem->remedy = remedy_of(REMEDY_DIAGNOSE, /* subject= */ NULL);
                        problem->retry_at = 0;
                }
}

static void tally_nodes(OverviewBuilder *builder, const ClusterReading *reading) {
        FOREACH (const CheckInfo, check, builder->node_checks)
                if (check_is(check, CHECK_DOWN) && check_is_listed(check, reading) &&
                                !check_is_of_lost_node(check, reading->peers))
                        outage_tally_add(&builder->titled, outage_kind(check));
}

/* NULL: the states are known. */
static const char *describe_blindness(const OverviewBuilder *builder, const NodeInfo *node) {
        const Problem *removal = problem_of_removal(node);

        if (removal)
                return removal->remedy && removal->remedy->action == REMEDY_RESET_NODE
                                       ? "this node was removed"
                                       : removal->fact;
        return node->quorum ? builder->blindness.words : "no quorum";
}

Overview *overview_builder_finish(OverviewBuilder *builder, const ClusterReading *reading) {
        Overview *overview = overview_new();

        problems_of_nodes(reading, builder->node_checks, &builder->blindness, builder->found);
        problems_of_alerts(reading, builder->found);
        problems_of_this_node(reading->node, reading->at, builder->found);
        count_found(builder, reading->at);

        overview->at = reading->at;
        overview->cannot_probe_after = reading->delays.cannot_probe ?: CANNOT_PROBE_USEC;
        for (CheckGroup group = 0; group < GROUP_COUNT; group++) {
                overview->groups[group] = builder->groups[group];
                overview->n_checks += builder->groups[group];
        }
        overview->counts = object_list_new(&problem_count_type);
        overview->problems = object_list_new(&problem_type);
        for (Severity severity = SEVERITY_CRITICAL; severity > SEVERITY_OK; severity--)
                for (ProblemKind kind = 0; kind < _PROBLEM_KIND_MAX; kind++)
                        list_problems(builder, severity, kind, overview);
        if (reading->node->initialized && !reading->node->quorum)
                postpone_changes(overview->problems);
        tally_nodes(builder, reading);
        headline_write(overview, describe_blindness(builder, reading->node), builder->outages,
                        builder->titled);
        return overview;
}

Overview *overview_of(const ClusterReading *reading) {
        _cleanup_(overview_builder_freep) OverviewBuilder *builder = overview_builder_new();

        builder->causes = checks_find_causes(reading);
        FOREACH (const CheckInfo, check, reading->checks)
                overview_builder_add(builder, reading, check);
        return overview_builder_finish(builder, reading);
}
