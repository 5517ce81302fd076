/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What referred to a removed node. The next node of the same name takes it over. */

#include "model/check.h"
#include "model/maintenance.h"
#include "model/page.h"

#define REPLACEMENT_KEPT_USEC (30 * USEC_PER_DAY)

typedef struct Replacement {
        char *name;
        char *node_id;     /* of the removed node */
        usec_t removed_at; /* CLOCK_REALTIME */
        Check *check;      /* its edited check, with references as IDs; NULL: not edited */
        char **dependents; /* IDs of the checks that depended on it */
        char **direct;     /* those of them that also named a dependency of the node */
        char **windows;    /* IDs of the windows that covered it */
        GPtrArray *unused; /* of Maintenance: those of them that were removed with the node */
        GPtrArray *pages;  /* of Page: only their IDs, and what named the node */
        char *incident;    /* the ID of its outage, which stays open */
        usec_t open_until; /* at most until the invitation expires; CLOCK_REALTIME */
} Replacement;
DECLARE_OBJECT(Replacement, replacement);
