/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The room's own: a check with its votes and where its judgement stands. Not for other rooms. */

#include "verdict/ballot.h"
#include "verdict/verdict.h"

/* CLOCK_BOOTTIME begins with the host, votes may be older: they are dated as if it had begun this much
 * sooner, further back than any vote is fresh. */
#define VOTE_EPOCH_USEC (30 * 24 * USEC_PER_HOUR)

/* calm -> suspect -> round -> (between -> round)… -> proposed -> calm */
typedef enum CheckPhase {
        CHECK_PHASE_CALM,
        CHECK_PHASE_SUSPECT, /* the first round opens at `due` */
        CHECK_PHASE_ROUND,   /* open, closes at `due` at the latest */
        CHECK_PHASE_BETWEEN, /* a majority contradicted, the next round opens at `due` */
        CHECK_PHASE_PROPOSED /* the transition is on its way to be committed */
} CheckPhase;

enum { ROUNDS_NEEDED = 2 }; /* in a row, that agree */

#define ROUNDS_KEPT 8 /* closed ones, per check */

/* A round that was closed. */
typedef struct RoundPast {
        uint64_t number;
        usec_t opened_at;
        Tally tally;
        CheckState said;
} RoundPast;

typedef struct CheckVotes {
        Record *record; /* of the check */
        Record *status; /* what is committed about it, NULL: nothing yet */
        const Check *check;
        uint64_t probes_since; /* revisions from here on probe what the current one probes */
        usec_t known_since;    /* when this node began to gather its votes */
        Ballot ballot;

        CheckPhase phase;
        usec_t due;
        GSequenceIter *place;   /* in a queue of the verdict, NULL: no deadline */
        bool forced;            /* rounds without a suspicion: it was edited */
        usec_t suspected_at;    /* first vote of this suspicion that no round has refuted */
        bool has_unrefuted;     /* there is such a vote */
        bool suspected_by_many; /* a majority contradicts */
        bool limited;           /* a minority has opened a round before, */
        usec_t limited_at;      /* then */
        uint64_t round;
        usec_t round_opened_at;
        RoundPast *past; /* ROUNDS_KEPT of them, the newest first; NULL: none yet */
        size_t n_past;
        CheckState candidate; /* what the last rounds agreed on */
        unsigned n_agreed;    /* rounds in a row */
        /* first vote of this sequence that no round has refuted; USEC_INFINITY: none yet */
        usec_t first_unrefuted_at;
        uint64_t refuted_round; /* answers to this one that come late and contradict are refuted too */

        uint64_t changed; /* number of the last change of its view */
        usec_t changed_at;
        size_t n_fresh;    /* votes, then */
        CheckView *pushed; /* by the master, on a follower */
        usec_t pushed_at;
} CheckVotes;

struct Verdict {
        char *node_id;
        VerdictTiming timing;
        GPtrArray *voters;  /* of char *, sorted */
        GPtrArray *checks;  /* of CheckVotes, by check id */
        GSequence *queue;   /* of CheckVotes with a deadline, by (due, check id) */
        GSequence *doubts;  /* likewise: suspects of a minority, which come after all others: one node with a
                             * bad uplink suspects thousands, again and again */
        GPtrArray *effects; /* of VerdictEffect */
        bool leading;
        uint64_t term;
        uint64_t n_rounds; /* opened in this term */
        unsigned n_opened; /* in the span that ends at: */
        usec_t span_ends;
        uint64_t n_changes;
        usec_t led_since;
        usec_t no_master_since; /* when the last view of a master was lost; 0: not yet */
};

/* check-votes.c */
CheckVotes *check_votes_new(Verdict *verdict, Record *record, usec_t now_usec);
CheckVotes *check_votes_free(CheckVotes *votes);
CheckState check_votes_state(const CheckVotes *votes);
uint64_t check_votes_transitions(const CheckVotes *votes);
usec_t vote_instant(usec_t now_usec, usec_t age); /* for BallotSlot.at */
/* the instant of a vote from which on it is fresh */
usec_t check_votes_fresh_after(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec);
CheckVotes *verdict_find(const Verdict *verdict, const char *check_id);
int verdict_voter(const Verdict *verdict, const char *node_id); /* -ENOENT */
/* the phase with its deadline, USEC_INFINITY: none */
void check_votes_set_phase(Verdict *verdict, CheckVotes *votes, CheckPhase phase, usec_t due);
void check_votes_changed(Verdict *verdict, CheckVotes *votes, usec_t now_usec); /* its view */

/* round.c */
/* Looks at the votes anew: becomes a suspect, stays one, or is calm again. */
void check_votes_judge(Verdict *verdict, CheckVotes *votes, usec_t now_usec);
/* Forgets suspicion and rounds, then judges. */
void check_votes_restart(Verdict *verdict, CheckVotes *votes, usec_t now_usec);
/* A voter's answer to a round: counted if it is the open one's. */
void check_votes_answer(Verdict *verdict, CheckVotes *votes, size_t voter, const Observation *answer,
                usec_t now_usec);
/* Its deadline has come. */
void check_votes_act(Verdict *verdict, CheckVotes *votes, usec_t now_usec);
