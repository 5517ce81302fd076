/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/due.h"

#include <string.h>

#include "problems/of-checks.h"

/* A lost node is an outage of the check that has the node's ID. */
static bool is_outage(ProblemKind kind) {
        return kind == PROBLEM_CHECK_DOWN || kind == PROBLEM_NODE_OFFLINE || kind == PROBLEM_NODE_UNCOUNTED;
}

static RowDue guess(const CheckInfo *check, const ClusterReading *reading, GHashTable *causes) {
        _cleanup_(problem_freep) Problem *problem = problem_new();
        /* The time is an estimate, but an outage cannot begin in the future. */
        const usec_t now = MAX(reading->at, check->since + 1);

        problem->id = g_strdup("");
        problem_follow_outage(problem, check, causes);
        return problem->due_at > 0 && problem->due_at <= now ? ROW_DUE : ROW_NOT_DUE;
}

/* The list has a limit, so a mass outage is counted, but not listed in full. Returns false if it says
 * nothing about the outages that it lacks. */
static bool judge_unlisted(const Overview *of_daemon, RowDue *ret) {
        uint64_t n = 0, n_due = 0, n_listed = 0, n_listed_due = 0;

        FOREACH (const ProblemCount, count, of_daemon->counts)
                if (is_outage(count->kind)) {
                        n += count->count;
                        n_due += count->n_due;
                }
        FOREACH (const Problem, problem, of_daemon->problems)
                if (is_outage(problem->kind)) {
                        n_listed++;
                        n_listed_due += problem->is_due;
                }
        if (n_listed_due < n_due)
                return false;

        *ret = n_listed < n ? ROW_NOT_DUE : ROW_NOT_LISTED;
        return true;
}

static void mark_listed(Board *board, const Problem *problem) {
        Row *row = board_find(board, problem->subject_id ?: "");
        /* The ID is "KIND:SUBJECT:EPISODE", and the kind of a node's outage may change. */
        const char *episode = strrchr(problem->id ?: "", ':');

        if (!row || row->state != ROW_DOWN)
                return;
        row->due = problem->is_due ? ROW_DUE : ROW_NOT_DUE;
        row->due_usec = problem->due_at;
        g_free(row->episode);
        row->episode = g_strdup(episode);
}

static void mark_outages(Board *board, const ClusterReading *reading, const Overview *of_daemon) {
        g_autoptr(GHashTable) causes = checks_find_causes(reading);
        RowDue unlisted = ROW_NOT_DUE;
        const bool is_known = of_daemon && judge_unlisted(of_daemon, &unlisted);

        FOREACH (const CheckInfo, check, reading->checks) {
                Row *row = board_find(board, check->check.id ?: "");

                if (!row)
                        continue;
                g_clear_pointer(&row->episode, g_free);
                row->due_usec = 0;
                if (row->state != ROW_DOWN)
                        row->due = ROW_NOT_DUE;
                else
                        row->due = is_known ? unlisted : guess(check, reading, causes);
        }
        if (!of_daemon)
                return;
        FOREACH (const Problem, problem, of_daemon->problems)
                if (is_outage(problem->kind))
                        mark_listed(board, problem);
}

void due_update(Board *board, const ClusterReading *reading, const Overview *overview,
                const Overview *of_daemon) {
        const Overview *list = of_daemon ?: overview;

        mark_outages(board, reading, of_daemon);
        g_ptr_array_set_size(board->due, 0);
        memset(board->n_due, 0, sizeof(board->n_due));
        FOREACH (const Problem, problem, list->problems)
                if (problem->is_due && problem->id && problem->fact && !is_outage(problem->kind))
                        g_ptr_array_add(board->due, problem_copy(problem));
        FOREACH (const ProblemCount, count, list->counts)
                if ((unsigned) count->kind < _PROBLEM_KIND_MAX)
                        board->n_due[count->kind] += count->n_due;
}
