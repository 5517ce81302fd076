/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules of shared incidents, a second time: when a key may be opened and acknowledged, and when its
 * checks may and must move to a new incident. Which checks have a key is read from the Incident records.
 * oracle-pagers.c judges the result without them. */

#include "model/item-note.h"
#include "oracle.h"

typedef struct SharedKey {
        Notice *opening;
        usec_t left_at;   /* when a check last left it, by a right wall clock; 0: none has */
        bool has_settled; /* there was enough time between two of them */
} SharedKey;

void shared_key_free(void *data) {
        SharedKey *key = data;

        (void) notice_free(key->opening);
        g_free(key);
}

const Notice *sharing_opening(const Sim *sim, const char *key) {
        return ((const SharedKey *) g_hash_table_lookup(sim->oracle->keys, key))->opening;
}

static const IncidentAlert *find_entry(const Value *value, const char *incident_id, const char *alert_id) {
        const Incident *incident = value_object(value, RECORD_INCIDENT, incident_id);

        return incident ? incident_find_alert(incident, alert_id) : NULL;
}

const char *sharing_key(const Value *value, const char *incident_id, const char *alert_id) {
        const IncidentAlert *sent = find_entry(value, incident_id, alert_id);

        return sent ? sent->shared : NULL;
}

/* NULL also if an edit has dropped its opening in the commit that made it. */
static SharedKey *find_key(const Sim *sim, const char *key) {
        return key ? g_hash_table_lookup(sim->oracle->keys, key) : NULL;
}

static usec_t settling(const Sim *sim) {
        return sim->rules.calm / 2;
}

static bool is_unacknowledged(const Incident *incident) {
        return incident->phase == INCIDENT_OPEN && incident_acknowledged_until(incident) == 0;
}

/* ---- questions of the other oracles ---- */

bool sharing_may_move(const Sim *sim, const Moment *at, const char *incident_id, const char *alert_id) {
        const SharedKey *key = find_key(sim, sharing_key(at->value, incident_id, alert_id));
        const Incident *incident = value_object(at->value, RECORD_INCIDENT, incident_id);

        if (!key || key->left_at == 0 || incident_acknowledged_until(incident) > at->now + at->ahead)
                return false;
        return key->has_settled || !moment_is_within(at, key->left_at, settling(sim));
}

bool sharing_must_move(const Sim *sim, const Moment *at, const char *incident_id, const char *alert_id) {
        const IncidentAlert *sent = find_entry(at->value, incident_id, alert_id);
        const SharedKey *key = sent ? find_key(sim, sent->shared) : NULL;

        return key && key->left_at > 0 && at->now > key->left_at + settling(sim) + sim->skew &&
               !sent->moved_from && is_unacknowledged(value_object(at->value, RECORD_INCIDENT, incident_id));
}

bool sharing_has_unacknowledged(const Value *value, const char *incident_id, const char *alert_id) {
        const char *key = sharing_key(value, incident_id, alert_id);
        size_t n;
        Record *const *records = value_slice(value, RECORD_INCIDENT, &n);

        for (size_t i = 0; key && i < n; i++)
                if (g_strcmp0(sharing_key(value, records[i]->id, alert_id), key) == 0 &&
                                is_unacknowledged(records[i]->object))
                        return true;
        return false;
}

const char *sharing_objection(const Sim *sim, const Moment *at, const Alert *alert, const NoticeItem *item) {
        const IncidentAlert *sent = find_entry(at->value, item->incident, alert->id);
        const char *key = sent ? sent->shared : NULL;

        if (item->event == NOTICE_MOVED)
                return sent && g_strcmp0(sent->moved_from, item->shared) == 0 ? NULL : "it has not moved";
        if (item->event == NOTICE_ACKNOWLEDGED &&
                        sharing_has_unacknowledged(at->value, item->incident, alert->id))
                return "another check of that incident is not acknowledged";
        if (g_strcmp0(item->shared, key) == 0)
                return NULL;

        if (!notice_event_begins(item->event))
                return "the service knows the incident by another key";
        if (alert_is_pager(alert) && item_note_has(item, NOTED_FURTHER_FAILURE))
                return item->shared && !find_key(sim, item->shared) ? NULL : "it needs a new key to call";
        if (item->shared && (!alert_is_pager(alert) || alert->separate))
                return "the alert shares no incidents";
        if (find_key(sim, item->shared))
                return "it joins an incident that exists";
        if (key && !sent->repeat && !sharing_may_move(sim, at, item->incident, alert->id))
                return "the others have not left its incident for long enough";
        return NULL;
}

/* ---- commits ---- */

static bool has_same_tags(const NoticeItem *a, const NoticeItem *b) {
        char **x = a->transition->check->tags, **y = b->transition->check->tags;

        for (char **tag = x; tag && *tag; tag++)
                if (!strv_has(y, *tag))
                        return false;
        return (x ? g_strv_length(x) : 0) == (y ? g_strv_length(y) : 0);
}

/* No play has more than ten sets of tags. */
static void require_same_tags(Sim *sim, const Notice *opening) {
        FOREACH (const NoticeItem, item, opening->items)
                if (notice_event_begins(item->event) && !has_same_tags(item, notice_first(opening)))
                        sim_fail(sim, "checks with different tags share %s", item->shared);
}

void sharing_note(Sim *sim, const Notice *notice) {
        const char *name = notice_first(notice)->shared;
        SharedKey *key;

        if (!name || find_key(sim, name) || g_str_equal(name, notice_first(notice)->incident))
                return;
        if (!notice_first(notice)->thread) /* otherwise an edit may have dropped the real opening */
                require_same_tags(sim, notice);
        key = g_new0(SharedKey, 1);
        key->opening = notice_copy(notice);
        (void) g_hash_table_insert(sim->oracle->keys, g_strdup(name), key);
        pagers_expect(sim, notice->alert_id, name);
        sim->count.shared++;
}

static void note_departure(Sim *sim, SharedKey *key) {
        const usec_t now = WALL_USEC + sim->now;

        key->has_settled |= key->left_at > 0 && now + sim->skew >= key->left_at + settling(sim);
        key->left_at = now;
}

static bool has_new_end(
                const Value *before, const Value *after, const char *incident_id, const char *alert_id) {
        size_t n;
        Record *const *records = value_slice(after, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                if (value_find(before, RECORD_NOTICE, notice->id) ||
                                !g_str_equal(notice->alert_id, alert_id))
                        continue;
                FOREACH (const NoticeItem, item, notice->items)
                        if (g_str_equal(item->incident, incident_id) && item->event != NOTICE_MOVED &&
                                        inboxes_is_end(item->event))
                                return true;
        }
        return false;
}

static void follow_entry(Sim *sim, const Value *before, const Value *after, const Incident *incident,
                const IncidentAlert *old) {
        const IncidentAlert *entry = find_entry(after, incident->id, old->alert_id);
        SharedKey *key = find_key(sim, old->shared);

        if (!old->shared || (entry && g_strcmp0(entry->shared, old->shared) == 0))
                return;
        if (key)
                note_departure(sim, key);
        if (entry && entry->knows)
                (void) finding(FOUND_MOVE, !old->repeat);
        else if (value_find(after, RECORD_ALERT, old->alert_id) &&
                        !has_new_end(before, after, incident->id, old->alert_id))
                notices_leave_silently(sim, incident, old->alert_id);
}

void sharing_follow(Sim *sim, const Value *before, const Value *after) {
        size_t n;
        Record *const *records = value_slice(before, RECORD_INCIDENT, &n);

        for (size_t i = 0; sim->has_pagers && i < n; i++) {
                const Incident *incident = records[i]->object;

                FOREACH (const IncidentAlert, old, incident->alerts)
                        follow_entry(sim, before, after, incident, old);
        }
}
