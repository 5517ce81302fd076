/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The conversion writes a draft beside the database, and renames it. VACUUM would also work, but it changes
 * the size of pages only outside WAL mode, and returning to that mode is a write. So a node that was killed
 * in between could not start on a full disk. */

#include "former/layout.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/file.h"
#include "store/schema.h"

/* A draft needs no journal, because an unfinished one is deleted. */
static const char begin_draft[] = "PRAGMA locking_mode = EXCLUSIVE;"
                                  "PRAGMA journal_mode = OFF;"
                                  "PRAGMA synchronous = FULL;"
                                  "PRAGMA cache_size = -512;"
                                  "PRAGMA page_size = " G_STRINGIFY(REGISTER_PAGE_BYTES) "; BEGIN;";
/* The file remembers WAL mode, so opening it needs no free space. */
static const char end_draft[] = "COMMIT; PRAGMA journal_mode = WAL;";

static const struct {
        const char *read;
        const char *write;
} copies[] = {
        { "SELECT * FROM meta;", "INSERT INTO meta VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?);" },
        { "SELECT * FROM accepted;", "INSERT INTO accepted VALUES (?, ?, ?, ?);" },
        { "SELECT * FROM committed;", "INSERT INTO committed VALUES (?, ?, ?, ?);" },
        { "SELECT * FROM documents;", "INSERT INTO documents VALUES (?, ?);" },
};

bool layout_is_current(sqlite3 *db) {
        int64_t page_bytes = 0, n_without_rowid = -1;

        assert(db);

        (void) schema_query_int(db, "PRAGMA page_size;", &page_bytes);
        (void) schema_query_int(db, "SELECT count(*) FROM sqlite_master WHERE sql LIKE '%WITHOUT ROWID';",
                        &n_without_rowid);
        return page_bytes == REGISTER_PAGE_BYTES && n_without_rowid == 0;
}

static int copy_row(sqlite3_stmt *read, sqlite3_stmt *write) {
        int code = SQLITE_OK;

        for (int i = 0; code == SQLITE_OK && i < sqlite3_column_count(read); i++)
                code = sqlite3_bind_value(write, i + 1, sqlite3_column_value(read, i));
        if (code == SQLITE_OK)
                code = sqlite3_step(write);
        (void) sqlite3_reset(write);
        return schema_errno(sqlite3_db_handle(write), code);
}

static int copy_table(sqlite3 *db, const char *read_sql, sqlite3 *draft, const char *write_sql) {
        sqlite3_stmt *read = NULL, *write = NULL;
        int r;

        r = schema_errno(db, sqlite3_prepare_v2(db, read_sql, -1, &read, NULL));
        if (r >= 0)
                r = schema_errno(draft, sqlite3_prepare_v2(draft, write_sql, -1, &write, NULL));
        while (r >= 0) {
                const int code = sqlite3_step(read);

                if (code != SQLITE_ROW) {
                        r = schema_errno(db, code);
                        break;
                }
                r = copy_row(read, write);
        }
        (void) sqlite3_finalize(read);
        (void) sqlite3_finalize(write);
        return r;
}

/* If root runs the daemon once, the file must still belong to the service's user. */
static int create_draft(const char *path, const char *draft_path) {
        _cleanup_(closep) int fd = -1;
        struct stat st;

        if (stat(path, &st) < 0)
                return -errno;

        (void) unlink(draft_path); /* of an interrupted conversion */
        fd = open(draft_path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        if (fd < 0 || (geteuid() == 0 && fchown(fd, st.st_uid, st.st_gid) < 0))
                return -errno;
        return 0;
}

static int fill_draft(sqlite3 *db, const char *draft_path) {
        _cleanup_(schema_disconnectp) sqlite3 *draft = NULL;
        int64_t version = 0;
        int code, r;

        code = sqlite3_open_v2(draft_path, &draft, SQLITE_OPEN_READWRITE, /* zVfs= */ NULL);
        if (code != SQLITE_OK)
                return schema_errno(draft, code);

        r = schema_execute(draft, begin_draft);
        if (r >= 0)
                r = schema_create(draft);
        if (r >= 0)
                r = schema_query_int(db, "PRAGMA user_version;", &version);
        if (r >= 0)
                r = schema_set_version(draft, (uint64_t) version);
        for (size_t i = 0; r >= 0 && i < G_N_ELEMENTS(copies); i++)
                r = copy_table(db, copies[i].read, draft, copies[i].write);
        return r < 0 ? r : schema_execute(draft, end_draft);
}

/* SQLite would apply the old log to the new file, and so destroy it. Closing the database has moved the log
 * into the old file and deleted it, unless a write failed. The deletion must be on disk before the
 * rename. */
static int replace_by_draft(const char *path, const char *draft_path) {
        g_autofree char *directory = g_path_get_dirname(path), *log = g_strconcat(path, "-wal", NULL);
        int r;

        if (access(log, F_OK) >= 0)
                return -EIO;
        r = directory_sync(directory);
        if (r < 0)
                return r;

        if (rename(draft_path, path) < 0)
                return -errno;
        return directory_sync(directory);
}

int layout_convert(sqlite3 *db_consumed) {
        g_autofree char *path = NULL, *draft_path = NULL;
        int r;

        assert(db_consumed);

        path = g_strdup(sqlite3_db_filename(db_consumed, "main")); /* with symbolic links resolved */
        draft_path = g_strconcat(path, ".new", NULL);

        r = create_draft(path, draft_path);
        if (r >= 0)
                r = fill_draft(db_consumed, draft_path);
        if (r >= 0) /* closing does so too, but does not say why it has failed */
                r = schema_execute(db_consumed, "PRAGMA wal_checkpoint(TRUNCATE);");
        /* After a failure, the log keeps its space for the next transactions. */
        (void) sqlite3_db_config(db_consumed, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, r < 0, NULL);
        (void) schema_disconnect(db_consumed);

        if (r >= 0)
                r = replace_by_draft(path, draft_path);
        if (r < 0)
                (void) unlink(draft_path);
        return r;
}
