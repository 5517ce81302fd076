/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The unencrypted dialogue that makes a server begin TLS, as a function from bytes to bytes. Each protocol
 * is a list of steps. A step sends a request and expects one reply. */

#include "model/check.h"

#define STARTTLS_REPLY_MAX_BYTES 8192

typedef enum StarttlsReply { STARTTLS_INCOMPLETE, STARTTLS_ACCEPTED, STARTTLS_REJECTED } StarttlsReply;

typedef struct StarttlsStep {
        const char *request;
        size_t size; /* of the request; 0: the server speaks first */
        /* NULL in the last step, whose request ends the session after the handshake */
        StarttlsReply (*read)(const char *expected, const char *reply, size_t size);
        const char *expected;
} StarttlsStep;

const StarttlsStep *starttls_first_step(Starttls protocol);
/* reply: all bytes since the request. reterr_detail: for STARTTLS_REJECTED; the caller frees it. */
StarttlsReply starttls_read(const StarttlsStep *step, const char *reply, size_t size, char **reterr_detail);
