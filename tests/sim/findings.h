/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An oracle that looks for a word in a message, or judges only what an output claims, passes if it finds
 * nothing. So it counts what it has found, and a run of many seeds fails if a count stays 0. */

#include <stdbool.h>

#define FINDINGS_SEEDS_MIN 50 /* fewer seeds may lack a kind by chance */

#define FINDINGS(X)                                                                                         \
        X(FOUND_PING, "the term of a ping")                                                                 \
        X(FOUND_PROMISE, "the silence that a pong promises")                                                \
        X(FOUND_ECHO, "the ping that a pong answers")                                                       \
        X(FOUND_HEARTBEAT, "the term of a heartbeat")                                                       \
        X(FOUND_PRE_VOTE, "a request for a pre-vote")                                                       \
        X(FOUND_GRANTED_VOTE, "a granted vote")                                                             \
        X(FOUND_GREETING, "a greeting to a new leader")                                                     \
        X(FOUND_EMPTY_GREETING, "a greeting without observations")                                          \
        X(FOUND_DECISION, "a decided state")                                                                \
        X(FOUND_EARNED_VOTE, "a vote that a node has earned")                                               \
        X(FOUND_BATCH, "a change with several states")                                                      \
        X(FOUND_EDIT, "the name of a new check in the differences of an edit")                              \
        X(FOUND_CUT_FILE, "the alerts in cluster.yaml")                                                     \
        X(FOUND_NAME, "the name of a check in a message")                                                   \
        X(FOUND_MARK, "a new mark \"unstable\"")                                                            \
        X(FOUND_EPISODE, "a message about such a mark")                                                     \
        X(FOUND_RETRY, "the retry of a rejected DOWN")                                                      \
        X(FOUND_REST, "an outage that rests")                                                               \
        X(FOUND_RISE, "a rise of the level during the faults")                                              \
        X(FOUND_RETURN, "a member that goes back to the last release")                                      \
        X(FOUND_STATUS, "a current state in the status")                                                    \
        X(FOUND_METRIC, "a metric that says up")                                                            \
        X(FOUND_REPORT, "observed time in a report")                                                        \
        X(FOUND_PAGE, "a current state on a page")                                                          \
        X(FOUND_PAGE_RECOVERY, "a recovery on a page")                                                      \
        X(FOUND_BLIND_TIME, "the history of a time that was not observed")                                  \
        /* Each of the next groups needs enough plays of its first kind. */                                 \
        X(FOUND_TURNS, "a play with turns")                                                                 \
        X(FOUND_OTHER_TURN, "an alert that only its turn keeps off duty")                                   \
        X(FOUND_END_OUT_OF_TURN, "an end that such an alert gets")                                          \
        X(FOUND_PAGERS, "a play with on-call services")                                                     \
        X(FOUND_SHARED_KEY, "a shared incident that a service opens")                                       \
        X(FOUND_SHARED_TAGS, "the tags of a further request about it")                                      \
        X(FOUND_SHARED_ACK, "its acknowledgement")                                                          \
        X(FOUND_SHARED_END, "its resolution")                                                               \
        X(FOUND_MOVED, "its resolution by MOVED")                                                           \
        X(FOUND_OTHER_INCIDENT, "the other incident of a check that is still down then")                    \
        X(FOUND_DEPARTURE, "a check that leaves a shared incident without a request")                       \
        X(FOUND_MOVE, "a check that moves to a new incident")                                               \
        X(FOUND_CALLERS, "a play with pipelines")                                                           \
        X(FOUND_CURRENT_ANSWER, "an answer after a confirmed change")                                       \
        X(FOUND_UNAVAILABLE, "a call that a node cannot answer")                                            \
        X(FOUND_PASSED_WAIT, "a wait that passes")                                                          \
        X(FOUND_CUSTOMERS, "a play with customers")                                                         \
        X(FOUND_CUSTOMER_MESSAGE, "a message to a customer")                                                \
        X(FOUND_FOREIGN_CHECK, "a check that it must not name")                                             \
        X(FOUND_INTERNAL_TEXT, "an internal text in a message to the provider")                             \
        X(FOUND_CUSTOMER_ENTRY, "an incident that a customer knows, beside its copy without customers")     \
        X(FOUND_RELAPSE, "a relapse in both")

#define FINDING_NAME(name, text) name,
typedef enum FindingKind { FINDINGS(FINDING_NAME) N_FINDINGS } FindingKind;

void findings_begin(void); /* before the first seed is forked; without it, nothing is counted */
/* Counts it if it was found. Returns `found`, so it can wrap a condition. */
bool finding(FindingKind what, bool found);
/* Prints each kind that no seed has found, and with `tell` all counts. */
bool findings_are_complete(bool tell);
