/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/archive.h"

#include <errno.h>

#include "archive/entry-table.h"
#include "archive/response-table.h"
#include "archive/worker.h"
#include "base/names.h"
#include "core/history.h"
#include "history/numbers.h"
#include "loop/journal.h"
#include "node/identity-files.h"
#include "store/store.h"

#define REOPEN_USEC USEC_PER_MINUTE
#define SAVE_DELAY_MAX_USEC (2 * USEC_PER_MINUTE)

struct Archive {
        LocalNode *local;
        Worker *worker;
        HistoryDb *db; /* of the thread */
        Upload upload; /* likewise */
        bool stops;
        int error;
        sd_event_source *reopen_timer;
        uint64_t first;   /* History.first, as last seen */
        uint64_t expired; /* the entries before it have expired */
        bool is_tidying;
        usec_t save_at; /* CLOCK_BOOTTIME from which the response times are due */
        sd_event_source *save_timer;
};

/* ---- jobs ---- */

typedef struct Job {
        Archive *archive;
        HistoryDb *db;
        archive_run_t run;
        archive_done_t done;
        void *userdata;
        History *history;
        GPtrArray *recent; /* of Record: the entries in the cluster state, for a query */
        /* from the thread */
        int result;
        int open_error;
        int moved_for; /* why the file was moved away, or 0 */
        GArray *held;  /* if the core must learn it */
} Job;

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

/* The core stores them a moment later. Without them, a query would find the newest time blind. */
static int store_recent(const Job *job) {
        g_autoptr(GPtrArray) missing = g_ptr_array_new();

        FOREACH (Record, record, job->recent)
                if (!numbers_has(job->db->held, ((const HistoryEntry *) record->object)->number))
                        g_ptr_array_add(missing, record);
        return entry_table_store(job->db, missing);
}

static int attempt(Job *job) {
        job->open_error = job->db->sql ? 0 : open_and_load(job->db);
        if (job->open_error < 0)
                return job->open_error;
        return store_recent(job) == -EBADMSG ? -EBADMSG : job->run(job->db, job->history, job->userdata);
}

static void work(void *userdata) {
        Job *job = userdata;
        HistoryDb *db = job->db;

        job->result = attempt(job);
        if (job->result == -EBADMSG || job->open_error == -ESTALE) {
                history_db_close(db);
                job->open_error = store_archive(db->path);
                job->moved_for = job->open_error < 0 ? 0 : job->result;
                job->result = job->open_error < 0 ? job->open_error : attempt(job);
        }
        if (db->sql && db->renewed) {
                job->held = g_array_copy(db->held);
                db->renewed = false;
        }
}

const char *archive_error_text(int error) {
        switch (error) {
        case -ENOSPC:
                return "the disk has less than 256 MiB free";
        case -ENOTSUP:
                return "a newer quptime wrote the file";
        case -EBUSY:
                return "another process uses the file";
        case -EBADMSG:
                return "the file is damaged";
        default:
                return g_strerror(-error);
        }
}

static void set_error(Archive *archive, int error) {
        if (error < 0 && error != archive->error)
                journal_event(EVENT_WARNING, NULL,
                                "Cannot store the history in %s: %s. Monitoring continues.",
                                archive->db->path, archive_error_text(error));
        archive->error = MIN(error, 0);
}

static void tidy(Archive *archive);

static int on_reopen(sd_event_source *source, uint64_t usec, void *userdata) {
        tidy(userdata);
        return 0;
}

static void report_file(Archive *archive, const Job *job) {
        LocalNode *local = archive->local;

        if (job->moved_for == -EBADMSG)
                journal_event(EVENT_WARNING, NULL,
                                "%s was damaged, and was moved to " FILE_HISTORY
                                ".old. This node copies the history "
                                "from the other nodes again.",
                                archive->db->path);
        if (job->open_error < 0) {
                set_error(archive, job->open_error);
                (void) timer_arm(local->event, &archive->reopen_timer, now_boottime() + REOPEN_USEC,
                                TIMER_RELAXED, on_reopen, archive);
        }
        if (job->held) {
                if (archive->error != -ENOSPC)
                        set_error(archive, 0);
                core_history_opened(local->core, instant_now(), (void *) job->held->data, job->held->len);
                local_run(local);
        }
}

static void job_free(Job *job) {
        (void) history_free(job->history);
        g_clear_pointer(&job->recent, g_ptr_array_unref);
        g_clear_pointer(&job->held, g_array_unref);
        g_free(job);
}

static void finish(void *userdata, bool has_run) {
        Job *job = userdata;

        job->done(job->userdata, job->archive->stops ? -ECANCELED : job->result);
        if (!job->archive->stops)
                report_file(job->archive, job);
        job_free(job);
}

static Job *job_new(Archive *archive, archive_run_t run, archive_done_t done, void *userdata) {
        const History none = { .first = HISTORY_FIRST_NUMBER, .next = HISTORY_FIRST_NUMBER };
        Job *job = g_new(Job, 1);

        *job = (Job){
                .archive = archive,
                .db = archive->db,
                .run = run,
                .done = done,
                .userdata = userdata,
                .history = history_copy(value_history(archive->local->value) ?: &none),
        };
        return job;
}

static GPtrArray *records_ref(Record *const *records, size_t n) {
        GPtrArray *list = g_ptr_array_new_full((unsigned) n, record_unref_item);

        for (size_t i = 0; i < n; i++)
                g_ptr_array_add(list, record_ref(records[i]));
        return list;
}

int archive_query(Archive *archive, archive_run_t run, archive_done_t done, void *userdata) {
        Job *job = job_new(archive, run, done, userdata);
        size_t n;
        Record *const *records = value_slice(archive->local->value, RECORD_ENTRY, &n);
        int r;

        job->recent = records_ref(records, n);
        r = worker_add(archive->worker, WORKER_QUERIES, work, finish, job);
        if (r < 0)
                job_free(job);
        return r;
}

void archive_write(Archive *archive, archive_run_t run, archive_done_t done, void *userdata) {
        (void) worker_add(
                        archive->worker, WORKER_WRITES, work, finish, job_new(archive, run, done, userdata));
}

void archive_fail_call(Call *call, int error) {
        if (error == -ECANCELED)
                call_fail(call, CHANGE_REFUSED, "The daemon is stopping.");
        else if (error == -EBUSY)
                call_fail(call, CHANGE_REFUSED, "The history is busy with other requests. Try again.");
        else
                call_fail(call, CHANGE_REFUSED,
                                "Cannot use " FILE_HISTORY
                                ": %s. Use another node, and run \"quctl doctor\" on this one.",
                                archive_error_text(error));
}

/* ---- response times ---- */

void archive_probed(Archive *archive, const Observation *observation) {
        if (observation->result == OBSERVATION_OK && observation->round == 0)
                unsaved_times_add(archive->db->unsaved, observation->check_id, now_realtime(),
                                observation->total);
}

static int on_save_overdue(sd_event_source *source, uint64_t usec, void *userdata);

/* The next commit starts the save, so that an idle node writes only once in that minute too. The timer is
 * for a node that sees no commit. */
static void plan_save(Archive *archive, usec_t delay) {
        archive->save_at = now_boottime() + delay;
        (void) timer_arm(archive->local->event, &archive->save_timer, archive->save_at + SAVE_DELAY_MAX_USEC,
                        TIMER_RELAXED, on_save_overdue, archive);
}

static usec_t rest_of_hour(void) {
        return USEC_PER_HOUR - now_realtime() % USEC_PER_HOUR;
}

static int run_save_ended(HistoryDb *db, const History *history, void *userdata) {
        return response_table_save(db, /* spared= */ now_realtime());
}

static int run_save_all(HistoryDb *db, const History *history, void *userdata) {
        return response_table_save(db, /* spared= */ USEC_INFINITY);
}

static void on_saved(void *userdata, int r) {
        Archive *archive = userdata;

        if (archive->stops)
                return;
        if (r != 0)
                set_error(archive, r);
        if (r < 0)
                plan_save(archive, REOPEN_USEC);
}

static void save_ended_hours(Archive *archive) {
        plan_save(archive, rest_of_hour());
        archive_write(archive, run_save_ended, on_saved, archive);
}

static int on_save_overdue(sd_event_source *source, uint64_t usec, void *userdata) {
        save_ended_hours(userdata);
        return 0;
}

/* ---- work in small steps: imports and expiry ---- */

typedef struct Tidying {
        Archive *archive;
        uint64_t first;
        uint64_t expired;
} Tidying;

static int run_tidy(HistoryDb *db, const History *history, void *userdata) {
        const Tidying *tidying = userdata;

        return import_continue(db, history) ?: entry_table_expire(db, MIN(tidying->expired, history->first));
}

static void on_tidied(void *userdata, int r) {
        g_autofree Tidying *tidying = userdata;
        Archive *archive = tidying->archive;

        if (archive->stops)
                return;
        archive->is_tidying = false;
        if (r < 0) {
                set_error(archive, r);
                (void) timer_arm(archive->local->event, &archive->reopen_timer, now_boottime() + REOPEN_USEC,
                                TIMER_RELAXED, on_reopen, archive);
        } else if (r > 0 || tidying->first != archive->first || tidying->expired != archive->expired)
                tidy(archive);
}

/* Like every job, it first opens the file if necessary. */
static void tidy(Archive *archive) {
        const Tidying tidying = { archive, archive->first, archive->expired };

        if (archive->is_tidying)
                return;
        archive->is_tidying = true;
        archive_write(archive, run_tidy, on_tidied, g_memdup2(&tidying, sizeof tidying));
}

void archive_committed(Archive *archive) {
        const History *history = value_history(archive->local->value);

        if (now_boottime() >= archive->save_at)
                save_ended_hours(archive);
        if (!history || history->first == archive->first)
                return;
        archive->first = history->first;
        tidy(archive);
}

/* ---- the effects of the core ---- */

typedef struct Storing {
        Archive *archive;
        GPtrArray *entries;
} Storing;

static int run_store(HistoryDb *db, const History *history, void *userdata) {
        return entry_table_store(db, ((const Storing *) userdata)->entries);
}

static void on_stored(void *userdata, int r) {
        g_autofree Storing *storing = userdata;
        g_autoptr(GPtrArray) entries = storing->entries;
        Archive *archive = storing->archive;

        if (archive->stops)
                return;
        if (r < 0 || entries->len > 0)
                set_error(archive, r);
        core_history_stored(archive->local->core, instant_now(), MIN(r, 0));
        local_defer(archive->local); /* the core may first have to learn that the file was replaced */
}

void archive_store(Archive *archive, const HistoryStore *store) {
        const Storing storing = { archive,
                records_ref((Record *const *) store->entries->pdata, store->entries->len) };

        archive_write(archive, run_store, on_stored, g_memdup2(&storing, sizeof storing));
        if (store->first != archive->expired) {
                archive->expired = store->first;
                tidy(archive);
        }
}

typedef struct Reading {
        Archive *archive;
        HistoryRead read;
        GPtrArray *texts;
} Reading;

static int run_read(HistoryDb *db, const History *history, void *userdata) {
        Reading *reading = userdata;

        return entry_table_read(db, &reading->read.range, &reading->texts);
}

static void on_read(void *userdata, int r) {
        g_autofree Reading *reading = userdata;
        g_autoptr(GPtrArray) texts = reading->texts;
        Archive *archive = reading->archive;

        if (archive->stops)
                return;
        core_history_read(archive->local->core, instant_now(), &reading->read, texts);
        local_defer(archive->local);
}

/* Not a query: clients must not be able to crowd out the peers. The core bounds these reads. */
void archive_read(Archive *archive, const HistoryRead *read) {
        const Reading reading = { .archive = archive, .read = *read };

        archive_write(archive, run_read, on_read, g_memdup2(&reading, sizeof reading));
}

/* ---- lifecycle ---- */

int archive_new(LocalNode *local, Archive **ret) {
        g_autofree char *path = g_build_filename(local->files->paths->state_dir, FILE_HISTORY, NULL);
        _cleanup_(archive_freep) Archive *archive = g_new0(Archive, 1);
        const ClusterMeta *meta = value_meta(local->value);
        int r;

        archive->local = local;
        archive->db = history_db_new(path, meta && meta->cluster_id ? meta->cluster_id : "");
        r = worker_new(local->event, &archive->worker);
        if (r < 0)
                return r;
        tidy(archive);
        plan_save(archive, rest_of_hour());

        *ret = TAKE_PTR(archive);
        return 0;
}

Archive *archive_free(Archive *archive) {
        if (!archive)
                return NULL;

        if (unsaved_times_has_hour(archive->db->unsaved, /* spared= */ USEC_INFINITY))
                archive_write(archive, run_save_all, on_saved, archive);
        archive->stops = true;
        atomic_store(&archive->db->stops, true);
        (void) worker_free(archive->worker);
        (void) history_db_free(archive->db);
        upload_done(&archive->upload);
        (void) sd_event_source_disable_unref(archive->reopen_timer);
        (void) sd_event_source_disable_unref(archive->save_timer);
        g_free(archive);
        return NULL;
}

LocalNode *archive_local(const Archive *archive) {
        return archive->local;
}

Upload *archive_upload(Archive *archive) {
        return &archive->upload;
}

int archive_error(const Archive *archive) {
        return archive->error;
}
