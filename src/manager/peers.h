/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Dispatches the messages, calls and connection events of the transport. */

#include "manager/manager.h"
#include "transport/transport.h"

extern const TransportCallbacks peers_callbacks; /* their userdata is the Manager */

/* Makes the transport and trust.yaml match the members of a committed state. */
void peers_follow(Manager *manager, const Value *value);
