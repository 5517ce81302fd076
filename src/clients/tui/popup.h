/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Small centred dialogs: a question and a picker. Texts are copied. The callback runs at most once.
 * free_userdata, unless NULL, always runs when the dialog closes. */

#include <glib.h>

#include "tui/dialogs.h"

/* Asks "… [y/N]". The keys n, Escape and Enter mean no. text appears above the question and may be "". */
typedef void (*QuestionAnswered)(bool yes, void *userdata);
Dialog *question_new(const char *title, const char *text, const char *question, QuestionAnswered answered,
                void *userdata, GDestroyNotify free_userdata);

/* The user picks with the arrows and Enter, or by first letter. Escape cancels. choices: NULL-terminated. */
typedef void (*PickerPicked)(unsigned i, void *userdata);
Dialog *picker_new(const char *title, const char *const *choices, PickerPicked picked, void *userdata,
                GDestroyNotify free_userdata);
