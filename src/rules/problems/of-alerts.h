/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The problems of the alerts. */

#include "model/problem.h"
#include "problems/reading.h"

/* An enabled alert whose attempts fail, or that no live node can send. peers: of PeerInfo */
bool alert_is_failing(const AlertInfo *alert, const GPtrArray *peers);
const char *alert_failure_reason(const AlertInfo *alert); /* of a failing one; may be empty */
bool alert_has_failed_test(const AlertInfo *alert);       /* false if it is disabled */
/* What helps after a failure with this reason, which comes from answer_reason(). NULL: its cause is unknown.
 * A test usually follows a change, so after a failed test a server that is not there counts as mistyped, not
 * as away. The caller frees the result. */
struct Remedy *alert_remedy(const Alert *alert, const struct Reason *reason, bool failed_test);

void problems_of_alerts(const ClusterReading *reading, GPtrArray *problems); /* appends them */
