/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* With OpenSSL, libcurl hands over the context of each session, so no function is replaced. The call-backs
 * make the session accept and refuse what one of GnuTLS does, so that nodes of both kinds vote alike. */

#include <glib.h>
#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/rsa.h>
#include <openssl/ssl.h>
#include <string.h>

#include "base/limits.h"
#include "net/curl-tls.h"

#define GROUP_MIN_BITS 1008 /* of Diffie-Hellman, as in GnuTLS */
/* OpenSSL reads on without returning for as long as a server sends anything but data: tickets, new keys,
 * warnings, or a message in tiny pieces. */
#define HANDSHAKE_MESSAGES_MAX 64
#define OTHER_RECORDS_MAX 256

/* Counted, because libcurl may close a connection after its transfer is gone. */
struct CurlTls {
        gnutls_datum_t sent[CHAIN_CERTIFICATES_MAX + 1]; /* one more shows that some are left out */
        unsigned n_sent;
        unsigned n_messages;
        unsigned n_other_records;
        bool has_record; /* the server has begun with a record of TLS */
        bool is_established;
        bool is_tls13;
        bool is_closing;
        bool is_cut_off; /* the socket is no longer read or written */
        TlsFault fault;
};

const char curl_tls_library[] = "OpenSSL/" G_STRINGIFY(OPENSSL_VERSION_MAJOR);

static int context_index = -1;

static CurlTls *tls_of(const SSL *ssl) {
        return SSL_CTX_get_ex_data(SSL_get_SSL_CTX(ssl), context_index);
}

/* ---- faults ---- */

/* Returns whether this is the first fault of the session. */
static bool note(CurlTls *tls, TlsCause cause) {
        if (tls->fault.cause != TLS_NO_FAULT || tls->is_closing)
                return false;
        tls->fault.cause = cause;
        tls->fault.in_handshake = !tls->is_established;
        return true;
}

static TlsCause cause_of(const CurlTls *tls, unsigned long error) {
        /* Later versions add a general error after this one. */
        if (ERR_GET_REASON(ERR_peek_error()) == SSL_R_DECRYPTION_FAILED_OR_BAD_RECORD_MAC)
                return TLS_DAMAGED;

        switch (ERR_GET_LIB(error) == ERR_LIB_SSL ? ERR_GET_REASON(error) : 0) {
        case SSL_R_UNSUPPORTED_PROTOCOL:
                return TLS_OLD_VERSION;
        case SSL_R_BAD_SIGNATURE:
                return TLS_WRONG_KEY;
        case ERR_R_ASN1_LIB:
        case SSL_R_UNABLE_TO_FIND_PUBLIC_KEY_PARAMETERS:
                return TLS_MALFORMED_CERTIFICATE;
        case SSL_R_EXCESSIVE_MESSAGE_SIZE:
                return TLS_LARGE_CHAIN;
        default:
                return tls->has_record ? TLS_INVALID : TLS_NOT_TLS;
        }
}

/* libcurl empties the queue of errors before it returns. */
static void on_state(const SSL *ssl, int where, int value) {
        const unsigned long error = ERR_peek_last_error();
        const unsigned alert = (unsigned) value & 0xff;
        CurlTls *tls = tls_of(ssl);

        if (where & SSL_CB_HANDSHAKE_DONE) {
                tls->is_established = true;
                tls->is_tls13 = SSL_version(ssl) == TLS1_3_VERSION;
        } else if (where & SSL_CB_ALERT && alert == SSL_AD_CLOSE_NOTIFY) {
                if (!tls->is_established)
                        (void) note(tls, TLS_BROKEN);
                tls->is_closing = true;
        } else if (where == SSL_CB_READ_ALERT) {
                if ((value >> 8 == SSL3_AL_FATAL || tls->is_tls13) && note(tls, TLS_ALERT))
                        tls->fault.alert = alert;
        } else if (where & (SSL_CB_ALERT | SSL_CB_EXIT) && error != 0 && note(tls, cause_of(tls, error)))
                tls->fault.phrase = ERR_reason_error_string(error) ?: "unknown error";
}

/* ---- the socket ---- */

static long on_socket(BIO *bio, int operation, const char *bytes, size_t size, int argi, long argl,
                int result, size_t *n_done) {
        CurlTls *tls = (CurlTls *) BIO_get_callback_arg(bio);
        const int kind = operation & ~BIO_CB_RETURN;

        if (kind != BIO_CB_READ && kind != BIO_CB_WRITE)
                return result;
        if (!(operation & BIO_CB_RETURN) && tls->is_cut_off) {
                BIO_clear_retry_flags(bio);
                return -1;
        }
        if (result <= 0 && !BIO_should_retry(bio))
                (void) note(tls, result == 0 ? TLS_CLOSED : TLS_BROKEN);
        return result;
}

/* A call-back for messages cannot fail. So the next use of the socket does. */
static void cut_off(CurlTls *tls, TlsCause cause) {
        (void) note(tls, cause);
        tls->is_cut_off = true;
}

/* With TLS 1.3, an encrypted record comes here twice: as data, then with its true type. */
static void take_record(CurlTls *tls, unsigned type) {
        if (type >= SSL3_RT_CHANGE_CIPHER_SPEC && type <= SSL3_RT_APPLICATION_DATA)
                tls->has_record = true;
        if (type != SSL3_RT_APPLICATION_DATA && ++tls->n_other_records > OTHER_RECORDS_MAX)
                cut_off(tls, TLS_LONG_HANDSHAKE);
}

static void take_message(CurlTls *tls, unsigned type) {
        if (type == SSL3_MT_CERTIFICATE_REQUEST)
                tls->fault.wants_certificate = true;
        if (type == SSL3_MT_HELLO_REQUEST && tls->is_established)
                cut_off(tls, TLS_RENEGOTIATION);
        if (++tls->n_messages > HANDSHAKE_MESSAGES_MAX)
                cut_off(tls, TLS_LONG_HANDSHAKE);
}

static void on_message(int is_outgoing, int version, int content, const void *data, size_t size, SSL *ssl,
                void *userdata) {
        const uint8_t *bytes = data;
        CurlTls *tls = tls_of(ssl);

        if (size == 0)
                return;
        if (!is_outgoing && (content == SSL3_RT_HEADER || content == SSL3_RT_INNER_CONTENT_TYPE))
                take_record(tls, bytes[0]);
        if (content != SSL3_RT_HANDSHAKE)
                return;
        if (!is_outgoing)
                take_message(tls, bytes[0]);
        else if (bytes[0] == SSL3_MT_CERTIFICATE_VERIFY)
                tls->fault.sent_certificate = true;
        else if (bytes[0] == SSL3_MT_CLIENT_HELLO) {
                BIO_set_callback_arg(SSL_get_rbio(ssl), (char *) tls);
                BIO_set_callback_ex(SSL_get_rbio(ssl), on_socket);
        }
}

/* ---- keys and certificates ---- */

/* OpenSSL does not calculate with such a key, and would call the signature wrong. */
static bool is_costly(const EVP_PKEY *key) {
        BIGNUM *exponent = NULL;
        int exponent_bits;

        if (!key || (!EVP_PKEY_is_a(key, "RSA") && !EVP_PKEY_is_a(key, "RSA-PSS")) ||
                        EVP_PKEY_get_bits(key) <= OPENSSL_RSA_SMALL_MODULUS_BITS)
                return false;
        (void) EVP_PKEY_get_bn_param(key, OSSL_PKEY_PARAM_RSA_E, &exponent);
        exponent_bits = exponent ? BN_num_bits(exponent) : 0;
        BN_free(exponent);
        return EVP_PKEY_get_bits(key) > OPENSSL_RSA_MAX_MODULUS_BITS ||
               exponent_bits > OPENSSL_RSA_MAX_PUBEXP_BITS;
}

/* Only copies them. The caller verifies them before it sends anything. */
static int on_certificates(X509_STORE_CTX *store, void *userdata) {
        const STACK_OF(X509) *chain = X509_STORE_CTX_get0_untrusted(store);
        CurlTls *tls = userdata;

        if (is_costly(X509_get0_pubkey(X509_STORE_CTX_get0_cert(store)))) {
                (void) note(tls, TLS_COSTLY_KEY);
                return 0;
        }
        for (int i = 0; i < sk_X509_num(chain) && tls->n_sent < G_N_ELEMENTS(tls->sent); i++) {
                gnutls_datum_t *copy = &tls->sent[tls->n_sent];
                const int size = i2d_X509(sk_X509_value(chain, i), &copy->data);

                if (size <= 0)
                        return 0;
                copy->size = (unsigned) size;
                tls->n_sent++;
        }
        return 1;
}

/* Replaces the security level. The host's lists of ciphers and signatures still apply. */
static int on_security(const SSL *ssl, const SSL_CTX *context, int operation, int strength, int id,
                void *other, void *userdata) {
        int bits;

        if (operation != SSL_SECOP_TMP_DH || !ssl)
                return 1;
        bits = EVP_PKEY_get_bits(other);
        if (bits >= GROUP_MIN_BITS && bits <= TLS_GROUP_MAX_BITS)
                return 1;
        (void) note(tls_of(ssl), bits > TLS_GROUP_MAX_BITS ? TLS_COSTLY_KEY : TLS_SMALL_GROUP);
        return 0;
}

/* ---- lifecycle ---- */

static CURLcode on_context(CURL *easy, void *data, void *userdata) {
        SSL_CTX *context = data;
        CurlTls *tls = userdata;

        if (!SSL_CTX_set_ex_data(context, context_index, tls))
                return CURLE_OUT_OF_MEMORY;
        (void) g_rc_box_acquire(tls);
        /* A server that lacks secure renegotiation does no harm, since there is none. */
        (void) SSL_CTX_set_options(context, SSL_OP_NO_RENEGOTIATION | SSL_OP_LEGACY_SERVER_CONNECT);
        SSL_CTX_set_post_handshake_auth(context, 0);
        (void) SSL_CTX_set_read_ahead(context, 0); /* so that cut_off() works at once */
        (void) SSL_CTX_set_max_cert_list(context, CHAIN_OPENSSL_MAX_BYTES);
        SSL_CTX_set_verify(
                        context, SSL_VERIFY_PEER, NULL); /* or a refusal of on_certificates() is ignored */
        SSL_CTX_set_cert_verify_callback(context, on_certificates, tls);
        SSL_CTX_set_security_callback(context, on_security);
        SSL_CTX_set_info_callback(context, on_state);
        SSL_CTX_set_msg_callback(context, on_message);
        return CURLE_OK;
}

static void on_context_freed(
                void *context, void *tls, CRYPTO_EX_DATA *all, int index, long argl, void *argp) {
        (void) curl_tls_free(tls);
}

/* Forks of OpenSSL and other major versions have the same number in libcurl, but other structures. */
bool curl_tls_select(void) {
        if (curl_global_sslset(CURLSSLBACKEND_OPENSSL, NULL, NULL) != CURLSSLSET_OK ||
                        !strstr(curl_version_info(CURLVERSION_NOW)->ssl_version, curl_tls_library))
                return false;
        if (context_index < 0)
                context_index = SSL_CTX_get_ex_new_index(0, NULL, NULL, NULL, on_context_freed);
        return context_index >= 0;
}

CurlTls *curl_tls_new(CURL *easy) {
        CurlTls *tls = g_rc_box_new0(CurlTls);

        /* Without a password, OpenSSL would ask the terminal for that of an encrypted key. */
        if (curl_easy_setopt(easy, CURLOPT_SSL_CTX_FUNCTION, on_context) != CURLE_OK ||
                        curl_easy_setopt(easy, CURLOPT_SSL_CTX_DATA, tls) != CURLE_OK ||
                        curl_easy_setopt(easy, CURLOPT_KEYPASSWD, "") != CURLE_OK)
                return curl_tls_free(tls);
        return tls;
}

static void tls_clear(void *data) {
        CurlTls *tls = data;

        for (unsigned i = 0; i < tls->n_sent; i++)
                OPENSSL_free(tls->sent[i].data);
}

CurlTls *curl_tls_free(CurlTls *tls) {
        if (tls)
                g_rc_box_release_full(tls, tls_clear);
        return NULL;
}

void curl_tls_enter(void) {
}

void curl_tls_leave(void) {
}

bool curl_tls_peer(CurlTls *tls, TlsPeer *ret) {
        if (!tls->is_established)
                return false;
        *ret = (TlsPeer){ .sent = tls->sent, .n_sent = tls->n_sent, .is_tls13 = tls->is_tls13 };
        return true;
}

/* A fault may also come from closing a session after another error. Some versions of libcurl take a
 * connection that is closed without a goodbye for an ordinary end. */
TlsFault curl_tls_take_fault(CurlTls *tls, CURLcode code, const char *error) {
        if (tls->fault.in_handshake || tls->is_cut_off || code == CURLE_SEND_ERROR ||
                        code == CURLE_GOT_NOTHING || strstr(error, "SSL_read"))
                return tls->fault;
        return (TlsFault){};
}
