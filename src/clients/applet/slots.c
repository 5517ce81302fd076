/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/slots.h"

#include <assert.h>

#include "applet/grouped.h"
#include "base/limits.h"

#define FOLLOWS_USEC (2 * USEC_PER_MINUTE)
#define OUTDATED_USEC (30 * USEC_PER_SEC) /* the default interval of a check */

typedef struct Slot {
        char *id;
        bool is_down;
        GHashTable *rows;     /* ID of a check -> Row, with a reference; empty: the slot is free */
        GHashTable *named;    /* IDs of the checks in its text */
        GHashTable *news;     /* IDs of the rows that need a banner, borrowed */
        usec_t again_usec;    /* when several checks may get the next banner */
        usec_t outdated_usec; /* since when is_outdated(); 0: it is not */
} Slot;

struct Slots {
        const NotificationSink *sink;
        void *userdata;
        GPtrArray *all; /* of Slot */
};

/* ---- which check is where ---- */

static bool is_free(const Slot *slot) {
        return g_hash_table_size(slot->rows) == 0;
}

static Slot *find_own(const Slots *slots, const char *check_id) {
        FOREACH (Slot, slot, slots->all)
                if (g_hash_table_contains(slot->rows, check_id))
                        return slot;
        return NULL;
}

static gboolean has_incident(void *id, void *row, void *incident) {
        return incident && g_strcmp0(((const Row *) row)->incident, incident) == 0;
}

static Slot *find_shared(const Slots *slots, const Row *row) {
        if (!row->incident)
                return NULL;
        FOREACH (Slot, slot, slots->all)
                if (slot->is_down == (row->state == ROW_DOWN) &&
                                g_hash_table_find(slot->rows, has_incident, row->incident))
                        return slot;
        return NULL;
}

static void withdraw(const Slots *slots, Slot *slot) {
        slots->sink->withdraw(slots->userdata, slot->id);
        g_hash_table_remove_all(slot->news);
        g_hash_table_remove_all(slot->named);
        g_hash_table_remove_all(slot->rows);
        slot->again_usec = 0;
}

/* A recovery yields its slot if no other is free. */
static Slot *take_free(Slots *slots) {
        FOREACH (Slot, slot, slots->all)
                if (is_free(slot))
                        return slot;
        FOREACH (Slot, slot, slots->all)
                if (!slot->is_down) {
                        withdraw(slots, slot);
                        return slot;
                }
        return NULL;
}

bool slots_have(const Slots *slots, const char *check_id) {
        return find_own(slots, check_id);
}

bool slots_can_join(const Slots *slots, const Row *row) {
        return find_shared(slots, row);
}

void slots_remove(Slots *slots, const char *check_id) {
        Slot *slot = find_own(slots, check_id);

        if (!slot)
                return;
        (void) g_hash_table_remove(slot->news, check_id);
        (void) g_hash_table_remove(slot->rows, check_id);
        if (is_free(slot))
                withdraw(slots, slot);
}

bool slots_add(Slots *slots, Row *row) {
        Slot *slot;

        slots_remove(slots, row->id);
        slot = find_shared(slots, row) ?: take_free(slots);
        if (!slot)
                return false;

        slot->is_down = row->state == ROW_DOWN;
        (void) g_hash_table_insert(slot->rows, row->id, g_object_ref(row));
        if (!g_hash_table_contains(slot->named, row->id))
                slots_renew(slots, row->id);
        return true;
}

void slots_renew(Slots *slots, const char *check_id) {
        Slot *slot = find_own(slots, check_id);

        assert(slot);

        (void) g_hash_table_add(slot->news, ((Row *) g_hash_table_lookup(slot->rows, check_id))->id);
}

/* ---- the text ---- */

/* The delays of an incident end one after another. If shop is due at 14:01:00 and cart at 14:01:20, the
 * notification names both at 14:01:00. So there is one banner, and its button leaves nothing to escalate. A
 * check that is held back, or has a much longer delay, is left out. */
static gboolean is_followed_by(void *id, void *member, void *other) {
        const Row *first = member, *row = other;

        return has_incident(id, member, row->incident) &&
               row->due_usec <= usec_add(first->due_usec, FOLLOWS_USEC);
}

static int compare_news(const void *a, const void *b, void *news) {
        const Row *x = *(Row *const *) a, *y = *(Row *const *) b;

        return g_hash_table_contains(news, y->id) - g_hash_table_contains(news, x->id) ?: row_compare(x, y);
}

/* Of Row, borrowed. The news come first, because the desktop cuts a long text. */
static GPtrArray *list_rows(const Slots *slots, const Slot *slot, const Board *board) {
        GPtrArray *rows = g_ptr_array_new();
        GHashTableIter iter;
        void *member;

        for (g_hash_table_iter_init(&iter, slot->rows); g_hash_table_iter_next(&iter, NULL, &member);)
                g_ptr_array_add(rows, member);
        FOREACH (Row, row, board->down)
                if (slot->is_down && row->due_usec > 0 && !slots_have(slots, row->id) &&
                                g_hash_table_find(slot->rows, is_followed_by, row))
                        g_ptr_array_add(rows, row);
        g_ptr_array_sort_with_data(rows, compare_news, slot->news);
        return rows;
}

/* A check stays in the slot of its outage while its RECOVERED waits, but no new banner may call it down. */
static bool may_name(const Slot *slot, const Row *row) {
        return slot->is_down == (row->state == ROW_DOWN);
}

static void keep_nameable(const Slot *slot, GPtrArray *rows) {
        for (unsigned i = rows->len; i > 0; i--)
                if (!may_name(slot, rows->pdata[i - 1]))
                        (void) g_ptr_array_remove_index(rows, i - 1);
}

static char *title_of(const Slot *slot, const GPtrArray *rows) {
        const Row *first = rows->pdata[0];

        if (slot->is_down)
                return outage_title(rows_tally(rows), first->name);
        return ended_outage_title(rows->len, first->name, /* are_up= */ true);
}

static bool fail_alike(const GPtrArray *rows) {
        const Row *first = rows->pdata[0];

        FOREACH (const Row, row, rows)
                if (row->outage != OUTAGE_DOWN || !g_str_equal(row->detail, first->detail))
                        return false;
        return true;
}

/* The findings come first, because the button acknowledges them, and the desktop cuts a long text. */
static char *state_each(const GPtrArray *rows) {
        g_autofree char *findings = rows_findings_text(rows);
        GString *text = g_string_new(findings);

        FOREACH (const Row, row, rows)
                if (!row_as_server(row))
                        g_string_append_printf(text, "%s%s %s%s%s", text->len > 0 ? ". " : "", row->name,
                                        outage_predicate(row->outage), *row->detail ? ": " : "",
                                        row->detail);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static char *body_of(const Slot *slot, const GPtrArray *rows) {
        const char *reason = slot->is_down ? ((const Row *) rows->pdata[0])->detail : "";
        g_autoptr(GString) names = g_string_new(NULL);
        unsigned n = 0;

        if (rows->len == 1)
                return g_strdup(reason);
        if (slot->is_down && !fail_alike(rows))
                return state_each(rows);
        FOREACH (const Row, row, rows)
                grouped_append_name(names, n++, row->name);
        return g_strconcat(names->str, *reason ? ": " : "", reason, NULL);
}

/* ---- showing ---- */

/* text: replaces the body; may be NULL */
static void show(const Slots *slots, Slot *slot, const GPtrArray *rows, const char *text) {
        g_autoptr(GPtrArray) ids = g_ptr_array_new_null_terminated(1, /* element_free_func= */ NULL, TRUE);
        g_autofree char *title = title_of(slot, rows), *body = body_of(slot, rows);

        g_hash_table_remove_all(slot->news);
        g_hash_table_remove_all(slot->named);
        slot->outdated_usec = 0;
        FOREACH (const Row, row, rows) {
                (void) g_hash_table_add(slot->named, g_strdup(row->id));
                if (ids->len < CHANGE_AFFECTED_MAX)
                        g_ptr_array_add(ids, row->id);
        }
        slots->sink->show(slots->userdata,
                        &(Notification){ slot->id, title, text ?: body,
                                        slot->is_down ? URGENCY_URGENT : URGENCY_NORMAL, ids->pdata[0],
                                        slot->is_down ? (const char *const *) ids->pdata : NULL });
}

/* Whether the text names a check that has left, or lacks one that has relapsed. */
static bool is_outdated(const Slot *slot, const GPtrArray *rows) {
        unsigned n = 0;

        FOREACH (const Row, row, rows)
                if (g_hash_table_contains(slot->named, row->id))
                        n++;
                else if (g_hash_table_contains(slot->rows, row->id) && may_name(slot, row))
                        return true;
        return n < g_hash_table_size(slot->named);
}

/* If one check has left, the others usually follow, and the notification is withdrawn without a banner. */
static usec_t next_banner(const Slot *slot) {
        if (g_hash_table_size(slot->news) > 0)
                return g_hash_table_size(slot->rows) > 1 ? slot->again_usec : 0;
        return slot->outdated_usec > 0 ? slot->outdated_usec + OUTDATED_USEC : USEC_INFINITY;
}

static usec_t update(const Slots *slots, Slot *slot, const Board *board, usec_t now_usec) {
        g_autoptr(GPtrArray) rows = list_rows(slots, slot, board);

        if (!is_outdated(slot, rows))
                slot->outdated_usec = 0;
        else if (slot->outdated_usec == 0)
                slot->outdated_usec = now_usec;

        keep_nameable(slot, rows);
        if (rows->len == 0)
                return USEC_INFINITY;
        if (next_banner(slot) <= now_usec) {
                show(slots, slot, rows, /* text= */ NULL);
                slot->again_usec = now_usec + NOTIFICATIONS_WINDOW_USEC;
        }
        return next_banner(slot);
}

usec_t slots_update(Slots *slots, const Board *board, usec_t now_usec) {
        usec_t next_usec = USEC_INFINITY;

        FOREACH (Slot, slot, slots->all) {
                const usec_t own_usec = is_free(slot) ? USEC_INFINITY : update(slots, slot, board, now_usec);

                next_usec = MIN(next_usec, own_usec);
        }
        return next_usec;
}

static bool names_any(const Slot *slot, const char *const *check_ids) {
        for (const char *const *id = check_ids; *id; id++)
                if (g_hash_table_contains(slot->named, *id))
                        return true;
        return false;
}

bool slots_repeat(Slots *slots, const Board *board, const char *const *check_ids, const char *text) {
        bool has_shown = false;

        FOREACH (Slot, slot, slots->all)
                if (slot->is_down && names_any(slot, check_ids)) {
                        g_autoptr(GPtrArray) rows = list_rows(slots, slot, board);

                        keep_nameable(slot, rows);
                        if (rows->len == 0)
                                continue;
                        show(slots, slot, rows, text);
                        has_shown = true;
                }
        return has_shown;
}

/* ---- lifecycle ---- */

Slots *slots_new(const NotificationSink *sink, void *userdata) {
        Slots *slots = g_new(Slots, 1);

        *slots = (Slots){ sink, userdata, g_ptr_array_new_with_free_func(g_free) };
        for (int i = 0; i < NOTIFICATIONS_SLOTS; i++) {
                Slot *slot = g_new0(Slot, 1);

                g_ptr_array_add(slots->all, slot);
                slot->id = g_strdup_printf("check-%d", i);
                slot->rows = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, g_object_unref);
                slot->named = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
                slot->news = g_hash_table_new(g_str_hash, g_str_equal);
                withdraw(slots, slot);
        }
        return slots;
}

Slots *slots_free(Slots *slots) {
        if (!slots)
                return NULL;

        FOREACH (Slot, slot, slots->all) {
                withdraw(slots, slot);
                g_hash_table_unref(slot->news);
                g_hash_table_unref(slot->named);
                g_hash_table_unref(slot->rows);
                g_free(slot->id);
        }
        g_ptr_array_unref(slots->all);
        g_free(slots);
        return NULL;
}
