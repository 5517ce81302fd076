/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/notifications.h"

#include <assert.h>

#include "applet/text.h"

struct Notifications {
        usec_t shown[NOTIFICATIONS_AT_ONCE]; /* ring of the last single notifications; 0: unused */
        unsigned next;
        usec_t last_change_usec;
        unsigned down, up; /* counts for the summary; both 0: no burst */
        usec_t deadline_usec;
};

void notification_done(Notification *notification) {
        g_free(notification->id);
        g_free(notification->title);
        g_free(notification->body);
        *notification = (Notification){};
}

Notifications *notifications_new(void) {
        Notifications *notifications = g_new0(Notifications, 1);

        notifications->deadline_usec = USEC_INFINITY;
        return notifications;
}

Notifications *notifications_free(Notifications *notifications) {
        g_free(notifications);
        return NULL;
}

static Notification single(const char *check_id, const char *name, RowState to, const char *detail) {
        g_autofree char *shown_name = shown_notification(name);

        return (Notification){
                .id = g_strconcat("check-", check_id, NULL),
                .title = g_strdup_printf("%s %s", shown_name, to == ROW_DOWN ? "is DOWN" : "is up again"),
                .body = to == ROW_DOWN ? shown_notification(detail) : g_strdup(""),
                .urgent = to == ROW_DOWN,
        };
}

static bool in_burst(const Notifications *notifications) {
        return notifications->down + notifications->up > 0;
}

static bool has_room(const Notifications *notifications, usec_t now_usec) {
        usec_t oldest = notifications->shown[notifications->next];

        return oldest == 0 || now_usec >= usec_add(oldest, NOTIFICATIONS_WINDOW_USEC);
}

bool notifications_take(Notifications *notifications, const char *check_id, const char *name, RowState from,
                RowState to, const char *detail, usec_t now_usec, Notification *ret) {

        assert(notifications);

        if (to == from || to == ROW_UNKNOWN || (to == ROW_UP && from != ROW_DOWN))
                return false;
        if (notifications->deadline_usec == USEC_INFINITY && /* no summary is pending */
                        now_usec >= usec_add(notifications->last_change_usec, NOTIFICATIONS_WINDOW_USEC))
                notifications->down = notifications->up = 0;
        notifications->last_change_usec = now_usec;

        if (!in_burst(notifications) && has_room(notifications, now_usec)) {
                notifications->shown[notifications->next] = now_usec;
                notifications->next = (notifications->next + 1) % NOTIFICATIONS_AT_ONCE;
                *ret = single(check_id, name, to, detail);
                return true;
        }
        if (to == ROW_DOWN)
                notifications->down++;
        else
                notifications->up++;
        if (notifications->deadline_usec == USEC_INFINITY)
                notifications->deadline_usec = usec_add(now_usec, NOTIFICATIONS_SUMMARY_USEC);
        return false;
}

usec_t notifications_deadline(const Notifications *notifications) {
        return notifications->deadline_usec;
}

bool notifications_due(Notifications *notifications, usec_t now_usec, Notification *ret) {
        if (now_usec < notifications->deadline_usec || !in_burst(notifications))
                return false;
        notifications->deadline_usec = USEC_INFINITY;
        *ret = (Notification){
                .id = g_strdup("many"),
                .title = g_strdup("Many checks changed state"),
                .body = g_strdup_printf("%u more went DOWN, %u more came up again", notifications->down,
                                notifications->up),
                .urgent = notifications->down > 0,
        };
        return true;
}
