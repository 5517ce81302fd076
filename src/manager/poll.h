/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One question to all other members, as a call over the wire, and their answers. */

#include "manager/manager.h"

typedef struct Poll Poll;

typedef struct PollQuestion {
        const char *method;
        const char *params;
        bool urgent;
        bool only_live; /* nodes that have not been heard lately are not asked */
        usec_t within;
} PollQuestion;

typedef struct PollAnswer {
        char *node_id;
        bool answered;     /* the node has answered, maybe that it does not know the question */
        char *result;      /* JSON; NULL: none */
        usec_t round_trip; /* if answered */
        usec_t received;   /* if answered: CLOCK_REALTIME */
} PollAnswer;

/* done: called once when all have ended, never from within, and not after poll_free(), which it may call */
Poll *poll_new(Manager *manager, const PollQuestion *question, void (*done)(void *userdata), void *userdata);
Poll *poll_free(Poll *poll);
DEFINE_CLEANUP(Poll, poll_free);

bool poll_is_complete(const Poll *poll);
GPtrArray *poll_answers(const Poll *poll); /* of PollAnswer, one for each other member; borrowed */
