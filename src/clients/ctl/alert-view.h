/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The alerts as people read them. The daemon has already masked their secrets. */

#include "ctl/context.h"

void alerts_list_for_people(const Context *context, const GPtrArray *alerts); /* of AlertInfo */
/* The next periods of its hours, if it has any. */
void alert_print_periods(const Context *context, const AlertInfo *info);
