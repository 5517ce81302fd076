/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/shared.h"

#include "base/limits.h"

/* ---- members ---- */

static SharedMembers *get_members(GHashTable *table, const char *key) {
        SharedMembers *members = g_hash_table_lookup(table, key);

        if (members)
                return members;
        members = g_new(SharedMembers, 1);
        *members = (SharedMembers){ .size = UINT64_MAX };
        (void) g_hash_table_insert(table, g_strdup(key), members);
        return members;
}

static bool is_unacknowledged(const Incident *incident) {
        return incident->phase == INCIDENT_OPEN && incident_acknowledged_until(incident) == 0;
}

static void add_member(SharedMembers *members, const Incident *incident, const IncidentAlert *sent) {
        members->n++;
        members->n_unacknowledged += is_unacknowledged(incident);
        members->size = MIN(members->size, sent->shared_size);
        members->left = MAX(members->left, sent->shared_left);
}

GHashTable *shared_members_new(const Value *value, const Draft *draft) {
        GHashTable *table = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        size_t n;
        Record *const *records = value_slice(value, RECORD_INCIDENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Incident *incident = draft ? draft_get(draft, records[i]) : records[i]->object;

                FOREACH (const IncidentAlert, sent, incident->alerts) {
                        if (sent->shared)
                                add_member(get_members(table, sent->shared), incident, sent);
                        /* Other alerts have the incident's own ID too, and other checks do not. */
                        if (sent->moved_from && !g_str_equal(sent->moved_from, incident->id))
                                get_members(table, sent->moved_from)->n_moving++;
                }
        }
        return table;
}

void shared_leave(IncidentAlert *sent) {
        if (!sent->shared)
                return;
        g_clear_pointer(&sent->shared, g_free);
        sent->shared_size = sent->shared_left = 0;
        sent->moves = sent->ack_begun = false;
}

bool shared_holds_acknowledgement(GHashTable *members, const Incident *incident, const IncidentAlert *sent) {
        const SharedMembers *of_key = sent->shared ? g_hash_table_lookup(members, sent->shared) : NULL;

        /* Its own acknowledgement may have ended while it waited for the others. */
        return of_key && (of_key->n_unacknowledged > 0 || incident->ack_until == 0);
}

/* ---- moving ---- */

static IncidentAlert *edit_entry(Draft *draft, const Record *record, const IncidentAlert *sent) {
        return incident_find_alert(draft_edit(draft, record), sent->alert_id);
}

/* It is enough that one check notes a departure. If that check leaves too, the next one notes it again. */
static void follow_member(Holds *holds, SharedMembers *members, const Record *record,
                const IncidentAlert *sent, Draft *draft) {
        const usec_t settling = holds->timing->calm / 2;

        if (members->n < members->size) {
                IncidentAlert *entry = edit_entry(draft, record, sent);

                entry->shared_size = members->size = members->n;
                entry->shared_left = members->left = holds->now;
        }
        if (members->left > 0 && !sent->moves && !holds_wait_out(holds, members->left, settling))
                edit_entry(draft, record, sent)->moves = true;
}

void shared_follow(Holds *holds, GHashTable *members, Draft *draft) {
        size_t n;
        Record *const *records = value_slice(holds->value, RECORD_INCIDENT, &n);

        if (g_hash_table_size(members) == 0)
                return;
        for (size_t i = 0; i < n && draft_length(draft) < TRANSITION_OPS_MAX; i++) {
                const Incident *incident = draft_get(draft, records[i]);

                FOREACH (const IncidentAlert, sent, incident->alerts)
                        if (sent->shared)
                                follow_member(holds, g_hash_table_lookup(members, sent->shared), records[i],
                                                sent, draft);
        }
}

bool shared_must_move(const Incident *incident, const IncidentAlert *sent) {
        return sent && sent->moves && !sent->moved_from && is_unacknowledged(incident);
}

/* A notification is deleted once all its recipients have it. */
static bool has_arrived(const Notice *notice) {
        if (!notice)
                return true;
        FOREACH (const Recipient, recipient, notice->recipients)
                if (recipient->state != DELIVERY_DELIVERED)
                        return false;
        return true;
}

bool shared_has_moved(const Value *value, const Alert *alert, const IncidentAlert *sent) {
        if (!sent || !sent->moved_from || alert->disabled)
                return false;
        if (!sent->knows) /* the outage has ended meanwhile */
                return true;
        return !sent->repeat && has_arrived(value_object(value, RECORD_NOTICE, sent->moved_by));
}

bool shared_awaits_moved(const Value *value, const Incident *incident) {
        FOREACH (const IncidentAlert, sent, incident->alerts) {
                const Alert *alert =
                                sent->moved_from ? value_object(value, RECORD_ALERT, sent->alert_id) : NULL;

                if (alert && !alert->disabled)
                        return true;
        }
        return false;
}
