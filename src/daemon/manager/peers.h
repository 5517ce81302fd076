/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Dispatches the messages, calls and connection events of the transport. */

#include "manager/manager.h"
#include "transport/transport.h"

extern const TransportCallbacks peers_callbacks; /* their userdata is the Manager */

/* Makes the transport and trust.yaml match the members of a committed state. */
void peers_follow(Manager *manager, const Value *value);
/* Accepts the announced keys of peers, also before this node learns of the commit. A peer may already use
 * its new key by then, and be needed for the quorum. */
void peers_allow_next_keys(Manager *manager);
