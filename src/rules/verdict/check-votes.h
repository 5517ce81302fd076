/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to verdict/: one check with its votes and rounds. */

#include "cluster/dependencies.h"
#include "verdict/ballot.h"
#include "verdict/evidence.h"
#include "verdict/packed-view.h"
#include "verdict/verdict.h"

/* A vote may be older than this host's boot. This offset to CLOCK_BOOTTIME keeps all fresh votes
 * positive. */
#define VOTE_EPOCH_USEC (30 * 24 * USEC_PER_HOUR)

/* calm -> suspect -> round -> (between -> round)… -> proposed -> calm */
typedef enum CheckPhase {
        CHECK_PHASE_CALM,
        CHECK_PHASE_SUSPECT, /* the first round opens at `due` */
        CHECK_PHASE_ROUND,   /* open, closes at `due` at the latest */
        CHECK_PHASE_BETWEEN, /* a majority contradicted, the next round opens at `due` */
        CHECK_PHASE_PROPOSED /* the transition is being committed */
} CheckPhase;

/* The rounds that must agree. rounds.c explains those of an erratic check. */
enum {
        ROUNDS_NEEDED = 2,
        FIRST_ROUNDS = 2 * ROUNDS_NEEDED, /* of a check without a state, whose target may fail meanwhile */
        ERRATIC_ROUNDS_UP = 5,
        ERRATIC_ROUNDS_DOWN = 20,
        ERRATIC_ROUNDS_UNDONE = 5, /* of these, by a good one */
        ERRATIC_DELAYS_MAX = 30    /* of confirm_delay: its rounds are also enough after a minute */
};

#define ROUNDS_KEPT 8 /* closed ones, per check */

/* A round that was closed. */
typedef struct RoundPast {
        uint64_t number;
        usec_t opened_at;
        Tally tally;      /* with the answers that came after the majority */
        uint64_t awaited; /* a bit for each slot whose answer may still be added */
        CheckState said;
} RoundPast;

typedef struct CheckVotes {
        Record *record; /* of the check */
        Record *status; /* committed; NULL: none yet */
        Record *certificate;
        const Check *check;
        uint64_t probes_since; /* the oldest revision with the current probe settings */
        usec_t known_since;    /* when this node began to gather its votes */
        Ballot ballot;
        TargetPlace place_of_target;
        Earned earned;       /* by the probes that this node knows of */
        uint64_t strayed;    /* as Voters.mask: the name leads them to a private address, where they fail */
        uint64_t tried;      /* likewise: they have had their turn, see cluster/secret-tries.h */
        bool has_new_server; /* or a new way to it, by an edit that this node has seen */
        bool may_need_reach; /* its Reachers may be outdated */
        uint8_t n_hosts;     /* with Ballot.each_host: the voters, and those that are excused */
        /* The latest ballot_majority_at(), saved whenever an abstention or new voters may lower it. */
        usec_t majority_at;
        usec_t failed_at;        /* ballot_agreed_at() for down, before other votes replaced those */
        usec_t unprobed_since;   /* a vote_instant(); 0: it has a verdict, or needs none */
        usec_t first_unprobed;   /* the same, but kept when a master restarts the count */
        usec_t incomplete_since; /* a change of the certificate waits for missing votes; 0: none does */
        bool awaits_beat;        /* the nodes abstain until the first beat is due, which is no fault */

        bool may_repeat;       /* the last probe of this node had no Observation.keeps_pace */
        Steadiness steadiness; /* at the last vote */
        Recent *recent;        /* the probes of this node; NULL: none yet */
        Evidence evidence;     /* of these */
        usec_t probed_at;      /* CLOCK_REALTIME of the last one's end */

        usec_t due;
        GSequenceIter *place; /* in a queue of the verdict, NULL: no deadline */
        usec_t suspected_at;  /* first vote of this suspicion that no round has refuted */
        CheckPhase phase;
        bool forced;            /* the check was edited: open rounds even without a suspicion */
        bool urgent;            /* a forced round opens without the delay */
        bool has_unrefuted;     /* there is a vote for suspected_at */
        bool suspected_by_many; /* a majority contradicts */
        usec_t limited_at;      /* when the last round opened that a minority has caused */
        uint64_t round;
        usec_t round_opened_at;
        RoundPast *past; /* at most ROUNDS_KEPT, the newest first */
        unsigned n_past;
        unsigned n_closed;    /* rounds with the present state and probe settings */
        CheckState candidate; /* the state that the last rounds agreed on */
        unsigned n_agreed;    /* rounds in a row */
        bool limited;         /* limited_at is set */
        bool is_erratic;      /* when the first of the present rounds opened */
        bool may_slip;        /* the last answer of the majority has contradicted the state */
        usec_t rounds_began;
        /* first vote of this sequence that no round has refuted; USEC_INFINITY: none yet */
        usec_t first_unrefuted_at;
        uint64_t refuted_round; /* answers to this one that come late and contradict are refuted too */

        uint64_t changed; /* number of the last change of its view */
        usec_t changed_at;
        size_t n_fresh;     /* fresh votes at that time */
        PackedView *pushed; /* by the master, on a follower */
        usec_t pushed_at;
} CheckVotes;

/* If more rounds are due than may open, the queues are served in this order. */
typedef enum Queue {
        QUEUE_OPEN, /* checks with an open round */
        /* Checks that have had their first round. So a mass outage is reported from its first seconds on. */
        QUEUE_BEGUN,
        QUEUE_SUSPECTS,
        /* New checks that have not failed. Nothing is urgent about them, so they wait while many rounds are
         * open. Otherwise their probes would pile up in the memory of busy nodes. */
        QUEUE_NEW_BEGUN,
        QUEUE_NEW,
        /* Checks that only a minority suspects. One node with a bad uplink suspects thousands repeatedly. */
        QUEUE_DOUBTS,
        _QUEUE_MAX
} Queue;

struct Verdict {
        char *node_id;
        VerdictTiming timing;
        Value *value;
        GPtrArray *voters;             /* of char *, sorted */
        GPtrArray *checks;             /* of CheckVotes, by check id */
        GSequence *queues[_QUEUE_MAX]; /* of CheckVotes with a deadline, by (due, check id) */
        GPtrArray *effects;            /* of VerdictEffect */
        bool leading;
        uint64_t term;
        uint64_t n_rounds; /* opened in this term */
        unsigned n_opened; /* rounds in the current span */
        usec_t span_ends;
        usec_t lateness;
        usec_t probe_wait;
        uint64_t n_changes;
        uint64_t n_restarts;
        usec_t led_since;
        usec_t new_unprobed_since; /* the earliest since verdict_take_new_unprobed() */
        uint64_t n_probed_again;
        usec_t no_master_since;   /* when the last view of a master was lost; 0: not yet */
        bool certificates_differ; /* votes may differ from the committed certificates */
        usec_t certificates_at;   /* when to compare them next, at the earliest */
        usec_t reach_at;          /* when to commit new voters; USEC_INFINITY: there are none */
        uint64_t n_steadiness_changes;
};

/* check-votes.c */
CheckVotes *check_votes_new(Record *record, usec_t now_usec); /* without voters */
CheckVotes *check_votes_free(CheckVotes *votes);
CheckState check_votes_state(const CheckVotes *votes);
uint64_t check_votes_transitions(const CheckVotes *votes);
usec_t vote_instant(usec_t now_usec, usec_t age); /* for BallotSlot.at */
/* Votes from this instant on are fresh. */
usec_t check_votes_fresh_after(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec);
/* The longest time from a suspicion to the result of its rounds. */
usec_t check_votes_time_for_rounds(const Verdict *verdict, const CheckVotes *votes, bool is_erratic);
/* ret_position: where the check is or belongs in Verdict.checks */
CheckVotes *verdict_locate(const Verdict *verdict, const char *check_id, guint *ret_position);
CheckVotes *verdict_find(const Verdict *verdict, const char *check_id);
const char *check_votes_node(const Verdict *verdict, const CheckVotes *votes, size_t slot); /* its ID */
/* -ENOENT: the node is no voter of the check */
int check_votes_slot(const Verdict *verdict, const CheckVotes *votes, const char *node_id);
/* the phase with its deadline, USEC_INFINITY: none */
void check_votes_set_phase(Verdict *verdict, CheckVotes *votes, CheckPhase phase, usec_t due);
void check_votes_changed(Verdict *verdict, CheckVotes *votes, usec_t now_usec); /* its view */
/* As ballot_reasons(), or why there is no voter. */
GPtrArray *check_votes_reasons(const Verdict *verdict, const CheckVotes *votes, usec_t fresh_after);

/* unprobed.c */
/* Call this before CheckVotes.changed_at moves. tally: of the fresh votes. */
void unprobed_update(Verdict *verdict, CheckVotes *votes, const Tally *tally, usec_t now_usec);
/* This node becomes master. The time without one does not count. */
void unprobed_resume(Verdict *verdict, usec_t now_usec);
void unprobed_set(CheckVotes *votes, usec_t since);
usec_t unprobed_duration(const CheckVotes *votes, usec_t now_usec); /* 0: it has a verdict */
/* How long the rounds may take, if a majority sees another state. Otherwise 0. */
usec_t unprobed_time_to_decide(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec);

/* earned.c */
/* Call this after the check, its status, its voters or the level have changed. */
void earned_configure(Verdict *verdict, CheckVotes *votes, usec_t now_usec);
void earned_note(Verdict *verdict, CheckVotes *votes, const char *node_id, const Observation *observation,
                usec_t now_usec);
/* The voter's slot has a new vote. */
void earned_note_vote(Verdict *verdict, CheckVotes *votes, const BallotSlot *slot, usec_t now_usec);
void earned_forget(CheckVotes *votes);
void earned_move_place(CheckVotes *votes, TargetPlace place); /* the check is unchanged */
/* to: the new rank of each of the n former nodes; negative: it was removed */
void earned_move_ranks(CheckVotes *votes, const int *to, size_t n);

/* next-reach.c */
/* Adds the check's Reachers to the delta, if they have to change. state: after that delta */
void next_reach_put(const Verdict *verdict, const CheckVotes *votes, CheckState state, usec_t now_usec,
                usec_t realtime_usec, Delta *delta);

/* each-host.c */
#define EACH_HOST_ADDITION " (on %s)"
void each_host_configure(Verdict *verdict, CheckVotes *votes, usec_t now_usec); /* as earned_configure() */
/* Call this for each round that fails. Returns whether a host has failed in all rounds before it, too. */
bool each_host_confirms_failure(CheckVotes *votes);
/* Whether the check is down, and a further host has failed once. One round confirms that. */
bool each_host_has_further_suspect(const CheckVotes *votes, usec_t fresh_after);
bool slot_has_failed_twice(const BallotSlot *slot); /* in a row */
/* As ballot_failing_answer() and ballot_reasons(), but each reason names its hosts. */
GPtrArray *each_host_failing_answers(const Verdict *verdict, const CheckVotes *votes);
GPtrArray *each_host_reasons(const Verdict *verdict, const CheckVotes *votes, usec_t fresh_after);

/* certificates.c */
void certificates_configure(CheckVotes *votes, Record *record); /* committed; NULL: none */
/* The slot has a new vote. */
void certificates_count(Verdict *verdict, CheckVotes *votes, BallotSlot *slot, usec_t now_usec);
/* Whether this node is served a later end, and has not yet seen it often enough. */
bool certificates_need_probes(const Verdict *verdict, const CheckVotes *votes);

/* steadiness.c */
bool check_votes_is_marked(const CheckVotes *votes); /* as unstable */
/* Whether it is known to fail at random. That does not change during its rounds. */
bool check_votes_is_erratic(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec);
/* Call this when the votes change. Returns whether the mark may have to change. */
bool steadiness_update(Verdict *verdict, CheckVotes *votes, usec_t now_usec);
/* CheckView.unstable_detail and CheckView.dissent; both may be NULL. */
char *steadiness_detail(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec);
char *steadiness_dissent(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec);

/* rounds.c */
unsigned check_votes_rounds_needed(const CheckVotes *votes, bool is_erratic);
/* Decides from the current votes whether the check is a suspect. */
void check_votes_judge(Verdict *verdict, CheckVotes *votes, usec_t now_usec);
/* Forgets suspicion and rounds, then judges. */
void check_votes_restart(Verdict *verdict, CheckVotes *votes, usec_t now_usec);
/* The same, but rounds that were under way begin again at once. A message may be waiting for their
 * result. */
void check_votes_repeat_rounds(Verdict *verdict, CheckVotes *votes, usec_t now_usec);
/* Counts an answer if it belongs to the open round. */
void check_votes_answer(Verdict *verdict, CheckVotes *votes, size_t voter, const Observation *answer,
                usec_t now_usec);
/* Adds an answer to its round if a majority has closed that round. It decides nothing. */
void check_votes_answer_late(CheckVotes *votes, size_t voter, const Observation *answer);
/* Called at the deadline of the current phase. */
void check_votes_act(Verdict *verdict, CheckVotes *votes, usec_t now_usec);
