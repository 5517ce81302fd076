/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/transfer.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "api/answer.h"
#include "archive/entry-table.h"
#include "store/error.h"
#include "transport/identity.h"
#include "wire/codec.h"

static void submit(Archive *archive, const HistoryChange *request, Call *call) {
        Change *change = change_new();

        change->kind = CHANGE_HISTORY;
        change->body = codec_encode_text(&history_change_type, request);
        local_submit(archive_local(archive), change, /* deadline_usec= */ 0, call);
}

void archive_rewind(Archive *archive, const HistoryRequest *request, Call *call) {
        submit(archive, &(HistoryChange){ .rewind = true }, call);
}

/* ---- export ---- */

typedef struct Exporting {
        Call *call;
        uint64_t before; /* the cursor: the number of the entry that was exported last; 0: none */
        Answer *answer;
} Exporting;

/* Appends entries until the part is full. *before becomes History.first if none remains. */
static int append_entries(HistoryDb *db, const History *history, GString *text, uint64_t *before) {
        while (*before > history->first && text->len < HISTORY_TEXT_BYTES) {
                g_autoptr(GPtrArray) entries = NULL;
                const int r = entry_table_read(db, &(HistoryRange){ history->first, *before - 1 }, &entries);

                if (r < 0)
                        return r;
                *before = history->first;
                FOREACH (HistoryText, entry, entries) {
                        g_string_append(text, g_strdelimit(entry->body, "\r\n", ' '));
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
        g_autoptr(GArray) holes = NULL;
        usec_t since = 0;
        int r;

        if (exporting->before == 0) {
                codec_encode(&history_export_type,
                                &(HistoryExport){ HISTORY_EXPORT_FORMAT, history->next, history->until },
                                text);
                g_string_append_c(text, '\n');
        }
        r = append_entries(db, history, text, &before);
        if (r >= 0)
                r = entry_table_find_holes(db, history, &holes);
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
                        .complete = holes->len == 0,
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
        *exporting = (Exporting){ .call = call, .before = before };
        r = archive_query(archive, run_export, on_exported, exporting);
        if (r < 0)
                on_exported(exporting, r);
}

/* ---- import ---- */

typedef struct Importing {
        Archive *archive;
        Upload *upload;
        Call *call;
        char *text;
        char *cursor;
        char *next_cursor;
        /* from the thread */
        HistoryChange *change; /* after the last part */
        char *error;
} Importing;

static int run_import(HistoryDb *db, const History *history, void *userdata) {
        Importing *importing = userdata;
        Upload *upload = importing->upload;
        int r;

        if (*importing->cursor && g_strcmp0(importing->cursor, upload->cursor) != 0)
                return FAIL(-EINVAL, &importing->error,
                                "The import was interrupted, or another one has begun. Try again.");
        if (!*importing->cursor) {
                if (history->next == history->first)
                        return FAIL(-EINVAL, &importing->error,
                                        "This cluster has not begun its history. Run \"quctl doctor\" to "
                                        "see why.");
                /* A new import would delete the staged lines. */
                r = import_continue(db, history);
                if (r != 0)
                        return r < 0 ? r : -EBUSY;
                upload_done(upload);
                upload->import = import_new(history);
        }

        r = import_read(upload->import, db, importing->text, &importing->change, &importing->error);
        if (r != 0) {
                upload_done(upload);
                return r;
        }
        g_free(upload->cursor);
        upload->cursor = g_strdup(importing->next_cursor);
        return 0;
}

static void on_imported(void *userdata, int r) {
        g_autofree Importing *importing = userdata;

        if (r > 0)
                submit(importing->archive, importing->change, importing->call);
        else if (r == 0)
                call_answer_results(importing->call,
                                answer_copy(&(Answer){ .next_cursor = importing->next_cursor }));
        else if (r == -EINVAL && importing->error)
                call_fail(importing->call, CHANGE_INVALID, "%s Nothing was imported.", importing->error);
        else
                archive_fail_call(importing->call, r);

        g_free(importing->text);
        g_free(importing->cursor);
        g_free(importing->next_cursor);
        (void) history_change_free(importing->change);
        g_free(importing->error);
}

void archive_import(Archive *archive, const HistoryRequest *request, Call *call) {
        Importing *importing;
        int r;

        if (strlen(request->text) > (size_t) HISTORY_TEXT_MAX_BYTES) {
                call_fail(call, CHANGE_INVALID, "The text is larger than %d MiB. Send it in parts.",
                                HISTORY_TEXT_MAX_BYTES / (1024 * 1024));
                return;
        }
        importing = g_new(Importing, 1);
        *importing = (Importing){
                .archive = archive,
                .upload = archive_upload(archive),
                .call = call,
                .text = g_strdup(request->text),
                .cursor = g_strdup(request->cursor),
                .next_cursor = random_id(),
        };
        r = archive_query(archive, run_import, on_imported, importing);
        if (r < 0)
                on_imported(importing, r);
}
