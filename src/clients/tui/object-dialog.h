/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The dialog that saves a check or an alert. It sends the original revision, so no concurrent edit is
 * overwritten silently. Concurrent edits are merged into the open form. */

#include "tui/form-dialog.h"
#include "tui/object-form.h"

/* kind: a static text such as "http". row: the object to edit, copied; NULL adds one. */
Dialog *object_dialog_new(ActionContext *context, const ObjectType *type, const char *kind, const void *row);
/* The same for an alert with a preset, which is copied. */
Dialog *object_dialog_of_preset(ActionContext *context, const Preset *preset, const Alert *row);
