/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "api/hang-watch.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

struct HangWatch {
        usec_t step_usec;
        GThread *thread;

        GMutex mutex; /* for the members below */
        GCond stop;
        bool is_stopping;
        unsigned n_silent_steps;
};

/* The loop may hang with any lock, or in a write to a log that is not read. So this waits for nothing. */
[[noreturn]] static void end_process(void) {
        static const char text[] = "The event loop hangs. Exiting, so that the container is restarted.\n";
        struct pollfd log = { .fd = STDERR_FILENO, .events = POLLOUT };

        if (poll(&log, 1, /* timeout= */ 0) > 0)
                (void) !write(STDERR_FILENO, text, sizeof text - 1);
        _exit(EXIT_FAILURE);
}

/* Returns false if the watch is stopped. The caller holds the mutex. */
static bool await_step(HangWatch *watch) {
        const gint64 end = g_get_monotonic_time() + (gint64) watch->step_usec;

        while (!watch->is_stopping)
                if (!g_cond_wait_until(&watch->stop, &watch->mutex, end))
                        break;
        return !watch->is_stopping;
}

static void *look_out(void *userdata) {
        HangWatch *watch = userdata;

        g_mutex_lock(&watch->mutex);
        while (await_step(watch))
                if (++watch->n_silent_steps > HANG_WATCH_STEPS)
                        end_process();
        g_mutex_unlock(&watch->mutex);
        return nullptr;
}

/* The thread blocks all signals, so that they reach the loop. */
static GThread *start_thread(HangWatch *watch) {
        g_autoptr(GError) error = nullptr;
        sigset_t all, before;
        GThread *thread;

        (void) sigfillset(&all);
        (void) pthread_sigmask(SIG_SETMASK, &all, &before);
        thread = g_thread_try_new("hang-watch", look_out, watch, &error);
        (void) pthread_sigmask(SIG_SETMASK, &before, nullptr);
        return thread;
}

int hang_watch_new(usec_t step_usec, HangWatch **ret) {
        _cleanup_(hang_watch_freep) HangWatch *watch = g_new0(HangWatch, 1);

        assert(step_usec > 0);
        assert(ret);

        watch->step_usec = step_usec;
        g_mutex_init(&watch->mutex);
        g_cond_init(&watch->stop);
        watch->thread = start_thread(watch);
        if (!watch->thread)
                return -EAGAIN;

        *ret = TAKE_PTR(watch);
        return 0;
}

HangWatch *hang_watch_free(HangWatch *watch) {
        if (!watch)
                return nullptr;

        g_mutex_lock(&watch->mutex);
        watch->is_stopping = true;
        g_cond_signal(&watch->stop);
        g_mutex_unlock(&watch->mutex);
        if (watch->thread)
                (void) g_thread_join(watch->thread);

        g_cond_clear(&watch->stop);
        g_mutex_clear(&watch->mutex);
        g_free(watch);
        return nullptr;
}

void hang_watch_feed(HangWatch *watch) {
        assert(watch);

        g_mutex_lock(&watch->mutex);
        watch->n_silent_steps = 0;
        g_mutex_unlock(&watch->mutex);
}
