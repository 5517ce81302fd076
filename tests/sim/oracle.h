/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the oracle remembers of the play. Only the oracle's own files read it. */

#include "sim.h"

struct Oracle {
        /* oracle.c */
        GHashTable *leaders;  /* term -> NodeID */
        GHashTable *contents; /* "term/seq" -> hash */
        GHashTable *holders;  /* "term/seq" -> set of NodeIDs that had it on disk */
        GHashTable *numbers;  /* number of a remembered change -> id */
        GHashTable *places;   /* id of a change -> its number */
        Value *newest;        /* committed, that any node has shown */
        uint64_t newest_term, newest_seq;

        /* oracle-verdicts.c */
        GHashTable *rounds;  /* check id -> GPtrArray of Round, in order */
        GHashTable *decided; /* "check/number/state/node/term" -> Value that it was decided on */

        /* oracle-work.c */
        GHashTable *sent;     /* "node life notice recipient" that this process has delivered */
        GHashTable *requests; /* "node notice recipient" that a master asked for */

        /* oracle-notices.c */
        GHashTable *taken; /* "notice recipient" -> Taken */

        /* oracle-inboxes.c */
        GHashTable *made;   /* ID of a notification -> its position among all that were committed, from 1 */
        GPtrArray *inboxes; /* of Inbox */
};

/* whether the node has ever stored the accepted value of that disk */
bool oracle_has_stored(const Sim *sim, const SimNode *node, const SimDisk *disk);
void verdicts_init(Oracle *oracle);
void verdicts_done(Oracle *oracle);
void notices_init(Oracle *oracle);
void notices_done(Oracle *oracle);
void inboxes_init(Oracle *oracle);
void inboxes_done(Oracle *oracle);
void inboxes_accept(Sim *sim, const SimAttempt *attempt); /* for the first time */
void inboxes_refuse(Sim *sim, const SimAttempt *attempt);
void inboxes_follow(Sim *sim, const Value *after);
char *inboxes_why_not_complete(Sim *sim);
/* the value that the transition was decided on; NULL: nobody decided it */
const Value *oracle_base_of(const Oracle *oracle, const CheckStatus *status);
