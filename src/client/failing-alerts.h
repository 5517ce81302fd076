/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which alerts quctl, the dashboard and the applet report as failing. */

#include "model/info.h"

/* An enabled alert whose attempts fail, or that no live node can send. peers: of PeerInfo */
bool alert_is_failing(const AlertInfo *alert, const GPtrArray *peers);
/* Names the failing ones among alerts (of AlertInfo), not escaped. NULL: there is none. Caller frees. */
char *failing_alerts_text(const GPtrArray *alerts, const GPtrArray *peers);
const char *alert_failure_reason(const AlertInfo *alert); /* of a failing one; may be empty */
