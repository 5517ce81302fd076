/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "applet/unit.h"

#include <stdbool.h>

#include <gio/gio.h>
#include <systemd/sd-daemon.h>

#include "base/names.h"
#include "base/usec.h"

#define SYSTEMD "org.freedesktop.systemd1"
#define TIMEOUT_MSEC 25000

static GVariant *call(GDBusConnection *bus, const char *name, const char *path, const char *interface,
                const char *member, GVariant *arguments) {
        return g_dbus_connection_call_sync(bus, name, path, interface, member, arguments,
                        /* reply_type= */ NULL, G_DBUS_CALL_FLAGS_NO_AUTO_START, TIMEOUT_MSEC,
                        /* cancellable= */ NULL, /* error= */ NULL);
}

/* Of the user's service manager. NULL: there is none. */
static char **read_environment(GDBusConnection *bus) {
        g_autoptr(GVariant) reply =
                        call(bus, SYSTEMD, "/org/freedesktop/systemd1", "org.freedesktop.DBus.Properties",
                                        "Get", g_variant_new("(ss)", SYSTEMD ".Manager", "Environment"));
        g_autoptr(GVariant) value = NULL;

        if (!reply || !g_variant_is_of_type(reply, G_VARIANT_TYPE("(v)")))
                return NULL;
        g_variant_get(reply, "(v)", &value);
        return g_variant_is_of_type(value, G_VARIANT_TYPE_STRING_ARRAY) ? g_variant_dup_strv(value, NULL)
                                                                        : NULL;
}

static bool is_same_session(char **environment) {
        static const char *const names[] = { "DISPLAY", "WAYLAND_DISPLAY", "SSH_AUTH_SOCK",
                "XDG_CONFIG_HOME" };

        for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
                const char *ours = g_getenv(names[i]);

                if (ours && g_strcmp0(ours, g_environ_getenv(environment, names[i])) != 0)
                        return false;
        }
        return !g_environ_getenv(environment, ENV_SOCKET);
}

void unit_start(void) {
        g_autoptr(GDBusConnection) bus = g_bus_get_sync(G_BUS_TYPE_SESSION, NULL, NULL);
        g_auto(GStrv) environment = bus ? read_environment(bus) : NULL;
        GVariant *reply;

        if (!environment || !is_same_session(environment))
                return;
        reply = call(bus, BUS_NAME_DRIVER, BUS_PATH_DRIVER, BUS_NAME_DRIVER, "StartServiceByName",
                        g_variant_new("(su)", APPLET_ID, 0));
        g_clear_pointer(&reply, g_variant_unref);
}

static gboolean on_watchdog(void *userdata) {
        (void) sd_notify(/* unset_environment= */ 0, "WATCHDOG=1");
        return G_SOURCE_CONTINUE;
}

void unit_feed_watchdog(void) {
        uint64_t usec;

        if (sd_watchdog_enabled(/* unset_environment= */ 0, &usec) > 0)
                (void) g_timeout_add((unsigned) (usec / 4 / USEC_PER_MSEC), on_watchdog, NULL);
}
