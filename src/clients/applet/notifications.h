/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Decides which desktop notifications exist. It compares the board with what was shown, so a missed signal
 * or a lost connection needs no special case. The caller passes the time, from a monotonic clock.
 *
 * An alarm is never corrected quietly, because that would end a banner that the user has not seen yet.
 * So it keeps its first reason, and is sent again with the same urgency if it names other checks. */

#include <stdbool.h>

#include "applet/board.h"
#include "base/usec.h"

/* A new state waits for its holds, which the daemon announces separately, and for other checks. */
#define NOTIFICATIONS_SETTLE_USEC (2 * USEC_PER_SEC)
#define NOTIFICATIONS_DEPENDENT_USEC (30 * USEC_PER_SEC) /* only if the daemon names no episode */
#define NOTIFICATIONS_AT_ONCE 5                          /* of incidents, in NOTIFICATIONS_WINDOW_USEC */
#define NOTIFICATIONS_WINDOW_USEC (10 * USEC_PER_SEC)
#define NOTIFICATIONS_SLOTS 16 /* of incidents that exist together */

typedef enum Urgency {
        URGENCY_QUIET, /* without a banner */
        URGENCY_NORMAL,
        URGENCY_URGENT
} Urgency;

/* All is borrowed during the call. */
typedef struct Notification {
        const char *id; /* a later notification with the same ID replaces this one */
        const char *title;
        const char *body;
        Urgency urgency;
        const char *check_id;           /* whose details a click opens; may be NULL */
        const char *const *acknowledge; /* the IDs for the button; NULL: no button */
} Notification;

typedef struct NotificationSink {
        void (*show)(void *userdata, const Notification *notification);
        void (*withdraw)(void *userdata, const char *id);
} NotificationSink;

typedef struct Notifications Notifications;

/* Both withdraw every ID that may be in use, because GNOME keeps notifications across logins. */
Notifications *notifications_new(const NotificationSink *sink, void *userdata);
Notifications *notifications_free(Notifications *notifications);

/* The desktop removes a notification whose button is pressed. If the request fails, this shows the outages
 * of these checks again, with the text as the body. Returns false if none of them was shown before. */
bool notifications_repeat(Notifications *notifications, const char *const *check_ids, const char *text);

/* Call it after each update of the board, and at the time that it returns (USEC_INFINITY: never). */
usec_t notifications_update(Notifications *notifications, const Board *board, usec_t now_usec);
