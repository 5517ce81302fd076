/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/item-note.h"

#include "base/text.h"
#include "model/to-phrase.h"

G_STATIC_ASSERT(NOTED(_NOTE_FLAG_MAX) <= NOTED_INCOMPLETE);

static const Field item_note_fields[] = {
        FIELD(ItemNote, flags, FIELD_UINT),
        FIELD(ItemNote, span, FIELD_USEC),
        FIELD(ItemNote, subject, FIELD_STRING),
        FIELD(ItemNote, count, FIELD_UINT),
};
const ObjectType item_note_type = OBJECT_TYPE(ItemNote, "note", item_note_fields);

void item_note_add_with(NoticeItem *item, NoteFlag flag, const ItemNote *values) {
        ItemNote *note;

        if (item->noted && item->noted->flags & NOTED_INCOMPLETE) /* its flags lack their values */
                item_note_clear(item);
        note = item->noted = item->noted ?: item_note_new();
        note->flags |= NOTED(flag);
        note->span = values->span ?: note->span;
        note->count = values->count ?: note->count;
        if (values->subject) {
                g_free(note->subject);
                note->subject = g_strdup(values->subject);
        }
        g_free(item->note);
        item->note = item_note_join(item, note_flag_to_phrase);
        if (!*item->note) /* some flags have no phrase */
                g_clear_pointer(&item->note, g_free);
}

void item_note_add(NoticeItem *item, NoteFlag flag) {
        item_note_add_with(item, flag, &(ItemNote){});
}

void item_note_clear(NoticeItem *item) {
        item->noted = item_note_free(item->noted);
        g_clear_pointer(&item->note, g_free);
}

const ItemNote *item_note_of(const NoticeItem *item) {
        return item->noted && item->noted->flags < NOTED(_NOTE_FLAG_MAX) ? item->noted : NULL;
}

bool item_note_has(const NoticeItem *item, NoteFlag flag) {
        return item->noted && item->noted->flags & NOTED(flag);
}

char *redirect_certificate_text(const char *host, const char *ca_name) {
        if (text_is_set(ca_name))
                return g_strdup_printf("CA certificate \"%s\" of the redirect target %s", ca_name, host);
        return g_strconcat("certificate of the redirect target ", host, NULL);
}

char *item_note_join(const NoticeItem *item, char *(*word)(const NoticeItem *item, NoteFlag flag)) {
        GString *sentence = g_string_new(NULL);

        for (NoteFlag flag = 0; flag < _NOTE_FLAG_MAX; flag++) {
                g_autofree char *part = item->noted->flags & NOTED(flag) ? word(item, flag) : NULL;

                if (part && sentence->len > 0)
                        g_string_append(sentence, flag == NOTED_LONG_QUEUE ? "; " : ", ");
                g_string_append(sentence, part ?: "");
        }
        return g_string_free(sentence, /* free_segment= */ FALSE);
}
