/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/hours.h"

#include "base/text.h"

typedef struct AlertHours {
        Calendar *calendar; /* NULL: this node cannot read it */
        /* The earliest instant that was asked for, and the answer. It holds from then until its end. */
        usec_t asked;
        Occurrence present;
} AlertHours;

struct Hours {
        GHashTable *by_alert; /* Alert -> AlertHours */
};

static void alert_hours_free(void *p) {
        AlertHours *known = p;

        (void) calendar_free(known->calendar);
        g_free(known);
}

Hours *hours_new(void) {
        Hours *hours = g_new(Hours, 1);

        hours->by_alert = g_hash_table_new_full(NULL, NULL, NULL, alert_hours_free);
        return hours;
}

Hours *hours_free(Hours *hours) {
        if (!hours)
                return NULL;

        g_hash_table_unref(hours->by_alert);
        g_free(hours);
        return NULL;
}

static AlertHours *find_or_add(Hours *hours, const Alert *alert) {
        AlertHours *known = g_hash_table_lookup(hours->by_alert, alert);

        if (known)
                return known;

        known = g_new(AlertHours, 1);
        *known = (AlertHours){ .asked = USEC_INFINITY };
        (void) calendar_new(alert->hours, &known->calendar, /* reterr_message= */ NULL);
        (void) g_hash_table_insert(hours->by_alert, (void *) alert, known);
        return known;
}

Occurrence hours_at(Hours *hours, const Alert *alert, usec_t instant) {
        const Occurrence always = { 0, USEC_INFINITY };
        Recurrence recurrence;
        AlertHours *known;

        if (!text_is_set(alert->hours) || alert->hours_for_usec == 0)
                return always;
        known = find_or_add(hours, alert);
        if (!known->calendar)
                return always;

        recurrence = recurrence_of_hours(known->calendar, alert->hours_for_usec);
        if (instant < known->asked) {
                known->asked = instant;
                known->present = recurrence_at(&recurrence, instant);
        }
        return instant < known->present.end ? known->present : recurrence_at(&recurrence, instant);
}
