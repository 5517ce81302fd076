/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "loop/watchdog.h"

#include <assert.h>
#include <glib.h>
#include <systemd/sd-daemon.h>

#include "api/container.h"
#include "api/hang-watch.h"
#include "loop/timing.h"

struct Watchdog {
        HangWatch *own; /* NULL: none, or the loop has quit */
        sd_event_source *exit;
};

static void notify_systemd(void *userdata) {
        (void) sd_notify(0, "WATCHDOG=1");
}

static void feed_own(void *userdata) {
        const Watchdog *watchdog = userdata;

        if (watchdog->own)
                hang_watch_feed(watchdog->own);
}

static int on_exit_loop(sd_event_source *source, void *userdata) {
        Watchdog *watchdog = userdata;

        watchdog->own = hang_watch_free(watchdog->own);
        return 0;
}

static int start_own(Watchdog *watchdog, Loop *loop) {
        int r;

        r = sd_event_add_exit(loop_event(loop), &watchdog->exit, on_exit_loop, watchdog);
        if (r < 0)
                return r;
        /* before the other parts begin to stop */
        r = sd_event_source_set_priority(watchdog->exit, SD_EVENT_PRIORITY_IMPORTANT - 1);
        if (r < 0)
                return r;
        r = hang_watch_new(timing()->hang_step, &watchdog->own);
        if (r < 0)
                return r;
        return loop_watch(loop, timing()->hang_step, feed_own, watchdog);
}

int watchdog_new(Loop *loop, Watchdog **ret) {
        _cleanup_(watchdog_freep) Watchdog *watchdog = g_new0(Watchdog, 1);
        uint64_t usec = 0;
        int r;

        assert(loop);
        assert(ret);

        r = sd_watchdog_enabled(/* unset_environment= */ true, &usec);
        if (r > 0)
                r = loop_watch(loop, MAX(usec / 3, 1U), notify_systemd, /* userdata= */ nullptr);
        else if (r == 0 && is_in_container())
                r = start_own(watchdog, loop);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(watchdog);
        return 0;
}

Watchdog *watchdog_free(Watchdog *watchdog) {
        if (!watchdog)
                return nullptr;

        (void) sd_event_source_disable_unref(watchdog->exit);
        (void) hang_watch_free(watchdog->own);
        g_free(watchdog);
        return nullptr;
}
