/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Connects to the system or session bus, owns the name, and reconnects. */

#include "bus/internal.h"

SharedBus *shared_bus_new(Bus *bus, BusKind kind, usec_t retry_usec, usec_t start_timeout_usec);
SharedBus *shared_bus_free(SharedBus *shared);

/* Whether the first attempt to own the name has succeeded, failed or timed out. */
bool shared_bus_is_settled(const SharedBus *shared);
/* The node may have been initialized. shared may be NULL. */
void shared_bus_node_changed(SharedBus *shared);
/* Call this before freeing a closed connection. */
void shared_bus_lost(SharedBus *shared, const Connection *connection);
