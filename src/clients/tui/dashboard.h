/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* quctl tui: the terminal dashboard. */

#include "ctl/context.h"

/* Runs until the user quits. The terminal is always restored. */
ExitStatus dashboard_run(Context *context);
