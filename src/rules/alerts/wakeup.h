/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When the answers of the rules can change without a commit, so that the caller must ask again. */

#include <glib.h>
#include <stdbool.h>

#include "base/usec.h"

typedef struct Wakeup {
        usec_t at;       /* at this instant of the cluster's time, */
        bool on_round;   /* whenever a round opens or closes, */
        bool on_verdict; /* and whenever a check gets a verdict again */
} Wakeup;

#define WAKEUP_NEVER ((Wakeup){ .at = USEC_INFINITY })

static inline void wakeup_merge(Wakeup *wakeup, Wakeup other) {
        wakeup->at = MIN(wakeup->at, other.at);
        wakeup->on_round |= other.on_round;
        wakeup->on_verdict |= other.on_verdict;
}
