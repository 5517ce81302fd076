/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/archive.h"

#include <errno.h>

#include "archive/entry-table.h"
#include "archive/extent.h"
#include "archive/listing.h"
#include "archive/repair.h"
#include "archive/response-table.h"
#include "base/names.h"
#include "core/history.h"
#include "history/entries.h"
#include "history/numbers.h"
#include "loop/journal.h"
#include "node/identity-files.h"

#define REOPEN_USEC USEC_PER_MINUTE
#define LOOK_USEC (30 * USEC_PER_SEC) /* less than the time between the commits of an idle node */
#define SAVE_DELAY_MAX_USEC (2 * USEC_PER_MINUTE)
#define YIELD_USEC (250 * USEC_PER_MSEC) /* between two steps of verification, while clients ask */
#define RECENT_MAX_BYTES ((size_t) 8 * 1024 * 1024)

typedef struct Watcher {
        archive_done_t stopped;
        void *userdata;
} Watcher;

struct Archive {
        LocalNode *local;
        Worker *worker;
        HistoryDb *db; /* of the thread */
        Upload upload; /* likewise */
        bool stops;
        int error;
        sd_event_source *tidy_timer;
        uint64_t first;   /* History.first, as last seen */
        uint64_t expired; /* the entries before it have expired */
        bool is_tidying;
        usec_t yields_until; /* CLOCK_BOOTTIME; shortly after the last query */
        usec_t save_at;      /* CLOCK_BOOTTIME from which the response times are due */
        sd_event_source *save_timer;
        usec_t look_at;      /* CLOCK_BOOTTIME from which a commit makes the thread look at the file */
        GPtrArray *recent;   /* of Record, ascending: committed entries that may not be stored yet */
        size_t recent_size;  /* of their bodies */
        GPtrArray *listings; /* of Listing */
        GArray *watchers;    /* of Watcher */
        Loss loss;
        bool has_opened;
        uint64_t seen; /* History.next, as last seen */
        uint64_t notes_version;
};

static uint64_t number_of(const Record *record) {
        return ((const HistoryEntry *) record->object)->number;
}

/* ---- jobs ---- */

typedef struct Job {
        Archive *archive;
        HistoryDb *db;
        archive_run_t run;
        archive_done_t done;
        void *userdata;
        History *history;
        uint64_t oldest;   /* entries_oldest() */
        GPtrArray *recent; /* of Record: Archive.recent, for a query */
        uint64_t offered;  /* as in HistoryDb */
        /* from the thread */
        int result;
        Repair repair;
        Loss loss;
        bool is_unverified;
        GArray *held; /* if the core must learn it */
} Job;

/* The core stores the recent entries a moment later. Without them, a query would find the newest time
 * blind. */
static int attempt(void *userdata) {
        const Job *job = userdata;
        g_autoptr(GPtrArray) missing = g_ptr_array_new();
        HistoryDb *db = job->db;
        int r;

        FOREACH (Record, record, job->recent)
                if (!numbers_has(db->held, number_of(record)))
                        g_ptr_array_add(missing, record);
        r = entry_table_store(db, missing);
        if (r == -EBADMSG)
                return r;

        db->unstored = r < 0 ? missing : NULL;
        db->offered = job->offered;
        r = job->run(db, job->history, job->userdata);
        db->unstored = NULL;
        return r;
}

static void work(void *userdata) {
        Job *job = userdata;
        HistoryDb *db = job->db;

        job->result = repair_and_run(db, attempt, job, &job->repair);
        if (!db->sql)
                return;
        (void) loss_find(db, job->history, job->oldest, &job->loss);
        job->is_unverified = db->unverified > 0;
        if (db->renewed)
                job->held = g_array_copy(db->held);
        db->renewed = false;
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
        case -ENODATA:
                return "it lacks recent entries";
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

static int on_tidy_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        tidy(userdata);
        return 0;
}

/* A node with peers lacks entries after each absence, which is no news. */
static void report_loss(const Archive *archive, const Repair *repair) {
        const bool has_peers = local_count(archive->local, RECORD_PEER) > 1;
        const bool is_accepted = loss_is_accepted(&archive->loss, value_history(archive->local->value));
        g_autofree char *lost = is_accepted ? NULL : loss_text(&archive->loss);

        if (repair->was_deleted)
                journal_event(EVENT_WARNING, NULL,
                                "%s was deleted, and was written again from the open file.",
                                archive->db->path);
        if (repair->moved_to)
                journal_event(EVENT_WARNING, NULL, "%s was damaged, and was moved to %s. %s",
                                archive->db->path, repair->moved_to,
                                lost ? "Its intact entries were kept." : "No entry was lost.");
        if (!lost || !(repair->moved_to || (!archive->has_opened && !has_peers)))
                return;
        journal_event(EVENT_WARNING, NULL,
                        "The history in %s lacks %s. %s, run \"quctl restore\" with a backup, or \"quctl "
                        "history import\" with an export.",
                        archive->db->path, lost,
                        has_peers ? "This node copies them from the other nodes. If no node has them"
                                  : "To get them back");
}

static void note_changed(Archive *archive) {
        archive->notes_version = MAX(archive->notes_version + 1, archive->seen);
        local_touch_status(archive->local);
}

static void report_file(Archive *archive, const Job *job) {
        LocalNode *local = archive->local;

        report_loss(archive, &job->repair);
        archive->has_opened = archive->has_opened || job->held;
        if (job->repair.open_error < 0) {
                set_error(archive, job->repair.open_error);
                (void) timer_arm(local->event, &archive->tidy_timer, now_boottime() + REOPEN_USEC,
                                TIMER_RELAXED, on_tidy_timer, archive);
        }
        if (job->held) {
                if (archive->error != -ENOSPC)
                        set_error(archive, 0);
                note_changed(archive);
                core_history_opened(local->core, instant_now(), (void *) job->held->data, job->held->len);
                local_run(local);
        }
        if (job->held && job->is_unverified)
                tidy(archive);
}

static void job_free(Job *job) {
        (void) history_free(job->history);
        g_clear_pointer(&job->recent, g_ptr_array_unref);
        g_clear_pointer(&job->held, g_array_unref);
        g_free(job->repair.moved_to);
        g_free(job);
}

static void finish(void *userdata, bool has_run) {
        Job *job = userdata;

        job->archive->loss = job->loss;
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
                .oldest = entries_oldest(archive->local->value),
        };
        return job;
}

static GPtrArray *records_ref(Record *const *records, size_t n) {
        GPtrArray *list = g_ptr_array_new_full((unsigned) n, record_unref_item);

        for (size_t i = 0; i < n; i++)
                g_ptr_array_add(list, record_ref(records[i]));
        return list;
}

static void forget_recent(Archive *archive) {
        g_ptr_array_set_size(archive->recent, 0);
        archive->recent_size = 0;
}

/* Entries leave the cluster state once a majority has them. If this node has no room, its pages still need
 * their notes. */
static void keep_recent(Archive *archive) {
        GPtrArray *recent = archive->recent;
        size_t n;
        Record *const *records = value_slice(archive->local->value, RECORD_ENTRY, &n);

        if (archive->recent_size > RECENT_MAX_BYTES)
                forget_recent(archive);
        for (size_t i = 0; i < n; i++) {
                if (recent->len > 0 && number_of(records[i]) <= number_of(recent->pdata[recent->len - 1]))
                        continue;
                g_ptr_array_add(recent, record_ref(records[i]));
                archive->recent_size += records[i]->body_size;
        }
}

uint64_t archive_offered(const Archive *archive) {
        const LocalNode *local = archive->local;
        uint64_t offered = UINT64_MAX;
        size_t n;
        Record *const *peers = value_slice(local->value, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++) {
                const HistoryStanding *peer = archive_peer_standing(archive, peers[i]->id);

                if (peer && peer->first > 0 && peer->last + 1 >= entries_oldest(local->value))
                        offered = MIN(offered, peer->first);
        }
        return offered;
}

int archive_query(Archive *archive, WorkerQueue queue, archive_run_t run, archive_done_t done,
                void *userdata) {
        Job *job = job_new(archive, run, done, userdata);
        int r;

        archive->yields_until = now_boottime() + 2 * YIELD_USEC;
        keep_recent(archive);
        job->recent = records_ref((Record *const *) archive->recent->pdata, archive->recent->len);
        job->offered = archive_offered(archive);
        r = worker_add(archive->worker, queue, work, finish, job);
        if (r < 0)
                job_free(job);
        return r;
}

void archive_write(Archive *archive, archive_run_t run, archive_done_t done, void *userdata) {
        (void) worker_add(
                        archive->worker, WORKER_WRITES, work, finish, job_new(archive, run, done, userdata));
}

void archive_watch(Archive *archive, archive_done_t stopped, void *userdata) {
        g_array_append_vals(archive->watchers, &(Watcher){ stopped, userdata }, 1);
}

void archive_unwatch(Archive *archive, void *userdata) {
        for (unsigned i = archive->watchers->len; i-- > 0;)
                if (g_array_index(archive->watchers, Watcher, i).userdata == userdata)
                        g_array_remove_index(archive->watchers, i);
}

unsigned archive_count_watchers(const Archive *archive, archive_done_t stopped) {
        unsigned n = 0;

        for (unsigned i = 0; i < archive->watchers->len; i++)
                n += g_array_index(archive->watchers, Watcher, i).stopped == stopped;
        return n;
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
        (void) extent_save(db, history);
        return response_table_save(db, /* spared= */ now_realtime());
}

static int run_save_all(HistoryDb *db, const History *history, void *userdata) {
        (void) extent_save(db, history);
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

/* ---- work in small steps: imports, expiry and verification ---- */

typedef struct Tidying {
        Archive *archive;
        uint64_t first;
        uint64_t expired;
        bool only_verifies; /* from the thread */
} Tidying;

static int run_tidy(HistoryDb *db, const History *history, void *userdata) {
        Tidying *tidying = userdata;
        int r;

        r = import_continue(db, history) ?: entry_table_expire(db, MIN(tidying->expired, history->first));
        tidying->only_verifies = r == 0;
        return r != 0 ? r : entry_table_verify(db);
}

static void on_tidied(void *userdata, int r) {
        g_autofree Tidying *tidying = userdata;
        Archive *archive = tidying->archive;

        if (archive->stops)
                return;
        archive->is_tidying = false;
        if (r < 0) {
                set_error(archive, r);
                (void) timer_arm(archive->local->event, &archive->tidy_timer, now_boottime() + REOPEN_USEC,
                                TIMER_RELAXED, on_tidy_timer, archive);
        } else if (r > 0 && tidying->only_verifies && now_boottime() < archive->yields_until)
                (void) timer_arm(archive->local->event, &archive->tidy_timer, now_boottime() + YIELD_USEC,
                                TIMER_RELAXED, on_tidy_timer, archive);
        else if (r > 0 || tidying->first != archive->first || tidying->expired != archive->expired)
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

/* A withdrawn outage counts as a note. A node may skip commits, and with them entries. */
static bool may_have_new_note(const Value *value, uint64_t seen) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_ENTRY, &n);

        for (size_t i = n; i > 0 && number_of(records[i - 1]) >= seen; i--)
                FOREACH (const HistoryEvent, event, ((const HistoryEntry *) records[i - 1]->object)->events)
                        if (event->note || event->kind == HISTORY_WITHDRAWN)
                                return true;
        return entries_oldest(value) > seen;
}

void archive_committed(Archive *archive) {
        const History *history = value_history(archive->local->value);

        if (now_boottime() >= archive->save_at)
                save_ended_hours(archive);
        if (may_have_new_note(archive->local->value, archive->seen))
                note_changed(archive);
        archive->seen = history ? history->next : 0;
        keep_recent(archive);
        listings_expire(archive->listings, now_boottime());
        if (!history || (history->first == archive->first && now_boottime() < archive->look_at))
                return;
        archive->look_at = now_boottime() + LOOK_USEC;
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
        if (r >= 0)
                forget_recent(archive);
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
        const History *history = value_history(local->value);
        int r;

        archive->local = local;
        archive->seen = archive->notes_version = history ? history->next : 0;
        archive->recent = g_ptr_array_new_with_free_func(record_unref_item);
        archive->listings = listings_new();
        archive->watchers = g_array_new(FALSE, FALSE, sizeof(Watcher));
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
        while (archive->watchers->len > 0) {
                const Watcher watcher = g_array_index(archive->watchers, Watcher, 0);

                g_array_remove_index(archive->watchers, 0);
                watcher.stopped(watcher.userdata, -ECANCELED);
        }
        g_array_unref(archive->watchers);
        (void) history_db_free(archive->db);
        upload_done(&archive->upload);
        g_ptr_array_unref(archive->recent);
        g_ptr_array_unref(archive->listings);
        (void) sd_event_source_disable_unref(archive->tidy_timer);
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

GPtrArray *archive_listings(Archive *archive) {
        return archive->listings;
}

const Loss *archive_loss(const Archive *archive) {
        return &archive->loss;
}

const HistoryStanding *archive_peer_standing(const Archive *archive, const char *node_id) {
        const LocalNode *local = archive->local;
        const Heartbeat *said =
                        consensus_heartbeat(core_consensus(local->core), now_boottime(), node_id, NULL);

        return said && !g_str_equal(node_id, local_node_id(local)) ? said->history : NULL;
}

uint64_t archive_notes_version(const Archive *archive) {
        return archive->notes_version;
}

int archive_error(const Archive *archive) {
        return archive->error;
}
