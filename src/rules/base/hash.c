/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/hash.h"

/* the finalizer of splitmix64 */
uint64_t hash_mix(uint64_t x) {
        x = (x ^ (x >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
        x = (x ^ (x >> 27)) * UINT64_C(0x94d049bb133111eb);
        return x ^ (x >> 31);
}

/* FNV-1a, mixed, because IDs differ in few bits */
uint64_t hash_text(const char *text) {
        uint64_t hash = UINT64_C(0xcbf29ce484222325);

        for (const char *p = text; *p; p++)
                hash = (hash ^ (uint8_t) *p) * UINT64_C(0x100000001b3);
        return hash_mix(hash);
}
