/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/import.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "archive/entry-table.h"
#include "archive/overlap.h"
#include "archive/refill.h"
#include "base/limits.h"
#include "model/level.h"
#include "store/error.h"
#include "wire/codec.h"

#define MOVED_AT_ONCE_BYTES (1024 * 1024)
#define BYTE_ORDER_MARK "\xef\xbb\xbf"

/* An export has its newest entry first. So each entry gets its number as it arrives, and what follows it in
 * time is known. The numbers of missing lines stay free, so that a complete export can fill them later. */
struct Import {
        History *history;
        uint64_t level;   /* of the cluster */
        uint64_t line;    /* the number of the current one */
        unsigned opening; /* HistoryDb.n_openings; the next one drops the staged lines */
        HistoryExport *header;
        Refill *refill;
        uint64_t previous;     /* the exported number of the previous line */
        uint64_t run_last;     /* the exported numbers from `previous` to this one have no hole */
        uint64_t gap;          /* the exported number whose place the gap takes; 0: nothing is staged */
        uint64_t end;          /* of the observed time that the import takes */
        uint64_t at;           /* of the entry that was staged last */
        HistoryChange *change; /* up to the oldest complete snapshot so far */
        HistoryRange numbers;  /* after the last line */
};

Import *import_new(const History *history, uint64_t level) {
        Import *import = g_new(Import, 1);

        *import = (Import){
                .history = history_copy(history),
                .level = level,
                .line = 1,
                .at = history->since,
                .change = history_change_new(),
        };
        import->change->next = history->first;
        import->change->months = object_list_new(&history_month_type);
        return import;
}

Import *import_free(Import *import) {
        if (!import)
                return NULL;

        (void) history_free(import->history);
        (void) refill_free(import->refill);
        (void) history_export_free(import->header);
        (void) history_change_free(import->change);
        g_free(import);
        return NULL;
}

void upload_done(Upload *upload) {
        upload->import = import_free(upload->import);
        g_clear_pointer(&upload->cursor, g_free);
}

/* ---- staging ---- */

static int stage(HistoryDb *db, uint64_t number, char *body_consumed) {
        g_autofree char *body = body_consumed;

        if (strlen(body) > RECORD_BODY_MAX_BYTES)
                return -EFBIG;
        return history_db_run(db, NULL, "INSERT INTO import VALUES (?, ?)", "is", number, body);
}

static void note_snapshot(Import *import, uint64_t number, const HistoryEvent *snapshot) {
        HistoryChange *change = import->change;

        if (change->months->len == HISTORY_MONTHS)
                return; /* the rest would expire at once */
        if (import->at <= import->history->since) {
                change->first = number;
                change->since = import->at;
        }
        if (snapshot->monthly)
                g_ptr_array_insert(change->months, 0, history_month_copy(&(HistoryMonth){ number }));
}

static int take_earlier(Import *import, HistoryDb *db, const HistoryEntry *entry) {
        const HistoryEvent *snapshot = imported_snapshot(entry);
        const History *history = import->history;
        uint64_t number;
        int r;

        if (import->gap - entry->number >= history->first - 1)
                return -ERANGE;
        number = history->first - 1 - (import->gap - entry->number);
        import->at = MIN(import->at, entry->at); /* as a rewind cuts them off */
        r = stage(db, number, imported_entry_text(number, import->at, entry->events));
        if (r >= 0 && snapshot && entry->number + MAX(snapshot->entries, 1) - 1 <= import->run_last)
                note_snapshot(import, number, snapshot);
        import->at = MAX(import->at, overlap_until(entry));
        return r;
}

static void follow_numbers(Import *import, const HistoryEntry *entry) {
        if (entry->number + 1 < import->previous)
                import->run_last = entry->number;
        import->previous = entry->number;
}

/* The lines so far went to the refill, because they could have been those of an earlier import. */
static int take_overlap(Import *import, HistoryDb *db) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        const History *history = import->history;
        int r;

        (void) refill_free(import->refill);
        import->refill = refill_new(history, import->header, db->cluster_id);
        import->gap = import->previous = import->header->next;
        import->run_last = import->header->next - 1;
        import->at = import->header->until;
        r = stage(db, history->first - 1,
                        overlap_entry_text(history->first - 1, history->since, import->at));
        if (r >= 0)
                r = history_db_select(db, &rows, "SELECT body FROM upload ORDER BY number DESC", "");
        while (r >= 0 && (r = history_rows_next(rows)) > 0) {
                _cleanup_(history_entry_freep) HistoryEntry *entry = NULL;
                const char *body = history_rows_text(rows, 0);

                if (codec_decode(&history_entry_type, body, strlen(body), (void **) &entry, NULL) < 0)
                        return -EBADMSG;
                follow_numbers(import, entry);
                r = take_earlier(import, db, entry);
        }
        return r;
}

/* Stages what lies between the earlier entries and the history. */
static int begin_earlier(Import *import, HistoryDb *db) {
        const History *history = import->history;

        if (import->header->until > history->since && !refill_is_known(import->refill))
                return take_overlap(import, db);
        import->gap = import->previous;
        return stage(db, history->first - 1,
                        imported_gap_text(history->first - 1, history->since, import->end, history->since));
}

static int take_entry(Import *import, HistoryDb *db, const HistoryEntry *entry, const char *line) {
        if (import->gap == 0 && entry->at < import->history->since && !refill_is_own(import->refill)) {
                const int r = begin_earlier(import, db);

                if (r < 0)
                        return r;
        }
        follow_numbers(import, entry);
        if (import->gap > 0)
                return take_earlier(import, db, entry);
        import->end = MIN(import->end, imported_blind_since(entry));
        return refill_stage(import->refill, db, entry, line);
}

static int drop(HistoryDb *db) {
        int r;

        r = history_db_run(db, NULL, "DELETE FROM import", "");
        if (r >= 0)
                r = history_db_run(db, NULL, "DELETE FROM meta WHERE name LIKE 'import_%'", "");
        return r < 0 ? r : history_db_run(db, NULL, "PRAGMA incremental_vacuum", "");
}

static int take_header(Import *import, HistoryDb *db, const char *line, char **reterr_text) {
        int r;

        if (g_str_has_prefix(line, BYTE_ORDER_MARK))
                line += strlen(BYTE_ORDER_MARK);
        if (codec_decode(&history_export_type, line, strlen(line), (void **) &import->header, NULL) < 0)
                return FAIL(-EINVAL, reterr_text, "This is not the output of \"quctl history export\".");
        if (import->header->quptime_history > HISTORY_EXPORT_FORMAT)
                return FAIL(-EINVAL, reterr_text, "A newer quptime wrote this export. Upgrade this node.");

        import->previous = import->header->next;
        import->run_last = import->header->next - 1;
        import->end = MIN(import->header->until, import->history->since);
        import->opening = db->n_openings;
        import->refill = refill_new(import->history, import->header, db->cluster_id);
        r = refill_drop(db);
        return r < 0 ? r : drop(db);
}

static int finish_earlier(Import *import, HistoryDb *db) {
        const HistoryChange *change = import->change;
        int r;

        r = history_db_run(db, NULL, "DELETE FROM import WHERE number < ?", "i", change->first);
        if (r < 0)
                return r;

        import->numbers = (HistoryRange){ change->first, MAX(import->numbers.last, change->next - 1) };
        return history_db_run(db, NULL, "INSERT INTO meta VALUES ('import_first', ?), ('import_since', ?)",
                        "ii", change->first, change->since);
}

static int take_end(Import *import, HistoryDb *db, char **reterr_text) {
        const History *history = import->history;
        g_autofree char *since =
                        usec_to_rfc3339(history->since * USEC_PER_SEC, /* without_fraction= */ true);
        int r;

        r = refill_plan(import->refill, db, &import->numbers);
        if (r < 0)
                return r;
        if (import->numbers.first > 0 && history_is_full(history))
                import->change->first = 0; /* the earlier entries have expired */
        if (import->change->first == 0 && import->numbers.first == 0)
                return FAIL(-EINVAL, reterr_text,
                                "The export has nothing to add. It is from another cluster, and has no "
                                "complete snapshot before %s, when this cluster's history begins.",
                                since);
        r = import->change->first > 0 ? finish_earlier(import, db) : drop(db);
        return r < 0 ? r : 1;
}

static int take_line(Import *import, HistoryDb *db, const char *line, char **reterr_text) {
        _cleanup_(history_entry_freep) HistoryEntry *entry = NULL;
        g_autofree char *error = NULL;
        int r;

        if (!import->header)
                return take_header(import, db, line, reterr_text);
        if (g_str_equal(line, HISTORY_EXPORT_END))
                return take_end(import, db, reterr_text);

        if (codec_decode(&history_entry_type, line, strlen(line), (void **) &entry, &error) < 0)
                return FAIL(-EINVAL, reterr_text,
                                "Line %" PRIu64
                                " of the export is damaged: %s. To import the other lines, delete it.",
                                import->line, error);
        if (entry->number == 0 || entry->number >= import->previous)
                return FAIL(-EINVAL, reterr_text, "Line %" PRIu64 " of the export is out of order.",
                                import->line);
        if (object_find_newer(&history_entry_type, entry, import->level))
                return FAIL(-EINVAL, reterr_text,
                                "This export needs all nodes to be upgraded from " LEVEL_MIN_VERSION ".");
        r = take_entry(import, db, entry, line);
        if (r == -ERANGE)
                return FAIL(-EINVAL, reterr_text,
                                "The number in line %" PRIu64 " of the export is too small.", import->line);
        if (r == -EFBIG)
                return FAIL(-EINVAL, reterr_text, "Line %" PRIu64 " of the export is too long.",
                                import->line);
        return MIN(r, 0);
}

int import_read(Import *import, HistoryDb *db, const char *text, HistoryChange **ret, char **reterr_text) {
        g_autofree char *lines = g_strdup(text);
        int r;

        if (import->header && import->opening != db->n_openings)
                return FAIL(-EINVAL, reterr_text, IMPORT_INTERRUPTED_TEXT);
        r = history_db_check_space(db);
        if (r >= 0)
                r = history_db_begin(db);
        for (char *rest = lines, *line; r >= 0 && (line = strsep(&rest, "\r\n"));) {
                import->line += line > lines && text[line - lines - 1] == '\n';
                if (!*line)
                        continue;
                if (r > 0) {
                        r = FAIL(-EINVAL, reterr_text,
                                        "The export continues after its last line. Import one file at a "
                                        "time.");
                        break;
                }
                r = take_line(import, db, line, reterr_text);
        }
        r = history_db_end(db, r);
        if (r > 0)
                *ret = import->change->first > 0 ? history_change_copy(import->change) : NULL;
        return r;
}

/* ---- after the commit ---- */

/* The newest ones first, as they are the most useful. */
static int read_staged(HistoryDb *db, GPtrArray *records, uint64_t *ret_lowest) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        size_t size = 0;
        int r;

        r = history_db_select(db, &rows, "SELECT number, body FROM import ORDER BY number DESC", "");
        while (r >= 0 && size < MOVED_AT_ONCE_BYTES && (r = history_rows_next(rows)) > 0) {
                const char *body = history_rows_text(rows, 1);
                g_autofree char *id = NULL;
                Record *record;

                *ret_lowest = (uint64_t) sqlite3_column_int64(rows, 0);
                id = history_entry_id(*ret_lowest);
                if (record_decode(RECORD_ENTRY, id, body, strlen(body), &record, NULL) < 0)
                        return -EBADMSG;
                g_ptr_array_add(records, record);
                size += record->body_size;
        }
        return r;
}

int import_continue(HistoryDb *db, const History *history) {
        g_autoptr(GPtrArray) records = g_ptr_array_new_with_free_func(record_unref_item);
        uint64_t lowest = 0;
        int64_t found;
        bool has_more;
        int r;

        /* History.first alone would do, but for an import of the same size on another node. */
        r = history_db_run(db, &found,
                        "SELECT 1 FROM meta AS a, meta AS b WHERE a.name = 'import_first' AND a.value <= ? "
                        "AND "
                        "b.name = 'import_since' AND b.value = ?",
                        "ii", history->first, history->since);
        if (r <= 0)
                return r;

        r = read_staged(db, records, &lowest);
        has_more = r > 0;
        if (r >= 0)
                r = entry_table_store(db, records);
        if (r < 0)
                return r;
        db->renewed = true;
        r = has_more ? history_db_run(db, NULL, "DELETE FROM import WHERE number >= ?", "i", lowest)
                     : drop(db);
        return r < 0 ? r : has_more;
}

int import_store(Import *import, HistoryDb *db, const History *history) {
        if (import->opening != db->n_openings)
                return -EINTR;
        return import_continue(db, history) ?: refill_continue(import->refill, db);
}

HistoryRange import_numbers(const Import *import) {
        return import->numbers;
}

uint64_t import_until(const Import *import) {
        return import->header ? import->header->until : 0;
}

char *import_omission(const Import *import) {
        const uint64_t since = import->refill ? refill_omitted_since(import->refill) : 0;
        g_autofree char *time = usec_to_rfc3339(since * USEC_PER_SEC, /* without_fraction= */ true);

        if (since == 0)
                return NULL;
        return g_strdup_printf(
                        "Only the entries before %s were imported. The later ones have no room, because an "
                        "older export of the same cluster was imported first. To get all entries, restore "
                        "this file in a new cluster.",
                        time);
}

int import_drop_unfinished(HistoryDb *db) {
        int64_t found;
        int r;

        r = history_db_run(db, &found, "SELECT 1 FROM upload LIMIT 1", "");
        if (r > 0)
                r = refill_drop(db);
        if (r < 0)
                return r;
        r = history_db_run(db, &found,
                        "SELECT 1 FROM import WHERE NOT EXISTS (SELECT 1 FROM meta WHERE name = "
                        "'import_first') LIMIT 1",
                        "");
        return r <= 0 ? r : drop(db);
}
