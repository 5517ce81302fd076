/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Starts and stops the systemd targets of core/target-plan.h. All functions accept NULL. */

#include "node/local.h"

typedef struct Targets Targets;

Targets *targets_new(LocalNode *local); /* NULL unless node.yaml enables targets */
Targets *targets_free(Targets *targets);

/* The master or the cluster state may have changed. Acts at the end of the turn. */
void targets_update(Targets *targets);
/* The node has left its cluster, to join another one or to be reset. */
void targets_restart(Targets *targets);
const char *targets_problem(const Targets *targets); /* why the targets are not as they must be, or NULL */
