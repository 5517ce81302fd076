/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why a TLS session failed. Libcurl reports that only in a sentence, and closes the session first. So the
 * program defines the functions of GnuTLS that libcurl calls, as in key-cost.c, and notes their errors. */

#include <gnutls/gnutls.h>
#include <stdbool.h>

/* What OpenSSL accepts, and GnuTLS by default does not. An addition to a priority string. */
#define TLS_PRIORITY_OF_OPENSSL "+SHA256:+SHA384"

typedef struct TlsFault {
        int error; /* of GnuTLS; 0: none */
        gnutls_alert_description_t alert;
        bool in_handshake;
        bool is_too_costly;     /* a key of the server */
        bool wants_certificate; /* the server asked for one of the client */
        bool sent_certificate;
} TlsFault;

/* Between these two, this thread works on client sessions. Returns the last fault among them. */
void tls_watch_begin(void);
TlsFault tls_watch_end(void);
void tls_watch_note(gnutls_session_t session, int error, bool in_handshake);

bool tls_fault_is_own_limit(const TlsFault *fault); /* other clients may reach the server */
bool tls_fault_is_not_tls(const TlsFault *fault);   /* the server speaks another protocol */
char *tls_fault_text(const TlsFault *fault);        /* begins with "TLS: "; the caller frees */
