/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The thread of the history, with its queues. The loop never waits for it, except in worker_free(). */

#include <stdbool.h>
#include <systemd/sd-event.h>

#include "base/cleanup.h"

#define WORKER_QUERIES_MAX 32 /* that wait or run, in each queue */

typedef struct Worker Worker;

typedef enum WorkerQueue {
        WORKER_WRITES, /* run first */
        /* The queues of queries take turns, so clients of one kind cannot crowd out the others. */
        WORKER_PAGES,
        WORKER_NOTES,
        WORKER_TRANSFERS,
        WORKER_REPORTS,
        WORKER_OTHER_NODES,
        _WORKER_QUEUE_MAX
} WorkerQueue;

/* Runs on the thread, and may use only what the job owns. */
typedef void (*worker_work_t)(void *job);
/* Runs on the loop, exactly once. has_run is false if the worker was freed first. */
typedef void (*worker_done_t)(void *job, bool has_run);

int worker_new(sd_event *event, Worker **ret);
/* Finishes the running job and the writes, and drops the queries. Their callbacks must not add jobs. */
Worker *worker_free(Worker *worker);
DEFINE_CLEANUP(Worker, worker_free);

/* -EBUSY: too many queries. No callback is then called. */
int worker_add(Worker *worker, WorkerQueue queue, worker_work_t work, worker_done_t done, void *job);
