/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads CLOCK_BOOTTIME. The event loop's cached time is too coarse for timing the phases of a probe. */

#include <time.h>

#include "base/usec.h"

static inline usec_t now_boottime(void) {
        struct timespec t;

        (void) clock_gettime(CLOCK_BOOTTIME, &t);
        return (usec_t) t.tv_sec * USEC_PER_SEC + (usec_t) t.tv_nsec / 1000;
}
