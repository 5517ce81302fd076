/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to core/: several nodes may have sent NO QUORUM to a recipient, but one QUORUM is enough. The
 * master lets these nodes try one after another, until one has delivered it.
 *
 * Nothing is stored. If a message is lost, QUORUM is repeated. */

#include "core/core.h"

#define METHOD_QUORUM_TURN "quorum.turn" /* TurnParams */
#define TURN_POLL_USEC USEC_PER_SEC      /* how often a node that waits calls turns_ask() */

typedef enum TurnStep {
        TURN_ASK,  /* to the master */
        TURN_WAIT, /* its three answers */
        TURN_GO,
        TURN_NEEDLESS,
        TURN_FAILED,    /* to the master: another node may try */
        TURN_DELIVERED, /* to all, because the master may change */
} TurnStep;

typedef struct TurnParams {
        char *alert; /* ID */
        char *recipient;
        int step;   /* TurnStep */
        usec_t ago; /* TURN_ASK: a QUORUM that arrived earlier does not end the sender's NO QUORUM */
} TurnParams;
DECLARE_OBJECT(TurnParams, turn_params);

typedef struct Turns Turns;

Turns *turns_new(void);
Turns *turns_free(Turns *turns);

/* This node has made a NO QUORUM for the recipient, or one may have arrived just now. */
void turns_note_loss(Turns *turns, Instant now, const char *alert_id, const char *address);
/* Call it before each attempt while there is a master. Returns TURN_WAIT, TURN_GO or TURN_NEEDLESS. */
TurnStep turns_ask(Turns *turns, Core *core, Instant now, const char *alert_id, const char *address);
/* step: TURN_FAILED, or TURN_DELIVERED for a QUORUM */
void turns_finish(Turns *turns, Core *core, Instant now, const char *alert_id, const char *address,
                TurnStep step);
void turns_receive(Turns *turns, Core *core, Instant now, const char *from, const TurnParams *params);
