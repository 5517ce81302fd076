/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/shared-bus.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <time.h>

#include "base/names.h"
#include "bus/beat-servers.h"
#include "bus/logind.h"
#include "loop/journal.h"

#define RETRY_MAX_USEC (30 * USEC_PER_SEC)
#define RETRY_ACCURACY_USEC (100 * USEC_PER_MSEC)
#define START_TIMEOUT_USEC (5 * USEC_PER_SEC)

struct SharedBus {
        Bus *bus;
        BusKind kind;
        Connection *connection; /* NULL: none now */
        sd_bus_slot *request;
        Logind *logind;
        sd_event_source *retry;
        sd_event_source *start_timeout; /* until settled */
        usec_t first_usec;
        usec_t pause_usec; /* the next pause */
        bool settled;
        bool logged; /* the loss of the bus was logged */
};

static int on_retry(sd_event_source *source, uint64_t usec, void *userdata);

static const char *kind_text(const SharedBus *s) {
        return s->kind == BUS_SYSTEM ? "system" : "session";
}

static void settle(SharedBus *s) {
        s->settled = true;
        s->start_timeout = sd_event_source_disable_unref(s->start_timeout);
        bus_check_ready(s->bus);
}

static void schedule_retry(SharedBus *s) {
        int r;

        if (s->retry) {
                r = sd_event_source_set_time_relative(s->retry, s->pause_usec);
                if (r >= 0)
                        r = sd_event_source_set_enabled(s->retry, SD_EVENT_ONESHOT);
        } else
                r = sd_event_add_time_relative(s->bus->event, &s->retry, CLOCK_MONOTONIC, s->pause_usec,
                                MIN(s->pause_usec / 8, RETRY_ACCURACY_USEC), on_retry, s);
        if (r < 0)
                journal_event(EVENT_WARNING, NULL, "Cannot schedule a reconnection to the bus: %s.",
                                strerror(-r));
        s->pause_usec = MIN(s->pause_usec * 2, RETRY_MAX_USEC);
}

static void missing(SharedBus *s, const char *reason) {
        if (!s->logged)
                journal_event(EVENT_BUS_LOST, NULL,
                                "Not connected to the %s bus: %s. Retrying. The private socket remains "
                                "available.",
                                kind_text(s), reason);
        s->logged = true;
        schedule_retry(s);
        settle(s);
}

/* A hanging bus must not delay startup. The request for the name stays pending. */
static int on_start_timeout(sd_event_source *source, uint64_t usec, void *userdata) {
        SharedBus *s = userdata;

        journal_event(EVENT_BUS_LOST, NULL,
                        "Not connected to the %s bus: the bus does not answer. The private socket remains "
                        "available.",
                        kind_text(s));
        s->logged = true;
        settle(s);
        return 0;
}

static int on_name(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        SharedBus *s = userdata;
        uint32_t answer = 0;

        s->request = sd_bus_slot_unref(s->request);
        if (!sd_bus_message_is_method_error(m, NULL) && sd_bus_message_read(m, "u", &answer) > 0 &&
                        (answer == 1 || answer == 4)) { /* primary owner, or already owner */
                if (s->kind == BUS_SYSTEM) {
                        s->bus->system = sd_bus_message_get_bus(m);
                        s->logind = logind_new(s->bus->system, s->bus->manager);
                        beat_servers_follow_system(s->bus->beat_servers);
                }
                s->pause_usec = s->first_usec;
                if (s->logged)
                        journal_event(EVENT_BUS_FOUND, NULL, "Reconnected to the %s bus as %s.",
                                        kind_text(s), BUS_NAME);
                s->logged = false;
                settle(s);
                return 0;
        }

        missing(s, answer == 3 ? "another daemon owns the name " BUS_NAME
                        : sd_bus_message_get_error(m) && sd_bus_message_get_error(m)->message
                                        ? sd_bus_message_get_error(m)->message
                                        : "the name " BUS_NAME " was refused");
        if (s->connection) {
                Connection *connection = TAKE_PTR(s->connection);

                connection_close(connection, NULL);
        }
        return 0;
}

static int open_bus(const SharedBus *s, sd_bus **ret) {
        return s->kind == BUS_SYSTEM ? sd_bus_open_system_with_description(ret, "shared-bus")
                                     : sd_bus_open_user_with_description(ret, "shared-bus");
}

static int try_connect(SharedBus *s) {
        _cleanup_(sd_bus_unrefp) sd_bus *sd = NULL;
        int r;

        r = open_bus(s, &sd); /* does not block */
        if (r < 0)
                return r;
        (void) sd_bus_set_exit_on_disconnect(sd, false);
        r = connection_new(s->bus, sd, /* private= */ false, (uid_t) -1, /* pid= */ 0, &s->connection);
        if (r < 0)
                return r;
        r = sd_bus_attach_event(s->connection->sd, s->bus->event, SD_EVENT_PRIORITY_NORMAL);
        if (r >= 0)
                r = sd_bus_request_name_async(s->connection->sd, &s->request, BUS_NAME, 0, on_name, s);
        if (r < 0)
                connection_close(TAKE_PTR(s->connection), NULL);
        return r;
}

static void connect_or_wait(SharedBus *s) {
        int r;

        r = try_connect(s);
        if (r < 0)
                missing(s, r == -ENOENT || r == -ECONNREFUSED || r == -ENOMEDIUM ? "the bus is not running"
                                                                                 : strerror(-r));
}

static int on_retry(sd_event_source *source, uint64_t usec, void *userdata) {
        connect_or_wait(userdata);
        return 0;
}

SharedBus *shared_bus_new(Bus *bus, BusKind kind, usec_t retry_usec, usec_t start_timeout_usec) {
        SharedBus *s;

        assert(bus);
        assert(kind != BUS_NONE);

        s = g_new0(SharedBus, 1);
        *s = (SharedBus){
                .bus = bus, .kind = kind, .first_usec = retry_usec > 0 ? retry_usec : USEC_PER_SEC
        };
        s->pause_usec = s->first_usec;
        bus->shared = s; /* for bus_check_ready() */
        connect_or_wait(s);
        if (!s->settled)
                (void) sd_event_add_time_relative(bus->event, &s->start_timeout, CLOCK_MONOTONIC,
                                start_timeout_usec > 0 ? start_timeout_usec : START_TIMEOUT_USEC,
                                RETRY_ACCURACY_USEC, on_start_timeout, s);
        return s;
}

SharedBus *shared_bus_free(SharedBus *shared) {
        if (!shared)
                return NULL;

        (void) sd_bus_slot_unref(shared->request);
        (void) logind_free(shared->logind);
        (void) sd_event_source_disable_unref(shared->retry);
        (void) sd_event_source_disable_unref(shared->start_timeout);
        g_free(shared);
        return NULL;
}

bool shared_bus_is_settled(const SharedBus *shared) {
        return shared->settled;
}

void shared_bus_node_changed(SharedBus *shared) {
        if (shared && shared->logind)
                logind_update(shared->logind);
}

void shared_bus_lost(SharedBus *shared, const Connection *connection) {
        if (connection != shared->connection)
                return; /* closed on purpose */

        shared->connection = NULL;
        shared->request = sd_bus_slot_unref(shared->request);
        shared->bus->system = NULL;
        beat_servers_follow_system(shared->bus->beat_servers);
        shared->logind = logind_free(shared->logind);
        missing(shared, "the connection was lost");
}
