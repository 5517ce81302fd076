/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/response-table.h"

#include "archive/entry-table.h"

/* A row of `period` is an hour or a day. The key of `response` begins with it, so saving an hour writes
 * pages that lie together. With the check first, it would write a page for each check. */

typedef struct Resolution {
        usec_t length;
        int64_t n_kept;
} Resolution;

static const Resolution hourly = { USEC_PER_HOUR, RESPONSE_HOURS_KEPT };
static const Resolution daily = { USEC_PER_DAY, RESPONSE_DAYS_KEPT };

/* ---- writing ---- */

static int expire(HistoryDb *db, const Resolution *resolution) {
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
static int ensure_period(HistoryDb *db, const Resolution *resolution, usec_t at, int64_t *ret) {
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

static int merge_row(HistoryDb *db, int64_t period, int64_t subject, const ResponseTime *time) {
        return history_db_run(db, NULL,
                        "INSERT INTO response VALUES (?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT DO UPDATE SET "
                        "count = count + ?3, sum = sum + ?4, minimum = min(minimum, ?5), "
                        "maximum = max(maximum, ?6)",
                        "iiiiii", period, subject, time->count, time->sum, time->minimum, time->maximum);
}

static int save_hour(HistoryDb *db, usec_t start, GHashTable *times) {
        int64_t hour = 0, day = 0;
        GHashTableIter iter;
        void *value;
        int r;

        r = ensure_period(db, &hourly, start, &hour);
        if (r >= 0)
                r = ensure_period(db, &daily, start, &day);
        g_hash_table_iter_init(&iter, times);
        while (r >= 0 && g_hash_table_iter_next(&iter, NULL, &value)) {
                const UnsavedTime *unsaved = value;
                int64_t subject = 0;

                r = entry_table_add_subject(db, unsaved->check_id, &subject);
                if (r >= 0)
                        r = merge_row(db, hour, subject, &unsaved->time);
                if (r >= 0)
                        r = merge_row(db, day, subject, &unsaved->time);
        }
        return r;
}

int response_table_save(HistoryDb *db, usec_t spared) {
        int r;

        if (!unsaved_times_has_hour(db->unsaved, spared))
                return 0;
        r = history_db_check_space(db);
        /* The loop goes on adding, so the number of rounds needs a limit. */
        for (size_t i = 0; r >= 0 && i < UNSAVED_HOURS_MAX; i++) {
                usec_t start = 0;
                g_autoptr(GHashTable) times = unsaved_times_take_hour(db->unsaved, spared, &start);

                if (!times)
                        break;
                r = history_db_begin(db);
                if (r >= 0)
                        r = save_hour(db, start, times);
                r = history_db_end(db, r);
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
                        "SELECT start, count, sum, minimum, maximum "
                        "FROM subject CROSS JOIN period CROSS JOIN response "
                        "WHERE check_id = ? AND length = ? AND start >= ? AND start < ? AND count > 0 "
                        "AND response.period = period.id AND response.subject = subject.id ORDER BY start",
                        "siii", check_id, length, from, to);
        while (r >= 0 && (r = history_rows_next(rows)) > 0)
                merge_into(times, &(ResponseTime){
                                                  .start = (usec_t) sqlite3_column_int64(rows, 0),
                                                  .count = (uint64_t) sqlite3_column_int64(rows, 1),
                                                  .sum = (usec_t) sqlite3_column_int64(rows, 2),
                                                  .minimum = (usec_t) sqlite3_column_int64(rows, 3),
                                                  .maximum = (usec_t) sqlite3_column_int64(rows, 4),
                                  });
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
