/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/leftovers.h"

#include "base/list.h"
#include "base/text.h"
#include "cluster/page-checks.h"
#include "config/diagnostic.h"
#include "config/diff.h"
#include "model/api-token.h"

typedef struct Leftover {
        RecordKind kind;    /* RECORD_TOKEN or RECORD_PAGE */
        const char *name;   /* borrowed from the value after the change */
        const Check *check; /* one of its removed checks, borrowed from the value before it */
        const Check *owned; /* one of its remaining checks, which all have an owner; or nullptr */
} Leftover;

static bool names(char *const *references, const Check *check) {
        return strv_has(references, check->id) || strv_has(references, check->name);
}

/* Unlike page_selects_check(), this ignores a check that the page only labels, or that degrades another. */
static bool page_shows(const Page *page, const Check *check) {
        FOREACH (const PageGroup, group, page->groups)
                if (names(group->checks, check))
                        return true;
        return names(page->checks, check) || page_selects_tags(page, check->tags);
}

static bool selects(const Record *selector, const Check *check) {
        if (selector->kind == RECORD_PAGE)
                return page_shows(selector->object, check);
        return api_token_sees(selector->object, check) || api_token_owns(selector->object, check->owner);
}

static const Check *find_selected(const Record *selector, Record *const *checks, size_t n) {
        for (size_t i = 0; i < n; i++)
                if (selects(selector, checks[i]->object))
                        return checks[i]->object;
        return nullptr;
}

static bool selects_check_without_owner(const Record *selector, Record *const *checks, size_t n) {
        for (size_t i = 0; i < n; i++) {
                const Check *check = checks[i]->object;

                if (!text_is_set(check->owner) && selects(selector, check))
                        return true;
        }
        return false;
}

static const char *name_of(const Record *selector) {
        return selector->kind == RECORD_PAGE ? ((const Page *) selector->object)->name
                                             : ((const ApiToken *) selector->object)->name;
}

/* removed: of Record. A page loses the names of removed checks, so its old version says what it had. */
static void add_of_kind(const Value *before, const Value *after, RecordKind kind, const GPtrArray *removed,
                GPtrArray *leftovers) {
        size_t n, n_checks;
        Record *const *selectors = value_slice(after, kind, &n);
        Record *const *checks = value_slice(after, RECORD_CHECK, &n_checks);

        for (size_t i = 0; i < n; i++) {
                const Record *old = value_find(before, kind, selectors[i]->id);
                Leftover leftover = { .kind = kind, .name = name_of(selectors[i]) };

                if (old)
                        leftover.check = find_selected(old, (Record *const *) removed->pdata, removed->len);
                if (!leftover.check || selects_check_without_owner(selectors[i], checks, n_checks))
                        continue;
                /* No file lists the checks of a pipeline. But it removes its own ones all the time. */
                leftover.owned = find_selected(selectors[i], checks, n_checks);
                if (!leftover.owned || !text_is_set(leftover.check->owner))
                        g_ptr_array_add(leftovers, g_memdup2(&leftover, sizeof leftover));
        }
}

/* Of Leftover. The caller frees the array. */
static GPtrArray *find_leftovers(const Value *before, const Value *after) {
        GPtrArray *leftovers = g_ptr_array_new_with_free_func(g_free);
        g_autoptr(GPtrArray) removed = g_ptr_array_new();
        RecordWalk walk;

        record_walk_init(&walk, before, after, RECORD_CHECK);
        while (record_walk_next(&walk))
                if (!walk.new)
                        g_ptr_array_add(removed, (void *) walk.old);
        if (removed->len > 0) {
                add_of_kind(before, after, RECORD_TOKEN, removed, leftovers);
                add_of_kind(before, after, RECORD_PAGE, removed, leftovers);
        }
        return leftovers;
}

static Diagnostic *describe(const Leftover *leftover) {
        const bool is_page = leftover->kind == RECORD_PAGE;
        g_autofree char *word = text_shell_word(leftover->name);
        g_autofree char *selection =
                        leftover->owned ? g_strdup_printf("only checks with an owner, such as %s",
                                                          leftover->owned->name)
                                        : g_strdup("no check");
        g_autofree char *fact = g_strdup_printf("%s %s remains, but selects %s",
                        is_page ? "page" : "API token", leftover->name, selection);
        g_autofree char *advice = g_strdup_printf("if it is no longer needed, run \"quctl %s remove %s\"",
                        is_page ? "page" : "token", word);

        return diagnostic_new_advised(/* field= */ nullptr, fact, advice, /* remedy_consumed= */ nullptr);
}

void leftovers_warn(const Value *before, const Value *after, GPtrArray *warnings) {
        g_autoptr(GPtrArray) leftovers = find_leftovers(before, after);

        FOREACH (const Leftover, leftover, leftovers)
                g_ptr_array_add(warnings, describe(leftover));
}

static Difference *find_removal(const GPtrArray *differences, const Check *check) {
        FOREACH (Difference, difference, differences)
                if (difference->kind == DIFFERENCE_REMOVED && g_strcmp0(difference->id, check->id) == 0)
                        return difference;
        return nullptr;
}

static void add_name(char ***names, const char *name) {
        const unsigned n = *names ? g_strv_length(*names) : 0;

        *names = g_renew(char *, *names, n + 2);
        (*names)[n] = g_strdup(name);
        (*names)[n + 1] = nullptr;
}

void leftovers_note(const Value *before, const Value *after, const GPtrArray *differences) {
        g_autoptr(GPtrArray) leftovers = find_leftovers(before, after);

        FOREACH (const Leftover, leftover, leftovers) {
                Difference *removal = find_removal(differences, leftover->check);

                if (removal)
                        add_name(leftover->kind == RECORD_PAGE ? &removal->unused_pages
                                                               : &removal->unused_tokens,
                                        leftover->name);
        }
}
