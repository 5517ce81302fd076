/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/application.h"

#include <gtk/gtk.h>

#include "applet/appearance.h"
#include "applet/board.h"
#include "applet/feed.h"
#include "applet/notifications.h"
#include "applet/window.h"
#include "base/cleanup.h"
#include "base/names.h"

typedef struct Applet {
        GtkApplication *application;
        Board *board;
        Feed *feed;
        Notifications *notifications;
        Window *window; /* NULL: not opened yet */
        GCancellable *cancellable;
        unsigned summary_timer;
        ClientWay way;
        char *address;
        bool held;

        gboolean opt_session, opt_system, opt_background, opt_quit, opt_version;
        char *opt_address;
        char *opt_dump; /* for tests: file that receives the content of the window */
} Applet;

/* ---- notifications ---- */

static void send_notification(Applet *applet, Notification *notification) {
        g_autoptr(GNotification) popup = g_notification_new(notification->title);
        g_autoptr(GIcon) icon = g_themed_icon_new(APPLET_ID);

        if (*notification->body)
                g_notification_set_body(popup, notification->body);
        g_notification_set_icon(popup, icon);
        g_notification_set_priority(popup, notification->urgent ? G_NOTIFICATION_PRIORITY_URGENT
                                                                : G_NOTIFICATION_PRIORITY_NORMAL);
        g_notification_set_default_action(popup, "app.show");
        g_application_send_notification(G_APPLICATION(applet->application), notification->id, popup);
        notification_done(notification);
}

static gboolean on_summary_timer(void *userdata) {
        Applet *applet = userdata;
        Notification notification;

        if (!notifications_due(applet->notifications, (usec_t) g_get_monotonic_time(), &notification))
                return G_SOURCE_CONTINUE;
        applet->summary_timer = 0;
        send_notification(applet, &notification);
        return G_SOURCE_REMOVE;
}

static void on_transition(void *userdata, const char *check_id, const char *name, RowState from, RowState to,
                const char *detail) {
        Applet *applet = userdata;
        usec_t now_usec = (usec_t) g_get_monotonic_time();
        Notification notification;

        if (board_holds_back(applet->board, check_id, to))
                return;
        if (notifications_take(applet->notifications, check_id, name, from, to, detail, now_usec,
                            &notification))
                send_notification(applet, &notification);
        else if (applet->summary_timer == 0 &&
                        notifications_deadline(applet->notifications) != USEC_INFINITY)
                applet->summary_timer = g_timeout_add(
                                NOTIFICATIONS_SUMMARY_USEC / USEC_PER_MSEC / 4, on_summary_timer, applet);
}

/* ---- observers ---- */

static void on_missed(void *userdata, const Row *row, RowState from) {
        on_transition(userdata, row->id, row->name, from, row->state, row->detail);
}

static void on_reordered(void *userdata) {
        Applet *applet = userdata;

        if (applet->window)
                window_reordered(applet->window);
}

static void on_summarized(void *userdata) {
        Applet *applet = userdata;

        if (applet->window)
                window_summarized(applet->window);
}

static void on_status(void *userdata) {
        Applet *applet = userdata;

        if (applet->window)
                window_set_problem(applet->window, feed_problem(applet->feed));
}

static void on_visible(void *userdata, bool visible) {
        Applet *applet = userdata;

        feed_set_live(applet->feed, visible);
}

static void on_shown(void *userdata) {
        Applet *applet = userdata;
        g_autofree char *text = NULL;
        g_autoptr(GError) error = NULL;

        if (!applet->opt_dump)
                return;
        text = window_describe(applet->window);
        if (!g_file_set_contents(applet->opt_dump, text, -1, &error))
                g_printerr("quptime-applet: %s\n", error->message);
}

static void on_closed(void *userdata) {
        Applet *applet = userdata;

        if (!applet->held)
                g_application_quit(G_APPLICATION(applet->application));
}

static const BoardObserver board_observer = {
        .reordered = on_reordered,
        .summarized = on_summarized,
        .missed = on_missed,
};
static const FeedObserver feed_observer = { .status = on_status, .transition = on_transition };
static const WindowObserver window_observer = {
        .visible = on_visible, .shown = on_shown, .closed = on_closed
};

/* ---- options ---- */

static bool choose_way(Applet *applet) {
        const char *socket = g_getenv(ENV_SOCKET);

        if (applet->opt_session + applet->opt_system + (applet->opt_address != NULL) > 1) {
                g_printerr("quptime-applet: Use only one of --system, --session and --address.\n");
                return false;
        }
        if (applet->opt_address) {
                applet->way = CLIENT_ADDRESS;
                applet->address = g_strdup(applet->opt_address);
        } else if (applet->opt_session)
                applet->way = CLIENT_USER;
        else if (socket && *socket && !applet->opt_system) {
                applet->way = CLIENT_ADDRESS;
                applet->address = g_strdup(socket);
        } else
                applet->way = CLIENT_SYSTEM;
        return true;
}

/* A running instance cannot switch daemons, so connection options are rejected instead of ignored. */
static int choose_instance(Applet *applet) {
        GApplication *application = G_APPLICATION(applet->application);
        g_autoptr(GError) error = NULL;

        if (!g_application_register(application, NULL, &error)) {
                g_printerr("quptime-applet: %s\n", error->message);
                return 1;
        }
        if (!g_application_get_is_remote(application))
                return applet->opt_quit ? 0 : -1;
        if (applet->opt_quit)
                g_action_group_activate_action(G_ACTION_GROUP(application), "quit", NULL);
        if (applet->opt_quit || applet->opt_background)
                return 0;
        if (applet->opt_session || applet->opt_system || applet->opt_address) {
                g_printerr("quptime-applet: Cannot connect to another daemon: the applet is already "
                           "running. Run \"quptime-applet --quit\" first.\n");
                return 1;
        }
        return -1; /* activates the running instance */
}

static int on_options(GApplication *application, GVariantDict *options, Applet *applet) {
        if (applet->opt_version) {
                g_print("quptime-applet %s\n", QUPTIME_VERSION);
                return 0;
        }
        if (!choose_way(applet))
                return 2;
        return choose_instance(applet);
}

static void add_options(Applet *applet) {
        const GOptionEntry entries[] = {
                { "system", 0, 0, G_OPTION_ARG_NONE, &applet->opt_system,
                                "Connect to the daemon on the system bus", NULL },
                { "session", 0, 0, G_OPTION_ARG_NONE, &applet->opt_session,
                                "Connect to the daemon on the session bus", NULL },
                { "address", 0, 0, G_OPTION_ARG_STRING, &applet->opt_address,
                                "Connect to a socket path or a D-Bus address", "ADDRESS" },
                { "background", 0, 0, G_OPTION_ARG_NONE, &applet->opt_background,
                                "Start without a window and keep running when it is closed", NULL },
                { "quit", 0, 0, G_OPTION_ARG_NONE, &applet->opt_quit, "Stop the running instance", NULL },
                { "version", 0, 0, G_OPTION_ARG_NONE, &applet->opt_version, "Show the version", NULL },
                { "dump", 0, G_OPTION_FLAG_HIDDEN, G_OPTION_ARG_FILENAME, &applet->opt_dump, "", "FILE" },
                {},
        };

        g_application_add_main_option_entries(G_APPLICATION(applet->application), entries);
        g_application_set_option_context_summary(G_APPLICATION(applet->application),
                        "Show the checks of a quptime cluster and send desktop notifications.");
}

/* ---- actions ---- */

static void on_quit(GSimpleAction *action, GVariant *argument, void *userdata) {
        Applet *applet = userdata;

        g_application_quit(G_APPLICATION(applet->application));
}

static void on_refresh(GSimpleAction *action, GVariant *argument, void *userdata) {
        Applet *applet = userdata;

        feed_refresh(applet->feed);
}

static void on_show(GSimpleAction *action, GVariant *argument, void *userdata) {
        Applet *applet = userdata;

        g_application_activate(G_APPLICATION(applet->application));
}

static void add_actions(Applet *applet) {
        static const GActionEntry actions[] = {
                { .name = "quit", .activate = on_quit },
                { .name = "refresh", .activate = on_refresh },
                { .name = "show", .activate = on_show },
        };

        g_action_map_add_action_entries(
                        G_ACTION_MAP(applet->application), actions, G_N_ELEMENTS(actions), applet);
        gtk_application_set_accels_for_action(
                        applet->application, "app.quit", (const char *[]){ "<Control>q", NULL });
        gtk_application_set_accels_for_action(
                        applet->application, "app.refresh", (const char *[]){ "F5", "<Control>r", NULL });
        gtk_application_set_accels_for_action(
                        applet->application, "window.close", (const char *[]){ "<Control>w", NULL });
}

/* ---- lifecycle ---- */

static void on_startup(GApplication *application, Applet *applet) {
        GDBusConnection *bus = g_application_get_dbus_connection(application);

        applet->cancellable = g_cancellable_new();
        applet->board = board_new(&board_observer, applet);
        applet->feed = feed_new(applet->board, applet->way, applet->address, &feed_observer, applet);
        applet->notifications = notifications_new();
        add_actions(applet);
        if (bus)
                appearance_follow(bus, applet->cancellable);
        gtk_window_set_default_icon_name(APPLET_ID);
}

static void on_activate(GApplication *application, Applet *applet) {
        if (applet->opt_background && !applet->held) {
                applet->held = true;
                g_application_hold(application);
                return;
        }
        if (!applet->window) {
                applet->window = window_new(applet->application, applet->board, &window_observer, applet);
                window_set_problem(applet->window, feed_problem(applet->feed));
        }
        window_present(applet->window);
}

static void on_shutdown(GApplication *application, Applet *applet) {
        if (applet->summary_timer != 0)
                g_source_remove(applet->summary_timer);
        if (applet->cancellable)
                g_cancellable_cancel(applet->cancellable);
        g_clear_object(&applet->cancellable);
        applet->feed = feed_free(applet->feed);
        applet->window = window_free(applet->window);
        applet->board = board_free(applet->board);
        applet->notifications = notifications_free(applet->notifications);
}

int applet_run(int argc, char *argv[]) {
        Applet applet = {};
        int status;

        applet.application = gtk_application_new(APPLET_ID, G_APPLICATION_DEFAULT_FLAGS);
        add_options(&applet);
        g_signal_connect(applet.application, "handle-local-options", G_CALLBACK(on_options), &applet);
        /* Widgets need a display, so start after GTK and shut down before GTK. */
        g_signal_connect_after(applet.application, "startup", G_CALLBACK(on_startup), &applet);
        g_signal_connect(applet.application, "activate", G_CALLBACK(on_activate), &applet);
        g_signal_connect(applet.application, "shutdown", G_CALLBACK(on_shutdown), &applet);
        status = g_application_run(G_APPLICATION(applet.application), argc, argv);
        g_object_unref(applet.application);
        g_free(applet.address);
        g_free(applet.opt_address);
        g_free(applet.opt_dump);
        return status;
}
