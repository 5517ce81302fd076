/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Calls a method on all other members and collects the answers. */

#include "cluster/voters.h"
#include "node/local.h"

typedef struct Poll Poll;

typedef struct PollQuestion {
        const char *method;
        const char *params;
        bool urgent;
        bool only_live;       /* skip nodes that have been silent */
        const Voters *voters; /* ask only these; NULL: all members */
        usec_t within;
} PollQuestion;

typedef struct PollAnswer {
        char *node_id;
        bool answered;     /* with a result or an error */
        char *result;      /* JSON; NULL: none */
        char *error;       /* with which the node answered; NULL: none */
        usec_t round_trip; /* if answered */
        usec_t received;   /* if answered: CLOCK_REALTIME */
} PollAnswer;

/* done runs once, from the loop, when all calls have ended. It may call poll_free(), which also cancels
 * it. */
Poll *poll_new(LocalNode *local, const PollQuestion *question, void (*done)(void *userdata), void *userdata);
Poll *poll_free(Poll *poll);
DEFINE_CLEANUP(Poll, poll_free);

bool poll_is_complete(const Poll *poll);
GPtrArray *poll_answers(const Poll *poll); /* of PollAnswer, one for each chosen member; borrowed */
