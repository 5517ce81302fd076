/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/connection.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "api/paths.h"
#include "base/names.h"
#include "client/service.h"

#define OWNER_TIMEOUT_USEC (5 * USEC_PER_SEC)

static const char *environment(const char *name) {
        const char *value = getenv(name);

        return value && *value ? value : NULL;
}

/* D-Bus Specification, "Server Addresses": these bytes stand for themselves, all others are %xx. */
static bool is_plain(char c) {
        return g_ascii_isalnum(c) || (c && strchr("-_/.\\*", c));
}

char *address_from_text(const char *text) {
        g_autofree char *path = NULL;
        GString *s;

        assert(text);

        if (text[0] != '/' && strchr(text, ':'))
                return g_strdup(text);

        path = g_canonicalize_filename(text, /* relative_to= */ NULL);
        s = g_string_new("unix:path=");
        for (const char *p = path; *p; p++)
                if (is_plain(*p))
                        g_string_append_c(s, *p);
                else
                        g_string_append_printf(s, "%%%02x", (unsigned char) *p);
        return g_string_free(s, /* free_segment= */ FALSE);
}

/* A socket where the daemon itself answers: no Hello, no names, as systemctl talks to PID 1. With a broker's
 * address is_bus is set. */
static int open_address(const char *address, bool is_bus, sd_bus **ret) {
        _cleanup_(sd_bus_flush_close_unrefp) sd_bus *bus = NULL;
        int r;

        r = sd_bus_new(&bus);
        if (r < 0)
                return r;
        r = sd_bus_set_address(bus, address);
        if (r < 0)
                return r;
        if (is_bus) {
                r = sd_bus_set_bus_client(bus, /* b= */ 1);
                if (r < 0)
                        return r;
        }
        r = sd_bus_start(bus);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(bus);
        return 0;
}

static int no_daemon(const char *where, int error, ClientError *reterr) {
        switch (-error) {
        case EACCES:
        case EPERM:
                return client_error_set(reterr, -EACCES,
                                "Cannot connect to %s: permission denied. Run quctl as root or as the "
                                "daemon's user.",
                                where);
        case EINVAL:
                return client_error_set(
                                reterr, -EINVAL, "\"%s\" is not a socket path or D-Bus address.", where);
        default:
                return client_error_set_remedy(reterr, -ENOTCONN, START_COMMANDS,
                                "Cannot connect to the daemon at %s: %s", where, g_strerror(-error));
        }
}

int client_bus_wait_ready(sd_bus *bus, usec_t timeout_usec) {
        usec_t end = (usec_t) g_get_monotonic_time() + timeout_usec;
        int r = 0;

        while ((r >= 0 || r == -EINTR) && sd_bus_is_ready(bus) <= 0) {
                usec_t now = (usec_t) g_get_monotonic_time();

                r = sd_bus_process(bus, /* ret= */ NULL);
                if (r == 0)
                        r = now < end ? sd_bus_wait(bus, end - now) : -ETIMEDOUT;
        }
        return r < 0 ? r : 0;
}

/* Calls the bus driver, which starts no service. */
static int ask_bus(sd_bus *bus, const char *member, const char *argument, sd_bus_message **ret) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *question = NULL;
        int r;

        r = sd_bus_message_new_method_call(
                        bus, &question, BUS_NAME_DRIVER, BUS_PATH_DRIVER, BUS_NAME_DRIVER, member);
        if (r < 0)
                return r;
        if (argument) {
                r = sd_bus_message_append(question, "s", argument);
                if (r < 0)
                        return r;
        }
        return sd_bus_call(bus, question, OWNER_TIMEOUT_USEC, /* reterr_error= */ NULL, ret);
}

int client_bus_has_owner(sd_bus *bus, const char *name) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *answer = NULL;
        int owned, r;

        r = ask_bus(bus, "NameHasOwner", name, &answer);
        if (r < 0)
                return r;

        r = sd_bus_message_read(answer, "b", &owned);
        return r < 0 ? r : owned;
}

int client_bus_can_start(sd_bus *bus, const char *name) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *answer = NULL;
        g_auto(GStrv) names = NULL;
        int r;

        r = ask_bus(bus, "ListActivatableNames", NULL, &answer);
        if (r < 0)
                return r;

        r = sd_bus_message_read_strv(answer, &names); /* malloc is GLib's, see g_malloc(3) */
        return r < 0 ? r : names && g_strv_contains((const char *const *) names, name);
}

/* ---- types of connection ---- */

static int use_private(Connection *connection, const char *address) {
        int r;

        r = open_address(address, /* is_bus= */ false, &connection->bus);
        if (r >= 0)
                connection->address = g_strdup(address);
        return r;
}

static int start_behind(const Connection *connection, const char *socket_path, ClientError *reterr) {
        return connection->options.may_start ? service_start_behind(socket_path, reterr) : 0;
}

static int open_private(Connection *connection, const char *text, ClientError *reterr) {
        g_autofree char *address = address_from_text(text);
        int r;

        r = start_behind(connection, text, reterr);
        if (r < 0)
                return r;
        r = use_private(connection, address);
        return r < 0 ? no_daemon(text, r, reterr) : 0;
}

/* the daemon is started if it does not run; the bus is consumed */
static int use_bus(Connection *connection, sd_bus *opened, ClientError *reterr) {
        _cleanup_(sd_bus_flush_close_unrefp) sd_bus *bus = opened;

        if (connection->options.may_start && client_bus_has_owner(bus, BUS_NAME) == 0) {
                int r = service_start(bus, reterr);

                if (r < 0)
                        return r;
        }
        connection->bus = TAKE_PTR(bus);
        connection->destination = BUS_NAME;
        return 0;
}

static int open_bus(Connection *connection, ClientError *reterr) {
        const char *name = connection->options.way == CLIENT_USER ? "the session bus" : "the system bus";
        int r;

        r = connection_open_again(connection);
        if (r == -ENOMEDIUM) /* neither variable is set */
                return client_error_set(reterr, -ENOTCONN,
                                "Cannot reach %s: neither $DBUS_SESSION_BUS_ADDRESS nor $XDG_RUNTIME_DIR is "
                                "set.",
                                name);
        if (r < 0)
                return client_error_set(reterr, -ENOTCONN, "Cannot reach %s: %s.", name, g_strerror(-r));
        return use_bus(connection, TAKE_PTR(connection->bus), reterr);
}

/* ssh has printed the cause itself, and the error is only that of the closed pipe. */
static int no_login(const char *host, int error, ClientError *reterr) {
        g_autofree char *login = ssh_login_command(host);

        return client_error_set(reterr, -ENOTCONN,
                        "Cannot reach the message bus of %s: %s. Check that \"%s\" logs in, and that the "
                        "host runs systemd.",
                        host, g_strerror(-error), login);
}

static int open_remote(Connection *connection, ClientError *reterr) {
        const char *name;
        int r;

        r = connection_open_again(connection);
        if (r < 0 && connection->options.on_desktop)
                return client_error_set(reterr, -ENOTCONN, "Cannot run ssh: %s. Install the OpenSSH client.",
                                g_strerror(-r));
        /* waits for the bus's greeting: ssh is then connected, or has printed why it is not */
        if (r >= 0 && !connection->ssh)
                r = sd_bus_get_unique_name(connection->bus, &name);
        if (r < 0 && connection->options.way == CLIENT_HOST)
                return no_login(connection->options.where, r, reterr);
        if (r < 0)
                return client_error_set(reterr, -ENOTCONN, "Cannot reach the message bus of %s: %s.",
                                connection->options.where, g_strerror(-r));
        return use_bus(connection, TAKE_PTR(connection->bus), reterr);
}

static int open_where(Connection *connection, ClientError *reterr) {
        const char *where = connection->options.where;
        int r;

        if (where[0] == '/' || !strchr(where, ':'))
                return open_private(connection, where, reterr);

        r = connection_open_again(connection);
        if (r < 0)
                return no_daemon(where, r, reterr);
        return use_bus(connection, TAKE_PTR(connection->bus), reterr);
}

static int choose(Connection *connection, ClientError *reterr) {
        _cleanup_(sd_bus_close_unrefp) sd_bus *bus = NULL;
        _cleanup_(paths_freep) Paths *paths = NULL;
        g_autofree char *address = NULL;
        int r;

        if (environment(ENV_SOCKET))
                return open_private(connection, environment(ENV_SOCKET), reterr);

        if (sd_bus_open_system(&bus) >= 0 && client_bus_wait_ready(bus, OWNER_TIMEOUT_USEC) >= 0 &&
                        client_bus_has_owner(bus, BUS_NAME) > 0)
                return use_bus(connection, TAKE_PTR(bus), reterr);

        r = paths_new(&paths);
        if (r < 0)
                return client_error_set(reterr, -EBADF,
                                "Cannot locate the daemon's socket: a directory variable such as "
                                "$QUPTIME_DIR is not an absolute path.");
        address = address_from_text(paths->socket);
        r = start_behind(connection, paths->socket, reterr);
        if (r < 0)
                return r;
        r = use_private(connection, address);
        if (r >= 0)
                return 0;
        /* no daemon there for this user: the system's daemon, if the bus can start it */
        if ((r == -ENOENT || r == -ECONNREFUSED || r == -EACCES) && !environment(ENV_DIR) && bus &&
                        connection->options.may_start && client_bus_can_start(bus, BUS_NAME) > 0)
                return use_bus(connection, TAKE_PTR(bus), reterr);
        return no_daemon(paths->socket, r, reterr);
}

/* ---- lifecycle ---- */

int connection_open(Connection *connection, const ClientOptions *options, ClientError *reterr) {
        assert(connection);
        assert(options);
        assert(options->where || options->way < CLIENT_ADDRESS);
        assert(reterr);

        *connection = (Connection){ .options = *options };
        connection->options.where = g_strdup(options->where);
        switch (options->way) {
        case CLIENT_SYSTEM:
        case CLIENT_USER:
                return open_bus(connection, reterr);
        case CLIENT_ADDRESS:
                return open_where(connection, reterr);
        case CLIENT_HOST:
        case CLIENT_MACHINE:
        case CLIENT_MACHINE_USER:
                return open_remote(connection, reterr);
        case CLIENT_CHOOSE:
        default:
                return choose(connection, reterr);
        }
}

int connection_open_again(Connection *connection) {
        const char *where = connection->options.where;
        sd_bus **ret = &connection->bus;

        assert(!connection->bus);

        if (connection->address)
                return open_address(connection->address, /* is_bus= */ false, ret);
        switch (connection->options.way) {
        case CLIENT_USER:
                return sd_bus_open_user(ret);
        case CLIENT_ADDRESS:
                return open_address(where, /* is_bus= */ true, ret);
        case CLIENT_HOST:
                return connection->options.on_desktop ? ssh_open(where, &connection->ssh, ret)
                                                      : ssh_open_on_terminal(where, ret);
        case CLIENT_MACHINE:
                return sd_bus_open_system_machine(ret, where);
        case CLIENT_MACHINE_USER:
                return sd_bus_open_user_machine(ret, where);
        case CLIENT_SYSTEM:
        case CLIENT_CHOOSE:
        default:
                return sd_bus_open_system(ret);
        }
}

void connection_disconnect(Connection *connection) {
        assert(connection);

        connection->bus = sd_bus_close_unref(connection->bus);
        connection->ssh = ssh_free(connection->ssh);
}

void connection_done(Connection *connection) {
        connection_disconnect(connection);
        g_clear_pointer(&connection->address, g_free);
        g_free((char *) connection->options.where);
        connection->options.where = NULL;
}
