/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the rules can find for one incident and one alert. A rule returns the name of its reason, and this
 * table alone says what follows from it. */

typedef enum RuleAction {
        RULE_NOTHING,
        RULE_SEND,
        RULE_HOLD,  /* the message is held back, and the notifier stores the cause or pauses the delay */
        RULE_LATER, /* it waits too, but nothing is stored */
        RULE_FORGET /* the incident has ended, and the alert gets no end of it */
} RuleAction;

typedef enum RuleMessage {
        RULE_NO_MESSAGE,
        RULE_FIRST_MESSAGE, /* of that kind of incident, such as DOWN */
        RULE_REMINDER,      /* a STILL DOWN without news */
        RULE_UPDATE,        /* a STILL DOWN with news about a server */
        RULE_LAST_MESSAGE,  /* such as RECOVERED */
        RULE_UNWATCHED
} RuleMessage;

/* A struct, so that a rule cannot return a bare number or `false`. */
typedef struct RuleOutcome {
        const char *name;
        RuleAction action;
        RuleMessage message;
} RuleOutcome;

/* tests/unit/alerts/test-outcomes.c has an example of each. */
#define RULE_OUTCOMES(X)                                                                                    \
        /* The incident is open. */                                                                         \
        X(OUTCOME_ALERT_DISABLED, RULE_NOTHING, RULE_NO_MESSAGE)                                            \
        X(OUTCOME_CHECK_NOT_WATCHED, RULE_NOTHING, RULE_NO_MESSAGE)                                         \
        X(OUTCOME_ALERT_DOES_NOT_APPLY, RULE_NOTHING, RULE_NO_MESSAGE)                                      \
        X(OUTCOME_NOT_FOR_CUSTOMERS, RULE_NOTHING, RULE_NO_MESSAGE)                                         \
        X(OUTCOME_ALERT_ITSELF_FAILS, RULE_NOTHING, RULE_NO_MESSAGE)                                        \
        X(OUTCOME_ALREADY_TOLD, RULE_NOTHING, RULE_NO_MESSAGE)                                              \
        X(OUTCOME_LEFT_TO_EARLIER_LEVEL, RULE_NOTHING, RULE_NO_MESSAGE)                                     \
        X(OUTCOME_NO_RECENT_FAILURE, RULE_NOTHING, RULE_NO_MESSAGE)                                         \
        X(OUTCOME_NEWS, RULE_SEND, RULE_FIRST_MESSAGE)                                                      \
        X(OUTCOME_NEWS_HELD, RULE_HOLD, RULE_FIRST_MESSAGE)                                                 \
        X(OUTCOME_REMINDER_DUE, RULE_SEND, RULE_REMINDER)                                                   \
        X(OUTCOME_REMINDER_PLANNED, RULE_LATER, RULE_REMINDER)                                              \
        X(OUTCOME_FURTHER_FAILURE, RULE_SEND, RULE_UPDATE)                                                  \
        X(OUTCOME_FURTHER_ACKNOWLEDGED, RULE_LATER, RULE_UPDATE)                                            \
        X(OUTCOME_FURTHER_HELD, RULE_LATER, RULE_UPDATE)                                                    \
        X(OUTCOME_FURTHER_AWAITS_HOUR, RULE_LATER, RULE_UPDATE)                                             \
        X(OUTCOME_FURTHER_AWAITS_DELAY, RULE_LATER, RULE_UPDATE)                                            \
        X(OUTCOME_REPORTS_AGAIN, RULE_SEND, RULE_UPDATE)                                                    \
        X(OUTCOME_SILENCE, RULE_SEND, RULE_UPDATE)                                                          \
        X(OUTCOME_SILENCE_HELD, RULE_HOLD, RULE_UPDATE)                                                     \
        /* It has ended. */                                                                                 \
        X(OUTCOME_NO_END_NEEDED, RULE_NOTHING, RULE_NO_MESSAGE)                                             \
        X(OUTCOME_END_AWAITS_STATE, RULE_NOTHING, RULE_NO_MESSAGE)                                          \
        X(OUTCOME_END_AWAITS_CALM, RULE_LATER, RULE_LAST_MESSAGE)                                           \
        X(OUTCOME_END_AWAITS_ENABLING, RULE_NOTHING, RULE_NO_MESSAGE)                                       \
        X(OUTCOME_STAYED_DISABLED, RULE_FORGET, RULE_NO_MESSAGE)                                            \
        X(OUTCOME_NEVER_RECEIVED, RULE_FORGET, RULE_NO_MESSAGE)                                             \
        X(OUTCOME_LATE_DOWN_UNWANTED, RULE_FORGET, RULE_NO_MESSAGE)                                         \
        X(OUTCOME_LATE_DOWN, RULE_SEND, RULE_FIRST_MESSAGE)                                                 \
        X(OUTCOME_ENDED, RULE_SEND, RULE_LAST_MESSAGE)                                                      \
        X(OUTCOME_CLOSED, RULE_SEND, RULE_UNWATCHED)                                                        \
        X(OUTCOME_RECOVERY_OUTDATED, RULE_SEND, RULE_UNWATCHED)                                             \
        /* Either. Outside the hours, the result keeps the message that would be sent. */                   \
        X(OUTCOME_YIELDS_TO_OUTAGE, RULE_NOTHING, RULE_NO_MESSAGE)                                          \
        X(OUTCOME_OUTSIDE_HOURS, RULE_HOLD, RULE_NO_MESSAGE)

#define DEFINE_OUTCOME(name, action, message) static const RuleOutcome name = { #name, action, message };
RULE_OUTCOMES(DEFINE_OUTCOME)
