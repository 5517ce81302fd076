/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The TLS session of a probe over its own connection, with a limit on the bytes that the server may send.
 * The caller verifies the certificate. Private to probes/. */

#include "net/tls-session.h"
#include "probes/probe.h"

typedef struct TlsClient {
        Probe *probe;
        int fd; /* borrowed */
        gnutls_certificate_credentials_t credentials;
        gnutls_session_t session; /* NULL before tls_client_open() */
        usec_t began_usec;
        size_t n_read;
        unsigned n_warnings;
} TlsClient;

/* name: the one to ask the server for. The client must stay at its address.
 * False: it has ended the probe with an abstention, because the error is this node's own. */
bool tls_client_open(TlsClient *client, Probe *probe, int fd, const char *name);
void tls_client_done(TlsClient *client); /* accepts a zeroed one */

/* Continues the handshake. 1: it is complete, and its time is recorded. 0: call again when `io` is ready.
 * -EPROTO: it has failed. */
int tls_client_shake(TlsClient *client, sd_event_source *io, TlsFault *reterr_fault);
/* Ends the probe for a fault in or after the handshake. hint may be NULL. */
void tls_client_fail(TlsClient *client, const TlsFault *fault, const char *hint);
