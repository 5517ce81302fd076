/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/worker.h"

#include <errno.h>
#include <glib.h>
#include <pthread.h>
#include <signal.h>
#include <sys/eventfd.h>

typedef struct Task {
        WorkerQueue queue;
        worker_work_t work;
        worker_done_t done;
        void *job;
} Task;

struct Worker {
        sd_event_source *source;
        int finished_fd;
        pthread_t thread;
        bool has_thread;
        unsigned n_tasks[_WORKER_QUEUE_MAX]; /* used only by the loop */

        /* Protects the rest. The thread sanitizer understands pthreads, but not GMutex. */
        pthread_mutex_t mutex;
        pthread_cond_t added;
        GQueue queues[_WORKER_QUEUE_MAX];
        GQueue finished;
        unsigned turn; /* the queue of the last query */
        bool stops;
};

/* ---- the thread ---- */

static Task *next_query(Worker *worker) {
        Task *task = NULL;

        for (unsigned i = 0; !task && i < _WORKER_QUEUE_MAX; i++) {
                worker->turn = (worker->turn + 1) % _WORKER_QUEUE_MAX;
                task = g_queue_pop_head(&worker->queues[worker->turn]);
        }
        return task;
}

/* NULL: stop. */
static Task *wait_for_task(Worker *worker) {
        Task *task;

        (void) pthread_mutex_lock(&worker->mutex);
        for (;;) {
                task = g_queue_pop_head(&worker->queues[WORKER_WRITES]);
                if (task || worker->stops)
                        break;
                task = next_query(worker);
                if (task)
                        break;
                (void) pthread_cond_wait(&worker->added, &worker->mutex);
        }
        (void) pthread_mutex_unlock(&worker->mutex);
        return task;
}

static void *run_thread(void *userdata) {
        Worker *worker = userdata;
        Task *task;

        while ((task = wait_for_task(worker))) {
                task->work(task->job);
                (void) pthread_mutex_lock(&worker->mutex);
                g_queue_push_tail(&worker->finished, task);
                (void) pthread_mutex_unlock(&worker->mutex);
                (void) eventfd_write(worker->finished_fd, 1);
        }
        return NULL;
}

/* The loop's signalfd works only if every thread blocks the signals. */
static int start_thread(Worker *worker) {
        sigset_t all, before;
        int r;

        (void) sigfillset(&all);
        (void) pthread_sigmask(SIG_SETMASK, &all, &before);
        r = -pthread_create(&worker->thread, NULL, run_thread, worker);
        (void) pthread_sigmask(SIG_SETMASK, &before, NULL);
        worker->has_thread = r >= 0;
        return r;
}

/* ---- the loop ---- */

static void finish(Worker *worker, Task *task, bool has_run) {
        worker->n_tasks[task->queue]--;
        task->done(task->job, has_run);
        g_free(task);
}

/* The descriptor is a semaphore, so other events get their turn between two answers. */
static int on_finished(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Worker *worker = userdata;
        eventfd_t one;
        Task *task;

        if (eventfd_read(fd, &one) < 0)
                return 0;
        (void) pthread_mutex_lock(&worker->mutex);
        task = g_queue_pop_head(&worker->finished);
        (void) pthread_mutex_unlock(&worker->mutex);
        finish(worker, task, /* has_run= */ true);
        return 0;
}

int worker_new(sd_event *event, Worker **ret) {
        _cleanup_(worker_freep) Worker *worker = g_new0(Worker, 1);
        int r;

        (void) pthread_mutex_init(&worker->mutex, NULL);
        (void) pthread_cond_init(&worker->added, NULL);
        worker->finished_fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK | EFD_SEMAPHORE);
        if (worker->finished_fd < 0)
                return -errno;
        r = sd_event_add_io(event, &worker->source, worker->finished_fd, EPOLLIN, on_finished, worker);
        if (r >= 0)
                r = start_thread(worker);
        if (r < 0)
                return r;
        (void) sd_event_source_set_description(worker->source, "history-finished");

        *ret = TAKE_PTR(worker);
        return 0;
}

Worker *worker_free(Worker *worker) {
        Task *task;

        if (!worker)
                return NULL;

        if (worker->has_thread) {
                (void) pthread_mutex_lock(&worker->mutex);
                worker->stops = true;
                (void) pthread_cond_signal(&worker->added);
                (void) pthread_mutex_unlock(&worker->mutex);
                (void) pthread_join(worker->thread, NULL);
        }
        while ((task = g_queue_pop_head(&worker->finished)))
                finish(worker, task, /* has_run= */ true);
        while ((task = next_query(worker)))
                finish(worker, task, /* has_run= */ false);
        (void) sd_event_source_disable_unref(worker->source);
        (void) close_fd(worker->finished_fd);
        (void) pthread_mutex_destroy(&worker->mutex);
        (void) pthread_cond_destroy(&worker->added);
        g_free(worker);
        return NULL;
}

int worker_add(Worker *worker, WorkerQueue queue, worker_work_t work, worker_done_t done, void *job) {
        Task *task;

        if (queue != WORKER_WRITES && worker->n_tasks[queue] >= WORKER_QUERIES_MAX)
                return -EBUSY;
        worker->n_tasks[queue]++;

        task = g_new(Task, 1);
        *task = (Task){ .queue = queue, .work = work, .done = done, .job = job };
        (void) pthread_mutex_lock(&worker->mutex);
        g_queue_push_tail(&worker->queues[queue], task);
        (void) pthread_cond_signal(&worker->added);
        (void) pthread_mutex_unlock(&worker->mutex);
        return 0;
}
