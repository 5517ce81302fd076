/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/service.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "base/cleanup.h"
#include "base/names.h"
#include "base/usec.h"
#include "client/connection.h"
#include "client/internal.h"

#define SYSTEMD "org.freedesktop.systemd1"
#define SERVICE "quptime_2eservice"
#define CONTROL_SOCKET "quptime_2dcontrol_2esocket"
#define ANSWER_USEC (5 * USEC_PER_SEC)
#define GREETING_USEC (2 * USEC_PER_SEC) /* the socket also works without the bus */
#define START_USEC (15 * USEC_PER_SEC)
#define LOOK_AGAIN_USEC (50 * USEC_PER_MSEC)

/* of "Unit", "Service" or "Socket"; NULL: not known */
static sd_bus_message *ask_systemd(sd_bus *bus, const char *unit, const char *interface,
                const char *property, const char *type) {
        g_autofree char *path = g_strdup_printf("/org/freedesktop/systemd1/unit/%s", unit);
        g_autofree char *full = g_strdup_printf(SYSTEMD ".%s", interface);
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *question = NULL;
        sd_bus_message *answer = NULL;

        if (sd_bus_message_new_method_call(
                            bus, &question, SYSTEMD, path, "org.freedesktop.DBus.Properties", "Get") < 0 ||
                        sd_bus_message_append(question, "ss", full, property) < 0 ||
                        sd_bus_call(bus, question, ANSWER_USEC, /* reterr_error= */ NULL, &answer) < 0)
                return NULL;
        if (sd_bus_message_enter_container(answer, 'v', type) <= 0)
                return sd_bus_message_unref(answer);
        return answer;
}

static char *unit_text(sd_bus *bus, const char *unit, const char *interface, const char *property) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *answer = NULL;
        const char *text = NULL;

        answer = ask_systemd(bus, unit, interface, property, "s");
        return answer && sd_bus_message_read_basic(answer, 's', &text) > 0 ? g_strdup(text) : NULL;
}

/* The daemon tells systemd an error number only when it refuses to start. */
static bool has_refused(sd_bus *bus) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *answer =
                        ask_systemd(bus, SERVICE, "Service", "StatusErrno", "i");
        int32_t error = 0;

        return answer && sd_bus_message_read_basic(answer, 'i', &error) > 0 && error != 0;
}

/* A sentence with the reason from the daemon or from systemd. NULL: the service runs or may still start. */
static char *find_failure(sd_bus *bus) {
        g_autofree char *state = unit_text(bus, SERVICE, "Unit", "ActiveState");
        g_autofree char *detail = unit_text(bus, SERVICE, "Unit", "SubState");
        g_autofree char *status = unit_text(bus, SERVICE, "Service", "StatusText");
        g_autofree char *result = NULL;
        bool again = g_strcmp0(detail, "auto-restart") == 0;
        const bool refused = status && *status && has_refused(bus);

        /* a daemon that ran and crashed is started again within a second */
        if (g_strcmp0(state, "failed") != 0 && !(again && (refused || !status || !*status)))
                return NULL;
        if (refused) /* its status is "refused to start: …" */
                return g_strconcat("The daemon has ", status, NULL);
        result = unit_text(bus, SERVICE, "Service", "Result");
        return g_strdup_printf("The daemon does not start: systemd reports \"%s\". See \"systemctl status "
                               "quptime\".",
                        result ?: "failed");
}

/* Only root may call StartUnit. Other users use bus activation. */
static sd_bus_message *new_start_request(sd_bus *bus) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL;
        bool is_root = geteuid() == 0;
        int r;

        r = sd_bus_message_new_method_call(bus, &request, is_root ? SYSTEMD : BUS_NAME_DRIVER,
                        is_root ? "/org/freedesktop/systemd1" : BUS_PATH_DRIVER,
                        is_root ? SYSTEMD ".Manager" : BUS_NAME_DRIVER,
                        is_root ? "StartUnit" : "StartServiceByName");
        if (r >= 0)
                r = is_root ? sd_bus_message_append(request, "ss", "quptime.service", "replace")
                            : sd_bus_message_append(request, "su", BUS_NAME, 0U);
        return r < 0 ? NULL : TAKE_PTR(request);
}

/* If the service cannot be started this way, the next call reports the error. */
static int on_answer(sd_bus_message *answer, void *userdata, sd_bus_error *reterr) {
        *(bool *) userdata = sd_bus_message_is_method_error(answer, /* name= */ NULL) > 0;
        return 0;
}

static int refuse(ClientError *reterr, const char *why) {
        return client_error_set_remedy(reterr, -ENOTCONN, RESTART_COMMAND, "%.*s",
                        (int) strlen(why) - g_str_has_suffix(why, "."), why);
}

int service_start(sd_bus *bus, ClientError *reterr) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *request = NULL;
        _cleanup_(sd_bus_slot_unrefp) sd_bus_slot *slot = NULL;
        usec_t end = (usec_t) g_get_monotonic_time() + START_USEC;
        bool impossible = false;

        assert(bus);
        assert(reterr);

        while ((usec_t) g_get_monotonic_time() < end) {
                g_autofree char *failure = find_failure(bus), *state = NULL;

                if (failure)
                        return refuse(reterr, failure);
                state = unit_text(bus, SERVICE, "Unit", "ActiveState");
                if (!state || impossible || g_str_equal(state, "active"))
                        return 0;
                if (!request) {
                        request = new_start_request(bus);
                        if (!request || sd_bus_call_async(bus, &slot, request, on_answer, &impossible,
                                                        START_USEC) < 0)
                                return 0;
                }
                while (sd_bus_process(bus, /* ret= */ NULL) > 0)
                        ;
                (void) sd_bus_wait(bus, LOOK_AGAIN_USEC);
        }
        return refuse(reterr, "The daemon does not start: timed out after 15 s. See \"systemctl status "
                              "quptime\".");
}

/* whether systemd has this socket open; where: a path or a D-Bus address */
static bool is_control_socket(sd_bus *bus, const char *where) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *answer = NULL;
        g_autofree char *socket = unit_text(bus, CONTROL_SOCKET, "Unit", "SubState");
        g_autofree char *wanted = address_from_text(where);
        const char *kind, *path;

        if (g_strcmp0(socket, "listening") != 0 && g_strcmp0(socket, "running") != 0)
                return false;
        answer = ask_systemd(bus, CONTROL_SOCKET, "Socket", "Listen", "a(ss)");
        if (!answer || sd_bus_message_enter_container(answer, 'a', "(ss)") <= 0)
                return false;
        while (sd_bus_message_read(answer, "(ss)", &kind, &path) > 0) {
                g_autofree char *address = address_from_text(path);

                if (g_str_equal(address, wanted))
                        return true;
        }
        return false;
}

/* The bus of the systemd instance that has this socket open, or NULL. */
static sd_bus *open_bus_behind(const char *where) {
        _cleanup_(sd_bus_close_unrefp) sd_bus *bus = NULL;
        const char *path = strchr(where, '/') ?: "";
        int r;

        if (!g_str_has_prefix(path, "/run/"))
                return NULL;
        r = g_str_has_prefix(path, "/run/user/") ? sd_bus_open_user(&bus) : sd_bus_open_system(&bus);
        if (r >= 0)
                r = client_bus_wait_ready(bus, GREETING_USEC);
        return r >= 0 && is_control_socket(bus, where) ? TAKE_PTR(bus) : NULL;
}

int service_start_behind(const char *socket_path, ClientError *reterr) {
        _cleanup_(sd_bus_flush_close_unrefp) sd_bus *bus = open_bus_behind(socket_path);
        g_autofree char *state = bus ? unit_text(bus, SERVICE, "Unit", "ActiveState") : NULL;

        if (!bus || g_strcmp0(state, "active") == 0 || g_strcmp0(state, "reloading") == 0)
                return 0;
        return service_start(bus, reterr);
}

static bool service_owns_name(sd_bus *bus) {
        _cleanup_(sd_bus_message_unrefp) sd_bus_message *service = NULL, *owner = NULL;
        uint32_t service_pid, owner_pid;

        service = ask_systemd(bus, SERVICE, "Service", "MainPID", "u");
        if (!service || sd_bus_call_method(bus, BUS_NAME_DRIVER, BUS_PATH_DRIVER, BUS_NAME_DRIVER,
                                        "GetConnectionUnixProcessID", NULL, &owner, "s", BUS_NAME) < 0)
                return false;
        return sd_bus_message_read(service, "u", &service_pid) > 0 &&
               sd_bus_message_read(owner, "u", &owner_pid) > 0 && service_pid == owner_pid;
}

const char *service_enable_command(const Client *client) {
        _cleanup_(sd_bus_flush_close_unrefp) sd_bus *opened = NULL;
        sd_bus *bus = client_message_bus(client);
        g_autofree char *state = NULL, *group = NULL;

        if (!bus && client->connection.address)
                bus = opened = open_bus_behind(client->connection.address);
        if (!bus || (!opened && !service_owns_name(bus)))
                return NULL;

        state = unit_text(bus, SERVICE, "Unit", "UnitFileState");
        if (g_strcmp0(state, "disabled") != 0 && g_strcmp0(state, "enabled-runtime") != 0)
                return NULL;
        group = unit_text(bus, SERVICE, "Service", "ControlGroup");
        return group && strstr(group, "/user@") ? "systemctl --user enable quptime"
                                                : "systemctl enable quptime";
}
