/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/uplink-control.h"

#include <glib.h>

#include "net/clock.h"

#define LEAD_USEC (3 * USEC_PER_SEC)        /* a whole test fits */
#define OVERTIME_USEC (500 * USEC_PER_MSEC) /* a round waits one second longer than the timeout */
#define POLL_USEC (100 * USEC_PER_MSEC)

struct UplinkControl {
        Resolver *resolver;
        sd_event_source *timer;
        usec_t asked_usec; /* 0: not yet */
        usec_t end_usec;
        uplink_control_done_t done; /* NULL: the probe continues */
        void *userdata;
};

static void arm(UplinkControl *control, usec_t at) {
        (void) sd_event_source_set_time(control->timer, at);
        (void) sd_event_source_set_enabled(control->timer, SD_EVENT_ONESHOT);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        UplinkControl *control = userdata;
        const usec_t now = now_boottime();
        LookupBlame blame;

        control->asked_usec = control->asked_usec ?: now;
        blame = dns_controls_test_uplink(
                        resolver_controls(control->resolver), control->asked_usec, now >= control->end_usec);
        if (!control->done)
                return 0;
        if (blame == LOOKUP_BLAME_OPEN)
                arm(control, MIN(now + POLL_USEC, control->end_usec));
        else
                control->done(control->userdata, blame == LOOKUP_BLAME_RESOLVER);
        return 0;
}

int uplink_control_new(sd_event *event, Resolver *resolver, usec_t deadline_usec, usec_t timeout_usec,
                UplinkControl **ret) {
        _cleanup_(uplink_control_freep) UplinkControl *control = g_new0(UplinkControl, 1);
        int r;

        resolver_hold(resolver);
        control->resolver = resolver;
        control->end_usec = deadline_usec + OVERTIME_USEC;
        r = sd_event_add_time(event, &control->timer, CLOCK_BOOTTIME,
                        deadline_usec - MIN(timeout_usec / 2, LEAD_USEC), 10 * USEC_PER_MSEC, on_timer,
                        control);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(control);
        return 0;
}

UplinkControl *uplink_control_free(UplinkControl *control) {
        if (!control)
                return NULL;

        (void) sd_event_source_disable_unref(control->timer);
        (void) resolver_release(control->resolver);
        g_free(control);
        return NULL;
}

UplinkControl *uplink_control_answered(UplinkControl *control) {
        if (control)
                dns_controls_note_online(resolver_controls(control->resolver));
        return uplink_control_free(control);
}

void uplink_control_judge(UplinkControl *control, uplink_control_done_t done, void *userdata) {
        control->done = done;
        control->userdata = userdata;
        arm(control, 0);
}
