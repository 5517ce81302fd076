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

struct Authorities {
        char *file;
        GPtrArray *anchors; /* NULL: they could not be read */
        Stamp seen;
        TrustCache *cache;
};

/* Keeps the old anchors if the file cannot be read. */
void authorities_reload(Authorities *authorities) {
        g_autofree char *pem = NULL;
        GPtrArray *anchors;

        assert(authorities);

        authorities->seen = stamp_of(authorities->file);
        anchors = g_file_get_contents(authorities->file, &pem, NULL, NULL) ? anchor_list_new(pem) : NULL;
        if (!anchors)
                return;
        g_clear_pointer(&authorities->anchors, g_ptr_array_unref);
        authorities->anchors = anchors;
        trust_cache_clear(authorities->cache);
}

static void authorities_refresh(Authorities *authorities) {
        const Stamp stamp = stamp_of(authorities->file);

        if (!authorities->anchors || !stamp_equal(&stamp, &authorities->seen))
                authorities_reload(authorities);
}

Authorities *authorities_new(const char *file) {
        Authorities *authorities = g_new0(Authorities, 1);

        authorities->file = g_strdup(file ?: FILE_CA_BUNDLE);
        authorities->cache = trust_cache_new();
        authorities_reload(authorities);
        return authorities;
}

Authorities *authorities_free(Authorities *authorities) {
        if (!authorities)
                return NULL;

        g_clear_pointer(&authorities->anchors, g_ptr_array_unref);
        (void) trust_cache_free(authorities->cache);
        g_free(authorities->file);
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
                return (Trust){ TRUST_UNABLE, g_strdup("cannot read the CA certificates of the check") };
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

Trust authorities_trust(
                Authorities *authorities, const char *ca, gnutls_session_t session, const char *host) {
        g_autofree char *name = g_strdup(host);
        ServerChain chain = { .host = name };

        assert(authorities);
        assert(session);
        assert(host);

        if (g_str_has_suffix(name, ".")) /* certificates omit the trailing dot */
                name[strlen(name) - 1] = 0;

        chain.sent = gnutls_certificate_get_peers(session, &chain.n_sent);
        if (!chain.sent)
                chain.n_sent = 0;
        return authorities_trust_chain(authorities, ca, &chain, time(NULL));
}

TrustResult authorities_verify(
                Authorities *authorities, gnutls_session_t session, const char *host, char **reterr_text) {
        _cleanup_(trust_clear) Trust trust = authorities_trust(authorities, /* ca= */ NULL, session, host);

        assert(reterr_text);

        if (trust.problem)
                *reterr_text = TAKE_PTR(trust.problem);
        return trust.result;
}

usec_t session_certificate_end(gnutls_session_t session) {
        time_t end = gnutls_certificate_expiration_time_peers(session);

        return end > 0 ? (usec_t) end * USEC_PER_SEC : 0;
}
