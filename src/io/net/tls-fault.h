/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why a TLS session failed, in the same terms for GnuTLS and OpenSSL. */

#include <stdbool.h>

typedef enum TlsCause {
        TLS_NO_FAULT,
        TLS_ALERT,
        TLS_CLOSED, /* without the goodbye of TLS */
        TLS_BROKEN, /* an error of the socket */
        TLS_NOT_TLS,
        TLS_OLD_VERSION,
        TLS_SMALL_GROUP,
        TLS_WRONG_KEY,
        TLS_NO_CERTIFICATE,
        TLS_LONG_HANDSHAKE,
        TLS_DAMAGED,
        TLS_INVALID, /* in any other way */
        TLS_MALFORMED_CERTIFICATE,

        /* the limits of quptime */
        TLS_COSTLY_KEY,
        TLS_LARGE_CHAIN,
        TLS_RENEGOTIATION,
} TlsCause;

typedef struct TlsFault {
        TlsCause cause;
        const char *phrase; /* of the library, static; for TLS_INVALID and TLS_MALFORMED_CERTIFICATE */
        unsigned alert;     /* RFC 8446 section 6; for TLS_ALERT */
        bool in_handshake;
        bool wants_certificate; /* the server asked for one of the client */
        bool sent_certificate;
} TlsFault;

/* Whether other clients may reach the server. insecure: the user accepts any certificate. */
bool tls_fault_is_own_limit(const TlsFault *fault, bool insecure);
char *tls_fault_text(const TlsFault *fault);  /* begins with "TLS: "; the caller frees */
char *tls_fault_words(const TlsFault *fault); /* the same without that label */
