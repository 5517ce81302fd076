/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Digest authentication, RFC 7616. Libcurl's own would open connections past net/dial.h. */

#include "base/cleanup.h"

typedef struct HttpDigest HttpDigest;

/* Takes the first usable challenge from the values of WWW-Authenticate, joined by commas.
 * -ENOENT: none is for Digest. -ENOTSUP: their algorithms are unknown. */
int http_digest_new(const char *challenges, HttpDigest **ret);
HttpDigest *http_digest_free(HttpDigest *digest);
DEFINE_CLEANUP(HttpDigest, http_digest_free);

typedef struct DigestRequest {
        const char *user;
        const char *password;
        const char *method;
        const char *uri;  /* path and query */
        const char *body; /* NULL: none */
        const char *client_nonce;
} DigestRequest;

/* The value of Authorization for the next request. The caller frees. */
char *http_digest_answer(HttpDigest *digest, const DigestRequest *request);
