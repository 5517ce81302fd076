/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Alertmanager forgets its alerts when it restarts, and expects its clients to repeat them. So it gets STILL
 * DOWN every five minutes. That notifies no one while Alertmanager still has the alert, so neither an
 * acknowledgement nor a window holds it back. */

#include "alerts/holds.h"

/* For an alert with alert_is_forgetful(). check and sent may be NULL. */
[[nodiscard]] bool refresh_is_due(Holds *holds, const Incident *incident, const Check *check,
                const Alert *alert, const IncidentAlert *sent);
