/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/export.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

#include "api/answer.h"
#include "archive/entry-table.h"
#include "base/text.h"
#include "model/level.h"
#include "wire/codec.h"

typedef struct Exporting {
        Call *call;
        uint64_t before; /* the cursor: the number of the entry that was exported last; 0: none */
        uint64_t format;
        Answer *answer;
} Exporting;

/* Entries never change, so those that added or edited a withdrawn note still have its text. */
typedef struct Withdrawn {
        GArray *events;    /* of DatedEvent: all notes */
        GHashTable *ids;   /* of the withdrawn ones; borrowed from the events, as are the next */
        GHashTable *where; /* the numbers of the entries with their texts */
} Withdrawn;

static void withdrawn_done(Withdrawn *withdrawn) {
        g_clear_pointer(&withdrawn->ids, g_hash_table_unref);
        g_clear_pointer(&withdrawn->where, g_hash_table_unref);
        g_clear_pointer(&withdrawn->events, g_array_unref);
}

static int find_withdrawn(HistoryDb *db, const History *history, Withdrawn *withdrawn) {
        g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
        int r;

        r = entry_table_read_notes(db, history, &withdrawn->events);
        if (r < 0)
                return r;
        withdrawn->ids = g_hash_table_new(g_str_hash, g_str_equal);
        withdrawn->where = g_hash_table_new(g_int64_hash, g_int64_equal);
        for (unsigned i = withdrawn->events->len; i-- > 0;) {
                DatedEvent *dated = &g_array_index(withdrawn->events, DatedEvent, i);
                const StatusNote *note = dated->event->note;

                if (!note || !note->id)
                        continue;
                if (g_hash_table_add(seen, note->id) && !text_is_set(note->text))
                        (void) g_hash_table_add(withdrawn->ids, note->id);
                if (g_hash_table_contains(withdrawn->ids, note->id))
                        (void) g_hash_table_add(withdrawn->where, &dated->number);
        }
        return 0;
}

static void append_entry(const HistoryText *stored, const Withdrawn *withdrawn, GString *text) {
        _cleanup_(history_entry_freep) HistoryEntry *entry = NULL;

        if (!g_hash_table_contains(withdrawn->where, &stored->number) ||
                        codec_decode(&history_entry_type, stored->body, strlen(stored->body),
                                        (void **) &entry, NULL) < 0) {
                g_string_append(text, g_strdelimit(stored->body, "\r\n", ' '));
                return;
        }
        FOREACH (HistoryEvent, event, entry->events)
                if (event->note && event->note->id &&
                                g_hash_table_contains(withdrawn->ids, event->note->id)) {
                        g_clear_pointer(&event->note->text, g_free);
                        g_clear_pointer(&event->note->title, g_free);
                }
        codec_encode(&history_entry_type, entry, text);
}

/* Appends entries until the part is full. *before becomes History.first if none remains. */
static int append_entries(HistoryDb *db, const History *history, GString *text, uint64_t *before) {
        _cleanup_(withdrawn_done) Withdrawn withdrawn = {};
        int r;

        r = find_withdrawn(db, history, &withdrawn);
        if (r < 0)
                return r;
        while (*before > history->first && text->len < (size_t) HISTORY_TEXT_BYTES) {
                g_autoptr(GPtrArray) entries = NULL;

                r = entry_table_read(db, &(HistoryRange){ history->first, *before - 1 }, &entries);
                if (r < 0)
                        return r;
                *before = history->first;
                FOREACH (HistoryText, entry, entries) {
                        append_entry(entry, &withdrawn, text);
                        g_string_append_c(text, '\n');
                        *before = entry->number;
                }
        }
        return 0;
}

static int run_export(HistoryDb *db, const History *history, void *userdata) {
        Exporting *exporting = userdata;
        uint64_t before = exporting->before ?: history->next;
        g_autoptr(GString) text = g_string_new(NULL);
        usec_t since = 0;
        Loss loss = {};
        int r;

        if (exporting->before == 0) {
                codec_encode(&history_export_type,
                                &(HistoryExport){ exporting->format, history->next, history->until,
                                                db->cluster_id },
                                text);
                g_string_append_c(text, '\n');
        }
        r = append_entries(db, history, text, &before);
        if (r >= 0)
                r = loss_find(db, history, history->next, &loss);
        if (r >= 0)
                r = entry_table_since(db, history, &since);
        if (r < 0)
                return r;

        exporting->answer = answer_new();
        if (before > history->first)
                exporting->answer->next_cursor = g_strdup_printf("%" PRIu64, before);
        else
                g_string_append(text, HISTORY_EXPORT_END "\n");
        exporting->answer->text = g_string_free(g_steal_pointer(&text), /* free_segment= */ FALSE);
        exporting->answer->range = report_range_copy(&(ReportRange){
                        .from = since,
                        .to = history->until * USEC_PER_SEC,
                        .since = since,
                        .until = history->until * USEC_PER_SEC,
                        .complete = loss_is_accepted(&loss, history),
        });
        return 0;
}

static void on_exported(void *userdata, int r) {
        g_autofree Exporting *exporting = userdata;

        if (r >= 0)
                call_answer_results(exporting->call, TAKE_PTR(exporting->answer));
        else
                archive_fail_call(exporting->call, r);
        (void) answer_free(exporting->answer);
}

static uint64_t format_of(const Archive *archive) {
        const bool has_only_sentences = value_level(archive_local(archive)->value) < LEVEL_2_1;

        return has_only_sentences ? HISTORY_EXPORT_FORMAT_WITH_SENTENCES : HISTORY_EXPORT_FORMAT;
}

void archive_export(Archive *archive, const HistoryRequest *request, Call *call) {
        Exporting *exporting;
        uint64_t before = 0;
        int r;

        if (*request->cursor &&
                        !g_ascii_string_to_unsigned(request->cursor, 10, 1, INT64_MAX, &before, NULL)) {
                call_fail(call, CHANGE_INVALID, INVALID_CURSOR_TEXT);
                return;
        }
        exporting = g_new(Exporting, 1);
        *exporting = (Exporting){ .call = call, .before = before, .format = format_of(archive) };
        r = archive_query(archive, WORKER_TRANSFERS, run_export, on_exported, exporting);
        if (r < 0)
                on_exported(exporting, r);
}
