/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "schedule/schedule.h"

#include <assert.h>

#include "base/hash.h"
#include "base/limits.h"
#include "base/list.h"
#include "cluster/changed-checks.h"
#include "cluster/each-host.h"

#define PAUSE_USEC (5 * USEC_PER_SEC) /* if a probe is that late, the node did not run */
/* A hoster may take steady probes of private addresses for a scan. */
#define TRY_PAUSE_MAX_USEC USEC_PER_HOUR
#define TRY_PAUSE_UNOBSERVED_USEC (2 * USEC_PER_MINUTE) /* while the check has no voter */

/* A probe's slot is an instant determined by check ID, rank and wall clock. The probe is due slightly later,
 * after jitter and rounding to a tick. The next slot is computed from the slot, so delays do not
 * accumulate. */
typedef struct Entry {
        Record *record; /* keeps the check alive */
        const Check *check;
        uint64_t hash; /* of the id: its phase */
        size_t rank;   /* of this node among the voters of the check */
        size_t n_voters;
        usec_t slot;
        usec_t due;
        usec_t last;          /* when it was last handed out, 0: never */
        usec_t try_pause;     /* after the last try; 0: there was none */
        usec_t try_pause_max; /* 0: this node votes */
        bool at_once;         /* the slot is not a regular one: new or changed */
        bool dropped;         /* the last probe was dropped */
        bool repeats;         /* an early probe was asked for since the last probe began */
        usec_t retry_after;   /* the last delay since the last regular slot; 0: none */
        GSequenceIter *place;
} Entry;

struct Schedule {
        uint64_t seed;
        usec_t clock_offset; /* wall clock minus CLOCK_BOOTTIME, modulo 2^64 */
        Value *value;        /* NULL before the first one */
        GPtrArray *entries;  /* by check id */
        GSequence *queue;    /* of the same, by (due, id) */
};

static Entry *entry_free(Entry *entry) {
        if (entry->place)
                g_sequence_remove(entry->place);
        record_unref(entry->record);
        g_free(entry);
        return NULL;
}

static void entry_destroy(gpointer data) {
        (void) entry_free(data);
}

static int compare_due(gconstpointer a, gconstpointer b, gpointer userdata) {
        const Entry *x = a, *y = b;

        if (x->due != y->due)
                return x->due < y->due ? -1 : 1;
        return g_strcmp0(x->check->id, y->check->id);
}

static usec_t tick_up(usec_t usec) {
        return (usec + SCHEDULE_TICK_USEC - 1) / SCHEDULE_TICK_USEC * SCHEDULE_TICK_USEC;
}

/* first regular slot at or after earliest */
static usec_t slot_after(const Schedule *schedule, const Entry *entry, usec_t earliest) {
        usec_t interval = check_interval(entry->check);
        usec_t phase = (entry->hash % interval + entry->rank * (interval / entry->n_voters)) % interval;
        usec_t place = (earliest + schedule->clock_offset) % interval;

        return earliest + (phase + interval - place) % interval;
}

static usec_t jitter(const Schedule *schedule, const Entry *entry, usec_t slot) {
        usec_t span = MIN(check_interval(entry->check) / 20, USEC_PER_SEC);

        return span > 0 ? hash_mix(schedule->seed ^ entry->hash ^ hash_mix(slot)) % span : 0;
}

static void entry_place(Schedule *schedule, Entry *entry) {
        if (entry->place)
                g_sequence_sort_changed(entry->place, compare_due, NULL);
        else
                entry->place = g_sequence_insert_sorted(schedule->queue, entry, compare_due, NULL);
}

static void entry_plan(Schedule *schedule, Entry *entry, usec_t earliest) {
        entry->slot = slot_after(schedule, entry, earliest);
        entry->due = tick_up(entry->slot + jitter(schedule, entry, entry->slot));
        entry->at_once = false;
        entry_place(schedule, entry);
}

/* at `when`, or at its regular slot if that comes first */
static void entry_plan_at_once(Schedule *schedule, Entry *entry, usec_t now_usec, usec_t when) {
        usec_t slot = slot_after(schedule, entry, now_usec);

        if (slot <= when) {
                entry_plan(schedule, entry, now_usec);
                return;
        }
        entry->slot = when;
        entry->due = tick_up(when);
        entry->at_once = true;
        entry_place(schedule, entry);
}

static void entry_plan_retry(Schedule *schedule, Entry *entry, usec_t now_usec) {
        const usec_t interval = check_interval(entry->check);
        const usec_t delay = entry->retry_after * 2 ?: SCHEDULE_RETRY_USEC;
        const usec_t when = now_usec + delay + entry->hash % delay;

        if (interval < SCHEDULE_RETRY_INTERVAL_USEC || delay > interval / 8 || tick_up(when) >= entry->due)
                return;
        entry->retry_after = delay;
        entry_plan_at_once(schedule, entry, now_usec, when);
}

bool schedule_is_worth_early_probe(const Check *check, usec_t pause) {
        return check_interval(check) > pause + pause / 5;
}

static void entry_plan_early(Schedule *schedule, Entry *entry, usec_t now_usec, usec_t when) {
        entry->repeats = true;
        if (tick_up(when) < entry->due)
                entry_plan_at_once(schedule, entry, now_usec + 1, when);
}

static void entry_plan_repeat(Schedule *schedule, Entry *entry, usec_t now_usec, usec_t period) {
        if (schedule_is_worth_early_probe(entry->check, period))
                entry_plan_early(schedule, entry, now_usec,
                                now_usec + period - (now_usec + entry->hash) % period);
}

/* As after a start. Otherwise the state from before the pause would count as observed until the next slot.
 * The check of a node waits, because no node was heard during the pause. */
static void entry_plan_after_pause(Schedule *schedule, Entry *entry, usec_t now_usec, size_t position) {
        const usec_t when = now_usec + position * SCHEDULE_START_SPREAD_USEC;

        if (entry->check->type != CHECK_NODE && tick_up(when) < entry->due)
                entry_plan_at_once(schedule, entry, now_usec + 1, when);
}

/* The slots have moved. If the new slot would leave too long a gap, the next probe keeps its old time. */
static void entry_move(Schedule *schedule, Entry *entry, usec_t now_usec) {
        usec_t interval = check_interval(entry->check);
        usec_t earliest = MAX(now_usec, entry->last + interval / 4);

        if (entry->at_once)
                return;
        if (entry->last > 0 && slot_after(schedule, entry, earliest) > entry->last + interval + interval / 4)
                entry->at_once = true;
        else
                entry_plan(schedule, entry, earliest);
}

static void replan_all(Schedule *schedule, usec_t now_usec) {
        for (size_t i = 0; i < schedule->entries->len; i++)
                entry_move(schedule, g_ptr_array_index(schedule->entries, i), now_usec);
}

Schedule *schedule_new(uint64_t seed) {
        Schedule *schedule = g_new0(Schedule, 1);

        schedule->seed = hash_mix(seed);
        schedule->entries = g_ptr_array_new_with_free_func(entry_destroy);
        schedule->queue = g_sequence_new(NULL);
        return schedule;
}

Schedule *schedule_free(Schedule *schedule) {
        if (!schedule)
                return NULL;

        g_ptr_array_unref(schedule->entries);
        g_sequence_free(schedule->queue);
        (void) value_unref(schedule->value);
        g_free(schedule);
        return NULL;
}

static Entry *entry_new(Record *record) {
        Entry *entry = g_new0(Entry, 1);

        entry->record = record_ref(record);
        entry->check = record->object;
        entry->hash = hash_text(record->id);
        return entry;
}

/* Returns whether the probe must be rescheduled. */
static bool entry_update(Entry *entry, Record *record) {
        const Check *before = entry->check, *after = record->object;
        _cleanup_(record_unrefp) Record *old = entry->record;
        bool changed;

        changed = check_probes_differently(before, after) || check_interval(before) != check_interval(after);
        entry->record = record_ref(record);
        entry->check = after;
        return changed;
}

static int compare_id(const void *entry, const void *check_id) {
        return strcmp(((const Entry *) entry)->record->id, check_id);
}

/* Moves *position on to where the check is or belongs in Schedule.entries. */
static Entry *find_entry(const Schedule *schedule, const char *check_id, guint *position) {
        const GPtrArray *entries = schedule->entries;

        *position = (guint) sorted_seek(entries->pdata, entries->len, *position, compare_id, check_id);
        if (*position == entries->len || compare_id(entries->pdata[*position], check_id) != 0)
                return NULL;
        return entries->pdata[*position];
}

/* No hoster sees the tries of a node at its own host. */
static usec_t longest_try_pause(const Value *value, const Check *check, Voters voters) {
        return voters.n > 0 && !check_is_of_each_host(value, check) ? TRY_PAUSE_MAX_USEC
                                                                    : TRY_PAUSE_UNOBSERVED_USEC;
}

static void merge_checks(Schedule *schedule, const Value *value, const char *node_id, usec_t now_usec) {
        g_autoptr(GPtrArray) ids = changed_checks(schedule->value, value, RECORD_BIT(RECORD_CHECK));
        int rank_among_all = value_voter_rank(value, node_id);
        usec_t start = now_usec;
        guint position = 0;

        FOREACH (const char, id, ids) {
                Record *record = (Record *) value_find(value, RECORD_CHECK, id);
                const Check *check = record ? record->object : NULL;
                const bool is_enabled = check && !check->disabled;
                const bool only_tries = is_enabled && tries_for_vote(value, check, node_id);
                const Voters voters = is_enabled ? check_voters(value, check) : (Voters){};
                const int rank = only_tries ? 0 : voters_rank(voters, rank_among_all);
                const usec_t try_pause_max = only_tries ? longest_try_pause(value, check, voters) : 0;
                const size_t n_voters = only_tries ? 1 : voters.n;
                Entry *entry = find_entry(schedule, id, &position);
                bool is_new, has_moved;

                if (rank < 0) {
                        if (entry)
                                g_ptr_array_remove_index(schedule->entries, position);
                        continue;
                }
                is_new = !entry || (entry->record != record && entry_update(entry, record));
                if (!entry) {
                        entry = entry_new(record);
                        g_ptr_array_insert(schedule->entries, (gint) position, entry);
                }
                is_new = is_new || entry->try_pause_max != try_pause_max;
                has_moved = entry->rank != (size_t) rank || entry->n_voters != n_voters;
                entry->try_pause_max = try_pause_max;
                entry->rank = (size_t) rank;
                entry->n_voters = n_voters;

                if (is_new) {
                        entry->try_pause = 0;
                        entry_plan_at_once(schedule, entry, now_usec, start);
                        start += SCHEDULE_START_SPREAD_USEC;
                } else if (has_moved)
                        entry_move(schedule, entry, now_usec);
        }
}

void schedule_configure(Schedule *schedule, const Value *value, const char *node_id, usec_t now_usec,
                usec_t realtime_usec) {
        assert(schedule);
        assert(value);
        assert(node_id);

        if (schedule->entries->len == 0)
                schedule->clock_offset = realtime_usec - now_usec;
        else
                (void) schedule_set_clock(schedule, now_usec, realtime_usec);
        merge_checks(schedule, value, node_id, now_usec);
        (void) value_unref(schedule->value);
        schedule->value = value_ref((Value *) value);
}

bool schedule_set_clock(Schedule *schedule, usec_t now_usec, usec_t realtime_usec) {
        int64_t moved;

        assert(schedule);

        moved = (int64_t) (realtime_usec - now_usec - schedule->clock_offset);
        if (moved <= (int64_t) SCHEDULE_STEP_USEC && moved >= -(int64_t) SCHEDULE_STEP_USEC)
                return false;

        schedule->clock_offset = realtime_usec - now_usec;
        replan_all(schedule, now_usec);
        return true;
}

void schedule_hasten(Schedule *schedule, const char *check_id, usec_t now_usec) {
        guint position = 0;
        Entry *entry = find_entry(schedule, check_id, &position);
        usec_t when = entry ? MAX(now_usec, entry->last + INTERVAL_MIN_USEC) : 0;

        if (entry && tick_up(when) < entry->due)
                entry_plan_at_once(schedule, entry, when, when);
}

void schedule_retry(Schedule *schedule, const char *check_id, usec_t now_usec) {
        guint position = 0;
        Entry *entry = find_entry(schedule, check_id, &position);

        if (entry)
                entry_plan_retry(schedule, entry, now_usec);
}

void schedule_repeat(Schedule *schedule, const char *check_id, usec_t now_usec, usec_t period) {
        guint position = 0;
        Entry *entry = find_entry(schedule, check_id, &position);

        assert(period > 0);

        if (entry)
                entry_plan_repeat(schedule, entry, now_usec, period);
}

void schedule_probe_in(Schedule *schedule, const char *check_id, usec_t now_usec, usec_t delay) {
        guint position = 0;
        Entry *entry = find_entry(schedule, check_id, &position);

        if (entry)
                entry_plan_early(schedule, entry, now_usec, now_usec + delay);
}

size_t schedule_take_due(Schedule *schedule, usec_t now_usec, GArray *probes) {
        const bool was_paused = usec_sub(now_usec, schedule_next_deadline(schedule)) >= PAUSE_USEC;
        size_t n_dropped = 0;

        assert(schedule);
        assert(probes);

        for (;;) {
                GSequenceIter *first = g_sequence_get_begin_iter(schedule->queue);
                Entry *entry = g_sequence_iter_is_end(first) ? NULL : g_sequence_get(first);
                usec_t gap;

                if (!entry || entry->due > now_usec)
                        return n_dropped;

                if (!entry->at_once)
                        entry->retry_after = 0;
                gap = check_interval(entry->check) / 4;
                entry->dropped = !entry->dropped && now_usec - entry->due > MIN(USEC_PER_SEC, gap);
                if (entry->dropped) {
                        n_dropped++;
                        entry_plan(schedule, entry, now_usec + 1);
                        entry_plan_retry(schedule, entry, now_usec);
                        if (entry->repeats)
                                entry_plan_repeat(schedule, entry, now_usec, SCHEDULE_REPEAT_USEC);
                        if (was_paused)
                                entry_plan_after_pause(schedule, entry, now_usec, n_dropped);
                        continue;
                }

                g_array_append_val(probes, ((DueProbe){ .check = entry->check, .due_usec = entry->due }));
                entry->repeats = false;
                entry->last = now_usec;
                if (entry->try_pause_max > 0) {
                        entry->try_pause = MIN(MAX(2 * entry->try_pause, gap), entry->try_pause_max);
                        gap = MAX(gap, entry->try_pause);
                }
                entry_plan(schedule, entry, MAX(entry->slot + 1, now_usec + gap));
        }
}

usec_t schedule_next_deadline(const Schedule *schedule) {
        GSequenceIter *first;

        assert(schedule);

        first = g_sequence_get_begin_iter(schedule->queue);
        return g_sequence_iter_is_end(first) ? USEC_INFINITY : ((const Entry *) g_sequence_get(first))->due;
}
