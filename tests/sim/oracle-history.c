/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The history: a number has one content, an entry leaves the cluster state only when a majority has stored
 * it, the entries say what was committed, and healed nodes have the same entries. */

#include <string.h>

#include "cluster/dependencies.h"
#include "cluster/periods.h"
#include "history-file.h"
#include "oracle.h"

/* The pauses between two searches grow, and a lost snapshot is replaced at most every ten minutes. */
#define HEAL_USEC (15 * USEC_PER_MINUTE)

void chronicle_init(Chronicle *chronicle) {
        *chronicle = (Chronicle){
                .entries = history_file_new(),
                .stored = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                .values = g_ptr_array_new_with_free_func(value_unref_item),
                .check_ids = g_ptr_array_new_with_free_func(g_free),
        };
}

void chronicle_done(Chronicle *chronicle) {
        g_tree_unref(chronicle->entries);
        g_hash_table_unref(chronicle->stored);
        g_ptr_array_unref(chronicle->values);
        g_ptr_array_unref(chronicle->check_ids);
}

/* ---- commits and writes ---- */

void history_stored(Sim *sim, const SimNode *node, const GPtrArray *records) {
        Chronicle *chronicle = &sim->oracle->chronicle;

        FOREACH (const Record, record, records) {
                const Record *committed = g_tree_lookup(chronicle->entries, record->id);

                if (!committed || strcmp(committed->body, record->body) != 0)
                        sim_fail(sim, "n%d stores an entry %s that is not committed", node->index,
                                        record->id);
                (void) g_hash_table_add(chronicle->stored, g_strconcat(node->id, " ", record->id, NULL));
        }
}

static bool is_on_majority(const Chronicle *chronicle, const Value *value, const char *entry_id) {
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                g_autofree char *key = g_strconcat(value_voter(value, i), " ", entry_id, NULL);

                n += g_hash_table_contains(chronicle->stored, key);
        }
        return n * 2 > value_n_voters(value);
}

void history_follow(Sim *sim, const Value *before, const Value *after) {
        _cleanup_(delta_freep) Delta *delta = delta_between(before, after);
        const History *old = value_history(before), *new = value_history(after);
        Chronicle *chronicle = &sim->oracle->chronicle;

        FOREACH (const DeltaOp, op, delta->ops) {
                if (op->kind == RECORD_CHECK && !value_find(before, RECORD_CHECK, op->id))
                        g_ptr_array_add(chronicle->check_ids, g_strdup(op->id));
                if (op->kind != RECORD_ENTRY)
                        continue;
                if (op->record && g_tree_lookup(chronicle->entries, op->id))
                        sim_fail(sim, "entry %s is committed twice", op->id);
                else if (op->record)
                        g_tree_insert(chronicle->entries, op->record->id, record_ref(op->record));
                else if (!is_on_majority(chronicle, before, op->id))
                        sim_fail(sim, "entry %s is deleted before a majority has stored it", op->id);
        }
        if (old && (!new || new->until < old->until))
                sim_fail(sim, "the end of the history goes back");
        if (!new)
                return;
        if ((uint64_t) g_tree_nnodes(chronicle->entries) != new->next - new->first)
                sim_fail(sim, "the history skips a number");
        g_ptr_array_add(chronicle->values, value_ref((Value *) after));
}

/* ---- healed nodes ---- */

static bool is_member(const Sim *sim, const SimNode *node) {
        return node->up && value_peer(sim->oracle->newest, node->id);
}

/* An entry may be lost with its last copies, but then a newer snapshot must follow. */
static char *why_not_agreed(Sim *sim) {
        const History *history = value_history(sim->oracle->newest);

        if (!history)
                return g_strdup("it has not begun");

        for (uint64_t number = history->next - 1; number >= history->first; number--) {
                const SimNode *holder = NULL, *lacker = NULL;

                for (const SimNode *node = sim->nodes; node < sim->nodes + sim->n_nodes; node++)
                        if (is_member(sim, node) && history_file_find(node->archive.entries, number))
                                holder = node;
                        else if (is_member(sim, node))
                                lacker = node;
                if (lacker && (holder || number >= history->snapshot))
                        return g_strdup_printf("n%d lacks entry %" G_GUINT64_FORMAT ", which %s has",
                                        lacker->index, number, holder ? "another node" : "nobody");
        }
        return NULL;
}

static bool is_agreed(Sim *sim) {
        g_autofree char *why = why_not_agreed(sim);

        return !why;
}

void history_heal(Sim *sim) {
        g_autofree char *why = NULL;

        play_until(sim, sim->now + HEAL_USEC, is_agreed);
        why = why_not_agreed(sim);
        if (why)
                sim_fail(sim, "the nodes do not agree on the history: %s", why);
}

/* ---- the entries say what was committed ---- */

static bool is_in_maintenance(const Value *value, const Check *check, uint64_t second) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_PERIOD, &n);

        for (size_t i = 0; i < n; i++) {
                const Period *period = records[i]->object;

                if (period_is_active(period, (second + 1) * USEC_PER_SEC - 1) &&
                                (period->all || strv_has(period->checks, check->id) ||
                                                strv_overlap(period->tags, check->tags)))
                        return true;
        }
        return false;
}

/* Until a later probe has failed, or for two minutes. */
static bool is_just_after_maintenance(
                const Value *value, const Check *covered, const char *check_id, uint64_t second) {
        const Incident *incident = value_incident(value, check_id);
        size_t n;
        Record *const *records = value_slice(value, RECORD_PERIOD, &n);

        for (size_t i = 0; incident && incident->phase == INCIDENT_OPEN && i < n; i++) {
                const Period *period = records[i]->object;
                const uint64_t end = period->end / USEC_PER_SEC;

                if (end <= second && second < end + 120 && incident->account->failed_at < period->end &&
                                period_covers(period, covered->id, covered->tags))
                        return true;
        }
        return false;
}

bool history_was_confirming(const Sim *sim, const char *check_id, uint64_t second) {
        const GPtrArray *values = sim->oracle->chronicle.values;

        for (unsigned v = values->len; v-- > 1;) {
                const Incident *was = value_incident(values->pdata[v - 1], check_id);
                const Incident *is = value_incident(values->pdata[v], check_id);

                if (value_history(values->pdata[v])->until <= second)
                        break;
                if (!is || is->phase != INCIDENT_OPEN || (was && was->phase == INCIDENT_OPEN))
                        continue;
                if (second + is->transition->lead / USEC_PER_SEC + 2 >=
                                value_history(values->pdata[v])->until)
                        return true;
        }
        return false;
}

/* Whether the check is down during the window of a dependency, or just after any window. */
static bool may_be_excused(const Value *value, const char *check_id, uint64_t second) {
        const Check *check = value_object(value, RECORD_CHECK, check_id);
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);
        g_autoptr(GPtrArray) dependencies = check ? dependencies_of(value, check) : NULL;

        FOREACH (const Check, other, dependencies)
                if (status && status->state == CHECK_DOWN &&
                                (is_in_maintenance(value, other, second) ||
                                                is_just_after_maintenance(value, other, check_id, second)))
                        return true;
        return check && is_just_after_maintenance(value, check, check_id, second);
}

/* The dependency may fail a little later. v: the index of the value of that second */
static bool may_become_excused(const GPtrArray *values, unsigned v, const char *check_id, uint64_t second) {
        for (; v < values->len &&
                        value_history(values->pdata[v])->until <= second + HISTORY_BACKDATE_MAX_SEC;
                        v++)
                if (may_be_excused(values->pdata[v], check_id, second))
                        return true;
        return false;
}

static TimeClass class_by_value(const Value *value, const char *check_id, uint64_t second) {
        const Check *check = value_object(value, RECORD_CHECK, check_id);
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        if (!check)
                return TIME_ABSENT;
        if (check->disabled)
                return TIME_DISABLED;
        if (is_in_maintenance(value, check, second))
                return TIME_MAINTENANCE;
        if (!status || status->state == CHECK_UNKNOWN || value_find(value, RECORD_BLIND, check_id))
                return TIME_BLIND;
        return status->state == CHECK_UP ? TIME_UP : TIME_DOWN;
}

static bool lacks_result(const Value *value, const char *check_id) {
        const Check *check = value_object(value, RECORD_CHECK, check_id);
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        return check && !check->disabled && (!status || status->state == CHECK_UNKNOWN);
}

/* had_result: the last second in which the check had a result, or needed none */
static bool may_wait(const Value *value, const char *check_id, uint64_t second, uint64_t had_result) {
        return lacks_result(value, check_id) &&
               (((const Check *) value_object(value, RECORD_CHECK, check_id))->type == CHECK_BEAT ||
                               second < had_result + HISTORY_FIRST_RESULT_SEC);
}

/* A later commit may declare a second blind. */
static void compare_with_values(Sim *sim, const char *check_id, const GArray *segments) {
        const GPtrArray *values = sim->oracle->chronicle.values;
        uint64_t had_result = value_history(sim->oracle->newest)->since;
        unsigned v = 0;

        for (unsigned i = 0; i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);

                for (uint64_t second = (uint64_t) segment->start; second < (uint64_t) segment->end;
                                second++) {
                        TimeClass expected;

                        while (value_history(values->pdata[v + 1])->until <= second)
                                if (!lacks_result(values->pdata[v++], check_id))
                                        had_result = second;
                        expected = class_by_value(values->pdata[v], check_id, second);
                        if (segment->kind != expected && segment->kind != TIME_ABSENT &&
                                        (expected == TIME_UP || expected == TIME_BLIND) &&
                                        history_was_confirming(sim, check_id, second))
                                expected = TIME_DOWN;
                        if (segment->kind == TIME_ABSENT && expected == TIME_BLIND &&
                                        may_wait(values->pdata[v], check_id, second, had_result))
                                continue;
                        if (segment->kind == TIME_MAINTENANCE &&
                                        (expected == TIME_DOWN || expected == TIME_BLIND) &&
                                        may_become_excused(values, v, check_id, second))
                                continue;
                        if (segment->kind == expected ||
                                        (segment->kind == TIME_BLIND &&
                                                        (expected == TIME_UP || expected == TIME_DOWN)))
                                continue;
                        sim_fail(sim, "%s was %s in second %" G_GINT64_FORMAT ", and its history says %s",
                                        check_id, time_class_to_string(expected),
                                        (int64_t) (second - WALL_USEC / USEC_PER_SEC),
                                        time_class_to_string(segment->kind));
                        return;
                }
        }
}

/* ---- the mark "unstable" ---- */

/* NULL: the check has no mark. */
static const CheckStatus *marked_status(const Value *value, const char *check_id) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        return status && status->instability != INSTABILITY_NONE ? status : NULL;
}

static uint64_t seconds_up_between(const GArray *segments, int64_t from, int64_t to) {
        uint64_t seconds = 0;

        for (unsigned i = 0; i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);

                if (segment->kind == TIME_UP && segment->start < to && from < segment->end)
                        seconds += (uint64_t) (MIN(segment->end, to) - MAX(segment->start, from));
        }
        return seconds;
}

/* What the committed values say about one mark. */
typedef struct CommittedMark {
        usec_t key;
        Interval time;
        uint64_t excluded; /* seconds up with INSTABILITY_UPLINK */
} CommittedMark;

static int64_t second_within(usec_t instant, int64_t earliest, int64_t latest) {
        return CLAMP((int64_t) (instant / USEC_PER_SEC), earliest, latest);
}

/* A period begins at unstable_since, and ends at the last failed probe that the state names. If the state
 * names none, it ends with the mark. */
static GArray *committed_marks(const GPtrArray *values, const char *check_id, const GArray *segments) {
        GArray *marks = g_array_new(FALSE, FALSE, sizeof(CommittedMark));
        const CheckStatus *before = NULL;
        CommittedMark *mark = NULL;

        for (unsigned v = 0; v < values->len; v++) {
                const CheckStatus *stored =
                                value_object(values->pdata[v], RECORD_STATUS, check_id) ?: before;
                const CheckStatus *status = marked_status(values->pdata[v], check_id);
                const int64_t at = (int64_t) value_history(values->pdata[v])->until;
                const bool continues = before && status && before->unstable_since == status->unstable_since;

                if (before && !continues && !status && stored && stored->unstable_until >= mark->key)
                        mark->time.end = second_within(stored->unstable_until, mark->time.start, at);
                else if (before && !continues)
                        mark->time.end = MIN(mark->time.end, at);
                before = status;
                if (!status)
                        continue;

                if (!continues) {
                        const int64_t start =
                                        second_within(status->unstable_since, mark ? mark->time.end : 0, at);

                        g_array_append_vals(marks, &(CommittedMark){ status->unstable_since, { start } }, 1);
                        mark = &g_array_index(marks, CommittedMark, marks->len - 1);
                }
                mark->time.end = TIME_OPEN;
                if (status->instability == INSTABILITY_SETTLING && status->unstable_until >= mark->key)
                        mark->time.end = second_within(status->unstable_until, mark->time.start, at);
                if (status->instability == INSTABILITY_UPLINK && v + 1 < values->len)
                        mark->excluded += seconds_up_between(
                                        segments, at, (int64_t) value_history(values->pdata[v + 1])->until);
        }
        return marks;
}

/* The history has the periods of the committed marks, and no others. A report counts their seconds up. */
static void compare_marks(Sim *sim, const char *check_id, const CheckPast *past, const GArray *segments) {
        g_autoptr(GArray) marks = committed_marks(sim->oracle->chronicle.values, check_id, segments);
        const uint64_t reported = past_marks_seconds(past->marks, segments);
        uint64_t expected = 0;

        if (marks->len != past->marks->len) {
                sim_fail(sim, "%s had %u marks, and its history has %u", check_id, marks->len,
                                past->marks->len);
                return;
        }
        for (unsigned i = 0; i < marks->len; i++) {
                const CommittedMark *mark = &g_array_index(marks, CommittedMark, i);
                const PastMark *period = past->marks->pdata[i];

                if (period->key != mark->key || period->time.start != mark->time.start ||
                                period->time.end != mark->time.end) {
                        sim_fail(sim,
                                        "the history has not the committed mark of %s from second "
                                        "%" G_GINT64_FORMAT,
                                        check_id, mark->time.start - (int64_t) (WALL_USEC / USEC_PER_SEC));
                        return;
                }
                expected += seconds_up_between(segments, mark->time.start, mark->time.end) - mark->excluded;
        }
        if (reported != expected)
                sim_fail(sim,
                                "%s was up and unstable for %" G_GUINT64_FORMAT
                                " s, and its report says %" G_GUINT64_FORMAT,
                                check_id, expected, reported);
}

void history_judge(Sim *sim) {
        const Chronicle *chronicle = &sim->oracle->chronicle;
        const History *history = value_history(sim->oracle->newest);

        FOREACH (const char, check_id, chronicle->check_ids) {
                _cleanup_(check_past_freep) CheckPast *past =
                                history_file_past(chronicle->entries, history, check_id);
                g_autoptr(GArray) segments = timeline_segments(
                                past->timeline, (int64_t) history->since, (int64_t) history->until);

                compare_with_values(sim, check_id, segments);
                compare_marks(sim, check_id, past, segments);
                blindness_judge(sim, check_id, segments);
        }
}
