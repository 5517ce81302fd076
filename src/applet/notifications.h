/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which flips become which desktop notifications. One for each check, replaced by the next of the same
 * check; when many flip at once (an uplink is cut, a whole host goes) one for all of them, told anew at most
 * once per second. Time comes in as an argument. */

#include <stdbool.h>

#include "applet/row.h"
#include "base/usec.h"

#define NOTIFICATIONS_AT_ONCE 5 /* of single checks, within NOTIFICATIONS_WINDOW_USEC */
#define NOTIFICATIONS_WINDOW_USEC (10 * USEC_PER_SEC)
#define NOTIFICATIONS_SUMMARY_USEC USEC_PER_SEC /* between two tellings of the one for all */

typedef struct Notification {
        char *id; /* a later notice with the same id takes its place */
        char *title;
        char *body;
        bool urgent;
} Notification;

void notification_done(Notification *notification);

typedef struct Notifications Notifications;

Notifications *notifications_new(void);
Notifications *notifications_free(Notifications *notifications);

/* A check flipped; texts as the daemon gave them. True: *ret is to be shown now, the caller has it
 * (notification_done()). Nobody is told of a check that came up without having been down, nor of one that
 * became unknown. */
bool notifications_take(Notifications *notifications, const char *check_id, const char *name, RowState from,
                RowState to, const char *detail, usec_t now_usec, Notification *ret);

/* when notifications_due() is to be called, USEC_INFINITY: not at all */
usec_t notifications_deadline(const Notifications *notifications);
/* True: *ret, the one for many, is to be shown now. */
bool notifications_due(Notifications *notifications, usec_t now_usec, Notification *ret);
