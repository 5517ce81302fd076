/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The problems of the alerts. */

#include "model/problem.h"
#include "problems/reading.h"

/* An enabled alert whose attempts fail, or that no live node can send. peers: of PeerInfo */
bool alert_is_failing(const AlertInfo *alert, const GPtrArray *peers);
const char *alert_failure_reason(const AlertInfo *alert); /* of a failing one; may be empty */
bool alert_has_failed_test(const AlertInfo *alert);       /* false if it is disabled */
/* The edit that is most likely to help after this answer of a sender. The caller frees it. */
struct Remedy *alert_remedy(const Alert *alert, const char *answer);
/* Likewise, but a test usually follows a change. So a server that is not there counts as mistyped, not as
 * down. */
struct Remedy *alert_remedy_of_test(const Alert *alert, const char *answer);

void problems_of_alerts(const ClusterReading *reading, GPtrArray *problems); /* appends them */
