/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Derives the state of each check from the votes of the nodes.
 *
 * On a follower, a Verdict holds the node's own observations and the views that the master pushes. On the
 * master it decides:
 *   1. A vote is a voter's latest fresh observation.
 *   2. A vote that contradicts the committed state makes the check a suspect.
 *   3. After confirm_delay, a numbered round asks every voter for one probe.
 *   4. The state changes if a majority of the check's voters agrees in two consecutive rounds.
 *      A check that is known to fail at random needs more.
 * Silence, abstention, a tie or a lost majority never changes a state.
 *
 * This is a pure state machine; now_usec is CLOCK_BOOTTIME. A state counts as changed only once
 * verdict_configure() gets the commit. */

#include "cluster/reach.h"
#include "cluster/value.h"
#include "verdict/recent.h"
#include "verdict/view.h"

/* The time constants of verdict/. Tests shorten them. */
typedef struct VerdictTiming {
        usec_t confirm_delay;     /* from suspicion to the first round, and from the first to the second */
        usec_t round_slack;       /* a round lasts at most the check's timeout plus this */
        unsigned stale_intervals; /* a vote is fresh for as many intervals, */
        usec_t stale_min;         /* but at least this long */
        usec_t view_refresh;      /* a view in which only ages changed is pushed this often */
        /* At most this many rounds open per rounds_span. This limits the probes in a mass outage. */
        unsigned rounds_at_once;
        usec_t rounds_span;
} VerdictTiming;
extern const VerdictTiming verdict_timing_default; /* 2 s, 1 s, 3, 30 s, 60 s, 50 in 100 ms */

typedef struct Verdict Verdict;

typedef enum VerdictEffectKind {
        VERDICT_ASK_ROUND, /* ask every voter, including this node, for one probe */
        VERDICT_TRANSITION /* propose to commit it (alerts/incidents.h) */
} VerdictEffectKind;

typedef struct VerdictEffect {
        VerdictEffectKind kind;
        char *check_id;
        uint64_t revision;      /* ASK_ROUND: of the check; a voter with another revision abstains */
        uint64_t round;         /* ASK_ROUND: unique, even across masters */
        Transition *transition; /* TRANSITION: the caller fills in node_id, term and when */
} VerdictEffect;

VerdictEffect *verdict_effect_free(VerdictEffect *effect);
DEFINE_CLEANUP(VerdictEffect, verdict_effect_free);

/* lifecycle; node_id and timing are copied */
Verdict *verdict_new(const char *node_id, const VerdictTiming *timing);
Verdict *verdict_free(Verdict *verdict);
DEFINE_CLEANUP(Verdict, verdict_free);

/* steps */

/* Reads checks, states and voters from a committed value. Cheap enough to call for every commit. If its
 * probe settings changed, a check keeps its state, loses its votes and gets new rounds. */
void verdict_configure(Verdict *verdict, const Value *value, usec_t now_usec);
/* This node became, or ceased to be, master. If it regains the lease within a term, earlier rounds do not
 * count. */
void verdict_lead(Verdict *verdict, uint64_t term, usec_t now_usec);
void verdict_follow(Verdict *verdict, usec_t now_usec);
/* Consumes the observation, which is dated now_usec minus its age. node_id: the authenticated sender, or
 * this node. Ignores non-voters and observations made with other probe settings. */
void verdict_observe(Verdict *verdict, const char *node_id, Observation *observation, usec_t now_usec);
/* Whether this node finds that the first beat of the check is not due yet. Then it needs no verdict. */
void verdict_await_beat(Verdict *verdict, const char *check_id, bool awaits, usec_t now_usec);
/* The transition could not be committed; the check is judged again. */
void verdict_transition_failed(Verdict *verdict, const char *check_id, usec_t now_usec);
/* Asks for a round of the check and of its dependencies at once, where none is under way. */
void verdict_confirm(Verdict *verdict, const char *check_id, usec_t now_usec);
/* The same for the check alone. */
void verdict_ask_round(Verdict *verdict, const char *check_id, usec_t now_usec);
/* Opens and closes the rounds that are due. */
void verdict_tick(Verdict *verdict, usec_t now_usec);
/* New rounds wait this much longer, or a timeout would never arrive over a slow line. */
void verdict_set_lateness(Verdict *verdict, usec_t lateness);
/* Likewise: a voter may wait this long before it probes, see schedule/throttle.h. */
void verdict_set_probe_wait(Verdict *verdict, usec_t wait);
/* The new effects (VerdictEffect), in order. The caller frees the array. */
GPtrArray *verdict_take_effects(Verdict *verdict);
/* Master: the Certificate records to commit, or NULL. Repeats them every second until they are committed. */
Delta *verdict_take_certificates(Verdict *verdict, usec_t now_usec);
usec_t verdict_certificates_deadline(const Verdict *verdict);

/* questions */
usec_t verdict_next_deadline(const Verdict *verdict); /* of verdict_tick(); USEC_INFINITY: none */
const Value *verdict_value(const Verdict *verdict); /* of the last verdict_configure(), for check_voters() */
usec_t verdict_probe_wait(const Verdict *verdict);
bool verdict_is_leading(const Verdict *verdict);
/* Whether a transition of the check is waiting to be committed. */
bool verdict_is_proposed(const Verdict *verdict, const char *check_id);
/* Whether the check's rounds have begun and have not yet led to a result. */
bool verdict_is_deciding(const Verdict *verdict, const char *check_id);
/* The same for a check without a state, but only in its first few rounds. Later ones may never decide. */
bool verdict_is_in_first_rounds(const Verdict *verdict, const char *check_id);
/* Whether a vote contradicts the committed state. */
bool verdict_is_contradicted(const Verdict *verdict, const char *check_id);
/* Whether a round that opened then or later has failed on at least half of the voters. */
bool verdict_has_failed_since(const Verdict *verdict, const char *check_id, usec_t since);
/* How long ago a majority has last failed. USEC_INFINITY: this node knows of no such majority. */
usec_t verdict_failure_age(const Verdict *verdict, const char *check_id, usec_t now_usec);
/* Removes each TargetChange that no fresh vote reports any more. changes may be NULL. */
void verdict_drop_undone(const Verdict *verdict, const char *check_id, usec_t now_usec, GPtrArray *changes);
/* A number that changes whenever one of these answers may have changed. */
uint64_t verdict_progress(const Verdict *verdict);
/* This node's fresh observations with their ages, for a new master. The caller frees the array. */
GPtrArray *verdict_own_observations(const Verdict *verdict, usec_t now_usec);
/* At most max of these, from the check *next_id on. Replaces *next_id, by NULL after the last check. */
GPtrArray *verdict_some_own_observations(
                const Verdict *verdict, char **next_id, size_t max, usec_t now_usec);

/* checks without a verdict; only the master knows them */

/* An enabled check whose committed state lacks a majority of fresh votes, for any reason. */
typedef struct Unprobed {
        const Check *check;
        usec_t duration; /* without the time in which there was no master */
        /* how long the rounds may take, if a majority contradicts the state; otherwise 0 */
        usec_t to_decide;
        bool is_down;
} Unprobed;
GArray *verdict_unprobed(const Verdict *verdict, usec_t now_usec);        /* the caller frees the array */
usec_t verdict_longest_unprobed(const Verdict *verdict, usec_t now_usec); /* a duration; 0: there is none */
/* Of Unprobed: those with a known state that have been blind for `least` or longer, and for how long. First
 * probes also get their wait. The caller frees the array. *ret_deadline: when the next one is added, unless
 * its votes change. */
GArray *verdict_blind(const Verdict *verdict, usec_t now_usec, usec_t least, usec_t *ret_deadline);
bool verdict_is_unprobed(const Verdict *verdict, const char *check_id);
/* The earliest start among those that were added since the last call. USEC_INFINITY: there are none. */
usec_t verdict_take_new_unprobed(Verdict *verdict);
uint64_t verdict_n_probed_again(const Verdict *verdict); /* grows whenever one leaves the list */
/* Of Reason: why the check, which must exist, has no verdict. The caller frees the list. */
GPtrArray *verdict_unprobed_reasons(const Verdict *verdict, const char *check_id, usec_t now_usec);
/* Whether the node is a voter of the check, and has no fresh vote or abstention. */
bool verdict_lacks_vote(const Verdict *verdict, const char *check_id, const char *node_id, usec_t now_usec);
/* Whether a majority has voted for the committed state since then, and since this node became master.
 * Another master may have had newer votes than the earlier ones. True if the check needs no verdict. */
bool verdict_is_confirmed(const Verdict *verdict, const char *check_id, usec_t since);
usec_t verdict_led_since(const Verdict *verdict);

/* checks that only some nodes reach: see cluster/reach.h */

/* Master: the Reachers records to commit, or NULL. Repeats them every second until they are committed. */
Delta *verdict_take_reach(Verdict *verdict, usec_t now_usec, usec_t realtime_usec);
/* Adds the Reachers that must be committed together with the transitions in the delta. */
void verdict_follow_transitions(
                const Verdict *verdict, Delta *delta, usec_t now_usec, usec_t realtime_usec);
usec_t verdict_reach_deadline(const Verdict *verdict);

/* the mark "unstable": see verdict/recent.h */

/* Call this for each probe that this node has made, before it becomes a vote. Sets Observation.track. calm:
 * as in recent_new(). */
void verdict_note_own_probe(Verdict *verdict, Observation *observation, usec_t calm, usec_t now_usec,
                usec_t realtime_usec);
/* Call this next. A balancer that takes turns can give its dead server to the same node or the same round
 * each time. One more probe shifts the turns. */
bool verdict_wants_extra_probe(const Verdict *verdict, const Observation *observation, usec_t now_usec);
/* Those of this node, borrowed until the next step. NULL: it has made none with the present settings. */
const Recent *verdict_recent(const Verdict *verdict, const char *check_id);
/* Of this node, or NULL. The caller frees it. */
FailedProbe *verdict_last_failure(const Verdict *verdict, const char *check_id);
/* The last of them, likewise, and when it ended. Also NULL if this node abstains, or is no voter any
 * more. */
const Observation *verdict_last_probe(
                const Verdict *verdict, const char *check_id, usec_t *ret_realtime_usec);

/* What a majority of the voters says about their recent probes. Only the master knows it. */
typedef enum Steadiness {
        STEADINESS_UNKNOWN, /* there is no majority */
        STEADINESS_STEADY,  /* the mark may end */
        STEADINESS_CALM,    /* the failures have stopped */
        STEADINESS_FAILING, /* they have not, which is known only of a check that has the mark */
        STEADINESS_UNSTABLE /* likewise, and there are enough drops to begin a mark */
} Steadiness;
Steadiness verdict_steadiness(const Verdict *verdict, const char *check_id, usec_t now_usec);

/* How long ago the failures of a check began and ended. USEC_INFINITY: the votes do not say it. */
typedef struct FailureAges {
        usec_t first; /* the first counted drop that a majority has seen */
        usec_t last;  /* a majority has had a failed probe then or later */
        /* Of the calm voters: */
        usec_t end;   /* their last failed probe */
        usec_t clean; /* the longest time for which one has seen none */
} FailureAges;
FailureAges verdict_failure_ages(const Verdict *verdict, const char *check_id, usec_t now_usec);
/* The most frequent reason of these failures, or NULL. The caller frees the text. */
char *verdict_unstable_reason(const Verdict *verdict, const char *check_id, usec_t now_usec);
/* Of Check: those that have the mark or may need it. The caller frees the array. */
GPtrArray *verdict_unsteady_checks(const Verdict *verdict);
uint64_t verdict_n_steadiness_changes(const Verdict *verdict); /* of these checks */
/* The names of the voters that find it unstable, or NULL. The caller frees the text. */
char *verdict_unstable_nodes(const Verdict *verdict, const char *check_id, usec_t now_usec);

/* The progress of the decision on one check, for `quctl why`. Only the master decides. */
typedef struct Judgement {
        bool leading;
        const char *phase;    /* "calm", "suspect", "round", "between", "proposed"; static */
        CheckState candidate; /* the state that the last rounds agreed on, or CHECK_UNKNOWN */
        unsigned agreed;      /* consecutive rounds that agreed */
        unsigned needed;
        usec_t due_in;        /* until the phase's deadline; USEC_INFINITY: none */
        usec_t fresh_for;     /* how long a vote counts */
        usec_t confirm_delay; /* between two rounds */
        GPtrArray *rounds;    /* of RoundView, newest first; only those opened by this process */
        Observation *own;     /* this node's own latest, with its age; NULL: none */
        Earned earned;        /* besides the committed Reachers */
        bool down_needs_all;  /* of the voters, because none has reached the target */
} Judgement;
/* Embedded; empty afterwards. */
void judgement_done(Judgement *judgement);
/* -ENOENT: no such check. */
int verdict_judgement(const Verdict *verdict, const char *check_id, usec_t now_usec, Judgement *ret);

/* views */

/* Checks times nodes. In a larger cluster, pushed views have only the counts of the votes. */
#define VIEWS_WITH_VOTES_MAX 5000

/* The master builds the view from the votes; a follower uses the pushed view. Without either, `live` is
 * false and the view has the committed state and locally known votes. The caller frees it. NULL: no such
 * check. */
CheckView *verdict_view(const Verdict *verdict, const char *check_id, bool with_votes, usec_t now_usec);
/* Master: a view has also changed if one of its votes has become too old. This counts the votes of all
 * checks. */
void verdict_find_stale_votes(Verdict *verdict, usec_t now_usec);
/* Master: appends at most `max` views that changed after `since` (0: all) to a check_view_list_new().
 * Returns the next `since` for that follower. */
uint64_t verdict_changed_views(
                Verdict *verdict, uint64_t since, size_t max, usec_t now_usec, GPtrArray *views);
/* Follower: the master pushed this one; consumed. Unknown checks are ignored. */
void verdict_merge_view(Verdict *verdict, CheckView *view, usec_t now_usec);
/* Follower: drops the pushed views because the master changed or is lost. If no new ones arrive, the states
 * become stale. */
void verdict_forget_views(Verdict *verdict, usec_t now_usec);
