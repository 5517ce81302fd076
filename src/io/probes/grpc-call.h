/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One call over HTTP/2, from bytes to bytes. No I/O.
 *
 * It uses nghttp2 without libcurl, because the vote needs each frame. libcurl 7.88 drops the trailers if the
 * server retires or closes its connection, and drops the head if a reset follows it. */

#include "base/cleanup.h"
#include "probes/grpc-health.h"

/* Of all frames. It leaves room for the largest answer, and stays below the limit of probes/tls-client.h. */
constexpr size_t GRPC_INPUT_MAX_BYTES = (size_t) 96 * 1024;

typedef struct GrpcCall GrpcCall;

typedef struct GrpcRequest {
        bool is_encrypted;
        const char *authority;    /* unless a header Host replaces it */
        const GPtrArray *headers; /* lines such as "Name: value"; one without a value is not sent */
        const char *service;      /* may be NULL */
} GrpcRequest;

typedef enum GrpcCallState {
        GRPC_CALL_OPEN,
        GRPC_CALL_ANSWERED, /* grpc_answer_judge() decides */
        /* the server has not processed it, so it may be repeated (RFC 9113 section 8.7) */
        GRPC_CALL_REFUSED,
        GRPC_CALL_BROKEN,
} GrpcCallState;

/* request: copied. -ENOMEM: nghttp2 lacks memory. */
[[nodiscard]] int grpc_call_new(const GrpcRequest *request, GrpcCall **ret);
GrpcCall *grpc_call_free(GrpcCall *call);
DEFINE_CLEANUP(GrpcCall, grpc_call_free);

void grpc_call_write(GrpcCall *call, GString *out); /* appends what must be sent now */
void grpc_call_read(GrpcCall *call, const uint8_t *bytes, size_t size);
void grpc_call_note_closed(GrpcCall *call); /* the connection has ended */

[[nodiscard]] GrpcCallState grpc_call_state(const GrpcCall *call);
[[nodiscard]] const GrpcAnswer *grpc_call_answer(const GrpcCall *call);
[[nodiscard]] bool grpc_call_has_heard(const GrpcCall *call); /* any byte */
[[nodiscard]] bool grpc_call_meets_tls(const GrpcCall *call); /* the server has answered with TLS */
/* Why the call is refused or broken. The caller frees. */
[[nodiscard]] char *grpc_call_problem(const GrpcCall *call);
