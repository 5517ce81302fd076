/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A running "quctl join", on the invited host. invitations.h is the side of the member. */

#include "membership/lifecycle.h"
#include "node/local.h"

typedef struct Invitee Invitee;

/* Returns NULL if the call has already failed. lifecycle: borrowed. */
Invitee *invitee_start(LocalNode *local, const Lifecycle *lifecycle, const InitOptions *options, Call *call);

/* These accept NULL. */
void invitee_committed(Invitee *invitee);
void invitee_abort(Invitee *invitee); /* fails the call */
Invitee *invitee_free(Invitee *invitee);

/* For an init or a join on an initialized node: sentences that say how to get what the options ask for. The
 * caller frees them. */
char *invitee_repeat_advice(const LocalNode *local, const InitOptions *options);
/* For an initialized node: whether the options name another address or port than it listens on. */
bool invitee_listens_elsewhere(const LocalNode *local, const InitOptions *options);
#define LISTENS_ELSEWHERE_TEXT                                                                              \
        "This node already listens on another address or port. To keep that, omit --bind and --port. "      \
        "Otherwise run \"quctl node reset\" first."
