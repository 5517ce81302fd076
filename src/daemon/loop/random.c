/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "loop/random.h"

#include <glib.h>

#include "api/random.h"

uint64_t random_uint64(void) {
        uint64_t n;
        const int r = random_bytes(&n, sizeof n);

        if (r < 0) /* the daemon has tested the source at its start */
                g_error(NO_RANDOM_BYTES, g_strerror(-r));
        return n;
}
