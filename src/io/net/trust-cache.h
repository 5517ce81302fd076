/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Remembers good results of chain_verify(), which costs a third of an HTTPS probe. A result is reused only
 * for the same bytes of all certificates, the same host and the same anchors. It ends with the first
 * certificate of its path, and does not apply to an earlier time than that of its verification.
 *
 * The handshake is not affected: each time, the server proves that it has the key of its certificate. */

#include "net/chain.h"

typedef struct TrustCache TrustCache;

typedef struct TrustKey {
        uint8_t digest[32];
} TrustKey;

/* ca: the PEM text of the anchors; "": the system's. Returns whether it has made a key. */
bool trust_key_make(const ServerChain *chain, const char *ca, TrustKey *ret);

TrustCache *trust_cache_new(void);
TrustCache *trust_cache_free(TrustCache *cache);

/* Call it when the system's anchors change. */
void trust_cache_clear(TrustCache *cache);

/* Ignores all results but TRUST_GOOD. trust: copied. */
void trust_cache_add(TrustCache *cache, const TrustKey *key, const Trust *trust, time_t now);
/* Release the result with trust_clear(). */
bool trust_cache_find(const TrustCache *cache, const TrustKey *key, time_t now, Trust *ret);
