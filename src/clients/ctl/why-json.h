/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One check in the words of display/, for front ends: see quctl-json(7). */

#include "ctl/context.h"
#include "model/explanation.h"

/* Also reads the history of the check. The caller frees. */
char *why_summary_json(Context *context, const Explanation *explanation);
