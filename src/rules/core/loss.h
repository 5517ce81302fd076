/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to core/: a time in which this node has no master that can decide. A master that comes and goes
 * again does not end it. Instants are CLOCK_BOOTTIME. */

#include "core/core.h"

typedef struct Loss {
        usec_t since;       /* 0: there is none */
        usec_t back_at;     /* since when there is a master; 0: there is none */
        usec_t master_at;   /* when there last was one */
        uint64_t term;      /* of that master */
        usec_t term_since;  /* when it was first seen */
        unsigned n_masters; /* that were seen during the loss; one that returns counts again */
} Loss;

typedef enum LossStep {
        LOSS_NONE,
        LOSS_BEGINS,
        LOSS_LASTS, /* also if there is a master that has yet to last */
} LossStep;

LossStep loss_follow(Loss *loss, const Core *core, usec_t now, bool has_master);
/* Whether this node has a master, or has lost contact only for a moment, as happens on a poor connection. */
bool loss_has_recent_master(const Loss *loss, const Core *core, usec_t now);
/* Whether masters keep coming and going. The cause is then not that this node is cut off. */
bool loss_is_unsteady(const Loss *loss, const Core *core, usec_t now);
