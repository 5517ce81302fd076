/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The trusted CA certificates, cached until the file changes. Each verification looks for a change.
 *
 * libcurl reads the bundle for each connection, which costs ten times the handshake. So
 * libcurl's verification is off, and callers must call authorities_trust() before they send anything. */

#include <gnutls/gnutls.h>

#include "base/cleanup.h"
#include "base/usec.h"
#include "net/chain.h"
#include "net/tls-session.h"

#define PEM_DATUM(text) ((gnutls_datum_t){ (unsigned char *) (text), (unsigned) strlen(text) })

typedef struct Authorities Authorities;

/* files: PEM, with NULL at the end; the first one that is not empty counts. It need not be there yet. NULL:
 * the file of the build option ca_bundle, or else FILES_CA_BUNDLE. */
Authorities *authorities_new(const char *const *files);
Authorities *authorities_free(Authorities *authorities);
DEFINE_CLEANUP(Authorities, authorities_free);

/* reads the file again, whether it looks changed or not */
void authorities_reload(Authorities *authorities);
/* How many certificates the file has now. *ret_file is borrowed until the next call. */
unsigned authorities_count(Authorities *authorities, const char **ret_file);

/* host: name or numeric address that the certificate has to be for. ca: if it is set, PEM that replaces
 * the file. Release the result with trust_clear(). */
Trust authorities_trust(Authorities *authorities, const char *ca, const TlsPeer *peer, const char *host);
Trust authorities_trust_chain(
                Authorities *authorities, const char *ca, const ServerChain *chain, time_t now);

/* TRUST_GOOD, with the end and lifetime of the server's certificate if it is readable. */
Trust tls_peer_trust_blindly(const TlsPeer *peer);
