/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The daemon's list of problems, as a part of the live copy of a frugal client. */

#include "client/client.h"
#include "problems/overview.h"

/* The last answer of GetSummary(). It is read after each signal of a check, and when a problem becomes due,
 * so it follows the checks by a moment. Borrowed until the next changed(). NULL: not read yet. */
const Overview *client_summary(const Client *client);

/* Whether client_checks() has only the checks of client/excerpt.h. The summary still counts all. */
bool client_has_excerpt(const Client *client);
void client_follow_all_checks(Client *client); /* from now on */

/* Like client_refresh(), for an observer with on_demand, but it may read only the checks of this tag, and
 * the summary. client_checks() then stays as it was. client_refresh() replaces such a reading. */
void client_refresh_tag(Client *client, const char *tag);
GPtrArray *client_tagged_checks(const Client *client); /* NULL: the last reading took all checks */
