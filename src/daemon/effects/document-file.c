/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/document-file.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/names.h"
#include "config/diagnostic.h"
#include "effects/document-texts.h"
#include "loop/journal.h"
#include "node/identity-files.h"
#include "store/file.h"
#include "store/store.h"
#include "store/watch.h"

#define WRITE_RETRY_USEC (10 * USEC_PER_SEC)
#define DELAY_USEC_PER_CHECK 200 /* about twenty times as long as writing takes */
#define AT_ONCE_CHECKS_MAX 100

/* One update of the file. The text is rendered on the computing thread and written on the storage thread. */
typedef struct Writing {
        DocumentFile *file;
        char *path;
        char *text;     /* NULL while rendering */
        char *replaced; /* the previous content */
        size_t replaced_size, replaced_max;
        int error;
} Writing;

struct DocumentFile {
        LocalNode *local;
        char *path;
        char *rejected_path;
        Watch *watch;
        char *last_text;  /* the daemon's last output */
        Writing *writing; /* in progress, or NULL */
        bool write_again;
        uint64_t hastened; /* the last version that was stored without a write */
        bool read_again;   /* read the file when the write has finished */
        int write_error;   /* of the last write, so that it is logged once */
        bool is_due;       /* the timer runs, for a delayed write or a retry */
        sd_event_source *timer;
        uint64_t edit; /* number of the edit in progress, or 0 */
        /* the last edit, so that it is not submitted again when the exchange returns it */
        char *edited;
        char *unsaved;     /* a rejected edit that only cluster.yaml has so far */
        bool was_rejected; /* the last edit */
        bool owes_reload;  /* the journal has yet to say how a reload ended */
};

static void write_file(DocumentFile *file);

static void writing_free(Writing *writing) {
        g_free(writing->path);
        g_free(writing->text);
        g_free(writing->replaced);
        g_free(writing);
}

/* A stored configuration may be beyond the limit. The daemon must still recognize its own text. */
static size_t size_limit(const DocumentFile *file) {
        const size_t last = strlen(file->last_text ?: ""),
                     next = file->writing ? strlen(file->writing->text ?: "") : 0;

        return MAX((size_t) DOCUMENT_MAX_BYTES, MAX(last, next));
}

/* ---- edits ---- */

static char *as_comment(const char *text) {
        g_auto(GStrv) lines = g_strsplit(text, "\n", -1);
        g_autofree char *joined = g_strjoinv("\n# ", lines);

        return g_strdup_printf("# %s\n", joined);
}

static int save_rejected(DocumentFile *file) {
        const int r = file->unsaved ? file_replace(file->rejected_path, file->unsaved, strlen(file->unsaved),
                                                      0600)
                                    : 0;

        if (r >= 0)
                g_clear_pointer(&file->unsaved, g_free);
        return r;
}

static void reject(DocumentFile *file, const EditResult *result) {
        const char *reason = result->text;
        g_autofree char *head = as_comment(reason);
        int r;

        g_free(file->unsaved);
        file->unsaved = g_strdup_printf("%s# Fix this file, then preview and apply it:\n# quctl config diff "
                                        "%s\n# quctl config apply %s\n%s",
                        head, file->rejected_path, file->rejected_path, result->edited);
        r = save_rejected(file);
        journal_event(EVENT_EDIT_REJECTED, JOURNAL_FIELDS({ JOURNAL_DETAIL, reason }),
                        "manual-edit: %s: %s%s The running configuration is unchanged. The edit %s as %s. "
                        "Fix it, then run \"quctl config apply %s\".",
                        file->path, reason,
                        g_str_has_suffix(reason, "?") || g_str_has_suffix(reason, ".") ? "" : ".",
                        r < 0 ? "stays in the file until it can be saved" : "was saved", file->rejected_path,
                        file->rejected_path);
        if (r < 0)
                journal_event(EVENT_WARNING, NULL, "Cannot write %s: %s.", file->rejected_path,
                                g_strerror(-r));
}

/* The watch usually finds an edit before the reload does, so an earlier rejection counts too. */
static void report_reload(DocumentFile *file) {
        if (!file->owes_reload || file->edit)
                return;
        file->owes_reload = false;
        if (file->was_rejected && (file->unsaved || access(file->rejected_path, F_OK) >= 0))
                journal_event(EVENT_WARNING, NULL,
                                "The reload did not apply the edit of " FILE_CLUSTER
                                ", because it was rejected. To see why, run \"quctl config diff %s\".",
                                file->rejected_path);
        else
                journal_event(EVENT_RELOADED, NULL, RELOADED_TEXT);
}

void document_file_proposed(DocumentFile *file, const CoreEffect *effect) {
        assert(file);

        if (effect->number == file->edit && effect->differences)
                journal_event(EVENT_MANUAL_EDIT, JOURNAL_FIELDS({ JOURNAL_DETAIL, effect->differences }),
                                "manual-edit: cluster.yaml changed externally — replicating via master");
}

void document_file_edited(DocumentFile *file, const CoreEffect *effect) {
        assert(file);

        if (effect->number != file->edit)
                return;
        file->edit = 0;
        file->was_rejected = effect->result->outcome != CHANGE_DONE;
        if (file->was_rejected)
                reject(file, effect->result);
        FOREACH (const Diagnostic, warning, effect->result->warnings) {
                const Diagnostic located = {
                        .line = warning->line, .column = warning->column, .text = warning->text
                };
                g_autofree char *text = diagnostic_to_string(&located, file->path);

                journal_event(EVENT_WARNING, NULL, "manual-edit: %s.", text);
        }
        report_reload(file);
        write_file(file);
}

static void take_edit(DocumentFile *file, EditSource source, char *text_consumed, size_t size) {
        g_autoptr(GPtrArray) presets = NULL;
        LocalNode *local = file->local;

        /* One edit at a time. The exchange after the current edit finds this one again. */
        if (file->edit) {
                g_free(text_consumed);
                file->write_again = true;
                return;
        }
        presets = local_presets(local);
        file->edit = core_edit(local->core, instant_now(),
                        &(EditRequest){ .source = source,
                                        .text = text_consumed,
                                        .size = size,
                                        .presets = presets,
                                        .now = local_time(file->local),
                                        .last_text = file->last_text });
        g_free(file->edited);
        file->edited = text_consumed;
        local_run(local);
}

/* ---- reading ---- */

static char *describe_file(const char *path) {
        g_autofree char *owner = file_describe(path);
        struct stat st;
        const char *kind = lstat(path, &st) < 0  ? "a file"
                           : S_ISLNK(st.st_mode) ? "a symbolic link"
                           : S_ISDIR(st.st_mode) ? "a directory"
                           : S_ISREG(st.st_mode) ? "a file"
                                                 : "not a regular file";

        return g_strdup_printf("%s (%s)", kind, owner);
}

/* A rejected file may contain secrets. Only the daemon can write the directory, so lstat() does not race. */
static void restrict_mode(const char *path) {
        struct stat st;

        if (lstat(path, &st) >= 0 && S_ISREG(st.st_mode) && (st.st_mode & 0077) != 0)
                (void) chmod(path, st.st_mode & 0700);
}

/* A foreign or unreadable file is renamed, never overwritten. */
static void move_to_rejected(DocumentFile *file, const char *why) {
        g_autofree char *what = describe_file(file->path), *where = NULL;
        int r = 0;

        file->was_rejected = true;
        restrict_mode(file->path);
        if (rename(file->path, file->rejected_path) < 0) /* a directory cannot replace a file */
                r = file_archive(file->path, ".rejected", &where);
        if (r < 0) {
                journal_event(EVENT_EDIT_REJECTED, NULL,
                                "manual-edit: %s is %s and was ignored%s%s. Cannot rename it: %s.",
                                file->path, what, why ? ": " : "", why ?: "", g_strerror(-r));
                return;
        }
        journal_event(EVENT_EDIT_REJECTED, NULL,
                        "manual-edit: %s is %s and was ignored%s%s. It was moved to %s. It must be a "
                        "regular file of at most 16 MiB, owned by the daemon's user, with mode 0600.",
                        file->path, what, why ? ": " : "", why ?: "", where ?: file->rejected_path);
        write_file(file);
}

static bool is_ours(DocumentFile *file) {
        struct stat st;

        return lstat(file->path, &st) < 0 || (S_ISREG(st.st_mode) && st.st_uid == geteuid());
}

/* Returns whether the daemon wrote this text. inotify can fire before on_written(), so the write in progress
 * counts too. During a write, the previous text is ambiguous: a user may have restored it. The file is then
 * read again afterwards. */
static bool wrote(DocumentFile *file, const char *text) {
        bool new_one = file->writing && g_strcmp0(text, file->writing->text) == 0;
        bool last_one = g_strcmp0(text, file->last_text) == 0;

        file->read_again = file->writing && last_one && !new_one;
        return new_one || last_one;
}

static void read_file(DocumentFile *file, EditSource source) {
        g_autofree char *text = NULL;
        size_t size;
        int r;

        if (!is_ours(file)) {
                move_to_rejected(file, NULL);
                return;
        }
        r = file_read(file->path, size_limit(file), &text, &size);
        if (r == -ENOENT) {
                write_file(file);
                return;
        }
        if (r < 0) {
                move_to_rejected(file, g_strerror(-r));
                return;
        }
        if (source == EDIT_FOUND && (!file->last_text || wrote(file, text)))
                write_file(file);
        else if (!wrote(file, text))
                take_edit(file, source, TAKE_PTR(text), size);
}

static void on_changed(void *userdata, bool by_rename) {
        read_file(userdata, by_rename ? EDIT_RENAMED : EDIT_SAVED);
}

void document_file_reload(DocumentFile *file) {
        assert(file);

        read_file(file, EDIT_SAVED);
        file->owes_reload = true;
        report_reload(file);
}

/* ---- writing ---- */

static void work(void *userdata) { /* on the storage thread */
        Writing *writing = userdata;

        writing->error = file_exchange(writing->path, writing->text, strlen(writing->text), 0600,
                        writing->replaced_max, &writing->replaced, &writing->replaced_size);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        DocumentFile *file = userdata;

        if (file->is_due)
                write_file(file);
        return 0;
}

static void write_later(DocumentFile *file, usec_t delay) {
        if (!file->is_due)
                file->is_due = timer_arm(file->local->event, &file->timer, now_boottime() + delay,
                                               TIMER_EXACT, on_timer, file) >= 0;
}

static void write_failed(DocumentFile *file, int error) {
        if (error != file->write_error)
                journal_event(EVENT_WARNING, NULL,
                                "Cannot write %s: %s. The change is in effect, but the file is out of date.",
                                file->path, g_strerror(-error));
        file->write_error = error;
        write_later(file, WRITE_RETRY_USEC);
}

static void was_written(DocumentFile *file, Writing *writing) {
        g_autofree char *before = file->last_text;

        file->write_error = 0;
        file->last_text = TAKE_PTR(writing->text);
        /* If the replaced text is not the daemon's, a user saved the file just before the exchange. */
        if (writing->replaced && before && strcmp(writing->replaced, before) != 0 &&
                        strcmp(writing->replaced, file->last_text) != 0 &&
                        g_strcmp0(writing->replaced, file->edited) != 0)
                take_edit(file, EDIT_SAVED, TAKE_PTR(writing->replaced), writing->replaced_size);
}

static void on_written(void *userdata, int error) {
        Writing *writing = userdata;
        DocumentFile *file = writing->file;

        file->writing = NULL;
        if (!file->local->core || error < 0) { /* the daemon stops, or joins another cluster */
                writing_free(writing);
                return;
        }

        if (writing->error < 0)
                write_failed(file, writing->error);
        else
                was_written(file, writing);
        writing_free(writing);
        if (file->read_again) {
                file->read_again = false;
                read_file(file, EDIT_SAVED);
        }
        if (file->write_again) {
                file->write_again = false;
                write_file(file);
        }
}

static void on_text(void *userdata, char *text, uint64_t version) {
        Writing *writing = userdata;
        DocumentFile *file = writing->file;
        LocalNode *local = file->local;

        writing->text = text;
        writing->replaced_max = size_limit(file);
        if (local->core && !file->edit) {
                store_put_document(local->store, version, text, NULL, NULL);
                store_run(local->store, work, on_written, writing);
                return;
        }
        file->writing = NULL; /* document_file_edited() writes instead */
        writing_free(writing);
}

static void write_file(DocumentFile *file) {
        LocalNode *local = file->local;

        file->is_due = false;
        if (file->edit || !value_meta(local->value))
                return; /* document_file_edited() writes instead */
        if (file->writing) {
                file->write_again = true;
                return;
        }
        if (save_rejected(file) == -ENOSPC) {
                write_later(file, WRITE_RETRY_USEC);
                return;
        }

        file->writing = g_new0(Writing, 1);
        file->writing->file = file;
        file->writing->path = g_strdup(file->path);
        document_text_make(local, /* masked= */ false, on_text, file->writing);
}

void document_file_committed(DocumentFile *file, bool at_once) {
        size_t n_checks;

        assert(file);

        n_checks = local_count(file->local, RECORD_CHECK);
        if (at_once || n_checks <= AT_ONCE_CHECKS_MAX)
                write_file(file);
        else
                write_later(file, n_checks * DELAY_USEC_PER_CHECK);
}

static void store_text(void *userdata, char *text, uint64_t version) {
        LocalNode *local = userdata;

        if (local->core)
                store_put_document(local->store, version, text, NULL, NULL);
        g_free(text);
}

void document_file_hasten(DocumentFile *file) {
        const ClusterMeta *meta = value_meta(file->local->value);

        if (file->is_due)
                write_file(file);
        /* When the write or the edit in progress has ended, the next write may have a later version. */
        if ((file->write_again || file->edit) && meta && meta->version != file->hastened) {
                file->hastened = meta->version;
                document_text_make(file->local, /* masked= */ false, store_text, file->local);
        }
}

/* ---- stop ---- */

typedef struct Flush {
        Writing *writing;
        char *expected; /* the daemon's previous text, or NULL */
} Flush;

/* It is too late to submit an edit that the exchange finds. So it is put back for the next start. */
static void flush_work(void *userdata) { /* on the storage thread */
        const Flush *flush = userdata;
        Writing *writing = flush->writing;

        work(writing);
        if (writing->replaced && g_strcmp0(writing->replaced, flush->expected) != 0)
                (void) file_replace(writing->path, writing->replaced, writing->replaced_size, 0600);
}

static void on_flushed(void *userdata, int error) {
        g_autofree Flush *flush = userdata;

        writing_free(flush->writing);
        g_free(flush->expected);
}

void document_file_flush(DocumentFile *file) {
        LocalNode *local = file->local;
        const char *in_progress = file->writing ? file->writing->text : NULL;
        const bool is_rendering = file->writing && !in_progress;
        Flush *flush;

        if (file->edit || !(file->is_due || file->write_again || is_rendering) || !is_ours(file))
                return;

        flush = g_new0(Flush, 1);
        flush->expected = g_strdup(in_progress ?: file->last_text);
        flush->writing = g_new0(Writing, 1);
        flush->writing->path = g_strdup(file->path);
        flush->writing->replaced_max = size_limit(file);
        flush->writing->text = document_text(local->value, /* masked= */ false);
        store_put_document(
                        local->store, value_meta(local->value)->version, flush->writing->text, NULL, NULL);
        store_run(local->store, flush_work, on_flushed, flush);
}

/* ---- start ---- */

int document_file_new(LocalNode *local, DocumentFile **ret) {
        _cleanup_(document_file_freep) DocumentFile *file = NULL;
        const ClusterMeta *meta = value_meta(local->value);
        int r;

        file = g_new0(DocumentFile, 1);
        file->local = local;
        file->path = paths_config(local->files->paths, FILE_CLUSTER);
        file->rejected_path = paths_config(local->files->paths, FILE_CLUSTER_REJECTED);
        r = watch_new(local->event, file->path, on_changed, file, &file->watch);
        if (r < 0)
                return r;
        /* The file may have been edited while the daemon was stopped. After a crash, it can be of an earlier
         * version. */
        if (meta)
                (void) store_get_document(local->store, meta->version, &file->last_text);
        read_file(file, EDIT_FOUND);

        *ret = TAKE_PTR(file);
        return 0;
}

DocumentFile *document_file_free(DocumentFile *file) {
        if (!file)
                return NULL;

        (void) watch_free(file->watch);
        sd_event_source_disable_unref(file->timer);
        g_free(file->path);
        g_free(file->rejected_path);
        g_free(file->last_text);
        g_free(file->unsaved);
        g_free(file->edited);
        g_free(file);
        return NULL;
}
