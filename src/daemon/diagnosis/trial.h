/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's side of TryCheck(). It plans an addition or an edit, commits nothing, and lets the nodes
 * probe the resulting check once. The planner also keeps stored secrets from going to another server. */

#include "diagnosis/trial-probes.h"

typedef struct Trials Trials;

Trials *trials_new(LocalNode *local, TrialProbes *probes);
/* Fails the waiting calls. Free the TrialProbes in the same turn of the loop. */
Trials *trials_free(Trials *trials);

/* id_or_name: "" for a new check. fields: JSON, as for AddCheck() or EditCheck(). */
void trials_try(Trials *trials, const char *id_or_name, const char *fields, Call *call);

/* Returns the cluster state after such a change, or NULL if it is refused. Always sets the answer. The type
 * may also be that of an alert, a page or a note. */
Value *trial_plan(const LocalNode *local, const ObjectType *type, const char *id_or_name, const char *fields,
                ChangeAnswer **ret_answer);
