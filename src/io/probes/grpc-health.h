/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The request and the answer of gRPC's standard health call, as in doc/health-checking.md and
 * doc/PROTOCOL-HTTP2.md of the gRPC project. No I/O.
 *
 * A server is up only if the call ends with the status 0, and its one message says SERVING. */

#include "model/observation.h"
#include "model/reason.h"
#include "net/http-head.h"

#define GRPC_HEALTH_PATH "/grpc.health.v1.Health/Check"

/* The body of the request. service may be NULL. */
GBytes *grpc_health_request(const char *service);

/* Embedded. It begins with zeros. */
typedef struct GrpcAnswer {
        HttpHead head;
        char *status, *message; /* the values of grpc-status and grpc-message; NULL: none has come */
        size_t n_trailer_bytes;
        GByteArray *body; /* may be NULL */
        bool is_too_large;
} GrpcAnswer;
void grpc_answer_done(GrpcAnswer *answer);

/* Both return false if the answer has exceeded a limit. */
bool grpc_answer_line(GrpcAnswer *answer, const char *line, size_t n); /* of the head or the trailers */
bool grpc_answer_body(GrpcAnswer *answer, const char *piece, size_t n);

/* Whether it can be judged, however the transfer has ended. */
bool grpc_answer_is_conclusive(const GrpcAnswer *answer);
/* More requests could prolong a rate limit, or lock an account. */
bool grpc_answer_asks_for_pause(const GrpcAnswer *answer);
/* Whether it may be wrong only because the request had no secrets. A gateway may also route by them. */
bool grpc_answer_may_need_secrets(const GrpcAnswer *answer);
/* *ret_reason is NULL if the result is OBSERVATION_OK. may_quote: it may contain the server's message. */
ObservationResult grpc_answer_judge(const GrpcAnswer *answer, bool may_quote, Reason **ret_reason);
