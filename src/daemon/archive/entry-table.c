/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/entry-table.h"

#include <errno.h>
#include <string.h>

#include "base/hash.h"
#include "history/file.h"
#include "history/numbers.h"
#include "model/stored-reasons.h"
#include "store/schema.h"
#include "wire/codec.h"
#include "wire/scan.h"

/* The key of the index begins with the block of the number. With the subject first, each batch of entries
 * would rewrite pages all over the file. */
#define BLOCK_OF(number) ((uint64_t) (number) / 8192)
#define EXPIRED_AT_ONCE 256
#define VERIFIED_AT_START_BYTES ((size_t) 1024 * 1024)
#define VERIFIED_AT_ONCE_BYTES ((size_t) 128 * 1024) /* each part of a query waits for one such step */

/* FNV-1a */
int64_t entry_table_checksum(uint64_t number, int64_t at, const char *bytes, size_t size) {
        uint32_t sum = 2166136261U ^ (uint32_t) (number * 31 + (uint64_t) at);

        for (size_t i = 0; i < size; i++)
                sum = (sum ^ (uint8_t) bytes[i]) * 16777619U;
        return sum >> 1;
}

/* The columns are number, at, sum and body. NULL: the row is damaged. */
static const char *body_of(HistoryRows *rows) {
        const char *body = history_rows_text(rows, 3);
        const int64_t sum = entry_table_checksum((uint64_t) sqlite3_column_int64(rows, 0),
                        sqlite3_column_int64(rows, 1), body, strlen(body));

        return sum == sqlite3_column_int64(rows, 2) ? body : NULL;
}

/* ---- the numbers ---- */

static void add_number(HistoryDb *db, uint64_t number) {
        numbers_add(db->held, (HistoryRange){ number, number });
}

static void keep_numbers(HistoryDb *db, uint64_t first, uint64_t last) {
        for (unsigned i = db->held->len; i-- > 0;) {
                HistoryRange *range = &g_array_index(db->held, HistoryRange, i);

                *range = (HistoryRange){ MAX(range->first, first), MIN(range->last, last) };
                if (range->first > range->last)
                        g_array_remove_index(db->held, i);
        }
}

int entry_table_since(HistoryDb *db, const History *history, usec_t *ret) {
        int64_t since = (int64_t) history->since;
        int r;

        r = history_db_run(db, &since, "SELECT at FROM entry WHERE number = ?", "i", history->first);
        if (r < 0)
                return r;
        *ret = MIN((uint64_t) since, history->until) * USEC_PER_SEC; /* it may be later after a rewind */
        return 0;
}

int entry_table_find_holes(HistoryDb *db, const History *history, GArray **ret) {
        g_autoptr(GArray) holes = g_array_new(FALSE, FALSE, sizeof(Hole));
        uint64_t next = history->first;

        for (unsigned i = 0; next < history->next; i++) {
                const HistoryRange held = i < db->held->len ? g_array_index(db->held, HistoryRange, i)
                                                            : (HistoryRange){ history->next, history->next };
                Hole hole = { { next, MIN(held.first, history->next) - 1 }, (int64_t) history->since };
                int r = 0;

                if (held.first > next && next > history->first)
                        r = history_db_run(db, &hole.at, "SELECT at FROM entry WHERE number = ?", "i",
                                        next - 1);
                if (r < 0)
                        return r;
                if (held.first > next)
                        g_array_append_val(holes, hole);
                next = MAX(next, held.last + 1);
        }
        *ret = g_steal_pointer(&holes);
        return 0;
}

/* ---- writing ---- */

int entry_table_add_subject(HistoryDb *db, const char *check_id, int64_t *ret) {
        int r;

        r = history_db_run(db, ret, "SELECT id FROM subject WHERE check_id = ?", "s", check_id);
        if (r != 0)
                return r;
        r = history_db_run(db, NULL, "INSERT INTO subject (check_id) VALUES (?)", "s", check_id);
        if (r >= 0)
                *ret = sqlite3_last_insert_rowid(db->sql);
        return r;
}

static char *join_tags(const HistoryEvent *event) {
        return event->tags ? g_strjoinv("\n", event->tags) : g_strdup("");
}

static bool names_check(const HistoryEvent *event) {
        return history_event_scope(event) == SCOPE_CHECK && event->kind == HISTORY_CHECK && !event->removed;
}

/* Entries arrive in any order, and the newest name counts. */
static int name_subject(HistoryDb *db, int64_t subject, uint64_t number, const HistoryEvent *event) {
        g_autofree char *tags = join_tags(event);

        return history_db_run(db, NULL,
                        "UPDATE subject SET name = ?, tags = ?, named = ?3 WHERE id = ? AND named <= ?3",
                        "ssii", event->name ?: "", tags, number, subject);
}

/* A row of the index. */
typedef struct EventRow {
        int64_t block, subject, number, start, size, at, sum;
} EventRow;

/* The subject of the row is still that of its scope. */
typedef int (*event_visit_t)(HistoryDb *db, const HistoryEvent *event, EventRow row, void *userdata);

static int index_event(HistoryDb *db, const HistoryEvent *event, EventRow row, void *userdata) {
        int r = 0;

        withdrawals_add(db->withdrawals, (uint64_t) row.number, event);
        if (history_event_scope(event) == SCOPE_CHECK)
                r = entry_table_add_subject(db, event->check, &row.subject);
        if (r >= 0 && names_check(event))
                r = name_subject(db, row.subject, (uint64_t) row.number, event);
        if (r < 0)
                return r;
        return history_db_run(db, NULL, "INSERT OR REPLACE INTO event VALUES (?, ?, ?, ?, ?, ?, ?)",
                        "iiiiiii", row.block, row.subject, row.number, row.start, row.size, row.at, row.sum);
}

/* Moves the scan into the list of events. */
static int enter_events(Scan *scan) {
        bool first = true;
        int r;

        r = scan_enter(scan, '{');
        while (r >= 0 && scan_next(scan, '}', &first) > 0) {
                g_autofree char *name = NULL;
                ScanText text;

                if (scan_name(scan, &text) < 0)
                        break;
                name = scan_text_value(&text, NULL);
                if (g_str_equal(name, "events"))
                        return scan_enter(scan, '[');
                r = scan_skip(scan);
        }
        return -EINVAL;
}

static int visit_events(HistoryDb *db, const HistoryEntry *entry, const char *body, event_visit_t visit,
                void *userdata) {
        _cleanup_(scan_done) Scan scan = {};
        bool first = true;

        if (list_length(entry->events) == 0)
                return 0;
        if (scan_init(&scan, body, strlen(body)) < 0 || enter_events(&scan) < 0)
                return -EINVAL;
        FOREACH (const HistoryEvent, event, entry->events) {
                const char *text;
                EventRow row;
                int r;

                if (scan_next(&scan, ']', &first) <= 0)
                        return -EINVAL;
                text = scan.p;
                if (scan_skip(&scan) < 0)
                        return -EINVAL;
                if (history_event_scope(event) == SCOPE_NONE)
                        continue;
                row = (EventRow){
                        .block = (int64_t) BLOCK_OF(entry->number),
                        .subject = SUBJECT_OF_SCOPE(history_event_scope(event)),
                        .number = (int64_t) entry->number,
                        .start = text - body,
                        .size = scan.p - text,
                        .at = (int64_t) entry->at,
                };
                row.sum = entry_table_checksum(entry->number, row.at, text, (size_t) row.size);
                r = visit(db, event, row, userdata);
                if (r < 0)
                        return r;
        }
        return 0;
}

static uint64_t number_of(const Record *record) {
        return ((const HistoryEntry *) record->object)->number;
}

static int compare_numbers(const void *a, const void *b) {
        const uint64_t x = number_of(*(Record *const *) a), y = number_of(*(Record *const *) b);

        return (x > y) - (x < y);
}

static int insert(HistoryDb *db, const Record *record) {
        const HistoryEntry *entry = record->object;
        int r;

        r = history_db_run(db, NULL, "INSERT OR REPLACE INTO entry VALUES (?, ?, ?, ?)", "iiis",
                        entry->number, entry->at,
                        entry_table_checksum(
                                        entry->number, (int64_t) entry->at, record->body, record->body_size),
                        record->body);
        return r < 0 ? r : visit_events(db, entry, record->body, index_event, /* userdata= */ NULL);
}

/* Returns 1 if the file has the number with another body. */
static int contradicts(HistoryDb *db, const Record *record) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        const char *body;
        int r;

        if (!numbers_has(db->held, number_of(record)))
                return 0;
        r = history_db_select(db, &rows, "SELECT number, at, sum, body FROM entry WHERE number = ?", "i",
                        number_of(record));
        if (r >= 0)
                r = history_rows_next(rows);
        if (r < 0)
                return r;
        body = r > 0 ? body_of(rows) : NULL;
        return body ? !g_str_equal(body, record->body) : -EBADMSG;
}

static int delete_from(HistoryDb *db, uint64_t number) {
        int r;

        r = history_db_begin(db);
        if (r >= 0)
                r = history_db_run(db, NULL, "DELETE FROM entry WHERE number >= ?", "i", number);
        if (r >= 0)
                r = history_db_run(db, NULL, "DELETE FROM event WHERE block >= ? AND number >= ?", "ii",
                                BLOCK_OF(number), number);
        if (r >= 0)
                r = history_db_run(db, NULL, "UPDATE subject SET named = ?1 - 1 WHERE named >= ?1", "i",
                                number);
        r = history_db_end(db, r);
        if (r < 0)
                return r;
        keep_numbers(db, 0, number - 1);
        db->renewed = true;
        /* Otherwise a repair could find the deleted entries in unused space. */
        return history_db_run(db, NULL, "VACUUM", "");
}

int entry_table_store(HistoryDb *db, const GPtrArray *records) {
        g_autoptr(GPtrArray) missing = g_ptr_array_new();
        int r;

        FOREACH (const Record, record, records) {
                r = contradicts(db, record);
                if (r > 0)
                        r = delete_from(db, number_of(record));
                if (r < 0)
                        return r;
        }
        FOREACH (Record, record, records)
                if (!numbers_has(db->held, number_of(record)))
                        g_ptr_array_add(missing, record);
        if (missing->len == 0)
                return 0;
        /* Fetched and imported entries come newest first. In that order, SQLite leaves its pages half
         * empty. */
        g_ptr_array_sort(missing, compare_numbers);

        r = history_db_check_space(db);
        if (r >= 0)
                r = history_db_begin(db);
        for (unsigned i = 0; r >= 0 && i < missing->len; i++)
                r = insert(db, missing->pdata[i]);
        r = history_db_end(db, r);
        if (r < 0)
                return r;
        FOREACH (const Record, record, missing)
                add_number(db, number_of(record));
        return 0;
}

int entry_table_expire(HistoryDb *db, uint64_t first) {
        const uint64_t oldest = db->held->len > 0 ? g_array_index(db->held, HistoryRange, 0).first : first;
        const uint64_t kept = MIN(first, oldest + EXPIRED_AT_ONCE);
        int r;

        if (oldest >= first)
                return 0;

        r = history_db_begin(db);
        if (r >= 0)
                r = history_db_run(db, NULL, "DELETE FROM entry WHERE number < ?", "i", kept);
        if (r >= 0)
                r = history_db_run(db, NULL, "DELETE FROM event WHERE block <= ? AND number < ?", "ii",
                                BLOCK_OF(kept), kept);
        /* Until the last step, events of these checks may remain. */
        if (r >= 0 && numbers_newest(db->held, first - 1).last < kept)
                r = history_db_run(
                                db, NULL, "DELETE FROM subject WHERE named BETWEEN 1 AND ?", "i", kept - 1);
        if (r >= 0)
                r = history_db_run(db, NULL, "PRAGMA incremental_vacuum", "");
        r = history_db_end(db, r);
        if (r < 0)
                return r;
        keep_numbers(db, kept, UINT64_MAX);
        return 1;
}

/* ---- verifying ---- */

/* A changed key in the index would hide an event in silence. So the index is compared with the one that the
 * entries would make. */
typedef struct Audit {
        uint64_t balance;     /* the hashes of the expected rows, minus those of the stored ones */
        GHashTable *misnamed; /* IDs of checks whose last name in this entry is not the stored one */
        HistoryRange numbers;
} Audit;

static uint64_t hash_row(const EventRow *row) {
        const int64_t columns[] = { row->block, row->subject, row->number, row->start, row->size, row->at,
                row->sum };
        uint64_t hash = 0;

        for (size_t i = 0; i < G_N_ELEMENTS(columns); i++)
                hash = hash_mix(hash + (uint64_t) columns[i]);
        return hash;
}

/* A name from a later entry cannot be compared: after a recovery, that entry may be gone. */
static bool has_name(HistoryRows *subject, const HistoryEvent *event, int64_t number) {
        const int64_t named = sqlite3_column_int64(subject, 1);
        g_autofree char *tags = NULL;

        if (named != number)
                return named > number;
        tags = join_tags(event);
        return g_str_equal(history_rows_text(subject, 2), event->name ?: "") &&
               g_str_equal(history_rows_text(subject, 3), tags);
}

static int audit_event(HistoryDb *db, const HistoryEvent *event, EventRow row, void *userdata) {
        _cleanup_(history_rows_releasep) HistoryRows *subject = NULL;
        Audit *audit = userdata;
        int r;

        if (history_event_scope(event) == SCOPE_CHECK) {
                r = history_db_select(db, &subject,
                                "SELECT id, named, name, tags FROM subject WHERE check_id = ?", "s",
                                event->check);
                if (r >= 0)
                        r = history_rows_next(subject);
                if (r <= 0)
                        return r < 0 ? r : -EBADMSG;
                row.subject = sqlite3_column_int64(subject, 0);
        }
        if (names_check(event) && has_name(subject, event, row.number))
                (void) g_hash_table_remove(audit->misnamed, event->check);
        else if (names_check(event))
                (void) g_hash_table_add(audit->misnamed, g_strdup(event->check));
        audit->balance += hash_row(&row);
        withdrawals_add(db->withdrawals, (uint64_t) row.number, event);
        return 0;
}

/* The newest first. Sets the first number of the audit, which stays 0 if no entry remains. */
static int audit_entries(HistoryDb *db, size_t enough_bytes, Audit *audit) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        size_t size = 0;
        int r;

        r = history_db_select(db, &rows,
                        "SELECT number, at, sum, body FROM entry WHERE number <= ? ORDER BY number DESC",
                        "i", audit->numbers.last);
        while (r >= 0 && audit->numbers.first == 0 && (r = history_rows_next(rows)) > 0) {
                _cleanup_(history_entry_freep) HistoryEntry *entry = NULL;
                const char *body = body_of(rows);

                if (!body || codec_decode(&history_entry_type, body, strlen(body), (void **) &entry, NULL) <
                                                0)
                        return -EBADMSG;
                r = visit_events(db, entry, body, audit_event, audit);
                if (g_hash_table_size(audit->misnamed) > 0)
                        return -EBADMSG;
                size += strlen(body);
                if (size >= enough_bytes)
                        audit->numbers.first = entry->number;
        }
        return r;
}

static int audit_index(HistoryDb *db, Audit *audit) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        const HistoryRange numbers = audit->numbers;
        int r;

        r = history_db_select(db, &rows,
                        "SELECT block, subject, number, start, size, at, sum FROM event "
                        "WHERE block BETWEEN ? AND ? AND number BETWEEN ? AND ?",
                        "iiii", BLOCK_OF(numbers.first), BLOCK_OF(numbers.last), numbers.first,
                        numbers.last);
        while (r >= 0 && (r = history_rows_next(rows)) > 0)
                audit->balance -= hash_row(&(EventRow){ sqlite3_column_int64(rows, 0),
                                sqlite3_column_int64(rows, 1), sqlite3_column_int64(rows, 2),
                                sqlite3_column_int64(rows, 3), sqlite3_column_int64(rows, 4),
                                sqlite3_column_int64(rows, 5), sqlite3_column_int64(rows, 6) });
        return r;
}

static int verify(HistoryDb *db, size_t enough_bytes) {
        g_autoptr(GHashTable) misnamed = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        Audit audit = { .misnamed = misnamed, .numbers.last = db->unverified };
        int r;

        if (db->unverified == 0)
                return 0;
        r = audit_entries(db, enough_bytes, &audit);
        if (r >= 0)
                r = audit_index(db, &audit);
        if (r < 0)
                return r;
        if (audit.balance != 0)
                return -EBADMSG;
        db->unverified = MAX(audit.numbers.first, 1) - 1;
        return db->unverified > 0;
}

int entry_table_verify(HistoryDb *db) {
        return verify(db, VERIFIED_AT_ONCE_BYTES);
}

static int read_numbers(HistoryDb *db) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        int r;

        r = history_db_select(db, &rows, "SELECT number FROM entry ORDER BY number", "");
        while (r >= 0 && (r = history_rows_next(rows)) > 0) {
                if (sqlite3_column_int64(rows, 0) <= 0)
                        return -EBADMSG;
                add_number(db, (uint64_t) sqlite3_column_int64(rows, 0));
        }
        return r;
}

int entry_table_load(HistoryDb *db) {
        int r;

        db->renewed = true;
        db->unverified = INT64_MAX;
        withdrawals_load(db->withdrawals);
        r = read_numbers(db);
        if (r >= 0)
                r = verify(db, VERIFIED_AT_START_BYTES);
        return MIN(r, 0);
}

/* ---- reading ---- */

int entry_table_read(HistoryDb *db, const HistoryRange *range, GPtrArray **ret) {
        g_autoptr(GPtrArray) texts = g_ptr_array_new_with_free_func(history_text_free_item);
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        size_t size = 0;
        int r;

        r = history_db_select(db, &rows,
                        "SELECT number, at, sum, body FROM entry WHERE number BETWEEN ? AND ? ORDER BY "
                        "number DESC",
                        "ii", range->first, range->last);
        while (r >= 0 && size < HISTORY_READ_BYTES && texts->len < HISTORY_READ_MAX &&
                        (r = history_rows_next(rows)) > 0) {
                const char *body = body_of(rows);
                HistoryText *text;

                if (!body)
                        return -EBADMSG;
                text = history_text_new();
                *text = (HistoryText){ (uint64_t) sqlite3_column_int64(rows, 0), g_strdup(body) };
                g_ptr_array_add(texts, text);
                size += strlen(body);
        }
        if (r < 0)
                return r;
        *ret = g_steal_pointer(&texts);
        return 0;
}

static void blob_closep(sqlite3_blob **blob) {
        (void) sqlite3_blob_close(*blob);
}

/* The columns are number, start, size, at and sum. */
static int read_event(HistoryDb *db, HistoryRows *rows, sqlite3_blob **blob, GArray *events) {
        const int start = sqlite3_column_int(rows, 1), size = sqlite3_column_int(rows, 2);
        DatedEvent dated = { (uint64_t) sqlite3_column_int64(rows, 0), sqlite3_column_int64(rows, 3), NULL };
        g_autofree char *text = NULL;
        int code;

        code = *blob ? sqlite3_blob_reopen(*blob, (int64_t) dated.number)
                     : sqlite3_blob_open(db->sql, "main", "entry", "body", (int64_t) dated.number,
                                       /* flags= */ 0, blob);
        if (code == SQLITE_OK && (size <= 0 || size > sqlite3_blob_bytes(*blob)))
                return -EBADMSG;
        if (code == SQLITE_OK) {
                text = g_malloc((size_t) size);
                code = sqlite3_blob_read(*blob, text, size, start);
        }
        if (code != SQLITE_OK)
                return code == SQLITE_ERROR ? -EBADMSG : schema_errno(db->sql, code);
        if (entry_table_checksum(dated.number, dated.at, text, (size_t) size) !=
                                        sqlite3_column_int64(rows, 4) ||
                        codec_decode(&history_event_type, text, (size_t) size, (void **) &dated.event,
                                        NULL) < 0)
                return -EBADMSG;
        stored_reasons_word(&history_event_type, dated.event);
        g_array_append_val(events, dated);
        return 0;
}

static int read_range(HistoryDb *db, int64_t subject, uint64_t first, uint64_t last, GArray *events) {
        _cleanup_(blob_closep) sqlite3_blob *blob = NULL;
        int r = 0;

        for (uint64_t block = BLOCK_OF(first); r >= 0 && block <= BLOCK_OF(last); block++) {
                _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;

                r = history_db_select(db, &rows,
                                "SELECT number, start, size, at, sum FROM event "
                                "WHERE block = ? AND subject = ? AND number BETWEEN ? AND ? ORDER BY "
                                "number, start",
                                "iiii", block, subject, first, last);
                while (r >= 0 && (r = history_rows_next(rows)) > 0)
                        r = read_event(db, rows, &blob, events);
        }
        return r;
}

static void dated_event_clear(void *p) {
        (void) history_event_free(((DatedEvent *) p)->event);
}

/* Decodes only the events that contain the quoted name, because a snapshot lists all checks. */
static int add_named_in(const char *body, const char *name, const char *quoted, GHashTable *ids) {
        _cleanup_(scan_done) Scan scan = {};
        bool first = true;

        if (scan_init(&scan, body, strlen(body)) < 0 || enter_events(&scan) < 0)
                return -EBADMSG;
        while (scan_next(&scan, ']', &first) > 0) {
                _cleanup_(history_event_freep) HistoryEvent *event = NULL;
                const char *text = scan.p;

                if (scan_skip(&scan) < 0)
                        return -EBADMSG;
                if (!g_strstr_len(text, scan.p - text, quoted))
                        continue;
                if (codec_decode(&history_event_type, text, (size_t) (scan.p - text), (void **) &event,
                                    NULL) < 0)
                        return -EBADMSG;
                if (names_check(event) && g_strcmp0(event->name, name) == 0)
                        (void) g_hash_table_add(ids, g_strdup(event->check));
        }
        return 0;
}

/* The index has only the last name of each check. */
int entry_table_find_named(HistoryDb *db, const char *name, const HistoryRange *numbers, GHashTable *ids) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        g_autoptr(GString) quoted = g_string_new(NULL);
        int r;

        codec_append_text(quoted, name);
        r = history_db_select(db, &rows,
                        "SELECT body FROM entry WHERE number BETWEEN ? AND ? AND instr(body, ?)", "iis",
                        numbers->first, numbers->last, quoted->str);
        while (r >= 0 && (r = history_rows_next(rows)) > 0)
                r = add_named_in(history_rows_text(rows, 0), name, quoted->str, ids);
        return r;
}

int entry_table_read_events(HistoryDb *db, int64_t subject, const HistoryRange *numbers, GArray **ret) {
        g_autoptr(GArray) events = g_array_new(FALSE, FALSE, sizeof(DatedEvent));

        g_array_set_clear_func(events, dated_event_clear);
        for (unsigned i = 0; i < db->held->len; i++) {
                const HistoryRange *held = &g_array_index(db->held, HistoryRange, i);
                const int r = read_range(db, subject, MAX(held->first, numbers->first),
                                MIN(held->last, numbers->last), events);

                if (r < 0)
                        return r;
        }
        *ret = g_steal_pointer(&events);
        return 0;
}

int entry_table_read_notes(HistoryDb *db, const History *history, GArray **ret) {
        const int r = entry_table_read_events(db, SUBJECT_OF_SCOPE(SCOPE_NOTES),
                        &(HistoryRange){ history->first, history->next - 1 }, ret);

        if (r >= 0)
                withdrawals_apply(db->withdrawals, db->held, *ret);
        return r;
}

int entry_table_first_date(HistoryDb *db, int64_t subject, const HistoryRange *numbers, int64_t *ret) {
        int r = 0;

        for (uint64_t block = BLOCK_OF(numbers->first); r == 0 && block <= BLOCK_OF(numbers->last); block++)
                r = history_db_run(db, ret,
                                "SELECT at FROM event WHERE block = ? AND subject = ? AND number BETWEEN ? "
                                "AND ? ORDER BY number LIMIT 1",
                                "iiii", block, subject, numbers->first, numbers->last);
        return r;
}
