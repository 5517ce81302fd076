/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The program's side of probes/login-protocol.h. Each call exits if the daemon is gone. */

#include <openssl/ssl.h>
#include <stdbool.h>

#include "probes/login-protocol.h"

typedef struct Request {
        const char *type, *host, *user, *password, *database;
} Request;

/* Its texts live as long as the process. False: the packet is no request of this version. */
bool daemon_read_request(Request *ret);
void daemon_tell(LoginPacketKind kind); /* one that has no content */
/* Shows the server's certificates to the daemon. Returns whether the server may get the password.
 * tls: NULL if it is not known, which the daemon takes for TLS without a certificate. */
bool daemon_trusts_tls(const SSL *tls);
bool daemon_trusts_plain(void);
/* code and words may be "". Only the first line of the words is sent. */
void daemon_tell_result(LoginResult result, const char *code, const char *words);
