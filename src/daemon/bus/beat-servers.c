/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/beat-servers.h"

#include <assert.h>

#include "base/list.h"
#include "base/names.h"
#include "bus/internal.h"

#define SERVERS_MAX 16
#define RECONNECT_USEC (6 * USEC_PER_SEC) /* a running quptime-http finds a new daemon in this time */
#define ASK_EVERY_USEC USEC_PER_MINUTE    /* systemd sends signals only while some client has subscribed */

typedef struct BeatServer {
        BeatServers *servers;
        const Connection *connection;
        sd_bus_slot *gone; /* NULL on a private connection */
} BeatServer;

struct BeatServers {
        Bus *bus;
        GPtrArray *list; /* of BeatServer */
        sd_event_source *timer;
        sd_bus_slot *changed, *call;
        bool socket_may_listen;
        bool has_waited; /* RECONNECT_USEC */
};

static void server_free(void *p) {
        (void) sd_bus_slot_unref(((BeatServer *) p)->gone);
        g_free(p);
}

bool beat_servers_take_beats(const BeatServers *servers) {
        return servers && (servers->list->len > 0 || servers->socket_may_listen);
}

static void tell_manager(const BeatServers *servers) {
        const bool takes = beat_servers_take_beats(servers);

        if (takes || servers->has_waited)
                manager_set_takes_beats(servers->bus->manager, takes);
}

/* ---- clients ---- */

static int on_gone(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        BeatServers *servers = ((BeatServer *) userdata)->servers;

        (void) g_ptr_array_remove(servers->list, userdata);
        tell_manager(servers);
        return 0;
}

int serve_beats(const Request *request, sd_bus_error *reterr) {
        BeatServers *servers = request->connection->bus->beat_servers;
        BeatServer *server;

        if (servers->list->len >= SERVERS_MAX)
                return sd_bus_error_set(
                                reterr, SD_BUS_ERROR_LIMITS_EXCEEDED, "Too many clients serve beats.");
        server = g_new(BeatServer, 1);
        *server = (BeatServer){ servers, request->connection };
        g_ptr_array_add(servers->list, server);
        (void) connection_watch_name(request->connection, sd_bus_message_get_sender(request->message),
                        on_gone, server, &server->gone);
        tell_manager(servers);
        return sd_bus_reply_method_return(request->message, NULL);
}

void beat_servers_forget(BeatServers *servers, const Connection *connection) {
        for (unsigned i = servers->list->len; i-- > 0;)
                if (((const BeatServer *) servers->list->pdata[i])->connection == connection)
                        (void) g_ptr_array_remove_index(servers->list, i);
        tell_manager(servers);
}

/* ---- systemd ---- */

static bool may_list_unit(sd_bus_message *reply) {
        const sd_bus_error *error = sd_bus_message_get_error(reply);

        if (error)
                return !sd_bus_error_has_names(
                                error, SD_BUS_ERROR_SERVICE_UNKNOWN, SD_BUS_ERROR_NAME_HAS_NO_OWNER);
        return sd_bus_message_enter_container(reply, 'a', NULL) < 0 ||
               sd_bus_message_at_end(reply, /* complete= */ false) <= 0;
}

static int on_listed(sd_bus_message *reply, void *userdata, sd_bus_error *reterr) {
        BeatServers *servers = userdata;

        servers->call = sd_bus_slot_unref(servers->call);
        servers->socket_may_listen = may_list_unit(reply);
        tell_manager(servers);
        return 0;
}

/* Unlike a read of its properties, this does not load the unit. */
static void ask_systemd(BeatServers *servers) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *m = NULL;
        sd_bus *system = servers->bus->system;
        int r;

        servers->call = sd_bus_slot_unref(servers->call);
        if (!system) { /* then quptime-http could not reach this daemon either */
                servers->socket_may_listen = false;
                return;
        }
        r = sd_bus_message_new_method_call(
                        system, &m, SYSTEMD_NAME, SYSTEMD_PATH, SYSTEMD_INTERFACE, "ListUnitsByPatterns");
        if (r >= 0)
                r = sd_bus_message_set_auto_start(m, /* b= */ 0);
        if (r >= 0)
                r = sd_bus_message_append(m, "asas", 1, "active", 1, PUBLIC_SOCKET_UNIT);
        if (r >= 0)
                r = sd_bus_call_async(system, &servers->call, m, on_listed, servers, /* usec= */ 0);
        servers->socket_may_listen |= r < 0;
}

static int on_changed(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        ask_systemd(userdata);
        return 0;
}

void beat_servers_follow_system(BeatServers *servers) {
        g_autofree char *path = NULL;

        servers->changed = sd_bus_slot_unref(servers->changed);
        if (servers->bus->system && sd_bus_path_encode(SYSTEMD_PATH_UNIT, PUBLIC_SOCKET_UNIT, &path) >= 0)
                (void) sd_bus_match_signal_async(servers->bus->system, &servers->changed, SYSTEMD_NAME, path,
                                "org.freedesktop.DBus.Properties", "PropertiesChanged", on_changed,
                                connection_ignore_match_result, servers);
        ask_systemd(servers);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        BeatServers *servers = userdata;

        servers->socket_may_listen |= servers->call != NULL; /* systemd has not answered yet */
        servers->has_waited = true;
        ask_systemd(servers);
        tell_manager(servers);
        (void) sd_event_source_set_time_relative(source, ASK_EVERY_USEC);
        return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

/* ---- lifecycle ---- */

BeatServers *beat_servers_new(Bus *bus) {
        BeatServers *servers = g_new0(BeatServers, 1);

        assert(bus->event);

        servers->bus = bus;
        servers->list = g_ptr_array_new_with_free_func(server_free);
        (void) sd_event_add_time_relative(bus->event, &servers->timer, CLOCK_MONOTONIC, RECONNECT_USEC,
                        /* accuracy= */ 0, on_timer, servers);
        return servers;
}

BeatServers *beat_servers_free(BeatServers *servers) {
        if (!servers)
                return NULL;

        g_ptr_array_unref(servers->list);
        (void) sd_event_source_disable_unref(servers->timer);
        (void) sd_bus_slot_unref(servers->changed);
        (void) sd_bus_slot_unref(servers->call);
        g_free(servers);
        return NULL;
}
