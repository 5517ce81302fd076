/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <assert.h>
#include <gnutls/crypto.h>
#include <string.h>

#include "base/names.h"
#include "transport/state.h"

void join_proof(const JoinKey *key, JoinRole role, const uint8_t exporter[static 32],
                const Fingerprint *dialler, const Fingerprint *listener, const char *cluster_id,
                uint8_t ret[static JOIN_PROOF_BYTES]) {
        /* the role prevents a reflection attack */
        const char *name = role == JOIN_DIALLER ? "dialler" : "listener";
        gnutls_hmac_hd_t hmac;

        assert(key);
        assert(cluster_id);

        if (gnutls_hmac_init(&hmac, GNUTLS_MAC_SHA256, key->bytes, sizeof key->bytes) < 0)
                g_error("no HMAC-SHA256");
        (void) gnutls_hmac(hmac, name, strlen(name));
        (void) gnutls_hmac(hmac, exporter, 32);
        (void) gnutls_hmac(hmac, dialler->bytes, sizeof dialler->bytes);
        (void) gnutls_hmac(hmac, listener->bytes, sizeof listener->bytes);
        (void) gnutls_hmac(hmac, cluster_id, strlen(cluster_id));
        gnutls_hmac_deinit(hmac, ret);
}

char *join_proof_make(
                const Connection *connection, const JoinKey *key, JoinRole role, const char *cluster_id) {
        const Fingerprint *local = identity_fingerprint(connection->identity);
        const Fingerprint *remote = connection_fingerprint(connection);
        uint8_t exporter[32];
        JoinKey proof; /* same size and text form */

        if (tls_export(connection->tls, JOIN_EXPORTER_LABEL, exporter, sizeof exporter) < 0)
                return NULL;

        join_proof(key, role, exporter, connection->dialled ? local : remote,
                        connection->dialled ? remote : local, cluster_id ?: "", proof.bytes);
        return join_key_to_string(&proof);
}

bool join_proof_verify(const Connection *connection, const JoinKey *key, JoinRole role,
                const char *cluster_id, const char *proof) {
        g_autofree char *text = join_proof_make(connection, key, role, cluster_id);
        JoinKey expected, given;

        /* gnutls_memcmp() takes constant time */
        return join_key_from_string(text, &expected) >= 0 && join_key_from_string(proof, &given) >= 0 &&
               gnutls_memcmp(expected.bytes, given.bytes, sizeof given.bytes) == 0;
}
