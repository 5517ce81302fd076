/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The mark "unstable", and who is notified of it. verdict/recent.h says when the voters ask for it.
 *
 * The mark is a part of CheckStatus. It begins and ends in the same commit as its INCIDENT_UNSTABLE, so a
 * failover neither repeats nor loses UNSTABLE and STABLE. */

#include "alerts/holds.h"

/* The mark that the check should have now. status: its committed one. Only for the notifier. */
Instability instability_next(const Holds *holds, const Check *check, const CheckStatus *status);
void instability_clear(CheckStatus *status);

/* The open INCIDENT_UNSTABLE of the check. NULL: it has no mark. */
const Record *instability_find(const Value *value, const char *check_id);
/* Whether the alert waits for the STABLE of the check. alert: NULL for any alert. */
bool instability_is_known(const Value *value, const char *check_id, const Alert *alert);
/* How long a check with the mark must be up before an alert that knows the mark gets RECOVERED. */
usec_t instability_calm(const Holds *holds, const Check *check);

/* Whether an alert that does not know the mark needs UNSTABLE, unless a window or its hours hold it back. */
typedef enum UnstableNews {
        UNSTABLE_IS_NEWS,
        UNSTABLE_FOR_FIRST_LEVEL, /* and this alert comes later */
        UNSTABLE_NOT_SEEN,        /* no majority has enough drops now */
        UNSTABLE_IN_OUTAGE,       /* DOWN and RECOVERED speak about the check */
        UNSTABLE_HAS_CAUSE,       /* the alert has had UNSTABLE for the same cause */
} UnstableNews;
/* sent may be NULL. *ret_cause: with UNSTABLE_HAS_CAUSE, the check of that message if it is still known. */
UnstableNews instability_news(Holds *holds, const Check *check, const Alert *alert,
                const IncidentAlert *sent, const Check **ret_cause);
