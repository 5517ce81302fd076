/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A client session of GnuTLS with a target or a server, whether a probe or libcurl has created it. */

#include <gnutls/gnutls.h>

#include "net/key-cost.h"
#include "net/tls-fault.h"

/* What the server has shown in its handshake. */
typedef struct TlsPeer {
        const gnutls_datum_t *sent; /* its certificates as DER, borrowed from the session */
        unsigned n_sent;
        bool is_tls13;
} TlsPeer;

/* False if the host's default priorities are invalid. Then no handshake can begin, and libcurl crashes. */
bool tls_session_has_priorities(void);
/* For gnutls_init(). As with OpenSSL, the hello has a key for the first group only. A server that needs
 * another group asks for it, which takes one more round trip. */
unsigned tls_session_flags(void);
/* Continues the handshake by `handshake`, and returns its result. The first call sets what the session
 * accepts. The fault has a meaning only if the error is fatal. */
int tls_session_shake(gnutls_session_t session, int (*handshake)(gnutls_session_t), TlsFault *reterr_fault);
/* error: a fatal one of GnuTLS */
TlsFault tls_session_fault(gnutls_session_t session, int error, bool in_handshake);
TlsPeer tls_session_peer(gnutls_session_t session);
