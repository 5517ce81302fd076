/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/withdrawals.h"

#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "history/cluster-past.h"
#include "history/numbers.h"
#include "store/file.h"
#include "wire/codec.h"

#define KEPT_MAX 1000
#define FILE_MAX_BYTES ((size_t) KEPT_MAX * 8 * NAME_MAX_BYTES)

typedef struct Withdrawal {
        uint64_t number; /* of the entry */
        char *note;      /* ID */
} Withdrawal;

struct Withdrawals {
        GPtrArray *notes; /* of Withdrawal, by ascending number */
        char *path;
        bool is_unsaved;
};

static const Field withdrawal_fields[] = {
        FIELD(Withdrawal, number, FIELD_UINT),
        FIELD(Withdrawal, note, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
};
static const ObjectType withdrawal_type = OBJECT_TYPE(Withdrawal, "withdrawal", withdrawal_fields);

static const Field withdrawals_fields[] = {
        FIELD(Withdrawals, notes, FIELD_LIST, .object = &withdrawal_type, .max = KEPT_MAX),
};
static const ObjectType withdrawals_type = OBJECT_TYPE(Withdrawals, "withdrawals", withdrawals_fields);

Withdrawals *withdrawals_new(const char *database_path) {
        Withdrawals *withdrawals = object_new(&withdrawals_type);

        withdrawals->notes = object_list_new(&withdrawal_type);
        withdrawals->path = g_strconcat(database_path, WITHDRAWALS_SUFFIX, NULL);
        return withdrawals;
}

Withdrawals *withdrawals_free(Withdrawals *withdrawals) {
        if (!withdrawals)
                return NULL;

        g_free(withdrawals->path);
        return object_free(&withdrawals_type, withdrawals);
}

/* Returns whether it is new. */
static bool insert(GPtrArray *notes, const Withdrawal *added) {
        unsigned position = 0;

        FOREACH (const Withdrawal, known, notes) {
                if (known->number == added->number && g_strcmp0(known->note, added->note) == 0)
                        return false;
                position += known->number < added->number;
        }
        if (notes->len == KEPT_MAX && position == 0)
                return false;
        g_ptr_array_insert(notes, (int) position, object_copy(&withdrawal_type, added));
        if (notes->len > KEPT_MAX)
                (void) object_free(&withdrawal_type, g_ptr_array_steal_index(notes, 0));
        return true;
}

void withdrawals_load(Withdrawals *withdrawals) {
        g_autofree char *text = NULL;
        Withdrawals *stored = NULL;
        size_t size = 0;

        if (file_read(withdrawals->path, FILE_MAX_BYTES, &text, &size) < 0 ||
                        codec_decode(&withdrawals_type, text, size, (void **) &stored, NULL) < 0)
                return;
        FOREACH (const Withdrawal, withdrawal, stored->notes)
                (void) insert(withdrawals->notes, withdrawal);
        (void) withdrawals_free(stored);
}

void withdrawals_save(Withdrawals *withdrawals) {
        g_autofree char *text = NULL;

        if (!withdrawals->is_unsaved)
                return;
        text = codec_encode_text(&withdrawals_type, withdrawals);
        withdrawals->is_unsaved = file_replace(withdrawals->path, text, strlen(text), 0600) < 0;
}

void withdrawals_add(Withdrawals *withdrawals, uint64_t number, const HistoryEvent *event) {
        const StatusNote *note = history_event_scope(event) == SCOPE_NOTES ? event->note : NULL;

        if (note && text_is_set(note->id) && !text_is_set(note->text) &&
                        insert(withdrawals->notes, &(Withdrawal){ number, note->id }))
                withdrawals->is_unsaved = true;
}

void withdrawals_apply(const Withdrawals *withdrawals, const GArray *held, GArray *events) {
        g_autoptr(GHashTable) lost = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (Withdrawal, withdrawal, withdrawals->notes)
                if (!numbers_has(held, withdrawal->number))
                        (void) g_hash_table_insert(lost, withdrawal->note ?: (char *) "", withdrawal);
        for (unsigned i = 0; i < events->len; i++) {
                const DatedEvent *dated = &g_array_index(events, DatedEvent, i);
                StatusNote *note = dated->event->note;
                const Withdrawal *withdrawal = note && note->id ? g_hash_table_lookup(lost, note->id) : NULL;

                if (withdrawal && dated->number < withdrawal->number)
                        g_clear_pointer(&note->text, g_free);
        }
}
