/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Inside of the register: its state, and what its parts ask of each other. One file per meaning: disk (what
 * is durable), claim (what is believed of another's numbers), election (who may lead), lease (who acts),
 * offer (how a value spreads and is committed), batch (the leader's queue of changes), request (this node's
 * own changes), members (who comes and goes, handing over), view (what a node shows that does not hear the
 * leader). */

#include "consensus/consensus.h"
#include "consensus/liveness.h"
#include "consensus/messages.h"
#include "consensus/sightings.h"

/* The name of a value: who stamped it, and the how-manieth it is. Greater is newer. */
typedef struct Stamp {
        uint64_t term;
        uint64_t seq;
} Stamp;

static inline int stamp_compare(Stamp a, Stamp b) {
        if (a.term != b.term)
                return a.term < b.term ? -1 : 1;
        return a.seq < b.seq ? -1 : a.seq > b.seq;
}

static inline bool stamp_equal(Stamp a, Stamp b) {
        return stamp_compare(a, b) == 0;
}

typedef struct Stamped {
        Stamp at;
        Value *value; /* owned */
} Stamped;

/* What must be on the disk before anything that follows from it is said. */
typedef struct Hard {
        uint64_t term;
        char *vote; /* "" or NodeID */
        Stamped accepted;
} Hard;

typedef enum Role {
        ROLE_FOLLOWER,
        ROLE_PRE_CANDIDATE, /* asks whether an election would be won */
        ROLE_CANDIDATE,     /* asks for votes in its term */
        ROLE_LEADER
} Role;

/* Another node, as the protocol sees it. What is a leader's knowledge begins anew with each term. */
typedef struct Peering {
        char *node_id;
        bool granted;             /* its vote, or trial vote, in our present candidacy */
        bool known;               /* leader: it has said what it holds */
        bool wants_whole;         /* leader: the last offer did not fit */
        PeerProblem uncounted;    /* leader: why it does not count */
        Sightings sightings;      /* of its identity */
        usec_t hosts_reported_at; /* to the journal; 0: never */
        Stamp durable;            /* leader: newest it said to have on its disk */
        Stamp held;               /* leader: what it said last to hold */
        Stamp offered;            /* leader: what we sent it last */
        usec_t offered_at;
        bool offered_whole;
        usec_t echo;          /* leader: our send time of the newest ping it answered; 0: none */
        usec_t echo_election; /* the silence it promised then */
        Stamp echo_durable;   /* what it had on its disk then */
        usec_t handover_next; /* not handed over to before */
        unsigned handover_failures;
        usec_t served_at;      /* when it was last sent a value it fetched */
        usec_t implausible_at; /* when what it claims was last reported; 0: never */
        uint64_t led;          /* the last term in which we heard it lead; 0: none */
        bool says_removed;     /* that we were */
} Peering;

/* A change at the leader. */
typedef struct Queued {
        Change *change;
        char *reply_to;       /* NodeID; NULL: this node */
        ChangeAnswer *answer; /* once planned */
} Queued;

/* A change of this node's own, until it is answered. */
typedef struct Request {
        Change *change;
        usec_t deadline;
        char *sent_to;         /* NodeID of the leader or of whom we reach it by; NULL: to nobody */
        uint64_t sent_term;    /* whose leader was asked */
        usec_t again_at;       /* when to send it again */
        bool maybe_done;       /* someone who could have proposed it has got it */
        ForwardAnswer *answer; /* waits until its value is seen here */
} Request;

/* A change passed on for another node. */
typedef struct Relay {
        char *id;
        char *from;
} Relay;

/* An effect that waits for a write. */
typedef struct HeldEffect {
        uint64_t number;
        ConsensusEffect *effect;
} HeldEffect;

#define HISTORY_SIZE 8
#define RELAYS_MAX 256
#define HELD_MAX 4096

struct Consensus {
        consensus_follow_t follow;
        char *node_id;
        ClusterTiming timing;
        uint64_t random;
        uint64_t incarnation;
        usec_t started;
        usec_t now;                /* of the step */
        ConsensusEffects *effects; /* of the step */
        GPtrArray *peerings;       /* of Peering, sorted by NodeID */
        Liveness liveness;

        /* disk */
        Hard memory;
        Hard disk;                   /* what the disk is known to hold */
        Hard flight;                 /* what is being written */
        ConsensusWrite flight_write; /* its number is 0 when there is none; no pointers */
        usec_t flight_since;
        uint64_t last_number;
        Stamp disk_committed; /* what the disk has as committed */
        usec_t marker_at;     /* when the mark "committed" is written by itself; 0: need not */
        bool disk_failed;
        bool write_whole; /* nobody knows what the failed write left */
        unsigned disk_failures;
        usec_t disk_retry_at;
        GQueue step_effects; /* of ConsensusEffect: those of this step that need its write */
        GQueue held_effects; /* of HeldEffect */

        usec_t leap_next; /* a long way ahead is not gone before */

        /* election */
        Role role;
        usec_t timer;
        char *leader;         /* heard by ourselves in memory.term; "": none */
        usec_t leader_since;  /* heard without a break */
        uint64_t handover;    /* the term whose leader asked us to stand; 0: none */
        usec_t silent_until;  /* promised */
        uint64_t silent_term; /* to the leader of it */
        Ping *unanswered;     /* a ping that waits until our term is on the disk */

        /* commit */
        Stamped shown;         /* what people see */
        bool shown_is_fetched; /* `shown` was fetched: one node alone says that it is committed */
        Stamp known_committed;
        usec_t contact_at; /* a leader was last known, directly or through another node; 0: never */
        Stamp missed_to;   /* what was committed when contact began again */
        Stamped history[HISTORY_SIZE]; /* values to make deltas from */
        unsigned history_next;

        /* leader */
        usec_t lead_since;
        Stamp short_at;        /* the newest value of this lead that a greater E replaced */
        usec_t short_election; /* the least E up to it */
        usec_t ping_next;
        bool commit_announced; /* the last ping had the newest commit */
        usec_t leaving_until;  /* a change waits that removes us: hand over first */
        GQueue queue;          /* of Queued */
        GPtrArray *proposed;   /* of Queued, in the proposal under way */
        GQueue refused;        /* of ForwardAnswer: what this lead refused, oldest first */
        Stamp proposed_on;     /* what the newest proposal was made from */
        char *offer_text;      /* of this step, against offer_base (seq 0: whole); NULL: none yet */
        Stamp offer_base;

        /* requests */
        GPtrArray *requests; /* of Request, in order */
        GQueue relays;       /* of Relay, oldest first */

        /* view */
        usec_t heartbeat_next;
        usec_t fetch_next;
        char *fetch_from;
        char *view_leader;
        char *view_via;
        uint64_t view_term;
        bool view_acts;
        bool removed;
};

/* register.c: what every part uses */
Peering *peering_find(const Consensus *c, const char *node_id); /* NULL: unknown */
Peering *peering_get(Consensus *c, const char *node_id);
bool consensus_is_member(const Consensus *c, const char *node_id); /* of the accepted or the shown value */
bool consensus_is_voter(const Consensus *c);
usec_t consensus_random(Consensus *c, usec_t below);
usec_t value_election_timeout(const Consensus *c, const Value *value);
/* fn for every other peer of the accepted value, joining ones too */
void consensus_each_peer(Consensus *c, void (*fn)(Consensus *c, const Peer *peer));
ConsensusEffect *consensus_effect_new(ConsensusEffectKind kind);
/* immediate: says nothing that is not already durable here, or known to be committed */
void consensus_emit(Consensus *c, ConsensusEffect *effect, bool immediate);
/* params: consumed */
void consensus_send_text(Consensus *c, const char *node, const char *method, char *params, bool urgent,
                bool immediate);
void consensus_send(Consensus *c, const char *node, const char *method, const ObjectType *type,
                const void *message, bool urgent, bool immediate);

/* storage.c */
void hard_done(Hard *hard);
void hard_copy(Hard *to, const Hard *from);
bool hard_equal(const Hard *a, const Hard *b);
void stamped_set(Stamped *stamped, Stamp at, Value *value); /* reffed */
void storage_step(Consensus *c); /* at the end of each step: starts a write, holds or lets go */
void storage_persisted(Consensus *c, uint64_t number, int error);
void storage_release(Consensus *c); /* frees what is held */
bool storage_has_term(const Consensus *c);
usec_t storage_deadline(const Consensus *c);

/* plausibility.c: whether a message is heard at all; reports what is not. binds: its numbers may become
 * ours. */
bool plausibility_check(
                Consensus *c, const char *from, const ObjectType *type, const void *message, bool binds);

/* election.c */
void election_arm(Consensus *c);
void election_adopt_term(Consensus *c, uint64_t term);
void election_follow(Consensus *c, const char *leader);
void election_step_down(Consensus *c);
void election_forget_leader(Consensus *c);
void election_timeout(Consensus *c);
void election_stand(Consensus *c, uint64_t handover);
void election_requested(Consensus *c, const char *from, const VoteRequest *request);
void election_answered(Consensus *c, const char *from, const VoteAnswer *answer);
void election_handed_over(Consensus *c, const char *from, const Handover *handover);

/* lease.c */
void lease_ping_all(Consensus *c);
void lease_pinged(Consensus *c, const char *from, const Ping *ping);
void lease_ponged(Consensus *c, const char *from, const Pong *pong);
void lease_pong(Consensus *c, const char *to, const Ping *ping,
                bool wants_whole); /* ping: NULL answers an offer */
void lease_answer_waiting(Consensus *c);
void lease_step(Consensus *c);
bool lease_is_fresh(const Consensus *c, const char *node_id, usec_t within);
usec_t lease_quorum_at(const Consensus *c);

/* replication.c */
void replication_remember(Consensus *c, const Stamped *stamped);
const Value *replication_recall(const Consensus *c, Stamp at);
void replication_propose(Consensus *c, Value *value);
void replication_step(Consensus *c); /* leader: sends what a peer lacks */
void replication_received(Consensus *c, const char *from, const Offer *offer);
void replication_commit_step(Consensus *c);
bool replication_is_ready(
                const Consensus *c); /* leads, and all that was accepted is committed in its own term */
int offer_to_value(const Offer *offer, const Value *base, Value **ret);
Offer *offer_from_values(const Value *base, Stamp base_at, const Stamped *to);
void replication_show(Consensus *c, const Stamped *stamped);
/* a leader is known, and this is committed or was before it led */
void replication_contact(Consensus *c, Stamp committed);

/* batch.c */
void queued_free(void *data);
void batch_enqueue(Consensus *c, const Change *change, const char *reply_to);
void batch_withdraw(
                Consensus *c, const char *id); /* nobody waits for it any more; not once it is proposed */
void batch_step(Consensus *c);
void batch_committed(Consensus *c);
void batch_abandon(Consensus *c);
void batch_forget_refusals(Consensus *c);

/* forwarding.c */
void request_free(void *data);
void relay_free(void *data);
void forwarding_step(Consensus *c);
void forwarding_received(Consensus *c, const char *from, const Forward *forward);
void forwarding_answered(Consensus *c, const char *from, const ForwardAnswer *answer);
void forwarding_answer_locally(Consensus *c, const char *id, const ChangeAnswer *answer, Stamp at);
void forwarding_retry(Consensus *c, const char *id);
void forwarding_proposed(Consensus *c, const char *id);
void forwarding_connected(Consensus *c, const char *node);
usec_t forwarding_deadline(const Consensus *c);

/* membership.c */
void membership_step(Consensus *c);
bool membership_leave(Consensus *c); /* false: there is nobody to hand over to */
void membership_shown(Consensus *c, const Value *previous);
void membership_receive_removed(Consensus *c, const char *from, const Removed *removed);
bool membership_answer_barred(Consensus *c, const char *from);

/* view.c */
void view_identities_step(Consensus *c);
void view_step(Consensus *c);
bool view_hears_majority(const Consensus *c);
/* the hosts, as this node saw itself; NULL: there is one */
const char *view_seen_twice(const Consensus *c, usec_t now, const char *node_id);
const char *view_two_hosts(const Consensus *c, usec_t now, const char *node_id); /* NULL: none */
void view_heartbeat(Consensus *c, const char *from, Heartbeat *heartbeat_consumed);
PeerProblem view_problem(const Consensus *c, usec_t now, const char *node_id);
void view_fetched(Consensus *c, const char *from, const Fetch *fetch);
void view_value(Consensus *c, const char *from, const Offer *offer);
void view_refute(Consensus *c, Stamp committed); /* what the leader knows to be committed */
