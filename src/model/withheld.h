/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A message that is due by the notification rules, but that the master does not send yet. The reasons depend
 * on votes and rounds, so only the master knows them. find_withhold_reason() in alerts/notifier.c
 * decides. */

#include "model/field.h"

typedef enum WithholdReason {
        WITHHOLD_NONE,
        WITHHOLD_DEFAULT_ALERT_WORKS, /* ALERT FAILING needs no stand-in; this concerns no check */
        WITHHOLD_AWAITS_VOTES,        /* CANNOT PROBE: the check may have a verdict again */
        WITHHOLD_NODES_DOWN,          /* CANNOT PROBE: the DOWN of the check's voters explains it */
        WITHHOLD_OTHER_CHECKS,        /* DOWN, RECOVERED or PROBED AGAIN waits for those of other checks */
        WITHHOLD_UP_UNCONFIRMED,      /* RECOVERED was held back, and needs new votes */
        WITHHOLD_DOWN_AGAIN,          /* RECOVERED waits for the DOWN of the check's next incident */
        WITHHOLD_DOWN_UNCONFIRMED,    /* DOWN waits for its confirming round */
        WITHHOLD_END_UNCONFIRMED,     /* EXPIRING waits for its round */
        WITHHOLD_RENEWING,            /* EXPIRING waits while the nodes confirm a later end */
        WITHHOLD_SPACED,              /* UNSTABLE or STABLE: the alert has had that event lately */
} WithholdReason;
DECLARE_STRTAB(withhold_reason, WithholdReason);

#define WITHHELD_SHOWN_MAX 256 /* of one check, in one answer */

/* Enumerations are texts, so that the reason of a newer master does not make its whole answer invalid. */
typedef struct Withheld {
        char *alert;  /* its name */
        char *event;  /* notice_event_to_string() */
        char *reason; /* withhold_reason_to_string() */
} Withheld;
DECLARE_OBJECT(Withheld, withheld);
