/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/extent.h"

#include "archive/entry-table.h"
#include "archive/repair.h"
#include "archive/unended.h"
#include "history/numbers.h"
#include "store/schema.h"

int extent_save(HistoryDb *db, const History *history) {
        if (!numbers_has(db->held, history->next - 1))
                return 0;
        return history_db_run(db, NULL, "REPLACE INTO meta VALUES ('next', ?), ('until', ?)", "ii",
                        history->next, history->until);
}

char *extent_cluster_id(const char *path) {
        _cleanup_(history_db_freep) HistoryDb *db = history_db_new(path, "");
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;

        if (schema_connect(path, &db->sql, /* reterr_text= */ NULL) < 0 ||
                        history_db_select(db, &rows, "SELECT value FROM meta WHERE name = 'cluster_id'",
                                        "") < 0 ||
                        history_rows_next(rows) <= 0 || !g_uuid_string_is_valid(history_rows_text(rows, 0)))
                return NULL;
        return g_strdup(history_rows_text(rows, 0));
}

static int read_dates(HistoryDb *db, History *history) {
        int64_t first = 0, last = 0, saved = 0;
        int r;

        r = history_db_run(db, &first, "SELECT at FROM entry WHERE number = ?", "i", history->first);
        if (r >= 0)
                r = history_db_run(
                                db, &last, "SELECT at FROM entry WHERE number = ?", "i", history->next - 1);
        if (r >= 0)
                r = history_db_run(db, &saved,
                                "SELECT a.value FROM meta AS a, meta AS b WHERE a.name = 'until' AND b.name "
                                "= 'next' AND b.value = ?",
                                "i", history->next);
        history->since = (uint64_t) MIN(first, last);
        history->until = (uint64_t) MAX(last, saved);
        return r;
}

static int read_snapshots(HistoryDb *db, History *history) {
        g_autoptr(GArray) marks = NULL;
        int r;

        r = entry_table_read_events(db, SUBJECT_OF_SCOPE(SCOPE_MARKS),
                        &(HistoryRange){ history->first, history->next - 1 }, &marks);
        if (r < 0)
                return r;
        history->months = object_list_new(&history_month_type);
        for (unsigned i = 0; i < marks->len; i++) {
                const DatedEvent *mark = &g_array_index(marks, DatedEvent, i);

                if (mark->event->kind != HISTORY_SNAPSHOT)
                        continue;
                history->snapshot = mark->number;
                history->snapshot_at = (uint64_t) mark->at;
                if (mark->event->monthly)
                        g_ptr_array_add(history->months,
                                        history_month_copy(&(HistoryMonth){ mark->number }));
        }
        history_expire(history);
        return 0;
}

typedef struct Reading {
        HistoryDb *db;
        Extent extent;
} Reading;

static int read_history(void *userdata) {
        _cleanup_(history_freep) History *history = history_new();
        Reading *reading = userdata;
        const GArray *held = reading->db->held;
        int r;

        if (held->len == 0)
                return 0;
        history->first = g_array_index(held, HistoryRange, 0).first;
        history->next = g_array_index(held, HistoryRange, held->len - 1).last + 1;
        r = read_dates(reading->db, history);
        if (r >= 0)
                r = read_snapshots(reading->db, history);
        if (r >= 0)
                r = unended_find(reading->db, history, &reading->extent.unended);
        if (r >= 0)
                reading->extent.history = TAKE_PTR(history);
        return r;
}

void extent_done(Extent *extent) {
        (void) history_free(extent->history);
        g_clear_pointer(&extent->unended, g_ptr_array_unref);
        g_free(extent->moved_to);
}

int extent_read(const char *path, const char *cluster_id, Extent *ret) {
        _cleanup_(history_db_freep) HistoryDb *db = history_db_new(path, cluster_id);
        Reading reading = { .db = db };
        Repair repair = {};
        const int r = repair_and_run(db, read_history, &reading, &repair);

        reading.extent.moved_to = repair.moved_to;
        if (r >= 0)
                *ret = reading.extent;
        else
                extent_done(&reading.extent);
        return r;
}
