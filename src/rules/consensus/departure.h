/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether a node that is to be reset leaves its cluster first. A member that only disappears still counts
 * for the majority, and can stop the other nodes. But a copy of a member has the same key, and would remove
 * the original. So a node leaves only once the master has taken this very process for the member. */

#include "consensus/consensus.h"

typedef enum Departure {
        DEPARTURE_WAIT,     /* ask again */
        DEPARTURE_LEAVE,    /* by an ordinary removal */
        DEPARTURE_UNSTEADY, /* the cluster works, but has not confirmed this process: no reset */
        /* The rest are reset without a removal. */
        DEPARTURE_ALONE,
        DEPARTURE_REMOVED, /* already, according to another node */
        DEPARTURE_COPY,    /* another host uses the identity */
        DEPARTURE_DAMAGED, /* its files are unusable or old, so they may be a copy too */
        DEPARTURE_CUT_OFF, /* it reaches no master */
        _DEPARTURE_MAX
} Departure;

/* asked_at: when the reset was requested, CLOCK_BOOTTIME. is_original: this process has created the
 * identity. With the default times, DEPARTURE_WAIT ends after 25 s at most. */
Departure departure_decide(const Consensus *c, usec_t now, usec_t asked_at, bool is_original);
