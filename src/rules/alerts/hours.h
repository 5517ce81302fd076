/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The periods in which alerts are on duty. A pass of the rules asks for each incident, and calendars are
 * slow. So this remembers each alert's calendar and its present period. */

#include "base/recurrence.h"
#include "model/alert.h"

typedef struct Hours Hours;

Hours *hours_new(void);
Hours *hours_free(Hours *hours);

/* The alert's period that includes the instant, or else its next one. The alert is borrowed until
 * hours_free(). An alert without hours has one period from 0 to USEC_INFINITY. So has an alert whose time
 * zone this node lacks, because a message at the wrong time is better than none. */
Occurrence hours_at(Hours *hours, const Alert *alert, usec_t instant);
/* Likewise, as if the alert had no turn. The end of an incident is sent in these periods. Otherwise an alert
 * that has got DOWN just before a handover would get RECOVERED a week later. */
Occurrence hours_of_any_turn_at(Hours *hours, const Alert *alert, usec_t instant);

/* Of AlertPeriod (model/info.h): the alert's next three periods, beginning with the present one. NULL: it is
 * disabled, is always on duty, or never is again. The caller frees the array. */
[[nodiscard]] GPtrArray *hours_list_periods(Hours *hours, const Alert *alert, usec_t now);
