/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The databases of earlier releases, from their dumps in tests/versions/. */

#include <glib.h>
#include <stdbool.h>

#include "store/schema.h"

typedef struct Release {
        const char *folder;
        int page_bytes;
        bool was_killed; /* its rows are only in the log */
} Release;

static const Release releases[] = {
        { "format0", 4096, false },
        { "format1", 4096, true },
        { "format2", 4096, false },
        { "format3", 4096, true },
        { "format4", 2048, false },
};

static inline void release_create(const Release *release, const char *directory) {
        g_autofree char *source = g_build_filename(VERSIONS_FOLDER, release->folder, "register.sql", NULL);
        g_autofree char *setup = g_strdup_printf("PRAGMA page_size = %d; PRAGMA locking_mode = EXCLUSIVE;"
                                                 "PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;",
                        release->page_bytes);
        g_autofree char *path = g_build_filename(directory, "register.db", NULL), *sql = NULL;
        _cleanup_(schema_disconnectp) sqlite3 *db = NULL;

        g_assert_true(g_file_get_contents(source, &sql, NULL, NULL));
        g_assert_cmpint(sqlite3_open(path, &db), ==, SQLITE_OK);
        g_assert_cmpint(schema_execute(db, setup), ==, 0);
        g_assert_cmpint(schema_execute(db, sql), ==, 0);
        (void) sqlite3_db_config(db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, release->was_killed, NULL);
}
