/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The output of `quctl why` in a dialog. */

#include "tui/actions.h"

void why_open(ActionContext *context, Tab tab, const void *row);
