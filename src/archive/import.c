/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/import.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "archive/entry-table.h"
#include "base/limits.h"
#include "store/error.h"
#include "wire/codec.h"

#define MOVED_AT_ONCE_BYTES (1024 * 1024)

/* An export has its newest entry first. So each entry gets its number as it arrives, and what follows it in
 * time is known. */
struct Import {
        uint64_t next;  /* History.first */
        uint64_t since; /* History.since */
        uint64_t line;
        HistoryExport *header;
        uint64_t previous;     /* the exported number of the previous line */
        uint64_t run_last;     /* the exported numbers from `previous` to this one have no hole */
        uint64_t known_from;   /* `at` of the next complete snapshot */
        uint64_t end;          /* of the observed time that the import takes */
        uint64_t number;       /* of the entry that was staged last */
        uint64_t at;           /* likewise */
        HistoryChange *change; /* up to the oldest complete snapshot so far */
};

Import *import_new(const History *history) {
        Import *import = g_new(Import, 1);

        *import = (Import){
                .next = history->first,
                .since = history->since,
                .number = history->first,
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

static int stage(Import *import, HistoryDb *db, const HistoryEntry *entry) {
        g_autofree char *id = history_entry_id(import->number - 1), *body = NULL;

        import->number--;
        import->at = MIN(import->at, entry->at); /* as a rewind cuts them off */
        body = codec_encode_text(&history_entry_type,
                        &(HistoryEntry){ id, import->number, import->at, entry->events });
        if (import->number == 0 || strlen(body) > RECORD_BODY_MAX_BYTES)
                return -EFBIG;
        return history_db_run(db, NULL, "INSERT INTO import VALUES (?, ?)", "is", import->number, body);
}

static int stage_gap(Import *import, HistoryDb *db, uint64_t since, uint64_t until, uint64_t at) {
        g_autoptr(GPtrArray) events = g_ptr_array_new();
        HistoryEvent gap = { .kind = HISTORY_GAP, .since = since, .until = until };

        g_ptr_array_add(events, &gap);
        return stage(import, db, &(HistoryEntry){ .at = at, .events = events });
}

static HistoryEvent *snapshot_of(const HistoryEntry *entry) {
        HistoryEvent *first = list_length(entry->events) > 0 ? entry->events->pdata[0] : NULL;

        return first && !first->newer_kind && first->kind == HISTORY_SNAPSHOT ? first : NULL;
}

static void note_snapshot(Import *import, const HistoryEvent *snapshot) {
        HistoryChange *change = import->change;

        import->known_from = import->at;
        if (change->months->len == HISTORY_MONTHS)
                return; /* the rest would expire at once */
        change->first = import->number;
        change->since = import->at;
        if (snapshot->monthly)
                g_ptr_array_insert(change->months, 0, history_month_copy(&(HistoryMonth){ import->number }));
}

/* This cluster has its own record of that time. But the entry may say that earlier time was blind. */
static void skip_entry(Import *import, const HistoryEntry *entry, bool follows_hole) {
        uint64_t earliest = entry->at - MIN(entry->at, HISTORY_BACKDATE_MAX_SEC);

        if (follows_hole)
                import->end = MIN(import->end, entry->at);
        FOREACH (const HistoryEvent, event, entry->events)
                if (event->kind == HISTORY_GAP)
                        import->end = MIN(import->end, event->since);
                else if (event->kind == HISTORY_BLIND && !event->removed)
                        import->end = MIN(import->end, MAX(event->since, earliest));
}

static int take_entry(Import *import, HistoryDb *db, HistoryEntry *entry) {
        const bool before_hole = entry->number + 1 < import->previous;
        HistoryEvent *snapshot = snapshot_of(entry);
        int r = 0;

        import->previous = entry->number;
        if (before_hole)
                import->run_last = entry->number;
        if (import->number == import->next && entry->at >= import->since) {
                skip_entry(import, entry, before_hole);
                return 0;
        }

        if (import->number == import->next)
                r = stage_gap(import, db, import->end, import->since, import->since);
        if (r >= 0 && before_hole)
                r = stage_gap(import, db, entry->at, import->known_from, entry->at);
        if (snapshot && entry->number + MAX(snapshot->entries, 1) - 1 > import->run_last) {
                (void) history_event_free(g_ptr_array_steal_index(entry->events, 0));
                snapshot = NULL;
        }
        if (r >= 0)
                r = stage(import, db, entry);
        if (r >= 0 && snapshot)
                note_snapshot(import, snapshot);
        return r;
}

static int drop(HistoryDb *db) {
        int r;

        r = history_db_run(db, NULL, "DELETE FROM import", "");
        if (r >= 0)
                r = history_db_run(db, NULL, "DELETE FROM meta WHERE name LIKE 'import_%'", "");
        return r < 0 ? r : history_db_run(db, NULL, "PRAGMA incremental_vacuum", "");
}

static int take_header(Import *import, HistoryDb *db, const char *line, char **reterr_text) {
        if (codec_decode(&history_export_type, line, strlen(line), (void **) &import->header, NULL) < 0)
                return FAIL(-EINVAL, reterr_text, "This is not the output of \"quctl history export\".");
        if (import->header->quptime_history != HISTORY_EXPORT_FORMAT)
                return FAIL(-EINVAL, reterr_text, "A newer quptime wrote this export. Upgrade this node.");

        import->previous = import->header->next;
        import->run_last = import->header->next - 1;
        import->known_from = import->since;
        import->end = MIN(import->header->until, import->since);
        return drop(db);
}

static int take_end(Import *import, HistoryDb *db, char **reterr_text) {
        g_autofree char *since = usec_to_rfc3339(import->since * USEC_PER_SEC, /* without_fraction= */ true);
        const HistoryChange *change = import->change;
        int64_t n_staged = 0;
        int r;

        if (change->first == 0)
                return FAIL(-EINVAL, reterr_text,
                                "The export has nothing to add. This cluster's history begins at %s, and "
                                "only earlier "
                                "time can be imported.",
                                since);
        r = history_db_run(db, NULL, "DELETE FROM import WHERE number < ?", "i", change->first);
        if (r >= 0)
                r = history_db_run(db, &n_staged, "SELECT count(*) FROM import", "");
        if (r >= 0 && (uint64_t) n_staged != change->next - change->first)
                return FAIL(-EINVAL, reterr_text,
                                "The history file was replaced during the import. Try again.");
        if (r >= 0)
                r = history_db_run(db, NULL,
                                "INSERT INTO meta VALUES ('import_first', ?), ('import_since', ?)", "ii",
                                change->first, change->since);
        return r < 0 ? r : 1;
}

static int take_line(Import *import, HistoryDb *db, const char *line, char **reterr_text) {
        _cleanup_(history_entry_freep) HistoryEntry *entry = NULL;
        g_autofree char *error = NULL;
        int r;

        import->line++;
        if (!import->header)
                return take_header(import, db, line, reterr_text);
        if (g_str_equal(line, HISTORY_EXPORT_END))
                return take_end(import, db, reterr_text);

        if (codec_decode(&history_entry_type, line, strlen(line), (void **) &entry, &error) < 0)
                return FAIL(-EINVAL, reterr_text, "Line %" PRIu64 " of the export is damaged: %s.",
                                import->line, error);
        if (entry->number >= import->previous)
                return FAIL(-EINVAL, reterr_text, "Line %" PRIu64 " of the export is out of order.",
                                import->line);
        r = take_entry(import, db, entry);
        if (r == -EFBIG)
                return FAIL(-EINVAL, reterr_text, "Line %" PRIu64 " of the export is too long.",
                                import->line);
        return MIN(r, 0);
}

int import_read(Import *import, HistoryDb *db, const char *text, HistoryChange **ret, char **reterr_text) {
        g_autofree char *lines = g_strdup(text);
        int r;

        r = history_db_check_space(db);
        if (r >= 0)
                r = history_db_begin(db);
        for (char *rest, *line = strtok_r(lines, "\r\n", &rest); r >= 0 && line;
                        line = strtok_r(NULL, "\r\n", &rest)) {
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
                *ret = history_change_copy(import->change);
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

int import_drop_unfinished(HistoryDb *db) {
        int64_t found;
        int r;

        r = history_db_run(db, &found,
                        "SELECT 1 FROM import WHERE NOT EXISTS (SELECT 1 FROM meta WHERE name = "
                        "'import_first') LIMIT 1",
                        "");
        return r <= 0 ? r : drop(db);
}
