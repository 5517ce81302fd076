/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* This node's part of a trial: one probe whose result reaches neither the votes, the history nor the
 * metrics. */

#include "effects/prober.h"
#include "node/messages.h"

typedef struct TrialProbes TrialProbes;

TrialProbes *trial_probes_new(LocalNode *local, Prober *prober);
TrialProbes *trial_probes_free(TrialProbes *probes); /* calls no trial_probed_t */

/* Runs once, from the loop. The vote is borrowed, and names no node. */
typedef void (*trial_probed_t)(void *userdata, const ExplainedVote *vote);
void trial_probes_start(TrialProbes *probes, const TryParams *params, trial_probed_t done, void *userdata);
/* METHOD_TRY */
void trial_probes_call(TrialProbes *probes, const char *from, const char *params, TransportCall *call);
