/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/shared-requests.h"

#include <string.h>

#include "alerts/kept-tags.h"
#include "alerts/shared.h"
#include "base/limits.h"
#include "delivery/notices.h"
#include "wording/texts.h"
#include "wording/wording.h"

#define KEY_DIGITS 16

struct SharedRequests {
        const Value *value;
        const Alert *alert;
        Draft *draft;
        notice_maker_t make;
        void *userdata;
        GPtrArray *list; /* of SharedRequest */
};

static void shared_request_free(void *data) {
        SharedRequest *request = data;

        g_free(request->key);
        (void) notice_free(request->notice);
        g_free(request);
}

SharedRequests *shared_requests_new(
                const Value *value, const Alert *alert, Draft *draft, notice_maker_t make, void *userdata) {
        SharedRequests *requests = g_new(SharedRequests, 1);

        *requests = (SharedRequests){ value, alert, draft, make, userdata,
                g_ptr_array_new_with_free_func(shared_request_free) };
        return requests;
}

SharedRequests *shared_requests_free(SharedRequests *requests) {
        if (requests)
                g_ptr_array_unref(requests->list);
        g_free(requests);
        return NULL;
}

/* ---- adding events ---- */

static char *make_key(const Notice *notice) {
        g_autofree char *hash = g_compute_checksum_for_string(G_CHECKSUM_SHA256, notice->id, -1);

        return g_strdup_printf("shared-%.*s", KEY_DIGITS, hash);
}

/* key: NULL opens an incident. */
static SharedRequest *add_request(SharedRequests *requests, const Due *due, const char *key) {
        SharedRequest *request = g_new(SharedRequest, 1);

        *request = (SharedRequest){
                .notice = requests->make(due->record, requests->userdata),
                .opens = !key,
                .first = *due,
        };
        request->key = key ? g_strdup(key) : make_key(request->notice);
        g_ptr_array_add(requests->list, request);
        return request;
}

static IncidentKind kind_of(const Due *due) {
        return ((const Incident *) due->record->object)->kind;
}

/* The text of an incident must have room for the names of all its checks. */
static SharedRequest *find_opening(SharedRequests *requests, const Due *due) {
        const size_t n_bytes = strlen(due->check->name ?: "") + strlen(", ");
        SharedRequest *found = NULL;

        FOREACH (SharedRequest, request, requests->list)
                if (request->first.opens == OPENS_SHARED && request->first.group == due->group &&
                                kind_of(&request->first) == kind_of(due))
                        found = request;
        if (!found || found->n_bytes + n_bytes > SHARED_NAMES_MAX_BYTES)
                found = add_request(requests, due, /* key= */ NULL);
        found->n_bytes += n_bytes;
        return found;
}

static SharedRequest *find_update(
                SharedRequests *requests, const Due *due, const char *key, const char *tags) {
        SharedRequest *added;

        FOREACH (SharedRequest, request, requests->list)
                if (g_str_equal(request->key, key) && wordings[request->first.event].event_class ==
                                                                      wordings[due->event].event_class)
                        return request;
        added = add_request(requests, due, key);
        added->notice->tags = g_strdup(tags);
        return added;
}

/* The service would take the incident's own ID for an update, or a MOVED that is still due would end it. */
static bool needs_new_key(const Due *due) {
        return due->is_further || (due->sent && g_strcmp0(due->sent->moved_from, due->record->id) == 0);
}

SharedRequest *shared_requests_find(SharedRequests *requests, const Due *due) {
        const IncidentAlert *sent;

        if (due->opens == OPENS_SHARED)
                return find_opening(requests, due);
        if (due->opens == OPENS_OWN && needs_new_key(due))
                return add_request(requests, due, /* key= */ NULL);
        if (due->opens == OPENS_OWN || due->event == NOTICE_UP)
                return NULL;
        sent = incident_find_alert(draft_get(requests->draft, due->record), requests->alert->id);
        if (!sent)
                return NULL;
        if (due->event == NOTICE_MOVED)
                return find_update(requests, due, sent->moved_from, sent->moved_tags);
        return sent->shared ? find_update(requests, due, sent->shared, sent->tags) : NULL;
}

static void set_text(char **member, const char *text) {
        g_free(*member);
        *member = g_strdup(text);
}

void shared_note_sent(IncidentAlert *sent, const Due *due, const char *key, const Notice *notice) {
        if (due->event == NOTICE_MOVED) {
                set_text(&sent->moved_from, NULL);
                set_text(&sent->moved_tags, NULL);
                set_text(&sent->moved_by, NULL);
                return;
        }
        if (due->opens != OPENS_NOTHING) {
                if (sent->shared || due->is_further) {
                        set_text(&sent->moved_from, sent->shared ?: due->record->id);
                        set_text(&sent->moved_tags, sent->tags);
                }
                set_text(&sent->tags, NULL); /* until kept_tags_open() */
                shared_leave(sent);
                set_text(&sent->shared, key);
        }
        if (sent->moved_from && notice_event_begins(due->event))
                set_text(&sent->moved_by, notice->id);
        if (!sent->knows) {
                shared_leave(sent);
                set_text(&sent->tags, NULL);
        }
}

/* ---- finishing ---- */

static bool is_end(const SharedRequest *request) {
        return wordings[request->first.event].event_class == CLASS_RECOVERED;
}

static void note_size(SharedRequests *requests, const Notice *opening) {
        FOREACH (const NoticeItem, item, opening->items) {
                const Record *record = value_find(requests->value, RECORD_INCIDENT, item->incident);

                gather_entry(requests->draft, record, requests->alert)->shared_size = opening->items->len;
        }
}

/* An end gets a new notification, so that it follows all others of this change. A trigger that arrived after
 * it would open the incident again, for good. */
static Notice *take_end(SharedRequests *requests, SharedRequest *request) {
        Notice *end = requests->make(request->first.record, requests->userdata);

        g_ptr_array_extend_and_steal(end->items, TAKE_PTR(request->notice->items));
        end->tags = TAKE_PTR(request->notice->tags);
        return end;
}

void shared_requests_finish(SharedRequests *requests, Delta *delta) {
        g_autoptr(GHashTable) members = NULL;

        FOREACH (SharedRequest, request, requests->list) {
                if (request->opens) {
                        note_size(requests, request->notice);
                        kept_tags_open(requests->value, requests->alert, request->notice,
                                        request->first.lead, requests->draft);
                }
                if (!is_end(request)) {
                        notices_put_new(requests->value, delta, requests->alert, TAKE_PTR(request->notice));
                        continue;
                }
                members = members ?: shared_members_new(requests->value, requests->draft);
                if (!g_hash_table_contains(members, request->key))
                        notices_put_new(requests->value, delta, requests->alert,
                                        take_end(requests, request));
        }
}
