/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/connection.h"

#include <assert.h>
#include <linux/sockios.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>

#include "api/methods.h"
#include "base/limits.h"
#include "base/names.h"
#include "bus/access.h"
#include "bus/call.h"
#include "bus/internal.h"
#include "bus/listing.h"
#include "bus/long-reply.h"
#include "bus/objects.h"
#include "loop/journal.h"

static uint64_t unread(const Connection *c) {
        uint64_t n;

        return sd_bus_get_n_queued_write(c->sd, &n) < 0 ? 0 : n;
}

/* The socket holds megabytes, and takes more only when most of them are read. */
static int unread_bytes(const Connection *c) {
        int n;

        return ioctl(sd_bus_get_fd(c->sd), SIOCOUTQ, &n) < 0 ? 0 : n;
}

static usec_t now_usec(const Connection *c) {
        uint64_t now = 0;

        (void) sd_event_now(c->bus->event, CLOCK_MONOTONIC, &now);
        return now;
}

static int on_disconnected(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        connection_close(userdata, NULL);
        return 0;
}

/* Large replies would pile up in memory if the client does not read them. */
static bool is_big(sd_bus_message *m) {
        const char *member = sd_bus_message_get_member(m);
        const Method *method = member ? method_find(member) : NULL;

        return method ? method->flags & METHOD_LONG_ANSWER : g_strcmp0(member, "GetManagedObjects") == 0;
}

static int on_message(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        Connection *c = userdata;
        uint64_t n = unread(c);

        c->greeted = true;
        if (c->dead)
                return 1;
        if (n > BUS_QUEUE_MAX) {
                connection_close(c, "too many unread replies");
                return 1;
        }
        /* The daemon needs only broadcast signals. Any client can address a signal to it, and sd-bus would
         * accept that as the bus's NameOwnerChanged. */
        if (sd_bus_message_is_signal(m, NULL, NULL) > 0 && sd_bus_message_get_destination(m))
                return 1;
        if (c->private && n > BUS_BIG_CALLS_MAX && sd_bus_message_is_method_call(m, NULL, NULL) > 0 &&
                        is_big(m))
                return sd_bus_error_set(reterr, SD_BUS_ERROR_LIMITS_EXCEEDED,
                                "Too many unread replies. Read them before you make more calls.");
        return listing_take(c, m, reterr);
}

/* GDBus sends its first message together with the BEGIN that ends authentication. sd-bus buffers both, and
 * the empty socket would not wake it to process the message. */
static int on_greeting(sd_event_source *source, void *userdata) {
        Connection *c = userdata;
        int r;

        r = sd_bus_is_ready(c->sd);
        if (r == 0)
                return 0; /* still authenticating */
        while (r > 0 && !c->dead)
                r = sd_bus_process(c->sd, NULL);
        c->greeting = sd_event_source_disable_unref(c->greeting);
        return 0;
}

int connection_new(Bus *bus, sd_bus *sd, bool private, uid_t uid, pid_t pid, Connection **ret) {
        Connection *c;
        int r;

        assert(bus);
        assert(sd);
        assert(ret);

        c = g_new0(Connection, 1);
        *c = (Connection){
                .bus = bus, .private = private, .uid = uid, .pid = pid, .number = ++bus->n_connections_ever
        };
        signal_queue_init(&c->queue);
        c->calls = g_ptr_array_new();
        c->access_requests = g_ptr_array_new();

        r = sd_bus_add_filter(sd, NULL, on_message, c);
        if (r >= 0)
                r = sd_bus_match_signal_async(sd, NULL, "org.freedesktop.DBus.Local",
                                "/org/freedesktop/DBus/Local", "org.freedesktop.DBus.Local", "Disconnected",
                                on_disconnected, NULL, c);
        if (r >= 0)
                r = bus_register_objects(c, sd);
        if (r >= 0 && private)
                r = bus_register_driver(c, sd);
        if (r >= 0 && private)
                r = sd_event_add_post(bus->event, &c->greeting, on_greeting, c);
        if (r < 0) {
                (void) connection_free(c);
                return r;
        }

        c->sd = sd_bus_ref(sd);
        g_ptr_array_add(bus->connections, c);
        *ret = c;
        return 0;
}

Connection *connection_free(Connection *connection) {
        if (!connection)
                return NULL;

        (void) sd_event_source_disable_unref(connection->greeting);
        long_replies_cancel(connection);
        /* both remove themselves */
        while (connection->access_requests->len > 0)
                (void) access_request_free(g_ptr_array_index(connection->access_requests, 0));
        while (connection->calls->len > 0)
                (void) bus_call_free(g_ptr_array_index(connection->calls, 0));
        g_ptr_array_unref(connection->access_requests);
        g_ptr_array_unref(connection->calls);
        signal_queue_done(&connection->queue);
        (void) sd_bus_close_unref(connection->sd);
        g_free(connection);
        return NULL;
}

void connection_close(Connection *connection, const char *reason) {
        assert(connection);

        if (connection->dead)
                return;
        if (reason)
                journal_debug("Closing a D-Bus connection of user %u: %s", (unsigned) connection->uid,
                                reason);
        connection->dead = true;
        bus_schedule(connection->bus);
}

bool connection_is_drained(const Connection *connection) {
        return !connection->dead && signal_queue_length(&connection->queue) == 0 && unread(connection) == 0;
}

/* Call this before sending. Afterwards, a client that keeps pace would seem to make no progress. */
static void note_progress(Connection *c) {
        uint64_t n = unread(c);

        if (!c->flushing || n == 0 || n < c->n_unread || unread_bytes(c) < c->n_unread_bytes)
                c->progress_usec = now_usec(c);
        c->flushing = true;
}

static bool has_stalled(Connection *c) {
        if (c->n_unread > BUS_QUEUE_MAX)
                return true;
        return c->n_unread + signal_queue_length(&c->queue) > BUS_QUEUE_MAX &&
               now_usec(c) > usec_add(c->progress_usec, BUS_STALL_USEC);
}

FlushResult connection_flush(Connection *connection, unsigned n) {
        assert(connection);

        if (connection->dead || connection->holds_signals || signal_queue_length(&connection->queue) == 0)
                return FLUSH_DONE;
        if (connection->private && !connection->greeted)
                return FLUSH_WAIT;

        note_progress(connection);
        while (n > 0 && signal_queue_length(&connection->queue) > 0 && unread(connection) < BUS_QUEUE_LOW) {
                int r;

                r = signal_queue_send_first(&connection->queue, connection->sd);
                if (r < 0) {
                        connection_close(connection, strerror(-r));
                        return FLUSH_DONE;
                }
                n--;
        }
        connection->n_unread = unread(connection);
        connection->n_unread_bytes = connection->n_unread > 0 ? unread_bytes(connection) : 0;
        if (has_stalled(connection)) {
                connection_close(connection, "too many unread signals");
                return FLUSH_DONE;
        }
        connection->flushing = signal_queue_length(&connection->queue) > 0;
        if (!connection->flushing)
                return FLUSH_DONE;
        return unread(connection) < BUS_QUEUE_LOW ? FLUSH_AGAIN : FLUSH_WAIT;
}
