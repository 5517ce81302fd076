/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/systemd.h"

#include <assert.h>
#include <glib.h>

#include "base/names.h"
#include "base/usec.h"

#define CALL_USEC (5 * USEC_PER_SEC)
#define PROPERTIES "org.freedesktop.DBus.Properties"

struct Systemd {
        sd_event *event;
        const SystemdCallbacks *callbacks;
        void *userdata;
        sd_bus *bus;
        sd_bus_slot *call;
        systemd_reply_t reply;
};

/* The bus checks the sender only for broadcasts. Any user can address a signal to this connection. */
static bool is_forged(sd_bus_message *m) {
        return sd_bus_message_get_destination(m);
}

static int subscribe(sd_bus *bus) {
        return sd_bus_call_method_async(bus, NULL, SYSTEMD_NAME, SYSTEMD_PATH, SYSTEMD_INTERFACE,
                        "Subscribe", NULL, NULL, "");
}

static int on_changed(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        Systemd *s = userdata;
        g_autofree char *unit = NULL;

        if (!is_forged(m) && sd_bus_path_decode(sd_bus_message_get_path(m), SYSTEMD_PATH_UNIT, &unit) > 0 &&
                        sd_bus_message_skip(m, "s") >= 0)
                s->callbacks->changed(s->userdata, unit, m);
        return 0;
}

static int on_reloaded(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        Systemd *s = userdata;

        if (!is_forged(m)) {
                (void) subscribe(s->bus);
                s->callbacks->outdated(s->userdata);
        }
        return 0;
}

/* A pending call has already failed. */
static int on_disconnected(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        Systemd *s = userdata;

        s->bus = sd_bus_close_unref(s->bus);
        s->callbacks->outdated(s->userdata);
        return 0;
}

static int connect_to_bus(Systemd *s) {
        static const struct {
                const char *rule;
                sd_bus_message_handler_t handler;
        } matches[] = {
                { "type='signal',sender='" SYSTEMD_NAME "',member='PropertiesChanged',"
                  "path_namespace='" SYSTEMD_PATH_UNIT "'",
                                on_changed },
                { "type='signal',sender='" SYSTEMD_NAME "',member='Reloading'", on_reloaded },
                { "type='signal',sender='" BUS_NAME_DRIVER "',member='NameOwnerChanged',"
                  "arg0='" SYSTEMD_NAME "'",
                                on_reloaded },
                { "type='signal',interface='org.freedesktop.DBus.Local',member='Disconnected'",
                                on_disconnected },
        };
        _cleanup_(sd_bus_close_unrefp) sd_bus *bus = NULL;
        int r;

        r = sd_bus_open_system_with_description(&bus, "systemd"); /* does not block */
        if (r >= 0)
                r = sd_bus_attach_event(bus, s->event, SD_EVENT_PRIORITY_NORMAL);
        for (size_t i = 0; r >= 0 && i < G_N_ELEMENTS(matches); i++)
                r = sd_bus_add_match_async(bus, NULL, matches[i].rule, matches[i].handler, NULL, s);
        if (r >= 0)
                r = subscribe(bus);
        if (r < 0)
                return r;

        (void) sd_bus_set_close_on_exit(bus, false); /* it would wait for a bus that hangs */
        (void) sd_bus_set_method_call_timeout(bus, CALL_USEC);
        s->bus = TAKE_PTR(bus);
        return 0;
}

Systemd *systemd_new(sd_event *event, const SystemdCallbacks *callbacks, void *userdata) {
        Systemd *s = g_new(Systemd, 1);

        *s = (Systemd){ .event = event, .callbacks = callbacks, .userdata = userdata };
        return s;
}

Systemd *systemd_free(Systemd *s) {
        if (!s)
                return NULL;

        (void) sd_bus_slot_unref(s->call);
        (void) sd_bus_close_unref(s->bus);
        g_free(s);
        return NULL;
}

static int on_reply(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        Systemd *s = userdata;

        s->call = sd_bus_slot_unref(s->call);
        s->reply(s->userdata, m, sd_bus_message_get_error(m));
        return 0;
}

int systemd_call(Systemd *s, const char *unit, const char *member, systemd_reply_t reply, const char *types,
                ...) {
        g_autofree char *path = NULL;
        va_list ap;
        int r;

        assert(!s->call);

        r = s->bus ? 0 : connect_to_bus(s);
        if (r >= 0 && unit)
                r = sd_bus_path_encode(SYSTEMD_PATH_UNIT, unit, &path);
        if (r < 0)
                return r;

        s->reply = reply;
        va_start(ap, types);
        r = sd_bus_call_method_asyncv(s->bus, &s->call, SYSTEMD_NAME, path ?: SYSTEMD_PATH,
                        unit || g_str_equal(member, "Get") ? PROPERTIES : SYSTEMD_INTERFACE, member,
                        on_reply, s, types, ap);
        va_end(ap);
        return r;
}

bool systemd_is_busy(const Systemd *s) {
        return s->call;
}
