/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/trust-cache.h"

#include <gnutls/crypto.h>
#include <string.h>

#define ENTRIES_MAX 16384 /* of about 100 bytes; more than the checks of a cluster */
/* A path that lasts longer may become valid, and then the reported end changes. */
#define KEEP_SECONDS 3600

typedef struct Entry {
        TrustKey key; /* first, so that an entry is its own key */
        time_t verified;
        usec_t end, lifetime;
        char *end_name;
} Entry;

struct TrustCache {
        GHashTable *entries;
};

/* The size keeps the boundaries between the parts. */
static bool hash_part(gnutls_hash_hd_t hash, const void *bytes, size_t size) {
        return gnutls_hash(hash, &size, sizeof(size)) >= 0 && gnutls_hash(hash, bytes, size) >= 0;
}

bool trust_key_make(const ServerChain *chain, const char *ca, TrustKey *ret) {
        gnutls_hash_hd_t hash;
        bool ok;

        if (gnutls_hash_init(&hash, GNUTLS_DIG_SHA256) < 0)
                return false;
        ok = hash_part(hash, chain->host, strlen(chain->host)) && hash_part(hash, ca, strlen(ca));
        for (unsigned i = 0; ok && i < chain->n_sent; i++)
                ok = hash_part(hash, chain->sent[i].data, chain->sent[i].size);
        gnutls_hash_deinit(hash, ok ? ret->digest : NULL);
        return ok;
}

static guint key_hash(const void *key) {
        guint hash;

        memcpy(&hash, key, sizeof(hash));
        return hash;
}

static gboolean key_equal(const void *a, const void *b) {
        return memcmp(a, b, sizeof(TrustKey)) == 0;
}

static void entry_free_item(void *item) {
        Entry *entry = item;

        g_free(entry->end_name);
        g_free(entry);
}

TrustCache *trust_cache_new(void) {
        TrustCache *cache = g_new0(TrustCache, 1);

        cache->entries = g_hash_table_new_full(key_hash, key_equal, entry_free_item, NULL);
        return cache;
}

TrustCache *trust_cache_free(TrustCache *cache) {
        if (!cache)
                return NULL;

        g_hash_table_unref(cache->entries);
        g_free(cache);
        return NULL;
}

void trust_cache_clear(TrustCache *cache) {
        g_hash_table_remove_all(cache->entries);
}

void trust_cache_add(TrustCache *cache, const TrustKey *key, const Trust *trust, time_t now) {
        Entry *entry;

        if (trust->result != TRUST_GOOD)
                return;
        if (g_hash_table_size(cache->entries) >= ENTRIES_MAX)
                trust_cache_clear(cache);

        entry = g_new(Entry, 1);
        *entry = (Entry){ *key, now, trust->end, trust->lifetime, g_strdup(trust->end_name) };
        (void) g_hash_table_add(cache->entries, entry);
}

bool trust_cache_find(const TrustCache *cache, const TrustKey *key, time_t now, Trust *ret) {
        const Entry *entry = g_hash_table_lookup(cache->entries, key);

        if (!entry || now < entry->verified || now - entry->verified >= KEEP_SECONDS ||
                        (usec_t) now * USEC_PER_SEC > entry->end)
                return false;
        *ret = (Trust){ .result = TRUST_GOOD,
                .end = entry->end,
                .lifetime = entry->lifetime,
                .end_name = g_strdup(entry->end_name) };
        return true;
}
