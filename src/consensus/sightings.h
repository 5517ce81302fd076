/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Whether two hosts use one identity, as a copied virtual machine does.
 *
 * Each process draws a random incarnation and names it together with its identity. After a restart the old
 * incarnation is heard for a moment at the most, because what was sent before the process ended may arrive
 * late. So two hosts are at work if two incarnations were heard during the same stretch of time, both
 * without a break, for longer than that. Addresses do not matter: a host may have several, or change
 * them. */

#include "base/usec.h"

#define SIGHTINGS_MAX 4

typedef struct Sighting {
        uint64_t incarnation; /* 0: unused */
        char *host;
        usec_t first, last; /* of its unbroken life */
} Sighting;

typedef struct Sightings {
        Sighting list[SIGHTINGS_MAX];
        char *hosts;   /* of two that live at the same time, */
        usec_t two_at; /* when both were last heard */
} Sightings;

void sightings_done(Sightings *sightings);

/* incarnation: 0, of a version that names none, is passed over. host: copied; NULL: as before.
 * dead_after_usec: silence that ends an unbroken life. */
void sightings_add(Sightings *sightings, usec_t now_usec, usec_t dead_after_usec, uint64_t incarnation,
                const char *host);

/* The two hosts, "192.0.2.1 and 192.0.2.7", until one has been silent for 8 times dead_after_usec; NULL:
 * there is one. Borrowed until the next change. */
const char *sightings_two_hosts(const Sightings *sightings, usec_t now_usec, usec_t dead_after_usec);
