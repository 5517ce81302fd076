/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/list.h"
#include "model/reason.h"
#include "verdict/check-votes.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "cluster/paths.h"
#include "model/kinds.h"
#include "schedule/program-queue.h"
#include "verdict/line.h"
#include "verdict/pace.h"

/* How a suspicion becomes a transition.
 *
 * Only answers to numbered rounds decide. The first round opens confirm_delay after the first contradicting
 * vote, and the second confirm_delay later. So an outage shorter than twice the delay changes no state.
 *
 * A voter with a bad uplink contradicts all the time, and causes a round once per interval. That round may
 * coincide with a short restart of the target. So a vote that a round has refuted does not start the delay.
 * If only such votes caused the first round, the second waits twice the delay from another voter's first
 * contradiction.
 *
 * Two rounds prove nothing about an erratic check, which is known to fail at random. If half of its requests
 * fail, so do the probe and both rounds in one interval of eight. So it goes down after 20 failed rounds in
 * a row, which take 40 seconds. If they time out, the 6 rounds of a minute are enough: chance explains
 * these only if about half of all requests hang, and a longer wait would hide real outages. A good round
 * undoes only 5 failed ones. Otherwise a service that crashes just after each start would stay up.
 *
 * A round that only lacks answers says nothing for the target, and undoes one failed round. With two voters
 * on a poor line, every fifth round lacks an answer. At a cost of 5, a dead target would never go down.
 *
 * It comes up after 5 good rounds, so that it does not flap while most requests fail. But these need not be
 * in a row: a failed round is forgiven if it follows a good answer. Otherwise a balancer that takes turns,
 * and has one dead server, would stay down for good. */

static void push_effect(
                Verdict *verdict, VerdictEffectKind kind, CheckVotes *votes, Transition *transition) {
        VerdictEffect *effect = g_new0(VerdictEffect, 1);

        effect->kind = kind;
        effect->check_id = g_strdup(votes->record->id);
        effect->revision = votes->check->revision;
        effect->round = votes->round;
        effect->transition = transition;
        g_ptr_array_add(verdict->effects, effect);
}

/* Unique across masters, because each term has one master. Only 31 bits of the term fit in a number on the
 * wire. */
static uint64_t next_round(Verdict *verdict) {
        return (verdict->term & UINT64_C(0x7fffffff)) << 32 | (++verdict->n_rounds & UINT64_C(0xffffffff));
}

/* Updates the suspected_* fields. Returns whether the check needs a round. */
static bool look_for_suspicion(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);
        CheckState state = check_votes_state(votes);
        Tally tally = ballot_tally(&votes->ballot, fresh_after);
        CheckState majority = tally_majority(&tally);
        bool was_suspect = votes->phase == CHECK_PHASE_SUSPECT, by_many;
        size_t n, n_unrefuted;

        n = ballot_contradicting(&votes->ballot, state, fresh_after, &n_unrefuted);
        by_many = majority != CHECK_UNKNOWN && majority != state;

        /* The delay starts with the first new contradiction, not with one that was refuted before. */
        if (!was_suspect || (n_unrefuted > 0 && !votes->has_unrefuted) ||
                        (by_many && !votes->suspected_by_many && !votes->has_unrefuted))
                votes->suspected_at = now_usec;
        votes->has_unrefuted = n_unrefuted > 0;
        votes->suspected_by_many = by_many;
        return n > 0 || votes->forced || each_host_has_further_suspect(votes, fresh_after);
}

void check_votes_judge(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        usec_t open;

        if (!verdict->leading || votes->phase > CHECK_PHASE_SUSPECT)
                return;

        if (votes->check->disabled || !look_for_suspicion(verdict, votes, now_usec)) {
                if (votes->phase != CHECK_PHASE_CALM)
                        check_votes_changed(verdict, votes, now_usec);
                check_votes_set_phase(verdict, votes, CHECK_PHASE_CALM, USEC_INFINITY);
                return;
        }

        if (votes->phase == CHECK_PHASE_CALM)
                check_votes_changed(verdict, votes, now_usec);
        open = usec_add(votes->suspected_at,
                        votes->forced && votes->urgent ? 0 : verdict->timing.confirm_delay);
        if (votes->limited && !votes->suspected_by_many && !votes->forced)
                open = MAX(open, usec_add(votes->limited_at, check_interval(votes->check)));
        check_votes_set_phase(verdict, votes, CHECK_PHASE_SUSPECT, open);
}

void check_votes_restart(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        verdict->n_restarts++;
        votes->n_agreed = 0;
        ballot_clear_answers(&votes->ballot);
        check_votes_set_phase(verdict, votes, CHECK_PHASE_CALM, USEC_INFINITY);
        check_votes_judge(verdict, votes, now_usec);
}

static void hurry(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        if (!verdict->leading || votes->check->disabled || votes->phase > CHECK_PHASE_SUSPECT)
                return;
        /* An old, refuted suspicion must not shorten the wait for the second round. */
        if (!votes->has_unrefuted && !votes->suspected_by_many && !votes->urgent)
                votes->suspected_at = now_usec;
        votes->forced = votes->urgent = true;
        check_votes_judge(verdict, votes, now_usec);
}

void check_votes_repeat_rounds(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        const bool were_under_way = votes->phase > CHECK_PHASE_SUSPECT;

        check_votes_restart(verdict, votes, now_usec);
        if (were_under_way)
                hurry(verdict, votes, now_usec);
}

/* A dependency may have failed too, or may have been repaired, long before its next probe is due. Skips
 * those with a round since then. */
static void probe_dependencies(Verdict *verdict, const CheckVotes *votes, usec_t since, usec_t now_usec) {
        g_autoptr(GPtrArray) dependencies = dependencies_of(verdict->value, votes->check);

        FOREACH (const Check, check, dependencies) {
                CheckVotes *other = verdict_find(verdict, check->id);

                if (!other || other->round_opened_at >= since)
                        continue;
                if (check_votes_state(other) == CHECK_DOWN)
                        (void) verdict_refresh_outage(verdict, check->id, now_usec);
                else
                        hurry(verdict, other, now_usec);
        }
}

void verdict_confirm(Verdict *verdict, const char *check_id, usec_t now_usec) {
        CheckVotes *votes = verdict_find(verdict, check_id);

        if (!votes)
                return;
        probe_dependencies(verdict, votes, now_usec, now_usec);
        hurry(verdict, votes, now_usec);
}

void verdict_ask_round(Verdict *verdict, const char *check_id, usec_t now_usec) {
        CheckVotes *votes = verdict_find(verdict, check_id);

        if (votes)
                hurry(verdict, votes, now_usec);
}

static void open_round(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        const usec_t for_test = path_test_duration(check_path(verdict->value, votes->check));
        usec_t lasts = usec_add(verdict->probe_wait + check_timeout(votes->check) + for_test,
                        verdict->timing.round_slack + verdict->lateness);

        votes->round = next_round(verdict);
        verdict->n_opened++;
        votes->round_opened_at = now_usec;
        check_votes_set_phase(verdict, votes, CHECK_PHASE_ROUND, usec_add(now_usec, lasts));
        push_effect(verdict, VERDICT_ASK_ROUND, votes, NULL);
}

static void open_first_round(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        votes->n_agreed = 0;
        votes->is_erratic = check_votes_is_erratic(verdict, votes, now_usec);
        votes->may_slip = votes->suspected_by_many;
        votes->rounds_began = now_usec;
        votes->first_unrefuted_at = votes->forced || votes->suspected_by_many || votes->has_unrefuted
                                                    ? votes->suspected_at
                                                    : USEC_INFINITY;
        if (!votes->forced && !votes->suspected_by_many) {
                votes->limited = true;
                votes->limited_at = now_usec;
        }
        votes->forced = votes->urgent = false;
        open_round(verdict, votes, now_usec);
}

static usec_t program_wait(const Verdict *verdict, const CheckVotes *votes) {
        return check_needs_program(votes->check) ? program_queue_longest_wait(verdict->value) : 0;
}

/* Transition.lead. One node's old failure must not date the outage, so it reaches back no further than one
 * probe and the rounds can take. An erratic check has many old failures, so only the time that its rounds
 * have really taken counts. */
static usec_t time_to_confirm(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const usec_t since = ballot_failing_since(
                        &votes->ballot, check_votes_fresh_after(verdict, votes, now_usec));
        const usec_t rounds =
                        votes->is_erratic ? verdict->timing.confirm_delay + now_usec - votes->rounds_began
                                          : check_votes_time_for_rounds(
                                                            verdict, votes, /* is_erratic= */ false);
        const usec_t longest = check_timeout(votes->check) + rounds + program_wait(verdict, votes);
        const usec_t lead = usec_sub(vote_instant(now_usec, 0), since);

        return MIN(MIN(lead, longest), usec_sub(now_usec, verdict->led_since));
}

/* The values of such a reason change no word of a message, so it takes the short form of
 * model/stored-reasons.h. */
static bool only_labels_its_text(const Reason *reason) {
        if (reason_measures_time(reason)) /* the history needs the kind to recognize that cause */
                return false;
        if (reason->kind == REASON_BAD_CERTIFICATE && reason->field) /* cluster/verified-server.c needs it */
                return false;
        if (reason->kind != REASON_OTHER && reason_fault(reason) != reason_fault(&(Reason){ reason->kind }))
                return false; /* the kind alone would blame another party */
        return reason->text && !reason->quote && !reason->hint && !reason->subject && reason->status == 0;
}

/* A new master may have seen no failed probe. The last was then at most an interval before the good one. */
static usec_t time_since_failure(const CheckVotes *votes, usec_t now_usec) {
        const usec_t interval = check_interval(votes->check);
        const bool is_probed = votes->check->type != CHECK_BEAT && votes->check->type != CHECK_NODE;
        const usec_t age = usec_sub(vote_instant(now_usec, 0), votes->failed_at);

        if (!is_probed)
                return 0;
        if (interval > PACE_FIRST_PAUSE_USEC) /* the committed evidence is better than a guess */
                return votes->failed_at > 0 ? age : 0;
        return MIN(age, usec_sub(now_usec, votes->first_unrefuted_at) + interval);
}

static void propose(Verdict *verdict, CheckVotes *votes, const Tally *tally, usec_t now_usec) {
        const bool may_quote = votes->candidate == CHECK_DOWN;
        g_autoptr(GPtrArray) reasons = votes->ballot.each_host
                                                       ? each_host_failing_answers(verdict, votes)
                                                       : ballot_failing_answer(&votes->ballot, may_quote);
        Transition *transition = transition_new();

        transition->check = check_copy(votes->check);
        transition->from = check_votes_state(votes);
        transition->to = votes->candidate;
        transition->number = check_votes_transitions(votes) + 1;
        transition->total = tally->n;
        transition->ok = tally->ok;
        transition->not_ok = tally->not_ok;
        transition->abstained = tally->abstained;
        transition->lead = transition->to == CHECK_DOWN ? time_to_confirm(verdict, votes, now_usec) : 0;
        transition->unknown_for = transition->from == CHECK_UNKNOWN ? unprobed_duration(votes, now_usec) : 0;
        transition->unconfirmed = transition->from == CHECK_DOWN ? time_since_failure(votes, now_usec) : 0;
        transition_set_reasons(transition, reasons, value_level(verdict->value));
        if (list_length(reasons) == 1 && only_labels_its_text(reasons->pdata[0]))
                transition_drop_reasons(transition);
        if (transition->to == CHECK_DOWN)
                transition->changes = ballot_agreed_changes(
                                &votes->ballot, check_votes_fresh_after(verdict, votes, now_usec));

        check_votes_set_phase(verdict, votes, CHECK_PHASE_PROPOSED, USEC_INFINITY);
        push_effect(verdict, VERDICT_TRANSITION, votes, transition);
}

unsigned check_votes_rounds_needed(const CheckVotes *votes, bool is_erratic) {
        if (!is_erratic)
                return ROUNDS_NEEDED;
        return check_votes_state(votes) == CHECK_DOWN ? ERRATIC_ROUNDS_UP : ERRATIC_ROUNDS_DOWN;
}

static bool has_enough_rounds(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const usec_t longest = ERRATIC_DELAYS_MAX * verdict->timing.confirm_delay;

        if (votes->n_agreed >= check_votes_rounds_needed(votes, votes->is_erratic))
                return true;
        return votes->n_agreed >= ROUNDS_NEEDED && now_usec >= usec_add(votes->rounds_began, longest);
}

static void round_agreed(
                Verdict *verdict, CheckVotes *votes, const Tally *tally, CheckState said, usec_t now_usec) {
        usec_t delay = verdict->timing.confirm_delay;

        if (votes->n_agreed == 0 || votes->candidate != said) {
                votes->candidate = said;
                votes->n_agreed = 0;
        }

        if (said == CHECK_DOWN && votes->ballot.each_host && !each_host_confirms_failure(votes))
                votes->n_agreed = 0;
        if (said == CHECK_DOWN)
                probe_dependencies(verdict, votes, votes->round_opened_at, now_usec);
        votes->n_agreed++;
        votes->may_slip = true;
        if (has_enough_rounds(verdict, votes, now_usec)) {
                propose(verdict, votes, tally, now_usec);
                return;
        }
        votes->first_unrefuted_at = MIN(votes->first_unrefuted_at, now_usec);
        check_votes_set_phase(verdict, votes, CHECK_PHASE_BETWEEN,
                        MAX(usec_add(now_usec, delay), usec_add(votes->first_unrefuted_at, 2 * delay)));
}

static void remember(CheckVotes *votes, const Tally *tally, CheckState said) {
        votes->n_past = MIN(votes->n_past + 1, ROUNDS_KEPT);
        votes->past = g_renew(RoundPast, votes->past, votes->n_past);
        memmove(votes->past + 1, votes->past, (votes->n_past - 1) * sizeof *votes->past);
        votes->past[0] = (RoundPast){
                .number = votes->round, .opened_at = votes->round_opened_at, .tally = *tally, .said = said
        };
        G_STATIC_ASSERT(PEERS_MAX <= 64);
        for (size_t i = 0; said != CHECK_UNKNOWN && i < votes->ballot.n; i++)
                if (!votes->ballot.slots[i].answer)
                        votes->past[0].awaited |= UINT64_C(1) << i;
}

/* The round has not contradicted the state. Returns whether the rounds of an erratic check continue. */
static bool forgive_round(const Verdict *verdict, CheckVotes *votes, const Tally *tally, usec_t now_usec) {
        const CheckState said = tally_majority(tally);
        const bool only_lacks_answers = check_votes_state(votes) == CHECK_UP && tally->ok == 0;

        if (said == CHECK_DOWN && votes->is_erratic && votes->may_slip) {
                votes->may_slip = false;
                return true;
        }
        if (only_lacks_answers && votes->n_agreed > 1) {
                votes->n_agreed--;
                votes->rounds_began += now_usec - votes->round_opened_at; /* no part of the minute */
                return true;
        }
        if (votes->n_agreed > ERRATIC_ROUNDS_UNDONE) {
                votes->n_agreed -= ERRATIC_ROUNDS_UNDONE;
                votes->rounds_began = now_usec;
                return true;
        }
        return false;
}

static void judge_round(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        Tally tally = ballot_tally_answers(&votes->ballot);
        CheckState state = check_votes_state(votes), said = tally_majority(&tally);

        remember(votes, &tally, said);
        votes->n_closed++;
        if (said != CHECK_UNKNOWN && said != state) {
                round_agreed(verdict, votes, &tally, said, now_usec);
                return;
        }

        if (said != CHECK_UNKNOWN) {
                ballot_refute(&votes->ballot, state, check_votes_fresh_after(verdict, votes, now_usec));
                votes->refuted_round = votes->round;
        }
        if (forgive_round(verdict, votes, &tally, now_usec))
                check_votes_set_phase(verdict, votes, CHECK_PHASE_BETWEEN,
                                usec_add(now_usec, verdict->timing.confirm_delay));
        else
                check_votes_restart(verdict, votes, now_usec);
}

/* In a mass outage, thousands of checks wait for their next round. Their answers need not wait with them. */
static void close_round(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        judge_round(verdict, votes, now_usec);
        ballot_clear_answers(&votes->ballot);
}

void check_votes_answer(Verdict *verdict, CheckVotes *votes, size_t voter, const Observation *answer,
                usec_t now_usec) {
        Tally tally;

        if (votes->phase != CHECK_PHASE_ROUND || answer->round != votes->round)
                return;

        ballot_answer(&votes->ballot, voter, answer);
        tally = ballot_tally_answers(&votes->ballot);
        if (!tally_is_open(&tally, check_votes_state(votes)))
                close_round(verdict, votes, now_usec);
}

void check_votes_answer_late(CheckVotes *votes, size_t voter, const Observation *answer) {
        const uint64_t bit = UINT64_C(1) << voter;

        for (size_t i = 0; i < votes->n_past; i++) {
                RoundPast *round = &votes->past[i];

                if (round->number != answer->round || !(round->awaited & bit))
                        continue;
                round->awaited &= ~bit;
                tally_count(&round->tally, answer);
        }
}

/* The round is due to close, but its probes may still wait for a program. Once a majority has answered, it
 * closes all the same, because the missing voter may be dead. */
static bool awaits_programs(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const Tally tally = ballot_tally_answers(&votes->ballot);
        const usec_t latest = usec_add(
                        votes->round_opened_at, check_timeout(votes->check) + program_wait(verdict, votes));

        return now_usec < latest &&
               tally.ok + tally.not_ok + tally.abstained < ballot_needs(&votes->ballot, CHECK_UP);
}

void check_votes_act(Verdict *verdict, CheckVotes *votes, usec_t now_usec) {
        switch (votes->phase) {
        case CHECK_PHASE_SUSPECT:
                check_votes_judge(verdict, votes, now_usec); /* votes may have become stale since */
                if (votes->phase == CHECK_PHASE_SUSPECT && votes->due <= now_usec)
                        open_first_round(verdict, votes, now_usec);
                break;
        case CHECK_PHASE_ROUND:
                if (awaits_programs(verdict, votes, now_usec))
                        check_votes_set_phase(
                                        verdict, votes, CHECK_PHASE_ROUND, usec_add(now_usec, USEC_PER_SEC));
                else
                        close_round(verdict, votes, now_usec);
                break;
        case CHECK_PHASE_BETWEEN:
                open_round(verdict, votes, now_usec);
                break;
        case CHECK_PHASE_CALM:
        case CHECK_PHASE_PROPOSED:
                break;
        }
}
