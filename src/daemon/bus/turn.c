/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When the bus sends, and how much in one turn of the loop. */

#include <assert.h>

#include "bus/internal.h"

#define NOTES_PER_TURN 128 /* for all connections together */

unsigned bus_share(const Bus *bus) {
        return MAX(NOTES_PER_TURN / MAX(bus->connections->len, 1U), 1U);
}

void bus_schedule(Bus *bus) {
        assert(bus);
        (void) sd_event_source_set_enabled(bus->turn, SD_EVENT_ONESHOT);
}
