/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The actions that open forms and questions: adding, editing and removing what the tab shows. */

#include "tui/actions.h"

void edit_add(ActionContext *context, Tab tab, const void *row);
void edit_change(ActionContext *context, Tab tab, const void *row);
void edit_remove(ActionContext *context, Tab tab, const void *row);
