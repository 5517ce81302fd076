/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/key-cost.h"

#include <gnutls/abstract.h>
#include <gnutls/crypto.h>
#include <stdint.h>
#include <string.h>

#include "base/limits.h"

#define DIGEST_BYTES 32
#define CHEAP_KEPT 4096

bool key_is_costly(gnutls_x509_crt_t certificate) {
        gnutls_datum_t modulus = {}, exponent = {};
        gnutls_pubkey_t key;
        double cost;

        if (gnutls_pubkey_init(&key) < 0)
                return true;
        /* Elliptic curves have fixed costs. */
        if (gnutls_pubkey_import_x509(key, certificate, 0) >= 0 &&
                        gnutls_pubkey_export_rsa_raw2(key, &modulus, &exponent, GNUTLS_EXPORT_FLAG_NO_LZ) <
                                        0)
                (void) gnutls_pubkey_export_dsa_raw2(
                                key, &modulus, &exponent, NULL, NULL, GNUTLS_EXPORT_FLAG_NO_LZ);
        cost = (8.0 * modulus.size) * (8.0 * modulus.size) * (8.0 * exponent.size);
        gnutls_free(modulus.data);
        gnutls_free(exponent.data);
        gnutls_pubkey_deinit(key);
        return cost > POWER_COST_MAX;
}

/* If the certificate is unreadable, GnuTLS fails in the same way, and says why. */
static bool der_is_costly(const gnutls_datum_t *der) {
        gnutls_x509_crt_t certificate;
        bool is_costly;

        if (gnutls_x509_crt_init(&certificate) < 0)
                return true;
        is_costly = gnutls_x509_crt_import(certificate, der, GNUTLS_X509_FMT_DER) >= 0 &&
                    key_is_costly(certificate);
        gnutls_x509_crt_deinit(certificate);
        return is_costly;
}

/* Decoding is slow, and probes see the same certificates again and again. */
static bool peer_is_costly(gnutls_session_t session) {
        static uint8_t cheap[CHEAP_KEPT][DIGEST_BYTES]; /* all sessions run in one thread */
        uint8_t digest[DIGEST_BYTES], *slot;
        unsigned n = 0;
        const gnutls_datum_t *sent = gnutls_certificate_get_peers(session, &n);

        if (!sent || n == 0)
                return false;
        if (gnutls_hash_fast(GNUTLS_DIG_SHA256, sent->data, sent->size, digest) < 0)
                return der_is_costly(sent);
        slot = cheap[(digest[0] << 8 | digest[1]) % CHEAP_KEPT];
        if (memcmp(slot, digest, sizeof digest) != 0 && der_is_costly(sent))
                return true;
        memcpy(slot, digest, sizeof digest);
        return false;
}

/* With TLS 1.3, a server names its group when it asks for a second hello. */
static bool group_is_costly(gnutls_session_t session) {
        const gnutls_group_t group = gnutls_group_get(session);

        return group == GNUTLS_GROUP_FFDHE6144 || group == GNUTLS_GROUP_FFDHE8192 ||
               gnutls_dh_get_prime_bits(session) > TLS_GROUP_MAX_BITS;
}

int key_cost_hook(gnutls_session_t session, unsigned type, unsigned when, unsigned is_incoming,
                const gnutls_datum_t *message) {
        /* The first two are signed. After the third, a client may encrypt with the key. */
        const bool uses_key = is_incoming && when == GNUTLS_HOOK_PRE &&
                              (type == GNUTLS_HANDSHAKE_CERTIFICATE_VERIFY ||
                                              type == GNUTLS_HANDSHAKE_SERVER_KEY_EXCHANGE ||
                                              type == GNUTLS_HANDSHAKE_SERVER_HELLO_DONE);

        return group_is_costly(session) || (uses_key && peer_is_costly(session)) ? KEY_COST_ERROR : 0;
}
