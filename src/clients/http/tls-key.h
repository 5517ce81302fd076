/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The cluster's key for beats, ready for GnuTLS. Clients pin the key, so its certificate says nothing, and
 * never expires. */

#include <gnutls/gnutls.h>

#include "base/cleanup.h"

typedef struct TlsKey TlsKey;

/* text: see model/beat-key.h. Returns an error of GnuTLS. */
int tls_key_new(const char *text, TlsKey **ret);
TlsKey *tls_key_ref(TlsKey *key);
TlsKey *tls_key_unref(TlsKey *key); /* NULL is fine; returns NULL */
DEFINE_CLEANUP(TlsKey, tls_key_unref);

/* The key must outlive the session. Returns an error of GnuTLS. */
int tls_key_apply(const TlsKey *key, gnutls_session_t session);
