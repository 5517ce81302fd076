/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "config check --alerts": which alerts apply to checks that no daemon knows yet. */

#include "ctl/context.h"
#include "ctl/options.h"

/* The arguments name files, whose alerts count together. Prints JSON, or its errors. */
ExitStatus applying_alerts_print(Context *context, const Arguments *arguments);
