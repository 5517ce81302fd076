/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The notifications of outages and recoveries. The checks of an incident share one for each, which is
 * replaced when they change. There is a fixed number of IDs, so that the applet can withdraw all of them
 * after a restart. notifications.c decides when a check enters and leaves. */

#include "applet/notifications.h"

typedef struct Slots Slots;

/* Both withdraw every ID. The sink gets texts that may contain markup. */
Slots *slots_new(const NotificationSink *sink, void *userdata);
Slots *slots_free(Slots *slots);

bool slots_have(const Slots *slots, const char *check_id);
/* Whether a notification of the row's incident and state exists. */
bool slots_can_join(const Slots *slots, const Row *row);

/* The row is down or up. Returns false if no slot is free. */
bool slots_add(Slots *slots, Row *row);
void slots_remove(Slots *slots, const char *check_id);
/* Asks for a new banner about a check that has a slot, although its notification names it already. */
void slots_renew(Slots *slots, const char *check_id);
/* Shows what has changed. Returns when to call it again, or USEC_INFINITY. */
usec_t slots_update(Slots *slots, const Board *board, usec_t now_usec);
/* As notifications_repeat(). */
bool slots_repeat(Slots *slots, const Board *board, const char *const *check_ids, const char *text);
