/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Where the probes of a check go, as far as its settings say that. */

#include "model/check.h"

typedef struct Destination {
        char *host;    /* a name in lower case, or an address; "": the resolver of the node or cluster */
        uint16_t port; /* 0: ICMP */
} Destination;

/* Returns false if the check has no server of its own. */
bool destination_of_check(const Check *check, Destination *ret);
void destination_done(Destination *destination);

/* For the keys of a GHashTable. */
guint destination_hash(gconstpointer destination);
gboolean destination_equal(gconstpointer a, gconstpointer b);
