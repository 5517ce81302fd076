/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* This node's copy of the history. The archive carries out the core's two history effects, and runs the
 * queries of clients. All of that happens on its own thread, so a full, slow or damaged history.db delays
 * nothing else. A damaged file is replaced by its intact part, and the core then fetches the rest.
 *
 * To add a query, pass two functions to archive_query(), and use archive/reader.h in the first. */

#include "archive/import.h"
#include "archive/loss.h"
#include "archive/worker.h"
#include "history/file.h"
#include "model/observation.h"
#include "node/local.h"

typedef struct Archive Archive;

/* The core must exist. The file is opened in the background. */
int archive_new(LocalNode *local, Archive **ret);
/* Free the core first. Waits for the writes, and cancels the queries. */
Archive *archive_free(Archive *archive);
DEFINE_CLEANUP(Archive, archive_free);

/* ---- for the manager ---- */

void archive_store(Archive *archive, const HistoryStore *store);
void archive_read(Archive *archive, const HistoryRead *read);
void archive_committed(Archive *archive);
/* Counts the duration of a successful scheduled probe. It touches no file: the sums are saved each hour. */
void archive_probed(Archive *archive, const Observation *observation);

/* ---- questions ---- */

LocalNode *archive_local(const Archive *archive);
Upload *archive_upload(Archive *archive);      /* only jobs may use its members */
GPtrArray *archive_listings(Archive *archive); /* of Listing; for the loop */
/* It changes whenever a note, or the withdrawal of an outage, may have changed. */
uint64_t archive_notes_version(const Archive *archive);
/* Of the entries that have left the cluster state, as the last job found it. */
const Loss *archive_loss(const Archive *archive);
/* What another live node says about its file, or NULL. */
const HistoryStanding *archive_peer_standing(const Archive *archive, const char *node_id);
uint64_t archive_offered(const Archive *archive); /* as in HistoryDb */
/* Why the file could not be opened or written last time: a negative errno, or 0. */
int archive_error(const Archive *archive);
/* What such an error means, without a capital letter or a full stop. */
const char *archive_error_text(int error);

/* ---- jobs ---- */

/* Runs on the thread, with an open file. It may use only its arguments, and must not ref or unref a Record
 * or Value of the loop. history: as it was committed when the job was added. It is empty, with first equal
 * to next, if the cluster has none yet. After -EBADMSG it runs once more, with a new file. */
typedef int (*archive_run_t)(HistoryDb *db, const History *history, void *userdata);
/* Called once on the loop, after the function that added the job has returned. r is the job's result, or
 * the error of opening the file. It is -ECANCELED while the archive is being freed: add no job then. */
typedef void (*archive_done_t)(void *userdata, int r);

/* Adds a job that reads. Committed entries that the file lacks are stored first, if there is room.
 * -EBUSY: too many queries wait, and `done` is not called. */
int archive_query(
                Archive *archive, WorkerQueue queue, archive_run_t run, archive_done_t done, void *userdata);
/* Runs before all queries, and also if the daemon stops. */
void archive_write(Archive *archive, archive_run_t run, archive_done_t done, void *userdata);

/* For work that waits between its jobs: if the archive is freed first, `stopped` gets -ECANCELED. */
void archive_watch(Archive *archive, archive_done_t stopped, void *userdata);
void archive_unwatch(Archive *archive, void *userdata);
unsigned archive_count_watchers(const Archive *archive, archive_done_t stopped);

/* Answers a call with the message for an error of a job. */
void archive_fail_call(Call *call, int error);
