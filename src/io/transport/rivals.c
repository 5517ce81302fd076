/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "transport/rivals.h"

#include "base/limits.h"
#include "transport/state.h"

struct Rivals {
        Connection **place;
        Address addresses[ADDRESSES_MAX];
        size_t n_addresses, n_dialled;
        GQueue connections;
        sd_event_source *timer;
};

static bool is_silent(const Connection *connection) {
        return connection && connection->state == CONNECTION_CONNECTING;
}

static void drop_all(Rivals *rivals) {
        while (rivals->connections.head)
                connection_drop(rivals->connections.head->data);
}

static void on_open(Connection *winner) {
        Rivals *rivals = winner->owner;
        Connection *first = *rivals->place;
        usec_t deadline;

        if (!is_silent(first))
                return drop_all(rivals);
        g_queue_unlink(TAKE_PTR(winner->list), &winner->link);
        connection_enlist(winner, first->transport, first->list);
        winner->handler = first->handler;
        winner->owner = first->owner;
        if (first->timer && sd_event_source_get_time(first->timer, &deadline) >= 0)
                connection_set_deadline(winner, deadline, first->timer_error, first->timer_why);
        connection_drop(first);
        drop_all(rivals);
        *rivals->place = winner;
        winner->handler->open(winner);
}

static void dial_next(Rivals *rivals) {
        static const ConnectionHandler handler = { .open = on_open };
        Transport *transport = (*rivals->place)->transport;
        Connection *connection;

        if (connection_dial(transport->event, transport->identity, &rivals->addresses[rivals->n_dialled++],
                            transport->times.user_timeout, &handler, &connection) < 0)
                return;
        connection->owner = rivals;
        connection_enlist(connection, transport, &rivals->connections);
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        Rivals *rivals = userdata;

        if (!is_silent(*rivals->place)) {
                drop_all(rivals);
                return 0;
        }
        if (rivals->n_dialled < rivals->n_addresses)
                dial_next(rivals);
        (void) sd_event_source_set_time_relative(source, DIAL_ATTEMPT_MIN_USEC);
        return sd_event_source_set_enabled(source, SD_EVENT_ONESHOT);
}

Rivals *rivals_new(Connection **place, const Address *addresses, size_t n) {
        Rivals *rivals;

        if (n < 2)
                return NULL;
        rivals = g_new0(Rivals, 1);
        rivals->place = place;
        for (size_t i = 0; i < n; i++)
                if (!address_is_same_host(&addresses[i], &(*place)->address))
                        rivals->addresses[rivals->n_addresses++] = addresses[i];
        /* Without the timer, the owner tries the addresses in turn. */
        (void) sd_event_add_time_relative((*place)->event, &rivals->timer, CLOCK_BOOTTIME,
                        DIAL_ATTEMPT_MIN_USEC, 10 * USEC_PER_MSEC, on_timer, rivals);
        return rivals;
}

Rivals *rivals_free(Rivals *rivals) {
        if (!rivals)
                return NULL;
        drop_all(rivals);
        (void) sd_event_source_disable_unref(rivals->timer);
        g_free(rivals);
        return NULL;
}
