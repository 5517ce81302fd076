/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The master's part of cluster/each-host.h: which host has failed, and the reasons that name it. */

#include "cluster/each-host.h"
#include "base/limits.h"
#include "base/list.h"
#include "base/short-list.h"
#include "model/reason.h"
#include "model/to-phrase.h"
#include "verdict/check-votes.h"

constexpr size_t HOSTS_NAMED = 5;

void each_host_configure(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        const Reachers *reach = check_reach(verdict->value, votes->check);
        const bool each_host = reach && reach->each_host;
        const bool has_new_rule = each_host != votes->ballot.each_host;
        const bool is_down = check_votes_state(votes) == CHECK_DOWN;

        if (!each_host && !has_new_rule)
                return;
        votes->ballot.each_host = each_host;
        votes->ballot.must_pass = each_host && is_down ? failed_hosts(verdict->value, reach) : UINT64_MAX;
        votes->n_hosts = (uint8_t) voters_that_reach(verdict->value, votes->check, (Earned){}).n;
        check_votes_changed(verdict, votes, now_usec);
        if (has_new_rule)
                check_votes_repeat_rounds(verdict, votes, now_usec);
        else
                check_votes_judge(verdict, votes, now_usec);
}

static bool fails_round(const BallotSlot *slot) {
        return slot->answer && slot->answer->result == OBSERVATION_FAILED;
}

/* One lost request on alpha, and two seconds later one on bravo, is no outage of either. */
bool each_host_confirms_failure(CheckVotes *votes) {
        Ballot *ballot = &votes->ballot;
        bool is_confirmed = false;

        for (size_t i = 0; votes->n_agreed > 0 && i < ballot->n; i++)
                is_confirmed = is_confirmed ||
                               (ballot->slots[i].fails_all_rounds && fails_round(&ballot->slots[i]));
        for (BallotSlot *slot = ballot->slots; slot < ballot->slots + ballot->n; slot++)
                slot->fails_all_rounds = fails_round(slot) && (slot->fails_all_rounds || !is_confirmed);
        return is_confirmed;
}

bool slot_has_failed_twice(const BallotSlot *slot) {
        return slot->observation && slot->observation->result == OBSERVATION_FAILED &&
               slot->failing_since < usec_sub(slot->at, slot->observation->total);
}

bool each_host_has_further_suspect(const CheckVotes *votes, usec_t fresh_after) {
        const Ballot *ballot = &votes->ballot;

        if (!ballot->each_host || check_votes_state(votes) != CHECK_DOWN)
                return false;
        for (size_t i = 0; i < ballot->n; i++) {
                const BallotSlot *slot = &ballot->slots[i];

                if (ballot_is_fresh(ballot, i, fresh_after) &&
                                slot->observation->result == OBSERVATION_FAILED &&
                                !slot_has_failed_twice(slot) &&
                                !voters_include(voters_of_mask(ballot->must_pass), slot->voter))
                        return true;
        }
        return false;
}

/* ---- reasons ---- */

static bool has_same_cause(const Observation *a, const Observation *b) {
        return a->result == b->result && votes_share_cause(a->detail, a->reason, b->detail, b->reason);
}

/* As the failure of a plug-in has. The names of the hosts must follow some word. */
static bool has_only_a_quote(const Reason *reason) {
        Reason bare = *reason;
        g_autofree char *phrase = nullptr;

        bare.quote = bare.hint = nullptr;
        phrase = reason_to_phrase(&bare);
        return !*phrase;
}

/* Words the cause of said[first] once, and takes the votes that share it out of `said`. */
static Reason *take_cause(
                const Verdict *verdict, const CheckVotes *votes, const Observation **said, size_t first) {
        const Observation *vote = said[first];
        Reason *reason = observation_reason_with_excerpt(vote, vote->excerpt);
        g_autofree char *circumstances = TAKE_PTR(reason->addition);
        g_autoptr(GPtrArray) names = g_ptr_array_new();
        g_autoptr(GString) hosts = g_string_new(nullptr);

        for (size_t i = first; i < votes->ballot.n; i++) {
                if (!said[i] || !has_same_cause(vote, said[i]))
                        continue;
                g_ptr_array_add(names, (char *) value_node_name(
                                                       verdict->value, check_votes_node(verdict, votes, i)));
                said[i] = nullptr;
        }
        g_ptr_array_sort(names, compare_strings_at);
        short_list_append_prose(hosts, names, HOSTS_NAMED);

        if (!circumstances && has_only_a_quote(reason)) {
                g_free(reason->text);
                reason->text = g_strdup("failed");
        }
        reason->addition = g_strdup_printf("%s" EACH_HOST_ADDITION, circumstances ?: "", hosts->str);
        reason->abstains = vote->result == OBSERVATION_ABSTAINED;
        reason->votes = reason->abstains ? names->len : 0; /* the names count the failures */
        return reason;
}

/* said: for each slot, NULL or what it says */
static void add_causes(const Verdict *verdict, const CheckVotes *votes, const Observation **said,
                ObservationResult result, GPtrArray **reasons) {
        for (size_t i = 0; i < votes->ballot.n; i++) {
                if (!said[i] || said[i]->result != result)
                        continue;
                *reasons = *reasons ?: reasons_new();
                g_ptr_array_add(*reasons, take_cause(verdict, votes, said, i));
        }
}

GPtrArray *each_host_failing_answers(const Verdict *verdict, const CheckVotes *votes) {
        const Observation *said[PEERS_MAX] = {};
        GPtrArray *reasons = nullptr;

        for (size_t i = 0; i < votes->ballot.n; i++)
                said[i] = votes->ballot.slots[i].fails_all_rounds ? votes->ballot.slots[i].answer : nullptr;
        add_causes(verdict, votes, said, OBSERVATION_FAILED, &reasons);
        return reasons;
}

GPtrArray *each_host_reasons(const Verdict *verdict, const CheckVotes *votes, usec_t fresh_after) {
        const Observation *said[PEERS_MAX] = {};
        GPtrArray *reasons = nullptr;

        for (size_t i = 0; i < votes->ballot.n; i++)
                if (ballot_is_fresh(&votes->ballot, i, fresh_after))
                        said[i] = votes->ballot.slots[i].observation;
        add_causes(verdict, votes, said, OBSERVATION_FAILED, &reasons);
        add_causes(verdict, votes, said, OBSERVATION_ABSTAINED, &reasons);
        return reasons;
}
