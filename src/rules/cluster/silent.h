/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A server is down if it reports findings, or if it is silent. Only silence says that it may not run. These
 * functions read what is committed, and alerts/silence.h has the rules. */

#include "cluster/value.h"

/* Whether this transition takes a server down because its report is overdue. */
bool transition_is_silence(const Value *value, const Transition *down);
/* False for any check but a server. */
bool server_is_silent(const Value *value, const char *check_id);
/* The record of that silence. NULL: the server is not silent, or the master has not stored it. */
const Silence *server_silence(const Value *value, const char *check_id);

/* Whether the check is down in a way that can explain the failures of those that depend on it. */
bool dependency_is_down(const Value *value, const char *check_id);
