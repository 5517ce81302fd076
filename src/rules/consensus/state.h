/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to consensus/: the state, and the functions that its files share. README.md describes each
 * file. */

#include "consensus/consensus.h"
#include "consensus/liveness.h"
#include "consensus/messages.h"
#include "consensus/sightings.h"

/* The name of a value: the term of the leader that proposed it, and a sequence number. Greater is newer. */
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

/* Raft's hard state. It must be on disk before any message that depends on it is sent. */
typedef struct Hard {
        uint64_t term;
        char *vote; /* "" or node ID */
        Stamped accepted;
} Hard;

typedef enum Role {
        ROLE_FOLLOWER,
        ROLE_PRE_CANDIDATE, /* asks for pre-votes */
        ROLE_CANDIDATE,     /* asks for votes in its term */
        ROLE_LEADER
} Role;

/* The protocol state of another node. Fields marked "leader" are reset when this node wins an election. */
typedef struct Peering {
        char *node_id;
        bool granted;             /* its vote or pre-vote in the current election */
        bool known;               /* leader: it has reported its accepted value */
        bool wants_whole;         /* leader: the last offer did not fit */
        PeerProblem uncounted;    /* leader: why it does not count */
        Sightings sightings;      /* of its identity */
        usec_t hosts_reported_at; /* 0: never */
        Stamp durable;            /* leader: the newest value that it reported as durable */
        Stamp held;               /* leader: the value that it last reported as accepted */
        Stamp offered;            /* leader: the last value sent to it */
        usec_t offered_at;        /* or when its bytes were last seen under way */
        uint64_t received;        /* as in the last consensus_note_transfer() */
        bool offered_whole;
        bool offered_slowly; /* its bytes were seen under way */
        /* leader: both ends of the last offer. A slow peer needs them after they have left the history. */
        Stamped offer_from, offer_to;
        usec_t echo;          /* leader: our send time of the newest ping it answered; 0: none */
        usec_t echo_election; /* how long it then promised not to vote */
        Stamp echo_durable;   /* its durable value at that time */
        usec_t asked_at;      /* leader: it gets no offer before it has answered a ping of this time */
        usec_t round_trip;    /* leader: of pings; rises at once, and falls by halves */
        usec_t commit_time;   /* leader: from a proposal until it was durable there */
        uint64_t timed_seq;   /* of that proposal */
        usec_t handover_next; /* earliest next handover to it */
        unsigned handover_failures;
        usec_t serve_next;      /* earliest next answer to its fetch */
        usec_t implausible_at;  /* when an implausible message was last reported; 0: never */
        uint64_t led;           /* the last term in which this node followed it; 0: none */
        usec_t problem_since;   /* when this node first saw it with a problem; 0: it has none */
        uint64_t join_revision; /* of its record while it is joining */
        usec_t join_since;      /* when this node, as leader, first saw that revision */
        uint64_t join_received; /* its progress */
        usec_t join_moved_at;   /* when that last changed */
        bool says_removed;      /* it reported that this node was removed */
        Rejection rejection;    /* the last of `refused` */
        RefusedDials refused;   /* since the last connection */
                                /* trouble.c */
        usec_t lead_wait;       /* after the last lead that it lost */
        usec_t waits_until;     /* the end of that wait */
        Spell slow;             /* its answers to pings */
        Stamp awaited;          /* it is behind until it has this value */
        usec_t behind_for;
} Peering;

/* The last term whose leader this node has met. */
typedef struct Reign {
        Peering *leader; /* NULL: none */
        uint64_t term;
        usec_t since;
        bool was_handed_over;
} Reign;

/* A change at the leader. */
/* Object IDs are derived from the change ID, so that every leader makes the same ones. */
typedef struct IdSource {
        const char *change_id;
        unsigned n;
} IdSource;

typedef struct Guard Guard; /* guard.h */

typedef struct Queued {
        Change *change;
        char *reply_to;       /* node ID; NULL: this node */
        usec_t deadline;      /* it is not planned from then on */
        ChangeAnswer *answer; /* once planned */
        Planning *planning;   /* in progress, or NULL */
        Value *base;          /* of the planning */
        IdSource ids;         /* likewise */
        bool is_planned;      /* no step remains */
        Guard *guard;         /* or NULL */
} Queued;

/* A change requested on this node, until it is answered. */
typedef struct Request {
        Change *change;
        usec_t deadline;
        char *sent_to;         /* the leader, or the node that forwards to it; NULL: not sent */
        uint64_t sent_term;    /* the term of that leader */
        usec_t again_at;       /* when to send it again */
        bool is_under_way;     /* it was forwarded, and not refused since */
        bool maybe_done;       /* it may have been proposed */
        ForwardAnswer *answer; /* held until this node sees the commit */
} Request;

/* A change forwarded for another node. */
typedef struct Relay {
        char *id;
        char *from;
} Relay;

/* An effect that waits for a write. */
typedef struct HeldEffect {
        uint64_t number;
        ConsensusEffect *effect;
} HeldEffect;

/* A large offer, while its records are decoded in portions. */
typedef struct Decoding {
        char *from;
        Offer *offer;
        Delta *delta; /* of the first records */
        usec_t next_at;
} Decoding;

#define HISTORY_SIZE 8
#define RELAYS_MAX 256
#define HELD_MAX 4096

struct Consensus {
        consensus_follow_t follow;
        consensus_catch_up_t catch_up;
        const ConsensusHistory *hooks;
        void *userdata;
        char *node_id;
        ClusterTiming timing;
        uint64_t random;
        uint64_t incarnation;
        usec_t started;
        usec_t now;                /* of the step */
        ConsensusEffects *effects; /* of the step */
        GPtrArray *peerings;       /* of Peering, sorted by node ID */
        Liveness liveness;
        ClusterClock clock;

        /* storage */
        Hard memory;
        Hard disk;                   /* known to be on disk */
        Hard flight;                 /* being written */
        ConsensusWrite flight_write; /* its number is 0 when there is none; no pointers */
        usec_t flight_since;
        uint64_t last_number;
        Stamp disk_committed; /* marked as committed on disk */
        usec_t marker_at;     /* when to write the commit mark alone; 0: not needed */
        bool disk_failed;
        bool write_whole; /* a failed write left the disk in an unknown state */
        unsigned disk_failures;
        usec_t disk_retry_at;
        GQueue step_effects; /* of ConsensusEffect: those of this step that need its write */
        GQueue held_effects; /* of HeldEffect */

        usec_t leap_next; /* earliest next large jump of term or seq */

        /* election */
        Role role;
        usec_t timer;
        char *leader;         /* of memory.term, in direct contact; "": none */
        usec_t leader_since;  /* in continuous contact */
        uint64_t handover;    /* the term whose leader handed over to this node; 0: none */
        usec_t silent_until;  /* this node promised not to vote until then */
        uint64_t silent_term; /* the term of that promise */
        bool leader_stalled;  /* by its last ping */
        bool leader_lapsed;   /* likewise */
        Ping *unanswered;     /* a ping that waits until our term is on the disk */

        /* trouble */
        Reign reign;
        Spell lost_leads;
        usec_t lateness, late_at; /* of the answers to pings */

        /* commit */
        Stamped shown;         /* the committed value that users see */
        bool shown_is_fetched; /* only one peer has claimed that `shown` is committed */
        Stamp known_committed;
        usec_t contact_at; /* a leader was last known, directly or through another node; 0: never */
        Stamp missed_to;   /* the committed value when contact resumed */
        Stamped history[HISTORY_SIZE]; /* values to make deltas from */
        unsigned history_next;
        Decoding *decoding; /* NULL: none */

        /* leader */
        uint64_t lead_term; /* also after it has stepped down */
        usec_t lead_since;
        usec_t acted_at;       /* when it last had the lease */
        usec_t granted_at;     /* when the pongs last sufficed for a lease */
        Stamp short_at;        /* the newest value in this term whose successor raised E */
        usec_t short_election; /* the smallest E up to that value */
        usec_t ping_next;
        usec_t handover_at;    /* no handover to a smaller node ID before this time */
        bool commit_announced; /* the last ping had the newest commit */
        bool resigns;
        bool must_propose;    /* in this step, even without a change */
        bool wants_trial;     /* for a guard: propose a value, even an unchanged one */
        usec_t leaving_until; /* a pending change removes this node: hand over first */
        GQueue queue;         /* of Queued */
        GQueue guarded;       /* of Queued, while their guards wait */
        GPtrArray *proposed;  /* of Queued, in the current proposal */
        GQueue refused;       /* of ForwardAnswer: refusals in this term, oldest first */
        Stamp proposed_on;    /* the base of the newest proposal */
        usec_t proposed_at;
        char *offer_text; /* of this step, against offer_base (seq 0: whole); NULL: none yet */
        Stamp offer_base;

        /* requests */
        GPtrArray *requests; /* of Request, in order */
        GQueue relays;       /* of Relay, oldest first */

        /* view */
        usec_t heartbeat_next;
        usec_t prompted_at; /* when the leader's heartbeat last caused this node's */
        uint64_t received;  /* as in Heartbeat */
        usec_t fetch_next;
        char *fetch_from;
        char *view_leader;
        char *view_via;
        uint64_t view_term;
        bool view_acts;
        bool view_lapsed;    /* another node leads, but has no lease */
        usec_t told_at;      /* when the message with Currency.told_seq arrived */
        usec_t backlog_at;   /* messages that arrived until then may have waited during a pause */
        usec_t backlog_left; /* for how much longer this holds */
        bool removed;
};

/* consensus.c */
Peering *peering_find(const Consensus *c, const char *node_id); /* NULL: unknown */
Peering *peering_get(Consensus *c, const char *node_id);
bool consensus_is_member(const Consensus *c, const char *node_id); /* of the accepted or the shown value */
bool consensus_is_voter(const Consensus *c);
usec_t consensus_random(Consensus *c, usec_t below);
usec_t value_election_timeout(const Consensus *c, const Value *value);
/* Calls fn for every other peer of the accepted value, including joining peers. */
void consensus_each_peer(Consensus *c, void (*fn)(Consensus *c, const Peer *peer));
ConsensusEffect *consensus_effect_new(ConsensusEffectKind kind);
/* immediate: the effect refers only to durable or committed data, so it need not wait for a write */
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
void storage_step(Consensus *c); /* ends each step: starts a write, holds or emits effects */
void storage_persisted(Consensus *c, uint64_t number, int error);
void storage_release(Consensus *c); /* drops the held effects */
bool storage_has_term(const Consensus *c);
bool storage_hangs(const Consensus *c); /* for so long that another node should lead */
usec_t storage_deadline(const Consensus *c);

/* plausibility.c: reports an implausible message and returns false. binds: this node may adopt its
 * numbers. */
bool plausibility_check(
                Consensus *c, const char *from, const ObjectType *type, const void *message, bool binds);

/* election.c */
void election_arm(Consensus *c);
void election_adopt_term(Consensus *c, uint64_t term);
void election_follow(Consensus *c, const char *leader);
void election_step_down(Consensus *c);
void election_forget_leader(Consensus *c);
void election_timeout(Consensus *c);
void election_requested(Consensus *c, const char *from, const VoteRequest *request);
void election_answered(Consensus *c, const char *from, const VoteAnswer *answer);
void election_handed_over(Consensus *c, const char *from, const Handover *handover);

/* lease.c */
void lease_ping_all(Consensus *c);
void lease_connected(Consensus *c, const char *node_id);
void lease_pinged(Consensus *c, const char *from, const Ping *ping);
void lease_ponged(Consensus *c, const char *from, const Pong *pong);
void lease_pong(Consensus *c, const char *to, const Ping *ping,
                bool wants_whole); /* ping: NULL answers an offer */
void lease_answer_waiting(Consensus *c);
void lease_step(Consensus *c);
bool lease_is_fresh(const Consensus *c, const char *node_id, usec_t within);
usec_t lease_steps_down_at(const Consensus *c);

/* trouble.c */
void trouble_note_leader(Consensus *c, const char *node_id); /* of the current term */
void trouble_note_handover(Consensus *c, uint64_t term);
unsigned trouble_rank(const Consensus *c); /* how many voters should be candidates before this node */
void trouble_note_stall(Consensus *c, Peering *peering, usec_t lasted);
void trouble_note_answer(Consensus *c, Peering *peering, usec_t round_trip);
void trouble_follow_progress(Consensus *c, const Peer *peer); /* once per heartbeat */
bool trouble_is_behind(const Consensus *c, const char *node_id);

/* replication.c */
void replication_forget_offer(Peering *peering);
void replication_remember(Consensus *c, const Stamped *stamped);
const Value *replication_recall(const Consensus *c, Stamp at);
void replication_propose(Consensus *c, Value *value);
void replication_step(Consensus *c); /* leader: sends offers to peers that are behind */
void replication_received(Consensus *c, const char *from, Offer *offer); /* may take its records */
Decoding *decoding_free(Decoding *decoding);
void replication_tick(Consensus *c); /* decodes a portion of a large offer */
void replication_commit_step(Consensus *c);
/* Whether this node leads and has committed its accepted value in its own term. */
bool replication_is_ready(const Consensus *c);
int offer_to_value(const Offer *offer, const Value *base, const Value *known, Value **ret);
Offer *offer_from_values(const Value *base, Stamp base_at, const Stamped *to);
void replication_show(Consensus *c, const Stamped *stamped);
/* Records contact with a leader. committed: the newest value known at heard_at. */
void replication_contact(Consensus *c, Stamp committed, usec_t heard_at);

/* batch.c */
void queued_free(void *data);
void batch_enqueue(Consensus *c, const Change *change, const char *reply_to, usec_t deadline);
/* Removes a local change from the queue, unless it is already proposed. */
void batch_withdraw(Consensus *c, const char *id);
void batch_step(Consensus *c);
void batch_tick(Consensus *c);
void batch_note_dial(Consensus *c, uint64_t id, const char *node_id, bool is_back, const char *problem);
usec_t batch_deadline(const Consensus *c);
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
void forwarding_postpone(Consensus *c, const char *node, usec_t now);
usec_t forwarding_deadline(const Consensus *c);

/* membership.c */
void membership_step(Consensus *c);
bool membership_leave(Consensus *c); /* false: there is no node to hand over to */
void membership_shown(Consensus *c, const Value *previous);
void membership_receive_removed(Consensus *c, const char *from, const Removed *removed);
bool membership_answer_barred(Consensus *c, const char *from);

/* view.c */
void view_note_pause(Consensus *c, usec_t now); /* before Consensus.now advances */
void view_report_lapse(Consensus *c);           /* after it has advanced, and before the step's input */
void view_identities_step(Consensus *c);
void view_step(Consensus *c);
bool view_is_stalled(const Consensus *c); /* other nodes must not take its copy for current */
/* The two hosts, if this node saw both itself; otherwise NULL. */
const char *view_seen_twice(const Consensus *c, usec_t now, const char *node_id);
const char *view_two_hosts(const Consensus *c, usec_t now, const char *node_id); /* NULL: none */
void view_heartbeat(Consensus *c, const char *from, Heartbeat *heartbeat_consumed);
PeerProblem view_problem(const Consensus *c, usec_t now, const char *node_id);
Rejection view_rejection(const Consensus *c, usec_t now, const char *node_id);
void view_fetched(Consensus *c, const char *from, const Fetch *fetch);
void view_value(Consensus *c, const char *from, const Offer *offer);
void view_refute(Consensus *c, Stamp committed); /* committed: according to the leader */
