/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What all parts of the transport call. It calls none of them. */

#include "transport/state.h"

usec_t transport_now(const Transport *transport) {
        uint64_t now = 0;

        (void) sd_event_now(transport->event, CLOCK_BOOTTIME, &now);
        return now;
}

typedef struct Later {
        later_t function;
        void *userdata;
} Later;

void transport_run_later(Transport *transport) {
        for (unsigned n = transport->later_queue.length; n > 0; n--) {
                g_autofree Later *later = g_queue_pop_head(&transport->later_queue);

                later->function(later->userdata);
        }
}

int transport_on_later(sd_event_source *source, void *userdata) {
        transport_run_later(userdata);
        return 0;
}

void transport_later(Transport *transport, later_t function, void *userdata) {
        Later *later = g_new(Later, 1);

        *later = (Later){ function, userdata };
        g_queue_push_tail(&transport->later_queue, later);
        if (transport->later)
                (void) sd_event_source_set_enabled(transport->later, SD_EVENT_ONESHOT);
}
