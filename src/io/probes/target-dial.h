/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Connects a probe to a port of its target: directly, or by a tunnel through the check's own proxy. The
 * proxy of the cluster is only for http checks.
 *
 * A proxy that is dead, is silent or refuses this node gives DIAL_UNABLE. A proxy that works, but does not
 * reach the target, gives DIAL_FAILED. */

#include "net/dial.h"
#include "probes/probe.h"

typedef struct TargetDial TargetDial;

/* done is called as for dial_start(), and the dial is freed after it. Returns -EINVAL if the check's proxy
 * is no valid URL. */
[[nodiscard]] int target_dial_start(Probe *probe, const char *host, uint16_t port, dial_done_t done,
                void *userdata, TargetDial **ret);
/* Ends the dial at the probe's deadline. Calls done synchronously, and then frees the dial. */
void target_dial_expire(TargetDial *dial);
TargetDial *target_dial_cancel(TargetDial *dial); /* no call-back follows; returns nullptr */
