/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The TLS session inside a transfer of libcurl. Meson chooses curl-gnutls.c or curl-openssl.c, by the
 * library that libcurl uses. Both keep a server from holding the loop, note why a session failed, and leave
 * the certificates to the caller. */

#include <curl/curl.h>

#include "net/tls-session.h"

typedef struct CurlTls CurlTls;

extern const char curl_tls_library[];

/* Before curl_global_init(). false: the libcurl that is loaded uses another library. */
bool curl_tls_select(void);

CurlTls *curl_tls_new(CURL *easy);    /* NULL: no memory */
CurlTls *curl_tls_free(CurlTls *tls); /* NULL is fine */

/* Around each call of libcurl that may work on a session. */
void curl_tls_enter(void);
void curl_tls_leave(void);

/* false: the connection has no TLS, or not yet. */
bool curl_tls_peer(CurlTls *tls, TlsPeer *ret);
/* After a call that has failed with this code and sentence: the fault of TLS that caused it, if any. */
TlsFault curl_tls_take_fault(CurlTls *tls, CURLcode code, const char *error);
