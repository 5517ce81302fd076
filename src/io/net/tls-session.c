/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/tls-session.h"

#include <glib.h>
#include <string.h>

/* Added to the host's defaults. OpenSSL accepts these hashes for CBC ciphers, and GnuTLS by default does
 * not. */
#define PRIORITIES "-VERS-TLS1.0:-VERS-TLS1.1:+SHA256:+SHA384"
#define NO_MESSAGE ((gnutls_handshake_description_t) -1)

static TlsCause cause_of(int error) {
        switch (error) {
        case KEY_COST_ERROR:
                return TLS_COSTLY_KEY;
        case GNUTLS_E_FATAL_ALERT_RECEIVED:
                return TLS_ALERT;
        case GNUTLS_E_PREMATURE_TERMINATION:
                return TLS_CLOSED;
        case GNUTLS_E_PULL_ERROR:
        case GNUTLS_E_PUSH_ERROR:
        case GNUTLS_E_SESSION_EOF:
                return TLS_BROKEN;
        case GNUTLS_E_UNSUPPORTED_VERSION_PACKET:
                return TLS_OLD_VERSION;
        case GNUTLS_E_DH_PRIME_UNACCEPTABLE:
                return TLS_SMALL_GROUP;
        case GNUTLS_E_PK_SIG_VERIFY_FAILED:
                return TLS_WRONG_KEY;
        case GNUTLS_E_CERTIFICATE_ERROR:
        case GNUTLS_E_CERTIFICATE_TIME_ERROR:
        case GNUTLS_E_X509_DUPLICATE_EXTENSION:
        case GNUTLS_E_X509_UNKNOWN_SAN:
        case GNUTLS_E_ASN1_DER_ERROR:
        case GNUTLS_E_ASN1_EMBEDDED_NULL_IN_STRING:
        case GNUTLS_E_ASN1_TAG_ERROR:
        case GNUTLS_E_ASN1_TIME_ERROR:
                return TLS_MALFORMED_CERTIFICATE;
        case GNUTLS_E_NO_CERTIFICATE_FOUND:
                return TLS_NO_CERTIFICATE;
        case GNUTLS_E_HANDSHAKE_TOO_LARGE:
        case GNUTLS_E_TOO_MANY_HANDSHAKE_PACKETS:
                return TLS_LONG_HANDSHAKE;
        case GNUTLS_E_DECRYPTION_FAILED:
                return TLS_DAMAGED;
        case GNUTLS_E_REHANDSHAKE:
                return TLS_RENEGOTIATION;
        default:
                return TLS_INVALID;
        }
}

TlsFault tls_session_fault(gnutls_session_t session, int error, bool in_handshake) {
        return (TlsFault){
                .cause = in_handshake && error == GNUTLS_E_UNEXPECTED_PACKET ? TLS_NOT_TLS : cause_of(error),
                .phrase = gnutls_strerror(error),
                .alert = gnutls_alert_get(session),
                .in_handshake = in_handshake,
                .wants_certificate = gnutls_certificate_client_get_request_status(session),
                .sent_certificate = gnutls_certificate_get_ours(session) != NULL,
        };
}

static int on_message(gnutls_session_t session, unsigned type, unsigned when, unsigned is_incoming,
                const gnutls_datum_t *message) {
        /* OpenSSL accepts a signature by a key that is certified only for encryption, as the self-signed
         * keys of IIS are. GnuTLS does so only in its compatibility mode. From the start, that mode would
         * also turn off the extended master secret, which is agreed by now. */
        if (type == GNUTLS_HANDSHAKE_CERTIFICATE_PKT)
                gnutls_session_enable_compatibility_mode(session);
        /* Stops before GnuTLS would wait for a reply. After such a wait, libcurl 8 ignores any error. */
        return key_cost_hook(session, type, when, is_incoming, message);
}

/* The host's groups, with X25519 first if it is among them. Servers follow this order, and P-256 costs
 * 1.5 times as much. */
static void append_groups(GString *text, gnutls_priority_t defaults) {
        const unsigned *groups;
        const int n = gnutls_priority_group_list(defaults, &groups);

        g_string_append(text, ":-GROUP-ALL");
        for (int i = 0; i < n; i++)
                if (groups[i] == GNUTLS_GROUP_X25519)
                        g_string_append(text, ":+GROUP-X25519");
        for (int i = 0; i < n; i++)
                if (groups[i] != GNUTLS_GROUP_X25519)
                        g_string_append_printf(text, ":+GROUP-%s", gnutls_group_get_name(groups[i]));
}

static void *make_priorities(void *unused) {
        g_autoptr(GString) text = g_string_new(PRIORITIES);
        gnutls_priority_t defaults, priorities;

        if (gnutls_priority_init(&defaults, NULL, NULL) < 0)
                return NULL;
        append_groups(text, defaults);
        gnutls_priority_deinit(defaults);

        /* Up to 3.8.9, a second hello is shuffled again. RFC 8446 forbids that, and LibreSSL refuses it. */
        if (gnutls_check_version("3.8.1"))
                g_string_append(text, ":%NO_SHUFFLE_EXTENSIONS");

        if (gnutls_priority_init2(&priorities, text->str, NULL, GNUTLS_PRIORITY_INIT_DEF_APPEND) < 0)
                return NULL;
        return priorities;
}

/* All sessions share them. NULL if the host's defaults are invalid. */
static gnutls_priority_t get_priorities(void) {
        static GOnce once = G_ONCE_INIT;

        return g_once(&once, make_priorities, NULL);
}

bool tls_session_has_priorities(void) {
        return get_priorities() != NULL;
}

unsigned tls_session_flags(void) {
        gnutls_priority_t priorities = get_priorities();
        const unsigned *groups;
        const int n = priorities ? gnutls_priority_group_list(priorities, &groups) : 0;

        /* GnuTLS puts such a group first in any case, and many servers do not have it. */
        for (int i = 0; i < n; i++)
                if (strstr(gnutls_group_get_name(groups[i]), "MLKEM"))
                        return 0;
        return GNUTLS_KEY_SHARE_TOP;
}

static int set_priorities(gnutls_session_t session) {
        gnutls_priority_t priorities = get_priorities();

        return priorities ? gnutls_priority_set(session, priorities) : GNUTLS_E_NO_PRIORITIES_WERE_SET;
}

int tls_session_shake(gnutls_session_t session, int (*handshake)(gnutls_session_t), TlsFault *reterr_fault) {
        int r = 0;

        if (gnutls_handshake_get_last_out(session) == NO_MESSAGE) {
                gnutls_handshake_set_hook_function(
                                session, GNUTLS_HANDSHAKE_ANY, GNUTLS_HOOK_BOTH, on_message);
                r = set_priorities(session);
        }
        if (r >= 0)
                r = handshake(session);
        if (r < 0)
                *reterr_fault = tls_session_fault(session, r, /* in_handshake= */ true);
        return r;
}

TlsPeer tls_session_peer(gnutls_session_t session) {
        TlsPeer peer = { .is_tls13 = gnutls_protocol_get_version(session) == GNUTLS_TLS1_3 };

        peer.sent = gnutls_certificate_get_peers(session, &peer.n_sent);
        if (!peer.sent)
                peer.n_sent = 0;
        return peer;
}
