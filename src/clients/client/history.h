/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The methods of the history answer in parts. These functions ask for all parts. */

#include "client/client.h"

/* The arguments of GetReport() or ListIncidents() for client_ask(). cursor: NULL for the first part, then
 * Answer.next_cursor until that is empty. The caller frees the result. */
char *client_history_arguments(const HistoryFilter *filter, const char *cursor);

/* These wait. The caller frees the results. Of ReportRow, by name: */
int client_read_report(Client *client, const HistoryFilter *filter, GPtrArray **ret, ReportRange *ret_range,
                ClientError *reterr);
/* Of IncidentRow, oldest first: */
int client_read_incidents(Client *client, const HistoryFilter *filter, GPtrArray **ret,
                ReportRange *ret_range, ClientError *reterr);

/* GetResponseTimes() has one part. Its arguments for client_ask(), which the caller frees: */
char *client_response_times_arguments(const char *id_or_name, const ResponseRange *range);
/* Waits. Of ResponseTime, oldest first. */
int client_read_response_times(Client *client, const char *id_or_name, const ResponseRange *range,
                GPtrArray **ret, ClientError *reterr);
