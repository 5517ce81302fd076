/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Joining with a token. The invited host proves the token's key to a member, and asks to be added. The
 * member connects back and continues as for "quctl node add" (joining.h). */

#include "membership/joining.h"

/* See ASK_INVITE_NODE. old: NULL for an additional node. */
void invitations_create(LocalNode *local, const char *old, const char *duration, Call *call);
/* A call of a host that has proven the key of an invitation. */
void invitations_call(const LocalNode *local, Joining *joining, const Joiner *joiner, const char *method,
                const char *params, TransportCall *call);
