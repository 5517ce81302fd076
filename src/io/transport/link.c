/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the link to a peer, and dials the peer with exponential back-off. */

#include <string.h>

#include "base/text.h"
#include "transport/state.h"

Link *link_by_node_id(const Transport *transport, const char *node_id) {
        for (unsigned i = 0; i < transport->links->len; i++) {
                Link *link = g_ptr_array_index(transport->links, i);

                if (strcmp(link->node_id, node_id) == 0)
                        return link;
        }
        return NULL;
}

bool link_has_key(const Link *link, const Fingerprint *fingerprint) {
        return fingerprint_equal(&link->fingerprint, fingerprint) ||
               fingerprint_equal(&link->second_key, fingerprint);
}

Link *link_by_fingerprint(const Transport *transport, const Fingerprint *fingerprint) {
        for (unsigned i = 0; i < transport->links->len; i++) {
                Link *link = g_ptr_array_index(transport->links, i);

                if (link_has_key(link, fingerprint))
                        return link;
        }
        return NULL;
}

bool link_is_at(const Link *link, const AddressKey *address) {
        if (!text_is_set(link->advertise)) /* outbound-only: it most likely returns from there */
                return link->was_up && address_key_equal(&link->last_address, address);
        for (size_t i = 0; i < link->n_addresses; i++) {
                AddressKey key = address_key(&link->addresses[i]);

                if (address_key_equal(&key, address))
                        return true;
        }
        return false;
}

bool link_is(const Link *link, const char *node_id, const Fingerprint *fingerprint) {
        return strcmp(link->node_id, node_id) == 0 && fingerprint_equal(&link->fingerprint, fingerprint);
}

static void dial(Link *link);

static int on_redial(sd_event_source *source, uint64_t usec, void *userdata) {
        dial(userdata);
        return 0;
}

void link_schedule_dial(Link *link, usec_t wait_usec) {
        if (link->removed)
                return;
        if (!link->redial)
                (void) sd_event_add_time_relative(link->transport->event, &link->redial, CLOCK_BOOTTIME,
                                wait_usec, 10 * USEC_PER_MSEC, on_redial, link);
        else
                (void) sd_event_source_set_time_relative(link->redial, wait_usec);
        if (link->redial)
                (void) sd_event_source_set_enabled(link->redial, SD_EVENT_ONESHOT);
}

void link_redial(Link *link) {
        if (link->current || link->dialling || link->resolve)
                return;
        link_schedule_dial(link, link->wait);
        link->wait = MIN(link->wait * 2, link->transport->times.redial_max);
}

void link_stop_dialling(Link *link) {
        if (link->dialling)
                connection_drop(link->dialling);
        link->dialling = NULL;
        link->rivals = rivals_free(link->rivals);
        link->resolve = resolve_cancel(link->resolve);
        if (link->redial)
                (void) sd_event_source_set_enabled(link->redial, SD_EVENT_OFF);
}

static void dial_address(Link *link) {
        const Address *address = &link->addresses[link->next_address++ % link->n_addresses];
        Connection *connection;
        int r;

        r = connection_dial(link->transport->event, link->transport->identity, address,
                        link->transport->times.user_timeout, link->dial_handler, &connection);
        if (r < 0) {
                g_autofree char *text = address_with_port(address);

                transport_log(link->transport, TRANSPORT_EVENT_UNREACHABLE, text, link->node_id, NULL,
                                g_strerror(-r));
                link_redial(link);
                return;
        }
        connection_enlist(connection, link->transport, &link->transport->connections);
        connection->owner = link;
        connection_set_deadline(connection,
                        usec_add(transport_now(link->transport), link->transport->times.untrusted),
                        -ETIMEDOUT, "timed out");
        link->dialling = connection;
        (void) rivals_free(link->rivals);
        link->rivals = rivals_new(&link->dialling, link->addresses, link->n_addresses);
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Link *link = userdata;

        link->resolve = NULL;
        if (answer->result != RESOLVE_FOUND) {
                transport_log(link->transport, TRANSPORT_EVENT_UNREACHABLE, link->advertise, link->node_id,
                                NULL, answer->detail);
                link_redial(link);
                return;
        }
        memcpy(link->addresses, answer->addresses, answer->n_addresses * sizeof *answer->addresses);
        link->n_addresses = answer->n_addresses;
        link->next_address = 0;
        link->looked_up = transport_now(link->transport);
        if (!link->current && !link->dialling)
                dial_address(link);
}

static void dial(Link *link) {
        g_autofree char *host = NULL;
        uint16_t port;

        if (link->current || link->dialling || link->resolve || link->transport->has_stopped_dialling)
                return;
        if (link->n_addresses > 0 && usec_sub(transport_now(link->transport), link->looked_up) <
                                                     link->transport->times.resolve) {
                dial_address(link);
                return;
        }
        if (!link->advertise || address_split(link->advertise, &host, &port) < 0)
                return; /* the peer must dial */
        link->resolve = resolve_start(link->transport->resolver, host, port, 0, on_resolved, link);
}
