/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The methods that are answered at once, from what this node has in memory. */

#include "bus/request.h"

extern const ObjectType check_name_type; /* a row of ListCheckNames() */

request_handler_t list_peers, list_checks, list_tagged_checks, list_alerts, list_trust, list_invitations,
                list_tokens, list_windows;
request_handler_t list_probes, list_pages, list_alert_types, list_fields, get_summary, get_counters,
                find_checks, list_recent_probes, query_checks, list_check_names;
/* Answers with the path of the object that request->id names. */
int find_path(const Request *request, const ObjectType *type, sd_bus_error *reterr);
