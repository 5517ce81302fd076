/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/authorities.h"

#include <assert.h>
#include <glib.h>
#include <gnutls/x509.h>
#include <stdbool.h>
#include <string.h>

#include "base/names.h"
#include "base/text.h"
#include "net/anchor.h"
#include "net/stamp.h"
#include "net/trust-cache.h"

#ifndef QUPTIME_CA_BUNDLE
#define QUPTIME_CA_BUNDLE FILES_CA_BUNDLE
#endif

struct Authorities {
        char **files;
        const char *file;   /* of those */
        GPtrArray *anchors; /* NULL: they could not be read */
        bool is_current;    /* they are those of the file */
        Stamp seen;
        TrustCache *cache;
};

static Stamp choose_file(Authorities *authorities) {
        for (char **file = authorities->files; *file; file++) {
                const Stamp stamp = stamp_of(*file);

                authorities->file = *file;
                if (stamp.size > 0)
                        return stamp;
        }
        authorities->file = authorities->files[0];
        return (Stamp){};
}

/* Keeps the old anchors if the file cannot be read. */
void authorities_reload(Authorities *authorities) {
        g_autofree char *pem = NULL;
        GPtrArray *anchors;

        assert(authorities);

        authorities->seen = choose_file(authorities);
        anchors = g_file_get_contents(authorities->file, &pem, NULL, NULL) ? anchor_list_new(pem) : NULL;
        authorities->is_current = anchors != NULL;
        if (!anchors)
                return;
        g_clear_pointer(&authorities->anchors, g_ptr_array_unref);
        authorities->anchors = anchors;
        trust_cache_clear(authorities->cache);
}

static void authorities_refresh(Authorities *authorities) {
        const Stamp stamp = choose_file(authorities);

        if (!authorities->anchors || !stamp_equal(&stamp, &authorities->seen))
                authorities_reload(authorities);
}

unsigned authorities_count(Authorities *authorities, const char **ret_file) {
        authorities_refresh(authorities);
        *ret_file = authorities->file;
        return authorities->is_current ? authorities->anchors->len : 0;
}

Authorities *authorities_new(const char *const *files) {
        static const char *const of_system[] = { QUPTIME_CA_BUNDLE, NULL };
        Authorities *authorities = g_new0(Authorities, 1);

        authorities->files = g_strdupv((char **) (files ?: of_system));
        authorities->cache = trust_cache_new();
        authorities_reload(authorities);
        return authorities;
}

Authorities *authorities_free(Authorities *authorities) {
        if (!authorities)
                return NULL;

        g_clear_pointer(&authorities->anchors, g_ptr_array_unref);
        (void) trust_cache_free(authorities->cache);
        g_strfreev(authorities->files);
        g_free(authorities);
        return NULL;
}

static Trust verify_by_system(const Authorities *authorities, const ServerChain *chain, time_t now) {
        if (!authorities->anchors)
                return (Trust){ TRUST_UNABLE,
                        g_strdup_printf("no trusted certificates on this node (%s)", authorities->file) };
        return chain_verify(chain, authorities->anchors, now);
}

static Trust verify_by_text(const char *ca, const ServerChain *chain, time_t now) {
        g_autoptr(GPtrArray) anchors = anchor_list_new(ca);

        if (!anchors)
                return (Trust){ TRUST_UNABLE, g_strdup("cannot read the configured CA certificates") };
        return chain_verify(chain, anchors, now);
}

Trust authorities_trust_chain(
                Authorities *authorities, const char *ca, const ServerChain *chain, time_t now) {
        TrustKey key;
        const bool has_key = trust_key_make(chain, ca ?: "", &key);
        Trust trust;

        if (!text_is_set(ca))
                authorities_refresh(authorities);
        if (has_key && trust_cache_find(authorities->cache, &key, now, &trust))
                return trust;

        trust = text_is_set(ca) ? verify_by_text(ca, chain, now) : verify_by_system(authorities, chain, now);
        if (has_key)
                trust_cache_add(authorities->cache, &key, &trust, now);
        return trust;
}

Trust authorities_trust(Authorities *authorities, const char *ca, const TlsPeer *peer, const char *host) {
        g_autofree char *name = g_strdup(host);
        ServerChain chain = { .sent = peer->sent, .n_sent = peer->n_sent, .host = name };

        assert(authorities);
        assert(peer);
        assert(host);

        if (g_str_has_suffix(name, ".")) /* certificates omit the trailing dot */
                name[strlen(name) - 1] = 0;

        return authorities_trust_chain(authorities, ca, &chain, time(NULL));
}

Trust tls_peer_trust_blindly(const TlsPeer *peer) {
        Trust trust = { .result = TRUST_GOOD };
        gnutls_x509_crt_t certificate;

        if (peer->n_sent == 0 || gnutls_x509_crt_init(&certificate) < 0)
                return trust;
        if (gnutls_x509_crt_import(certificate, peer->sent, GNUTLS_X509_FMT_DER) >= 0) {
                trust.end = (usec_t) MAX(gnutls_x509_crt_get_expiration_time(certificate), 0) * USEC_PER_SEC;
                trust.lifetime = chain_lifetime_of(certificate);
        }
        gnutls_x509_crt_deinit(certificate);
        return trust;
}
