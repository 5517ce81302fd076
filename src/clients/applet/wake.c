/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/wake.h"

#include <gio/gio.h>

#define LOGIND "org.freedesktop.login1"

struct Wake {
        wake_t woken;
        void *userdata;
        GDBusConnection *bus; /* NULL: there is no system bus */
        unsigned subscription;
};

static void on_sleep(GDBusConnection *bus, const char *sender, const char *path, const char *interface,
                const char *member, GVariant *arguments, void *userdata) {
        const Wake *wake = userdata;
        gboolean begins = TRUE;

        if (g_variant_is_of_type(arguments, G_VARIANT_TYPE("(b)")))
                g_variant_get(arguments, "(b)", &begins);
        if (!begins)
                wake->woken(wake->userdata, /* has_slept= */ true);
}

static void on_network(GNetworkMonitor *monitor, gboolean is_available, const Wake *wake) {
        wake->woken(wake->userdata, /* has_slept= */ false);
}

static void on_connectivity(GNetworkMonitor *monitor, GParamSpec *property, const Wake *wake) {
        wake->woken(wake->userdata, /* has_slept= */ false);
}

Network wake_network(void) {
        GNetworkMonitor *monitor = g_network_monitor_get_default();

        if (g_network_monitor_get_connectivity(monitor) == G_NETWORK_CONNECTIVITY_PORTAL)
                return NETWORK_PORTAL;
        return g_network_monitor_get_network_available(monitor) ? NETWORK_ONLINE : NETWORK_NO_ROUTE;
}

Wake *wake_new(wake_t woken, void *userdata) {
        Wake *wake = g_new(Wake, 1);

        *wake = (Wake){ woken, userdata, g_bus_get_sync(G_BUS_TYPE_SYSTEM, NULL, NULL) };
        if (wake->bus) {
                g_dbus_connection_set_exit_on_close(wake->bus, FALSE);
                wake->subscription = g_dbus_connection_signal_subscribe(wake->bus, LOGIND, LOGIND ".Manager",
                                "PrepareForSleep", "/org/freedesktop/login1", /* arg0= */ NULL,
                                G_DBUS_SIGNAL_FLAGS_NONE, on_sleep, wake, NULL);
        }
        g_signal_connect(g_network_monitor_get_default(), "network-changed", G_CALLBACK(on_network), wake);
        g_signal_connect(g_network_monitor_get_default(), "notify::connectivity",
                        G_CALLBACK(on_connectivity), wake);
        return wake;
}

Wake *wake_free(Wake *wake) {
        if (!wake)
                return NULL;

        (void) g_signal_handlers_disconnect_by_data(g_network_monitor_get_default(), wake);
        if (wake->bus) {
                g_dbus_connection_signal_unsubscribe(wake->bus, wake->subscription);
                g_object_unref(wake->bus);
        }
        g_free(wake);
        return NULL;
}
