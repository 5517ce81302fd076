/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The details of a check in a dialog: the output of `quctl why`, and the history. */

#include "tui/actions.h"

void why_open(ActionContext *context, Tab tab, const void *row);
