/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Some services identify an incident by texts that users can edit, such as the name of the check. So the
 * incident keeps these texts from its first message to the alert. Presets read them as .Opening. For a
 * customer, they name a check that has left its selection. */

#include "model/incident.h"
#include "model/setting.h"

#define SETTING_SEVERITY "severity"

/* Opening.tags: sorted, and each between commas, so that ".*,shop,.*" matches. If they exceed
 * TAGS_LABEL_MAX_BYTES, the last entry is "…". NULL: there are none. */
char *opening_label(char *const *tags);
/* What the item would open an incident with, apart from the tags. */
Opening *opening_of(const Alert *alert, const NoticeItem *item);
void opening_set_target(Opening *opening, const char *target);

/* Completes an item that items_send() has made, and the entry of its alert.
 *
 *   is_first          the alert did not know of the incident before
 *   tags              for the label of a first message; may be NULL */
void opening_apply(
                const Alert *alert, IncidentAlert *sent, NoticeItem *item, bool is_first, char *const *tags);
