/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/tls-fault.h"

#include <glib.h>
#include <gnutls/gnutls.h>

#include "net/detail.h"

bool tls_fault_is_own_limit(const TlsFault *fault, bool insecure) {
        return fault->cause >= TLS_COSTLY_KEY || (insecure && fault->cause == TLS_MALFORMED_CERTIFICATE);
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

static const char *cause_meaning(const TlsFault *fault) {
        switch (fault->cause) {
        case TLS_COSTLY_KEY:
                return "the server's key or Diffie-Hellman group is larger than quptime accepts";
        case TLS_LARGE_CHAIN:
                return "the server's certificates are larger than quptime accepts";
        case TLS_RENEGOTIATION:
                return "the server asks for renegotiation, which quptime does not support";
        case TLS_NOT_TLS:
                return "the reply is not TLS";
        case TLS_CLOSED:
        case TLS_BROKEN:
                if (fault->wants_certificate)
                        return "connection closed after the server asked for a client certificate";
                return fault->in_handshake ? "connection closed during the handshake" : "connection closed";
        case TLS_OLD_VERSION:
                return "the server supports neither TLS 1.2 nor TLS 1.3";
        case TLS_SMALL_GROUP:
                return "the server's Diffie-Hellman group is too small";
        case TLS_WRONG_KEY:
                return "the server's key does not belong to its certificate";
        case TLS_NO_CERTIFICATE:
                return "the server sent no certificate";
        case TLS_LONG_HANDSHAKE:
                return "the handshake is too long";
        case TLS_DAMAGED:
                return "data from the server was damaged";
        default:
                return NULL;
        }
}

static char *in_brackets(const char *meaning, const char *label, const char *phrase) {
        g_autofree char *text = detail_from_sentence(phrase);

        return g_strdup_printf("%s (%s%s)", meaning, label, text);
}

char *tls_fault_words(const TlsFault *fault) {
        if (fault->cause == TLS_ALERT)
                return in_brackets(alert_meaning(fault),
                                "alert: ", gnutls_alert_get_name(fault->alert) ?: "unknown");
        if (fault->cause == TLS_MALFORMED_CERTIFICATE)
                return in_brackets("quptime cannot read the server's certificate", "", fault->phrase);
        if (cause_meaning(fault))
                return g_strdup(cause_meaning(fault));
        return in_brackets(fault->in_handshake ? "the server's handshake is invalid"
                                               : "the server sent invalid data",
                        "", fault->phrase);
}

char *tls_fault_text(const TlsFault *fault) {
        g_autofree char *words = tls_fault_words(fault);

        return g_strconcat("TLS: ", words, NULL);
}
