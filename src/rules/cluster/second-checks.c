/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/second-checks.h"

#include "base/list.h"
#include "base/text.h"
#include "cluster/dependencies.h"
#include "cluster/page-checks.h"
#include "config/diagnostic.h"
#include "model/remedy.h"

typedef struct Comparison {
        const Value *before, *after;
        GHashTable *named; /* the second checks that have a warning */
        GPtrArray *warnings;
} Comparison;

bool check_may_be_second(const Check *check) {
        return check->slower_than > 0 && check->depends_on;
}

bool check_is_second_of(const Check *check, const Check *first) {
        return check_may_be_second(check) && g_strcmp0(check->target, first->target) == 0;
}

/* NULL: it is removed. */
static const Check *successor(const Comparison *c, const Check *old) {
        return value_object(c->after, RECORD_CHECK, old->id) ?: dependencies_find(c->after, old->name ?: "");
}

/* The warning names no target, because that can contain a password. */
static void compare_targets(const Comparison *c, const Check *old_first, const Check *old_second) {
        const Check *first = successor(c, old_first), *second = successor(c, old_second), *left_behind;
        g_autofree char *fact = NULL, *advice = NULL;

        if (!first || !second || g_strcmp0(old_first->target, old_second->target) != 0 ||
                        g_strcmp0(first->target, second->target) == 0)
                return;
        if (!g_hash_table_add(c->named, (void *) second))
                return;

        left_behind = g_strcmp0(old_first->target, first->target) == 0 ? first : second;
        fact = g_strdup_printf("check %s and its second check %s now have different targets", first->name,
                        second->name);
        advice = g_strdup_printf("also edit the target of %s", left_behind->name);
        g_ptr_array_add(c->warnings, diagnostic_new_advised(/* field= */ NULL, fact, advice,
                                                     remedy_of_edit(REMEDY_EDIT_CHECK, left_behind->name,
                                                                     "target", /* value= */ NULL)));
}

static void warn_of_orphan(const Comparison *c, const Check *old_first, const Check *old_second) {
        const Check *second = successor(c, old_second);
        g_autofree char *fact = NULL, *word = NULL, *advice = NULL;

        if (!second || successor(c, old_first) || !check_is_second_of(old_second, old_first))
                return;
        fact = g_strdup_printf(
                        "the second check %s keeps probing the target of %s, and sending notifications",
                        second->name, old_first->name);
        word = text_shell_word(second->name);
        advice = g_strdup_printf("to remove it too, run \"quctl check remove %s\"", word);
        g_ptr_array_add(c->warnings, diagnostic_new_advised(/* field= */ NULL, fact, advice,
                                                     remedy_of(REMEDY_EXPLAIN_CHECK, second->name)));
}

static void compare_dependencies(const Comparison *c, const Check *second) {
        for (char **name = second->depends_on; *name; name++) {
                const Check *first = dependencies_find(c->before, *name);

                if (!first)
                        continue;
                compare_targets(c, first, second);
                warn_of_orphan(c, first, second);
        }
}

static void compare_page(const Comparison *c, const Page *page) {
        FOREACH (const PageDegrader, degrader, page->degraded_by) {
                const Check *first = dependencies_find(c->before, degrader->check ?: "");
                const Check *second = dependencies_find(c->before, degrader->by ?: "");
                char *text;

                if (!first || !second || !successor(c, first))
                        continue;
                if (successor(c, second)) {
                        compare_targets(c, first, second);
                        continue;
                }
                text = g_strdup_printf("page %s no longer shows %s as degraded by %s, also in the past",
                                page->name, first->name, second->name);
                g_ptr_array_add(c->warnings, diagnostic_new(0, 0, /* field= */ NULL, text));
        }
}

void second_checks_warn(const Value *before, const Value *after, GPtrArray *warnings) {
        g_autoptr(GHashTable) named = g_hash_table_new(NULL, NULL);
        g_autoptr(GPtrArray) pages = value_in_order(before, RECORD_PAGE);
        const Comparison c = { before, after, named, warnings };
        size_t n;
        Record *const *checks = value_slice(before, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++)
                if (check_may_be_second(checks[i]->object))
                        compare_dependencies(&c, checks[i]->object);
        FOREACH (const Page, page, pages)
                if (value_find(after, RECORD_PAGE, page->id))
                        compare_page(&c, page);
}

static bool is_shown(const GArray *shown, const Check *check) {
        for (unsigned i = 0; i < shown->len; i++)
                if (g_array_index(shown, PageCheck, i).check == check)
                        return true;
        return false;
}

static bool has_entry(const Page *page, const char *reference) {
        FOREACH (const PageDegrader, degrader, page->degraded_by)
                if (g_strcmp0(degrader->check, reference) == 0)
                        return true;
        return false;
}

void second_checks_warn_unshown(const Value *value, const Page *old, const Page *page, const GArray *shown,
                GPtrArray *warnings) {
        FOREACH (const PageDegrader, degrader, page->degraded_by) {
                const Check *first = dependencies_find(value, degrader->check ?: "");
                char *text;

                if (!first || is_shown(shown, first) || has_entry(old, degrader->check))
                        continue;
                text = g_strdup_printf("page %s does not show %s, so %s cannot degrade it; name the shown "
                                       "check first",
                                page->name, degrader->check, degrader->by);
                g_ptr_array_add(warnings, diagnostic_new(0, 0, /* field= */ NULL, text));
        }
}
