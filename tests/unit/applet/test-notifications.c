/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/notifications.h"
#include "base/cleanup.h"

DEFINE_CLEANUP(Notifications, notifications_free);
#define _notification_ _cleanup_(notification_done) Notification

static bool flip(Notifications *notifications, const char *id, RowState from, RowState to, usec_t now_usec,
                Notification *ret) {
        return notifications_take(notifications, id, id, from, to, "<i>refused</i>", now_usec, ret);
}

static void test_single(void) {
        _cleanup_(notifications_freep) Notifications *notifications = notifications_new();
        _notification_ down = {}, up = {}, none = {};

        g_assert_true(flip(notifications, "web", ROW_UP, ROW_DOWN, USEC_PER_SEC, &down));
        g_assert_cmpstr(down.title, ==, "web is DOWN");
        g_assert_cmpstr(down.body, ==, "\xe2\x80\xb9i\xe2\x80\xbarefused\xe2\x80\xb9/i\xe2\x80\xba");
        g_assert_true(down.urgent);
        g_assert_true(flip(notifications, "web", ROW_DOWN, ROW_UP, 2 * USEC_PER_SEC, &up));
        g_assert_cmpstr(up.title, ==, "web is up again");
        g_assert_cmpstr(up.id, ==, down.id);
        g_assert_false(up.urgent);

        g_assert_false(flip(notifications, "new", ROW_UNKNOWN, ROW_UP, 3 * USEC_PER_SEC, &none));
        g_assert_false(flip(notifications, "web", ROW_UP, ROW_UNKNOWN, 3 * USEC_PER_SEC, &none));
        g_assert_false(flip(notifications, "web", ROW_DOWN, ROW_DOWN, 3 * USEC_PER_SEC, &none));
        g_assert_true(notifications_deadline(notifications) == USEC_INFINITY);
        g_assert_true(flip(notifications, "new", ROW_UNKNOWN, ROW_DOWN, 3 * USEC_PER_SEC, &none));
}

static void test_many(void) {
        _cleanup_(notifications_freep) Notifications *notifications = notifications_new();
        usec_t now_usec = USEC_PER_HOUR;
        _notification_ summary_timer = {}, later = {}, single = {};

        for (unsigned i = 0; i < NOTIFICATIONS_AT_ONCE; i++) {
                _notification_ one = {};

                g_assert_true(flip(notifications, "x", ROW_UP, ROW_DOWN, now_usec, &one));
        }
        for (unsigned i = 0; i < 100; i++)
                g_assert_false(flip(notifications, "x", ROW_UP, ROW_DOWN, now_usec, &single));
        g_assert_false(notifications_due(notifications, now_usec, &summary_timer));
        g_assert_cmpuint(notifications_deadline(notifications), ==, now_usec + NOTIFICATIONS_SUMMARY_USEC);
        now_usec = notifications_deadline(notifications);
        g_assert_true(notifications_due(notifications, now_usec, &summary_timer));
        g_assert_cmpstr(summary_timer.body, ==, "100 more went DOWN, 0 more came up again");
        g_assert_false(notifications_due(notifications, now_usec, &later));

        /* it goes on counting as long as it lasts */
        now_usec += NOTIFICATIONS_WINDOW_USEC - 2 * USEC_PER_SEC;
        g_assert_false(flip(notifications, "x", ROW_DOWN, ROW_UP, now_usec, &single));
        g_assert_true(notifications_due(notifications, now_usec + NOTIFICATIONS_SUMMARY_USEC, &later));
        g_assert_cmpstr(later.body, ==, "100 more went DOWN, 1 more came up again");
        g_assert_cmpstr(later.id, ==, summary_timer.id);

        /* a count that nobody has been told yet is not forgotten, however late it is told */
        g_assert_false(flip(notifications, "x", ROW_DOWN, ROW_UP, now_usec, &single));
        now_usec += 2 * NOTIFICATIONS_WINDOW_USEC;
        g_assert_false(flip(notifications, "x", ROW_DOWN, ROW_UP, now_usec, &single));
        notification_done(&later);
        g_assert_true(notifications_due(notifications, now_usec, &later));
        g_assert_cmpstr(later.body, ==, "100 more went DOWN, 3 more came up again");

        /* and then every one is told again */
        now_usec += NOTIFICATIONS_WINDOW_USEC;
        g_assert_true(flip(notifications, "x", ROW_UP, ROW_DOWN, now_usec, &single));
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/notifications/single", test_single);
        g_test_add_func("/notifications/many", test_many);
        return g_test_run();
}
