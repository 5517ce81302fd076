/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The words for a request that fails because there is no quorum. They give the cause that this node sees: a
 * single node with a full disk must not blame other nodes. The caller frees each text. */

#include "consensus/consensus.h"

#define REFUSAL_NO_CHANGE "Nothing was changed."

/* What this node sees of the voters. */
typedef struct Census {
        size_t n_voters, n_live, n_counted;
        /* A live one that does not count, preferably for its disk. NULL: there is none. */
        const Peer *uncounted;
        PeerLife life; /* of that one */
} Census;

Census consensus_census(const Consensus *c, usec_t now); /* in view.c */

/* consequence: a sentence, such as REFUSAL_NO_CHANGE. */
char *refusal_without_quorum(Census census, const char *consequence);
/* For a change that may have been proposed. */
char *refusal_without_confirmation(Census census);
