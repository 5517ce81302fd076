/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One-shot timers and deferred calls. The source is created on first use. Times are CLOCK_BOOTTIME. Every
 * timer sets an accuracy, because the default of sd-event is 250 ms. */

#include <systemd/sd-event.h>

#include "base/cleanup.h"
#include "base/usec.h"
#include "net/clock.h"

#define TIMER_EXACT (1 * USEC_PER_MSEC)     /* consensus */
#define TIMER_RELAXED (100 * USEC_PER_MSEC) /* schedules, retries */

/* Reads the clock, not the loop's cached time. */
usec_t now_realtime(void);

/* (Re)arms *source for deadline_usec; USEC_INFINITY disarms it. The handler finds it disarmed. */
int timer_arm(sd_event *event, sd_event_source **source, usec_t deadline_usec, usec_t accuracy_usec,
                sd_event_time_handler_t handler, void *userdata);

/* Has the handler called once, after everything else that is ready in this turn. */
int end_of_turn(sd_event *event, sd_event_source **source, sd_event_handler_t handler, void *userdata);
