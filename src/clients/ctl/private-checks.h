/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Names the checks that only some nodes reach, and offers to probe them only from there. The daemon measures
 * them. One new node can only cause a tie, so after a join this comes before any false DOWN. */

#include "ctl/context.h"

typedef enum JoinStage { BEFORE_JOIN, AFTER_JOIN } JoinStage;

/* For commands that only warn, on standard error. */
void private_checks_warn(Context *context, JoinStage stage);
/* Makes the offer in a terminal, and otherwise warns. Returns whether all checks are measured, and none is
 * left that the offer would change. */
bool private_checks_offer(Context *context, JoinStage stage);
