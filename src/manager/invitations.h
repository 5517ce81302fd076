/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Joining with a token. The invited host proves the token's key to a member, and asks to be added. The
 * member connects back and continues as for "quctl node add" (joining.h). */

#include "manager/joining.h"

/* On the member, in invitations.c: a call of a host that has proven the key of an invitation. */
void invitations_call(Manager *manager, const Joiner *joiner, const char *method, const char *params,
                TransportCall *call);

/* On the invited host, in invitee.c: a running "quctl join". Both functions accept NULL. */
typedef struct Invitee Invitee;
void invitee_committed(Invitee *invitee);
Invitee *invitee_free(Invitee *invitee);
