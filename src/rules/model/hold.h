/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why a message is held back. The rules decide with these kinds, and clients show them. */

#include "model/field.h"

/* Where a client sees the name of a kind. Programs may rely on these sets: see hacking.md for a new kind. */
typedef enum HoldPlace {
        HOLD_IN_CHECK = 1 << 0,    /* HoldInfo, beside the state of a check */
        HOLD_IN_LADDER = 1 << 1,   /* LadderStep.held */
        HOLD_IN_WITHHELD = 1 << 2, /* Withheld: due by the rules, but only the master knows why it waits */
} HoldPlace;

/* Each kind with its released name, its places and its sentence. A client puts HoldInfo.name and the time
 * HoldInfo.until in place of NAME and UNTIL. The sentence of a withheld message follows "DOWN to ops". */
#define HOLD_KINDS(X)                                                                                       \
        X(HOLD_MAINTENANCE, "maintenance", HOLD_IN_CHECK | HOLD_IN_LADDER, "maintenance until UNTIL")       \
        X(HOLD_AFTER_MAINTENANCE, "after-maintenance", HOLD_IN_CHECK, "maintenance just ended")             \
        X(HOLD_ACKNOWLEDGED, "acknowledged", HOLD_IN_CHECK | HOLD_IN_LADDER, "acknowledged by NAME")        \
        X(HOLD_BEHIND, "behind", HOLD_IN_CHECK | HOLD_IN_LADDER, "behind NAME")                             \
        X(HOLD_NO_ALERT, "no-alert", HOLD_IN_CHECK, "no alert attached")                                    \
        X(HOLD_RECOVERING, "recovering", HOLD_IN_CHECK, "RECOVERED at UNTIL")                               \
        /* A DOWN waits for a delay or for hours. Of a check: every DOWN does, or only some do. */          \
        X(HOLD_WAITING, "waiting", HOLD_IN_CHECK, "DOWN at UNTIL")                                          \
        X(HOLD_ESCALATING, "escalating", HOLD_IN_CHECK, "NAME at UNTIL")                                    \
        X(HOLD_NOT_OBSERVED, "not observed", HOLD_IN_LADDER, "its delay is paused")                         \
        X(HOLD_PROBING, "probing", 0, "a dependency is being probed")                                       \
        X(HOLD_DEFAULT_ALERT_WORKS, "default alert works", 0, "is left to a default alert")                 \
        X(HOLD_AWAITS_VOTES, "awaits votes", HOLD_IN_WITHHELD,                                              \
                        "waits for new votes, which may give the check a verdict again")                    \
        X(HOLD_NODES_DOWN, "nodes down", HOLD_IN_WITHHELD,                                                  \
                        "is not sent, because the outage of the check's nodes is reported or planned")      \
        X(HOLD_OTHER_CHECKS, "other checks", HOLD_IN_WITHHELD,                                              \
                        "waits for other checks, so that one message names them all")                       \
        X(HOLD_UP_UNCONFIRMED, "up unconfirmed", HOLD_IN_WITHHELD,                                          \
                        "waits until a majority confirms that the check is still up")                       \
        X(HOLD_DOWN_AGAIN, "down again", HOLD_IN_WITHHELD,                                                  \
                        "waits for the next DOWN, because the check is down again")                         \
        X(HOLD_DOWN_UNCONFIRMED, "down unconfirmed", HOLD_IN_WITHHELD,                                      \
                        "waits for a round that confirms the outage")                                       \
        X(HOLD_END_UNCONFIRMED, "end unconfirmed", HOLD_IN_WITHHELD,                                        \
                        "waits for a probe that confirms the expiry date")                                  \
        X(HOLD_RENEWING, "renewing", HOLD_IN_WITHHELD, "waits while the nodes confirm a renewal")           \
        X(HOLD_SPACED, "spaced", HOLD_IN_WITHHELD,                                                          \
                        "waits, because the alert gets one such message in 10 minutes")                     \
        X(HOLD_PATH_DOWN, "path down", HOLD_IN_WITHHELD,                                                    \
                        "is not sent, because the outage of the check's line is reported or planned")

#define HOLD_KIND_MEMBER(kind, name, places, sentence) kind,
typedef enum HoldKind {
        HOLD_NONE = -1, /* not 0, because messages leave out the first name of an enumeration */
        HOLD_KINDS(HOLD_KIND_MEMBER) _HOLD_KIND_MAX
} HoldKind;
DECLARE_STRTAB(hold_kind, HoldKind);

/* kind: any number, such as the error of hold_kind_from_string(). */
bool hold_kind_is_in(int kind, HoldPlace place);
const char *hold_kind_sentence(HoldKind kind);

/* One reason why notifications about a check are held back. */
typedef struct HoldInfo {
        HoldKind kind;
        char *name;   /* of the window, the user, the dependency or the next alert */
        usec_t until; /* 0: not known */
        char *reason;
        bool only_hours; /* the delay of an alert is over, and its DOWN waits only for its hours */
} HoldInfo;
DECLARE_OBJECT(HoldInfo, hold_info);

/* Whether it gives the time of a message. Its reason is then a few words of the daemon, and not of a
 * user. */
static inline bool hold_is_forecast(const HoldInfo *hold) {
        return hold->kind == HOLD_WAITING || hold->kind == HOLD_ESCALATING || hold->kind == HOLD_RECOVERING;
}

#define WITHHELD_SHOWN_MAX 256 /* of one check, in one answer */

/* Enumerations are texts, so that the reason of a newer master does not make its whole answer invalid. */
typedef struct Withheld {
        char *alert;  /* its name */
        char *event;  /* notice_event_to_string() */
        char *reason; /* hold_kind_to_string() */
} Withheld;
DECLARE_OBJECT(Withheld, withheld);
