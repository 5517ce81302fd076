/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/application.h"

#include <signal.h>

#include <glib-unix.h>

#include "applet/dialogs.h"
#include "applet/hosts.h"
#include "applet/notifications.h"
#include "applet/options.h"
#include "applet/panel.h"
#include "applet/requests.h"
#include "applet/settings.h"
#include "applet/text.h"
#include "applet/unit.h"
#include "applet/wake.h"
#include "applet/window.h"
#include "base/names.h"
#include "display/incident.h"

#define ID_FAILED "failed"   /* the notification of a request */
#define ID_REST "rest"       /* what an acknowledgement has left out */
#define ID_WARNING "warning" /* what else it has changed */

typedef struct Applet {
        GApplication *application;
        Options options;
        Board *board;
        Feed *feed;
        char *hosts;        /* of the feed; NULL: it uses no ssh */
        bool is_remembered; /* a start without options would reach the same daemon */
        bool is_unchosen;   /* see feed_set_unchosen() */
        Notifications *notifications;
        unsigned timer;           /* for the notifications */
        Panel *panel;             /* NULL: there is no session bus */
        char **acknowledged_part; /* the IDs of checks that caused ID_REST; NULL: it is not shown */
        Wake *wake;
        Window *window; /* NULL: it is closed */
} Applet;

/* ---- notifications ---- */

static void on_notify(void *userdata, const Notification *notification) {
        static const GNotificationPriority priorities[] = {
                [URGENCY_QUIET] = G_NOTIFICATION_PRIORITY_LOW,
                [URGENCY_NORMAL] = G_NOTIFICATION_PRIORITY_NORMAL,
                [URGENCY_URGENT] = G_NOTIFICATION_PRIORITY_URGENT,
        };
        g_autoptr(GNotification) popup = g_notification_new(notification->title);
        g_autoptr(GIcon) icon = g_themed_icon_new(APPLET_ID);
        const Applet *applet = userdata;

        if (*notification->body)
                g_notification_set_body(popup, notification->body);
        g_notification_set_icon(popup, icon);
        g_notification_set_priority(popup, priorities[notification->urgency]);
        if (notification->check_id)
                g_notification_set_default_action_and_target(
                                popup, "app.details", "s", notification->check_id);
        else
                g_notification_set_default_action(popup, "app.show");
        if (notification->acknowledge)
                g_notification_add_button_with_target(
                                popup, "Acknowledge", "app.acknowledge", "^as", notification->acknowledge);
        g_application_send_notification(applet->application, notification->id, popup);
}

static void on_withdraw(void *userdata, const char *id) {
        const Applet *applet = userdata;

        g_application_withdraw_notification(applet->application, id);
}

static void forget_rest(Applet *applet) {
        on_withdraw(applet, ID_REST);
        g_clear_pointer(&applet->acknowledged_part, g_strfreev);
}

static gboolean update_notifications(void *userdata) {
        Applet *applet = userdata;
        const usec_t now_usec = (usec_t) g_get_monotonic_time();
        const usec_t next_usec = notifications_update(applet->notifications, applet->board, now_usec);
        g_autofree char *rest = cards_left_out_text(applet->board->cards, applet->acknowledged_part);

        if (applet->acknowledged_part && !rest)
                forget_rest(applet);
        g_clear_handle_id(&applet->timer, g_source_remove);
        if (next_usec != USEC_INFINITY)
                applet->timer = g_timeout_add((unsigned) ((next_usec - now_usec) / USEC_PER_MSEC) + 1,
                                update_notifications, applet);
        return G_SOURCE_REMOVE;
}

/* ---- the window ---- */

static void on_shown(void *userdata) {
        const Applet *applet = userdata;
        g_autofree char *text = applet->options.dump ? window_describe(applet->window) : NULL;
        g_autoptr(GError) error = NULL;

        if (text && !g_file_set_contents_full(applet->options.dump, text, -1, G_FILE_SET_CONTENTS_CONSISTENT,
                                    0600, &error))
                g_printerr("quptime-applet: %s\n", error->message);
}

static void on_closed(void *userdata) {
        Applet *applet = userdata;

        applet->window = window_free(applet->window);
        feed_set_live(applet->feed, false);
}

static void update_window(void *userdata) {
        const Applet *applet = userdata;

        if (applet->window)
                window_update(applet->window, !applet->panel || panel_is_missing(applet->panel),
                                applet->is_remembered);
}

static GtkWindow *present_window(Applet *applet) {
        static const WindowObserver observer = { .shown = on_shown, .closed = on_closed };

        if (!applet->window) {
                applet->window = window_new(
                                GTK_APPLICATION(applet->application), applet->board, &observer, applet);
                update_window(applet);
                feed_set_live(applet->feed, true);
        }
        gtk_window_present(window_widget(applet->window));
        return window_widget(applet->window);
}

/* ---- the daemon ---- */

static void on_updated(void *userdata) {
        Applet *applet = userdata;

        if (applet->is_unchosen && applet->board->is_current) { /* from now on, this daemon is missed */
                applet->is_unchosen = false;
                (void) settings_set_hosts("", /* reterr= */ NULL);
        }
        (void) update_notifications(applet);
        if (applet->panel)
                panel_update(applet->panel);
        update_window(applet);
}

static void on_disconnecting(void *userdata) {
        const Applet *applet = userdata;

        if (applet->window)
                window_show_list(applet->window);
}

static void on_woken(void *userdata, bool has_slept) {
        const Applet *applet = userdata;

        feed_set_network(applet->feed, wake_network());
        if (has_slept || wake_network() != NETWORK_NO_ROUTE)
                feed_wake(applet->feed, has_slept);
}

/* Forgets all about the previous daemon. */
static void follow(Applet *applet, ClientWay way, const char *where) {
        static const FeedObserver observer = { .updated = on_updated, .disconnecting = on_disconnecting };
        static const NotificationSink sink = { .show = on_notify, .withdraw = on_withdraw };
        g_autoptr(GPtrArray) no_checks = g_ptr_array_new();

        (void) feed_free(applet->feed);
        (void) notifications_free(applet->notifications);
        board_update(applet->board, &(DaemonView){ .is_connecting = true, .checks = no_checks });
        applet->notifications = notifications_new(&sink, applet);
        applet->feed = feed_new(applet->board, way, where, &observer, applet);
        feed_set_live(applet->feed, applet->window != NULL);
        feed_set_network(applet->feed, wake_network());
        g_free(applet->hosts);
        applet->hosts = way == CLIENT_HOST ? g_strdup(where) : NULL;
}

static void show_failure(
                Applet *applet, const char *const *check_ids, const char *title, const char *reason) {
        g_autofree char *text = g_strconcat(title, ". ", reason, NULL), *body = shown_notification(reason);
        const bool is_repeated = notifications_repeat(applet->notifications, check_ids, text);

        if (applet->window && gtk_window_is_active(window_widget(applet->window)))
                dialog_show_error(window_widget(applet->window), title, reason);
        else if (!is_repeated)
                on_notify(applet, &(Notification){ ID_FAILED, title, body, URGENCY_NORMAL });
}

static void on_request_done(
                void *userdata, const char *const *check_ids, const char *title, const char *reason) {
        Applet *applet = userdata;

        if (reason) {
                show_failure(applet, check_ids, title, reason);
                return;
        }
        on_withdraw(applet, ID_FAILED);
        if (applet->window)
                window_show_toast(applet->window, title);
}

static void on_last_warnings(void *userdata, const ClientError *error, const Answer *answer) {
        const GPtrArray *warnings = answer ? answer->warnings : NULL;
        g_autoptr(GString) body = g_string_new(NULL);

        FOREACH (const DocumentWarning, warning, warnings) {
                g_autofree char *fact = shown_notification(warning->fact);

                *fact = g_ascii_toupper(*fact);
                g_string_append_printf(body, "%s%s.", body->len > 0 ? " " : "", fact);
        }
        if (body->len > 0)
                on_notify(userdata, &(Notification){ ID_WARNING, "Acknowledged, with a warning", body->str,
                                                    URGENCY_NORMAL });
}

static void on_acknowledged(
                void *userdata, const char *const *check_ids, const char *title, const char *reason) {
        Applet *applet = userdata;
        g_autofree char *left_out = cards_left_out_text(applet->board->cards, (char *const *) check_ids);
        g_autofree char *body = shown_notification(left_out);

        on_request_done(applet, check_ids, title, reason);
        if (!reason && feed_client(applet->feed))
                client_ask(feed_client(applet->feed), "ListLastWarnings", "{}", on_last_warnings, applet);
        if (reason || !left_out)
                return;
        on_notify(applet, &(Notification){ ID_REST, "The escalation continues", body, URGENCY_NORMAL });
        g_strfreev(applet->acknowledged_part);
        applet->acknowledged_part = g_strdupv((char **) check_ids);
}

/* ---- actions ---- */

static void on_quit(GSimpleAction *action, GVariant *argument, void *userdata) {
        const Applet *applet = userdata;

        g_application_quit(applet->application);
}

static void on_refresh(GSimpleAction *action, GVariant *argument, void *userdata) {
        const Applet *applet = userdata;

        feed_refresh(applet->feed);
}

static void on_show_all(GSimpleAction *action, GVariant *argument, void *userdata) {
        const Applet *applet = userdata;

        feed_read_all_checks(applet->feed);
}

static void on_show(GSimpleAction *action, GVariant *argument, void *userdata) {
        Applet *applet = userdata;

        (void) present_window(applet);
        window_show_list(applet->window);
}

static void on_details(GSimpleAction *action, GVariant *argument, void *userdata) {
        Applet *applet = userdata;
        Row *row = board_find(applet->board, g_variant_get_string(argument, NULL));

        (void) present_window(applet);
        if (row)
                window_show_details(applet->window, row, applet->feed);
}

static void on_acknowledge(GSimpleAction *action, GVariant *argument, void *userdata) {
        g_autofree const char **ids = g_variant_get_strv(argument, NULL);
        Applet *applet = userdata;
        size_t n_down = 0;

        /* A notification may name a check that has recovered since, and the daemon would then refuse all. */
        for (const char **id = ids; *id; id++) {
                const Row *row = board_find(applet->board, *id);

                if (row && row->state == ROW_DOWN)
                        ids[n_down++] = *id;
        }
        if (n_down > 0)
                ids[n_down] = NULL;
        request_acknowledgement(applet->feed, ids, on_acknowledged, applet);
}

static void on_unacknowledge(GSimpleAction *action, GVariant *argument, void *userdata) {
        g_autofree const char **ids = g_variant_get_strv(argument, NULL);
        Applet *applet = userdata;

        request_unacknowledgement(applet->feed, ids, on_request_done, applet);
}

static void on_maintenance(GSimpleAction *action, GVariant *argument, void *userdata) {
        Applet *applet = userdata;

        request_maintenance(applet->feed, g_variant_get_string(argument, NULL), on_request_done, applet);
}

static void on_host(GSimpleAction *action, GVariant *argument, void *userdata) {
        const char *hosts = g_variant_get_string(argument, NULL);
        g_autoptr(GError) error = NULL;
        Applet *applet = userdata;

        if (!hosts_are_valid(hosts))
                return;
        follow(applet, *hosts ? CLIENT_HOST : CLIENT_SYSTEM, hosts);
        applet->is_unchosen = false;
        applet->is_remembered = settings_set_hosts(hosts, &error);
        if (!applet->is_remembered)
                show_failure(applet, (const char *[]){ NULL }, "Cannot remember the hosts", error->message);
}

static void on_preferences(GSimpleAction *action, GVariant *argument, void *userdata) {
        Applet *applet = userdata;

        dialog_show_preferences(present_window(applet), applet->hosts);
}

static void on_about(GSimpleAction *action, GVariant *argument, void *userdata) {
        dialog_show_about(present_window(userdata));
}

static void add_actions(Applet *applet) {
        static const GActionEntry actions[] = {
                { "about", on_about },
                { "acknowledge", on_acknowledge, "as" },
                { "details", on_details, "s" },
                { "host", on_host, "s" },
                { "maintenance", on_maintenance, "s" },
                { "preferences", on_preferences },
                { "quit", on_quit },
                { "refresh", on_refresh },
                { "show", on_show },
                { "show-all", on_show_all },
                { "unacknowledge", on_unacknowledge, "as" },
        };
        static const char *const keys[][4] = {
                { "app.preferences", "<Control>comma" },
                { "app.quit", "<Control>q" },
                { "app.refresh", "F5", "<Control>r" },
                { "win.back", "<Alt>Left" },
                { "win.find", "<Control>f" },
                { "window.close", "<Control>w" },
        };

        g_action_map_add_action_entries(
                        G_ACTION_MAP(applet->application), actions, G_N_ELEMENTS(actions), applet);
        for (size_t i = 0; i < G_N_ELEMENTS(keys); i++)
                gtk_application_set_accels_for_action(
                                GTK_APPLICATION(applet->application), keys[i][0], keys[i] + 1);
}

/* ---- lifecycle ---- */

static gboolean on_terminate(void *userdata) {
        g_application_quit(userdata);
        return G_SOURCE_CONTINUE;
}

static void on_startup(GApplication *application, Applet *applet) {
        GDBusConnection *bus = g_application_get_dbus_connection(application);
        g_autofree char *where = NULL;
        const ClientWay way = options_choose_way(&applet->options, &where);

        gtk_window_set_default_icon_name(APPLET_ID);
        add_actions(applet);
        applet->board = board_new();
        follow(applet, way, where);
        applet->is_remembered = options_use_settings(&applet->options);
        applet->is_unchosen = applet->is_remembered && !where && !settings_starts_at_login();
        if (applet->is_unchosen)
                feed_set_unchosen(applet->feed);
        unit_feed_watchdog();
        applet->wake = wake_new(on_woken, applet);
        if (bus)
                applet->panel = panel_new(
                                bus, G_ACTION_GROUP(application), applet->board, update_window, applet);
        (void) g_unix_signal_add(SIGTERM, on_terminate, application);
        (void) g_unix_signal_add(SIGINT, on_terminate, application);
        g_application_hold(application); /* it runs until the user quits it */
}

static void on_activate(GApplication *application, Applet *applet) {
        if (!applet->options.background)
                (void) present_window(applet);
        applet->options.background = FALSE;
}

static void on_shutdown(GApplication *application, Applet *applet) {
        g_clear_handle_id(&applet->timer, g_source_remove);
        applet->window = window_free(applet->window);
        applet->wake = wake_free(applet->wake);
        applet->panel = panel_free(applet->panel);
        applet->feed = feed_free(applet->feed);
        applet->notifications = notifications_free(applet->notifications);
        applet->board = board_free(applet->board);
        g_clear_pointer(&applet->hosts, g_free);
        forget_rest(applet);
        on_withdraw(applet, ID_FAILED);
}

int applet_run(int argc, char *argv[]) {
        g_autoptr(AdwApplication) application = adw_application_new(APPLET_ID, G_APPLICATION_DEFAULT_FLAGS);
        Applet applet = { .application = G_APPLICATION(application) };
        int status;

        g_set_application_name("quptime");
        options_attach(&applet.options, applet.application);
        /* Widgets need a display, so start after GTK and shut down before GTK. */
        g_signal_connect_after(application, "startup", G_CALLBACK(on_startup), &applet);
        g_signal_connect(application, "activate", G_CALLBACK(on_activate), &applet);
        g_signal_connect(application, "shutdown", G_CALLBACK(on_shutdown), &applet);
        status = g_application_run(applet.application, argc, argv);
        options_done(&applet.options);
        return status;
}
