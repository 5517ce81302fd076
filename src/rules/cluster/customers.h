/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A customer's alert listens, but takes no part (docs/notification-rules.md). All other alerts are the
 * provider's, and get what they would get without it.
 *
 * So a rule that asks what "some alert" was sent must leave out the entries of customers. For example, ops
 * has a delay of 5 minutes, and acme is a customer without one. An outage of 3 minutes sends DOWN and
 * RECOVERED to acme. If that RECOVERED counted, the next outage would restart the delay of ops. */

#include "base/list.h"
#include "cluster/value.h"
#include "model/alert.h"
#include "model/incident.h"

/* False if the alert was removed. */
[[nodiscard]] static inline bool entry_is_of_customer(const Value *value, const IncidentAlert *sent) {
        const Alert *alert = value_object(value, RECORD_ALERT, sent->alert_id);

        return alert && alert->customer;
}

/* incident_is_known(), without the customers. */
[[nodiscard]] static inline bool incident_is_known_to_provider(
                const Value *value, const Incident *incident) {
        FOREACH (const IncidentAlert, sent, incident->alerts)
                if (sent->knows && !entry_is_of_customer(value, sent))
                        return true;
        return false;
}
