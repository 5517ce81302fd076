/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a notification says about an event that alerts/rules.h has found due. */

#include "alerts/holds.h"

/* Makes the item for an event, and notes in `sent` that it goes out with this notification. */
NoticeItem *items_send(Holds *holds, const Incident *incident, const Check *check, const Alert *alert,
                IncidentAlert *sent, NoticeEvent event, const Notice *notice);
/* The item for NOTICE_MOVED. check: as configured now; may be NULL. */
NoticeItem *items_moved(const Incident *incident, const Check *check, const IncidentAlert *sent,
                const Notice *notice);
