/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Adding and editing a check, with the trials that belong to it. */

#include "ctl/verbs.h"

/* With --dry-run, these two only try the check. */
ExitStatus check_add(Context *context, const Arguments *arguments);
ExitStatus check_edit(Context *context, const Arguments *arguments);
/* Tries first, and saves a check that is not up only with the user's consent. */
ExitStatus check_try_and_add(Context *context, const Arguments *arguments);
