/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/sightings.h"

#include <assert.h>
#include <glib.h>
#include <string.h>

#define LATE 2      /* times dead_after: as long as two incarnations of one host may overlap */
#define FORGOTTEN 8 /* times dead_after */

void sightings_done(Sightings *sightings) {
        assert(sightings);

        for (unsigned i = 0; i < SIGHTINGS_MAX; i++)
                g_free(sightings->list[i].host);
        g_free(sightings->hosts);
        *sightings = (Sightings){};
}

/* The entry of this incarnation, or else the least recently used one. */
static Sighting *find_place(Sightings *sightings, uint64_t incarnation) {
        Sighting *oldest = &sightings->list[0];

        for (unsigned i = 0; i < SIGHTINGS_MAX; i++) {
                Sighting *sighting = &sightings->list[i];

                if (sighting->incarnation == incarnation)
                        return sighting;
                if (sighting->last < oldest->last)
                        oldest = sighting;
        }
        return oldest;
}

/* Sorted, so that the text is stable. */
static void set_hosts(Sightings *sightings, const Sighting *a, const Sighting *b) {
        const char *x = a->host ?: "an unknown address", *y = b->host ?: "an unknown address";

        g_free(sightings->hosts);
        sightings->hosts = strcmp(x, y) < 0 ? g_strdup_printf("%s and %s", x, y)
                                            : g_strdup_printf("%s and %s", y, x);
}

void sightings_add(Sightings *sightings, usec_t now, usec_t dead_after, uint64_t incarnation,
                const char *host) {
        Sighting *heard;

        assert(sightings);

        if (incarnation == 0)
                return;
        heard = find_place(sightings, incarnation);
        if (heard->incarnation != incarnation) {
                g_free(heard->host);
                *heard = (Sighting){ .incarnation = incarnation };
        }
        if (usec_sub(now, heard->last) > dead_after)
                heard->first = now;
        heard->last = now;
        if (host && g_strcmp0(heard->host, host) != 0) {
                g_free(heard->host);
                heard->host = g_strdup(host);
        }

        for (unsigned i = 0; i < SIGHTINGS_MAX; i++) {
                const Sighting *other = &sightings->list[i];

                if (other == heard || other->incarnation == 0 || usec_sub(now, other->last) > dead_after ||
                                usec_sub(other->last, MAX(heard->first, other->first)) <= LATE * dead_after)
                        continue;
                sightings->two_at = other->last;
                set_hosts(sightings, heard, other);
        }
}

const char *sightings_two_hosts(const Sightings *sightings, usec_t now, usec_t dead_after) {
        assert(sightings);
        return sightings->hosts && usec_sub(now, sightings->two_at) <= FORGOTTEN * dead_after
                               ? sightings->hosts
                               : NULL;
}
