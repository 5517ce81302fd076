/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Searches the certificates that a server sent for a valid path to a trusted one (RFC 8446 section 4.4.2).
 * They may be in any order, and some may be expired or unrelated. GnuTLS verifies each path. */

#include <glib.h>
#include <gnutls/gnutls.h>
#include <gnutls/x509.h>
#include <stdbool.h>
#include <time.h>

#include "base/usec.h"

typedef enum TrustResult {
        TRUST_GOOD,
        TRUST_EXPIRED, /* the path has no other fault */
        TRUST_BAD,     /* the certificate is invalid */
        TRUST_UNABLE   /* this node has no CA certificates, or has reached a limit */
} TrustResult;

typedef struct Trust {
        TrustResult result;
        char *problem; /* NULL with TRUST_GOOD */
        /* With TRUST_GOOD and TRUST_EXPIRED: the earliest end in the path, as CLOCK_REALTIME. Of several
         * paths, the one that lasts longest counts. */
        usec_t end;
        usec_t lifetime;        /* of the certificate that ends then */
        char *end_name;         /* of the CA that ends then; NULL: the server's own certificate does */
        bool is_for_other_host; /* with TRUST_BAD */
        bool lacks_anchor;      /* with TRUST_BAD: no trusted CA has issued it */
        bool is_early;          /* with TRUST_BAD: a certificate of the path is not valid yet */
} Trust;

void trust_clear(Trust *trust);
usec_t chain_lifetime_of(gnutls_x509_crt_t certificate); /* 0: unknown */

typedef struct ServerChain {
        const gnutls_datum_t *sent; /* DER, the server's own first */
        unsigned n_sent;
        const char *host; /* a name without a trailing dot, or a numeric address */
} ServerChain;

/* anchors: from anchor_list_new() */
Trust chain_verify(const ServerChain *chain, GPtrArray *anchors, time_t now);
