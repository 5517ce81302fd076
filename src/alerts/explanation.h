/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Everything known about one check, for `quctl why` and the dashboard. Peers, D-Bus and clients share this
 * table, so enumerations are texts. It contains no secrets: the target is masked, and server answers are
 * redacted.
 *
 * Each node makes its own explanation. The node that the client asked merges them. */

#include "alerts/delivery-history.h"
#include "model/info.h"
#include "verdict/verdict.h"

/* the source of the votes */
#define EXPLAINED_BY_MASTER "master" /* the master's current count */
#define EXPLAINED_BY_PUSH "pushed"   /* an earlier push; the master does not answer */
#define EXPLAINED_BY_NODES "nodes"   /* no master: each node reported its own vote */

typedef struct ExplainedVote {
        char *node_id;
        char *name;
        char *advertise;
        char *result; /* "ok", "failed", "abstained"; "silent": none is known */
        bool counts;  /* fresh enough */
        char *detail;
        char *address; /* that was probed */
        uint64_t round;
        usec_t age; /* since the probe ended */
        usec_t total;
        usec_t resolve; /* phases, 0 where it did not happen */
        usec_t connect;
        usec_t tls;
        usec_t first_byte;
        usec_t certificate_expires;
} ExplainedVote;
DECLARE_OBJECT(ExplainedVote, explained_vote);

typedef struct Explanation {
        char *id;
        char *name;
        char *type;
        char *target; /* masked */
        bool disabled;
        char **alerts; /* names of the alerts that apply */

        /* committed */
        char *state;
        usec_t since;         /* CLOCK_REALTIME; 0: no state yet */
        uint64_t transitions; /* so far */
        char *decided_by;     /* node ID */
        char *decided_by_name;
        uint64_t decided_term;
        uint64_t decided_ok; /* answers of the round that decided */
        uint64_t decided_not_ok;
        char *decided_detail;
        usec_t certificate_expires; /* 0: none */
        GPtrArray *holds;           /* of HoldInfo; from the node that the client asked */

        /* of a beat check, as in CheckInfo */
        usec_t every;
        char *schedule;
        usec_t grace;
        usec_t last_beat;
        usec_t beat_duration;
        char *beat_message;
        usec_t running_since;
        usec_t next_beat; /* when it is expected; 0: never */

        /* the source */
        char *node_id; /* the node that made this explanation */
        uint64_t term;
        char *master; /* node ID, "": none known */
        char *master_name;
        bool quorum;
        char *source;   /* EXPLAINED_BY_* */
        uint64_t asked; /* other nodes, in all */
        uint64_t answered;

        /* the rule */
        usec_t interval;
        usec_t timeout;
        usec_t fresh_for;
        usec_t confirm_delay;
        uint64_t rounds_needed;
        uint64_t voters;
        uint64_t majority;

        /* the votes */
        uint64_t ok; /* fresh ones */
        uint64_t not_ok;
        uint64_t abstained;
        bool stale; /* no majority of fresh votes */
        usec_t stale_for;
        char *detail;
        GPtrArray *votes; /* of ExplainedVote, one per voter in the order of node IDs */

        /* the judgement */
        char *phase;       /* "calm", "suspect", "round", "between", "proposed"; "": no master is known */
        char *candidate;   /* the state that rounds have agreed on so far, "" for none */
        uint64_t agreed;   /* how many */
        usec_t due_in;     /* until the phase ends at the latest, 0: it has no end */
        GPtrArray *rounds; /* of RoundView, newest first */

        GPtrArray *deliveries; /* of DeliveryReport, newest first, at most EXPLAINED_DELIVERIES_MAX */
} Explanation;
DECLARE_OBJECT(Explanation, explanation);

/* This node's own data. The view must include its votes. */
typedef struct ExplanationSources {
        const Value *value; /* committed */
        const Check *check; /* from the value */
        const CheckView *view;
        const Judgement *judgement;
        const DeliveryHistory *history;
        const char *node_id;
        const char *master;
        uint64_t term;
        bool quorum;
} ExplanationSources;
Explanation *explanation_new_of(const ExplanationSources *sources);

/* Merges and consumes another node's explanation of the same check. The master contributes rounds and all
 * votes, other nodes only their own vote. All nodes contribute deliveries. Texts are sanitized first. */
void explanation_merge(Explanation *explanation, Explanation *other);
/* After the last merge: drops the deliveries that are remembered as pending, but will not be tried again. */
void explanation_drop_cancelled(Explanation *explanation, const Value *value);
/* After the last merge: fills in the names of the nodes. */
void explanation_name_nodes(Explanation *explanation, const Value *value);
