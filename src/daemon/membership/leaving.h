/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The first half of a reset: this node removes itself from its cluster, if consensus/departure.h allows. */

#include "consensus/departure.h"
#include "node/local.h"

typedef struct Leaving Leaving;

/* refusal: NULL if the node may be reset; DEPARTURE_LEAVE then means that it has left. The function runs
 * once, from the loop, and may call leaving_free() after its last use of the refusal. */
typedef void (*leaving_done_t)(void *userdata, Departure departure, const ManagerAnswer *refusal);

Leaving *leaving_start(LocalNode *local, bool is_original, leaving_done_t done, void *userdata);
Leaving *leaving_free(Leaving *leaving); /* cancels the callback; it must precede the end of the core */

/* What the reset means for the former cluster, with advice for a terminal. NULL: there is none. The caller
 * frees it. */
char *leaving_hint(Departure departure, const char *node_id);
