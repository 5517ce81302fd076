/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/tag-groups.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/list.h"
#include "base/text.h"

#define NO_TAG "" /* stands for the checks without tags */

typedef struct Tag {
        const char *name;
        GPtrArray *sets; /* of TagSet: those with this tag, the largest first */
        unsigned place;  /* the earliest that it has among the tags of a set */
        bool leads;
} Tag;

/* The checks with the same tags. */
typedef struct TagSet {
        char *const *tags;
        GPtrArray *events; /* of Due */
        Tag *lead;         /* NULL: it has no incident of its own yet */
        unsigned search;   /* the last one of take_set() that has visited it */
} TagSet;

static void tag_free(void *tag) {
        g_ptr_array_unref(((Tag *) tag)->sets);
        g_free(tag);
}

static void tag_set_free(void *set) {
        g_ptr_array_unref(((TagSet *) set)->events);
        g_free(set);
}

/* ---- sets ---- */

static char *const *tags_of(const Due *event) {
        static char *const none[] = { (char *) NO_TAG, nullptr };

        assert(event->check);

        return event->check->tags && *event->check->tags ? event->check->tags : none;
}

static char *key_of(char *const *tags) {
        g_auto(GStrv) sorted = g_strdupv((char **) tags);

        qsort((void *) sorted, g_strv_length(sorted), sizeof *sorted, compare_strings_at);
        return g_strjoinv(",", sorted);
}

static int compare_sizes(gconstpointer p, gconstpointer q) {
        const TagSet *a = *(TagSet *const *) p, *b = *(TagSet *const *) q;

        return (int) b->events->len - (int) a->events->len;
}

/* Of TagSet, the largest first. */
static GPtrArray *find_sets(const GPtrArray *events) {
        g_autoptr(GHashTable) by_key = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);
        GPtrArray *sets = g_ptr_array_new_with_free_func(tag_set_free);

        FOREACH (Due, event, events) {
                g_autofree char *key = key_of(tags_of(event));
                TagSet *set = g_hash_table_lookup(by_key, key);

                if (!set) {
                        set = g_new(TagSet, 1);
                        *set = (TagSet){ .tags = tags_of(event), .events = g_ptr_array_new() };
                        g_ptr_array_add(sets, set);
                        (void) g_hash_table_insert(by_key, TAKE_PTR(key), set);
                }
                g_ptr_array_add(set->events, event);
        }
        g_ptr_array_sort(sets, compare_sizes); /* stable */
        return sets;
}

/* ---- the tags that lead ---- */

static bool is_no_tag(const Tag *tag) {
        return g_str_equal(tag->name, NO_TAG);
}

static int compare_turns(gconstpointer p, gconstpointer q) {
        const Tag *a = *(Tag *const *) p, *b = *(Tag *const *) q;

        if (is_no_tag(a) != is_no_tag(b))
                return is_no_tag(a) ? -1 : 1;
        if (a->sets->len != b->sets->len)
                return (int) b->sets->len - (int) a->sets->len;
        return (int) a->place - (int) b->place;
}

/* Of Tag, in the order of their turns. */
static GPtrArray *find_tags(const GPtrArray *sets) {
        g_autoptr(GHashTable) by_name = g_hash_table_new(g_str_hash, g_str_equal);
        GPtrArray *tags = g_ptr_array_new_with_free_func(tag_free);

        FOREACH (TagSet, set, sets)
                for (unsigned place = 0; set->tags[place]; place++) {
                        Tag *tag = g_hash_table_lookup(by_name, set->tags[place]);

                        if (!tag) {
                                tag = g_new(Tag, 1);
                                *tag = (Tag){ set->tags[place], g_ptr_array_new(), place };
                                g_ptr_array_add(tags, tag);
                                (void) g_hash_table_insert(by_name, set->tags[place], tag);
                        }
                        tag->place = MIN(tag->place, place);
                        g_ptr_array_add(tag->sets, set);
                }
        g_ptr_array_sort(tags, compare_turns); /* stable */
        return tags;
}

static TagSet *find_free_set(const Tag *tag) {
        FOREACH (TagSet, set, tag->sets)
                if (!set->lead)
                        return set;
        return nullptr;
}

/* Lets the tag lead one more set. If "prod" has taken the only set with "billing", it moves to another set.
 * Each step visits a set that has a lead, so there are fewer than TAG_GROUPS_MAX. */
static bool take_set(Tag *tag, unsigned search) {
        TagSet *free_set = find_free_set(tag);

        if (free_set) {
                free_set->lead = tag;
                return true;
        }
        FOREACH (TagSet, set, tag->sets) {
                if (set->lead == tag || set->search == search)
                        continue;
                set->search = search;
                if (take_set(set->lead, search)) {
                        set->lead = tag;
                        return true;
                }
        }
        return false;
}

/* There must be more sets than TAG_GROUPS_MAX. Returns the lead of the last incident, or NULL. */
static const Tag *choose_leads(const GPtrArray *tags) {
        unsigned n_led = 0, search = 0;

        for (unsigned turn = 0; n_led < TAG_GROUPS_MAX - 1; turn++) {
                Tag *tag = tags->pdata[turn % tags->len];

                if (take_set(tag, ++search)) {
                        tag->leads = true;
                        n_led++;
                }
        }
        FOREACH (const Tag, tag, tags)
                if (!tag->leads && find_free_set(tag))
                        return tag;
        return nullptr;
}

/* ---- the result ---- */

/* lead may be NULL. */
static void assign(const TagSet *set, Opens opens, unsigned group, const Tag *lead) {
        FOREACH (Due, event, set->events) {
                event->opens = opens;
                event->group = group;
                event->lead = lead && !is_no_tag(lead) ? lead->name : nullptr;
        }
}

void tag_groups_assign(const GPtrArray *events) {
        g_autoptr(GPtrArray) sets = find_sets(events);
        const bool is_crowded = sets->len > TAG_GROUPS_MAX;
        g_autoptr(GPtrArray) tags = is_crowded ? find_tags(sets) : nullptr;
        const Tag *last_lead = is_crowded ? choose_leads(tags) : nullptr;
        unsigned n_groups = 0;

        FOREACH (const TagSet, set, sets)
                if (is_crowded && !set->lead)
                        assign(set, OPENS_SHARED, TAG_GROUPS_MAX, last_lead);
                else
                        assign(set, set->events->len > 1 ? OPENS_SHARED : OPENS_OWN, n_groups++, set->lead);
}
