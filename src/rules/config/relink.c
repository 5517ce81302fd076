/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A reference of the backup is restored if its target was removed since, and now returns or was created
 * again. All other differences are edits by users, and stay. */

#include "config/relink.h"

#include "base/limits.h"
#include "base/list.h"
#include "model/document-list.h"
#include "model/path.h"

/* The checks or the alerts, by ID and by name. */
typedef struct Targets {
        const DocumentList *list;
        GHashTable *saved;     /* in the backup */
        GHashTable *returning; /* from the backup */
        GHashTable *after;     /* the restore */
} Targets;

typedef struct Relink {
        Targets checks, alerts;
        GHashTable *new_ids;
        GPtrArray *left_out;

        /* the entry that has the references */
        const DocumentList *list;
        void *owner;
        bool owner_is_new; /* it was created again */
} Relink;

/* ---- finding the target of a reference ---- */

static void index_one(GHashTable *index, const DocumentList *list, void *object) {
        (void) g_hash_table_replace(index, (char *) document_list_label(list, object), object);
        (void) g_hash_table_replace(index, (char *) document_list_id(list, object), object);
}

static GHashTable *index_all(const DocumentList *list, const GPtrArray *objects, const GPtrArray *more) {
        GHashTable *index = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (void, object, objects)
                index_one(index, list, object);
        FOREACH (void, object, more)
                index_one(index, list, object);
        return index;
}

static Targets targets_of(const DocumentList *list, const Document *missing, const Document *backup,
                const Document *current) {
        const GPtrArray *returning = document_list_get(list, missing);

        return (Targets){
                .list = list,
                .saved = index_all(list, document_list_get(list, backup), /* more= */ NULL),
                .returning = index_all(list, returning, /* more= */ NULL),
                .after = index_all(list, document_list_get(list, current), returning),
        };
}

static void targets_done(Targets *targets) {
        g_hash_table_unref(targets->saved);
        g_hash_table_unref(targets->returning);
        g_hash_table_unref(targets->after);
}

/* What a reference of the backup means after the restore. NULL: the check of a node that is not listed. */
static const void *target_of(const Relink *relink, const Targets *targets, const char *reference) {
        const void *saved = g_hash_table_lookup(targets->saved, reference ?: "");
        const char *id = saved ? document_list_id(targets->list, saved) : NULL;

        return id ? g_hash_table_lookup(targets->after, g_hash_table_lookup(relink->new_ids, id) ?: id)
                  : NULL;
}

/* Like target_of(), but NULL unless a removal has deleted the reference. If both entries were created again,
 * the user has chosen their references. */
static const void *lost_target(const Relink *relink, const Targets *targets, const char *reference) {
        const void *saved = g_hash_table_lookup(targets->saved, reference ?: "");
        const char *id = saved ? document_list_id(targets->list, saved) : NULL;

        if (!id)
                return NULL;
        if (g_hash_table_contains(targets->returning, id) ||
                        (!relink->owner_is_new && g_hash_table_contains(relink->new_ids, id)))
                return target_of(relink, targets, reference);
        return NULL;
}

static bool is_listed(const Targets *targets, char *const *references, const void *target) {
        return strv_has(references, document_list_id(targets->list, target)) ||
               strv_has(references, document_list_label(targets->list, target));
}

/* ---- lists of references ---- */

static void leave_out(const Relink *relink, const Targets *targets, const void *target, const char *reason) {
        g_ptr_array_add(relink->left_out,
                        g_strdup_printf("The reference of %s %s to %s %s is left out, because %s.",
                                        relink->list->type->name,
                                        document_list_label(relink->list, relink->owner),
                                        targets->list->type->name,
                                        document_list_label(targets->list, target), reason));
}

/* The index after the nearest predecessor of *at in the backup, because a page shows the order. */
static unsigned place_for(const Relink *relink, const Targets *targets, char *const *saved, char *const *at,
                char *const *references) {
        while (references && at > saved) {
                const void *predecessor = target_of(relink, targets, *--at);

                for (unsigned i = 0; predecessor && references[i]; i++)
                        if (g_hash_table_lookup(targets->after, references[i]) == predecessor)
                                return i + 1;
        }
        return 0;
}

/* at: the reference within `saved`. */
static void insert(const Relink *relink, const Targets *targets, char *const *saved, char *const *at,
                char ***references) {
        const void *target = target_of(relink, targets, *at);
        const char *name = document_list_label(targets->list, target);
        const unsigned max = relink->list->type == &page_type ? PAGE_CHECKS_MAX : REFERENCES_MAX;
        const unsigned n = *references ? g_strv_length(*references) : 0;
        const unsigned place = place_for(relink, targets, saved, at, *references);

        if (n >= max)
                return leave_out(relink, targets, target, "the list is full");

        *references = g_renew(char *, *references, n + 2);
        (*references)[n + 1] = NULL;
        for (unsigned i = n; i > place; i--)
                (*references)[i] = (*references)[i - 1];
        (*references)[place] =
                        g_strdup(g_str_equal(*at, name) ? name : document_list_id(targets->list, target));
}

/* opposite: references that rule a target out. */
static void relink_list(const Relink *relink, const Targets *targets, char *const *saved, char ***references,
                char *const *opposite) {
        for (char *const *p = saved; p && *p; p++) {
                const void *target = lost_target(relink, targets, *p);

                if (target && !is_listed(targets, *references, target) &&
                                !is_listed(targets, opposite, target))
                        insert(relink, targets, saved, p, references);
        }
}

/* ---- checks ---- */

/* The IDs of the check and of all that it depends on, directly or not. */
static GHashTable *dependencies_of(const Relink *relink, const Check *check) {
        GHashTable *ids = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GPtrArray) queue = g_ptr_array_new();

        g_ptr_array_add(queue, (Check *) check);
        for (unsigned i = 0; i < queue->len; i++) {
                const Check *next = queue->pdata[i];

                if (!next || !g_hash_table_add(ids, next->id))
                        continue;
                for (unsigned j = 0; check_dependency_at(next, j); j++)
                        g_ptr_array_add(queue, g_hash_table_lookup(relink->checks.after,
                                                               check_dependency_at(next, j)));
        }
        return ids;
}

/* If app depends on db, and db on router, the removal of db makes app depend on router. */
static void drop_inherited(const Relink *relink, const Check *saved, Check *check, GHashTable *indirect) {
        g_auto(GStrv) present = g_strdupv(check->depends_on);

        for (char **p = present; p && *p; p++) {
                const Check *other = g_hash_table_lookup(relink->checks.after, *p);
                bool is_inherited = other && g_hash_table_contains(indirect, other->id);

                for (char **q = saved->depends_on; is_inherited && *q; q++)
                        is_inherited = target_of(relink, &relink->checks, *q) != other;
                if (is_inherited)
                        strv_remove(check->depends_on, *p);
        }
}

static void relink_path(const Relink *relink, const Check *saved, Check *check) {
        const Check *path = lost_target(relink, &relink->checks, saved->via);
        g_autoptr(GHashTable) indirect = NULL;

        if (!path || check_has_path(check))
                return;
        indirect = dependencies_of(relink, path);
        if (g_hash_table_contains(indirect, check->id))
                return leave_out(relink, &relink->checks, path, "the dependencies would form a cycle");
        if (path_obstacle(path))
                return leave_out(relink, &relink->checks, path, path_obstacle(path));
        g_free(check->via);
        check->via = g_strdup(path->name);
}

static void relink_check(const Relink *relink, const Check *saved, Check *check) {
        relink_path(relink, saved, check);
        relink_list(relink, &relink->alerts, saved->alert_ids, &check->alert_ids, check->suppress_alert_ids);
        relink_list(relink, &relink->alerts, saved->suppress_alert_ids, &check->suppress_alert_ids,
                        check->alert_ids);

        for (char **p = saved->depends_on; p && *p; p++) {
                const Check *target = lost_target(relink, &relink->checks, *p);
                g_autoptr(GHashTable) indirect = NULL;

                if (!target || is_listed(&relink->checks, check->depends_on, target))
                        continue;
                indirect = dependencies_of(relink, target);
                if (g_hash_table_contains(indirect, check->id)) {
                        leave_out(relink, &relink->checks, target, "the dependencies would form a cycle");
                        continue;
                }
                drop_inherited(relink, saved, check, indirect);
                insert(relink, &relink->checks, saved->depends_on, p, &check->depends_on);
        }
}

/* ---- pages ---- */

static bool is_on_page(const Relink *relink, const Page *page, const Check *check) {
        FOREACH (const PageGroup, group, page->groups)
                if (is_listed(&relink->checks, group->checks, check))
                        return true;
        return is_listed(&relink->checks, page->checks, check);
}

/* references: NULL if the group is gone. */
static void relink_section(const Relink *relink, const Page *page, char *const *saved, char ***references) {
        for (char *const *p = saved; p && *p; p++) {
                const Check *target = lost_target(relink, &relink->checks, *p);

                if (!target || is_on_page(relink, page, target))
                        continue;
                if (references)
                        insert(relink, &relink->checks, saved, p, references);
                else
                        leave_out(relink, &relink->checks, target, "its group is gone");
        }
}

/* A name stays a name, unless the check was renamed. */
static char *reference_to(const Check *target, const char *saved) {
        return g_str_equal(saved, target->name) ? target->name : target->id;
}

static void relink_label(const Relink *relink, const PageLabel *saved, Page *page) {
        const Check *target = lost_target(relink, &relink->checks, saved->check);

        if (!target)
                return;
        FOREACH (const PageLabel, label, page->labels)
                if (g_hash_table_lookup(relink->checks.after, label->check ?: "") == target)
                        return;
        if (list_length(page->labels) >= PAGE_CHECKS_MAX)
                return leave_out(relink, &relink->checks, target, "the page has no room for its label");

        page->labels = page->labels ?: object_list_new(&page_label_type);
        g_ptr_array_add(page->labels,
                        page_label_copy(&(PageLabel){ .check = reference_to(target, saved->check),
                                        .label = saved->label }));
}

static void relink_degrader(const Relink *relink, const PageDegrader *saved, Page *page) {
        const Targets *checks = &relink->checks;
        const Check *check = target_of(relink, checks, saved->check),
                    *by = target_of(relink, checks, saved->by);
        const bool was_lost =
                        lost_target(relink, checks, saved->check) || lost_target(relink, checks, saved->by);

        if (!was_lost || !check || !by)
                return;
        FOREACH (const PageDegrader, degrader, page->degraded_by)
                if (g_hash_table_lookup(checks->after, degrader->check ?: "") == check)
                        return;
        if (list_length(page->degraded_by) >= PAGE_DEGRADERS_MAX)
                return leave_out(relink, checks, by, "the page has no room for another second check");

        page->degraded_by = page->degraded_by ?: object_list_new(&page_degrader_type);
        g_ptr_array_add(page->degraded_by,
                        page_degrader_copy(&(PageDegrader){
                                        reference_to(check, saved->check), reference_to(by, saved->by) }));
}

static void relink_page(const Relink *relink, const Page *saved, Page *page) {
        relink_section(relink, page, saved->checks, &page->checks);
        FOREACH (const PageGroup, saved_group, saved->groups) {
                char ***references = NULL;

                FOREACH (PageGroup, group, page->groups)
                        if (g_strcmp0(group->name, saved_group->name) == 0)
                                references = &group->checks;
                relink_section(relink, page, saved_group->checks, references);
        }
        FOREACH (const PageLabel, label, saved->labels)
                relink_label(relink, label, page);
        FOREACH (const PageDegrader, degrader, saved->degraded_by)
                relink_degrader(relink, degrader, page);
}

/* ---- the document ---- */

static void relink_owner(const Relink *relink, const void *saved) {
        Maintenance *window = relink->owner;

        if (relink->list->type == &check_type)
                relink_check(relink, saved, relink->owner);
        else if (relink->list->type == &page_type)
                relink_page(relink, saved, relink->owner);
        else if (relink->list->type == &maintenance_type && !window->all)
                relink_list(relink, &relink->checks, ((const Maintenance *) saved)->checks, &window->checks,
                                /* opposite= */ NULL);
}

/* A document omits the check of a node once its last reference is deleted. Returns false for other
 * entries. */
static bool find_plain_node_check(
                const DocumentList *list, const void *saved, const Document *current, Check *ret) {
        const Check *check = saved;
        const Peer *peer = list->type == &check_type && check->type == CHECK_NODE
                                           ? document_peer(current, check->id)
                                           : NULL;

        if (peer)
                *ret = (Check){ .id = check->id, .name = peer->name, .type = CHECK_NODE };
        return peer;
}

static unsigned relink_entries(
                Relink *relink, Document *missing, const Document *backup, const Document *current) {
        const DocumentList *list = relink->list;
        g_autoptr(GHashTable) by_id = document_list_index(list, current);
        const GPtrArray *objects = document_list_get(list, backup);
        GPtrArray **changed = document_list_at(list, missing);
        unsigned n = 0;

        FOREACH (const void, saved, objects) {
                const char *id = document_list_id(list, saved),
                           *new_id = g_hash_table_lookup(relink->new_ids, id);
                const void *present = g_hash_table_lookup(by_id, new_id ?: id);
                Check plain;

                if (!present && !find_plain_node_check(list, saved, current, &plain))
                        continue;
                present = present ?: &plain;
                relink->owner = object_copy(list->type, present);
                relink->owner_is_new = new_id;
                relink_owner(relink, saved);
                if (object_equal(list->type, relink->owner, present)) {
                        (void) object_free(list->type, relink->owner);
                        continue;
                }
                if (list->type == &check_type) /* the next search for a cycle must see the new references */
                        index_one(relink->checks.after, list, relink->owner);
                g_ptr_array_add(*changed, relink->owner);
                n++;
        }
        return n;
}

unsigned document_relink(Document *missing, const Document *backup, const Document *current,
                GHashTable *new_ids, GPtrArray *left_out) {
        Relink relink = {
                .checks = targets_of(&document_lists[DOCUMENT_CHECKS], missing, backup, current),
                .alerts = targets_of(&document_lists[DOCUMENT_ALERTS], missing, backup, current),
                .new_ids = new_ids,
                .left_out = left_out,
        };
        unsigned n = 0;

        for (size_t i = DOCUMENT_CHECKS; i < DOCUMENT_N_LISTS; i++) {
                relink.list = &document_lists[i];
                n += relink_entries(&relink, missing, backup, current);
        }
        targets_done(&relink.checks);
        targets_done(&relink.alerts);
        return n;
}
