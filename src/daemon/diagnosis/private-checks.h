/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's side of ListPrivateChecks(), and the same in a trial and in "quctl doctor". */

#include "api/trial.h"
#include "node/local.h"

void private_checks_ask(const LocalNode *local, Call *call);
void private_checks_diagnose(const LocalNode *local, GPtrArray *findings);
/* Sets Trial.only_from. */
void private_checks_judge_trial(const Value *value, const Check *check, Trial *trial);
