/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/tls-fault.h"

#include <dlfcn.h>
#include <glib.h>
#include <string.h>

#include "net/guards.h"

static _Thread_local bool is_watching;
static _Thread_local TlsFault last_fault;
static _Thread_local gnutls_session_t last_session; /* only compared */

/* ---- noting ---- */

void tls_watch_begin(void) {
        is_watching = true;
        last_fault = (TlsFault){};
        last_session = NULL;
}

TlsFault tls_watch_end(void) {
        is_watching = false;
        return last_fault;
}

void tls_watch_note(gnutls_session_t session, int error, bool in_handshake) {
        /* When libcurl closes a session, it reads once more. */
        if (!is_watching || error >= 0 || !gnutls_error_is_fatal(error) || session == last_session)
                return;
        last_session = session;
        last_fault = (TlsFault){
                .error = error,
                .alert = gnutls_alert_get(session),
                .in_handshake = in_handshake,
                .wants_certificate = gnutls_certificate_client_get_request_status(session),
                .sent_certificate = gnutls_certificate_get_ours(session) != NULL,
        };
}

/* OpenSSL accepts a signature by a key that is certified only for encryption, as the self-signed keys of IIS
 * are. GnuTLS does so only in its compatibility mode. From the start, that mode would also turn off the
 * extended master secret, which is agreed by now. */
static int on_certificate(gnutls_session_t session, unsigned type, unsigned when, unsigned is_incoming,
                const gnutls_datum_t *message) {
        gnutls_session_enable_compatibility_mode(session);
        return 0;
}

int gnutls_handshake(gnutls_session_t session) {
        int (*next)(gnutls_session_t) = dlsym(RTLD_NEXT, "gnutls_handshake");
        const uint64_t n_refused = key_cost_n_refused();
        int r;

        if (is_watching)
                gnutls_handshake_set_hook_function(
                                session, GNUTLS_HANDSHAKE_CERTIFICATE_PKT, GNUTLS_HOOK_PRE, on_certificate);
        r = next(session);
        if (is_watching && key_cost_n_refused() != n_refused) {
                last_session = session;
                last_fault = (TlsFault){
                        .error = GNUTLS_E_PK_INVALID_PUBKEY, .in_handshake = true, .is_too_costly = true
                };
                return last_fault.error;
        }
        tls_watch_note(session, r, /* in_handshake= */ true);
        return r;
}

/* With GnuTLS, libcurl has no option for the priorities. */
int gnutls_priority_set_direct(gnutls_session_t session, const char *priorities, const char **err_pos) {
        int (*next)(gnutls_session_t, const char *, const char **) =
                        dlsym(RTLD_NEXT, "gnutls_priority_set_direct");
        g_autofree char *wider = is_watching && priorities ? g_strconcat(priorities, ":",
                                                                             TLS_PRIORITY_OF_OPENSSL, NULL)
                                                           : NULL;

        return wider && next(session, wider, NULL) >= 0 ? 0 : next(session, priorities, err_pos);
}

/* ---- describing ---- */

bool tls_fault_is_own_limit(const TlsFault *fault) {
        return fault->is_too_costly || fault->error == RENEGOTIATION_REFUSED;
}

bool tls_fault_is_not_tls(const TlsFault *fault) {
        return fault->in_handshake && fault->error == GNUTLS_E_UNEXPECTED_PACKET;
}

static const char *client_certificate_text(const TlsFault *fault) {
        return fault->sent_certificate ? "the server rejects the client certificate"
                                       : "the server requires a client certificate";
}

/* RFC 8446 section 6.2 */
static const char *alert_meaning(const TlsFault *fault) {
        switch (fault->alert) {
        case GNUTLS_A_CERTIFICATE_REQUIRED:
        case GNUTLS_A_BAD_CERTIFICATE:
        case GNUTLS_A_UNSUPPORTED_CERTIFICATE:
        case GNUTLS_A_CERTIFICATE_REVOKED:
        case GNUTLS_A_CERTIFICATE_EXPIRED:
        case GNUTLS_A_CERTIFICATE_UNKNOWN:
        case GNUTLS_A_UNKNOWN_CA:
                return client_certificate_text(fault);
        case GNUTLS_A_HANDSHAKE_FAILURE:
        case GNUTLS_A_INSUFFICIENT_SECURITY:
                return fault->wants_certificate
                                       ? client_certificate_text(fault)
                                       : "the server has no certificate for this name, or no common cipher";
        case GNUTLS_A_PROTOCOL_VERSION:
                return "the server supports neither TLS 1.2 nor TLS 1.3";
        case GNUTLS_A_UNRECOGNIZED_NAME:
                return "the server has no certificate for this name";
        case GNUTLS_A_NO_APPLICATION_PROTOCOL:
                return "the server does not serve HTTP on this port";
        case GNUTLS_A_INTERNAL_ERROR:
                return "the server has an internal error, or no certificate for this name";
        default:
                return fault->wants_certificate ? client_certificate_text(fault)
                                                : "the server ended the session";
        }
}

static const char *error_meaning(const TlsFault *fault) {
        if (fault->is_too_costly)
                return "the server's key or Diffie-Hellman group is larger than quptime accepts";
        if (tls_fault_is_not_tls(fault))
                return "the reply is not TLS";

        switch (fault->error) {
        case RENEGOTIATION_REFUSED:
                return "the server asks for renegotiation, which quptime does not support";
        case GNUTLS_E_PREMATURE_TERMINATION:
        case GNUTLS_E_PULL_ERROR:
        case GNUTLS_E_PUSH_ERROR:
        case GNUTLS_E_SESSION_EOF:
                if (fault->wants_certificate)
                        return "connection closed after the server asked for a client certificate";
                return fault->in_handshake ? "connection closed during the handshake" : "connection closed";
        case GNUTLS_E_UNSUPPORTED_VERSION_PACKET:
                return "the server supports neither TLS 1.2 nor TLS 1.3";
        case GNUTLS_E_DH_PRIME_UNACCEPTABLE:
                return "the server's Diffie-Hellman group is too small";
        case GNUTLS_E_PK_SIG_VERIFY_FAILED:
                return "the server's key does not belong to its certificate";
        case GNUTLS_E_CERTIFICATE_ERROR:
        case GNUTLS_E_NO_CERTIFICATE_FOUND:
                return "the server sent no readable certificate";
        case GNUTLS_E_HANDSHAKE_TOO_LARGE:
                return "the handshake is too long";
        case GNUTLS_E_DECRYPTION_FAILED:
                return "data from the server was damaged";
        default:
                return NULL;
        }
}

static char *in_brackets(const char *meaning, const char *label, const char *phrase) {
        g_autofree char *text = g_strdup(phrase);

        if (g_str_has_suffix(text, "."))
                text[strlen(text) - 1] = 0;
        if (g_ascii_isupper(text[0]) && !g_ascii_isupper(text[1]))
                text[0] = g_ascii_tolower(text[0]);
        return g_strdup_printf("TLS: %s (%s%s)", meaning, label, text);
}

char *tls_fault_text(const TlsFault *fault) {
        if (fault->error == GNUTLS_E_FATAL_ALERT_RECEIVED)
                return in_brackets(alert_meaning(fault),
                                "alert: ", gnutls_alert_get_name(fault->alert) ?: "unknown");
        if (error_meaning(fault))
                return g_strconcat("TLS: ", error_meaning(fault), NULL);
        return in_brackets(fault->in_handshake ? "the server's handshake is invalid"
                                               : "the server sent invalid data",
                        "", gnutls_strerror(fault->error));
}
