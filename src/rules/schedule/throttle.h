/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps a distance between this node's probes of one server, whatever has caused them. Otherwise a start or
 * a change would trip the server's rate limit, and both rounds would repeat that burst and confirm it.
 *
 * A server is an address with a port. Each probe reserves the server's next free instant. A check has at
 * most one reservation, and later requests reuse it. So at most one probe for each check of the server is
 * waiting, and the distance shrinks until these fit into THROTTLE_WAIT_MAX_USEC:
 *
 *   checks of the server   up to 25   50       1,000
 *   distance               200 ms     100 ms   5 ms on average
 *
 * It also shrinks if the checks could otherwise not keep their intervals.
 *
 * The address of a name is that of its last probe. Until then, a name may lead to any server. So such
 * names of a port count as one server, and the other probes of that port wait for them. An address behind
 * the proxy of a check is a server of that proxy's network.
 *
 * Instants are CLOCK_BOOTTIME. */

#include "cluster/value.h"

#define THROTTLE_DISTANCE_USEC (200 * USEC_PER_MSEC)
#define THROTTLE_WAIT_MAX_USEC (5 * USEC_PER_SEC)
/* A probe may begin this much earlier, so that it can share a wake-up. */
#define THROTTLE_GRAIN_USEC (20 * USEC_PER_MSEC)

typedef struct Throttle Throttle;

typedef struct ThrottledProbe {
        Record *check;   /* borrowed until the next throttle_configure() */
        uint64_t round;  /* 0: none */
        usec_t due_usec; /* later by its wait, which is no sign of a busy node */
} ThrottledProbe;

/* lifecycle */
Throttle *throttle_new(void);
Throttle *throttle_free(Throttle *throttle);
DEFINE_CLEANUP(Throttle, throttle_free);

/* steps */

/* Reads the checks from a committed value. Cheap enough to call for every commit. If the settings of a
 * waiting probe change, it answers no round. If its host changes, it is dropped. */
void throttle_configure(Throttle *throttle, const Value *value);
/* Queues a probe. Returns false if the check has no server, so that the caller starts the probe itself. */
bool throttle_add(
                Throttle *throttle, const char *check_id, uint64_t round, usec_t due_usec, usec_t now_usec);
/* Returns false if no probe may begin now. */
bool throttle_take(Throttle *throttle, usec_t now_usec, ThrottledProbe *ret);
/* A probe has ended. address: as in Observation; may be NULL. */
void throttle_note_address(Throttle *throttle, const char *check_id, const char *address);

/* questions */
usec_t throttle_next_deadline(const Throttle *throttle); /* USEC_INFINITY: no probe waits */
/* How long a probe may wait for those of other checks. It depends only on the value, so it holds for all
 * nodes, whatever addresses they see. */
usec_t throttle_longest_wait(const Throttle *throttle);
