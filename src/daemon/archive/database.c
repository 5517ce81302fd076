/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/database.h"

#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "store/schema.h"

#define APPLICATION_ID 0x71757068 /* "quph" */
#define FORMAT 1
/* A greater number is damage. So is one that differs from FORMAT in one bit: later formats skip those. */
#define FORMAT_MAX 15

/* docs/development/storage.md describes the tables. A new table needs no new FORMAT. */
static const char tables[] =
                "CREATE TABLE IF NOT EXISTS meta (name TEXT PRIMARY KEY, value NOT NULL) WITHOUT ROWID;"
                "CREATE TABLE IF NOT EXISTS entry ("
                "  number INTEGER PRIMARY KEY, at INTEGER NOT NULL, sum INTEGER NOT NULL, body TEXT NOT NULL"
                ");"
                "CREATE TABLE IF NOT EXISTS subject ("
                "  id INTEGER PRIMARY KEY AUTOINCREMENT, check_id TEXT NOT NULL UNIQUE,"
                "  name TEXT NOT NULL DEFAULT '', tags TEXT NOT NULL DEFAULT '', named INTEGER NOT NULL "
                "DEFAULT 0"
                ");"
                "CREATE INDEX IF NOT EXISTS subject_by_name ON subject (name);"
                "CREATE TABLE IF NOT EXISTS event ("
                "  block INTEGER, subject INTEGER, number INTEGER, start INTEGER,"
                "  size INTEGER NOT NULL, at INTEGER NOT NULL, sum INTEGER NOT NULL,"
                "  PRIMARY KEY (block, subject, number, start)"
                ") WITHOUT ROWID;"
                "CREATE TABLE IF NOT EXISTS period ("
                "  id INTEGER PRIMARY KEY, length INTEGER NOT NULL, start INTEGER NOT NULL,"
                "  UNIQUE (length, start)"
                ");"
                "CREATE TABLE IF NOT EXISTS response ("
                "  period INTEGER, block INTEGER, times BLOB NOT NULL, PRIMARY KEY (period, block)"
                ") WITHOUT ROWID;"
                "CREATE TABLE IF NOT EXISTS import (number INTEGER PRIMARY KEY, body TEXT NOT NULL);"
                "CREATE TABLE IF NOT EXISTS upload ("
                "  number INTEGER PRIMARY KEY, at INTEGER NOT NULL, body TEXT NOT NULL"
                ");";

/* ---- statements ---- */

static int select_with(HistoryDb *db, HistoryRows **ret, const char *sql, const char *types, va_list ap) {
        sqlite3_stmt *statement = g_hash_table_lookup(db->statements, sql);
        int code = SQLITE_OK;

        if (!statement) {
                code = sqlite3_prepare_v3(db->sql, sql, -1, SQLITE_PREPARE_PERSISTENT, &statement, NULL);
                /* The statements are right, so a general error means that a table is not. */
                if (code != SQLITE_OK)
                        return code == SQLITE_ERROR ? -EBADMSG : schema_errno(db->sql, code);
                g_hash_table_insert(db->statements, (void *) sql, statement);
        }
        for (int i = 0; code == SQLITE_OK && types[i]; i++)
                if (types[i] == 'i')
                        code = sqlite3_bind_int64(statement, i + 1, va_arg(ap, int64_t));
                else if (types[i] == 'b') {
                        const GByteArray *bytes = va_arg(ap, const GByteArray *);

                        code = sqlite3_bind_blob(
                                        statement, i + 1, bytes->data, (int) bytes->len, SQLITE_STATIC);
                } else
                        code = sqlite3_bind_text(
                                        statement, i + 1, va_arg(ap, const char *), -1, SQLITE_STATIC);
        *ret = statement;
        return schema_errno(db->sql, code);
}

int history_db_select(HistoryDb *db, HistoryRows **ret, const char *sql, const char *types, ...) {
        va_list ap;
        int r;

        va_start(ap, types);
        r = select_with(db, ret, sql, types, ap);
        va_end(ap);
        return r;
}

int history_rows_next(HistoryRows *rows) {
        const int code = sqlite3_step(rows);

        return code == SQLITE_ROW ? 1 : schema_errno(sqlite3_db_handle(rows), code);
}

const char *history_rows_text(HistoryRows *rows, int column) {
        return (const char *) sqlite3_column_text(rows, column) ?: "";
}

int history_db_run(HistoryDb *db, int64_t *ret, const char *sql, const char *types, ...) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        bool has_row = false;
        va_list ap;
        int r;

        va_start(ap, types);
        r = select_with(db, &rows, sql, types, ap);
        va_end(ap);
        while (r >= 0 && (r = history_rows_next(rows)) > 0) {
                if (!ret || has_row)
                        continue;
                *ret = sqlite3_column_int64(rows, 0);
                has_row = true;
        }
        return r < 0 ? r : has_row;
}

int history_db_begin(HistoryDb *db) {
        return history_db_run(db, NULL, "BEGIN", "");
}

int history_db_end(HistoryDb *db, int r) {
        const int committed = r < 0 ? r : history_db_run(db, NULL, "COMMIT", "");

        if (committed < 0 && !sqlite3_get_autocommit(db->sql))
                (void) history_db_run(db, NULL, "ROLLBACK", "");
        return committed < 0 ? committed : r;
}

/* ---- the file ---- */

int history_db_check_space(const HistoryDb *db) {
        g_autofree char *directory = g_path_get_dirname(db->path);
        struct statvfs disk;
        struct stat file;
        int64_t size, reserve;

        if (statvfs(directory, &disk) < 0)
                return -errno;
        size = stat(db->path, &file) < 0 ? 0 : file.st_size;
        reserve = CLAMP(size, HISTORY_FREE_LEAST_BYTES, HISTORY_FREE_MOST_BYTES);
        return (uint64_t) disk.f_bavail * disk.f_frsize < (uint64_t) reserve ? -ENOSPC : 0;
}

static int on_progress(void *userdata) {
        return atomic_load(&((HistoryDb *) userdata)->stops);
}

static int check_pages(HistoryDb *db, const char *pragma) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        int r;

        sqlite3_progress_handler(db->sql, 1000, on_progress, db);
        r = history_db_select(db, &rows, pragma, "");
        if (r >= 0)
                r = history_rows_next(rows);
        sqlite3_progress_handler(db->sql, 0, NULL, NULL);
        if (r < 0 || atomic_load(&db->stops))
                return r < 0 ? r : -ECANCELED;
        return r > 0 && g_str_equal(history_rows_text(rows, 0), "ok") ? 0 : -EBADMSG;
}

static int create(HistoryDb *db) {
        int r;

        /* The log exists already, so the mode takes effect only with a VACUUM. */
        r = schema_execute(db->sql,
                        "PRAGMA auto_vacuum = INCREMENTAL; VACUUM; BEGIN;"
                        "PRAGMA application_id = " G_STRINGIFY(
                                        APPLICATION_ID) ";"
                                                        "PRAGMA user_version = " G_STRINGIFY(FORMAT) ";");
        if (r >= 0)
                r = schema_execute(db->sql, tables);
        if (r >= 0)
                r = history_db_run(
                                db, NULL, "INSERT INTO meta VALUES ('cluster_id', ?)", "s", db->cluster_id);
        return history_db_end(db, r);
}

/* Two clusters' IDs have few characters in common. A damaged ID keeps most of them, or is no ID. */
static bool is_another_id(const char *stored, size_t size, const char *own) {
        const size_t n = MIN(size, strlen(own));
        size_t n_same = 0;

        if (strspn(stored, "-0123456789abcdefghijklmnopqrstuvwxyz") != size)
                return false;
        for (size_t i = 0; i < n; i++)
                /* NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): strspn() has found size bytes */
                n_same += stored[i] == own[i];
        return 2 * n_same <= n;
}

static int check_cluster(HistoryDb *db) {
        _cleanup_(history_rows_releasep) HistoryRows *rows = NULL;
        const char *stored;
        int r;

        r = history_db_select(db, &rows, "SELECT value FROM meta WHERE name = 'cluster_id'", "");
        if (r >= 0)
                r = history_rows_next(rows);
        if (r <= 0 || sqlite3_column_type(rows, 0) != SQLITE_TEXT)
                return r < 0 ? r : -EBADMSG;
        stored = history_rows_text(rows, 0);
        if (g_str_equal(stored, db->cluster_id))
                return 0;
        return is_another_id(stored, (size_t) sqlite3_column_bytes(rows, 0), db->cluster_id) ? -ESTALE
                                                                                             : -EBADMSG;
}

static int set_up(HistoryDb *db) {
        int64_t n_tables = 0, application = 0, format = 0;
        int r;

        r = history_db_run(db, &n_tables, "SELECT count(*) FROM sqlite_master", "");
        if (r >= 0)
                r = history_db_run(db, &application, "PRAGMA application_id", "");
        if (r >= 0)
                r = history_db_run(db, &format, "PRAGMA user_version", "");
        if (r < 0)
                return r;
        if (n_tables == 0)
                return create(db);
        if (application != APPLICATION_ID || format > FORMAT_MAX ||
                        __builtin_popcountll((uint64_t) format ^ FORMAT) == 1)
                return -EBADMSG;
        if (format > FORMAT)
                return -ENOTSUP;

        r = check_cluster(db);
        if (r >= 0)
                r = check_pages(db, "PRAGMA quick_check(1)");
        if (r >= 0)
                r = schema_execute(db->sql, tables);
        /* The quick check does not compare a table with its indexes. */
        return r < 0 ? r : check_pages(db, "PRAGMA integrity_check(subject)");
}

/* SQLite takes other values for those of a later version, and reports no damage. The bytes are the version
 * for writing, and the schema format: "Database File Format", section 1.3. */
static bool has_usable_header(int fd) {
        uint8_t header[48] = {};

        return pread(fd, header, sizeof header, 0) <= 0 || (header[18] <= 2 && header[47] <= 4);
}

int history_db_open(HistoryDb *db) {
        const int fd = open(db->path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600);
        struct stat file;
        bool is_usable;
        int r;

        if (fd < 0)
                return -errno;
        db->n_openings++;
        db->n_saved_changes = -1;
        db->inode = fstat(fd, &file) < 0 ? 0 : file.st_ino;
        is_usable = has_usable_header(fd);
        (void) close_fd(fd); /* before SQLite locks the file, because closing drops the locks */

        r = schema_connect(db->path, &db->sql, /* reterr_text= */ NULL);
        if (!is_usable && r != -EBUSY)
                r = -EBADMSG;
        if (r >= 0)
                r = set_up(db);
        if (r < 0)
                history_db_close(db);
        return r;
}

void history_db_close(HistoryDb *db) {
        g_hash_table_remove_all(db->statements);
        g_array_set_size(db->held, 0);
        db->sql = schema_disconnect(db->sql);
}

static void finalize(void *statement) {
        (void) sqlite3_finalize(statement);
}

HistoryDb *history_db_new(const char *path, const char *cluster_id) {
        HistoryDb *db = g_new0(HistoryDb, 1);

        db->path = g_strdup(path);
        db->cluster_id = g_strdup(cluster_id);
        db->statements = g_hash_table_new_full(NULL, NULL, NULL, finalize);
        db->held = g_array_new(FALSE, FALSE, sizeof(HistoryRange));
        db->unsaved = unsaved_times_new();
        db->withdrawals = withdrawals_new(path);
        db->offered = UINT64_MAX;
        return db;
}

HistoryDb *history_db_free(HistoryDb *db) {
        if (!db)
                return NULL;

        history_db_close(db);
        g_hash_table_unref(db->statements);
        g_array_unref(db->held);
        (void) unsaved_times_free(db->unsaved);
        (void) withdrawals_free(db->withdrawals);
        g_free(db->path);
        g_free(db->cluster_id);
        g_free(db);
        return NULL;
}
