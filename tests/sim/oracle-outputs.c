/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One truth. At random moments, every running node is asked for its status and its metrics. Less often it
 * is asked for a page and a report. None of them may say up, recovered or observed against what really
 * happened. */

#include "core/history.h"
#include "history-file.h"
#include "history/figures.h"
#include "oracle.h"
#include "page/builder.h"
#include "page/notes.h"

/* A copy that lags is current for 5 s. Heartbeats and the relay of another node take some more. */
#define LAG_USEC (12 * USEC_PER_SEC)
#define LATEST_USEC (30 * USEC_PER_SEC) /* of a datagram */
#define ASK_USEC (2 * USEC_PER_SEC)
#define PAGE_PERCENT 5

typedef struct Question {
        Sim *sim;
        const SimNode *node;
        KnowledgeNow now;
} Question;

/* ---- what really happened ---- */

static usec_t lag_of(const Sim *sim) {
        const bool may_be_misled = sim->net.late_until > 0 && sim->now < sim->net.late_until + LAG_USEC;

        return LAG_USEC + (may_be_misled ? LATEST_USEC : 0);
}

static bool has_state(const Value *value, const char *check_id, CheckState state) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        return status && status->state == state;
}

/* The last recorded time as of this commit. */
static int64_t second_of(const Value *value) {
        return (int64_t) value_history(value)->until;
}

/* Whether the check became up in that second of the history, or later. */
static bool has_recovered(const Sim *sim, const char *check_id, uint64_t second) {
        FOREACH (const Value, value, sim->oracle->chronicle.values)
                if (second_of(value) >= (int64_t) second && has_state(value, check_id, CHECK_UP))
                        return true;
        return false;
}

/* Whether every value that was the newest during the segment had a verdict with that state. */
static bool was_observed(const Sim *sim, const char *check_id, const Segment *segment) {
        const GPtrArray *values = sim->oracle->chronicle.values;

        for (unsigned i = 0; i + 1 < values->len; i++) {
                const Value *value = values->pdata[i];
                const int64_t start = MAX(second_of(value), segment->start);
                const CheckState state = segment->kind == TIME_UP ? CHECK_UP : CHECK_DOWN;

                if (start >= MIN(second_of(values->pdata[i + 1]), segment->end))
                        continue;
                if (has_state(value, check_id, state) && !value_find(value, RECORD_BLIND, check_id))
                        continue;
                if (state == CHECK_UP || !history_was_confirming(sim, check_id, (uint64_t) start))
                        return false;
        }
        return true;
}

static bool was_committed(const Sim *sim, const char *check_id, CheckState state, usec_t within) {
        const GPtrArray *eras = sim->oracle->eras;

        for (unsigned i = eras->len; i > 0; i--) {
                const Era *era = g_ptr_array_index(eras, i - 1);

                if (has_state(era->value, check_id, state))
                        return true;
                if (era->start + within < sim->now)
                        break;
        }
        return false;
}

/* Whether a value that was the newest within that time had the mark "unstable", or lacked it. */
static bool was_marked(const Sim *sim, const char *check_id, bool is_marked, usec_t within) {
        const GPtrArray *eras = sim->oracle->eras;

        for (unsigned i = eras->len; i > 0; i--) {
                const Era *era = g_ptr_array_index(eras, i - 1);
                const CheckStatus *status = value_object(era->value, RECORD_STATUS, check_id);

                if (status && (status->instability != INSTABILITY_NONE) == is_marked)
                        return true;
                if (era->start + within < sim->now)
                        break;
        }
        return false;
}

static usec_t last_commit_at(const Sim *sim) {
        const GPtrArray *eras = sim->oracle->eras;
        usec_t at = 0;

        for (unsigned i = eras->len; i > 0; i--) {
                const Era *era = g_ptr_array_index(eras, i - 1);

                if (era->value != sim->oracle->newest)
                        break;
                at = era->start;
        }
        return at;
}

/* A master may be stopped right after its first commit, before the step ends that Blindness would see. */
static bool is_unwatched(const Sim *sim) {
        return sim->now > MAX(sim->oracle->blindness.watched_to, last_commit_at(sim)) + lag_of(sim);
}

/* Why no output may show this state as current, or NULL. */
static const char *objection(const Sim *sim, const Check *check, CheckState state) {
        if (is_unwatched(sim))
                return "no master has been able to commit";
        if (!was_committed(sim, check->id, state, lag_of(sim)))
                return "the cluster has long had another state";
        if (state == CHECK_UP && blindness_is_unseen(sim, check))
                return "no majority has seen it up for long";
        return NULL;
}

static void judge_state(const Question *question, const char *output, const Check *check, CheckState state) {
        const char *why = objection(question->sim, check, state);

        if (why)
                sim_fail(question->sim, "%s of n%d says that %s is %s, but %s", output,
                                question->node->index, check->id, check_state_to_string(state), why);
}

/* A node may lack entries, and then says blind. But it never says more than was observed. */
static void judge_report(const Question *question, const char *check_id, const GArray *segments) {
        for (unsigned i = 0; i < segments->len; i++) {
                const Segment *segment = &g_array_index(segments, Segment, i);

                if (finding(FOUND_REPORT, segment->kind == TIME_UP || segment->kind == TIME_DOWN) &&
                                !was_observed(question->sim, check_id, segment))
                        sim_fail(question->sim,
                                        "the report of n%d says that %s was %s, and that was not observed",
                                        question->node->index, check_id,
                                        time_class_to_string(segment->kind));
        }
        blindness_judge(question->sim, check_id, segments);
}

/* ---- the outputs ---- */

static Knowledge know(const char *check_id, const void *now) {
        return knowledge_of_check(now, check_id, /* ret_view= */ NULL);
}

/* quptime_check_up, from the properties that the bus has for the check. A stale "down" stays down. */
static bool metric_says_up(const Question *question, const Check *check, const CheckView *view) {
        const CheckStatus *status = value_object(core_value(question->node->core), RECORD_STATUS, check->id);
        const CheckInfo info = {
                .check = *check,
                .state = status ? status->state : CHECK_UNKNOWN,
                .stale_since = view && view->stale ? usec_sub(question->now.realtime, view->stale_for) : 0,
        };

        return check_info_state(&info) == CHECK_UP;
}

static void ask_status(const Question *question, const GPtrArray *checks) {
        FOREACH (const Check, check, checks) {
                _cleanup_(check_view_freep) CheckView *view = NULL;
                const Knowledge known = knowledge_of_check(&question->now, check->id, &view);

                if (finding(FOUND_STATUS, known.doubt == DOUBT_NONE))
                        judge_state(question, "the status", check, known.state);
                if (finding(FOUND_METRIC, metric_says_up(question, check, view)))
                        judge_state(question, "a metric", check, CHECK_UP);
        }
}

/* The daemon reads its file, and the entries that are still in the cluster state. */
static GPtrArray *entries_of(const SimNode *node) {
        GPtrArray *entries = g_ptr_array_new();
        size_t n;
        Record *const *recent = value_slice(core_value(node->core), RECORD_ENTRY, &n);

        for (GTreeNode *at = g_tree_node_first(node->archive.entries); at; at = g_tree_node_next(at)) {
                const Record *record = g_tree_node_value(at);

                if (n == 0 || g_strcmp0(record->id, recent[0]->id) < 0)
                        g_ptr_array_add(entries, record->object);
        }
        for (size_t i = 0; i < n; i++)
                g_ptr_array_add(entries, recent[i]->object);
        return entries;
}

static GPtrArray *notes_of(const GPtrArray *entries) {
        g_autoptr(GArray) events = g_array_new(FALSE, FALSE, sizeof(DatedEvent));

        FOREACH (const HistoryEntry, entry, entries)
                FOREACH (HistoryEvent, event, entry->events)
                        if (event->kind == HISTORY_NOTE)
                                g_array_append_val(events,
                                                ((DatedEvent){ entry->number, (int64_t) entry->at, event }));
        return notes_current(events);
}

/* The time after the record has no commit to compare with. It must have a state that may be shown now, and
 * lie after the last time without a master. */
static void judge_unrecorded(const Question *question, const char *check_id, const GArray *segments) {
        const Check *check = value_object(core_value(question->node->core), RECORD_CHECK, check_id);
        const Segment *last =
                        segments->len > 0 ? &g_array_index(segments, Segment, segments->len - 1) : NULL;

        if (last && (last->kind == TIME_UP || last->kind == TIME_DOWN) &&
                        last->end == (int64_t) (question->now.realtime / USEC_PER_SEC))
                judge_state(question, "the report", check, last->kind == TIME_UP ? CHECK_UP : CHECK_DOWN);
        blindness_judge(question->sim, check_id, segments);
}

/* Also asks for the report of each check, which has the same past. seconds_up: of each report. */
static void set_pasts(const Question *question, PageBuilder *builder, const History *recorded,
                uint64_t *seconds_up) {
        _cleanup_(present_freep) Present *present =
                        core_history_present(question->node->core, &question->now);
        const History history = present_history(present, recorded);
        g_autoptr(GPtrArray) entries = entries_of(question->node);
        _cleanup_(replay_freep) Replay *replay = replay_new(&history, entries);
        const char *id;

        for (unsigned i = 0; (id = page_builder_check(builder, i)); i++) {
                _cleanup_(check_past_freep) CheckPast *past = replay_check(replay, id);
                g_autoptr(GArray) segments = NULL, unrecorded = NULL;

                present_complete(present, id, past);
                segments = timeline_segments(
                                past->timeline, (int64_t) history.since, (int64_t) recorded->until);
                unrecorded = timeline_segments(
                                past->timeline, (int64_t) recorded->until, (int64_t) history.until);
                judge_report(question, id, segments);
                judge_unrecorded(question, id, unrecorded);
                seconds_up[i] = figures_of(segments).seconds.of[TIME_UP] +
                                figures_of(unrecorded).seconds.of[TIME_UP];
                page_builder_set_past(builder, i, past, (int64_t) history.until);
        }
        page_builder_set_notes(builder, notes_of(entries));
}

static void judge_degraded(const Question *question, const PageService *service, const Check *check) {
        Sim *sim = question->sim;
        const bool is_right = service->state == SERVICE_UP
                                              ? was_marked(sim, check->id, service->degraded, lag_of(sim))
                                              : !service->degraded;

        if (!is_right)
                sim_fail(sim, "the page of n%d says that %s is %s, against its state or its mark",
                                question->node->index, check->id,
                                service->degraded ? "degraded" : "operational");
}

static void judge_service(const Question *question, const PageData *data, const PageService *service,
                const Check *check, uint64_t seconds_up) {
        if (service->up > seconds_up)
                sim_fail(question->sim, "the page of n%d counts time as up for %s that was not observed",
                                question->node->index, check->id);
        if (finding(FOUND_PAGE, service->state == SERVICE_UP || service->state == SERVICE_DOWN))
                judge_state(question, "the page", check,
                                service->state == SERVICE_UP ? CHECK_UP : CHECK_DOWN);
        judge_degraded(question, service, check);
        FOREACH (const PageIncident, incident, data->incidents)
                FOREACH (const PageOutage, outage, incident->outages)
                        if (finding(FOUND_PAGE_RECOVERY, g_str_equal(outage->service, service->id) &&
                                                                         outage->until > 0 &&
                                                                         !outage->unobserved) &&
                                        !has_recovered(question->sim, check->id,
                                                        outage->until / USEC_PER_SEC))
                                sim_fail(question->sim,
                                                "the page of n%d says that %s has recovered, and it has not",
                                                question->node->index, check->id);
}

static void ask_page(const Question *question, const GPtrArray *checks) {
        const Value *value = core_value(question->node->core);
        const PagePresent present = {
                .value = value,
                .now = question->now.realtime,
                .unknown_since = knowledge_of_cluster(&question->now).stale_since,
                .know = know,
                .userdata = &question->now,
        };
        g_autofree char **ids = g_new0(char *, checks->len + 1);
        g_autofree uint64_t *seconds_up = g_new0(uint64_t, checks->len);
        const Page page = { .id = (char *) "page", .name = (char *) "page", .checks = ids };
        _cleanup_(page_builder_freep) PageBuilder *builder = NULL;
        _cleanup_(page_data_freep) PageData *data = NULL;

        for (unsigned i = 0; i < checks->len; i++)
                ids[i] = ((const Check *) checks->pdata[i])->id;
        builder = page_builder_new(&page, &present);
        if (value_history(value))
                set_pasts(question, builder, value_history(value), seconds_up);
        data = page_builder_finish(builder);
        if (data->unknown_since == 0 && is_unwatched(question->sim))
                sim_fail(question->sim, "the page of n%d is current, but no master has been able to commit",
                                question->node->index);
        for (unsigned i = 0; i < data->services->len; i++)
                judge_service(question, data, data->services->pdata[i],
                                value_object(value, RECORD_CHECK, page_builder_check(builder, i)),
                                /* NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): one for each check */
                                seconds_up[i]);
}

static void ask(Sim *sim, const SimNode *node) {
        const Question question = { sim, node,
                { node_consensus(node), core_verdict(node->core), sim_clock(sim, node),
                                sim_time(sim, node) } };
        g_autoptr(GPtrArray) checks = value_in_order(core_value(node->core), RECORD_CHECK);

        ask_status(&question, checks);
        if (checks->len > 0 && sim_chance(sim, PAGE_PERCENT))
                ask_page(&question, checks);
}

/* The longer a run has been calm, the rarer are the questions. */
void outputs_watch(Sim *sim) {
        const usec_t calm_for = sim->faults ? 0 : sim->now - sim->calm_since;

        if (sim->now < sim->oracle->ask_at)
                return;
        sim->oracle->ask_at = sim->now + sim_random(sim, ASK_USEC + (calm_for / 10));
        for (const SimNode *node = sim->nodes; node < sim->nodes + sim->n_nodes; node++)
                if (node_runs(sim, node) && !node->carrying && !node->has_backlog)
                        ask(sim, node);
}
