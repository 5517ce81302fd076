/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Asks the other nodes whether they run, before a recovery. It only connects, for five seconds at most. */

#include "cluster/value.h"
#include "node/identity-files.h"

typedef struct RollCall {
        char *names;     /* "bravo and charlie": the nodes that have answered; NULL: none */
        bool can_resume; /* this node and those that accept it are a majority */
        bool continues;  /* they are a majority without this node, or one of them has removed it */
} RollCall;

/* The daemon must not run. */
int roll_call(sd_event *event, const IdentityFiles *files, const Value *value, RollCall *ret);
void roll_call_done(RollCall *call);
