/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The form of an alert depends on its preset, so these first ask the daemon for the presets. */

#include "tui/object-dialog.h"

void alert_dialog_add(ActionContext *context);                      /* begins with a choice of types */
void alert_dialog_edit(ActionContext *context, const Alert *alert); /* copied */
