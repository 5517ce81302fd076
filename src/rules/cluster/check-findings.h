/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The separate failures of a check that is down: the findings of a server, or the hosts on which a check of
 * each host fails. A new one is a further failure: alerts/further.h. */

#include "cluster/value.h"

/* Of ListedFinding; may be empty. The caller frees. */
[[nodiscard]] GPtrArray *check_findings(const Value *value, const char *check_id);
[[nodiscard]] bool check_has_findings(const Value *value, const char *check_id);
[[nodiscard]] usec_t check_newest_finding(const Value *value, const char *check_id); /* its date, or 0 */
