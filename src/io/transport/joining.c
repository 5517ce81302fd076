/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The dialling side of joining. Tries each address, then sends hello and join.probe. A probe ends there; a
 * join session continues with join.prove. A session can also take over an accepted connection. */

#include <assert.h>
#include <errno.h>
#include <gnutls/gnutls.h>
#include <string.h>

#include "base/limits.h"
#include "transport/state.h"
#include "wire/codec.h"

struct JoinSession {
        Transport *transport;
        GList in_sessions;
        char *address;
        usec_t deadline;
        bool is_probe;
        bool wants_only_key; /* of a probe */
        bool over;           /* the callback has run, or was cancelled */

        join_probe_t probed;
        join_done_t done;
        void *userdata;

        Fingerprint expected;
        char *cluster_id;
        JoinKey key;
        char *invitation; /* if the key is that of an invitation */
        /* the key is that of the other side's token; otherwise it is the cluster secret */
        bool has_node_token;

        Resolve *resolve;
        Rivals *rivals;
        Address addresses[ADDRESSES_MAX];
        size_t n_addresses;
        size_t next_address;
        Connection *connection;
        sd_event_source *timer;
        CallTable calls;
        unsigned n_calls_allowed; /* to the other side */

        /* of the other side */
        char fingerprint[FINGERPRINT_TEXT_SIZE];
        char *certificate;
        JoinState *state;
        uint64_t level;
};

static void release(void *userdata) {
        JoinSession *session = userdata;

        g_free(session->address);
        g_free(session->cluster_id);
        g_free(session->invitation);
        g_free(session->certificate);
        (void) join_state_free(session->state);
        gnutls_memset(&session->key, 0, sizeof session->key);
        g_free(session);
}

static void disconnect(JoinSession *session) {
        session->rivals = rivals_free(session->rivals);
        session->timer = sd_event_source_disable_unref(session->timer);
        if (session->connection && session->connection->dialled)
                connection_drop(session->connection);
        else if (session->connection) /* the answer to the request may still be queued */
                connection_finish(session->connection, session->transport->times.untrusted);
        session->connection = NULL;
}

JoinSession *join_session_free(JoinSession *session) {
        if (!session)
                return NULL;

        session->over = true;
        session->resolve = resolve_cancel(session->resolve);
        disconnect(session);
        if (!session->transport) { /* already freed */
                release(session);
                return NULL;
        }
        call_table_done(&session->calls, -ECANCELED, "cancelled");
        g_queue_unlink(&session->transport->sessions, &session->in_sessions);
        transport_later(session->transport, release, session); /* a running callback may still use it */
        return NULL;
}

/* Reports the error and frees the session. */
static void G_GNUC_PRINTF(3, 4) fail(JoinSession *session, int error, const char *format, ...) {
        g_autofree char *sentence = NULL;
        va_list ap;

        if (session->over)
                return;
        session->over = true;

        va_start(ap, format);
        sentence = g_strdup_vprintf(format, ap);
        va_end(ap);

        if (session->is_probe)
                session->probed(session->userdata, error, session->fingerprint, NULL, sentence);
        else
                session->done(session->userdata, error, NULL, sentence);
        (void) join_session_free(session);
}

static void fail_connection(JoinSession *session, int error, const char *address, const char *why) {
        if (session->invitation)
                fail(session, error,
                                "The connection to %s failed: %s. Check that quptime runs there and that "
                                "the firewall allows the port.",
                                address, why);
        else
                fail(session, error,
                                "The connection to %s failed: %s. If that host is not initialized, run "
                                "\"quctl "
                                "init\" there. Otherwise, check the address and the firewall. If that host "
                                "is behind NAT, use \"quctl node invite\".",
                                address, why);
}

void join_session_abandon(JoinSession *session) {
        Transport *transport = session->transport;

        if (!session->over) {
                fail(session, -ECANCELED,
                                "This node is shutting down. Run \"quctl node add\" on another node.");
                return;
        }
        /* the caller owns the session and frees it later */
        disconnect(session);
        call_table_done(&session->calls, -ECANCELED, "this node is shutting down");
        g_queue_unlink(&transport->sessions, &session->in_sessions);
        session->transport = NULL;
}

static int on_deadline(sd_event_source *source, uint64_t usec, void *userdata) {
        JoinSession *session = userdata;

        if (session->over) { /* the caller owns the session */
                if (session->connection)
                        connection_end(session->connection, -ETIMEDOUT, "joining took too long");
        } else
                fail(session, -ETIMEDOUT,
                                "Timed out waiting for %s. Check that quptime runs there and that the "
                                "firewall allows the port.",
                                session->address);
        return 0;
}

/* For the reply to a call. The other node's errors are full sentences, local ones are fragments. */
static bool has_failed(JoinSession *session, int error, const char *text) {
        if (error == -EREMOTE)
                fail(session, error, "%s", text);
        else if (error < 0)
                fail_connection(session, error, session->address, text);
        return error < 0 || session->over;
}

static void establish(JoinSession *session) {
        session->over = true;
        session->certificate = tls_peer_certificate(session->connection->tls);
        connection_set_limits(session->connection, SMALL_FILE_MAX_BYTES, SEND_QUEUE_MAX_BYTES);
}

static void succeed(JoinSession *session) {
        Transport *transport = session->transport;

        establish(session);
        transport_log(transport, TRANSPORT_EVENT_JOIN_PROVEN, session->connection->address_text,
                        session->state->node_id, connection_fingerprint(session->connection),
                        session->invitation || session->has_node_token
                                        ? "accepted the token"
                                        : "authenticated with the cluster secret");
        session->done(session->userdata, 0, session, NULL);
}

static void on_proven(void *userdata, int error, const char *result, const char *text) {
        JoinSession *session = userdata;
        _cleanup_(proof_freep) Proof *proof = NULL;

        if (has_failed(session, error, text))
                return;
        proof = message_params(&proof_type, &(Envelope){ .params = (char *) result });
        if (!proof)
                fail(session, -EPROTO,
                                "%s sent an invalid response. Check that both nodes run the same version of "
                                "quptime.",
                                session->address);
        else if (proof->wrong && session->invitation)
                fail(session, -EACCES, INVITATION_GONE_TEXT);
        else if (proof->wrong)
                fail(session, -EACCES,
                                "%s has a different cluster secret. On that node, run \"quctl node reset\", "
                                "then \"quctl init\" with --secret-file and the secret of this cluster. Or "
                                "run \"quctl node token\" there, which needs no secret.",
                                session->address);
        else if (!join_proof_verify(session->connection, &session->key, JOIN_LISTENER, session->cluster_id,
                                 proof->proof)) {
                transport_log(session->transport, TRANSPORT_EVENT_JOIN_FAILED,
                                session->connection->address_text, session->state->node_id,
                                connection_fingerprint(session->connection),
                                "accepted this node's proof of the cluster secret, but sent an invalid "
                                "proof");
                fail(session, -EACCES,
                                "%s does not know the cluster secret. Another host may be impersonating the "
                                "node. Check the address and the fingerprint.",
                                session->address);
        } else
                succeed(session);
}

static void prove(JoinSession *session) {
        g_autofree char *params = NULL, *hex = NULL;

        hex = join_proof_make(session->connection, &session->key, JOIN_DIALLER, session->cluster_id);
        if (!hex) {
                fail(session, -EIO,
                                "Cannot derive a key from the TLS connection. Run \"quctl node add\" "
                                "again.");
                return;
        }
        params = codec_encode_text(&proof_type, &(Proof){ .cluster_id = session->cluster_id,
                                                                .invitation = session->invitation,
                                                                .proof = hex });
        if (call_table_send(&session->calls, session->connection, METHOD_JOIN_PROVE, params,
                            /* urgent= */ false, session->deadline, on_proven, session) < 0)
                fail(session, -ECONNRESET, "The connection was lost. Run \"quctl node add\" again.");
}

static void finish_probe(JoinSession *session) {
        session->over = true;
        session->probed(session->userdata, 0, session->fingerprint, session->state, NULL);
        (void) join_session_free(session);
}

static void on_state(void *userdata, int error, const char *result, const char *text) {
        JoinSession *session = userdata;

        if (has_failed(session, error, text))
                return;
        session->state = message_params(&join_state_type, &(Envelope){ .params = (char *) result });
        if (!session->state)
                fail(session, -EPROTO,
                                "%s sent an invalid response. Check that both nodes run the same version of "
                                "quptime.",
                                session->address);
        else if (session->has_node_token && !session->state->is_free)
                fail(session, -EBUSY, "%s is not alone and empty.", session->address);
        else if (!session->is_probe)
                prove(session);
        else
                finish_probe(session);
}

static void probe(JoinSession *session) {
        if (call_table_send(&session->calls, session->connection, METHOD_JOIN_PROBE, NULL,
                            /* urgent= */ false, session->deadline, on_state, session) < 0)
                fail(session, -ECONNRESET, "The connection was lost. Run \"quctl node add\" again.");
}

static void on_open(Connection *connection) {
        JoinSession *session = connection->owner;
        Transport *transport = session->transport;
        const Fingerprint *fingerprint = connection_fingerprint(connection);

        (void) fingerprint_to_string(fingerprint, session->fingerprint);
        if (session->wants_only_key) {
                finish_probe(session);
                return;
        }
        if (session->invitation && !fingerprint_equal(fingerprint, &session->expected)) {
                fail(session, -EKEYREJECTED,
                                "The host at %s does not have the key in the token. Check the addresses in "
                                "\"quctl node list\" on the cluster, then create a new token.",
                                session->address);
                return;
        }
        if (fingerprint_equal(fingerprint, identity_fingerprint(transport->identity))) {
                fail(session, -ELOOP, "%s is this node itself. Use the address of the new node.",
                                session->address);
                return;
        }
        if (!session->is_probe && !fingerprint_equal(fingerprint, &session->expected)) {
                fail(session, -EKEYREJECTED,
                                "%s presented the key %s, not the one that was confirmed. Check the address "
                                "and the fingerprint.",
                                session->address, session->fingerprint);
                return;
        }
        handshake_send_hello(connection, (Hello){ .cluster_id = session->cluster_id });
}

static void on_refusal(JoinSession *session, const Envelope *envelope) {
        _cleanup_(refusal_freep) Refusal *refusal = message_params(&refusal_type, envelope);

        if (session->over)
                connection_end(session->connection, -EREMOTE, "refused");
        else if (session->invitation && refusal &&
                        (refusal->kind == REFUSAL_CLUSTER || refusal->kind == REFUSAL_BARRED))
                fail(session, -EREMOTE,
                                "An earlier join of this node was interrupted. Run \"quctl node reset\" "
                                "here. If the cluster still lists this node, remove it. Then create a new "
                                "token.");
        else if (session->has_node_token && refusal && refusal->kind != REFUSAL_OTHER)
                fail(session, refusal->kind == REFUSAL_DUPLICATE ? -EEXIST : -EBUSY,
                                "%s knows this node already.", session->address);
        else
                fail(session, -EREMOTE, "%s rejected the connection: %s.", session->address,
                                refusal && refusal->reason ? refusal->reason : "no reason given");
}

static void on_member_call(JoinSession *session, const Envelope *envelope) {
        Transport *transport = session->transport;
        const Joiner member = {
                .node_id = session->state->node_id,
                .fingerprint = session->fingerprint,
                .certificate = session->certificate,
                .cluster_id = session->state->cluster_id ?: "",
                .address = session->connection->address_text,
        };

        session->n_calls_allowed--;
        if (transport->callbacks.join_call)
                transport->callbacks.join_call(transport->userdata, &member, envelope->method,
                                envelope->params ?: "{}",
                                incoming_call_new(transport, NULL, session->connection, envelope->id));
}

static void on_message(Connection *connection, const Envelope *envelope) {
        JoinSession *session = connection->owner;
        _cleanup_(hello_freep) Hello *hello = NULL;

        if (!envelope->method || !*envelope->method) {
                call_table_answer(&session->calls, envelope);
                return;
        }
        if (strcmp(envelope->method, METHOD_REFUSED) == 0) {
                on_refusal(session, envelope);
                return;
        }
        if (envelope->id > 0 && session->n_calls_allowed > 0) {
                on_member_call(session, envelope);
                return;
        }
        if (strcmp(envelope->method, METHOD_HELLO) != 0 || session->state || session->over)
                return;
        hello = message_params(&hello_type, envelope);
        if (!hello)
                fail(session, -EPROTO,
                                "%s does not use the quptime protocol. Check the address and the port.",
                                session->address);
        else if (!hello->stranger)
                fail(session, -EEXIST,
                                "%s is node %s, which is already in a cluster with this node. See \"quctl "
                                "node list\".",
                                session->address, hello->node_id);
        else {
                session->level = hello->level;
                probe(session);
        }
}

static void dial_next(JoinSession *session);

static void on_closed(Connection *connection, int error, const char *why) {
        JoinSession *session = connection->owner;
        g_autofree char *reason = g_strdup(why);

        session->connection = NULL;
        if (session->over)
                call_table_fail(&session->calls, connection, error, reason);
        else if (!*session->fingerprint && error != -EPROTO && session->next_address < session->n_addresses)
                dial_next(session);
        else
                fail_connection(session, error, connection->address_text, reason);
}

static const ConnectionHandler session_handler = {
        .open = on_open, .message = on_message, .closed = on_closed
};

static void dial_next(JoinSession *session) {
        Transport *transport = session->transport;
        int r = -EHOSTUNREACH;

        while (session->next_address < session->n_addresses) {
                r = connection_dial(transport->event, transport->identity,
                                &session->addresses[session->next_address++], transport->times.user_timeout,
                                &session_handler, &session->connection);
                if (r < 0)
                        continue;
                session->connection->owner = session;
                connection_enlist(session->connection, transport, &transport->connections);
                (void) rivals_free(session->rivals);
                session->rivals = rivals_new(&session->connection, session->addresses, session->n_addresses);
                return;
        }
        fail_connection(session, r, session->address, g_strerror(-r));
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        JoinSession *session = userdata;

        session->resolve = NULL;
        if (answer->result != RESOLVE_FOUND && session->invitation) {
                fail(session, -ENXIO, "The connection to %s failed: %s.", session->address, answer->detail);
                return;
        }
        if (answer->result != RESOLVE_FOUND) {
                fail_connection(session, -ENXIO, session->address, answer->detail);
                return;
        }
        memcpy(session->addresses, answer->addresses, answer->n_addresses * sizeof *answer->addresses);
        session->n_addresses = answer->n_addresses;
        dial_next(session);
}

static void report_bad_address(void *userdata) {
        JoinSession *session = userdata;

        fail(session, -EINVAL, "\"%s\" is not host:port. Use an address such as bravo.example.com:9901.",
                        session->address);
}

static JoinSession *join_session_new(
                Transport *transport, const char *address, usec_t deadline_usec, void *userdata) {
        JoinSession *session = g_new0(JoinSession, 1);

        session->transport = transport;
        session->address = g_strdup(address);
        session->deadline = deadline_usec;
        session->userdata = userdata;
        session->in_sessions.data = session;
        g_queue_push_tail_link(&transport->sessions, &session->in_sessions);
        call_table_init(&session->calls, transport);
        return session;
}

static void start(JoinSession *session) {
        Transport *transport = session->transport;
        g_autofree char *host = NULL;
        uint16_t port;

        if (address_split(session->address, &host, &port) < 0) {
                transport_later(transport, report_bad_address, session);
                return;
        }
        (void) sd_event_add_time(transport->event, &session->timer, CLOCK_BOOTTIME, session->deadline,
                        10 * USEC_PER_MSEC, on_deadline, session);
        session->resolve = resolve_start(transport->resolver, host, port, 0, on_resolved, session);
}

void transport_join_probe(Transport *transport, const char *address, usec_t deadline_usec,
                join_probe_t probed, void *userdata) {
        JoinSession *session;

        assert(transport);
        assert(address);
        assert(probed);

        session = join_session_new(transport, address, deadline_usec, userdata);
        session->is_probe = true;
        session->probed = probed;
        session->cluster_id = g_strdup(transport->cluster_id);
        start(session);
}

int transport_fetch_key(Transport *transport, const char *address, usec_t deadline_usec, join_probe_t probed,
                void *userdata) {
        JoinSession *session;

        if (transport->sessions.length >= 2 * PEERS_MAX)
                return -EBUSY;
        session = join_session_new(transport, address, deadline_usec, userdata);
        session->is_probe = session->wants_only_key = true;
        session->probed = probed;
        start(session);
        return 0;
}

JoinSession *join_session_start(Transport *transport, const char *address, const Fingerprint *expected,
                const char *cluster_id, const JoinKey *key, usec_t deadline_usec, join_done_t done,
                void *userdata) {
        JoinSession *session;

        assert(transport);
        assert(address);
        assert(expected);
        assert(cluster_id);
        assert(key);
        assert(done);

        session = join_session_new(transport, address, deadline_usec, userdata);
        session->done = done;
        session->expected = *expected;
        session->cluster_id = g_strdup(cluster_id);
        session->key = *key;
        start(session);
        return session;
}

JoinSession *join_session_start_with_token(Transport *transport, const char *address, const NodeToken *token,
                const char *cluster_id, usec_t deadline_usec, join_done_t done, void *userdata) {
        JoinSession *session = join_session_start(transport, address, &token->fingerprint, cluster_id,
                        &token->key, deadline_usec, done, userdata);

        session->has_node_token = true;
        return session;
}

JoinSession *join_session_start_invited(Transport *transport, const JoinToken *token, size_t node,
                usec_t deadline_usec, join_done_t done, void *userdata) {
        const JoinKey key = invitation_key(&token->key);
        JoinSession *session = join_session_start(transport, token->nodes[node].address,
                        &token->nodes[node].fingerprint, /* cluster_id= */ "", &key, deadline_usec, done,
                        userdata);

        session->invitation = invitation_id(&token->key);
        return session;
}

void join_session_accept_calls(JoinSession *session) {
        assert(session && session->over && session->invitation);
        session->n_calls_allowed = UNTRUSTED_CALLS_MAX;
}

JoinSession *join_session_take_over(const TransportCall *request) {
        Connection *connection = incoming_call_connection(request);
        char *node_id = connection ? unauthenticated_release(connection) : NULL;
        JoinSession *session;

        if (!node_id)
                return NULL;
        /* The connection keeps its own deadline. */
        session = join_session_new(connection->transport, connection->address_text, USEC_INFINITY, NULL);
        session->connection = connection;
        session->state = join_state_new();
        session->state->node_id = node_id;
        session->level = connection->level;
        (void) fingerprint_to_string(connection_fingerprint(connection), session->fingerprint);
        connection_set_handler(connection, &session_handler, session);
        establish(session);
        return session;
}

const char *join_session_node_id(const JoinSession *session) {
        assert(session);
        return session->state->node_id;
}

const char *join_session_fingerprint(const JoinSession *session) {
        assert(session);
        return session->fingerprint;
}

const char *join_session_certificate(const JoinSession *session) {
        assert(session);
        return session->certificate;
}

const char *join_session_address(const JoinSession *session) {
        assert(session && session->connection);
        return session->connection->address_text;
}

uint64_t join_session_level(const JoinSession *session) {
        assert(session);
        return session->level;
}

int join_session_call(JoinSession *session, const char *method, const char *params, usec_t deadline_usec,
                transport_answer_t answer, void *userdata) {
        assert(session);

        if (!session->connection)
                return -ENOTCONN;
        return call_table_send(&session->calls, session->connection, method, params,
                        /* urgent= */ false, deadline_usec, answer, userdata);
}
