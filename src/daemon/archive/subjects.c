/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/subjects.h"

#include <errno.h>
#include <string.h>

static void subject_free(void *p) {
        Subject *subject = p;

        g_free(subject->check_id);
        g_free(subject->name);
        g_free(subject);
}

/* The columns begin with check_id, name and id. found: ID -> Subject */
static void add_row(GHashTable *found, HistoryRows *rows, const char *first, bool is_named) {
        const char *check_id = history_rows_text(rows, 0);
        Subject *subject;

        if (strcmp(check_id, first) < 0 || g_hash_table_contains(found, check_id))
                return;
        subject = g_new(Subject, 1);
        *subject = (Subject){
                .check_id = g_utf8_make_valid(check_id, -1),
                .name = g_utf8_make_valid(history_rows_text(rows, 1), -1),
                .key = sqlite3_column_int64(rows, 2),
                .is_named = is_named,
        };
        g_hash_table_replace(found, subject->check_id, subject);
}

static int add_named(HistoryDb *db, const char *id_or_name, const char *first, GHashTable *found) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        int r;

        r = history_db_select(db, &rows,
                        "SELECT check_id, name, id FROM subject "
                        "WHERE (check_id = ?1 OR name = ?1) AND named > 0 "
                        "ORDER BY check_id = ?1 DESC, named DESC, check_id",
                        "s", id_or_name);
        if (r >= 0)
                r = history_rows_next(rows);
        if (r <= 0)
                return r < 0 ? r : -ENOENT;
        add_row(found, rows, first, /* is_named= */ true);
        return 0;
}

/* tags: NULL adds all checks. If the entry with its name is missing, a check is named by its ID. */
static int add_tagged(HistoryDb *db, char *const *tags, const char *first, unsigned max, GHashTable *found) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        unsigned n = 0;
        int r;

        r = history_db_select(db, &rows,
                        "SELECT check_id, iif(named > 0, name, check_id), id, tags FROM subject "
                        "WHERE check_id >= ? ORDER BY check_id",
                        "s", first);
        while (r >= 0 && n < max && (r = history_rows_next(rows)) > 0) {
                g_auto(GStrv) own = tags ? g_strsplit(history_rows_text(rows, 3), "\n", -1) : NULL;

                if (tags && !strv_overlap(own, tags))
                        continue;
                add_row(found, rows, first, /* is_named= */ false);
                n++;
        }
        return r;
}

static int compare_subjects(const void *a, const void *b) {
        return strcmp((*(Subject *const *) a)->check_id, (*(Subject *const *) b)->check_id);
}

int subjects_select_from(HistoryDb *db, const HistoryFilter *filter, const char *first, unsigned max,
                GPtrArray **ret, const char **reterr_unknown) {
        g_autoptr(GHashTable) found = g_hash_table_new_full(g_str_hash, g_str_equal, NULL, subject_free);
        const bool has_checks = filter->checks && *filter->checks, has_tags = filter->tags && *filter->tags;
        GHashTableIter iter;
        void *subject;
        int r = 0;

        for (char **p = filter->checks; r >= 0 && p && *p; p++) {
                r = add_named(db, *p, first, found);
                if (r == -ENOENT)
                        *reterr_unknown = *p;
        }
        if (r >= 0 && (has_tags || !has_checks))
                r = add_tagged(db, has_tags ? filter->tags : NULL, first, max, found);
        if (r < 0)
                return r;

        *ret = g_ptr_array_new_with_free_func(subject_free);
        g_hash_table_iter_init(&iter, found);
        while (g_hash_table_iter_next(&iter, NULL, &subject)) {
                g_ptr_array_add(*ret, subject);
                g_hash_table_iter_steal(&iter);
        }
        g_ptr_array_sort(*ret, compare_subjects);
        g_ptr_array_set_size(*ret, (int) MIN((*ret)->len, max));
        return 0;
}

int subjects_select(
                HistoryDb *db, const HistoryFilter *filter, GPtrArray **ret, const char **reterr_unknown) {
        return subjects_select_from(db, filter, /* first= */ "", G_MAXUINT, ret, reterr_unknown);
}
