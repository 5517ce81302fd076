/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* If a target on the internet does not answer, either the target or the uplink of this node is dead. A
 * control question tells them apart. It is sent before the timeout, so that the vote is in time for its
 * round. */

#include "net/resolver.h"

typedef struct UplinkControl UplinkControl;

/* The function may free the control. */
typedef void (*uplink_control_done_t)(void *userdata, bool is_dead);

/* resolver: the one that has found the target. deadline_usec: of the probe, CLOCK_BOOTTIME. */
int uplink_control_new(sd_event *event, Resolver *resolver, usec_t deadline_usec, usec_t timeout_usec,
                UplinkControl **ret);
UplinkControl *uplink_control_free(UplinkControl *control);
DEFINE_CLEANUP(UplinkControl, uplink_control_free);

/* The target has answered, so the uplink works. Frees the control, which may be NULL. */
UplinkControl *uplink_control_answered(UplinkControl *control);

/* The probe has failed. done is called once, at most half a second after the deadline, and never from
 * within. */
void uplink_control_judge(UplinkControl *control, uplink_control_done_t done, void *userdata);
