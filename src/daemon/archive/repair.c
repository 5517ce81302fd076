/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/repair.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "archive/entry-table.h"
#include "archive/import.h"
#include "archive/salvage.h"
#include "store/file.h"
#include "store/store.h"

/* ---- the draft, which takes the file's place only when it is finished ---- */

static void remove_draft(const char *draft) {
        g_autofree char *log = g_strconcat(draft, "-wal", NULL);

        (void) unlink(log);
        (void) unlink(draft);
}

static int install_draft(const char *draft, const char *path) {
        g_autofree char *directory = g_path_get_dirname(path);

        return rename(draft, path) < 0 ? -errno : directory_sync(directory);
}

/* Afterwards the file is whole without its log. */
static int empty_log(HistoryDb *db) {
        return history_db_run(db, NULL, "PRAGMA wal_checkpoint(TRUNCATE)", "");
}

/* ---- a deleted file ---- */

/* The open connection can still read the deleted file. So its content is copied to a draft, which then takes
 * the file's name. */
static int write_again(HistoryDb *db) {
        g_autofree char *draft = g_strconcat(db->path, ".new", NULL);
        int fd, r;

        r = history_db_check_space(db);
        if (r < 0)
                return r;
        remove_draft(draft);
        fd = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        if (fd < 0)
                return -errno;
        r = history_db_run(db, NULL, "VACUUM INTO ?", "s", draft);
        if (r >= 0 && fsync(fd) < 0)
                r = -errno;
        (void) close_fd(fd);
        if (r >= 0)
                r = empty_log(db);
        if (r >= 0)
                r = install_draft(draft, db->path);
        remove_draft(draft);
        return r;
}

/* Closes the file if it or its log no longer has its name. While there is no room for a copy, it stays
 * open. */
static void follow_name(HistoryDb *db, Repair *repair) {
        g_autofree char *log = g_strconcat(db->path, "-wal", NULL);
        struct stat file;

        if (stat(db->path, &file) < 0) {
                const int r = errno == ENOENT ? write_again(db) : -errno;

                if (r < 0 && r != -EBADMSG)
                        return;
                repair->was_deleted = r >= 0;
        } else if (file.st_ino == db->inode && access(log, F_OK) >= 0)
                return;
        (void) empty_log(db); /* or it would be applied to the next file */
        history_db_close(db);
}

/* ---- a damaged file ---- */

static int write_salvaged(HistoryDb *db, const char *draft) {
        _cleanup_(history_db_freep) HistoryDb *fresh = history_db_new(draft, db->cluster_id);
        int r;

        r = history_db_check_space(db);
        if (r >= 0)
                r = history_db_open(fresh);
        if (r >= 0)
                r = salvage(db, fresh);
        return r < 0 ? r : empty_log(fresh);
}

static int replace_damaged(HistoryDb *db, Repair *repair) {
        g_autofree char *draft = g_strconcat(db->path, ".new", NULL);
        int r;

        remove_draft(draft);
        r = write_salvaged(db, draft);
        if (r >= 0)
                r = store_archive_as(db->path, &repair->moved_to);
        if (r >= 0)
                r = install_draft(draft, db->path);
        remove_draft(draft);
        return r;
}

/* ---- jobs ---- */

static int open_and_load(HistoryDb *db) {
        int r;

        r = history_db_open(db);
        if (r >= 0)
                r = entry_table_load(db);
        if (r >= 0)
                r = import_drop_unfinished(db);
        if (r < 0)
                history_db_close(db);
        return r;
}

static int run_repaired(HistoryDb *db, int (*run)(void *userdata), void *userdata, Repair *repair) {
        int r;

        if (db->sql)
                follow_name(db, repair);
        repair->open_error = db->sql ? 0 : open_and_load(db);
        r = repair->open_error < 0 ? repair->open_error : run(userdata);
        if (r != -EBADMSG && repair->open_error != -ESTALE)
                return r;

        history_db_close(db);
        r = r == -EBADMSG ? replace_damaged(db, repair) : store_archive(db->path);
        repair->open_error = r < 0 ? r : open_and_load(db);
        return repair->open_error < 0 ? repair->open_error : run(userdata);
}

/* SQLite drops a damaged log in silence, from the damage on. So no finished job leaves data only there. */
static void save(HistoryDb *db) {
        const int n_changes = sqlite3_total_changes(db->sql);

        if (n_changes != db->n_saved_changes && empty_log(db) >= 0)
                db->n_saved_changes = n_changes;
        withdrawals_save(db->withdrawals);
}

int repair_and_run(HistoryDb *db, int (*run)(void *userdata), void *userdata, Repair *repair) {
        const int r = run_repaired(db, run, userdata, repair);

        if (db->sql)
                save(db);
        return r;
}
