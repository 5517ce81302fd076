/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/refill.h"

#include <errno.h>
#include <glib.h>
#include <string.h>

#include "archive/entry-table.h"
#include "archive/overlap.h"
#include "base/limits.h"
#include "base/text.h"
#include "history/numbers.h"
#include "wire/codec.h"

#define STORED_AT_ONCE_BYTES ((size_t) 1024 * 1024)

struct Refill {
        History *history;
        HistoryExport *header;
        bool is_own, is_foreign;  /* by the header, which may name no cluster */
        unsigned n_same_months;   /* that this cluster recorded, and the export has under the same number */
        uint64_t anchor;          /* the oldest snapshot of the history that the export has; 0: none */
        uint64_t exported_anchor; /* its number in the export */
        uint64_t offset;          /* from exported numbers to the history's, modulo 2^64 */
        HistoryRange remaining;   /* exported numbers */
        uint64_t omitted_since;
};

/* ---- entries ---- */

char *imported_entry_text(uint64_t number, uint64_t at, GPtrArray *events) {
        g_autofree char *id = history_entry_id(number);

        return codec_encode_text(&history_entry_type, &(HistoryEntry){ id, number, at, events });
}

char *imported_gap_text(uint64_t number, uint64_t at, uint64_t since, uint64_t until) {
        g_autoptr(GPtrArray) events = g_ptr_array_new();
        HistoryEvent gap = { .kind = HISTORY_GAP, .since = since, .until = until };

        g_ptr_array_add(events, &gap);
        return imported_entry_text(number, at, events);
}

uint64_t imported_blind_since(const HistoryEntry *entry) {
        const uint64_t earliest = entry->at - MIN(entry->at, HISTORY_BACKDATE_MAX_SEC);
        uint64_t since = UINT64_MAX;

        FOREACH (const HistoryEvent, event, entry->events)
                if (event->kind == HISTORY_GAP)
                        since = MIN(since, event->since);
                else if (event->kind == HISTORY_BLIND && !event->removed)
                        since = MIN(since, MAX(event->since, earliest));
        return since;
}

const HistoryEvent *imported_snapshot(const HistoryEntry *entry) {
        const HistoryEvent *first = list_length(entry->events) > 0 ? entry->events->pdata[0] : NULL;

        return first && first->kind == HISTORY_SNAPSHOT ? first : NULL;
}

/* ---- lifecycle ---- */

Refill *refill_new(const History *history, const HistoryExport *header, const char *cluster_id) {
        Refill *refill = g_new(Refill, 1);
        const bool is_own = text_is_set(header->cluster_id) && g_str_equal(header->cluster_id, cluster_id);

        *refill = (Refill){
                .history = history_copy(history),
                .header = history_export_copy(header),
                .is_own = is_own,
                .is_foreign = !is_own &&
                              (text_is_set(header->cluster_id) || header->next <= HISTORY_FIRST_NUMBER),
                .remaining = { 1, 0 },
        };
        return refill;
}

Refill *refill_free(Refill *refill) {
        if (!refill)
                return NULL;

        (void) history_free(refill->history);
        (void) history_export_free(refill->header);
        g_free(refill);
        return NULL;
}

bool refill_is_own(const Refill *refill) {
        return refill->is_own;
}

uint64_t refill_omitted_since(const Refill *refill) {
        return refill->omitted_since;
}

int refill_drop(HistoryDb *db) {
        const int r = history_db_run(db, NULL, "DELETE FROM upload", "");

        return r < 0 ? r : history_db_run(db, NULL, "PRAGMA incremental_vacuum", "");
}

/* ---- staging ---- */

/* Leaves *at unchanged if the date is not known. The cluster state knows two dates without the file. */
static int find_date(const History *history, HistoryDb *db, uint64_t number, int64_t *at) {
        if (number == history->first && !history_is_full(history))
                *at = (int64_t) history->since;
        if (number == history->snapshot)
                *at = (int64_t) history->snapshot_at;
        return history_db_run(db, at, "SELECT at FROM entry WHERE number = ?", "i", number);
}

static int try_anchor(Refill *refill, HistoryDb *db, const HistoryEntry *snapshot, uint64_t number) {
        const bool is_recorded_here = number >= HISTORY_FIRST_NUMBER;
        int64_t at = -1;
        int r;

        if (is_recorded_here && (refill->is_foreign || number != snapshot->number))
                return 0;
        r = find_date(refill->history, db, number, &at);
        if (r < 0)
                return r;
        refill->n_same_months += at < 0 && number > HISTORY_FIRST_NUMBER;
        if (at == (int64_t) snapshot->at && (refill->anchor == 0 || number <= refill->anchor)) {
                refill->anchor = number;
                refill->exported_anchor = snapshot->number;
        }
        return 0;
}

int refill_stage(Refill *refill, HistoryDb *db, const HistoryEntry *entry, const char *line) {
        const HistoryEvent *snapshot = imported_snapshot(entry);
        const History *history = refill->history;
        int r = 0;

        if (snapshot && !history_is_full(history))
                r = try_anchor(refill, db, entry, history->first);
        FOREACH (const HistoryMonth, month, history->months)
                if (r >= 0 && snapshot && snapshot->monthly)
                        r = try_anchor(refill, db, entry, month->number);
        if (r < 0)
                return r;
        return history_db_run(db, NULL, "INSERT INTO upload VALUES (?, ?, ?)", "iis", entry->number,
                        entry->at, line);
}

/* ---- planning ---- */

static int decode_row(HistoryRows *rows, HistoryEntry **ret) {
        const char *body = history_rows_text(rows, 0);

        return codec_decode(&history_entry_type, body, strlen(body), (void **) ret, NULL) < 0 ? -EBADMSG : 1;
}

/* *ret stays NULL if the export lacks the number. */
static int read_staged(HistoryDb *db, uint64_t number, HistoryEntry **ret) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        int r;

        r = history_db_select(db, &rows, "SELECT body FROM upload WHERE number = ?", "i", number);
        if (r >= 0)
                r = history_rows_next(rows);
        return r <= 0 ? r : decode_row(rows, ret);
}

/* The number at which the next cluster's history begins: a monthly snapshot that the export does not
 * have. */
static int find_successor(const Refill *refill, HistoryDb *db, uint64_t *ret) {
        *ret = HISTORY_FIRST_NUMBER;
        FOREACH (const HistoryMonth, month, refill->history->months) {
                _cleanup_(history_entry_freep) HistoryEntry *entry = NULL;
                const uint64_t exported = month->number - refill->offset;
                int r;

                if (month->number <= refill->anchor || month->number >= HISTORY_FIRST_NUMBER)
                        continue;
                r = read_staged(db, exported, &entry);
                if (r < 0)
                        return r;
                if (entry ? !imported_snapshot(entry) : exported >= refill->header->next) {
                        *ret = month->number;
                        break;
                }
        }
        return 0;
}

/* The first import has put a gap before the successor. This one takes the place of the exported entry. */
static int stage_gap(Refill *refill, HistoryDb *db, uint64_t successor) {
        _cleanup_(history_entry_freep) HistoryEntry *skipped = NULL;
        const uint64_t exported = successor - 1 - refill->offset;
        /* Readers end a gap at the next snapshot, so the end of the history will do. */
        int64_t until = (int64_t) refill->history->until;
        g_autofree char *text = NULL;
        uint64_t since, at;
        int r;

        if (exported > refill->header->next)
                return 0; /* an older export than the first one */
        r = find_date(refill->history, db, successor, &until);
        if (r >= 0)
                r = read_staged(db, exported, &skipped);
        if (r < 0)
                return r;

        if (skipped && until < (int64_t) refill->history->until && skipped->at < (uint64_t) until)
                refill->omitted_since = skipped->at;
        since = MIN(refill->header->until, (uint64_t) until);
        if (skipped)
                since = MIN(since, MIN(skipped->at, imported_blind_since(skipped)));
        at = until < (int64_t) refill->history->until ? (uint64_t) until : since;
        if (!skipped && refill->header->until > at)
                text = overlap_entry_text(exported, at, refill->header->until);
        else
                text = imported_gap_text(exported, at, since, (uint64_t) until);
        return history_db_run(db, NULL, "REPLACE INTO upload VALUES (?, ?, ?)", "iis", exported, at, text);
}

/* After a recovery, the cluster has used numbers again. From there on, the export has other entries. */
static int stop_at_contradiction(Refill *refill, HistoryDb *db) {
        int64_t agreed = 0, contradicted = 0;
        int r;

        r = history_db_run(db, &agreed,
                        "SELECT upload.number FROM upload JOIN entry ON entry.number = upload.number + ? "
                        "WHERE entry.at = upload.at ORDER BY upload.number DESC LIMIT 1",
                        "i", refill->offset);
        if (r >= 0)
                r = history_db_run(db, &contradicted,
                                "SELECT upload.number FROM upload JOIN entry ON entry.number = "
                                "upload.number + ? "
                                "WHERE upload.number > ? ORDER BY upload.number LIMIT 1",
                                "ii", refill->offset, agreed);
        if (r > 0)
                refill->remaining.last = MIN(refill->remaining.last, (uint64_t) contradicted - 1);
        return r;
}

static bool has_own_numbers(const Refill *refill) {
        if (refill->is_own || refill->is_foreign)
                return refill->is_own;
        return refill->anchor > 0 ? refill->anchor == refill->exported_anchor : refill->n_same_months >= 2;
}

bool refill_is_known(const Refill *refill) {
        /* Not any anchor: two clusters may write a monthly snapshot in the same second. */
        return refill->anchor == refill->history->first ||
               (refill->anchor > 0 && history_is_full(refill->history)) || has_own_numbers(refill);
}

static int plan_repeat(Refill *refill, HistoryDb *db) {
        const uint64_t n_before = MIN(refill->anchor - refill->history->first, refill->exported_anchor);
        uint64_t successor;
        int r;

        refill->offset = refill->anchor - refill->exported_anchor;
        r = find_successor(refill, db, &successor);
        if (r < 0)
                return r;
        refill->remaining =
                        (HistoryRange){ refill->exported_anchor - n_before, successor - 1 - refill->offset };
        return stage_gap(refill, db, successor);
}

int refill_plan(Refill *refill, HistoryDb *db, HistoryRange *ret) {
        const History *history = refill->history;
        int r = 0;

        *ret = (HistoryRange){};
        if (has_own_numbers(refill))
                refill->remaining = (HistoryRange){ history->first,
                        MIN(history->next, refill->header->next) - 1 };
        else if (refill->anchor > 0)
                r = plan_repeat(refill, db);
        else
                return 0;
        if (r >= 0)
                r = stop_at_contradiction(refill, db);
        if (r < 0)
                return r;
        *ret = (HistoryRange){ refill->remaining.first + refill->offset,
                refill->remaining.last + refill->offset };
        return 0;
}

/* ---- storing ---- */

/* This cluster's own entries keep their bytes. */
static int read_record(const Refill *refill, HistoryRows *rows, uint64_t number, Record **ret) {
        _cleanup_(history_entry_freep) HistoryEntry *entry = NULL;
        g_autofree char *id = history_entry_id(number), *text = NULL;
        const char *line = history_rows_text(rows, 0);

        if (refill->offset == 0 && record_decode(RECORD_ENTRY, id, line, strlen(line), ret, NULL) >= 0)
                return 0;
        if (decode_row(rows, &entry) < 0)
                return -EBADMSG;
        text = imported_entry_text(number, entry->at, entry->events);
        return record_decode(RECORD_ENTRY, id, text, strlen(text), ret, NULL) < 0 ? -EBADMSG : 0;
}

/* Reads from the top of `range`, and lowers it. Returns 1 if there may be more. */
static int read_missing(const Refill *refill, HistoryDb *db, HistoryRange *range, GPtrArray *records) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        size_t size = 0;
        int r;

        r = history_db_select(db, &rows,
                        "SELECT body, number FROM upload WHERE number BETWEEN ? AND ? ORDER BY number DESC",
                        "ii", range->first, range->last);
        while (r >= 0 && size < STORED_AT_ONCE_BYTES && (r = history_rows_next(rows)) > 0) {
                const uint64_t exported = (uint64_t) sqlite3_column_int64(rows, 1);
                _cleanup_(record_unrefp) Record *record = NULL;

                range->last = MAX(exported, 1) - 1;
                if (numbers_has(db->held, exported + refill->offset))
                        continue;
                if (read_record(refill, rows, exported + refill->offset, &record) < 0)
                        return -EBADMSG;
                size += record->body_size;
                if (record->body_size <= (size_t) RECORD_BODY_MAX_BYTES)
                        g_ptr_array_add(records, TAKE_PTR(record));
        }
        return r;
}

int refill_continue(Refill *refill, HistoryDb *db) {
        g_autoptr(GPtrArray) records = g_ptr_array_new_with_free_func(record_unref_item);
        HistoryRange range = refill->remaining;
        int has_more, r;

        has_more = read_missing(refill, db, &range, records);
        r = has_more < 0 ? has_more : entry_table_store(db, records);
        if (r < 0)
                return r;
        refill->remaining = range;
        db->renewed = db->renewed || records->len > 0;
        return has_more ?: refill_drop(db);
}
