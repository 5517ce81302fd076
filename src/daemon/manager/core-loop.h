/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Connects the core (core/core.h) to I/O. Call core_loop_run() after passing an event to the core. */

#include "core/core.h"
#include "manager/manager.h"
#include "store/store.h"

/* store is consumed. No effect runs before core_loop_run(). */
void core_loop_start(Manager *manager, Store *store, const Durable *durable);
/* Waits for pending writes. Pending changes fail with an unknown outcome. */
void core_loop_stop(Manager *manager);

/* Runs the pending effects in order. A nested call does nothing. */
void core_loop_run(Manager *manager);
void core_loop_defer(Manager *manager); /* the same, but only at the end of the turn */
