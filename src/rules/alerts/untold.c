/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/untold.h"

#include "base/list.h"
#include "cluster/customers.h"
#include "delivery/notices.h"
#include "model/incident.h"

static bool has_reached_anyone(const Notice *notice) {
        FOREACH (const Recipient, recipient, notice->recipients)
                if (recipient->state == DELIVERY_DELIVERED)
                        return true;
        return false;
}

static bool brings_news(const Notice *notice, const Incident *incident, const IncidentAlert *sent) {
        FOREACH (const NoticeItem, item, notice->items)
                if (g_strcmp0(item->incident, incident->id) == 0 &&
                                notice_item_brings_news(notice, item, sent))
                        return true;
        return false;
}

/* A notification is deleted once all its recipients have it. */
static bool has_got(const Value *value, const Incident *incident, const IncidentAlert *sent) {
        size_t n;
        Record *const *records = notices_of_alert(value, sent->alert_id, &n);

        if (!sent->knows || sent->repeat)
                return false;
        for (size_t i = 0; i < n; i++) {
                const Notice *notice = records[i]->object;

                if (notice->created >= sent->down_at && brings_news(notice, incident, sent) &&
                                !has_reached_anyone(notice))
                        return false;
        }
        return true;
}

static bool another_has_got(const Value *value, const Incident *incident, const Alert *failing) {
        FOREACH (const IncidentAlert, sent, incident->alerts)
                if (g_strcmp0(sent->alert_id, failing->id) != 0 && !entry_is_of_customer(value, sent) &&
                                has_got(value, incident, sent))
                        return true;
        return false;
}

static bool has_failed(const Alert *alert, const Notice *notice) {
        FOREACH (const Recipient, recipient, notice->recipients) {
                const bool is_untried = recipient->state == DELIVERY_OWED && recipient->attempts == 0;

                if (recipient->state != DELIVERY_DELIVERED && !is_untried &&
                                alert_has_recipient(alert, recipient->address))
                        return true;
        }
        return false;
}

static bool has_untold_down(const Value *value, const Alert *alert, const Notice *notice) {
        FOREACH (const NoticeItem, item, notice->items)
                if (notice_item_is_present_down(value, notice, item) &&
                                !another_has_got(value, value_object(value, RECORD_INCIDENT, item->incident),
                                                alert))
                        return true;
        return false;
}

static bool hides_outage(const Value *value, const Incident *failure) {
        const Alert *alert = value_object(value, RECORD_ALERT, failure->transition->check->id);
        Record *const *records;
        size_t n;

        if (!alert || alert->customer || another_has_got(value, failure, alert))
                return false;
        records = notices_of_alert(value, alert->id, &n);
        for (size_t i = 0; i < n; i++)
                if (has_failed(alert, records[i]->object) &&
                                has_untold_down(value, alert, records[i]->object))
                        return true;
        return false;
}

bool outage_is_untold(const Value *value) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_INCIDENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Incident *incident = records[i]->object;

                if (incident->kind == INCIDENT_ALERT && incident->phase == INCIDENT_OPEN &&
                                hides_outage(value, incident))
                        return true;
        }
        return false;
}
