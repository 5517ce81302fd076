/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The time zone of a message. Nodes may have different tzdata, and the alert may be edited. So the
 * notification stores the offsets that its times need, and is rendered from these alone. */

#include "model/alert.h"
#include "model/notice.h"

/* Call this whenever the times of the items have changed. If this node lacks the zone, the times stay in
 * UTC. */
void notice_set_zone(Notice *notice, const Alert *alert);

/* The offset for an instant of the notification. zones: Notice.zones. Never NULL; borrowed. */
const ZoneOffset *zone_offset_at(const GPtrArray *zones, usec_t when);
