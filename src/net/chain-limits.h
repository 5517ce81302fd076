/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* GnuTLS refuses some paths that RFC 5280 allows. These functions recognize them, so that the node can
 * abstain. They never make a path valid. A path begins with the server's certificate, and ends with the
 * trusted one. */

#include <gnutls/x509.h>
#include <stdbool.h>

/* Whether X.509 defines each critical extension, as it does policyConstraints. */
bool chain_extensions_are_standard(const gnutls_x509_crt_t *path, unsigned n);

/* Whether the server's names obey the name constraints only if case is ignored (RFC 5280 section 7.2). */
bool chain_names_differ_in_case(const gnutls_x509_crt_t *path, unsigned n);
