/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A mutual TLS 1.3 session on a non-blocking socket. Certificate chains, names and dates are ignored: the
 * caller must compare the key with its pins before it sends anything. Resumption is off, because it would
 * let a removed peer reconnect. */

#include <stdbool.h>
#include <sys/types.h>

#include "transport/identity.h"

typedef struct Tls Tls;

/* fd and identity are borrowed and must outlive the session. */
int tls_new(const TransportIdentity *identity, int fd, bool is_server, Tls **ret);
Tls *tls_free(Tls *tls);
DEFINE_CLEANUP(Tls, tls_free);

/* -EAGAIN: wait for the socket, see tls_wants_write(). -EPROTO: fatal, see tls_error(). */
int tls_handshake(Tls *tls);
ssize_t tls_recv(Tls *tls, void *buffer,
                size_t size); /* 0: the other side has closed; -ECONNRESET: cut off */
/* After -EAGAIN the same bytes must be offered again. */
ssize_t tls_send(Tls *tls, const void *bytes, size_t size);
int tls_bye(Tls *tls); /* closes the sending direction only */

/* questions */
bool tls_wants_write(const Tls *tls);
bool tls_has_pending(const Tls *tls);  /* GnuTLS has buffered data, which poll() does not report */
const char *tls_error(const Tls *tls); /* a phrase */
/* after the handshake */
const Fingerprint *tls_peer_fingerprint(const Tls *tls);
char *tls_peer_certificate(const Tls *tls); /* PEM; caller frees; NULL: none */
int tls_export(const Tls *tls, const char *label, void *ret, size_t size); /* RFC 5705, no context */
