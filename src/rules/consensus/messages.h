/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The consensus messages, all one-way. The connection identifies the sender. Values are named by (term,
 * seq), and (0, 0) means no value. Times are the leader's CLOCK_BOOTTIME; other nodes only echo them. */

#include "cluster/change.h"
#include "consensus/problem.h"

#define CONSENSUS_METHOD_PING "register.ping"
#define CONSENSUS_METHOD_PONG "register.pong"
#define CONSENSUS_METHOD_VOTE "register.vote"
#define CONSENSUS_METHOD_VOTED "register.voted"
#define CONSENSUS_METHOD_OFFER "register.offer"
#define CONSENSUS_METHOD_HANDOVER "register.handover"
#define CONSENSUS_METHOD_CHANGE "register.change"
#define CONSENSUS_METHOD_ANSWER "register.answer"
#define CONSENSUS_METHOD_HEARTBEAT "register.heartbeat"
#define CONSENSUS_METHOD_FETCH "register.fetch"
#define CONSENSUS_METHOD_VALUE "register.value"
#define CONSENSUS_METHOD_REMOVED "register.removed"
#define CONSENSUS_METHOD_DIAL "register.dial"
#define CONSENSUS_METHOD_DIALLED "register.dialled"

/* From the leader to every peer. It refers only to data on the leader's disk. */
typedef struct Ping {
        uint64_t term;
        usec_t sent;
        usec_t election_timeout; /* E: a node that answers grants no vote for this long */
        uint64_t committed_term;
        uint64_t committed_seq;
        uint64_t told_term; /* the newest value that the receiver has acknowledged as durable */
        uint64_t told_seq;
        bool stalled; /* as in Heartbeat, for a follower that has not had one yet */
        bool lapsed;  /* the leader has no lease */
} Ping;
DECLARE_OBJECT(Ping, ping);

/* To the leader: an answer to a ping, or (with sent 0) to an offer. */
typedef struct Pong {
        uint64_t term;
        usec_t sent; /* from the ping; 0: no promise to withhold votes */
        usec_t election_timeout;
        uint64_t told_term;
        uint64_t told_seq;
        uint64_t durable_term; /* accepted, and on the disk */
        uint64_t durable_seq;
        uint64_t held_term; /* accepted, possibly not yet on disk */
        uint64_t held_seq;
        bool wants_whole; /* the last offer did not apply to the accepted value */
} Pong;
DECLARE_OBJECT(Pong, pong);

typedef struct VoteRequest {
        uint64_t term; /* of the election; in a pre-vote, the next term */
        bool trial;    /* a pre-vote, which is not binding */
        uint64_t accepted_term;
        uint64_t accepted_seq;
        uint64_t handover; /* term of the leader that handed over; 0: none */
} VoteRequest;
DECLARE_OBJECT(VoteRequest, vote_request);

typedef struct VoteAnswer {
        uint64_t term; /* from the request */
        bool trial;
        bool granted;
        uint64_t own_term; /* the sender's term */
} VoteAnswer;
DECLARE_OBJECT(VoteAnswer, vote_answer);

typedef struct WireRecord {
        char *kind;
        char *id;
        char *body; /* exact bytes; "": deleted */
} WireRecord;
DECLARE_OBJECT(WireRecord, wire_record);

/* A value, as a delta against a base value. */
typedef struct Offer {
        uint64_t term; /* of the leader; in a VALUE message 0 */
        uint64_t value_term;
        uint64_t value_seq;
        uint64_t base_term; /* (0, 0): the whole value */
        uint64_t base_seq;
        GPtrArray *records; /* of WireRecord */
        char *hash;         /* of the result */
} Offer;
DECLARE_OBJECT(Offer, offer);

/* The leader of `term` has stepped down. The receiver should start an election at once. */
typedef struct Handover {
        uint64_t term;
} Handover;
DECLARE_OBJECT(Handover, handover);

typedef struct Forward {
        Change *change;
        uint64_t term; /* only this term's leader may apply the change, even if a copy arrives late */
        bool relayed;  /* already forwarded once; must not be forwarded again */
        /* From then on, the sender may have given the change up. It is the CLOCK_BOOTTIME of the receiver's
         * process with this incarnation. 0: the change comes from a node of LEVEL_MIN. */
        usec_t deadline;
        uint64_t incarnation;
} Forward;
DECLARE_OBJECT(Forward, forward);

typedef struct ForwardAnswer {
        char *id;
        ChangeAnswer *answer; /* NULL: not accepted; retry */
        uint64_t value_term;  /* the answer is valid once this or a newer value is committed */
        uint64_t value_seq;
} ForwardAnswer;
DECLARE_OBJECT(ForwardAnswer, forward_answer);

typedef struct Uncounted {
        char *node_id;
        char *problem; /* a PeerProblem, or one that a newer version knows */
        char *hosts;   /* of PEER_PROBLEM_TWO_HOSTS */
} Uncounted;
DECLARE_OBJECT(Uncounted, uncounted);

typedef struct Heartbeat {
        uint64_t incarnation; /* of the process */
        usec_t sent;          /* its CLOCK_BOOTTIME, for Forward.deadline */
        uint64_t term;
        char *leader; /* the sender, or a leader in direct contact with it; "": none */
        uint64_t committed_term;
        uint64_t committed_seq;
        bool hears_majority;
        bool lapsed;              /* that leader has no lease */
        bool stalled;             /* its own copy is no longer current */
        GPtrArray *uncounted;     /* of Uncounted, see list_uncounted(); NULL: none */
        HistoryStanding *history; /* NULL: the sender's consensus has no hooks for a history */
        uint64_t received;        /* consensus_join_progress() of the sender */
} Heartbeat;
DECLARE_OBJECT(Heartbeat, heartbeat);

/* Requests the committed value, if it is newer than this one. */
typedef struct Fetch {
        uint64_t value_term;
        uint64_t value_seq;
} Fetch;
DECLARE_OBJECT(Fetch, fetch);

/* The answer to every message from a barred node. */
typedef struct Removed {
        uint64_t version; /* of the configuration that removed the node */
} Removed;
DECLARE_OBJECT(Removed, removed);

/* The leader asks whether a new connection to it at this address works. */
typedef struct DialRequest {
        uint64_t id;
        char *address;
        usec_t within;
} DialRequest;
DECLARE_OBJECT(DialRequest, dial_request);

#define DIAL_PROBLEM_MAX_BYTES 128

typedef struct DialAnswer {
        uint64_t id;
        char *problem; /* only shown; empty: it works */
} DialAnswer;
DECLARE_OBJECT(DialAnswer, dial_answer);

/* records <-> deltas; decoding: -EBADMSG and a sentence */
GPtrArray *delta_to_wire(const Delta *delta);
/* known: a value whose records are shared if they are equal, or NULL */
int delta_from_wire(const GPtrArray *records, const Value *known, Delta **ret, char **reterr_text);
/* The same for one record. */
int delta_add_wire(Delta *delta, const WireRecord *wire, const Value *known, char **reterr_text);
