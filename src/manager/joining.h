/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Joining, after the proofs of transport/join.h, both sides of it. The inviter: offers (the invited says
 * whether it is free), has the leader commit the peer as *joining*, lets the invited adopt the cluster in
 * one transaction, and answers when the peer is a voter. A failure before adopting leaves both sides as they
 * were. One invitation at a time; the next waits its turn. */

#include "manager/calls.h"
#include "manager/manager.h"
#include "transport/join.h"

typedef struct Joining Joining;

Joining *joining_new(Manager *manager);
Joining *joining_free(Joining *joining);
DEFINE_CLEANUP(Joining, joining_free);

/* verbs */
void joining_probe(Joining *joining, const char *address, Call *call);
void joining_add(Joining *joining, const char *address, const char *fingerprint, Call *call);

/* events */
void joining_committed(Joining *joining, const Value *value);

/* Whether a node can be added, as a fragment of a sentence. The caller frees it. */
char *join_state_describe(const JoinState *state);

/* The side of the new node, in join-request.c. Only the state is available without the cluster secret. */
void join_request_state(const Manager *manager, JoinState *state);
void join_request_call(Manager *manager, const Joiner *joiner, const char *method, const char *params,
                TransportCall *call);
