/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/repeats.h"

#include "base/list.h"
#include "model/incident.h"
#include "wording/wording.h"

static GHashTable *table_new(void) {
        return g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);
}

static char *key_of(const NoticeItem *item) {
        return g_strdup_printf("%d\n%s\n%s", item->event, notice_item_check_id(item),
                        item->transition->check->name ?: "");
}

/* A sample has copies of one item, which stand for different checks. */
static bool repeats(const NoticeItem *item, const NoticeItem *chosen) {
        return chosen && g_strcmp0(item->incident, chosen->incident) != 0;
}

static GPtrArray *without_repeats(const GPtrArray *items, GHashTable *chosen) {
        GPtrArray *kept = g_ptr_array_sized_new(items->len);

        FOREACH (NoticeItem, item, items) {
                g_autofree char *key = key_of(item);

                if (!repeats(item, g_hash_table_lookup(chosen, key)))
                        g_ptr_array_add(kept, item);
        }
        return kept;
}

static bool says_more(const NoticeItem *item, const NoticeItem *other) {
        const bool is_outage = incident_kind_of_item(item) == INCIDENT_OUTAGE;

        if (is_outage != (incident_kind_of_item(other) == INCIDENT_OUTAGE))
                return is_outage;
        return item->since > other->since;
}

GPtrArray *items_without_repeated_ends(const GPtrArray *items) {
        g_autoptr(GHashTable) begun = table_new();
        g_autoptr(GHashTable) chosen = table_new();

        FOREACH (const NoticeItem, item, items)
                if (notice_event_begins(item->event))
                        (void) g_hash_table_add(begun, g_strdup(notice_item_check_id(item)));
        FOREACH (NoticeItem, item, items) {
                g_autofree char *key = key_of(item);
                const NoticeItem *other = g_hash_table_lookup(chosen, key);

                if (wordings[item->event].event_class != CLASS_RECOVERED ||
                                g_hash_table_contains(begun, notice_item_check_id(item)))
                        continue;
                if (!other || says_more(item, other))
                        (void) g_hash_table_insert(chosen, TAKE_PTR(key), item);
        }
        return without_repeats(items, chosen);
}

GPtrArray *items_for_title(const GPtrArray *items) {
        g_autoptr(GHashTable) chosen = table_new();

        for (unsigned i = items->len; i-- > 0;)
                (void) g_hash_table_insert(chosen, key_of(items->pdata[i]), items->pdata[i]);
        return without_repeats(items, chosen);
}
