/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds out when the only node of a cluster has no uplink, so that jobs on other hosts cannot reach it.
 *
 * The node learns that from its probes. The uplink is lost when a check that has reached a public address
 * abstains for lack of a network. It is back when any probe of a public address gets a result. A check that
 * has never worked says nothing, such as one of an IPv6 address on a host without IPv6. But until any
 * check has worked, a failed test of the uplink is enough (probes/uplink-control.h).
 *
 * A node that only watches jobs has no such probes. So it tests its uplink while a beat over HTTP is
 * overdue, and until the uplink is back. One earlier test learns whether its resolvers reach the internet at
 * all. */

#include "cluster/value.h"
#include "model/observation.h"

typedef struct Uplink Uplink;

/* What a beat check or a tunnel has to do with the uplink. */
typedef enum UplinkNeed {
        UPLINK_UNNEEDED, /* its beats do not come over HTTP */
        UPLINK_NEEDED_LATER,
        UPLINK_NEEDED_NOW,     /* a beat is overdue, or a run has not ended */
        UPLINK_NEEDED_AT_ONCE, /* a tunnel has just failed, so no earlier result counts */
} UplinkNeed;

Uplink *uplink_new(void);
Uplink *uplink_free(Uplink *uplink);

/* Instants are CLOCK_BOOTTIME. */
void uplink_note_probe(Uplink *uplink, const Value *value, const Observation *observation, usec_t now_usec);
/* Call this at each vote on such a check. Returns whether the node must test its uplink now. */
bool uplink_begin_test(
                Uplink *uplink, const Value *value, const char *check_id, UplinkNeed need, usec_t now_usec);
void uplink_note_test(Uplink *uplink, bool is_dead, usec_t now_usec);
/* When it last worked, if it is lost now. Otherwise 0. */
usec_t uplink_lost_since(const Uplink *uplink, const Value *value);
