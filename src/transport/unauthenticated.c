/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Serves clients whose key is not pinned: the new node's side of joining. After hello, a client may call
 * only join.probe and join.prove. Calls reach the manager only after a valid proof. */

#include <assert.h>
#include <errno.h>
#include <gnutls/gnutls.h>

#include "base/limits.h"
#include "transport/state.h"
#include "wire/codec.h"

/* Connection.owner after the hello */
typedef struct JoinClient {
        char *node_id;
        char *cluster_id; /* proven for; NULL: not yet */
        char *certificate;
        char fingerprint[FINGERPRINT_TEXT_SIZE];
        unsigned n_calls;
} JoinClient;

static const ConnectionHandler hello_handler, call_handler, joining_handler;

static JoinClient *join_client_free(JoinClient *client) {
        if (!client)
                return NULL;
        g_free(client->node_id);
        g_free(client->cluster_id);
        g_free(client->certificate);
        g_free(client);
        return NULL;
}

static void on_closed(Connection *connection, int error, const char *why) {
        JoinClient *client = connection->owner;

        if (error == -EBADMSG || error == -EMSGSIZE || error == -EPROTO)
                transport_log(connection->transport, TRANSPORT_EVENT_PROTOCOL, connection->address_text,
                                NULL, NULL, why);
        connection->owner = join_client_free(client);
}

/* Logs the reason and closes the connection, which frees the client. */
static void reject(Connection *connection, TransportEventKind kind, const char *text) {
        transport_log(connection->transport, kind, connection->address_text, NULL,
                        connection_fingerprint(connection), text);
        connection_end(connection, -ECONNABORTED, text);
}

static void answer(Connection *connection, uint64_t id, const char *result, const char *error) {
        (void) connection_send(connection,
                        &(Envelope){ .id = id, .result = (char *) result, .error = (char *) error },
                        /* urgent= */ false);
}

static void answer_and_finish(Connection *connection, uint64_t id, const char *result, const char *error) {
        answer(connection, id, result, error);
        connection->owner = join_client_free(connection->owner);
        connection_finish(connection, USEC_PER_SEC);
}

static void get_state(Transport *transport, JoinState *state) {
        state->node_id = g_strdup(identity_node_id(transport->identity));
        state->cluster_id = g_strdup(transport->cluster_id);
        if (transport->callbacks.join_state)
                transport->callbacks.join_state(transport->userdata, state);
}

/* Each call costs a reply, and may cost a journal entry. */
static bool exceeds_call_limit(Connection *connection) {
        JoinClient *client = connection->owner;

        if (++client->n_calls <= UNTRUSTED_CALLS_MAX)
                return false;
        reject(connection, TRANSPORT_EVENT_UNAUTHENTICATED, "unauthenticated client sent too many calls");
        return true;
}

static void on_probe(Connection *connection, const Envelope *envelope) {
        _cleanup_(join_state_freep) JoinState *state = join_state_new();
        g_autofree char *result = NULL;

        get_state(connection->transport, state);
        result = codec_encode_text(&join_state_type, state);
        answer(connection, envelope->id, result, NULL);
}

/* Why this node cannot join now, or NULL. */
static char *why_not_joinable(Connection *connection) {
        Transport *transport = connection->transport;
        _cleanup_(join_state_freep) JoinState *state = join_state_new();
        AddressKey key = address_key(&connection->address);

        if (!transport->has_join_key)
                return g_strdup("The new node has no cluster secret. Set cluster_secret in its node.yaml "
                                "and restart it.");
        if (!admission_may_join(&transport->admission, &key, transport_now(transport)))
                return g_strdup("The new node has seen too many failed joins. Wait a minute and try again.");
        get_state(transport, state);
        return state->is_free ? NULL : join_state_refusal(state);
}

static void on_wrong_proof(Connection *connection, const Envelope *envelope) {
        Transport *transport = connection->transport;
        AddressKey key = address_key(&connection->address);

        admission_join_failed(&transport->admission, &key, transport_now(transport));
        transport_log(transport, TRANSPORT_EVENT_JOIN_FAILED, connection->address_text,
                        ((JoinClient *) connection->owner)->node_id, connection_fingerprint(connection),
                        "does not know the cluster secret");
        answer_and_finish(connection, envelope->id, "{\"wrong\":true}", NULL);
}

static void on_right_proof(
                Connection *connection, const Envelope *envelope, const Proof *proof, const char *ours) {
        Transport *transport = connection->transport;
        JoinClient *client = connection->owner;
        g_autofree char *result = codec_encode_text(&proof_type, &(Proof){ .proof = (char *) ours });

        client->cluster_id = g_strdup(proof->cluster_id ?: "");
        client->n_calls = 0;
        client->certificate = tls_peer_certificate(connection->tls);
        connection_trust(connection);
        connection_set_limits(connection, SMALL_FILE_MAX_BYTES, UNTRUSTED_QUEUE_MAX_BYTES);
        connection_set_deadline(connection, usec_add(transport_now(transport), JOIN_SESSION_USEC),
                        -ETIMEDOUT, "joining took too long");
        connection_set_handler(connection, &joining_handler, client);
        answer(connection, envelope->id, result, NULL);
        transport_log(transport, TRANSPORT_EVENT_JOIN_PROVEN, connection->address_text, client->node_id,
                        connection_fingerprint(connection), "authenticated with the cluster secret");
}

static void on_prove(Connection *connection, const Envelope *envelope) {
        g_autofree char *problem = why_not_joinable(connection), *ours = NULL;
        _cleanup_(proof_freep) Proof *proof = NULL;
        const JoinKey *key = &connection->transport->join_key;

        if (problem) {
                transport_log(connection->transport, TRANSPORT_EVENT_UNAUTHENTICATED,
                                connection->address_text, NULL, connection_fingerprint(connection), problem);
                answer_and_finish(connection, envelope->id, NULL, problem);
                return;
        }
        proof = message_params(&proof_type, envelope);
        if (proof && join_proof_verify(connection, key, JOIN_DIALLER, proof->cluster_id, proof->proof))
                ours = join_proof_make(connection, key, JOIN_LISTENER, proof->cluster_id);
        if (ours)
                on_right_proof(connection, envelope, proof, ours);
        else
                on_wrong_proof(connection, envelope);
}

static void on_joiner_message(Connection *connection, const Envelope *envelope) {
        Transport *transport = connection->transport;
        JoinClient *client = connection->owner;
        const Joiner joiner = {
                .node_id = client->node_id,
                .fingerprint = client->fingerprint,
                .certificate = client->certificate,
                .cluster_id = client->cluster_id,
                .address = connection->address_text,
        };
        TransportCall *call;

        if (!envelope->method || !*envelope->method || envelope->id == 0)
                return; /* only calls are expected */
        if (exceeds_call_limit(connection))
                return;
        call = incoming_call_new(transport, NULL, connection, envelope->id);
        if (transport->callbacks.join_call)
                transport->callbacks.join_call(transport->userdata, &joiner, envelope->method,
                                envelope->params ?: "{}", call);
        else
                transport_call_fail(call, "no such method");
}

static void on_call(Connection *connection, const Envelope *envelope) {
        if (envelope->id > 0 && g_strcmp0(envelope->method, METHOD_JOIN_PROBE) == 0) {
                if (!exceeds_call_limit(connection))
                        on_probe(connection, envelope);
        } else if (envelope->id > 0 && g_strcmp0(envelope->method, METHOD_JOIN_PROVE) == 0)
                on_prove(connection, envelope);
        else if (g_strcmp0(envelope->method, METHOD_REFUSED) ==
                        0) /* from a member that already lists this node as joining */
                connection_end(connection, -EREMOTE, "refused");
        else
                reject(connection, TRANSPORT_EVENT_UNAUTHENTICATED,
                                "unauthenticated client sent a message that only nodes may send");
}

static void on_hello(Connection *connection, const Envelope *envelope) {
        _cleanup_(hello_freep) Hello *hello = handshake_read_hello(envelope);
        JoinClient *client;

        if (!hello) {
                reject(connection, TRANSPORT_EVENT_UNAUTHENTICATED,
                                "unauthenticated client did not begin with hello");
                return;
        }
        client = g_new0(JoinClient, 1);
        client->node_id = g_strdup(hello->node_id);
        (void) fingerprint_to_string(connection_fingerprint(connection), client->fingerprint);
        connection_set_handler(connection, &call_handler, client);
        handshake_send_hello(connection, (Hello){ .stranger = true });
}

static const ConnectionHandler hello_handler = { .message = on_hello, .closed = on_closed };
static const ConnectionHandler call_handler = { .message = on_call, .closed = on_closed };
static const ConnectionHandler joining_handler = { .message = on_joiner_message, .closed = on_closed };

void unauthenticated_accept(Transport *transport, Connection *connection) {
        assert(connection->transport == transport);
        connection_set_handler(connection, &hello_handler, NULL);
}

void unauthenticated_free(Connection *connection) {
        if (connection->handler == &call_handler || connection->handler == &joining_handler)
                connection->owner = join_client_free(connection->owner);
}
