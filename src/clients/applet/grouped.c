/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/grouped.h"

#include <string.h>

#include "base/text.h"
#include "display/words.h"
#include "model/remedy.h"

#define NAMES_MAX 10

static const struct {
        const char *many; /* follows a number */
        const char *id;   /* never changes: the desktop keeps notifications across an upgrade */
} kinds[_PROBLEM_KIND_MAX] = {
        [PROBLEM_ALERT_FAILING] = { "alerts are failing", "alerts" },
        [PROBLEM_ALERT_UNTESTED] = { "alerts failed their last test" },
        [PROBLEM_NO_ALERT] = { "checks have no alert" },
        [PROBLEM_CHECK_STALE] = { "checks are stale", "stale" },
        [PROBLEM_CHECK_UNSTABLE] = { "checks are unstable" },
        [PROBLEM_CHECK_EXPIRING] = { "checks expire soon" },
};

const char *grouped_id(ProblemKind kind) {
        return kinds[kind].id ?: problem_kind_to_string(kind);
}

void grouped_append_name(GString *names, unsigned n, const char *name) {
        if (n <= NAMES_MAX)
                g_string_append_printf(names, "%s%s", n > 0 ? ", " : "", n < NAMES_MAX ? name : "…");
}

/* row: the check that the problem is about, or NULL. */
static void word_one(Grouped *grouped, const Problem *problem, const Row *row) {
        if (problem_reason(problem)) {
                grouped->title = g_strndup(problem->fact, problem->claim_size);
                grouped->body = g_strdup(problem_reason(problem));
                return;
        }
        grouped->title = g_strdup(problem->fact);
        if (row && problem->remedy && problem->remedy->action == REMEDY_EXPLAIN_CHECK) {
                grouped->body = g_strdup(row->target); /* a click on the notification explains the check */
                return;
        }
        grouped->body = problem_advice_text(problem) ?: g_strdup("");
        *grouped->body = g_ascii_toupper(*grouped->body);
}

static void word_many(Grouped *grouped, ProblemKind kind, uint64_t n_due) {
        GString *names = g_string_new(NULL);
        unsigned n = 0;

        FOREACH (const Problem, problem, grouped->problems)
                grouped_append_name(names, n++,
                                text_is_set(problem->subject) ? problem->subject : problem->fact);
        grouped->title = g_strdup_printf("%" G_GUINT64_FORMAT " %s", MAX(n_due, n),
                        kinds[kind].many ?: "problems need attention");
        grouped->body = g_string_free(names, /* free_segment= */ FALSE);
}

void grouped_init(Grouped *grouped, const Board *board, ProblemKind kind) {
        *grouped = (Grouped){ .problems = g_ptr_array_new() };
        FOREACH (Problem, problem, board->due)
                if (problem->kind == kind) {
                        g_ptr_array_add(grouped->problems, problem);
                        grouped->is_critical |= problem->severity == SEVERITY_CRITICAL;
                }

        if (grouped->problems->len > 1)
                word_many(grouped, kind, board->n_due[kind]);
        else if (grouped->problems->len == 1) {
                const Problem *problem = grouped->problems->pdata[0];
                const Row *row = board_find(board, problem->subject_id ?: "");

                word_one(grouped, problem, row);
                if (row)
                        grouped->check_id = problem->subject_id;
        }
}

void grouped_done(Grouped *grouped) {
        g_ptr_array_unref(grouped->problems);
        g_free(grouped->title);
        g_free(grouped->body);
}
