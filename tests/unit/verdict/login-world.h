/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Two checks share one account, with the default times. Their nodes follow the real verdict/session-probe.h
 * and verdict/failed-login.h, as probes/http-session.c does. A state changes by a majority in two rounds.
 *
 * A fault begins after 20 to 30 minutes, and ends with a restart of the application. A changed password
 * stays. */

#include "login-app.h"

typedef enum Breach {
        BREACH_FALSE_DOWN,  /* law 1 */
        BREACH_NO_DOWN,     /* law 3, for an outage of 40 minutes */
        BREACH_NO_UNSTABLE, /* law 3, for a third of the requests */
        BREACH_LATE_UP,     /* law 5 */
        BREACH_LOCKS,       /* promise 13: a node sends a wrong password three times in 15 minutes */
        _BREACH_MAX
} Breach;

typedef struct LoginPlay {
        const AppKind *kind;
        const AppFault *fault;
        unsigned n_nodes;
        usec_t lasts; /* the fault */
        uint32_t seed;
} LoginPlay;

/* Returns a bit for each Breach. */
unsigned login_world_play(const LoginPlay *play);
