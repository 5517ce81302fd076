/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Stores the accepted and the committed cluster state, the term and the vote, on a separate thread. It uses
 * SQLite in WAL mode with synchronous=FULL. Batches are atomic and applied in order. Callbacks run on the
 * loop.
 *
 * If a batch fails, all batches submitted before its callback fail too, because they depend on it.
 * Afterwards the store is usable again. */

#include <systemd/sd-event.h>

#include "consensus/durable.h"

typedef struct Store Store;

/* After an error, the batch must not be acknowledged to other nodes.
 *
 * -ENOSPC, -EIO and others: Retry with the whole state, term and vote, because the batch may be on disk
 * anyway. -ENOTRECOVERABLE: The file was replaced. Restart the daemon. -ESTALE: An earlier batch replaced
 * the state. Reopen the store. */
typedef void (*store_done_t)(void *userdata, int error);

/* lifecycle */

/* Opens the database and loads the state, blocking. With a state_id, a missing database is created. -ENOENT:
 * missing or empty. -EBUSY: in use. -EBADMSG: damaged. -ESTALE: another state ID. -ENOTSUP: too new. */
int store_open(sd_event *event, const char *path, const char *state_id, Store **ret, Durable **ret_durable,
                char **reterr_text);
/* Waits for all jobs, and runs their callbacks before returning. */
Store *store_free(Store *store);
DEFINE_CLEANUP(Store, store_free);

/* Why store_open() could not convert an old layout (former/layout.h), as -errno; or 0. */
int store_layout_error(const Store *store);

/* Starts updating the mark (store/mark.h). A new term or vote is marked before its callback, anything else
 * within MARK_DELAY_USEC. A failed update is only retried. Call this at most once, before the first
 * batch. */
void store_keep_mark(Store *store, const char *path);

/* Renames a closed database to path + ".old". Succeeds if there is none. */
int store_archive(const char *path);
int store_archive_as(const char *path, char **ret_moved_to); /* unchanged if there is no such file */

/* steps */

void store_submit(Store *store, ConsensusWrite *batch_consumed, store_done_t done, void *userdata);

/* Why the last failed batch failed, such as "database or disk is full"; or NULL. Borrowed until the next
 * callback. */
const char *store_failure(const Store *store);

/* texts of cluster.yaml by version: the last DOCUMENTS_KEPT, at most DOCUMENTS_KEPT_BYTES when packed */
void store_put_document(Store *store, uint64_t version, const char *text, store_done_t done, void *userdata);
/* Returns 1 with the newest earlier text if this version is not kept. -ENOENT: there is none either. Blocks
 * until earlier jobs are done. May be called from store_compute(). */
int store_get_document(Store *store, uint64_t version, char **ret);

/* Runs work() on the storage thread, then done() on the loop. work() may use only data that userdata
 * owns. */
void store_run(Store *store, void (*work)(void *userdata), store_done_t done, void *userdata);
/* The same on the computing thread, for slow work that must delay neither the loop nor commits. */
void store_compute(Store *store, void (*work)(void *userdata), store_done_t done, void *userdata);
