/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a node does about checks together with the other nodes. The coordinator has the node's Verdict. It
 * brings this node's observations to the master, and those of other nodes to the verdict. On the master it
 * asks the voters when the verdict wants a round, makes changes of what the verdict decided, and pushes
 * views to the followers at most once a second.
 *
 * It is a step machine. Events come in with a CoordinatorNow; after them coordinator_next() is called until
 * it has nothing left, best at the end of the turn, because what was decided in one turn is committed as one
 * change: each transition with the notices that it owes. One such change is under way at a time; what is
 * decided meanwhile goes with the next. A change that was refused because something in it was changed
 * meanwhile is tried again in halves, so that one check's conflict does not cost the others their rounds. */

#include "cluster/change.h"
#include "verdict/verdict.h"

typedef struct Coordinator Coordinator;

/* Everything is read afresh for each call of coordinator_next(): a master that slept must not act. */
typedef struct CoordinatorNow {
        usec_t now_usec;      /* CLOCK_BOOTTIME */
        usec_t realtime_usec; /* CLOCK_REALTIME at the same instant */
        const char *leader;   /* NodeID by the register, "": none known */
        bool is_master;       /* consensus_acts() of this node, now */
        uint64_t term;
} CoordinatorNow;

typedef enum CoordinatorEffectKind {
        COORDINATOR_SEND, /* node, method, params: a notification; without a connection it is dropped */
        /* check_id, round: one probe of the check as it is configured here; coordinator_seen() gets it */
        COORDINATOR_PROBE,
        /* change, number: the caller fills in id and cause, and calls coordinator_answered() */
        COORDINATOR_COMMIT
} CoordinatorEffectKind;

typedef struct CoordinatorEffect {
        CoordinatorEffectKind kind;
        char *node;
        const char *method; /* static */
        char *params;       /* JSON object */
        char *check_id;
        uint64_t round;
        Change *change;
        uint64_t number;
} CoordinatorEffect;

CoordinatorEffect *coordinator_effect_free(CoordinatorEffect *effect);
DEFINE_CLEANUP(CoordinatorEffect, coordinator_effect_free);

/* What is committed because checks changed their states: alerts_on_transitions(). */
typedef Delta *(*coordinator_follow_t)(
                const Value *value, Transition *const *transitions, size_t n, size_t *ret_n);

/* lifecycle; copied */
Coordinator *coordinator_new(const char *node_id, const VerdictTiming *timing, coordinator_follow_t follow);
Coordinator *coordinator_free(Coordinator *coordinator);
DEFINE_CLEANUP(Coordinator, coordinator_free);

/* steps */
/* a value was committed; reffed */
void coordinator_configure(Coordinator *coordinator, const Value *value, const CoordinatorNow *now);
/* who leads changed, or this node gained or lost the lease */
void coordinator_leadership(Coordinator *coordinator, const CoordinatorNow *now);
/* The register named a leader, or there is a new connection to it: it wants our latest observations, and we
 * its views. */
void coordinator_greet(Coordinator *coordinator, const CoordinatorNow *now);
/* a new connection to the node: it may have missed what was pushed */
void coordinator_connected(Coordinator *coordinator, const char *node_id, const CoordinatorNow *now);
/* What this node's own probe saw; consumed. */
void coordinator_seen(Coordinator *coordinator, Observation *observation, const CoordinatorNow *now);
/* One of verdict/messages.h. 0; -EOPNOTSUPP: no such method; -EBADMSG: not what it takes, nothing happened,
 * reterr_text says why */
int coordinator_receive(Coordinator *coordinator, const char *from, const char *method, const char *params,
                size_t size, const CoordinatorNow *now, char **reterr_text);
/* What came of the change with this number. */
void coordinator_answered(
                Coordinator *coordinator, uint64_t number, ChangeOutcome outcome, const CoordinatorNow *now);
/* The next thing to do; the caller's. NULL: nothing until coordinator_next_deadline(). */
CoordinatorEffect *coordinator_next(Coordinator *coordinator, const CoordinatorNow *now);

/* questions */
usec_t coordinator_next_deadline(const Coordinator *coordinator); /* of coordinator_next() */
const Verdict *coordinator_verdict(const Coordinator *coordinator);
