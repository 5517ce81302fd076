/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/side-effects.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/short-list.h"
#include "base/text.h"
#include "base/url-login.h"
#include "cluster/beat-url.h"
#include "cluster/dependencies.h"
#include "cluster/each-host.h"
#include "cluster/hosts.h"
#include "cluster/leftovers.h"
#include "cluster/lost-addresses.h"
#include "cluster/owned-fields.h"
#include "cluster/page-checks.h"
#include "cluster/paths.h"
#include "cluster/second-checks.h"
#include "config/diagnostic.h"
#include "config/own-host.h"
#include "model/page-css.h"
#include "model/page-words.h"
#include "model/path.h"
#include "model/remedy.h"
#include "model/tags.h"

#define NAMED_MAX 12 /* in one sentence */

/* A check that was added, removed or edited. One of the two may be NULL. */
typedef struct Changed {
        const Check *old, *new;
        const Check *successor; /* of the old one */
} Changed;

typedef struct Comparison {
        const Value *before, *after;
        GPtrArray *changed; /* of Changed */
        GPtrArray *warnings;
} Comparison;

static void say(Comparison *c, char *text_consumed) {
        g_ptr_array_add(c->warnings, diagnostic_new(0, 0, /* field= */ NULL, text_consumed));
}

static void advise(Comparison *c, const char *fact, const char *advice, Remedy *remedy_consumed) {
        g_ptr_array_add(c->warnings,
                        diagnostic_new_advised(/* field= */ NULL, fact, advice, remedy_consumed));
}

/* "page shop no longer shows web, db and 3 more". Says nothing if there are no entries. */
static void say_list(Comparison *c, const char *subject, const char *verb, const GPtrArray *entries) {
        GString *text;

        if (entries->len == 0)
                return;
        text = g_string_new(NULL);
        g_string_printf(text, "%s %s ", subject, verb);
        short_list_append(text, entries, NAMED_MAX);
        say(c, g_string_free(text, /* free_segment= */ FALSE));
}

/* A shell can also report a beat by the name of its check. */
static void say_lost_names(Comparison *c, const GPtrArray *names) {
        g_autoptr(GString) predicate = g_string_new(" stops working if it has the name ");
        g_autofree char *text = NULL, *fact = NULL;

        if (names->len == 0)
                return;
        short_list_append(predicate, names, NAMED_MAX);
        text = g_strconcat("a beat URL or \"quctl beat\"", predicate->str, NULL);
        fact = g_strconcat("the URLs that quptime shows have the ID, and keep working; but a beat URL",
                        predicate->str, NULL);
        g_ptr_array_add(c->warnings, diagnostic_new_worded(/* field= */ NULL, text, fact));
}

static GPtrArray *entries_new(void) {
        return g_ptr_array_new_with_free_func(g_free);
}

static const char *name_of(const Check *check) {
        return check->name ?: check->id;
}

static bool names(char *const *references, const Check *check) {
        return strv_has(references, check->id) || strv_has(references, check->name);
}

/* The check after the change. One that is replaced under the same name counts as the same. NULL: it is
 * gone. */
static const Check *successor(const Comparison *c, const Check *old) {
        return value_object(c->after, RECORD_CHECK, old->id) ?: dependencies_find(c->after, name_of(old));
}

/* A node that is removed leaves its references to the next one of its name. */
static char *name_of_lost(const Comparison *c, const Check *old) {
        const bool may_return = old->type == CHECK_NODE && !successor(c, old);

        return g_strconcat(name_of(old), may_return ? " (until a node of that name joins)" : "", NULL);
}

/* ---- pages ---- */

static bool page_lists(const Page *page, const Check *check) {
        FOREACH (const PageGroup, group, page->groups)
                if (names(group->checks, check))
                        return true;
        return names(page->checks, check);
}

static bool page_concerns(const Page *page, const Check *check) {
        if (!check)
                return false;
        FOREACH (const PageGroup, group, page->groups)
                if (tags_select(group->tags, check->tags))
                        return true;
        return tags_select(page->tags, check->tags) || page_lists(page, check);
}

/* Finding the checks of a page takes a pass over all checks. */
static bool page_may_differ(const Comparison *c, const Page *old, const Page *page) {
        if (!page_equal(old, page))
                return true;
        FOREACH (const Changed, changed, c->changed)
                if (page_concerns(page, changed->old) || page_concerns(page, changed->new))
                        return true;
        return false;
}

static char *entry_of(const PageCheck *shown) {
        if (g_strcmp0(shown->label, shown->check->name) == 0)
                return g_strdup(name_of(shown->check));
        return g_strdup_printf("%s as \"%s\"", name_of(shown->check), shown->label);
}

static bool has_label(const Page *page, const char *text) {
        FOREACH (const PageLabel, label, page->labels)
                if (g_strcmp0(label->label, text) == 0)
                        return true;
        return false;
}

/* What the user has just written into the page is no side effect. */
static void compare_shown(Comparison *c, const char *subject, const Page *old, const GArray *was,
                const Page *page, const GArray *is) {
        g_autoptr(GPtrArray) added = entries_new(), removed = entries_new(), renamed = entries_new();
        g_autoptr(GHashTable) rest = g_hash_table_new(NULL, NULL);

        for (unsigned i = 0; i < is->len; i++)
                (void) g_hash_table_insert(rest, (void *) g_array_index(is, PageCheck, i).check,
                                &g_array_index(is, PageCheck, i));
        for (unsigned i = 0; i < was->len; i++) {
                const PageCheck *then = &g_array_index(was, PageCheck, i);
                const PageCheck *now = g_hash_table_lookup(rest, successor(c, then->check));

                if (!now) {
                        g_ptr_array_add(removed, name_of_lost(c, then->check));
                        continue;
                }
                if (g_strcmp0(then->label, now->label) != 0 && !has_label(page, now->label))
                        g_ptr_array_add(renamed,
                                        g_strdup_printf("\"%s\" as \"%s\"", then->label, now->label));
                (void) g_hash_table_remove(rest, now->check);
        }
        for (unsigned i = 0; i < is->len; i++) {
                const PageCheck *now = &g_array_index(is, PageCheck, i);

                if (g_hash_table_contains(rest, now->check) &&
                                (!page_lists(page, now->check) || page_lists(old, now->check)))
                        g_ptr_array_add(added, entry_of(now));
        }
        say_list(c, subject, "now publishes the state, history and notes of", added);
        /* Only its tags can put an unnamed check on a new page. "quctl page add" knows the warning by
         * this. */
        if (!old->name && added->len > 0)
                ((Diagnostic *) c->warnings->pdata[c->warnings->len - 1])->remedy =
                                remedy_of_edit(REMEDY_EDIT_PAGE, page->name, "tags", /* value= */ NULL);
        say_list(c, subject, "now shows", renamed);
        say_list(c, subject, "no longer shows", removed);
}

/* As after "quctl check add URL". A check named "db" with the target db:5432 gives little away. */
static bool shows_target(const PageCheck *shown) {
        const char *host = url_split(shown->check->target ?: "", LOGIN_LIKELY).host;
        const size_t n = strcspn(host, ":/?# ");

        if (n == 0 || g_strcmp0(shown->label, shown->check->name) != 0 ||
                        g_ascii_strncasecmp(shown->label, host, n) != 0)
                return false;
        return memchr(host, '.', n) || shown->label[n] == ':' || shown->label[n] == '/';
}

static bool showed_target(const GArray *was, const char *name) {
        for (unsigned i = 0; i < was->len; i++)
                if (g_strcmp0(g_array_index(was, PageCheck, i).label, name) == 0)
                        return true;
        return false;
}

/* A page never shows a target, unless that is the name of the check. */
static void compare_targets(Comparison *c, const GArray *was, const Page *page, const GArray *is) {
        g_autoptr(GPtrArray) exposed = g_ptr_array_new();
        g_autofree char *label = NULL, *command = NULL, *advice = NULL;
        g_autoptr(GString) fact = NULL;
        Remedy *remedy;

        for (unsigned i = 0; i < is->len; i++) {
                const PageCheck *shown = &g_array_index(is, PageCheck, i);

                if (shows_target(shown) && !showed_target(was, shown->label) &&
                                !has_label(page, shown->label))
                        g_ptr_array_add(exposed, shown->check->name);
        }
        if (exposed->len == 0)
                return;

        fact = g_string_new(NULL);
        g_string_printf(fact, "page %s publishes the %s of ", page->name,
                        exposed->len == 1 ? "target in the name" : "targets in the names");
        short_list_append(fact, exposed, NAMED_MAX);
        label = g_strconcat(exposed->pdata[0], "=TEXT", NULL);
        remedy = remedy_of_edit(REMEDY_EDIT_PAGE, page->name, "labels", label);
        command = remedy_to_command(remedy);
        advice = g_strdup_printf("to show another name, run \"%s\"", command);
        advise(c, fact->str, advice, remedy);
}

/* A label hides the name of a check. If the check returns by a tag, that name is public. */
static void compare_labels(Comparison *c, const char *subject, const Page *old, const Page *page) {
        g_autoptr(GPtrArray) dropped = entries_new();

        FOREACH (const PageLabel, label, old->labels) {
                const Check *check = dependencies_find(c->before, label->check ?: "");
                g_autofree char *name = NULL;

                if (!check || successor(c, check) || has_label(page, label->label))
                        continue;
                name = name_of_lost(c, check);
                g_ptr_array_add(dropped, g_strdup_printf("\"%s\" of %s", label->label, name));
        }
        say_list(c, subject, dropped->len == 1 ? "loses the label" : "loses the labels", dropped);
}

/* The page has room for only some of the addresses that its labels no longer give. */
static void compare_badges(Comparison *c, const char *subject, const Page *old, const GArray *was,
                const Page *page, const GArray *is) {
        g_autoptr(GPtrArray) before = page_badges(old, was), after = page_badges(page, is);
        g_autoptr(GPtrArray) lost = entries_new();
        g_autoptr(GHashTable) shown = g_hash_table_new(NULL, NULL);

        for (unsigned i = 0; i < is->len; i++)
                (void) g_hash_table_add(shown, (void *) g_array_index(is, PageCheck, i).check);
        FOREACH (const PageBadge, badge, before) {
                const Check *then = value_object(c->before, RECORD_CHECK, badge->check);
                const Check *now = then ? successor(c, then) : NULL;

                if (now && g_hash_table_contains(shown, now) &&
                                g_strcmp0(page_badge_owner(after, badge->name), now->id) != 0)
                        g_ptr_array_add(lost, g_strdup_printf("%s.svg of %s", badge->name, name_of(now)));
        }
        say_list(c, subject, lost->len == 1 ? "loses the badge" : "loses the badges", lost);
}

static void compare_css(Comparison *c, const Page *old, const Page *page) {
        g_autofree char *blocked =
                        g_strcmp0(old->css, page->css) != 0 ? page_css_warning(page->name, page->css) : NULL;

        if (blocked)
                advise(c, blocked, PAGE_CSS_REMEDY,
                                remedy_of_edit(REMEDY_EDIT_PAGE, page->name, "css", /* value= */ NULL));
}

/* A stored page may fold a group that is gone, so this is no reason to refuse a page. */
static void compare_folded(Comparison *c, const Page *old, const Page *page) {
        for (char **name = page->folded; name && *name; name++) {
                const bool was_stale = strv_has(old->folded, *name) && !page_has_group(old, *name);
                g_autofree char *fact = NULL;

                if (page_has_group(page, *name) || was_stale)
                        continue;
                fact = g_strdup_printf("page %s has no group \"%s\" to fold", page->name, *name);
                advise(c, fact, "correct or remove that name",
                                remedy_of_edit(REMEDY_EDIT_PAGE, page->name, "folded", /* value= */ NULL));
        }
}

/* The names that several services of one group have, in words. The caller frees the array. */
static GPtrArray *find_doubled_names(const GArray *shown) {
        g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);
        GPtrArray *doubled = entries_new();

        for (unsigned i = 0; i < shown->len; i++) {
                const PageCheck *service = &g_array_index(shown, PageCheck, i);
                g_autofree char *entry = service->group ? g_strdup_printf("\"%s\" in %s", service->label,
                                                                          service->group)
                                                        : g_strdup_printf("\"%s\"", service->label);

                if (!g_hash_table_add(seen, g_strdup(entry)) &&
                                !g_ptr_array_find_with_equal_func(doubled, entry, g_str_equal, nullptr))
                        g_ptr_array_add(doubled, g_steal_pointer(&entry));
        }
        return doubled;
}

/* Visitors cannot tell such services apart. */
static void compare_doubled_names(Comparison *c, const char *subject, const GArray *was, const GArray *is) {
        g_autoptr(GPtrArray) before = find_doubled_names(was), doubled = find_doubled_names(is);

        for (unsigned i = doubled->len; i-- > 0;)
                if (g_ptr_array_find_with_equal_func(before, doubled->pdata[i], g_str_equal, nullptr))
                        g_ptr_array_remove_index(doubled, i);
        say_list(c, subject, "shows several services as", doubled);
}

/* "de" and "de-CH" are one language. */
static bool is_same_language(const Page *a, const Page *b) {
        const char *x = text_is_set(a->language) ? a->language : "en",
                   *y = text_is_set(b->language) ? b->language : "en";
        const size_t n = strcspn(x, "-");

        return n == strcspn(y, "-") && g_ascii_strncasecmp(x, y, n) == 0;
}

static void compare_words(Comparison *c, const Page *old, const Page *page) {
        g_autofree char *fact = NULL, *command = NULL, *advice = NULL;
        Remedy *remedy;

        if (!text_is_set(page->words) || g_strcmp0(old->words, page->words) != 0 ||
                        is_same_language(old, page))
                return;
        fact = g_strdup_printf("page %s keeps its own phrases from the previous language, so it may mix "
                               "two languages",
                        page->name);
        /* A language that is not built in needs phrases. */
        remedy = remedy_of_edit(REMEDY_EDIT_PAGE, page->name, "words",
                        !text_is_set(page->language) || page_language_find(page->language) ? "" : NULL);
        command = remedy_to_command(remedy);
        advice = g_strdup_printf("run \"%s\"", command);
        advise(c, fact, advice, remedy);
}

char *page_limit_text(const Page *page, size_t n_omitted) {
        return g_strdup_printf("page %s shows at most %d checks, and leaves out %zu", page->name,
                        PAGE_CHECKS_MAX, n_omitted);
}

static void compare_page(Comparison *c, const Page *old, const Page *page) {
        size_t n_omitted_before, n_omitted;
        g_autoptr(GArray) was = page_checks(c->before, old, &n_omitted_before);
        g_autoptr(GArray) is = page_checks(c->after, page, &n_omitted);
        g_autofree char *subject = g_strconcat("page ", page->name, NULL), *limit = NULL;

        if (old->name && g_strcmp0(old->name, page->name) != 0)
                say(c, g_strdup_printf("the address /%s/ of %s stops working", old->name, subject));
        compare_shown(c, subject, old, was, page, is);
        compare_targets(c, was, page, is);
        compare_labels(c, subject, old, page);
        compare_badges(c, subject, old, was, page, is);
        compare_doubled_names(c, subject, was, is);
        compare_css(c, old, page);
        compare_folded(c, old, page);
        compare_words(c, old, page);
        second_checks_warn_unshown(c->after, old, page, is, c->warnings);
        if (n_omitted <= n_omitted_before)
                return;
        limit = page_limit_text(page, n_omitted);
        advise(c, limit, PAGE_LIMIT_REMEDY, remedy_of(REMEDY_EDIT_PAGE, page->name));
}

static bool has_new_root(const Comparison *c, const Page *page) {
        const Page *old = value_object(c->before, RECORD_PAGE, page->id);

        return !old || !page_is_at_root(old) || g_strcmp0(old->url, page->url) != 0;
}

static void compare_root(Comparison *c, const GPtrArray *pages, const Page *page) {
        const Page *owner = page_root_owner(pages, page);
        g_autofree char *fact = NULL;

        if (!owner || owner == page || (!has_new_root(c, owner) && !has_new_root(c, page)))
                return;
        fact = g_strdup_printf("the URL of page %s shows page %s, which has the same host", page->name,
                        owner->name);
        advise(c, fact, "give one of them another URL",
                        remedy_of_edit(REMEDY_EDIT_PAGE, page->name, "url", /* value= */ NULL));
}

static void compare_pages(Comparison *c) {
        g_autoptr(GPtrArray) pages = value_in_order(c->after, RECORD_PAGE);
        const Page none = {};

        FOREACH (const Page, page, pages) {
                const Page *old = value_object(c->before, RECORD_PAGE, page->id) ?: &none;

                if (page_may_differ(c, old, page))
                        compare_page(c, old, page);
                compare_root(c, pages, page);
        }
}

/* ---- windows ---- */

static bool window_selects(const Maintenance *window, const Check *check) {
        return window && check &&
               (window->all || names(window->checks, check) || tags_select(window->tags, check->tags));
}

/* Like period_reaches(). */
static bool window_covers(const Value *value, const Maintenance *window, const Check *check) {
        return window_selects(window, check) ||
               (check && window_selects(window, check_sole_node(value, check)) &&
                               check_runs_on_its_node(check));
}

/* Otherwise a window that is gone was removed on purpose, or is over. */
static bool has_lost_all_checks(const Comparison *c, const Maintenance *window) {
        if (window->all || (window->tags && *window->tags) || !window->checks)
                return false;
        for (char **p = window->checks; *p; p++) {
                const Check *check = dependencies_find(c->before, *p);

                if (check && successor(c, check))
                        return false;
        }
        return true;
}

/* A check that is added or removed comes and goes with its tags. */
static void compare_window(Comparison *c, const Maintenance *old, const Maintenance *window) {
        g_autoptr(GPtrArray) added = entries_new(), removed = entries_new();
        g_autofree char *subject = g_strconcat("window ", old->name, NULL);

        if (!window && !has_lost_all_checks(c, old))
                return;
        FOREACH (const Changed, changed, c->changed) {
                const Check *then = changed->old, *now = changed->successor;

                if (!then || (!now && !names(old->checks, then)) ||
                                window_covers(c->before, old, then) == window_covers(c->after, window, now))
                        continue;
                g_ptr_array_add(window_covers(c->after, window, now) ? added : removed,
                                now ? g_strdup(name_of(now)) : name_of_lost(c, then));
        }
        say_list(c, subject, "now covers", added);
        say_list(c, subject, window ? "no longer covers" : "is removed with", removed);
}

/* node may be NULL. */
static bool gains_node(const Comparison *c, const Maintenance *window, const Check *node) {
        return window_selects(window, node) &&
               !window_selects(value_object(c->before, RECORD_WINDOW, window->id),
                               value_object(c->before, RECORD_CHECK, node->id));
}

static bool gains_any_node(const Comparison *c, const Maintenance *window) {
        for (size_t i = 0; i < value_n_voters(c->after); i++)
                if (gains_node(c, window, value_object(c->after, RECORD_CHECK, value_voter(c->after, i))))
                        return true;
        return false;
}

/* What follows for the checks of the nodes that the window did not have before. */
static void say_reach(Comparison *c, const Maintenance *window) {
        g_autoptr(GPtrArray) checks = value_in_order(c->after, RECORD_CHECK);
        g_autoptr(GPtrArray) hosted = entries_new(), probed = entries_new();
        g_autofree char *subject = g_strconcat("window ", window->name, NULL);

        FOREACH (const Check, check, checks)
                if (!check->disabled && !window_selects(window, check) &&
                                gains_node(c, window, check_sole_node(c->after, check)))
                        g_ptr_array_add(check_runs_on_its_node(check) ? hosted : probed,
                                        g_strdup(name_of(check)));
        say_list(c, subject, "also covers what runs on its nodes:", hosted);
        say_list(c, subject, "holds back CANNOT PROBE, but not DOWN, for", probed);
}

static bool is_on_a_page(const Value *value, const Maintenance *window) {
        g_autoptr(GPtrArray) pages = value_in_order(value, RECORD_PAGE);
        _cleanup_(selectors_freep) Selectors *by_tag = checks_by_tag(value);

        FOREACH (const Page, page, pages) {
                g_autoptr(GArray) shown =
                                page_checks_indexed(value, by_tag, page, /* ret_omitted= */ nullptr);

                for (unsigned i = 0; i < shown->len; i++)
                        if (window_covers(value, window, g_array_index(shown, PageCheck, i).check))
                                return true;
        }
        return false;
}

static bool announces_anew(const Maintenance *old, const Maintenance *window) {
        static const char *const fields[] = { "announce", "checks", "tags", "all" };

        if (!text_is_set(window->announce))
                return false;
        for (size_t i = 0; old && i < G_N_ELEMENTS(fields); i++)
                if (!object_field_equal(object_field(&maintenance_type, fields[i]), old, window))
                        return true;
        return !old;
}

static void compare_announcement(Comparison *c, const Maintenance *window) {
        if (announces_anew(value_object(c->before, RECORD_WINDOW, window->id), window) &&
                        !is_on_a_page(c->after, window))
                say(c, g_strdup_printf("no status page shows a check of window %s, so no one reads its "
                                       "announcement",
                                       window->name));
}

static void compare_windows(Comparison *c) {
        g_autoptr(GPtrArray) windows = value_in_order(c->before, RECORD_WINDOW);
        g_autoptr(GPtrArray) present = value_in_order(c->after, RECORD_WINDOW);

        FOREACH (const Maintenance, old, windows)
                compare_window(c, old, value_object(c->after, RECORD_WINDOW, old->id));
        FOREACH (const Maintenance, window, present) {
                if (gains_any_node(c, window))
                        say_reach(c, window);
                compare_announcement(c, window);
        }
}

/* ---- alerts ---- */

/* Adds the check if a tag gives it the alert, or takes that away. */
static void compare_pair(const Alert *old, const Check *then, const Alert *alert, const Check *now,
                GPtrArray *added, GPtrArray *removed) {
        const bool is_tagged = tags_select(alert->tags, now->tags);

        if (is_tagged != tags_select(old->tags, then->tags) && is_tagged == alert_applies(alert, now) &&
                        is_tagged != alert_applies(old, then))
                g_ptr_array_add(is_tagged ? added : removed, g_strdup(name_of(now)));
}

/* The first tags of an alert say what they do. So do the tags of a new check. */
static void compare_alert(Comparison *c, const Alert *old, const Alert *alert) {
        g_autoptr(GPtrArray) added = entries_new(), removed = entries_new();
        g_autofree char *subject = g_strconcat("alert ", alert->name, NULL);

        if (object_field_equal(object_field(&alert_type, "tags"), old, alert)) {
                FOREACH (const Changed, changed, c->changed)
                        if (changed->old && changed->new)
                                compare_pair(old, changed->old, alert, changed->new, added, removed);
        } else {
                size_t n;
                Record *const *checks = value_slice(c->after, RECORD_CHECK, &n);

                for (size_t i = 0; i < n; i++) {
                        const Check *then = value_object(c->before, RECORD_CHECK, checks[i]->id);

                        if (then)
                                compare_pair(old, then, alert, checks[i]->object, added, removed);
                }
        }
        say_list(c, subject, "now applies to", added);
        say_list(c, subject, "no longer applies to", removed);
}

static bool has_customer_by_tag(const Value *value, const Check *check) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *alert = records[i]->object;

                if (alert->customer && tags_select(alert->tags, check->tags))
                        return true;
        }
        return false;
}

/* The file of a new customer is often a copy, and may still have the tag of another one. */
static void compare_new_customer(Comparison *c, const Alert *alert) {
        g_autoptr(GPtrArray) foreign = entries_new();
        g_autofree char *subject = g_strconcat("alert ", alert->name, NULL);
        size_t n;
        Record *const *checks = value_slice(c->before, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *then = checks[i]->object;
                const Check *now = tags_select(alert->tags, then->tags) ? successor(c, then) : NULL;

                if (now && alert_applies(alert, now) && has_customer_by_tag(c->before, then))
                        g_ptr_array_add(foreign, g_strdup(name_of(now)));
        }
        say_list(c, subject, "applies to checks that already have a customer:", foreign);
}

static void compare_new_customers(Comparison *c) {
        RecordWalk walk;

        record_walk_init(&walk, c->before, c->after, RECORD_ALERT);
        while (record_walk_next(&walk)) {
                const Alert *old = walk.old ? walk.old->object : NULL;
                const Alert *alert = walk.new ? walk.new->object : NULL;

                if (alert && alert->customer && !(old && old->customer))
                        compare_new_customer(c, alert);
        }
}

static void compare_alerts(Comparison *c) {
        size_t n;
        Record *const *records = value_slice(c->before, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *old = records[i]->object;
                const Alert *alert = old->tags ? value_object(c->after, RECORD_ALERT, old->id) : NULL;

                if (alert)
                        compare_alert(c, old, alert);
        }
}

/* ---- dependencies ---- */

/* A check inherits the dependencies of a removed one, as far as its list has room. */
static bool lacks_inherited(const Comparison *c, const Check *old, const Check *check) {
        for (char **p = old->depends_on; p && *p; p++) {
                const Check *removed = dependencies_find(c->before, *p);

                if (!removed || successor(c, removed))
                        continue;
                for (char **q = removed->depends_on; q && *q; q++) {
                        const Check *other = dependencies_find(c->after, *q);

                        if (other && !names(check->depends_on, other))
                                return true;
                }
        }
        return false;
}

static bool is_full(const Check *check) {
        return check->depends_on && g_strv_length(check->depends_on) >= REFERENCES_MAX;
}

/* second_checks_warn() has a sentence for a second check. A node returns to its dependents. */
static bool loses_dependency(const Comparison *c, const Check *old) {
        for (char **p = old->depends_on; p && *p; p++) {
                const Check *other = dependencies_find(c->before, *p);

                if (other && other->type != CHECK_NODE && !successor(c, other) &&
                                !check_is_second_of(old, other))
                        return true;
        }
        return false;
}

static bool loses_path(const Comparison *c, const Check *old, const Check *check) {
        const Check *path = check_has_path(old) ? dependencies_find(c->before, old->via) : NULL;

        return path && !successor(c, path) && !check_has_path(check);
}

static void compare_paths(Comparison *c) {
        g_autoptr(GPtrArray) exposed = entries_new();

        FOREACH (const Changed, changed, c->changed)
                if (changed->old && changed->new && loses_path(c, changed->old, changed->new))
                        g_ptr_array_add(exposed, g_strdup(name_of(changed->new)));
        say_list(c, "without the check of their line,", "a dead line now causes DOWN or CANNOT PROBE for",
                        exposed);
}

/* The port of a tunnel is on loopback, and only a check behind it says that it is a line. */
static void compare_former_paths(Comparison *c) {
        g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
        g_autoptr(GPtrArray) former = entries_new();

        FOREACH (const Changed, changed, c->changed) {
                const Check *old = changed->old ? check_path(c->before, changed->old) : NULL;
                const Check *path = old ? successor(c, old) : NULL;

                if (path && g_hash_table_add(seen, (void *) path) && check_is_of_each_host(c->after, path))
                        g_ptr_array_add(former, g_strdup(name_of(path)));
        }
        say_list(c, "without a check behind its line,", "one dead tunnel now causes DOWN for", former);
}

static void compare_dependencies(Comparison *c) {
        g_autoptr(GPtrArray) full = entries_new(), released = entries_new();

        FOREACH (const Changed, changed, c->changed)
                if (changed->old && changed->new && loses_dependency(c, changed->old))
                        g_ptr_array_add(released, g_strdup(name_of(changed->new)));
        say_list(c, "a removed check", "no longer holds back the notifications of", released);
        FOREACH (const Changed, changed, c->changed)
                if (changed->old && changed->new && is_full(changed->new) &&
                                lacks_inherited(c, changed->old, changed->new))
                        g_ptr_array_add(full, g_strdup(name_of(changed->new)));
        say_list(c,
                        "a check has at most " G_STRINGIFY(
                                        REFERENCES_MAX) " dependencies, so some of the removed check's",
                        "do not pass to", full);
}

/* ---- beats ---- */

static bool url_works(const Comparison *c, const char *id_or_name, const char *token) {
        const Check *check = beat_url_check(c->after, id_or_name, token);

        return check && g_strcmp0(check->token, token) == 0;
}

static void compare_beats(Comparison *c) {
        g_autoptr(GPtrArray) all = entries_new(), by_id = entries_new(), by_name = entries_new();

        FOREACH (const Changed, changed, c->changed) {
                const Check *old = changed->old;
                bool keeps_id, keeps_name;

                if (!old || old->type != CHECK_BEAT)
                        continue;
                if (text_is_set(old->token)) {
                        keeps_id = url_works(c, old->id, old->token);
                        keeps_name = url_works(c, name_of(old), old->token);
                } else { /* "quctl beat" needs no token */
                        keeps_id = true;
                        keeps_name = !changed->new || value_check(c->after, name_of(old));
                }
                if (!keeps_id || !keeps_name)
                        g_ptr_array_add(keeps_id     ? by_name
                                        : keeps_name ? by_id
                                                     : all,
                                        g_strdup(name_of(old)));
        }
        say_list(c, "the previous beat URL", "stops working for", all);
        say_list(c, "a beat URL", "stops working if it has the ID of", by_id);
        say_lost_names(c, by_name);
}

#define URLS_ADVICE "to print them, run \"quctl check urls NAME\""

/* A script that has learned the nodes keeps reporting, but curl alone may know no other node. */
static void compare_receiver(Comparison *c, const Peer *removed) {
        g_autoptr(GPtrArray) checks = value_in_order(c->after, RECORD_CHECK), stranded = entries_new();
        g_autoptr(GString) fact = g_string_new(NULL);

        FOREACH (const Check, check, checks) {
                const Beat *beat = value_object(c->before, RECORD_BEAT, check->id);

                if (beat && g_strcmp0(beat->node_id, removed->node_id) == 0)
                        g_ptr_array_add(stranded, g_strdup(name_of(check)));
        }
        if (stranded->len == 0)
                return;
        g_string_printf(fact,
                        "node %s took the last beats of these checks, which need new URLs unless their "
                        "hosts "
                        "have learned another node: ",
                        peer_name(removed));
        short_list_append(fact, stranded, NAMED_MAX);
        advise(c, fact->str, URLS_ADVICE, /* remedy_consumed= */ NULL);
}

static void compare_nodes(Comparison *c) {
        g_autoptr(GPtrArray) peers = value_in_order(c->before, RECORD_PEER);

        FOREACH (const Peer, peer, peers)
                if (!value_peer(c->after, peer->node_id)) {
                        compare_receiver(c, peer);
                        lost_addresses_warn(c->after, peer, c->warnings);
                }
}

static void compare_beat_keys(Comparison *c) {
        const char *old = value_beat_key(c->before);
        g_autoptr(GPtrArray) checks = NULL, pinned = entries_new();

        if (!old || g_strcmp0(old, value_beat_key(c->after)) == 0)
                return;
        checks = value_in_order(c->before, RECORD_CHECK);
        FOREACH (const Check, check, checks)
                if (check->type == CHECK_BEAT && text_is_set(check->token))
                        g_ptr_array_add(pinned, g_strdup(name_of(check)));
        say_list(c, "the key for beats changes, so a URL file or curl line with the previous pin",
                        "stops working for", pinned);
}

bool side_effects_are_possible(const Value *before) {
        size_t n, n_pages, n_windows, n_tokens;
        Record *const *records = value_slice(before, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (check->type == CHECK_BEAT || check->nodes || check_has_dependencies(check) ||
                                check->owner)
                        return true;
        }
        records = value_slice(before, RECORD_ALERT, &n);
        for (size_t i = 0; i < n; i++)
                if (((const Alert *) records[i]->object)->tags)
                        return true;
        (void) value_slice(before, RECORD_PAGE, &n_pages);
        (void) value_slice(before, RECORD_WINDOW, &n_windows);
        (void) value_slice(before, RECORD_TOKEN, &n_tokens);
        return n_pages + n_windows + n_tokens > 0;
}

static bool matters(const Changed *changed) {
        static const char *const fields[] = { "name", "tags", "token", "depends_on", "via", "order", "nodes",
                "target" };

        if (!changed->old || !changed->new)
                return true;
        for (size_t i = 0; i < G_N_ELEMENTS(fields); i++)
                if (!object_field_equal(object_field(&check_type, fields[i]), changed->old, changed->new))
                        return true;
        return false;
}

/* Adding a check must not cost a pass over all checks. */
static bool has_lost_a_target(const Comparison *c) {
        FOREACH (const Changed, changed, c->changed)
                if (changed->old && (!changed->new || g_strcmp0(changed->old->target,
                                                                      changed->new->target) != 0))
                        return true;
        return false;
}

void side_effects_warn(const Value *before, const Value *after, GPtrArray *warnings) {
        g_autoptr(GPtrArray) changed = g_ptr_array_new_with_free_func(g_free);
        Comparison c = { before, after, changed, warnings };
        RecordWalk walk;

        record_walk_init(&walk, before, after, RECORD_CHECK);
        while (record_walk_next(&walk)) {
                Changed pair = { walk.old ? walk.old->object : NULL, walk.new ? walk.new->object : NULL };

                if (!matters(&pair))
                        continue;
                pair.successor = pair.old ? successor(&c, pair.old) : NULL;
                g_ptr_array_add(changed, g_memdup2(&pair, sizeof pair));
        }
        compare_pages(&c);
        compare_windows(&c);
        compare_alerts(&c);
        compare_new_customers(&c);
        compare_dependencies(&c);
        compare_paths(&c);
        compare_former_paths(&c);
        if (has_lost_a_target(&c))
                second_checks_warn(before, after, warnings);
        compare_beats(&c);
        compare_nodes(&c);
        compare_beat_keys(&c);
        owned_fields_warn(before, after, warnings);
        leftovers_warn(before, after, warnings);
}
