/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What an on-call service shows, judged by the requests that it has accepted. It keeps the text of an
 * incident's first trigger, and a trigger for a resolved key opens that incident again.
 *
 * - A shared incident names all its checks.
 * - It is not resolved while one of them is down without another open incident.
 * - Its key is resolved after its last trigger, and does not stay open without a reason.
 * - All requests about its key have the same tags.
 * - Only an upgraded cluster sends such a key. */

#include <json-glib/json-glib.h>
#include <string.h>

#include "model/level.h"
#include "oracle.h"
#include "wording/request.h"

#define SHARED_PREFIX "shared-"

/* An incident of the service. */
typedef struct Ring {
        char *alert_id, *key;
        char *tags;       /* of the first request about a shared key; NULL: there was none */
        unsigned n_calls; /* how often it was opened */
        GPtrArray *items; /* of NoticeItem: the events that its text names */
        const Made *opened_by;
        bool is_open;
        bool may_stay_open; /* its resolution was refused, or its alert was disabled */
} Ring;

void ring_free(void *data) {
        Ring *ring = data;

        g_free(ring->alert_id);
        g_free(ring->key);
        g_free(ring->tags);
        g_ptr_array_unref(ring->items);
        g_free(ring);
}

static bool is_shared(const Ring *ring) {
        return g_str_has_prefix(ring->key, SHARED_PREFIX);
}

static Ring *ring_of(Sim *sim, const char *alert_id, const char *key) {
        Ring *new;

        FOREACH (Ring, ring, sim->oracle->rings)
                if (g_str_equal(ring->key, key) && g_str_equal(ring->alert_id, alert_id))
                        return ring;
        new = g_new(Ring, 1);
        *new = (Ring){ g_strdup(alert_id), g_strdup(key),
                .items = g_ptr_array_new_with_free_func(notice_item_free_item) };
        g_ptr_array_add(sim->oracle->rings, new);
        return new;
}

/* Another open incident of that alert which names the item's trouble, or NULL. */
static const Ring *find_other(const Sim *sim, const Ring *ring, const NoticeItem *item) {
        FOREACH (const Ring, other, sim->oracle->rings) {
                if (other == ring || !other->is_open || !g_str_equal(other->alert_id, ring->alert_id) ||
                                other->opened_by->position < ring->opened_by->position)
                        continue;
                FOREACH (const NoticeItem, named, other->items)
                        if (g_str_equal(named->incident, item->incident))
                                return other;
        }
        return NULL;
}

/* ---- requests ---- */

char *pager_request(const Alert *alert, const char *recipient, const Message *message) {
        _cleanup_(http_request_freep) HttpRequest *request = NULL;
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;

        if (!alert_is_pager(alert) || http_request_new(alert, recipient, message, &request, &fault) < 0)
                return NULL;
        return request ? g_strdup(request->body) : NULL;
}

/* "check 1" must not be found in "check 12". */
static bool names(const char *text, const char *name) {
        for (const char *at = text; (at = strstr(at, name)); at++)
                if (!g_ascii_isalnum(at[strlen(name)]))
                        return true;
        return false;
}

static void trigger(Sim *sim, Ring *ring, const SimAttempt *attempt, const char *text) {
        if (ring->is_open)
                return;
        if (is_shared(ring) && ring->opened_by && !attempt->is_orphan)
                sim_fail(sim, "%s opens %s again", attempt->name, ring->key);
        ring->is_open = true;
        ring->n_calls++;
        ring->may_stay_open |= is_shared(ring) && ring->opened_by;
        ring->opened_by = g_hash_table_lookup(sim->oracle->made, attempt->notice_id);
        g_ptr_array_set_size(ring->items, 0);
        FOREACH (const NoticeItem, item, attempt->notice->items) {
                if (!attempt->has_template && !names(text, item->transition->check->name))
                        sim_fail(sim, "%s does not name %s", attempt->name, item->transition->check->name);
                g_ptr_array_add(ring->items, notice_item_copy(item));
        }
        (void) finding(FOUND_SHARED_KEY, is_shared(ring));
}

/* After any recovery, the rules decide when the check rings again: oracle-rules.c. */
static bool is_still_down(const Sim *sim, const NoticeItem *item) {
        const Incident *incident = value_object(sim->oracle->newest, RECORD_INCIDENT, item->incident);

        if (!incident || incident->phase != INCIDENT_OPEN)
                return false;
        if (incident->kind != INCIDENT_OUTAGE)
                return incident->since == item->since;
        return incident->transition->number == item->transition->number;
}

static void resolve(Sim *sim, Ring *ring, const SimAttempt *attempt) {
        if (!ring->is_open)
                return;
        ring->is_open = false;
        if (!finding(FOUND_SHARED_END, is_shared(ring)))
                return;
        sim->count.moved += finding(FOUND_MOVED, notice_first(attempt->notice)->event == NOTICE_MOVED);
        FOREACH (const NoticeItem, item, ring->items)
                if (is_still_down(sim, item) && !finding(FOUND_OTHER_INCIDENT, find_other(sim, ring, item)))
                        sim_fail(sim, "%s is resolved, and %s has no other incident", ring->key,
                                        item->incident);
}

/* A cluster of the last release keeps no tags. */
static void follow_tags(Sim *sim, Ring *ring, const SimAttempt *attempt, const char *tags) {
        if (!is_shared(ring) || sim->is_upgraded)
                return;
        if (!finding(FOUND_SHARED_TAGS, ring->tags))
                ring->tags = g_strdup(tags);
        else if (!g_str_equal(ring->tags, tags))
                sim_fail(sim, "%s has the tags \"%s\", and %s had \"%s\"", attempt->name, tags, ring->key,
                                ring->tags);
}

/* A single check is named in the title. The text has its name only in a command, which a link replaces. */
static const char *naming_text(JsonObject *request, const SimAttempt *attempt) {
        const bool is_single = attempt->notice->items->len == 1;

        return json_object_get_string_member(request, is_single ? "entity_display_name" : "state_message");
}

void pagers_accept(Sim *sim, const SimNode *node, const SimAttempt *attempt) {
        g_autoptr(JsonNode) root = NULL;
        JsonObject *request;
        const char *type;
        Ring *ring;

        /* Tests are not committed. */
        if (!attempt->request || !g_hash_table_contains(sim->oracle->made, attempt->notice_id))
                return;
        root = json_from_string(attempt->request, /* error= */ NULL);
        request = json_node_get_object(root);
        type = json_object_get_string_member(request, "message_type");
        ring = ring_of(sim, attempt->alert_id, json_object_get_string_member(request, "entity_id"));
        sim_say(sim, NULL, "the service of %s gets %s for %s", ring->alert_id, type, ring->key);
        follow_tags(sim, ring, attempt, json_object_get_string_member_with_default(request, "tags", ""));

        if (g_str_equal(type, "RECOVERY"))
                resolve(sim, ring, attempt);
        else if (g_str_equal(type, "ACKNOWLEDGEMENT"))
                (void) finding(FOUND_SHARED_ACK, is_shared(ring));
        else
                trigger(sim, ring, attempt, naming_text(request, attempt));
}

unsigned pagers_count(const Sim *sim, const char *alert_id, bool only_open) {
        unsigned n = 0;

        FOREACH (const Ring, ring, sim->oracle->rings)
                if (g_str_equal(ring->alert_id, alert_id))
                        n += only_open ? ring->is_open : ring->n_calls;
        return n;
}

/* ---- what stays open ---- */

void pagers_fail(Sim *sim, const Notice *notice) {
        const NoticeItem *item = notice_first(notice);

        if (item->shared && inboxes_is_end(item->event))
                ring_of(sim, notice->alert_id, item->shared)->may_stay_open = true;
}

/* A request that is under way still arrives. */
static bool may_have_left(const Value *before, const Value *after, const char *alert_id) {
        const Alert *alert = value_object(after, RECORD_ALERT, alert_id);

        return !alert || alert->disabled || oracle_may_have_left(before, after, alert_id, RECIPIENT_WEBHOOK);
}

void pagers_expect(Sim *sim, const char *alert_id, const char *key) {
        (void) ring_of(sim, alert_id, key);
}

void pagers_follow(Sim *sim, const Value *before, const Value *after) {
        FOREACH (Ring, ring, sim->oracle->rings)
                ring->may_stay_open |= may_have_left(before, after, ring->alert_id);
}

/* The cluster cannot know that the service has a new incident, if that counts as refused. */
static bool is_needed_for(const Sim *sim, const Ring *ring, const NoticeItem *item) {
        const Value *value = sim->oracle->newest;
        const Ring *other = find_other(sim, ring, item);

        return inboxes_is_still_true(sim, value_object(value, RECORD_ALERT, ring->alert_id), item) &&
               (!other || other->opened_by->is_refused);
}

/* A warning waits for the end of an outage that has overtaken it. */
static bool has_pending_request(const Value *value, const Ring *ring) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                if (notice_is_owed(notice) && g_str_equal(notice->alert_id, ring->alert_id) &&
                                incident_kind_of_item(notice_first(notice)) ==
                                                incident_kind_of_item(ring->items->pdata[0]))
                        return true;
        }
        return false;
}

static bool is_needed(const Sim *sim, const Ring *ring) {
        FOREACH (const NoticeItem, item, sharing_opening(sim, ring->key)->items)
                if (is_needed_for(sim, ring, item))
                        return true;
        return has_pending_request(sim->oracle->newest, ring);
}

char *pagers_why_not_resolved(const Sim *sim) {
        FOREACH (const Ring, ring, sim->oracle->rings)
                if (is_shared(ring) && ring->is_open && !ring->may_stay_open && !is_needed(sim, ring))
                        return g_strdup_printf("%s of %s stays open", ring->key, ring->alert_id);
        return NULL;
}
