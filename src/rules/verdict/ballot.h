/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Counts the votes on one check. Each voter of the check has a slot, in order of node IDs, with its latest
 * observation and its answer to the open round. */

#include "base/majority.h"
#include "cluster/voters.h"
#include "model/observation.h"

typedef struct BallotSlot {
        Observation *observation; /* the vote, without check_id and excerpt; NULL: none yet */
        usec_t at;                /* when that probe ended, see vote_instant() */
        usec_t failing_since;     /* likewise, when the first of its failed probes in a row began */
        uint64_t n_later;         /* votes in a row whose certificate outlasts the committed one */
        usec_t later_end;         /* the earliest end among those */
        usec_t returned_at;       /* like `at`, when such a row last broke off; 0: never */
        Observation *answer;      /* to the open round; NULL: none yet */
        bool refuted;             /* it contradicted the state, and a round's majority disagreed */
        bool fails_all_rounds;    /* of those that agree so far; only with Ballot.each_host */
        int voter;                /* as for value_voter(); negative: the node was removed */
} BallotSlot;

typedef struct Ballot {
        BallotSlot *slots;
        size_t n;
        bool down_needs_all; /* of the voters, and not only a majority: verdict/earned.c */
        bool each_host;      /* no majority decides: cluster/each-host.h */
        uint64_t must_pass;  /* with each_host: the voters that UP needs, as Voters.mask */
} Ballot;

typedef struct Tally {
        unsigned ok;
        unsigned not_ok;
        unsigned abstained;
        unsigned n; /* of the voters, silent ones included */
        bool down_needs_all;
        bool each_host;
        bool lacks_pass; /* of a voter in Ballot.must_pass */
} Tally;

/* lifecycle; embedded, and all zero at first */
void ballot_done(Ballot *ballot);
/* Nodes that stay keep their slots. The votes of the other nodes are dropped. */
void ballot_set_voters(Ballot *ballot, Voters voters);
void ballot_clear(Ballot *ballot); /* votes and answers */
void ballot_clear_stale(Ballot *ballot, usec_t fresh_after);

/* steps */
/* Consumes the observation, which must not be older than the slot's. Returns whether more than times
 * changed. */
bool ballot_vote(Ballot *ballot, size_t i, Observation *observation, usec_t at, usec_t fresh_after);
/* copied; the first one counts */
void ballot_answer(Ballot *ballot, size_t i, const Observation *observation);
void ballot_clear_answers(Ballot *ballot);
/* After a round confirmed the state, marks the contradicting votes as refuted. */
void ballot_refute(Ballot *ballot, CheckState state, usec_t fresh_after);

/* questions; a vote is fresh when its probe ended at fresh_after or later */
bool ballot_has_voters(const Ballot *ballot, Voters voters); /* exactly these */
/* How many voters must say that the target is in this state: a majority, or one and all with each_host. */
size_t ballot_needs(const Ballot *ballot, CheckState state);
/* Whether so many passes and failures would be enough for a verdict, if they agreed. */
bool ballot_can_decide(const Ballot *ballot, size_t ok, size_t not_ok);
bool ballot_is_fresh(const Ballot *ballot, size_t i, usec_t fresh_after);
Tally ballot_tally(const Ballot *ballot, usec_t fresh_after);
Tally ballot_tally_answers(const Ballot *ballot);
/* fresh votes that contradict the state; *ret_unrefuted: those that no round has refuted */
size_t ballot_contradicting(
                const Ballot *ballot, CheckState state, usec_t fresh_after, size_t *ret_unrefuted);
/* The latest instant since which a majority has voted ok or failed. 0: there never was a majority. */
usec_t ballot_majority_at(const Ballot *ballot);
/* The same for the votes that agree with the state. */
usec_t ballot_agreed_at(const Ballot *ballot, CheckState state);
/* The earliest BallotSlot.failing_since among the votes that no round has refuted, or USEC_INFINITY. */
usec_t ballot_failing_since(const Ballot *ballot, usec_t fresh_after);
/* Of Reason: that of the first failed answer that says the most, or NULL. It may quote the error page of any
 * answer with the same detail. The caller frees. */
GPtrArray *ballot_failing_answer(const Ballot *ballot, bool may_quote);
/* Of Reason: the different ones of the fresh failures, and then of the abstentions, each with its number of
 * votes. NULL: there are none. The caller frees. */
GPtrArray *ballot_reasons(const Ballot *ballot, usec_t fresh_after);

bool observation_contradicts(const Observation *observation, CheckState state);
void tally_count(Tally *tally, const Observation *observation);
/* Returns CHECK_UNKNOWN if there is no majority, or with each_host no verdict. */
CheckState tally_majority(const Tally *tally);
/* Whether a round with these answers must wait for further ones. state: the committed one */
bool tally_is_open(const Tally *tally, CheckState state);
