/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/resolution.h"

#include "base/text.h"
#include "cluster/public-checks.h"
#include "history/cards.h"
#include "page/parts.h"

/* The keys are borrowed from the value. */
static void add_check(const Value *value, const char *id_or_name, GHashTable *ids) {
        const Check *check = value_check(value, id_or_name);

        if (check)
                (void) g_hash_table_add(ids, check->id);
}

static char **list_of(GHashTable *ids) {
        g_autofree char **keys = (char **) g_hash_table_get_keys_as_array(ids, /* length= */ NULL);

        return g_strdupv(keys);
}

static void add_cards(Holds *holds, GHashTable *ids) {
        g_auto(GStrv) services = list_of(ids), selected = NULL;
        g_autoptr(GPtrArray) second_checks = public_second_checks(holds->value, services), cards = NULL;
        uint64_t total;

        FOREACH (const Check, second, second_checks)
                (void) g_hash_table_add(ids, second->id);
        selected = list_of(ids);
        cards = cards_list(holds, /* open_notes= */ NULL, &(CardFilter){ selected }, &total);
        g_ptr_array_set_free_func(cards, card_free_item);
        FOREACH (const Card, card, cards)
                if (card->is_selected)
                        FOREACH (const CardCheck, check, card->checks)
                                add_check(holds->value, check->id, ids);
}

/* The note that the draft corrects, or else the last one of its thread. */
static const StatusNote *find_previous(const GPtrArray *notes, const StatusNote *draft) {
        const StatusNote *previous = NULL;

        FOREACH (const StatusNote, note, notes) {
                if (g_strcmp0(note->id, draft->id) == 0)
                        return note;
                if (g_strcmp0(note->thread, draft->thread) == 0)
                        previous = note;
        }
        return previous;
}

static bool declares_end(const StatusNote *draft, const StatusNote *previous) {
        const bool is_repetition =
                        previous->status == NOTE_RESOLVED && (text_is_set(draft->id) || draft->keeps_state);

        return draft->status == NOTE_RESOLVED && text_is_set(draft->text) && !is_repetition &&
               !note_is_notice(previous);
}

static void add_subject(
                const Value *value, const StatusNote *note, GHashTable *ids, Resolution *resolution) {
        resolution->all |= note->all;
        for (char **id = note->checks; id && *id; id++)
                add_check(value, *id, ids);
}

Resolution *resolution_find(Holds *holds, const GPtrArray *notes, const StatusNote *draft) {
        g_autoptr(GHashTable) ids = g_hash_table_new(g_str_hash, g_str_equal);
        const StatusNote *previous = find_previous(notes, draft);
        Resolution *resolution = resolution_new();
        _cleanup_(parts_freep) Parts *parts = NULL;
        g_auto(GStrv) named = NULL;
        StatusNote end = *draft;

        if (!previous || !declares_end(draft, previous))
                return resolution;

        add_subject(holds->value, draft, ids, resolution);
        named = list_of(ids);
        end.checks = named;
        parts = parts_of_thread(notes, previous->thread);
        parts_add(parts, &end);
        FOREACH (const StatusNote, note, notes)
                if (parts_last(parts, note) == &end)
                        add_subject(holds->value, note, ids, resolution);
        if (!draft->keeps_others)
                add_cards(holds, ids);
        resolution->checks = list_of(ids);
        return resolution;
}

/* resolved: the IDs of the checks whose last note has resolved them */
static void follow_note(const Value *value, const StatusNote *note, GHashTable *resolved) {
        if (note->all)
                g_hash_table_remove_all(resolved);
        for (char **id = note->checks; id && *id; id++)
                if (note->status == NOTE_RESOLVED)
                        add_check(value, *id, resolved);
                else
                        (void) g_hash_table_remove(resolved, *id);
}

bool resolution_leaves_no_service(const Value *value, const GPtrArray *notes, const StatusNote *draft) {
        g_autoptr(GHashTable) resolved = g_hash_table_new(g_str_hash, g_str_equal), public = NULL;
        GHashTableIter iter;
        bool is_for_all = false;
        void *services;

        if (!draft->keeps_others || draft->status != NOTE_RESOLVED || text_is_set(draft->id))
                return false;
        FOREACH (const StatusNote, note, notes)
                if (g_strcmp0(note->thread, draft->thread) == 0) {
                        follow_note(value, note, resolved);
                        is_for_all |= note->all;
                }
        if (!is_for_all)
                return false;

        follow_note(value, draft, resolved);
        public = public_services(value);
        for (g_hash_table_iter_init(&iter, public); g_hash_table_iter_next(&iter, NULL, &services);)
                FOREACH (const Check, service, (const GPtrArray *) services)
                        if (!g_hash_table_contains(resolved, service->id))
                                return false;
        return true;
}
