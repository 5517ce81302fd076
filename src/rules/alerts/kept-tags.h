/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A service may choose the route of a request by its tags, and look for the incident only on that route. So
 * all requests about one key repeat the tags of its opening, also after an edit of the check, and after some
 * checks have left a shared incident.
 *
 * IncidentAlert.tags keeps them as a label (wording/tags-label.h). Without it, a request has the present
 * tags. Alertmanager has its own label in the Opening. */

#include "cluster/draft.h"
#include "model/notice.h"

[[nodiscard]] bool alert_keeps_tags(const Value *value, const Alert *alert);

/* Gives the label to a notification that opens an incident, and to the alert's entries in the incidents of
 * its items. These entries must exist. lead: the tag that comes first, or NULL. */
void kept_tags_open(const Value *value, const Alert *alert, Notice *opening, const char *lead, Draft *draft);
