/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "tui/actions.h"

/* Like client_ask(). If the call alters the headline of a status page, a dialog says so afterwards. The
 * change itself never waits for the pages. */
void headline_report_ask(ActionContext *context, const char *method, const char *json, client_done_t done,
                void *userdata);
