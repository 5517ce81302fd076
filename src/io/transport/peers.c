/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Keeps one connection to each peer. Both sides dial, and both keep the connection that the smaller node ID
 * dialled. The other connection is retired: it is still read for a while, so that messages in flight are not
 * lost. */

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "transport/state.h"

static const ConnectionHandler dialling_handler, awaiting_handler, up_handler, retired_handler;

static bool we_are_smaller(const Link *link) {
        return strcmp(identity_node_id(link->transport->identity), link->node_id) < 0;
}

/* dialled by the smaller of the two */
static bool is_preferred(const Link *link, const Connection *connection) {
        return connection->dialled == we_are_smaller(link);
}

static bool is_silent(const Link *link, const Connection *connection) {
        return usec_sub(transport_now(link->transport), connection->last_received) >=
               link->transport->times.silent;
}

static bool should_replace(const Link *link, const Connection *connection) {
        return !link->current || is_silent(link, link->current) ||
               (is_preferred(link, connection) && !is_preferred(link, link->current));
}

static void handle_call(Link *link, Connection *connection, const Envelope *envelope) {
        const TransportCallbacks *callbacks = &link->transport->callbacks;
        TransportCall *call = incoming_call_new(link->transport, link, NULL, envelope->id);

        if (incoming_calls_count(link->transport, link) > CALLS_PENDING_MAX)
                transport_call_fail(call, "too many pending calls");
        else if (!callbacks->call)
                transport_call_fail(call, "no such method");
        else
                callbacks->call(link->transport->userdata, link->node_id, envelope->method,
                                envelope->params ?: "{}", call);
}

static void sighted(
                const Transport *transport, const char *node_id, uint64_t incarnation, const char *address) {
        if (transport->callbacks.sighted)
                transport->callbacks.sighted(transport->userdata, node_id, incarnation, address);
}

static void rejected(const Link *link, Rejection rejection) {
        const Transport *transport = link->transport;

        if (transport->callbacks.rejected)
                transport->callbacks.rejected(transport->userdata, link->node_id, rejection);
}

static void on_refused(Link *link, Connection *connection, const Envelope *envelope) {
        Refusal *refusal = message_params(&refusal_type, envelope);
        Transport *transport = link->transport;

        if (refusal && refusal->kind == REFUSAL_BARRED) {
                if (transport->callbacks.barred)
                        transport->callbacks.barred(transport->userdata, link->node_id,
                                        refusal->cluster_id ?: "", refusal->version);
        } else if (refusal && refusal->kind == REFUSAL_DUPLICATE) {
                rejected(link, REJECTION_DUPLICATE);
                sighted(transport, identity_node_id(transport->identity), refusal->incarnation,
                                refusal->address ?: "?");
        } else {
                g_autofree char *text = g_strdup_printf("rejected this node: %s",
                                refusal && refusal->reason ? refusal->reason : "?");

                transport_log(transport, TRANSPORT_EVENT_REFUSED, connection->address_text, link->node_id,
                                &link->fingerprint, text);
                if (refusal && refusal->kind == REFUSAL_CLUSTER)
                        rejected(link, REJECTION_CLUSTER);
        }
        (void) refusal_free(refusal);
        connection_end(connection, -EREMOTE, "refused");
}

static void handle_message(Connection *connection, const Envelope *envelope) {
        Link *link = connection->owner;
        const TransportCallbacks *callbacks = &link->transport->callbacks;

        if (!envelope->method || !*envelope->method) {
                call_table_answer(&link->calls, envelope);
                return;
        }
        if (strcmp(envelope->method, METHOD_REFUSED) == 0) { /* the peer has removed this node */
                on_refused(link, connection, envelope);
                return;
        }
        if (strcmp(envelope->method, METHOD_HELLO) == 0)
                return;
        if (envelope->id > 0)
                handle_call(link, connection, envelope);
        else if (callbacks->message)
                callbacks->message(link->transport->userdata, link->node_id, envelope->method,
                                envelope->params ?: "{}");
}

/* ---- up and down ---- */

static void report_down(Link *link, const char *reason) {
        if (!link->reported_up)
                return;
        link->reported_up = false;
        if (link->transport->callbacks.peer_down)
                link->transport->callbacks.peer_down(link->transport->userdata, link->node_id, reason);
}

static void report_up(Link *link, const Connection *connection, const Hello *hello) {
        const TransportPeerInfo info = {
                .node_id = link->node_id,
                .address = connection->address_text,
                .protocol = hello->protocol,
                .value_format = hello->value_format,
                .level = hello->level,
                .dialled = connection->dialled,
        };

        if (link->reported_up)
                return;
        link->reported_up = true;
        if (link->transport->callbacks.peer_up)
                link->transport->callbacks.peer_up(link->transport->userdata, &info);
}

static void retire(Link *link, Connection *connection) {
        connection_set_handler(connection, &retired_handler, link);
        connection_set_limits(connection, FRAME_MAX_TRUSTED, SEND_QUEUE_MAX_BYTES);
        connection_linger(connection, link->transport->times.retire, -ETIMEDOUT, "retired");
}

static void replace_silent(Link *link, Connection *old) {
        static const char reason[] = "unresponsive, replaced by a new connection";

        connection_set_handler(old, &retired_handler, link);
        link->current = NULL;
        call_table_fail(&link->calls, old, -ECONNRESET, reason);
        connection_drop(old);
        report_down(link, reason);
}

/* A callback may have removed the link or closed the connection: look again after each. */
static void make_current(Link *link, Connection *connection, const Hello *hello) {
        Connection *old = link->current;

        connection_set_handler(connection, &up_handler, link);
        connection_set_deadline(connection, USEC_INFINITY, 0, NULL);
        connection_set_limits(connection, FRAME_MAX_TRUSTED, SEND_QUEUE_MAX_BYTES);
        if (link->dialling == connection)
                link->dialling = NULL;
        link->wait = link->transport->times.redial_min;

        if (old && is_silent(link, old))
                replace_silent(link, old);
        else if (old)
                retire(link, old);
        if (link->removed || connection->state != CONNECTION_OPEN)
                return;

        connection->level = hello->level;
        link->current = connection;
        link->incarnation = hello->incarnation;
        link->last_address = address_key(&connection->address);
        link->was_up = true;
        /* If our own dial has sent hello, the peer may already use that connection. It must be retired, not
         * closed. */
        if (!link->dialling || link->dialling->state != CONNECTION_OPEN)
                link_stop_dialling(link);
        report_up(link, connection, hello);
}

static void on_up_closed(Connection *connection, int error, const char *why) {
        Link *link = connection->owner;
        g_autofree char *reason = g_strdup(why);

        link->current = NULL;
        if (error == -EBADMSG || error == -EMSGSIZE)
                transport_log(link->transport, TRANSPORT_EVENT_PROTOCOL, connection->address_text,
                                link->node_id, &link->fingerprint, reason);
        call_table_fail(&link->calls, connection, error, reason);
        if (link->removed || link->current)
                return;
        link->wait = link->transport->times.redial_min;
        link_redial(link);
        report_down(link, reason);
}

static void on_retired_closed(Connection *connection, int error, const char *why) {
        Link *link = connection->owner;

        call_table_fail(&link->calls, connection, error, why);
}

/* ---- hello ---- */

static void send_hello(Connection *connection, Transport *transport) {
        handshake_send_hello(connection, (Hello){ .cluster_id = transport->cluster_id,
                                                         .incarnation = transport->incarnation });
}

/* Why the hello is unacceptable, or NULL. */
static char *check_hello(const Link *link, const Hello *hello) {
        const char *ours = link->transport->cluster_id;

        if (strcmp(hello->node_id, link->node_id) != 0)
                return g_strdup_printf(
                                "this key belongs to node %s, not to %s", link->node_id, hello->node_id);
        if (!*ours)
                return g_strdup("this node is not in a cluster");
        if (g_strcmp0(hello->cluster_id, ours) != 0)
                return g_strdup_printf("this node is in cluster %s, not in %s", ours,
                                hello->cluster_id && *hello->cluster_id ? hello->cluster_id : "none");
        return NULL;
}

static void refuse_hello(Link *link, Connection *connection, Rejection rejection, const char *fault) {
        g_autofree char *text = g_strdup_printf("connection rejected: %s", fault);

        transport_log(link->transport, TRANSPORT_EVENT_REFUSED, connection->address_text, link->node_id,
                        &link->fingerprint, text);
        rejected(link, rejection);
        handshake_reject(connection, &(Refusal){ .kind = REFUSAL_CLUSTER, .reason = (char *) fault }, NULL);
        if (link->dialling == connection) { /* the connection closes by itself */
                link->dialling = NULL;
                link_redial(link);
        }
}

/* The peer writes the reason of a REFUSAL_OTHER to its journal, and changes nothing. It also logs each dial
 * of this node as a new connection. So this node dials rarely: the peer dials after its upgrade. */
static void refuse_too_old(Link *link, Connection *connection) {
        static const Refusal refusal = {
                .kind = REFUSAL_OTHER,
                .reason = (char *) "this version of quptime is too old for the cluster; upgrade this "
                                   "node; " LEVEL_MIN_ADVICE,
        };

        transport_log(link->transport, TRANSPORT_EVENT_REFUSED, connection->address_text, link->node_id,
                        &link->fingerprint,
                        "connection rejected: its version of quptime is too old for this cluster; upgrade "
                        "it; " LEVEL_MIN_ADVICE);
        rejected(link, REJECTION_TOO_OLD);
        handshake_reject(connection, &refusal, /* barred= */ NULL);
        if (link->dialling == connection) {
                link->dialling = NULL;
                link_schedule_dial(link, link->transport->times.event);
        }
}

static void protocol_error(Link *link, Connection *connection, const char *text) {
        transport_log(link->transport, TRANSPORT_EVENT_PROTOCOL, connection->address_text, link->node_id,
                        &link->fingerprint, text);
        connection_end(connection, -EPROTO, text);
}

static void on_awaited_hello(Connection *connection, const Envelope *envelope) {
        Link *link = connection->owner;
        g_autofree char *fault = NULL;
        _cleanup_(hello_freep) Hello *hello = handshake_read_hello(envelope);

        if (!hello) {
                protocol_error(link, connection, "did not begin with hello");
                return;
        }
        fault = check_hello(link, hello);
        if (!fault)
                sighted(link->transport, link->node_id, hello->incarnation, connection->address_text);
        if (fault)
                refuse_hello(link, connection, REJECTION_CLUSTER, fault);
        else if (hello->level < link->transport->level_min)
                refuse_too_old(link, connection);
        else if (!should_replace(link, connection))
                handshake_reject(connection,
                                &(Refusal){
                                                .kind = REFUSAL_DUPLICATE,
                                                .reason = (char *) "the node is already a member and "
                                                                   "connected",
                                                .incarnation = link->incarnation,
                                                .address = link->current->address_text,
                                },
                                NULL);
        else {
                send_hello(connection, link->transport);
                make_current(link, connection, hello);
        }
}

void link_accept(Link *link, Connection *connection) {
        connection_set_handler(connection, &awaiting_handler, link);
}

static void on_dialled_open(Connection *connection) {
        Link *link = connection->owner;

        if (!link_has_key(link, connection_fingerprint(connection))) {
                transport_log(link->transport, TRANSPORT_EVENT_WRONG_KEY, connection->address_text,
                                link->node_id, connection_fingerprint(connection),
                                "presented a key that does not belong to the expected node");
                rejected(link, REJECTION_WRONG_KEY);
                connection_end(connection, -EKEYREJECTED,
                                "presented a key that does not belong to the expected node");
                return;
        }
        send_hello(connection, link->transport);
}

static void on_dialled_message(Connection *connection, const Envelope *envelope) {
        Link *link = connection->owner;
        g_autofree char *fault = NULL;
        _cleanup_(hello_freep) Hello *hello = handshake_read_hello(envelope);

        if (g_strcmp0(envelope->method, METHOD_REFUSED) == 0) {
                on_refused(link, connection, envelope);
                return;
        }
        if (!hello) {
                protocol_error(link, connection, "did not begin with hello");
                return;
        }
        fault = hello->stranger ? g_strdup("the other node does not know this node's key")
                                : check_hello(link, hello);
        if (!fault)
                sighted(link->transport, link->node_id, hello->incarnation, connection->address_text);
        if (fault)
                refuse_hello(link, connection, hello->stranger ? REJECTION_UNKNOWN_KEY : REJECTION_CLUSTER,
                                fault);
        else if (hello->level < link->transport->level_min)
                refuse_too_old(link, connection);
        else if (should_replace(link, connection))
                make_current(link, connection, hello);
        else {
                link->dialling = NULL;
                retire(link, connection);
        }
}

static void on_dialled_closed(Connection *connection, int error, const char *why) {
        Link *link = connection->owner;

        if (link->dialling == connection)
                link->dialling = NULL;
        if (link->removed || link->current)
                return;
        if (error != -EREMOTE && error != -EKEYREJECTED)
                transport_log(link->transport, TRANSPORT_EVENT_UNREACHABLE, connection->address_text,
                                link->node_id, NULL, why);
        link_redial(link);
}

static const ConnectionHandler dialling_handler = {
        .open = on_dialled_open,
        .message = on_dialled_message,
        .closed = on_dialled_closed,
};
static const ConnectionHandler awaiting_handler = { .message = on_awaited_hello };
static const ConnectionHandler up_handler = { .message = handle_message, .closed = on_up_closed };
static const ConnectionHandler retired_handler = { .message = handle_message, .closed = on_retired_closed };

/* ---- lifecycle ---- */

Link *link_new(Transport *transport, const Peer *peer, const Fingerprint *fingerprint) {
        Link *link = g_new0(Link, 1);

        assert(transport);
        assert(peer);

        link->transport = transport;
        link->node_id = g_strdup(peer->node_id);
        link->advertise = g_strdup(peer->advertise);
        link->fingerprint = link->second_key = *fingerprint;
        link->dial_handler = &dialling_handler;
        link->wait = transport->times.redial_min;
        call_table_init(&link->calls, transport);
        link_schedule_dial(link, 0);
        return link;
}

Link *link_clone(const Link *link) {
        const Peer peer = { .node_id = link->node_id, .advertise = link->advertise };

        return link_new(link->transport, &peer, &link->fingerprint);
}

void link_update(Link *link, const Peer *peer) {
        if (g_strcmp0(link->advertise, peer->advertise) == 0)
                return;
        g_free(link->advertise);
        link->advertise = g_strdup(peer->advertise);
        link->n_addresses = 0;
        if (!link->current) {
                link_stop_dialling(link);
                link->wait = link->transport->times.redial_min;
                link_schedule_dial(link, 0);
        }
}

/* all of its connections, the one that is being dialled as well */
static void drop_connections(Link *link, const Barred *barred) {
        for (GList *l = link->transport->connections.head, *next; l; l = next) {
                Connection *connection = l->data;
                const ConnectionHandler *handler = connection->handler;

                next = l->next;
                if (connection->owner != link ||
                                (handler != &dialling_handler && handler != &awaiting_handler &&
                                                handler != &up_handler && handler != &retired_handler))
                        continue;
                if (barred && connection->state == CONNECTION_OPEN)
                        handshake_reject(connection, &(Refusal){ .kind = REFUSAL_BARRED }, barred);
                else
                        connection_drop(connection);
        }
        link->current = NULL;
        link->dialling = NULL;
}

static void link_free(void *userdata) {
        Link *link = userdata;

        report_down(link, link_by_node_id(link->transport, link->node_id) ? "its key or cluster has changed"
                                                                          : "removed from the cluster");
        g_free(link->node_id);
        g_free(link->advertise);
        g_free(link);
}

void link_remove(Link *link, const Barred *barred) {
        assert(link);

        link->removed = true;
        link_stop_dialling(link);
        link->redial = sd_event_source_disable_unref(link->redial);
        drop_connections(link, barred);
        incoming_calls_forget(link->transport, link);
        if (link->transport->closing)
                call_table_done(&link->calls, -ECANCELED, "this node is shutting down");
        else
                call_table_done(&link->calls, -ECONNRESET, "the connection was closed");
        transport_later(link->transport, link_free, link);
}
