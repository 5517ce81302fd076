/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "reports/digest.h"

#include "base/list.h"

Digest *digest_new(void) {
        Digest *digest = g_new0(Digest, 1);

        digest->range.complete = true;
        digest->worst = g_ptr_array_new_with_free_func(report_row_free_item);
        digest->outages = g_ptr_array_new_with_free_func(incident_row_free_item);
        digest->attention = g_ptr_array_new_with_free_func(g_free);
        return digest;
}

Digest *digest_free(Digest *digest) {
        if (!digest)
                return NULL;

        g_ptr_array_unref(digest->worst);
        g_ptr_array_unref(digest->outages);
        g_ptr_array_unref(digest->attention);
        g_free(digest);
        return NULL;
}

/* ---- the past ---- */

static int greater_first(uint64_t a, uint64_t b) {
        return (a < b) - (a > b);
}

static int compare_rows(const void *p, const void *q) {
        const ReportRow *a = *(ReportRow *const *) p, *b = *(ReportRow *const *) q;

        return greater_first(a->seconds.of[TIME_DOWN], b->seconds.of[TIME_DOWN])
                               ?: greater_first(a->unstable, b->unstable)
                               ?: greater_first(a->seconds.of[TIME_BLIND], b->seconds.of[TIME_BLIND])
                               ?: g_strcmp0(a->name, b->name);
}

static int compare_outages(const void *p, const void *q) {
        const IncidentRow *a = *(IncidentRow *const *) p, *b = *(IncidentRow *const *) q;

        if (a->down != b->down)
                return greater_first(a->down, b->down);
        return greater_first(b->start, a->start) ?: g_strcmp0(a->check, b->check);
}

static void keep_if_among_first(GPtrArray *list, void *row_consumed, GCompareFunc compare) {
        g_ptr_array_add(list, row_consumed);
        g_ptr_array_sort(list, compare);
        if (list->len > DIGEST_LINES_MAX)
                g_ptr_array_set_size(list, DIGEST_LINES_MAX);
}

/* A restart of the cluster leaves a few seconds of each check unobserved. That alone makes none of them one
 * of the worst. */
static bool is_imperfect(const ReportRow *row) {
        const uint64_t *seconds = row->seconds.of;
        const bool lacks_a_percent = seconds[TIME_BLIND] * 99 > seconds[TIME_UP] + seconds[TIME_DOWN];

        return seconds[TIME_DOWN] > 0 || row->unstable > 0 || lacks_a_percent;
}

void digest_add_row(Digest *digest, const ReportRow *row) {
        if (!row->node) {
                digest->n_checks++;
                seconds_add(&digest->total.seconds, &row->seconds);
                digest->total.incidents += row->incidents;
        }
        if (!is_imperfect(row))
                return;
        digest->n_imperfect++;
        keep_if_among_first(digest->worst, report_row_copy(row), compare_rows);
}

void digest_add_incident(Digest *digest, const IncidentRow *row) {
        if (row->kind != INCIDENT_ROW_OUTAGE || row->planned || row->down == 0)
                return;
        digest->n_outages++;
        keep_if_among_first(digest->outages, incident_row_copy(row), compare_outages);
}

/* ---- the present ---- */

static bool is_about_a_check(ProblemKind kind) {
        switch (kind) {
        case PROBLEM_CHECK_DOWN:
        case PROBLEM_CHECK_STALE:
        case PROBLEM_CHECK_UNSTABLE:
        case PROBLEM_CHECK_EXPIRING:
        case PROBLEM_CHECK_DISPUTED:
                return true;
        default:
                return false;
        }
}

static void add_attention(Digest *digest, char *sentence_consumed) {
        if (digest->attention->len < DIGEST_LINES_MAX)
                g_ptr_array_add(digest->attention, sentence_consumed);
        else
                g_free(sentence_consumed);
}

void digest_add_problems(Digest *digest, const Overview *overview, bool with_cluster) {
        FOREACH (const Problem, problem, overview->problems)
                if (with_cluster || is_about_a_check(problem->kind))
                        add_attention(digest, g_strdup(problem->fact));
        FOREACH (const ProblemCount, count, overview->counts)
                if (with_cluster || is_about_a_check(count->kind))
                        digest->n_attention += count->count;
}

void digest_add_disabled(Digest *digest, const Check *check) {
        add_attention(digest, g_strconcat(check->name, " is disabled", NULL));
        digest->n_attention++;
}
