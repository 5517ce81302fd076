/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Keeps references to checks valid, whichever change renames or removes a check. */

#include <string.h>

#include "base/limits.h"
#include "cluster/dependencies.h"
#include "cluster/paths.h"
#include "cluster/plan.h"
#include "config/validate.h"

/* Appends all checks that those in the list depend on, directly or not. */
static void add_dependencies(const Value *value, GPtrArray *checks, const Check *except) {
        g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);

        for (unsigned i = 0; i < checks->len; i++)
                for (unsigned j = 0; check_dependency_at(checks->pdata[i], j); j++) {
                        Check *other = dependencies_find(value, check_dependency_at(checks->pdata[i], j));

                        if (other && other != except && g_hash_table_add(seen, other))
                                g_ptr_array_add(checks, other);
                }
}

/* The edit of a path must not spoil it for the checks behind it. */
static bool stays_path(Plan *plan, const Check *old, const Check *check) {
        const char *obstacle = old && check_is_path(plan->value, old) ? path_obstacle(check) : NULL;

        return !obstacle || plan_refuse(plan, CHANGE_INVALID,
                                            "Other checks are behind the line that \"%s\" tests. After this "
                                            "change it could not test a line, because %s.",
                                            old->name, obstacle);
}

static bool gets_other_path(const Check *old, const Check *check) {
        return check_has_path(check) && g_strcmp0(old ? old->via : NULL, check->via) != 0;
}

static bool has_same_dependencies(const Check *old, const Check *check) {
        return object_field_equal(object_field(&check_type, "depends_on"), old, check) &&
               object_field_equal(object_field(&check_type, "via"), old, check);
}

bool plan_dependencies(Plan *plan, const Check *check) {
        const Check *old = value_object(plan->value, RECORD_CHECK, check->id);
        g_autoptr(GPtrArray) checks = g_ptr_array_new();
        g_autofree char *text = NULL;
        Check edited = *check;
        WrongDependency wrong;

        if (!stays_path(plan, old, check))
                return false;
        if (!check_has_dependencies(check) || (old && has_same_dependencies(old, check)))
                return true;

        if (old) /* other checks still use the previous name */
                edited.name = old->name;
        g_ptr_array_add(checks, &edited);
        add_dependencies(plan->value, checks, old);
        if (dependencies_validate(checks, /* n_first= */ 1, &wrong, &text) >= 0)
                return true;
        if (plan->token) /* the cycle may pass through checks that it does not see */
                return plan_refuse_field(
                                plan, "depends_on", "forms a cycle; remove one of these dependencies");
        if (wrong.index > 0) /* a cycle closes at another check, and the user must see the own field */
                wrong.field = gets_other_path(old, check) ? "via" : "depends_on";
        return plan_refuse_field(plan, wrong.field, text);
}

typedef struct Renaming {
        const Value *before, *after;
        GHashTable *dropped; /* the previous names and the IDs of the renamed and the removed checks */
} Renaming;

static bool is_outdated(Renaming *renaming, char *const *references) {
        for (; references && *references; references++)
                if (g_hash_table_contains(renaming->dropped, *references) &&
                                !dependencies_find(renaming->after, *references))
                        return true;
        return false;
}

static void enqueue(GPtrArray *queue, char *const *references) {
        for (; references && *references; references++)
                g_ptr_array_add(queue, *references);
}

/* dependent: the check that has these references. It inherits the dependencies of a removed check. */
static void update(Renaming *renaming, char ***references, const Check *dependent) {
        g_autoptr(GPtrArray) queue = g_ptr_array_new();
        g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
        g_autoptr(GStrvBuilder) updated = g_strv_builder_new();
        unsigned n = 0;

        enqueue(queue, *references);
        for (unsigned i = 0; i < queue->len && n < REFERENCES_MAX; i++) {
                const char *name = g_ptr_array_index(queue, i);
                const Check *same = dependencies_find(renaming->after, name);
                const Check *old = same ?: dependencies_find(renaming->before, name);
                const Check *check = old ? value_object(renaming->after, RECORD_CHECK, old->id) : NULL;

                if (old && ((check && check == dependent) ||
                                           !g_hash_table_add(seen, (void *) (check ?: old))))
                        continue;
                if (check || !old) {
                        g_strv_builder_add(updated, check && !same ? check->name ?: check->id : name);
                        n++;
                } else if (dependent)
                        enqueue(queue, old->depends_on);
        }
        g_strfreev(*references);
        *references = g_strv_builder_end(updated);
}

/* Follows a rename. Returns false if the check was removed. An unknown name stays as it is. */
static bool follow(Renaming *renaming, char **reference) {
        const Check *old = dependencies_find(renaming->before, *reference ?: ""), *check;

        if (!old || dependencies_find(renaming->after, *reference))
                return true;
        check = value_object(renaming->after, RECORD_CHECK, old->id);
        if (check) {
                g_free(*reference);
                *reference = g_strdup(check->name ?: check->id);
        }
        return check;
}

static void update_checks(Plan *plan, Renaming *renaming) {
        size_t n;
        Record *const *records = value_index(renaming->after, RECORD_CHECK, VALUE_DEPENDENTS, &n);

        for (size_t i = 0; i < n; i++) {
                Check *check = records[i]->object;
                const bool has_old_list = is_outdated(renaming, check->depends_on);

                if (!has_old_list && !is_outdated(renaming, (char *[]){ check->via, NULL }))
                        continue;
                check = check_copy(check);
                if (has_old_list)
                        update(renaming, &check->depends_on, records[i]->object);
                if (!follow(renaming, &check->via))
                        g_clear_pointer(&check->via, g_free);
                check->revision = plan->meta->version;
                plan_affects(plan, check->name);
                delta_put_object(plan->delta, RECORD_CHECK, check);
        }
}

/* A window that covers nothing any more is removed. */
static void update_windows(Plan *plan, Renaming *renaming) {
        g_autoptr(GPtrArray) windows = value_in_order(renaming->after, RECORD_WINDOW);

        FOREACH (const Maintenance, old, windows) {
                _cleanup_(maintenance_freep) Maintenance *window = NULL;

                if (!is_outdated(renaming, old->checks))
                        continue;
                window = maintenance_copy(old);
                update(renaming, &window->checks, /* dependent= */ NULL);
                window->revision = plan->meta->version;
                if (*window->checks || (window->tags && *window->tags))
                        delta_put_object(plan->delta, RECORD_WINDOW, TAKE_PTR(window));
                else
                        delta_delete(plan->delta, RECORD_WINDOW, window->id);
        }
}

static void follow_all(Renaming *renaming, char **references) {
        char **end = references;

        for (char **p = references; p && *p; p++)
                if (follow(renaming, p))
                        *end++ = *p;
                else
                        g_free(*p);
        if (end)
                *end = NULL;
}

static void follow_degraders(Renaming *renaming, GPtrArray *degraders) {
        for (unsigned i = list_length(degraders); i > 0; i--) {
                PageDegrader *degrader = degraders->pdata[i - 1];

                if (!follow(renaming, &degrader->check) || !follow(renaming, &degrader->by))
                        (void) page_degrader_free(g_ptr_array_remove_index(degraders, i - 1));
        }
}

/* A page stays, even if it shows nothing any more, because visitors know its address. */
static void update_pages(Plan *plan, Renaming *renaming) {
        g_autoptr(GPtrArray) pages = value_in_order(renaming->after, RECORD_PAGE);

        FOREACH (const Page, old, pages) {
                _cleanup_(page_freep) Page *page = page_copy(old);

                follow_all(renaming, page->checks);
                FOREACH (PageGroup, group, page->groups)
                        follow_all(renaming, group->checks);
                for (unsigned i = list_length(page->labels); i > 0; i--)
                        if (!follow(renaming, &((PageLabel *) page->labels->pdata[i - 1])->check))
                                (void) page_label_free(g_ptr_array_remove_index(page->labels, i - 1));
                follow_degraders(renaming, page->degraded_by);
                if (page_equal(page, old))
                        continue;
                page->revision = plan->meta->version;
                delta_put_object(plan->delta, RECORD_PAGE, TAKE_PTR(page));
        }
}

static GHashTable *dropped_references(const Plan *plan) {
        GHashTable *dropped = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (const DeltaOp, op, plan->delta->ops) {
                const Record *old =
                                op->kind == RECORD_CHECK ? value_find(plan->value, op->kind, op->id) : NULL;

                if (!old || (op->record && strcmp(old->name, op->record->name) == 0))
                        continue;
                (void) g_hash_table_add(dropped, old->id);
                (void) g_hash_table_add(dropped, (char *) old->name);
        }
        return dropped;
}

void plan_update_references(Plan *plan) {
        g_autoptr(GHashTable) dropped = dropped_references(plan);
        _cleanup_(value_unrefp) Value *after = NULL;
        Renaming renaming = { .before = plan->value, .dropped = dropped };

        if (g_hash_table_size(dropped) == 0)
                return;

        renaming.after = after = value_apply(plan->value, plan->delta);
        update_checks(plan, &renaming);
        update_windows(plan, &renaming);
        update_pages(plan, &renaming);
}
