/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A warning is new if the configuration has it after the change, but not before. So the scope may lack any
 * check that is the same on both sides, unless that check decides about a warning of something that has
 * changed. */

#include "cluster/warning-scope.h"

#include "base/list.h"
#include "cluster/changed-checks.h"
#include "cluster/dependencies.h"
#include "cluster/paths.h"
#include "config/endless-windows.h"
#include "config/warnings.h"
#include "model/tags.h"

#define CHANGED_MAX 64 /* checks; for more, finding the scope can cost more than it saves */

typedef struct Scope {
        const Value *before, *after;
        GPtrArray *windows; /* after the change */
        GPtrArray *ids;
} Scope;

/* ---- changes that concern all checks ---- */

static size_t count_pairs(const Value *value, const char *check_id) {
        const Check *check = value_object(value, RECORD_CHECK, check_id);
        size_t n, n_pairs = 0;
        Record *const *alerts = value_slice(value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n && check && !check->disabled; i++)
                n_pairs += alert_applies(alerts[i]->object, check);
        return n_pairs;
}

static size_t most_under_parts(const Selectors *selectors, const char *entry) {
        g_auto(GStrv) parts = tag_parts(entry);
        size_t most = list_length(selectors_find(selectors, entry));

        for (char **part = parts; *part; part++)
                most = MAX(most, list_length(selectors_find(selectors, *part)));
        return most;
}

/* The greatest number of alerts that one tag can give to a check. */
static size_t most_alerts_of_a_tag(const Value *value) {
        _cleanup_(selectors_freep) Selectors *selectors = selectors_new();
        size_t n, most = 0;
        Record *const *alerts = value_slice(value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *alert = alerts[i]->object;

                if (alert->disabled || alert->is_default)
                        continue;
                selectors_add(selectors, alert->tags, alert);
                for (char **entry = alert->tags; entry && *entry; entry++)
                        most = MAX(most, most_under_parts(selectors, *entry));
        }
        return most;
}

size_t value_most_pairs(const Value *value) {
        size_t n, n_checks, n_tagged = 0,
                            n_pairs = value_index_weight(value, RECORD_CHECK, VALUE_WITH_ALERTS);
        Record *const *alerts = value_slice(value, RECORD_ALERT, &n);

        (void) value_slice(value, RECORD_CHECK, &n_checks);
        for (size_t i = 0; i < n; i++) {
                const Alert *alert = alerts[i]->object;

                n_pairs += alert->is_default && !alert->disabled ? n_checks : 0;
                n_tagged += alert->tags != NULL;
        }
        return n_pairs +
               MIN(n_tagged * n_checks, most_alerts_of_a_tag(value) * value_index_weight(value, RECORD_CHECK,
                                                                                      VALUE_WITH_TAGS));
}

static bool may_exceed_pairs(const Scope *scope) {
        if (value_most_pairs(scope->after) <= PAIRS_ADVISED_MAX)
                return false;
        FOREACH (const char, id, scope->ids)
                if (count_pairs(scope->after, id) > count_pairs(scope->before, id))
                        return true;
        return false;
}

static bool selects_by_tag(const Page *page) {
        FOREACH (const PageGroup, group, page->groups)
                if (group->tags && *group->tags)
                        return true;
        return page->tags && *page->tags;
}

/* A tag of a page may resemble a tag of any check. */
static bool may_select_other_tags(const Value *before, const Value *after) {
        RecordWalk walk;

        record_walk_init(&walk, before, after, RECORD_PAGE);
        while (record_walk_next(&walk))
                if (walk.new && selects_by_tag(walk.new->object))
                        return true;
        return false;
}

static bool may_make_windows_endless(const Scope *scope, usec_t now) {
        _cleanup_(endless_windows_freep) EndlessWindows *endless = NULL;

        if (value_differs(scope->before, scope->after, RECORD_BIT(RECORD_WINDOW)))
                endless = endless_windows_new(scope->windows, now);
        return endless;
}

/* ---- the checks that decide about a changed one ---- */

static void add_named(Scope *scope, char *const *references) {
        for (; references && *references; references++) {
                const Check *check = dependencies_find(scope->after, *references);

                if (check)
                        g_ptr_array_add(scope->ids, check->id);
        }
}

/* One enabled check is enough to show that a tag is still in use. */
static void add_user_of_tag(Scope *scope, const char *tag) {
        size_t n;
        Record *const *records = value_index(scope->after, RECORD_CHECK, VALUE_WITH_TAGS, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (!check->disabled && tag_selects(tag, check->tags)) {
                        g_ptr_array_add(scope->ids, check->id);
                        return;
                }
        }
}

/* Likewise for an alert. */
static void add_user_of_alert(Scope *scope, const Alert *alert, ValueIndex index) {
        size_t n;
        Record *const *records = value_index(scope->after, RECORD_CHECK, index, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (!check->disabled && alert_applies(alert, check)) {
                        g_ptr_array_add(scope->ids, check->id);
                        return;
                }
        }
}

static void add_for_lost_alert(Scope *scope, const Alert *alert) {
        add_user_of_alert(scope, alert, VALUE_WITH_ALERTS);
        if (alert->tags)
                add_user_of_alert(scope, alert, VALUE_WITH_TAGS);
        for (char **tag = alert->tags; tag && *tag; tag++)
                add_user_of_tag(scope, *tag);
}

/* check: NULL if it is removed or disabled */
static void add_for_lost_tags(Scope *scope, char *const *tags, const Check *old, const Check *check) {
        for (; tags && *tags; tags++)
                if (tag_selects(*tags, old->tags) && !(check && tag_selects(*tags, check->tags)))
                        add_user_of_tag(scope, *tags);
}

static void add_for_old(Scope *scope, const Check *old, const Check *check) {
        const Check *enabled = check && !check->disabled ? check : NULL;
        size_t n;
        Record *const *alerts = value_slice(scope->after, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *alert = alerts[i]->object;

                if (alert->is_default)
                        continue;
                if (alert_applies(alert, old) && !(enabled && alert_applies(alert, enabled)))
                        add_for_lost_alert(scope, alert);
                else
                        add_for_lost_tags(scope, alert->tags, old, enabled);
        }
        FOREACH (const Maintenance, window, scope->windows)
                add_for_lost_tags(scope, window->tags, old, enabled);
}

static bool is_among(char *const *references, const Check *check) {
        return strv_has(references, check->id) || strv_has(references, check->name);
}

static void add_dependents(Scope *scope, const Check *check) {
        size_t n;
        Record *const *dependents = value_index(scope->after, RECORD_CHECK, VALUE_DEPENDENTS, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *other = dependents[i]->object;

                if (is_among(other->depends_on, check) || check_names_path(other, check))
                        g_ptr_array_add(scope->ids, dependents[i]->id);
        }
}

static void add_for_disabled(Scope *scope, const Check *check) {
        add_dependents(scope, check);
        FOREACH (const Maintenance, window, scope->windows)
                if (is_among(window->checks, check))
                        add_named(scope, window->checks);
}

static void add_for_check(Scope *scope, const char *id) {
        const Check *old = value_object(scope->before, RECORD_CHECK, id);
        const Check *check = value_object(scope->after, RECORD_CHECK, id);

        if (old)
                add_for_old(scope, old, check);
        if (check) {
                add_named(scope, check->depends_on);
                add_named(scope, (char *[]){ check->via, NULL });
        }
        if (check && check->nodes && check_is_path(scope->after, check)) /* see survey_hosts() */
                add_dependents(scope, check);
        if (check && check->disabled)
                add_for_disabled(scope, check);
        else if (check && check->after_usec > (old && !old->disabled ? old->after_usec : 0))
                add_dependents(scope, check);
}

static void add_for_windows(Scope *scope) {
        RecordWalk walk;

        record_walk_init(&walk, scope->before, scope->after, RECORD_WINDOW);
        while (record_walk_next(&walk)) {
                const Maintenance *window = walk.new ? walk.new->object : NULL;

                if (!window)
                        continue;
                if (walk.old)
                        add_named(scope, ((const Maintenance *) walk.old->object)->checks);
                add_named(scope, window->checks);
                for (char **tag = window->tags; tag && *tag; tag++)
                        add_user_of_tag(scope, *tag);
        }
}

/* Sorted IDs, or NULL if all checks are needed. */
static GPtrArray *find_scope(const Value *before, const Value *after, usec_t now) {
        g_autoptr(GPtrArray) windows = value_in_order(after, RECORD_WINDOW), ids = NULL;
        Scope scope = { .before = before, .after = after, .windows = windows };
        size_t n;
        Record *const *nodes = value_index(after, RECORD_CHECK, VALUE_NODE_CHECKS, &n);

        if (value_differs(before, after, RECORD_BIT(RECORD_PEER) | RECORD_BIT(RECORD_ALERT)) ||
                        may_select_other_tags(before, after))
                return NULL;
        scope.ids = ids = changed_checks(before, after, RECORD_BIT(RECORD_CHECK));
        if (ids->len > CHANGED_MAX || may_exceed_pairs(&scope) || may_make_windows_endless(&scope, now))
                return NULL;

        for (unsigned i = 0, n_changed = ids->len; i < n_changed; i++)
                add_for_check(&scope, ids->pdata[i]);
        add_for_windows(&scope);
        for (size_t i = 0; i < n; i++) /* otherwise the survey assumes that they have their defaults */
                g_ptr_array_add(ids, nodes[i]->id);
        ids_sort(ids);
        return g_steal_pointer(&ids);
}

static Value *reduce(const Value *value, const GPtrArray *check_ids) {
        static const RecordKind kinds[] = { RECORD_META, RECORD_PEER, RECORD_ALERT, RECORD_WINDOW,
                RECORD_PAGE };
        g_autoptr(GPtrArray) kept = g_ptr_array_new();

        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
                size_t n;
                Record *const *records = value_slice(value, kinds[i], &n);

                for (size_t j = 0; j < n; j++)
                        g_ptr_array_add(kept, records[j]);
        }
        FOREACH (const char, id, check_ids) {
                Record *check = (Record *) value_find(value, RECORD_CHECK, id);

                if (check)
                        g_ptr_array_add(kept, check);
        }
        return value_new((Record *const *) kept->pdata, kept->len);
}

void warning_scope_reduce(Value *before, Value *after, usec_t now, Value **ret_before, Value **ret_after) {
        g_autoptr(GPtrArray) ids = find_scope(before, after, now);

        *ret_before = ids ? reduce(before, ids) : value_ref(before);
        *ret_after = ids ? reduce(after, ids) : value_ref(after);
}
