/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "transport/connection.h"

#include <assert.h>
#include <errno.h>
#include <time.h>

#include "base/limits.h"
#include "wire/codec.h"

usec_t connection_now(const Connection *connection) {
        uint64_t now = 0;

        assert(connection);
        (void) sd_event_now(connection->event, CLOCK_BOOTTIME, &now);
        return now;
}

/* Releases everything but the struct, which a running callback may still use. */
static void shut(Connection *connection) {
        connection->state = CONNECTION_CLOSED;
        connection->io = sd_event_source_disable_unref(connection->io);
        connection->flush = sd_event_source_disable_unref(connection->flush);
        connection->timer = sd_event_source_disable_unref(connection->timer);
        connection->tls = tls_free(connection->tls);
        connection->fd = close_fd(connection->fd);
        frame_reader_done(&connection->reader);
        frame_queue_done(&connection->queue);
        g_clear_pointer(&connection->out, g_byte_array_unref);
        connection_trust(connection);
        if (connection->list)
                g_queue_unlink(connection->list, &connection->link);
        connection->list = NULL;
}

Connection *connection_ref(Connection *connection) {
        assert(connection);
        connection->n_ref++;
        return connection;
}

Connection *connection_unref(Connection *connection) {
        if (!connection || --connection->n_ref > 0)
                return NULL;

        shut(connection);
        (void) sd_event_unref(connection->event);
        g_free(connection->address_text);
        g_free(connection);
        return NULL;
}

void connection_drop(Connection *connection) {
        assert(connection);

        if (connection->state == CONNECTION_CLOSED)
                return;
        shut(connection);
        (void) connection_unref(connection);
}

void connection_end(Connection *connection, int error, const char *why) {
        assert(connection);
        assert(error < 0);

        if (connection->state == CONNECTION_CLOSED)
                return;
        if (connection->tls && connection->state == CONNECTION_OPEN && !connection->sent_close)
                (void) tls_bye(connection->tls); /* best effort */
        shut(connection);
        if (connection->handler && connection->handler->closed)
                connection->handler->closed(connection, error, why);
        (void) connection_unref(connection);
}

void connection_set_handler(Connection *connection, const ConnectionHandler *handler, void *owner) {
        assert(connection);
        connection->handler = handler;
        connection->owner = owner;
}

void connection_enlist(Connection *connection, Transport *transport, GQueue *list) {
        assert(connection);
        assert(!connection->list);

        connection->transport = transport;
        connection->list = list;
        g_queue_push_tail_link(list, &connection->link);
}

void connection_trust(Connection *connection) {
        assert(connection);
        connection->slot = admission_leave(connection->admission, connection->slot);
}

void connection_set_limits(Connection *connection, size_t message_bytes, size_t queue_bytes) {
        assert(connection);
        connection->reader.limit = message_bytes;
        connection->queue_max = queue_bytes;
}

static bool has_traffic(const Connection *connection) {
        return connection->out || !frame_queue_is_empty(&connection->queue) ||
               usec_sub(connection_now(connection), connection->last_received) < connection->linger;
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        Connection *connection = userdata;

        if (connection->linger > 0 && has_traffic(connection)) {
                (void) sd_event_source_set_time_relative(source, connection->linger);
                (void) sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
                return 0;
        }
        connection_end(connection, connection->timer_error, connection->timer_why);
        return 0;
}

void connection_set_deadline(Connection *connection, usec_t boottime_usec, int error, const char *why) {
        assert(connection);

        if (connection->state == CONNECTION_CLOSED)
                return;
        connection->timer = sd_event_source_disable_unref(connection->timer);
        connection->timer_error = error;
        connection->timer_why = why;
        connection->linger = 0;
        if (boottime_usec == USEC_INFINITY)
                return;
        if (sd_event_add_time(connection->event, &connection->timer, CLOCK_BOOTTIME, boottime_usec,
                            10 * USEC_PER_MSEC, on_timer, connection) < 0)
                g_error("no timer"); /* timerfd_create() failed */
}

void connection_linger(Connection *connection, usec_t usec, int error, const char *why) {
        assert(connection);

        connection_set_deadline(connection, usec_add(connection_now(connection), usec), error, why);
        connection->linger = usec;
}

void connection_schedule_flush(Connection *connection) {
        if (connection->state == CONNECTION_OPEN)
                (void) sd_event_source_set_enabled(connection->flush, SD_EVENT_ONESHOT);
}

int connection_send(Connection *connection, const Envelope *envelope, bool urgent) {
        g_autoptr(GBytes) bytes = NULL;
        GString *s;
        size_t size;

        assert(connection);
        assert(envelope);

        if (connection->state != CONNECTION_OPEN || connection->finishing)
                return -ENOTCONN;

        s = g_string_sized_new(256);
        codec_encode(&envelope_type, envelope, s);
        size = s->len;
        bytes = g_string_free_to_bytes(s);
        if (size > FRAME_MAX_TRUSTED)
                return -EMSGSIZE;
        if (connection->overflow || connection->queue.bytes + size > connection->queue_max) {
                connection->overflow = true;
                connection_schedule_flush(connection);
                return -ENOBUFS;
        }
        frame_queue_push(&connection->queue, g_steal_pointer(&bytes), urgent);
        connection_schedule_flush(connection);
        return 0;
}

static const ConnectionHandler finishing_handler; /* ignores everything */

void connection_finish(Connection *connection, usec_t wait_usec) {
        assert(connection);

        if (connection->state == CONNECTION_CLOSED)
                return;
        if (connection->state != CONNECTION_OPEN) {
                connection_end(connection, -ECONNABORTED, "closed");
                return;
        }
        connection_set_handler(connection, &finishing_handler, NULL);
        connection_set_deadline(
                        connection, usec_add(connection_now(connection), wait_usec), -ETIMEDOUT, "finished");
        connection->finishing = true;
        connection_schedule_flush(connection);
}

const Fingerprint *connection_fingerprint(const Connection *connection) {
        assert(connection);
        assert(connection->tls);
        return tls_peer_fingerprint(connection->tls);
}
