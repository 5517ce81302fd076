/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/page-checks.h"

#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "cluster/dependencies.h"
#include "model/tags.h"

/* A group, or the page's own lists. */
typedef struct Section {
        const PageGroup *group;
        GPtrArray *checks; /* the named ones first */
        unsigned n_named;
} Section;

static void add_named(Section *section, const Value *value, GHashTable *placed) {
        for (char **name = section->group->checks; name && *name; name++) {
                Check *check = dependencies_find(value, *name);

                if (check && g_hash_table_add(placed, check))
                        g_ptr_array_add(section->checks, check);
        }
        section->n_named = section->checks->len;
}

static int compare_order(const void *a, const void *b) {
        const Check *x = *(Check *const *) a, *y = *(Check *const *) b;

        return x->order == y->order ? strcmp(x->id, y->id) : x->order < y->order ? -1 : 1;
}

Selectors *checks_by_tag(const Value *value) {
        Selectors *by_tag = selectors_new();
        size_t n;
        Record *const *records = value_index(value, RECORD_CHECK, VALUE_WITH_TAGS, &n);

        for (size_t i = 0; i < n; i++)
                selectors_add(by_tag, ((const Check *) records[i]->object)->tags, records[i]->object);
        return by_tag;
}

static void find_among_all(char *const *entries, const Value *value, GHashTable *placed, GPtrArray *found) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_CHECK, &n);

        for (size_t i = 0; entries && i < n; i++) {
                Check *check = records[i]->object;

                if (tags_select(entries, check->tags) && g_hash_table_add(placed, check))
                        g_ptr_array_add(found, check);
        }
}

/* "shop+prod" selects only checks that have the tag "shop", or that very text as a tag. */
static void find_in_index(
                char *const *entries, const Selectors *by_tag, GHashTable *placed, GPtrArray *found) {
        for (; entries && *entries; entries++) {
                g_auto(GStrv) parts = tag_parts(*entries);
                const char *const tags[] = { *entries, parts[0] };

                for (size_t i = 0; i < (parts[1] ? 2 : 1); i++)
                        FOREACH (Check, check, selectors_find(by_tag, tags[i]))
                                if (tag_selects(*entries, check->tags) && g_hash_table_add(placed, check))
                                        g_ptr_array_add(found, check);
        }
}

/* Sorts only what it finds. Sorting 10,000 checks for each page would hold the loop. */
static void add_tagged(Section *section, const Value *value, const Selectors *by_tag, GHashTable *placed) {
        g_autoptr(GPtrArray) found = g_ptr_array_new();

        if (by_tag)
                find_in_index(section->group->tags, by_tag, placed, found);
        else
                find_among_all(section->group->tags, value, placed, found);
        g_ptr_array_sort(found, compare_order);
        g_ptr_array_extend(section->checks, found, /* func= */ NULL, /* user_data= */ NULL);
}

/* NULL: it has none. */
static const char *label_of(const Page *page, const Check *check) {
        FOREACH (const PageLabel, label, page->labels)
                if (g_strcmp0(label->check, check->id) == 0 || g_strcmp0(label->check, check->name) == 0)
                        return label->label;
        return NULL;
}

GArray *page_checks_indexed(
                const Value *value, const Selectors *by_tag, const Page *page, size_t *ret_omitted) {
        GArray *shown = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(PageCheck));
        g_autoptr(GHashTable) placed = g_hash_table_new(NULL, NULL);
        const PageGroup own = { .checks = page->checks, .tags = page->tags };
        const unsigned n = list_length(page->groups) + 1;
        g_autofree Section *sections = g_new(Section, n);
        unsigned room; /* for checks that only a tag selects */

        for (unsigned i = 0; i < n; i++)
                sections[i] = (Section){ .group = i == 0 ? &own : page->groups->pdata[i - 1],
                        .checks = g_ptr_array_new() };
        /* The page's own lists are shown first, but choose last. */
        for (unsigned i = 1; i <= n; i++)
                add_named(&sections[i % n], value, placed);
        room = PAGE_CHECKS_MAX - MIN(g_hash_table_size(placed), PAGE_CHECKS_MAX);
        for (unsigned i = 1; i <= n; i++)
                add_tagged(&sections[i % n], value, by_tag, placed);

        for (unsigned i = 0; i < n; i++) {
                g_autoptr(GPtrArray) checks = sections[i].checks;
                const unsigned n_tagged = MIN(checks->len - sections[i].n_named, room);

                room -= n_tagged;
                g_ptr_array_set_size(checks, (int) (sections[i].n_named + n_tagged));
                FOREACH (const Check, check, checks)
                        if (shown->len < PAGE_CHECKS_MAX) {
                                const char *label = label_of(page, check);
                                const PageCheck entry = { check, sections[i].group->name,
                                        label ?: check->name, .is_labelled = label };

                                g_array_append_val(shown, entry);
                        }
        }
        if (ret_omitted)
                *ret_omitted = g_hash_table_size(placed) - shown->len;
        return shown;
}

GArray *page_checks(const Value *value, const Page *page, size_t *ret_omitted) {
        return page_checks_indexed(value, /* by_tag= */ NULL, page, ret_omitted);
}

static bool selects_any(const Value *value, const Page *page, char *const *check_ids) {
        for (; check_ids && *check_ids; check_ids++)
                if (page_selects_check(page, value_object(value, RECORD_CHECK, *check_ids)))
                        return true;
        return false;
}

bool page_shows_any(const Value *value, const Page *page, char *const *check_ids) {
        g_autoptr(GArray) shown = NULL;

        if (!selects_any(value, page, check_ids))
                return false;

        shown = page_checks(value, page, /* ret_omitted= */ NULL);
        for (unsigned i = 0; i < shown->len; i++)
                if (strv_has(check_ids, g_array_index(shown, PageCheck, i).check->id))
                        return true;
        return false;
}

bool page_selects_tags(const Page *page, char *const *tags) {
        FOREACH (const PageGroup, group, page->groups)
                if (tags_select(group->tags, tags))
                        return true;
        return tags_select(page->tags, tags);
}

bool page_selects_check(const Page *page, const Check *check) {
        return check && (page_selects_tags(page, check->tags) || page_names_check(page, check->id) ||
                                        page_names_check(page, check->name ?: ""));
}

bool page_checks_may_differ(const Page *page, const Check *old, const Check *check) {
        if (old && check && old->order == check->order && g_strcmp0(old->name, check->name) == 0 &&
                        object_field_equal(object_field(&check_type, "tags"), old, check))
                return false;
        return page_selects_check(page, old) || page_selects_check(page, check);
}

PageLook *page_look_of(const Page *page, const GArray *shown) {
        g_autofree char *wording = g_strjoin("\n", text_is_set(page->language) ? page->language : "en",
                        text_is_set(page->time_zone) ? page->time_zone : "UTC", page->words ?: "", NULL);
        PageLook *look = page_look_copy(&(PageLook){ .page = page->id, .after_usec = page->after_usec });

        look->wording = g_compute_checksum_for_string(G_CHECKSUM_SHA256, wording, -1);
        look->services = object_list_new(&look_service_type);
        for (unsigned i = 0; i < shown->len; i++) {
                const PageCheck *entry = &g_array_index(shown, PageCheck, i);
                const LookService service = { .check = entry->check->id,
                        .label = (char *) entry->label,
                        .group = (char *) entry->group,
                        .is_labelled = entry->is_labelled };

                g_ptr_array_add(look->services, look_service_copy(&service));
        }
        return look;
}

const Check *page_degrader_of(const Value *value, const Page *page, const Check *check) {
        FOREACH (const PageDegrader, degrader, page->degraded_by)
                if (g_strcmp0(degrader->check, check->id) == 0 ||
                                g_strcmp0(degrader->check, check->name) == 0)
                        return dependencies_find(value, degrader->by ?: "");
        return NULL;
}

GPtrArray *page_badges(const Page *page, const GArray *shown) {
        GPtrArray *badges = g_ptr_array_new_with_free_func(page_badge_free_item);
        g_autoptr(GHashTable) owners = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GHashTable) listed = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (const PageBadge, kept, page->badges)
                if (kept->name && kept->check)
                        g_hash_table_insert(owners, kept->name, kept->check);
        for (unsigned i = 0; i < shown->len; i++) {
                const PageCheck *service = &g_array_index(shown, PageCheck, i);
                g_autofree char *base = page_badge_name(service->label);
                PageBadge *badge = page_badge_copy(&(PageBadge){ base, service->check->id });
                const char *owner;

                for (unsigned n = 2; (owner = g_hash_table_lookup(owners, badge->name)) &&
                                     !g_str_equal(owner, badge->check);
                                n++) {
                        g_free(badge->name);
                        badge->name = g_strdup_printf("%s-%u", base, n);
                }
                g_hash_table_insert(owners, badge->name, badge->check);
                g_hash_table_add(listed, badge->name);
                g_ptr_array_add(badges, badge);
        }
        FOREACH (const PageBadge, kept, page->badges)
                if (kept->name && kept->check && g_hash_table_add(listed, kept->name))
                        g_ptr_array_add(badges, page_badge_copy(kept));
        return badges;
}

const char *page_badge_owner(const GPtrArray *badges, const char *name) {
        FOREACH (const PageBadge, badge, badges)
                if (g_strcmp0(badge->name, name) == 0)
                        return badge->check;
        return NULL;
}
