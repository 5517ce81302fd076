/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the Reachers of a check must be, by the committed ones and the master's votes. verdict/earned.c
 * decides when to look. */

#include "base/list.h"
#include "cluster/check-findings.h"
#include "cluster/each-host.h"
#include "cluster/secret-tries.h"
#include "model/findings.h"
#include "model/level.h"
#include "verdict/check-votes.h"

/* Reachers, with each list as Voters.mask. So a node that was removed is in none of them. */
typedef struct Reach {
        uint64_t nodes, by_public, contradicted, failed, trying;
        bool each_host;
} Reach;

static Reach reach_of(const Value *value, const Reachers *record) {
        if (!record)
                return (Reach){};
        return (Reach){
                .nodes = nodes_to_mask(value, record->nodes),
                .by_public = nodes_to_mask(value, record->by_public),
                .contradicted = nodes_to_mask(value, record->contradicted),
                .failed = failed_hosts(value, record),
                .trying = nodes_to_mask(value, record->trying),
                .each_host = record->each_host,
        };
}

static bool reach_equal(Reach a, Reach b) {
        return a.nodes == b.nodes && a.by_public == b.by_public && a.contradicted == b.contradicted &&
               a.failed == b.failed && a.trying == b.trying && a.each_host == b.each_host;
}

static uint64_t bit_of(const BallotSlot *slot) {
        return slot->voter >= 0 ? UINT64_C(1) << slot->voter : 0;
}

static bool says(const BallotSlot *slot, ObservationResult result) {
        return slot->observation && slot->observation->result == result;
}

/* By their last votes, however old. */
static uint64_t voters_that_say(const Ballot *ballot, ObservationResult result) {
        uint64_t voters = 0;

        for (size_t i = 0; i < ballot->n; i++)
                if (says(&ballot->slots[i], result))
                        voters |= bit_of(&ballot->slots[i]);
        return voters;
}

/* A pass from before the first failure says nothing, because the target may have died since. Nor does one
 * after the last failure, because the target may be back. */
static bool passed_while_failing(const BallotSlot *passed, const BallotSlot *failed) {
        const uint64_t round = failed->observation->round;
        const usec_t began = usec_sub(passed->at, passed->observation->total);

        if (round != 0 && round == passed->observation->round)
                return true;
        return failed->failing_since < began && passed->at <= failed->at;
}

static uint64_t find_contradicted(const Ballot *ballot) {
        const BallotSlot *end = ballot->slots + ballot->n;
        uint64_t voters = 0;

        for (const BallotSlot *failed = ballot->slots; failed < end; failed++)
                for (const BallotSlot *passed = ballot->slots; passed < end; passed++)
                        if (says(failed, OBSERVATION_FAILED) && says(passed, OBSERVATION_OK) &&
                                        passed_while_failing(passed, failed))
                                voters |= bit_of(failed);
        return voters;
}

/* Adds the oldest node that waits at the fence, once no node before it can still pass. */
static uint64_t next_turn(
                const Verdict *verdict, const CheckVotes *votes, uint64_t trying, usec_t now_usec) {
        const usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);
        const uint64_t turns = nodes_whose_turn_it_is(verdict->value, votes->check);
        /* A vote from a public address ends a turn only while the check is not up. */
        const uint64_t tried =
                        votes->tried & ~(check_votes_state(votes) == CHECK_UP ? votes->earned.nodes : 0);
        g_autoptr(GPtrArray) peers = value_in_order(verdict->value, RECORD_PEER);

        for (size_t i = 0; i < value_n_voters(verdict->value); i++)
                if ((turns & ~tried) >> i & 1 &&
                                !value_is_down(verdict->value, value_voter(verdict->value, i)))
                        return trying;

        FOREACH (const Peer, peer, peers) {
                const int i = check_votes_slot(verdict, votes, peer->node_id);
                const BallotSlot *slot = i >= 0 ? &votes->ballot.slots[i] : nullptr;

                if (slot && !(turns & bit_of(slot)) && ballot_is_fresh(&votes->ballot, i, fresh_after) &&
                                probe_was_fenced(slot->observation))
                        return turns | bit_of(slot);
        }
        return trying;
}

/* The last hosts stay until the rounds have confirmed their return. Otherwise one that passes now and then
 * would be a further failure each time. */
static uint64_t find_failed_hosts(const CheckVotes *votes, Reach old) {
        const Ballot *ballot = &votes->ballot;
        const bool goes_down = check_votes_state(votes) != CHECK_DOWN;
        uint64_t failed = old.failed & ~voters_that_say(ballot, OBSERVATION_OK);

        if (!old.each_host) /* the outage is older than the rule */
                return voters_that_say(ballot, OBSERVATION_FAILED);
        for (const BallotSlot *slot = ballot->slots; slot < ballot->slots + ballot->n; slot++)
                if (goes_down ? slot->fails_all_rounds : slot_has_failed_twice(slot))
                        failed |= bit_of(slot);
        return failed ?: old.failed;
}

/* date: of the hosts that are new in the list */
static GPtrArray *list_failures(const Value *value, const Reachers *committed, uint64_t hosts, usec_t date) {
        g_auto(GStrv) ids = nodes_from_mask(value, hosts);
        GPtrArray *failures = ids ? object_list_new(&listed_finding_type) : nullptr;

        for (char **id = ids; id && *id; id++) {
                const ListedFinding *known = findings_find(committed ? committed->failed : nullptr, *id);

                g_ptr_array_add(failures, listed_finding_copy(known ?: &(ListedFinding){ *id, date }));
        }
        return failures;
}

static Reach with_earned_votes(const CheckVotes *votes, Reach old) {
        const Earned earned = votes->earned;
        const uint64_t by_public = (old.by_public | (earned.nodes & ~old.nodes)) & ~earned.privately;

        return (Reach){
                .nodes = (old.nodes | earned.nodes) & ~(by_public & votes->strayed),
                .by_public = by_public & ~votes->strayed,
        };
}

static Reach next_reach(const Verdict *verdict, const CheckVotes *votes, Reach old, CheckState state,
                usec_t now_usec) {
        const Ballot *ballot = &votes->ballot;
        const uint64_t passing = voters_that_say(ballot, OBSERVATION_OK);
        const bool is_reached = votes->earned.privately != 0 || check_reach(verdict->value, votes->check);
        Reach next;

        if (votes->place_of_target == PLACE_EXEMPT)
                return (Reach){};
        next = is_reached ? with_earned_votes(votes, old) : (Reach){};
        if (value_level(verdict->value) < LEVEL_2_1)
                return (Reach){ .nodes = next.nodes };
        if (!is_reached)
                return (Reach){ .trying = next_turn(verdict, votes, old.trying, now_usec) };

        next.each_host = place_is_each_host(votes->place_of_target);
        if (next.each_host && state == CHECK_DOWN)
                next.failed = find_failed_hosts(votes, old);
        if (!next.each_host)
                next.contradicted = (old.contradicted & ~passing) |
                                    (state == CHECK_UP ? find_contradicted(ballot) : 0);
        next.failed &= next.nodes;
        next.contradicted &= next.nodes;
        return next;
}

void next_reach_put(const Verdict *verdict, const CheckVotes *votes, CheckState state, usec_t now_usec,
                usec_t realtime_usec, Delta *delta) {
        const Value *value = verdict->value;
        const Reachers *committed = value_object(value, RECORD_REACH, votes->record->id);
        const Reach old = reach_of(value, committed);
        const Reach next = next_reach(verdict, votes, old, state, now_usec);
        const bool is_needless = committed && votes->place_of_target == PLACE_EXEMPT;
        const usec_t date = MAX(realtime_usec, check_newest_finding(value, votes->record->id) + 1);
        Reachers *record;

        if (votes->check->disabled || (reach_equal(old, next) && !is_needless))
                return;
        if (is_needless) {
                delta_delete(delta, RECORD_REACH, votes->record->id);
                return;
        }

        record = reachers_new();
        record->check_id = g_strdup(votes->record->id);
        record->revision = votes->check->revision;
        /* Removed nodes stay until another one takes their place, so that no outsider decides. */
        record->nodes = (old.nodes | next.nodes) == 0 && committed ? g_strdupv(committed->nodes)
                                                                   : nodes_from_mask(value, next.nodes);
        record->by_public = nodes_from_mask(value, next.by_public);
        record->contradicted = nodes_from_mask(value, next.contradicted);
        record->failed = list_failures(value, committed, next.failed, old.each_host ? date : 0);
        record->trying = nodes_from_mask(value, next.trying);
        record->each_host = next.each_host;
        delta_put_object(delta, RECORD_REACH, record);
}

/* Otherwise a new master would not know which hosts have failed, and the death of one would end the
 * outage. */
void verdict_follow_transitions(
                const Verdict *verdict, Delta *delta, usec_t now_usec, usec_t realtime_usec) {
        for (unsigned i = 0, n = delta->ops->len; i < n; i++) {
                const DeltaOp *op = delta->ops->pdata[i];
                const CheckVotes *votes = op->kind == RECORD_STATUS && op->record
                                                          ? verdict_find(verdict, op->id)
                                                          : nullptr;

                if (votes && votes->ballot.each_host)
                        next_reach_put(verdict, votes, ((const CheckStatus *) op->record->object)->state,
                                        now_usec, realtime_usec, delta);
        }
}
