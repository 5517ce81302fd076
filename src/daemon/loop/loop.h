/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The two event loops of the daemon, which run by turns. The first has peers, the cluster state, the bus and
 * the alerts. The second has the probes, and runs only when the first has nothing to do. So a node with too
 * many probes delays probes, and neither a ping nor a vote. The second loop also has an epoll of its own:
 * sd-event polls all ready descriptors again for each event that it dispatches. */

#include <stdbool.h>
#include <systemd/sd-event.h>

#include "base/cleanup.h"
#include "base/usec.h"

typedef struct Loop Loop;

/* lifecycle */
int loop_new(Loop **ret);
Loop *loop_free(Loop *loop);
DEFINE_CLEANUP(Loop, loop_free);

sd_event *loop_event(Loop *loop);       /* borrowed */
sd_event *loop_probe_event(Loop *loop); /* borrowed; for probes alone */

/* steps */
/* Runs until loop_quit() or sd_event_exit(). Returns their exit code, or a negative errno. */
int loop_run(Loop *loop);
/* One turn, waiting at most timeout_usec: for tests. */
void loop_turn(Loop *loop, usec_t timeout_usec);
void loop_quit(Loop *loop, int code);

/* Calls alive about every every_usec, as long as both loops run: for systemd's watchdog. */
typedef void (*loop_alive_t)(void *userdata);
int loop_watch(Loop *loop, usec_t every_usec, loop_alive_t alive, void *userdata);

/* questions */
usec_t loop_watched(const Loop *loop); /* the interval of loop_watch(), or 0 */
/* When a turn last exceeded LOOP_STALL_USEC, including the current turn. CLOCK_BOOTTIME, or 0 for never. */
usec_t loop_stalled_usec(Loop *loop);
