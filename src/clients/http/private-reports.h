/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The days and figures of the checks in the list of the private view. Only visited rows are read, one call
 * at a time, and each is kept for a minute. */

#include "client/client.h"

typedef struct PrivateReports PrivateReports;

/* answered: runs after each call */
PrivateReports *private_reports_new(void (*answered)(void *userdata), void *userdata);
PrivateReports *private_reports_free(PrivateReports *reports);

/* Returns true if these checks (of CheckInfo) need no further call. Otherwise a call is running. */
bool private_reports_want(PrivateReports *reports, Client *client, const GPtrArray *checks);
/* NULL: none is known. reports may be NULL. */
const ReportRow *private_reports_find(const PrivateReports *reports, const char *check_id);
