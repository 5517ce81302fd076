/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/uuid.h"

#include <assert.h>
#include <glib.h>

/* UUIDs must be unpredictable: if a peer submitted a change under this node's next ID, the change would
 * count as this node's. So one part of a hash becomes the next seed, and another part is returned. */
static void draw(uint64_t *seed, uint64_t ret[2]) {
        g_autoptr(GChecksum) checksum = g_checksum_new(G_CHECKSUM_SHA256);
        uint64_t digest[4];
        gsize size = sizeof digest;

        assert(seed);

        g_checksum_update(checksum, (const guchar *) seed, sizeof *seed);
        g_checksum_get_digest(checksum, (guint8 *) digest, &size);
        *seed = digest[0];
        ret[0] = digest[1];
        ret[1] = digest[2];
}

char *uuid_new(uint64_t *seed) {
        uint64_t drawn[2], a, b;

        draw(seed, drawn);
        a = drawn[0];
        b = drawn[1];
        return g_strdup_printf("%08x-%04x-4%03x-%04x-%012" G_GINT64_MODIFIER "x", (unsigned) (a >> 32),
                        (unsigned) (a >> 16 & 0xffff), (unsigned) (a & 0xfff),
                        (unsigned) (b >> 48 & 0x3fff) | 0x8000, b & UINT64_C(0xffffffffffff));
}

uint64_t uuid_seed(uint64_t *seed) {
        uint64_t drawn[2];

        draw(seed, drawn);
        return drawn[0];
}
