/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/kept-tags.h"

#include "base/list.h"
#include "config/outage-size.h"
#include "config/preset.h"
#include "model/incident.h"
#include "model/level.h"
#include "wording/tags-label.h"

bool alert_keeps_tags(const Value *value, const Alert *alert) {
        return value_level(value) >= LEVEL_2_1 && alert_is_per_incident(alert) &&
               !alert_labels_opening(alert);
}

/* Each check of a shared incident stores the label, so a thousand checks get a shorter one. */
static size_t label_max_bytes(unsigned n_checks) {
        return MIN((size_t) TAGS_LABEL_MAX_BYTES, OUTAGE_JOINED_TAGS_BYTES * NOTICE_ITEMS_MAX / n_checks);
}

void kept_tags_open(
                const Value *value, const Alert *alert, Notice *opening, const char *lead, Draft *draft) {
        g_auto(GStrv) tags = nullptr;

        if (!alert_keeps_tags(value, alert))
                return;
        tags = alert->customer ? g_new0(char *, 1) : items_join_tags(opening->items);
        g_free(opening->tags);
        opening->tags = tags_label_new(
                        tags, alert->customer ? nullptr : lead, label_max_bytes(opening->items->len));

        FOREACH (const NoticeItem, item, opening->items) {
                const Record *record = value_find(value, RECORD_INCIDENT, item->incident);
                IncidentAlert *sent = incident_find_alert(draft_edit(draft, record), alert->id);

                g_free(sent->tags);
                sent->tags = g_strdup(opening->tags);
        }
}
