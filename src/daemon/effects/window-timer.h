/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Follows the maintenance windows in time. Every node logs when a period begins and ends. The master commits
 * the next periods of recurring windows in advance, so their start needs no master. It also removes the
 * windows that are over. */

#include "node/local.h"

typedef struct WindowTimer WindowTimer;

WindowTimer *window_timer_new(LocalNode *local);
WindowTimer *window_timer_free(WindowTimer *timer);
/* Call this when the cluster state, its clock or the master may have changed. */
void window_timer_update(WindowTimer *timer);
