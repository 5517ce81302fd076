/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Limits the cost of public keys. The other side of a connection chooses them, and this node must calculate
 * with them on its event loop before it can verify anything. GnuTLS has no upper limits. */

#include <gnutls/x509.h>
#include <stdbool.h>

#define TLS_GROUP_MAX_BITS 4096 /* of Diffie-Hellman; what POWER_COST_MAX allows with any exponent */
#define KEY_COST_ERROR GNUTLS_E_CONSTRAINT_ERROR

bool key_is_costly(gnutls_x509_crt_t certificate);
/* For GNUTLS_HANDSHAKE_ANY and GNUTLS_HOOK_BOTH. Ends the handshake with KEY_COST_ERROR before GnuTLS uses a
 * costly key or group. */
int key_cost_hook(gnutls_session_t session, unsigned type, unsigned when, unsigned is_incoming,
                const gnutls_datum_t *message);
