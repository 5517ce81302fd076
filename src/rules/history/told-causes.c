/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/told-causes.h"

#include "model/level.h"
#include "model/stored-reasons.h"
#include "model/to-phrase.h"

/* A message shows the error page only for a while, and with its age. That makes no other cause. */
static Reason without_error_page(const Reason *reason) {
        Reason bare = *reason;

        if (bare.quotes_body)
                bare.quote = bare.body_age = NULL;
        return bare;
}

static char *cause_text(const Reason *reason) {
        const Reason bare = without_error_page(reason);

        return reason_to_phrase(&bare);
}

static bool is_first_cause(const Incident *incident, const char *cause, const Reason *told) {
        g_autoptr(GPtrArray) reasons = transition_reasons(incident->transition);

        FOREACH (const Reason, reason, reasons) {
                g_autofree char *first = cause_text(reason);

                if (votes_share_cause(first, reason, cause, told))
                        return true;
        }
        return false;
}

static void add_cause(Entries *entries, const Incident *incident, const Reason *reason, uint64_t level) {
        _cleanup_(history_event_freep) HistoryEvent *event = history_event_copy(&(HistoryEvent){
                        .kind = HISTORY_NOTIFIED,
                        .check = incident->transition->check->id,
                        .incident = &(HistoryIncident){ incident->id, incident->since },
        });
        const Reason bare = without_error_page(reason);
        g_autoptr(GPtrArray) reasons = NULL;

        if (level >= LEVEL_2_1) {
                (void) reasons_add(&reasons, &bare);
                stored_reasons_set(stored_reasons_of(&history_event_type, event), reasons, level);
        } else
                event->detail = reason_to_phrase(&bare); /* for LEVEL_MIN */
        entries_add(entries, event);
}

static void add_causes(Entries *entries, const Incident *incident, const Transition *told, uint64_t level) {
        g_autoptr(GPtrArray) reasons = transition_reasons(told);

        FOREACH (const Reason, reason, reasons) {
                g_autofree char *cause = cause_text(reason);

                if (!reason->abstains && !is_first_cause(incident, cause, reason))
                        add_cause(entries, incident, reason, level);
        }
}

/* The open outage whose cause the item gives, or NULL. A DOWN after the end repeats the first cause. */
static const Incident *outage_of(const Value *value, const NoticeItem *item) {
        const Incident *incident;

        if (item->event != NOTICE_DOWN && item->event != NOTICE_REMINDER)
                return NULL;
        incident = value_object(value, RECORD_INCIDENT, item->incident ?: "");
        if (!incident || incident->kind != INCIDENT_OUTAGE || incident->phase != INCIDENT_OPEN)
                return NULL;
        return incident->transition->check ? incident : NULL;
}

void entries_add_told_causes(Entries *entries, const Value *value, const Notice *notice) {
        FOREACH (const NoticeItem, item, notice->items) {
                const Incident *incident = outage_of(value, item);

                if (incident && g_strcmp0(item->transition->detail, incident->transition->detail) != 0)
                        add_causes(entries, incident, item->transition, value_level(value));
        }
}
