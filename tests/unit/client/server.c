/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "server.h"

#include <glib.h>
#include <glib/gstdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "api/json.h"
#include "api/methods.h"
#include "base/names.h"
#include "read-json.h"

struct Server {
        sd_event *event;
        server_call_t on_call;
        void *userdata;
        char *folder, *path;
        int fd;
        sd_event_source *source;
        GPtrArray *buses;
};

static void close_bus(void *bus) {
        (void) sd_bus_close_unref(bus);
}

static int on_message(sd_bus_message *message, void *userdata, sd_bus_error *reterr) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *call = call_unwrap(message);
        Server *server = userdata;

        if (!sd_bus_message_is_method_call(call, NULL, NULL))
                return 0;
        if (sd_bus_message_is_method_call(call, "org.freedesktop.DBus.Properties", "Get"))
                return sd_bus_reply_method_return(call, "v", "s", QUPTIME_VERSION);
        server->on_call(server->userdata, call, sd_bus_message_get_member(call));
        return 1;
}

static int on_accept(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Server *server = userdata;
        sd_bus *bus;
        int connection = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);

        g_assert_cmpint(connection, >=, 0);
        g_assert_cmpint(sd_bus_new(&bus), >=, 0);
        g_assert_cmpint(sd_bus_set_fd(bus, connection, connection), >=, 0);
        g_assert_cmpint(sd_bus_set_server(bus, 1,
                                        SD_ID128_MAKE(01, 02, 03, 04, 05, 06, 07, 08, 09, 0a, 0b, 0c, 0d, 0e,
                                                        0f, 10)),
                        >=, 0);
        g_assert_cmpint(sd_bus_start(bus), >=, 0);
        g_assert_cmpint(sd_bus_add_filter(bus, NULL, on_message, server), >=, 0);
        g_assert_cmpint(sd_bus_attach_event(bus, server->event, SD_EVENT_PRIORITY_NORMAL), >=, 0);
        g_ptr_array_add(server->buses, bus);
        return 0;
}

void server_start(Server *server) {
        struct sockaddr_un address = { .sun_family = AF_UNIX };

        g_assert_cmpuint(strlen(server->path), <, sizeof address.sun_path);
        (void) strcpy(address.sun_path, server->path);
        server->fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        g_assert_cmpint(bind(server->fd, (struct sockaddr *) &address, sizeof address), ==, 0);
        g_assert_cmpint(listen(server->fd, 16), ==, 0);
        g_assert_cmpint(sd_event_add_io(server->event, &server->source, server->fd, EPOLLIN, on_accept,
                                        server),
                        >=, 0);
}

void server_stop(Server *server) {
        g_ptr_array_set_size(server->buses, 0);
        server->source = sd_event_source_disable_unref(server->source);
        (void) close(server->fd);
        (void) g_unlink(server->path);
}

Server *server_new(sd_event *event, server_call_t on_call, void *userdata) {
        Server *server = g_new0(Server, 1);

        server->event = event;
        server->on_call = on_call;
        server->userdata = userdata;
        server->folder = g_dir_make_tmp("quptime-client-XXXXXX", NULL);
        g_assert_nonnull(server->folder);
        server->path = g_build_filename(server->folder, "socket", NULL);
        server->buses = g_ptr_array_new_with_free_func(close_bus);
        server_start(server);
        return server;
}

Server *server_free(Server *server) {
        if (!server)
                return NULL;

        server_stop(server);
        g_ptr_array_unref(server->buses);
        (void) g_rmdir(server->folder);
        g_free(server->folder);
        g_free(server->path);
        g_free(server);
        return NULL;
}

const char *server_path(const Server *server) {
        return server->path;
}

void server_answer(sd_bus_message *call, const char *json) {
        const Method *method = method_find(sd_bus_message_get_member(call));
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *reply = NULL;
        g_autofree char *text = NULL;
        int r;

        g_assert_cmpint(sd_bus_message_new_method_return(call, &reply), >=, 0);
        r = method ? reply_append_results(reply, method, json, &text)
                   : message_append_json(reply, "a{sv}", /* object= */ NULL, json, strlen(json));
        g_assert_cmpstr(text, ==, NULL);
        g_assert_cmpint(r, >=, 0);
        g_assert_cmpint(sd_bus_message_send(reply), >=, 0);
}

void server_refuse(sd_bus_message *call, const char *name, const char *text) {
        g_autofree char *full = g_strconcat(BUS_NAME ".Error.", name, NULL);

        g_assert_cmpint(sd_bus_reply_method_errorf(call, full, "%s", text), >=, 0);
}

void server_emit(Server *server, const char *path, const char *interface, const char *member,
                const char *types, ...) {
        for (unsigned i = 0; i < server->buses->len; i++) {
                _cleanup_(sd_bus_message_unrefp) sd_bus_message *signal = NULL;
                va_list ap;

                g_assert_cmpint(sd_bus_message_new_signal(g_ptr_array_index(server->buses, i), &signal, path,
                                                interface, member),
                                >=, 0);
                va_start(ap, types);
                g_assert_cmpint(sd_bus_message_appendv(signal, types, ap), >=, 0);
                va_end(ap);
                g_assert_cmpint(sd_bus_message_send(signal), >=, 0);
        }
}
