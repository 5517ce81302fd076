/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Detects two hosts that use one identity, such as a cloned virtual machine.
 *
 * Each process sends a random incarnation number. After a restart, late messages of the old incarnation
 * arrive only briefly. If two incarnations are continuously active for longer, there are two hosts.
 * Addresses prove nothing: a host may have several, or change them. */

#include "base/usec.h"

#define SIGHTINGS_MAX 4

typedef struct Sighting {
        uint64_t incarnation; /* 0: unused */
        char *host;
        usec_t first, last; /* of its continuous activity */
} Sighting;

typedef struct Sightings {
        Sighting list[SIGHTINGS_MAX];
        char *hosts;   /* the two hosts that were active together */
        usec_t two_at; /* when both were last active */
} Sightings;

void sightings_done(Sightings *sightings);

/* Ignores incarnation 0. host: copied; NULL keeps the previous one. dead_after_usec: a longer silence ends
 * continuous activity. */
void sightings_add(Sightings *sightings, usec_t now_usec, usec_t dead_after_usec, uint64_t incarnation,
                const char *host);

/* Returns "192.0.2.1 and 192.0.2.7" until one host has been silent for 8 times dead_after_usec, otherwise
 * NULL. Borrowed until the next change. */
const char *sightings_two_hosts(const Sightings *sightings, usec_t now_usec, usec_t dead_after_usec);
