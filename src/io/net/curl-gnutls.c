/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* With GnuTLS, libcurl gives no access to a session before its handshake, has no option for the priorities,
 * and reports a failure only in a sentence. So this file replaces three functions that libcurl calls; see
 * net/guards.h. */

#include <string.h>
#include <sys/types.h>

#include "net/curl-tls.h"
#include "net/guards.h"

struct CurlTls {
        CURL *easy;
};

const char curl_tls_library[] = "GnuTLS";

static _Thread_local bool is_in_libcurl;
static _Thread_local TlsFault last_fault;
static _Thread_local gnutls_session_t last_session; /* only compared */

static void note_fault(gnutls_session_t session, const TlsFault *fault) {
        /* When libcurl closes a session, it reads once more. */
        if (!is_in_libcurl || session == last_session)
                return;
        last_session = session;
        last_fault = *fault;
}

int gnutls_init(gnutls_session_t *session, unsigned flags) {
        return REPLACED(gnutls_init)(session, is_in_libcurl ? flags | tls_session_flags() : flags);
}

int gnutls_handshake(gnutls_session_t session) {
        int (*next)(gnutls_session_t) = REPLACED(gnutls_handshake);
        TlsFault fault = {};
        const int r = is_in_libcurl ? tls_session_shake(session, next, &fault) : next(session);

        if (r < 0 && gnutls_error_is_fatal(r))
                note_fault(session, &fault);
        return r;
}

static bool speaks_http2(gnutls_session_t session) {
        gnutls_datum_t name;

        return gnutls_alpn_get_selected_protocol(session, &name) >= 0 && name.size == strlen("h2") &&
               memcmp(name.data, "h2", name.size) == 0;
}

/* With TLS 1.2 a server may ask for a second handshake at any time. Libcurl would wait for it in a loop of
 * its own, without a limit, and the whole daemon with it. */
ssize_t gnutls_record_recv(gnutls_session_t session, void *data, size_t data_size) {
        const ssize_t n = REPLACED(gnutls_record_recv)(session, data, data_size);

        /* HTTP/2 marks the end of a response itself. libcurl 7.88 reads once more after that mark, and would
         * take a close without the goodbye of TLS for an error. */
        if (n == GNUTLS_E_PREMATURE_TERMINATION && is_in_libcurl && speaks_http2(session))
                return 0;
        if (n == GNUTLS_E_REHANDSHAKE || (n < 0 && gnutls_error_is_fatal((int) n))) {
                const TlsFault fault = tls_session_fault(session, (int) n, /* in_handshake= */ false);

                note_fault(session, &fault);
        }
        return n == GNUTLS_E_REHANDSHAKE ? GNUTLS_E_UNSAFE_RENEGOTIATION_DENIED : n;
}

bool curl_tls_select(void) {
        return curl_global_sslset(CURLSSLBACKEND_GNUTLS, NULL, NULL) == CURLSSLSET_OK;
}

CurlTls *curl_tls_new(CURL *easy) {
        CurlTls *tls = g_new(CurlTls, 1);

        tls->easy = easy;
        return tls;
}

CurlTls *curl_tls_free(CurlTls *tls) {
        g_free(tls);
        return NULL;
}

void curl_tls_enter(void) {
        is_in_libcurl = true;
        last_fault = (TlsFault){};
        last_session = NULL;
}

void curl_tls_leave(void) {
        is_in_libcurl = false;
}

bool curl_tls_peer(CurlTls *tls, TlsPeer *ret) {
        struct curl_tlssessioninfo *info = NULL;

        (void) curl_easy_getinfo(tls->easy, CURLINFO_TLS_SSL_PTR, &info);
        if (!info || !info->internals)
                return false;
        *ret = tls_session_peer(info->internals);
        return true;
}

/* A fault may also come from closing a session after another error. */
static bool is_caused_by(const TlsFault *fault, CURLcode code, const char *error) {
        if (fault->in_handshake)
                return code == CURLE_SSL_CONNECT_ERROR;
        if (fault->cause == TLS_RENEGOTIATION)
                return strstr(error, gnutls_strerror(GNUTLS_E_UNSAFE_RENEGOTIATION_DENIED));
        return code == CURLE_SEND_ERROR || strstr(error, fault->phrase);
}

TlsFault curl_tls_take_fault(CurlTls *tls, CURLcode code, const char *error) {
        const TlsFault fault = last_fault;

        if (fault.cause == TLS_NO_FAULT || !is_caused_by(&fault, code, error))
                return (TlsFault){};
        last_fault = (TlsFault){};
        return fault;
}
