/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides which state changes cause desktop notifications. A notification replaces the previous one for the
 * same check. If many checks change at once, one summary counts them and is updated at most once a second.
 * The caller passes the time. */

#include <stdbool.h>

#include "applet/row.h"
#include "base/usec.h"

#define NOTIFICATIONS_AT_ONCE 5 /* of single checks, within NOTIFICATIONS_WINDOW_USEC */
#define NOTIFICATIONS_WINDOW_USEC (10 * USEC_PER_SEC)
#define NOTIFICATIONS_SUMMARY_USEC USEC_PER_SEC /* between two updates of the summary */

typedef struct Notification {
        char *id; /* a later notification with the same ID replaces this one */
        char *title;
        char *body;
        bool urgent;
} Notification;

void notification_done(Notification *notification);

typedef struct Notifications Notifications;

Notifications *notifications_new(void);
Notifications *notifications_free(Notifications *notifications);

/* Handles a state change; the texts may be untrusted. If true is returned, the caller shows *ret and calls
 * notification_done(). A change to unknown, or from unknown to up, causes no notification. */
bool notifications_take(Notifications *notifications, const char *check_id, const char *name, RowState from,
                RowState to, const char *detail, usec_t now_usec, Notification *ret);

/* When to call notifications_due(); USEC_INFINITY: never. */
usec_t notifications_deadline(const Notifications *notifications);
/* Returns true if the summary in *ret must be shown now. */
bool notifications_due(Notifications *notifications, usec_t now_usec, Notification *ret);
