/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Sends reports: as the master those that are due (alerts/reports.h), and on any node those that a user
 * asks for. The first kind is a notification like any other. The second leaves at once, like a test. */

#include "archive/archive.h"
#include "effects/test-messages.h"

typedef struct Reporter Reporter;

Reporter *reporter_new(Archive *archive, TestMessages *tests); /* both are borrowed */
Reporter *reporter_free(Reporter *reporter);

/* See ASK_SEND_REPORT. filter: a HistoryFilter as JSON. */
void reporter_send(Reporter *reporter, const char *id_or_name, const char *filter, Call *call);
