/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Ends a process whose event loop hangs. A container has no watchdog, and its engine restarts only a process
 * that has ended.
 *
 * The loop gives a sign of life once in each step. A thread looks for that sign after each step, and ends
 * the process after HANG_WATCH_STEPS looks in vain. It counts its own looks, and reads no clock. So a paused
 * container or a suspended host costs one look, however long the pause was.
 *
 * The process exits with 1. The first process of a container would ignore a signal of its own, and a core
 * dump would contain secrets. */

#include "base/cleanup.h"
#include "base/usec.h"

constexpr usec_t HANG_WATCH_STEP_USEC = 5 * USEC_PER_SEC;
constexpr unsigned HANG_WATCH_STEPS = 5; /* so a hang of 20 to 30 s ends the process */

typedef struct HangWatch HangWatch;

/* Call it when the start is complete, and free the watch before the stop. Both may take long. */
[[nodiscard]] int hang_watch_new(usec_t step_usec, HangWatch **ret);
HangWatch *hang_watch_free(HangWatch *watch);
DEFINE_CLEANUP(HangWatch, hang_watch_free);

void hang_watch_feed(HangWatch *watch); /* the sign of life */
