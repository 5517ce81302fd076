/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/anonymous.h"

#include "model/incident.h"
#include "model/item-note.h"

bool alert_is_for_tags(const Alert *alert) {
        return !alert->is_default && alert->tags && *alert->tags;
}

void anonymous_apply(const Value *value, const Alert *reader, NoticeItem *item) {
        Check *subject = item->transition->check;
        const Alert *failing;

        if (incident_kind_of_item(item) != INCIDENT_ALERT || !alert_is_for_tags(reader))
                return;
        failing = value_object(value, RECORD_ALERT, subject->id);
        if (failing && !alert_is_for_tags(failing)) /* a removed alert may have had tags */
                return;

        g_free(subject->name);
        subject->name = g_strdup("another alert");
        transition_set_reasons(item->transition, /* reasons= */ nullptr, value_level(value));
        item_note_add(item, NOTED_ANONYMOUS);
}
