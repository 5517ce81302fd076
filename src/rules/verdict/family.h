/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether a node reaches the internet over one address family, IPv4 or IPv6.
 *
 * A container on a host with only IPv6 has a default route for IPv4, and its gateway answers each packet
 * with "network unreachable". A router near a dead target says the same. So that error counts against a
 * public address only once some public address of its family has answered this node.
 *
 * A gateway limits the rate of its errors, so most of 20 probes only time out. Therefore, after the first
 * error, each failure in that family is the node's own until an answer comes. The node keeps the state
 * across a restart. */

#include "base/strtab.h"

typedef enum FamilyState { FAMILY_UNKNOWN, FAMILY_UNREACHABLE, FAMILY_WORKS, _FAMILY_STATE_MAX } FamilyState;
DECLARE_STRTAB(family_state, FamilyState);

/* error: what came of a packet to a public address; 0 for an answer, or an errno. A refusal is an answer. */
[[nodiscard]] FamilyState family_state_after(FamilyState state, int error);
/* Whether a failure at a public address says nothing about the target. */
[[nodiscard]] bool family_state_excuses(FamilyState state);
