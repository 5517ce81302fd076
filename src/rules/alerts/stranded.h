/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Only the alert that has opened an incident in a service can end it, and only with the same key. So a user
 * who removes that alert or changes its key must learn which incidents stay open. */

#include "cluster/value.h"
#include "config/diagnostic.h"

/* Returns the warning, whose field is WARNING_FIELD_INCIDENTS, or NULL if no incident stays open. old must
 * be per_incident. alert: after the change; NULL if it is removed. */
[[nodiscard]] Diagnostic *stranded_incidents_warning(
                const Value *before, const Alert *old, const Alert *alert);
