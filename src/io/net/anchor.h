/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A trusted certificate. GnuTLS needs 25 KiB for a decoded one, and most anchors of a system never issue a
 * target's certificate. So an anchor is decoded when a path needs it. */

#include <glib.h>
#include <gnutls/x509.h>
#include <stdbool.h>

typedef struct Anchor {
        char *subject; /* as from distinguished_name() */
        gnutls_datum_t der;
        gnutls_x509_crt_t decoded;
} Anchor;

/* The anchors in a PEM text. NULL: it has no certificate, or one that cannot be read. */
GPtrArray *anchor_list_new(const char *pem);

/* Borrowed. NULL: GnuTLS has no memory. */
gnutls_x509_crt_t anchor_decode(Anchor *anchor);

/* The subject or the issuer, in the form in which GnuTLS compares them. The caller frees. */
char *distinguished_name(gnutls_x509_crt_t certificate, bool of_issuer);
