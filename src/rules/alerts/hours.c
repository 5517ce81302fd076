/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/hours.h"

#include "base/text.h"
#include "model/info.h"

constexpr unsigned PERIODS_LISTED = 3;

typedef struct Periods {
        Recurrence recurrence;
        /* The earliest instant that was asked for, and the answer. It holds from then until its end. */
        usec_t asked;
        Occurrence present;
} Periods;

typedef struct AlertHours {
        Calendar *calendar; /* NULL: this node cannot read it */
        Periods of_own_turn, of_any_turn;
} AlertHours;

static const Occurrence always = { 0, USEC_INFINITY };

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

        known = g_new0(AlertHours, 1);
        if (calendar_new(alert->hours, &known->calendar, /* reterr_message= */ NULL) >= 0) {
                const Recurrence all = recurrence_of_hours(known->calendar, alert->hours_for_usec);

                known->of_any_turn = (Periods){ .recurrence = all, .asked = USEC_INFINITY };
                known->of_own_turn = (Periods){ .recurrence = recurrence_in_turn(all, turn_of(alert->turn)),
                        .asked = USEC_INFINITY };
        }
        (void) g_hash_table_insert(hours->by_alert, (void *) alert, known);
        return known;
}

/* NULL: the alert is always on duty. */
static AlertHours *find_usable(Hours *hours, const Alert *alert) {
        AlertHours *known;

        if (!text_is_set(alert->hours) || alert->hours_for_usec == 0)
                return NULL;
        known = find_or_add(hours, alert);
        return known->calendar ? known : NULL;
}

static Occurrence periods_at(Periods *periods, usec_t instant) {
        if (instant < periods->asked) {
                periods->asked = instant;
                periods->present = recurrence_at(&periods->recurrence, instant);
        }
        return instant < periods->present.end ? periods->present
                                              : recurrence_at(&periods->recurrence, instant);
}

Occurrence hours_at(Hours *hours, const Alert *alert, usec_t instant) {
        AlertHours *known = find_usable(hours, alert);

        return known ? periods_at(&known->of_own_turn, instant) : always;
}

Occurrence hours_of_any_turn_at(Hours *hours, const Alert *alert, usec_t instant) {
        AlertHours *known = find_usable(hours, alert);

        return known ? periods_at(&known->of_any_turn, instant) : always;
}

GPtrArray *hours_list_periods(Hours *hours, const Alert *alert, usec_t now) {
        AlertHours *known = alert->disabled ? NULL : find_usable(hours, alert);
        GPtrArray *list = NULL;
        Occurrence period;

        if (!known)
                return NULL;
        period = periods_at(&known->of_own_turn, now);
        for (unsigned i = 0; i < PERIODS_LISTED && occurrence_exists(period); i++) {
                const AlertPeriod row = {
                        .from = period.start, .until = period.end, .active = period.start <= now
                };

                list = list ?: object_list_new(&alert_period_type);
                g_ptr_array_add(list, alert_period_copy(&row));
                period = recurrence_after(&known->of_own_turn.recurrence, period.start);
        }
        return list;
}
