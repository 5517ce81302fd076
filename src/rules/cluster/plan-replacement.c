/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Passes what referred to a removed node on to the next node of the same name. The configuration cannot
 * refer to a check that does not exist, so a Replacement holds these references in between. */

#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "cluster/dependencies.h"
#include "cluster/plan.h"
#include "config/node-advice.h"
#include "config/validate.h"
#include "model/node-check.h"
#include "model/replacement.h"

static void append(char ***list, const char *text) {
        unsigned n = *list ? g_strv_length(*list) : 0;

        *list = g_renew(char *, *list, n + 2);
        (*list)[n] = g_strdup(text);
        (*list)[n + 1] = NULL;
}

/* Rewrites each reference as the ID or the name of its object, and drops it if there is no such object. */
static void resolve(const Value *value, unsigned kind, char ***references, bool as_id) {
        const DocumentList *list = &document_lists[kind];
        g_auto(GStrv) old = TAKE_PTR(*references);

        for (char **p = old; p && *p; p++) {
                const void *object = value_listed(value, list, *p);

                if (object)
                        append(references, as_id ? document_list_id(list, object)
                                                 : document_list_label(list, object));
        }
}

static void resolve_edits(const Value *value, Check *check, bool as_id) {
        resolve(value, DOCUMENT_CHECKS, &check->depends_on, as_id);
        resolve(value, DOCUMENT_ALERTS, &check->alert_ids, as_id);
        resolve(value, DOCUMENT_ALERTS, &check->suppress_alert_ids, as_id);
}

static bool names(char *const *references, const Check *check) {
        return strv_has(references, check->id) || strv_has(references, check->name);
}

static bool is_expired(const Plan *plan, const Replacement *replacement) {
        return plan->change->asked_at > usec_add(replacement->removed_at, REPLACEMENT_KEPT_USEC);
}

/* ---- a node is removed ---- */

static void keep_dependents(const Value *value, const Check *own, Replacement *replacement) {
        g_autoptr(GPtrArray) checks = value_in_order(value, RECORD_CHECK);
        g_autoptr(GStrvBuilder) dependents = g_strv_builder_new(), direct = g_strv_builder_new();

        FOREACH (const Check, check, checks) {
                bool is_direct = false;

                if (!names(check->depends_on, own))
                        continue;
                for (char **p = check->depends_on; *p; p++) {
                        const Check *other = dependencies_find(value, *p);

                        is_direct = is_direct || (other && names(own->depends_on, other));
                }
                g_strv_builder_add(dependents, check->id);
                if (is_direct)
                        g_strv_builder_add(direct, check->id);
        }
        replacement->dependents = g_strv_builder_end(dependents);
        replacement->direct = g_strv_builder_end(direct);
}

static void keep_windows(
                const Value *value, const Value *after, const Check *own, Replacement *replacement) {
        g_autoptr(GPtrArray) windows = value_in_order(value, RECORD_WINDOW);

        replacement->unused = object_list_new(&maintenance_type);
        FOREACH (const Maintenance, window, windows) {
                if (!names(window->checks, own))
                        continue;
                append(&replacement->windows, window->id);
                if (!value_find(after, RECORD_WINDOW, window->id))
                        g_ptr_array_add(replacement->unused, maintenance_copy(window));
        }
}

static Page *place_on(const Page *page, const Check *own) {
        Page *place = page_copy(&(Page){ .id = page->id, .name = page->name });

        place->groups = object_list_new(&page_group_type);
        place->labels = object_list_new(&page_label_type);
        if (names(page->checks, own))
                append(&place->checks, own->name);
        FOREACH (const PageGroup, group, page->groups)
                if (names(group->checks, own))
                        g_ptr_array_add(place->groups, page_group_copy(&(PageGroup){ .name = group->name }));
        FOREACH (const PageLabel, label, page->labels)
                if (names((char *[]){ label->check, NULL }, own))
                        g_ptr_array_add(place->labels, page_label_copy(label));
        return place;
}

static void keep_places(const Value *value, const Check *own, Replacement *replacement) {
        g_autoptr(GPtrArray) pages = value_in_order(value, RECORD_PAGE);

        replacement->pages = object_list_new(&page_type);
        FOREACH (const Page, page, pages)
                if (page_names_check(page, own->id) || page_names_check(page, own->name))
                        g_ptr_array_add(replacement->pages, place_on(page, own));
}

/* Only "node replace" promises a new node, so only then the outage continues. */
static void keep_incident(const Plan *plan, Replacement *replacement) {
        const Incident *incident = value_incident(plan->value, replacement->node_id);

        if (!incident || incident->phase != INCIDENT_OPEN)
                return;
        FOREACH (const DeltaOp, op, plan->delta->ops)
                if (op->kind == RECORD_INVITATION && op->record && !replacement->incident) {
                        replacement->incident = g_strdup(incident->id);
                        replacement->open_until = ((const Invitation *) op->record->object)->expires;
                }
}

/* Deletes the expired replacements. If there are PEERS_MAX, the oldest also makes room for a new one. */
static void drop_old(Plan *plan) {
        const Replacement *oldest = NULL;
        size_t n;
        Record *const *records = value_slice(plan->value, RECORD_REPLACEMENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Replacement *replacement = records[i]->object;

                if (is_expired(plan, replacement))
                        delta_delete(plan->delta, RECORD_REPLACEMENT, replacement->name);
                if (!oldest || replacement->removed_at < oldest->removed_at)
                        oldest = replacement;
        }
        if (oldest && n >= PEERS_MAX)
                delta_delete(plan->delta, RECORD_REPLACEMENT, oldest->name);
}

static void keep(Plan *plan, const Value *after, const Peer *peer) {
        const Check *own = value_object(plan->value, RECORD_CHECK, peer->node_id);
        Replacement *replacement = replacement_copy(&(Replacement){ .name = peer->name,
                        .node_id = peer->node_id,
                        .removed_at = plan->change->asked_at });
        _cleanup_(record_unrefp) Record *record = NULL;

        if (own && own->type == CHECK_NODE) {
                replacement->check = node_check_entry(own);
                if (replacement->check)
                        resolve_edits(plan->value, replacement->check, /* as_id= */ true);
                keep_dependents(plan->value, own, replacement);
                keep_windows(plan->value, after, own, replacement);
                keep_places(plan->value, own, replacement);
                keep_incident(plan, replacement);
        }
        drop_old(plan);
        record = record_new(RECORD_REPLACEMENT, replacement);
        if (record->body_size <= RECORD_BODY_MAX_BYTES) /* the node must be removable in any case */
                delta_put(plan->delta, TAKE_PTR(record));
}

/* ---- a node takes over ---- */

/* The dependent inherited the dependencies of the node when that was removed. It returns them. */
static Check *depend_again(const Value *value, const Check *dependent, const Check *own, bool is_direct) {
        Check *check = check_copy(dependent);
        g_auto(GStrv) old = TAKE_PTR(check->depends_on);

        for (char **p = old; p && *p; p++) {
                const Check *other = dependencies_find(value, *p);

                if (is_direct || !other || !names(own->depends_on, other))
                        append(&check->depends_on, *p);
        }
        if (check->depends_on && g_strv_length(check->depends_on) >= REFERENCES_MAX)
                return check_free(check);
        append(&check->depends_on, own->name);
        return check;
}

/* Whether the node's dependencies lead back to it, after edits in the meantime. */
static bool has_cycle(const Value *after, const Replacement *replacement, const Check *own) {
        g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
        g_autoptr(GPtrArray) queue = g_ptr_array_new();

        g_ptr_array_add(queue, (void *) own);
        for (unsigned i = 0; i < queue->len; i++)
                for (char **p = ((const Check *) queue->pdata[i])->depends_on; p && *p; p++) {
                        Check *other = dependencies_find(after, *p);

                        if (!other || !g_hash_table_add(seen, other))
                                continue;
                        if (g_str_equal(other->id, own->id) || strv_has(replacement->dependents, other->id))
                                return true;
                        g_ptr_array_add(queue, other);
                }
        return false;
}

static void restore_checks(
                Plan *plan, const Value *after, const Replacement *replacement, const Peer *peer) {
        g_autoptr(GPtrArray) checks = value_in_order(after, RECORD_CHECK);
        Check *own = node_check_new(peer, checks, replacement->check);

        resolve_edits(after, own, /* as_id= */ false);
        if (has_cycle(after, replacement, own))
                g_clear_pointer(&own->depends_on, g_strfreev);
        for (char **id = replacement->dependents; id && *id; id++) {
                const Check *dependent = value_object(after, RECORD_CHECK, *id);
                Check *check;

                if (!dependent || names(dependent->depends_on, own))
                        continue;
                check = depend_again(after, dependent, own, strv_has(replacement->direct, *id));
                if (!check)
                        continue;
                check->revision = plan->meta->version;
                delta_put_object(plan->delta, RECORD_CHECK, check);
        }
        if (own->disabled) /* the node's new check began as up */
                delta_delete(plan->delta, RECORD_STATUS, own->id);
        own->revision = plan->meta->version;
        delta_put_object(plan->delta, RECORD_CHECK, own);
}

/* A window of two nodes is removed with the second one, and returns with the first. */
static const Maintenance *find_unused(const Plan *plan, const char *id) {
        size_t n;
        Record *const *records = value_slice(plan->value, RECORD_REPLACEMENT, &n);

        for (size_t i = 0; i < n; i++)
                FOREACH (const Maintenance, window, ((const Replacement *) records[i]->object)->unused)
                        if (g_strcmp0(window->id, id) == 0)
                                return window;
        return NULL;
}

/* NULL if a user has removed the window, or if it has no place any more. */
static Maintenance *copy_window(const Plan *plan, const Value *after, const char *id) {
        const Maintenance *unused = find_unused(plan, id);
        Maintenance *window = maintenance_copy(value_object(after, RECORD_WINDOW, id));

        if (window || !unused || value_listed(after, &document_lists[DOCUMENT_WINDOWS], unused->name))
                return window;
        window = maintenance_copy(unused);
        g_clear_pointer(&window->checks, g_strfreev);
        return window;
}

static void restore_windows(
                Plan *plan, const Value *after, const Replacement *replacement, const Check *own) {
        size_t n;

        (void) value_slice(after, RECORD_WINDOW, &n);
        for (char **id = replacement->windows; id && *id; id++) {
                _cleanup_(maintenance_freep) Maintenance *window = copy_window(plan, after, *id);

                if (!window || window->all || names(window->checks, own))
                        continue;
                if (window->checks && g_strv_length(window->checks) >= REFERENCES_MAX)
                        continue;
                if (!value_find(after, RECORD_WINDOW, *id) && n++ >= WINDOWS_MAX)
                        continue;
                append(&window->checks, own->name);
                window->revision = plan->meta->version;
                delta_put_object(plan->delta, RECORD_WINDOW, TAKE_PTR(window));
        }
}

static void list_again(char ***checks, const Check *own) {
        if (!names(*checks, own) && (!*checks || g_strv_length(*checks) < PAGE_CHECKS_MAX))
                append(checks, own->name);
}

/* Without its label, a node that returns by a tag would publish its name. */
static void restore_place(Page *page, const Page *place, const Check *own) {
        if (place->checks && *place->checks)
                list_again(&page->checks, own);
        FOREACH (const PageGroup, kept, place->groups)
                FOREACH (PageGroup, group, page->groups)
                        if (g_strcmp0(group->name, kept->name) == 0)
                                list_again(&group->checks, own);
        if (list_length(place->labels) == 0 || list_length(page->labels) >= PAGE_CHECKS_MAX)
                return;
        page->labels = page->labels ?: object_list_new(&page_label_type);
        g_ptr_array_add(page->labels,
                        page_label_copy(&(PageLabel){
                                        own->name, ((const PageLabel *) place->labels->pdata[0])->label }));
}

static void restore_pages(Plan *plan, const Value *after, const Replacement *replacement, const Check *own) {
        g_autoptr(GPtrArray) pages = value_in_order(after, RECORD_PAGE);

        FOREACH (const Page, old, pages) {
                _cleanup_(page_freep) Page *page = page_copy(old);

                FOREACH (const Page, place, replacement->pages)
                        if (g_strcmp0(place->id, page->id) == 0 && !page_names_check(page, own->name))
                                restore_place(page, place, own);
                FOREACH (PageBadge, badge, page->badges)
                        if (g_strcmp0(badge->check, replacement->node_id) == 0) {
                                g_free(badge->check);
                                badge->check = g_strdup(own->id);
                        }
                if (page_equal(page, old))
                        continue;
                page->revision = plan->meta->version;
                delta_put_object(plan->delta, RECORD_PAGE, TAKE_PTR(page));
        }
}

static void take_over(Plan *plan, const Value *after, const Peer *peer) {
        const Replacement *replacement = value_object(plan->value, RECORD_REPLACEMENT, peer->name);
        const Check *own = value_object(after, RECORD_CHECK, peer->node_id);

        if (!replacement)
                return;
        delta_delete(plan->delta, RECORD_REPLACEMENT, replacement->name);
        if (is_expired(plan, replacement))
                return;
        if (own && own->type == CHECK_NODE) {
                restore_checks(plan, after, replacement, peer);
                restore_windows(plan, after, replacement, own);
                restore_pages(plan, after, replacement, own);
        }
        plan_follow_replaced(plan, replacement->node_id, peer->name);
}

/* A reinstalled host has joined as "charlie-2" while charlie was still listed, and now takes that name. Its
 * check must have no edits of its own, because those of the removed node replace them. */
static bool drops_its_number(const Plan *plan, const Peer *was, const Peer *peer) {
        const Check *own = value_object(plan->value, RECORD_CHECK, peer->node_id);
        _cleanup_(check_freep) Check *edits = NULL;

        if (peer->joining || !node_has_numbered_name(peer, was))
                return false;
        edits = own && own->type == CHECK_NODE ? node_check_entry(own) : NULL;
        return !edits;
}

void plan_replacements(Plan *plan) {
        _cleanup_(value_unrefp) Value *after = value_apply(plan->value, plan->delta);
        g_autoptr(GPtrArray) peers = value_in_order(plan->value, RECORD_PEER);

        FOREACH (const Peer, old, peers) {
                const Peer *peer = value_peer(after, old->node_id);

                if (!peer && !old->joining && text_is_set(old->name))
                        keep(plan, after, old);
                else if (peer && ((old->joining && !peer->joining) || drops_its_number(plan, old, peer)))
                        take_over(plan, after, peer);
        }
}
