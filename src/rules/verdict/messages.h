/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The messages about checks. All are one-way and may be lost. The connection identifies the sender. */

#include "model/observation.h"
#include "verdict/view.h"

#define METHOD_OBSERVE "observe" /* to the master: ObserveParams */
#define METHOD_ROUND "round"     /* from the master: RoundParams */
#define METHOD_VIEWS "views"     /* from the master: ViewsParams */

#define METHOD_WAIT_ASK "wait.ask"     /* from a node with a wait to a voter: WaitAsks */
#define METHOD_WAIT_VOTES "wait.votes" /* the answers: WaitVotes */

#define OBSERVE_BATCH_MAX 512 /* observations in one message */
#define VIEWS_BATCH_MAX 256   /* views in one message */
#define WAIT_BATCH_MAX 128    /* requests or votes of a wait in one message */

typedef struct ObserveParams {
        GPtrArray *observations; /* of Observation */
        bool greets; /* the sender has just learned that the receiver leads: it wants all views */
} ObserveParams;
DECLARE_OBJECT(ObserveParams, observe_params);

typedef struct RoundParams {
        uint64_t term;
        char *check_id;
        uint64_t revision;
        uint64_t round;
} RoundParams;
DECLARE_OBJECT(RoundParams, round_params);

typedef struct ViewsParams {
        uint64_t term;
        GPtrArray *views; /* of CheckView */
} ViewsParams;
DECLARE_OBJECT(ViewsParams, views_params);

/* Asks for the result of the next probe that begins. */
typedef struct WaitAsk {
        uint64_t number;
        char *check;       /* its ID */
        uint64_t revision; /* at least */
        bool is_first;     /* of this wait, so the probe uses no earlier login or answer of a registry */
        bool keeps_pace;   /* the voter makes no extra probe, unless its last one allows that */
} WaitAsk;
DECLARE_OBJECT(WaitAsk, wait_ask);

typedef struct WaitAsks {
        GPtrArray *asks; /* of WaitAsk */
} WaitAsks;
DECLARE_OBJECT(WaitAsks, wait_asks);

typedef enum WaitVoteKind {
        WAIT_VOTE_MISSED, /* there was no probe, for example because the voter lacks that revision */
        WAIT_VOTE_PASSED,
        WAIT_VOTE_FAILED,
        WAIT_VOTE_ABSTAINED,
        WAIT_VOTE_UNABLE, /* it has abstained for a fault of the voter itself */
} WaitVoteKind;

typedef struct WaitVote {
        uint64_t number; /* of the WaitAsk */
        char *check;
        WaitVoteKind kind;
        uint64_t probe; /* its number on the voter; one probe may answer several requests */
        usec_t pause;    /* that the target has asked for; 0: it has named no time */
        bool keeps_pace; /* as in Observation, unless there is such a time */
        char *detail;
} WaitVote;
DECLARE_OBJECT(WaitVote, wait_vote);

typedef struct WaitVotes {
        GPtrArray *votes; /* of WaitVote */
} WaitVotes;
DECLARE_OBJECT(WaitVotes, wait_votes);
