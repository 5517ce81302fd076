/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* GnuTLS refuses some paths that RFC 5280 allows. These functions recognize them, so that the node can
 * abstain. They never make a path valid. A path begins with the server's certificate, and ends with the
 * trusted one. */

#include <gnutls/x509.h>
#include <stdbool.h>

/* Whether a standard defines each critical extension, as X.509 does policyConstraints. */
bool chain_extensions_are_standard(const gnutls_x509_crt_t *path, unsigned n);

/* Whether other clients find the host in the server's certificate. GnuTLS gives up at a second common name,
 * or at a long alternative name. */
bool chain_may_name_host(gnutls_x509_crt_t certificate, const char *host);

/* Whether the path provably violates a CA's key usage, path length or name constraints. GnuTLS has the same
 * status for that and for constraints that it cannot apply. */
bool chain_violates_constraints(const gnutls_x509_crt_t *path, unsigned n, const char *host);
