/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/tls-key.h"

#include <glib.h>
#include <gnutls/x509.h>

#include "model/beat-key.h"

/* Only the two cheap groups, so that a client cannot choose how long it holds the loop. */
#define PRIORITY                                                                                            \
        "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2:-GROUP-ALL:+GROUP-X25519:+GROUP-SECP256R1:"             \
        "-CIPHER-ALL:+AES-128-GCM:+CHACHA20-POLY1305:+AES-256-GCM"
#define NO_EXPIRY ((time_t) -1)

struct TlsKey {
        gnutls_certificate_credentials_t credentials;
        gnutls_priority_t priority;
};

G_DEFINE_AUTO_CLEANUP_FREE_FUNC(gnutls_x509_privkey_t, gnutls_x509_privkey_deinit, NULL)
G_DEFINE_AUTO_CLEANUP_FREE_FUNC(gnutls_x509_crt_t, gnutls_x509_crt_deinit, NULL)

static int import_key(gnutls_x509_privkey_t key, const char *text) {
        _cleanup_(beat_key_numbers_done) BeatKeyNumbers numbers = {};

        if (beat_key_decode(text, &numbers) < 0)
                return GNUTLS_E_PK_INVALID_PRIVKEY;
        return gnutls_x509_privkey_import_ecc_raw(key, GNUTLS_ECC_CURVE_SECP256R1,
                        &(gnutls_datum_t){ numbers.x, sizeof numbers.x },
                        &(gnutls_datum_t){ numbers.y, sizeof numbers.y },
                        &(gnutls_datum_t){ numbers.secret, sizeof numbers.secret });
}

static int sign_certificate(gnutls_x509_crt_t certificate, gnutls_x509_privkey_t key) {
        static const uint8_t serial = 1;
        int r;

        r = gnutls_x509_crt_set_version(certificate, 3);
        if (r >= 0)
                r = gnutls_x509_crt_set_serial(certificate, &serial, sizeof serial);
        if (r >= 0)
                r = gnutls_x509_crt_set_dn(certificate, "CN=quptime beats", /* err= */ NULL);
        if (r >= 0)
                r = gnutls_x509_crt_set_activation_time(certificate, 0);
        if (r >= 0)
                r = gnutls_x509_crt_set_expiration_time(certificate, NO_EXPIRY);
        if (r >= 0)
                r = gnutls_x509_crt_set_key(certificate, key);
        return r < 0 ? r : gnutls_x509_crt_sign2(certificate, certificate, key, GNUTLS_DIG_SHA256, 0);
}

static int fill_credentials(gnutls_certificate_credentials_t credentials, const char *text) {
        g_auto(gnutls_x509_privkey_t) key = NULL;
        g_auto(gnutls_x509_crt_t) certificate = NULL;
        int r;

        r = gnutls_x509_privkey_init(&key);
        if (r >= 0)
                r = import_key(key, text);
        if (r >= 0)
                r = gnutls_x509_crt_init(&certificate);
        if (r >= 0)
                r = sign_certificate(certificate, key);
        return r < 0 ? r : gnutls_certificate_set_x509_key(credentials, &certificate, 1, key);
}

int tls_key_new(const char *text, TlsKey **ret) {
        _cleanup_(tls_key_unrefp) TlsKey *key = g_rc_box_new0(TlsKey);
        int r;

        r = gnutls_certificate_allocate_credentials(&key->credentials);
        if (r >= 0)
                r = fill_credentials(key->credentials, text);
        if (r >= 0)
                r = gnutls_priority_init(&key->priority, PRIORITY, /* err_pos= */ NULL);
        if (r < 0)
                return r;

        *ret = TAKE_PTR(key);
        return 0;
}

TlsKey *tls_key_ref(TlsKey *key) {
        return g_rc_box_acquire(key);
}

static void key_done(void *p) {
        TlsKey *key = p;

        g_clear_pointer(&key->credentials, gnutls_certificate_free_credentials);
        g_clear_pointer(&key->priority, gnutls_priority_deinit);
}

TlsKey *tls_key_unref(TlsKey *key) {
        if (key)
                g_rc_box_release_full(key, key_done);
        return NULL;
}

int tls_key_apply(const TlsKey *key, gnutls_session_t session) {
        const int r = gnutls_priority_set(session, key->priority);

        return r < 0 ? r : gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, key->credentials);
}
