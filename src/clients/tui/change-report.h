/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "tui/actions.h"

/* Reports that a change was made. If the daemon has a warning about the change, a second report adds it.
 * Otherwise that report adds what a form has replaced. */
void change_report(ActionContext *context, const Answer *answer, const char *done_text, bool is_from_form);
/* Follows that after an acknowledgement, which has no version. */
void change_report_last_warnings(ActionContext *context, const char *done_text);
