/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "loop/loop.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <poll.h>
#include <time.h>

#include "base/limits.h"
#include "net/clock.h"

struct Loop {
        sd_event *event;
        sd_event *probe_event;

        usec_t watch_usec;
        loop_alive_t alive;
        void *userdata;
        sd_event_source *watch;

        usec_t woke_usec; /* 0: not running */
        usec_t stalled_usec;
};

/* ---- lifecycle ---- */

int loop_new(Loop **ret) {
        _cleanup_(loop_freep) Loop *loop = NULL;
        int r;

        assert(ret);

        loop = g_new0(Loop, 1);
        r = sd_event_default(&loop->event);
        if (r < 0)
                return r;
        r = sd_event_new(&loop->probe_event);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(loop);
        return 0;
}

Loop *loop_free(Loop *loop) {
        if (!loop)
                return NULL;

        (void) sd_event_source_disable_unref(loop->watch);
        (void) sd_event_unref(loop->probe_event);
        (void) sd_event_unref(loop->event);
        g_free(loop);
        return NULL;
}

sd_event *loop_event(Loop *loop) {
        assert(loop);
        return loop->event;
}

sd_event *loop_probe_event(Loop *loop) {
        assert(loop);
        return loop->probe_event;
}

/* ---- steps ---- */

static void loop_measure(Loop *loop) {
        usec_t now = now_boottime(), turn = loop->woke_usec > 0 ? now - loop->woke_usec : 0;

        if (turn > LOOP_STALL_USEC)
                loop->stalled_usec = now;
}

/* If the loop is not ready, this arms its descriptor for poll(). A ready event stays pending. */
static bool is_ready(sd_event *event) {
        switch (sd_event_get_state(event)) {
        case SD_EVENT_PENDING:
                return true;
        case SD_EVENT_ARMED:
                if (sd_event_wait(event, 0) > 0)
                        return true;
                break;
        default:
                break;
        }
        return sd_event_prepare(event) > 0;
}

static void dispatch(sd_event *event) {
        usec_t end = usec_add(now_boottime(), LOOP_DISPATCH_USEC);
        int r;

        r = sd_event_dispatch(event);
        while (r > 0 && now_boottime() < end)
                r = sd_event_run(event, 0);
}

static void sleep_until_ready(Loop *loop, usec_t timeout_usec) {
        struct pollfd polls[] = {
                { .fd = sd_event_get_fd(loop->event), .events = POLLIN },
                { .fd = sd_event_get_fd(loop->probe_event), .events = POLLIN },
        };
        const struct timespec timeout = {
                .tv_sec = (time_t) (timeout_usec / USEC_PER_SEC),
                .tv_nsec = (long) (timeout_usec % USEC_PER_SEC * 1000),
        };

        (void) ppoll(polls, G_N_ELEMENTS(polls), timeout_usec == USEC_INFINITY ? NULL : &timeout, NULL);
}

void loop_turn(Loop *loop, usec_t timeout_usec) {
        assert(loop);

        loop_measure(loop);
        if (!is_ready(loop->event) && !is_ready(loop->probe_event))
                sleep_until_ready(loop, timeout_usec);
        loop->woke_usec = now_boottime();

        if (is_ready(loop->event))
                dispatch(loop->event);
        else if (is_ready(loop->probe_event))
                dispatch(loop->probe_event);
}

int loop_run(Loop *loop) {
        int code = 0, r;

        assert(loop);

        loop->woke_usec = now_boottime();
        while (sd_event_get_state(loop->event) != SD_EVENT_FINISHED)
                loop_turn(loop, USEC_INFINITY);
        loop_measure(loop);
        loop->woke_usec = 0;

        r = sd_event_get_exit_code(loop->event, &code);
        return r < 0 ? r : code;
}

void loop_quit(Loop *loop, int code) {
        assert(loop);
        (void) sd_event_exit(loop->event, code);
}

/* ---- watchdog ---- */

static int on_watch(sd_event_source *source, uint64_t usec, void *userdata) {
        Loop *loop = userdata;

        loop->alive(loop->userdata);
        (void) sd_event_source_set_time_relative(source, loop->watch_usec);
        return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

int loop_watch(Loop *loop, usec_t every_usec, loop_alive_t alive, void *userdata) {
        int r;

        assert(loop);
        assert(!loop->watch);
        assert(every_usec > 0);
        assert(alive);

        loop->watch_usec = every_usec;
        loop->alive = alive;
        loop->userdata = userdata;
        r = sd_event_add_time_relative(loop->probe_event, &loop->watch, CLOCK_MONOTONIC,
                        /* usec= */ 0, every_usec / 8, on_watch, loop);
        if (r < 0)
                return r;
        return sd_event_source_set_priority(loop->watch, SD_EVENT_PRIORITY_IMPORTANT);
}

/* ---- questions ---- */

usec_t loop_watched(const Loop *loop) {
        assert(loop);
        return loop->watch ? loop->watch_usec : 0;
}

usec_t loop_stalled_usec(Loop *loop) {
        assert(loop);

        loop_measure(loop);
        return loop->stalled_usec;
}
