/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/snapshot.h"

#include <assert.h>

#include "alerts/hours.h"
#include "cluster/tag-index.h"
#include "model/alert-index.h"

struct Snapshot {
        Manager *manager;
        Value *value;                       /* a reference, so that an equal pointer is the same value */
        GPtrArray *lists[_RECORD_KIND_MAX]; /* by kind; NULL: not made yet */
        GHashTable *alert_states;           /* ID -> AlertState; NULL until needed */
        AlertIndex *alert_index;            /* likewise */
        Hours *hours;                       /* likewise */
        TagIndex *tags;                     /* likewise; it outlives the value */
};

static void snapshot_clear(Snapshot *s) {
        s->alert_index = alert_index_free(s->alert_index);
        s->hours = hours_free(s->hours);
        for (size_t i = 0; i < G_N_ELEMENTS(s->lists); i++)
                g_clear_pointer(&s->lists[i], g_ptr_array_unref);
        g_clear_pointer(&s->alert_states, g_hash_table_unref);
        s->value = value_unref(s->value);
}

Snapshot *snapshot_new(Manager *manager) {
        Snapshot *s = g_new0(Snapshot, 1);

        s->manager = manager;
        return s;
}

Snapshot *snapshot_free(Snapshot *snapshot) {
        if (!snapshot)
                return NULL;

        snapshot_clear(snapshot);
        (void) tag_index_free(snapshot->tags);
        g_free(snapshot);
        return NULL;
}

void snapshot_drop_outdated(Snapshot *snapshot) {
        assert(snapshot);

        if (snapshot->value != manager_value(snapshot->manager))
                snapshot_clear(snapshot);
        if (snapshot->tags)
                tag_index_follow(snapshot->tags, manager_value(snapshot->manager));
}

const Value *snapshot_value(Snapshot *snapshot) {
        snapshot_drop_outdated(snapshot);
        if (!snapshot->value)
                snapshot->value = value_ref((Value *) manager_value(snapshot->manager));
        return snapshot->value;
}

const GPtrArray *snapshot_list(Snapshot *snapshot, RecordKind kind) {
        const Value *value = snapshot_value(snapshot); /* may clear the list */

        if (!snapshot->lists[kind])
                snapshot->lists[kind] = value_in_order(value, kind);
        return snapshot->lists[kind];
}

GPtrArray *snapshot_alerts_of(Snapshot *snapshot, const Check *check) {
        const GPtrArray *alerts = snapshot_list(snapshot, RECORD_ALERT); /* may clear the index */

        if (!snapshot->alert_index)
                snapshot->alert_index = alert_index_new(alerts);
        return alert_index_find(snapshot->alert_index, check);
}

GPtrArray *snapshot_periods_of(Snapshot *snapshot, const Alert *alert) {
        (void) snapshot_value(snapshot); /* may clear the hours, and keeps the alert alive */

        snapshot->hours = snapshot->hours ?: hours_new();
        return hours_list_periods(snapshot->hours, alert, manager_time(snapshot->manager));
}

Record *const *snapshot_tagged(Snapshot *snapshot, const char *tag, size_t *ret_n) {
        snapshot->tags = snapshot->tags ?: tag_index_new();
        snapshot_drop_outdated(snapshot);
        return tag_index_find(snapshot->tags, tag, ret_n);
}

/* One pass for all alerts, because there can be thousands of alerts and notifications. */
static GHashTable *collect_alert_states(const Value *value) {
        GHashTable *states = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_free);
        Record *const *notices;
        size_t n;

        notices = value_slice(value, RECORD_NOTICE, &n);
        for (size_t i = 0; i < n; i++) {
                const Notice *notice = notices[i]->object;
                const Alert *alert = value_object(value, RECORD_ALERT, notice->alert_id ?: "");
                AlertState *state;

                if (!alert)
                        continue;
                state = g_hash_table_lookup(states, alert->id);
                if (!state) {
                        state = g_new0(AlertState, 1);
                        g_hash_table_insert(states, alert->id, state);
                }
                state->pending += notice_is_owed(notice);
                alert_failure_add(&state->failure, value, alert, notice);
        }
        return states;
}

const AlertState *snapshot_alert_state(Snapshot *snapshot, const char *alert_id) {
        static const AlertState none = {};
        const Value *value = snapshot_value(snapshot); /* may clear the table */

        if (!snapshot->alert_states)
                snapshot->alert_states = collect_alert_states(value);
        return g_hash_table_lookup(snapshot->alert_states, alert_id) ?: &none;
}
