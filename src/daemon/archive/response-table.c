/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/response-table.h"

#include "archive/entry-table.h"
#include "archive/response-block.h"

/* A row of `period` is an hour or a day. The key of `response` begins with it, so saving an hour writes
 * pages that lie together. With the check first, it would write a page for each check. */

typedef struct Grain {
        usec_t length;
        int64_t n_kept;
} Grain;

static const Grain hourly = { USEC_PER_HOUR, RESPONSE_HOURS_KEPT };
static const Grain daily = { USEC_PER_DAY, RESPONSE_DAYS_KEPT };

/* A damaged row has no times. The next save replaces it. */
static void decode_column(HistoryRows *rows, int column, ResponseBlock *ret) {
        const uint8_t *bytes = sqlite3_column_blob(rows, column);

        if (response_block_decode(bytes, (size_t) sqlite3_column_bytes(rows, column), ret) < 0)
                *ret = (ResponseBlock){};
}

/* ---- writing ---- */

typedef struct SubjectTime {
        int64_t subject;
        const ResponseTime *time;
} SubjectTime;

static int expire(HistoryDb *db, const Grain *resolution) {
        int64_t period = 0;
        int r;

        r = history_db_run(db, &period,
                        "SELECT id FROM period WHERE length = ? ORDER BY id DESC LIMIT 1 OFFSET ?", "ii",
                        resolution->length, resolution->n_kept);
        if (r <= 0)
                return r;
        r = history_db_run(db, NULL, "DELETE FROM response WHERE period = ?", "i", period);
        return r < 0 ? r : history_db_run(db, NULL, "DELETE FROM period WHERE id = ?", "i", period);
}

/* A new period takes the place of the oldest. */
static int ensure_period(HistoryDb *db, const Grain *resolution, usec_t at, int64_t *ret) {
        const usec_t start = at - at % resolution->length;
        int r;

        r = history_db_run(db, ret, "SELECT id FROM period WHERE length = ? AND start = ?", "ii",
                        resolution->length, start);
        if (r != 0)
                return r;
        r = history_db_run(db, NULL, "INSERT INTO period (length, start) VALUES (?, ?)", "ii",
                        resolution->length, start);
        if (r < 0)
                return r;
        *ret = sqlite3_last_insert_rowid(db->sql);
        return expire(db, resolution);
}

/* Leaves *block unchanged if there is no such row. */
static int read_block(HistoryDb *db, int64_t period, int64_t number, ResponseBlock *block) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        int r;

        r = history_db_select(db, &rows, "SELECT times FROM response WHERE period = ? AND block = ?", "ii",
                        period, number);
        if (r >= 0)
                r = history_rows_next(rows);
        if (r > 0)
                decode_column(rows, 0, block);
        return MIN(r, 0);
}

/* times: of SubjectTime, sorted by subject. Saves those from *i on that share a block, and advances *i. */
static int save_block(HistoryDb *db, int64_t period, const GArray *times, unsigned *i) {
        const int64_t number = g_array_index(times, SubjectTime, *i).subject / RESPONSE_BLOCK_SUBJECTS;
        g_autoptr(GByteArray) bytes = NULL;
        ResponseBlock block = {};
        int r;

        r = read_block(db, period, number, &block);
        if (r < 0)
                return r;
        for (; *i < times->len; ++*i) {
                const SubjectTime *next = &g_array_index(times, SubjectTime, *i);

                if (next->subject / RESPONSE_BLOCK_SUBJECTS != number)
                        break;
                response_time_merge(
                                &block.of[(uint64_t) next->subject % RESPONSE_BLOCK_SUBJECTS], next->time);
        }
        bytes = response_block_encode(&block);
        return history_db_run(db, NULL, "INSERT OR REPLACE INTO response VALUES (?, ?, ?)", "iib", period,
                        number, bytes);
}

static int save_period(HistoryDb *db, const Grain *resolution, usec_t at, const GArray *times) {
        int64_t period = 0;
        int r;

        r = ensure_period(db, resolution, at, &period);
        for (unsigned i = 0; r >= 0 && i < times->len;)
                r = save_block(db, period, times, &i);
        return r;
}

static int compare_subjects(const void *a, const void *b) {
        const SubjectTime *x = a, *y = b;

        return (x->subject > y->subject) - (x->subject < y->subject);
}

static int save_hour(HistoryDb *db, usec_t start, GHashTable *by_check) {
        g_autoptr(GArray) times = g_array_new(FALSE, FALSE, sizeof(SubjectTime));
        GHashTableIter iter;
        void *value;
        int r;

        g_hash_table_iter_init(&iter, by_check);
        while (g_hash_table_iter_next(&iter, NULL, &value)) {
                const UnsavedTime *unsaved = value;
                SubjectTime one = { .time = &unsaved->time };

                r = entry_table_add_subject(db, unsaved->check_id, &one.subject);
                if (r < 0)
                        return r;
                g_array_append_val(times, one);
        }
        g_array_sort(times, compare_subjects);

        r = save_period(db, &hourly, start, times);
        return r < 0 ? r : save_period(db, &daily, start, times);
}

int response_table_save(HistoryDb *db, usec_t spared) {
        int r;

        if (!unsaved_times_has_hour(db->unsaved, spared))
                return 0;
        r = history_db_check_space(db);
        /* The event loop adds more hours meanwhile, so this loop needs a limit. */
        for (size_t i = 0; r >= 0 && i < UNSAVED_HOURS_MAX; i++) {
                usec_t start = 0;
                g_autoptr(GHashTable) times = unsaved_times_take_hour(db->unsaved, spared, &start);

                if (!times)
                        break;
                r = history_db_begin(db);
                if (r >= 0)
                        r = save_hour(db, start, times);
                r = history_db_end(db, r);
                if (r < 0)
                        unsaved_times_return_hour(db->unsaved, start, times);
        }
        return r < 0 ? r : 1;
}

/* ---- reading ---- */

/* times: sorted by start */
static void merge_into(GPtrArray *times, const ResponseTime *more) {
        unsigned i = times->len;

        while (i > 0 && ((const ResponseTime *) times->pdata[i - 1])->start > more->start)
                i--;
        if (i > 0 && ((const ResponseTime *) times->pdata[i - 1])->start == more->start)
                response_time_merge(times->pdata[i - 1], more);
        else
                g_ptr_array_insert(times, (int) i, response_time_copy(more));
}

static int read_saved(HistoryDb *db, const char *check_id, usec_t length, usec_t from, usec_t to,
                GPtrArray *times) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        int r;

        /* CROSS JOIN fixes the order of the loops: one look-up for each period. */
        r = history_db_select(db, &rows,
                        "SELECT start, subject.id, times FROM subject CROSS JOIN period CROSS JOIN response "
                        "WHERE check_id = ? AND length = ? AND start >= ? AND start < ? "
                        "AND response.period = period.id AND block = subject.id / ? ORDER BY start",
                        "siiii", check_id, length, from, to, (int64_t) RESPONSE_BLOCK_SUBJECTS);
        while (r >= 0 && (r = history_rows_next(rows)) > 0) {
                ResponseBlock block;
                ResponseTime *time;

                decode_column(rows, 2, &block);
                time = &block.of[(uint64_t) sqlite3_column_int64(rows, 1) % RESPONSE_BLOCK_SUBJECTS];
                time->start = (usec_t) sqlite3_column_int64(rows, 0);
                if (time->count > 0)
                        merge_into(times, time);
        }
        return r;
}

int response_table_read(HistoryDb *db, const char *check_id, const ResponseRange *range, GPtrArray **ret) {
        g_autoptr(GPtrArray) times = g_ptr_array_new_with_free_func(response_time_free_item);
        const usec_t length = range->days ? daily.length : hourly.length;
        const usec_t from = range->from - range->from % length;
        ResponseTime unsaved[UNSAVED_HOURS_MAX];
        const size_t n_unsaved = unsaved_times_get(db->unsaved, check_id, unsaved);
        int r;

        r = read_saved(db, check_id, length, from, range->to, times);
        if (r < 0)
                return r;
        for (size_t i = 0; i < n_unsaved; i++) {
                unsaved[i].start -= unsaved[i].start % length;
                if (unsaved[i].start >= from && unsaved[i].start < range->to)
                        merge_into(times, &unsaved[i]);
        }
        *ret = g_steal_pointer(&times);
        return 0;
}

/* ---- sums of many checks ---- */

typedef struct SubjectTotal {
        int64_t subject;
        ResponseTime *total;
} SubjectTotal;

static int compare_totals(const void *a, const void *b) {
        const SubjectTotal *x = a, *y = b;

        return (x->subject > y->subject) - (x->subject < y->subject);
}

/* totals: of SubjectTotal, sorted by subject, so that each block is read once. */
static int sum_period(HistoryDb *db, int64_t period, const GArray *totals) {
        ResponseBlock block = {};
        int64_t number = -1;

        for (unsigned i = 0; i < totals->len; i++) {
                const SubjectTotal *next = &g_array_index(totals, SubjectTotal, i);
                const ResponseTime *time = &block.of[(uint64_t) next->subject % RESPONSE_BLOCK_SUBJECTS];

                if (next->subject / RESPONSE_BLOCK_SUBJECTS != number) {
                        int r;

                        number = next->subject / RESPONSE_BLOCK_SUBJECTS;
                        block = (ResponseBlock){};
                        r = read_block(db, period, number, &block);
                        if (r < 0)
                                return r;
                }
                if (time->count > 0)
                        response_time_merge(next->total, time);
        }
        return 0;
}

static int sum_saved(HistoryDb *db, usec_t from, usec_t to, const GArray *totals) {
        const usec_t days_from = (from + USEC_PER_DAY - 1) / USEC_PER_DAY * USEC_PER_DAY;
        const usec_t days_to = to - to % USEC_PER_DAY;
        _cleanup_(history_rows_releasep) HistoryRows *rows = nullptr;
        int r;

        r = history_db_select(db, &rows,
                        "SELECT id, length, start FROM period WHERE start >= ? AND start < ?", "ii", from,
                        to);
        while (r >= 0 && (r = history_rows_next(rows)) > 0) {
                const bool is_day = (usec_t) sqlite3_column_int64(rows, 1) == daily.length;
                const usec_t start = (usec_t) sqlite3_column_int64(rows, 2);
                const bool is_in_whole_day = start >= days_from && start < days_to;

                if (is_day == is_in_whole_day)
                        r = sum_period(db, sqlite3_column_int64(rows, 0), totals);
        }
        return r;
}

static void sum_unsaved(HistoryDb *db, const char *check_id, usec_t from, usec_t to, ResponseTime *total) {
        ResponseTime unsaved[UNSAVED_HOURS_MAX];
        const size_t n = unsaved_times_get(db->unsaved, check_id, unsaved);

        for (size_t i = 0; i < n; i++)
                if (unsaved[i].start >= from && unsaved[i].start < to)
                        response_time_merge(total, &unsaved[i]);
}

int response_table_sum(HistoryDb *db, char *const *check_ids, usec_t from, usec_t to, ResponseTime *totals) {
        g_autoptr(GArray) saved = g_array_new(FALSE, FALSE, sizeof(SubjectTotal));
        const usec_t first_hour = from - from % USEC_PER_HOUR;

        for (size_t i = 0; check_ids && check_ids[i]; i++) {
                SubjectTotal one = { .total = &totals[i] };
                const int r = history_db_run(db, &one.subject, "SELECT id FROM subject WHERE check_id = ?",
                                "s", check_ids[i]);

                if (r < 0)
                        return r;
                if (r > 0)
                        g_array_append_val(saved, one);
                sum_unsaved(db, check_ids[i], first_hour, to, &totals[i]);
        }
        g_array_sort(saved, compare_totals);
        return sum_saved(db, first_hour, to, saved);
}
