/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "transport/handshake.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "transport/state.h"
#include "wire/codec.h"

DEFINE_STRTAB(refusal_kind, RefusalKind, "other", "barred", "duplicate", "cluster");

static const Field hello_fields[] = {
        FIELD(Hello, protocol, FIELD_UINT, .flags = FIELD_REQUIRED),
        FIELD(Hello, node_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Hello, cluster_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Hello, value_format, FIELD_UINT),
        FIELD(Hello, level, FIELD_UINT),
        FIELD(Hello, incarnation, FIELD_UINT),
        FIELD(Hello, stranger, FIELD_BOOL),
};
const ObjectType hello_type = OBJECT_TYPE(Hello, "hello", hello_fields);

static const Field refusal_fields[] = {
        FIELD(Refusal, kind, FIELD_ENUM, .names = &refusal_kind_table),
        FIELD(Refusal, reason, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(Refusal, cluster_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Refusal, version, FIELD_UINT),
        FIELD(Refusal, incarnation, FIELD_UINT),
        FIELD(Refusal, address, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
};
const ObjectType refusal_type = OBJECT_TYPE(Refusal, "refused", refusal_fields);

static const Field proof_fields[] = {
        FIELD(Proof, cluster_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Proof, invitation, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Proof, proof, FIELD_STRING, .max = 2 * JOIN_PROOF_BYTES),
        FIELD(Proof, wrong, FIELD_BOOL),
};
const ObjectType proof_type = OBJECT_TYPE(Proof, "proof", proof_fields);

static const Field join_state_fields[] = {
        FIELD(JoinState, node_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(JoinState, advertise, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
        FIELD(JoinState, cluster_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(JoinState, is_free, FIELD_BOOL),
};
const ObjectType join_state_type = OBJECT_TYPE(JoinState, "state", join_state_fields);

void *message_params(const ObjectType *type, const Envelope *envelope) {
        void *object;

        assert(envelope);

        if (!envelope->params ||
                        codec_decode(type, envelope->params, strlen(envelope->params), &object, NULL) < 0)
                return NULL;
        return object;
}

Hello *handshake_read_hello(const Envelope *envelope) {
        return g_strcmp0(envelope->method, METHOD_HELLO) == 0 ? message_params(&hello_type, envelope) : NULL;
}

static void send_urgent(
                Connection *connection, const char *method, const ObjectType *type, const void *object) {
        g_autofree char *params = codec_encode_text(type, object);

        (void) connection_send(connection, &(Envelope){ .method = (char *) method, .params = params },
                        /* urgent= */ true);
}

void handshake_send_hello(Connection *connection, Hello hello) {
        hello.protocol = WIRE_PROTOCOL_VERSION;
        hello.node_id = (char *) identity_node_id(connection->identity);
        hello.value_format = connection->transport->value_format;
        hello.level = connection->transport->level;
        send_urgent(connection, METHOD_HELLO, &hello_type, &hello);
}

void handshake_reject(Connection *connection, const Refusal *why, const Barred *barred) {
        Transport *transport = connection->transport;
        g_autofree char *sentence = NULL;
        Refusal refusal = *why;

        if (barred) {
                sentence = g_strdup_printf("removed from cluster %s at version %" G_GUINT64_FORMAT,
                                transport->cluster_id, barred->version);
                refusal.reason = sentence;
                refusal.cluster_id = transport->cluster_id;
                refusal.version = barred->version;
        }
        /* a rejected node must not receive queued messages */
        frame_queue_done(&connection->queue);
        frame_queue_init(&connection->queue);
        send_urgent(connection, METHOD_REFUSED, &refusal_type, &refusal);
        connection_finish(connection, USEC_PER_SEC);
}
