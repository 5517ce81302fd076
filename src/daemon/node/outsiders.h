/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The hosts that this node keeps rejecting, although they take themselves for members of its cluster. Times
 * are CLOCK_BOOTTIME. */

#include "cluster/value.h"

typedef struct Outsiders Outsiders;

Outsiders *outsiders_new(void);
Outsiders *outsiders_free(Outsiders *outsiders);

/* node_id: of a barred key. NULL: the key is unknown, and the client has named this cluster. */
void outsiders_add(Outsiders *outsiders, usec_t now, const char *node_id, const char *host);

/* "bravo (192.0.2.2) and charlie (192.0.2.3)", or NULL; the caller frees it. A node stops dialling once it
 * knows of its removal, so these may still be monitoring. */
char *outsiders_removed(const Outsiders *outsiders, usec_t now, const Value *value);
/* Any client can claim this, so it may explain a problem, but must never be one. */
bool outsiders_has_unknown(const Outsiders *outsiders, usec_t now);
