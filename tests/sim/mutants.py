#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Removes one rule of the pure folders or of quctl at a time, and requires that a test fails.

    mutants.py SOURCE_DIR BUILD_DIR [NAME…]  run all mutants, or those named
    mutants.py --check SOURCE_DIR            only check that each mutant applies and has a record, and that each test exists

mutants.txt has the seed or the unit test that notices each mutant. That one is tried first, then a few seeds, the
unit tests, and the other seeds up to SEEDS_MAX. The run updates the file. The exit status is 1 if a mutant is not
noticed."""

import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

SEEDS_FEW = 24
sys.path += [os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", name) for name in ("bench", "lint")]
from builds import compiler_of  # noqa: E402
from rooms import find_included, include_folders  # noqa: E402

SEEDS_MAX = int(os.environ.get("SEEDS_MAX", 1000))
PAGER_SEEDS = "2001..2300"  # as in sim.h
CALLER_SEEDS = "2301..2600"
CUSTOMER_SEEDS = "2601..2900"
TURN_SEEDS = "2901..3200"
SHARED_INCIDENT_TESTS = ("wording-shared", "alerts-shared")
UNIT_CPU_SECONDS = 60  # ends a mutant that loops
SIMULATOR = "tests/sim/quptime-sim"
JUDGE = "tests/judge/quptime-judge"
JUDGE_DAYS = ("one/refusal/*", "one/hang/*", "one/*/after/hang", "night/one/site/*/hang/1")
QUCTL_TESTS = "tests/unit/ctl/test-quctl.py"

MUTANTS = {
    # name: (file, text, replacement, …); a rule that is enforced twice is removed in both places
    "vote without looking at the value": (
        "consensus/election.c", "if (stamp_compare(candidate, c->memory.accepted.at) < 0)", "if (false)"),
    "two votes in a term": (
        "consensus/election.c", "(!*c->memory.vote || strcmp(c->memory.vote, from) == 0)", "true"),
    "no silence after a ping": (
        "consensus/election.c", "return c->now < c->silent_until &&", "return false && c->now < c->silent_until &&"),
    "no silence in the first E of a process": (
        "consensus/election.c",
        "if (c->now - c->started < value_election_timeout(c, c->disk.accepted.value)) return true;", ""),
    "handing over lifts every silence": (
        "consensus/election.c", "request->handover != c->silent_term", "false"),
    "no new term for a sole voter": (
        "consensus/election.c", "c->memory.term++;", "c->memory.term += value_n_voters(c->memory.accepted.value) > 1;"),
    "lease counted from the answer": (
        "consensus/lease.c", "peering->echo = pong->sent;", "peering->echo = c->now;"),
    "lease of a whole E and a half": (
        "consensus/lease.c", "election * 3 / 4", "election * 3 / 2"),
    "lease with the leader's own E": (
        "consensus/lease.c",
        "MIN(peering->echo_election, value_election_timeout(c, c->memory.accepted.value))",
        "value_election_timeout(c, c->memory.accepted.value)"),
    "lease of E as the leader told it": (
        "consensus/lease.c",
        "MIN(clamp_election(c, ping->election_timeout), value_election_timeout(c, c->disk.accepted.value))",
        "clamp_election(c, ping->election_timeout)"),
    "acts before its own stamp is committed": (
        "consensus/lease.c", "|| c->shown.at.term != c->memory.term", ""),
    "acts on after handing over": (
        "consensus/membership.c", "handover_failures++; election_step_down(c);", "handover_failures++;"),
    "no step down without a majority": (
        "consensus/lease.c",
        "if (c->now >= lease_steps_down_at(c) || is_too_far(c))",
        "if (false)"),
    "no guard": (
        "consensus/guard.c", "if (!guard.removed && !guard.moves && !guard.shortens)", "if (true)"),
    "a live node needs no trial": (
        "consensus/guard.c", "if (!has_passed_trial(c, guard, peering))", "if (!peering)"),
    "an open connection proves an address": (
        "consensus/guard.c", "self && (guard->removed || guard->moves)", "false"),
    "a removal needs no addresses": (
        "consensus/guard.c", "self && (guard->removed || guard->moves)", "self && guard->moves"),
    "any round trip fits": (
        "consensus/guard.c", "peering->round_trip > value_election_timeout(c, guard->after) / 2", "false"),
    "any disk fits": (
        "consensus/guard.c", "peering->commit_time > value_election_timeout(c, guard->after)", "false"),
    "an old commit time proves a disk": (
        "consensus/guard.c", "guard->shortens ? peering->timed_seq : peering->durable.seq", "peering->durable.seq"),
    "the guard needs all voters": (
        "consensus/guard.c", "majority_of(value_n_voters(guard->after))", "value_n_voters(guard->after)"),
    "a wrong address blocks the correction of another": (
        "consensus/guard.c", "&& may_break_routes(c, guard)", ""),
    "a leader without a lease is master": (
        "consensus/lease.c", ".lapsed = !consensus_acts(c, c->now),", ""),
    "a far leader stays": (
        "consensus/lease.c", "|| is_too_far(c)", ""),
    "any master ends a loss": (
        "core/loss.c", "!has_lasted(loss, core, now)", "false"),
    "a follower's breaks count against the master": (
        "core/loss.c", "now < loss->term_since +", "now < loss->back_at +"),
    "a lapse ends the rounds": (
        "verdict/coordinator.c", "&& !is_long_lapse;", "&& now->is_master;"),
    "a leader without a successor steps down at once": (
        "consensus/lease.c", "|| is_replaceable(c, quorum_at)", "|| true"),
    "rounds ignore a slow line": (
        "verdict/rounds.c", "+ verdict->lateness", ""),
    "each lost lead has the same wait": (
        "consensus/trouble.c", "2 * last_wait", "last_wait"),
    "a loser is the first candidate": (
        "consensus/trouble.c", "keeps_losing ?", "false ?"),
    "a node that stays behind is healthy": (
        "consensus/view.c", "trouble_is_behind(c, node_id)", "false"),
    "an offer is repeated while it is under way": (
        "consensus/consensus.c", "peering->offered_at = now;", ""),
    "commits what an earlier term stamped": (
        "consensus/replication.c",
        "Stamp at = { c->memory.term, c->memory.accepted.at.seq + 1 };",
        "Stamp at = { c->lead_since == c->now && c->memory.accepted.at.seq ? c->memory.accepted.at.term : "
        "c->memory.term, c->memory.accepted.at.seq + 1 };"),
    "acknowledges before the disk has it": (
        "consensus/lease.c", ".durable_term = c->disk.accepted.at.term, .durable_seq = c->disk.accepted.at.seq,",
        ".durable_term = c->memory.accepted.at.term, .durable_seq = c->memory.accepted.at.seq,"),
    "votes before the disk has it": (
        "consensus/storage.c", "if (dirty) hold(c, effect, number);", "if (false) hold(c, effect, number);"),
    "commits on half of the voters": (
        "consensus/replication.c", "return n * 2 > value_n_voters(value);", "return n * 2 >= value_n_voters(value);"),
    "wins with half of the votes": (
        "consensus/election.c", "return n * 2 > value_n_voters(value);", "return n * 2 >= value_n_voters(value);"),
    "shows what is only accepted": (
        "consensus/replication.c", "if (!stamp_equal(c->known_committed, c->disk.accepted.at) ||", "if ("),
    "a failed write leaves memory as it was": (
        "consensus/storage.c", "hard_copy(&c->memory, &c->disk);\n        g_clear_pointer",
        "hard_copy(&c->disk, &c->memory);\n        g_clear_pointer"),
    "a failed write leaves the lead": (
        "consensus/storage.c", "static void write_failed(Consensus *c) { election_step_down(c);",
        "static void write_failed(Consensus *c) {"),
    "the write after a failed one is a delta": (
        "consensus/storage.c", "c->write_whole = true;", "c->write_whole = false;"),
    "two writes under way": (
        "consensus/storage.c", "bool flying = c->flight_write.number > 0;", "bool flying = false;"),
    "no memory of changes": (
        "cluster/change.c", "if (remembered) {", "if (false) {"),
    "two voters at a time": (
        "consensus/batch.c", "if (!same_voters(*value, next) && !same_voters(c->memory.accepted.value, *value))",
        "if (false)"),
    "changes voters before its own stamp is committed": (
        "consensus/replication.c",
        "c->shown.at.term == c->memory.term && stamp_equal(c->shown.at, c->memory.accepted.at);",
        "c->disk.accepted.at.seq > 0;"),
    "plans without a lease": (
        "consensus/batch.c", "replication_is_ready(c) && consensus_acts(c, now)", "replication_is_ready(c)"),
    "the leader removes itself": (
        "consensus/batch.c", "value_voter_rank(next, c->node_id) < 0", "false"),
    "a delta fits anything": (
        "consensus/replication.c",
        "empty : replication_recall(c, base_at);", "empty : c->memory.accepted.value;",
        "consensus/replication.c", "g_strcmp0(offer->hash, record_digest_to_string(value_hash(value), hash)) != 0", "false"),
    "hands over to whoever is there": (
        "consensus/membership.c", "!is_current(c, node_id) || !said || !said->hears_majority ||", "!peering ||"),
    "no settling before the lead": (
        "consensus/membership.c", "liveness_unbroken(&c->liveness, c->now, node_id) >= c->timing.settle", "true"),
    "no pre-vote": (
        "consensus/election.c", "stand(c, handover == 0);", "stand(c, false);"),
    "no answer is repeated": (
        "consensus/forwarding.c", "|| c->now >= request->again_at)", ")"),
    "a lost change is not sent again": (
        "consensus/forwarding.c", "request->again_at = c->now + 2 * value_election_timeout(c, c->memory.accepted.value);",
        "request->again_at = USEC_INFINITY;"),
    "a change waits in a new term": (
        "consensus/forwarding.c", " && request->sent_term == c->view_term;", ";"),
    "a refused change waits for a long message": (
        "consensus/forwarding.c", "request->is_under_way = false;", ""),
    "a withdrawn change stays queued": (
        "consensus/forwarding.c", "batch_withdraw(c, request->change->id);", ""),
    "takes what a lower term offers": (
        "consensus/replication.c", "if (offer->term < c->memory.term) {", "if (false) {"),
    "newest wins, whoever stamped it": (
        "consensus/replication.c", "if (stamp_compare(at, c->memory.accepted.at) > 0) {", "if (true) {"),
    "an offer covers up what a returning peer has lost": (
        "consensus/replication.c", "if (peering->echo < peering->asked_at)", "if (false)"),
    # verdict
    "flips after one round": (
        "verdict/rounds.c", "if (!is_erratic) return ROUNDS_NEEDED;", "if (!is_erratic) return 1;"),
    "majority of whoever spoke": (
        "verdict/ballot.c", "majority_of(tally->n)", "majority_of(MAX(tally->ok + tally->not_ok, 1))"),
    "half of the voters is a majority": (
        "base/majority.c", "return n_voters / 2 + 1;", "return (n_voters + 1) / 2;"),
    "abstention counts as failure": (
        "verdict/ballot.c", "case OBSERVATION_ABSTAINED: tally->abstained++;", "case OBSERVATION_ABSTAINED: tally->not_ok++;"),
    "any answer counts for the open round": (
        "verdict/verdict.c", "observation->round == votes->round)", "true)",
        "verdict/rounds.c", "|| answer->round != votes->round", ""),
    "rounds of the last lead count": (
        "verdict/rounds.c", "return (verdict->term & UINT64_C(0x7fffffff)) << 32 |", "return UINT64_C(1) << 32 |"),
    "a check's edit keeps its votes": (
        "verdict/verdict.c", "ballot_clear(&votes->ballot);", ""),
    "a stale vote is fresh": (
        "verdict/check-votes.c", "return vote_instant(now_usec, MAX(span, verdict->timing.stale_min));", "return 0;"),
    "nobody suspects": (
        "verdict/rounds.c", "return n > 0 || votes->forced", "return votes->forced"),
    "a transition that failed is never judged again": (
        "verdict/verdict.c", "if (votes && votes->phase == CHECK_PHASE_PROPOSED)", "if (false)"),
    # who probes what
    "rounds count across two sets of voters": (
        "verdict/verdict.c", "ballot_set_voters(&votes->ballot, voters); check_votes_changed(verdict, votes, now_usec); "
        "check_votes_repeat_rounds(verdict, votes, now_usec);",
        "ballot_set_voters(&votes->ballot, voters); check_votes_changed(verdict, votes, now_usec);"),
    "a voter that left still counts": (
        "verdict/ballot.c", "if (!voters_include(voters, ballot->slots[i].voter)) return false;", ";"),
    "the majority shrinks with the live nodes": (
        "cluster/voters.c", "candidate.standing = standing_in(probers, node_id);",
        "if ((candidate.standing = standing_in(probers, node_id)) == STANDING_ABSENT) continue;"),
    "no takeover": (
        "core/probers.c", "lasted >= core->probers.timing.dead_after", "false"),
    "a node that gets no rounds keeps its checks": (
        "core/probers.c", "g_strcmp0(heartbeat->leader, core->node_id) == 0", "true"),
    "a node that flaps gets its checks back at once": (
        "core/probers.c", "lasted >= core->probers.timing.settle", "true"),
    "a check that moves is blind at once": (
        "verdict/verdict.c", "voters.n > 0 ? ballot_majority_at(&votes->ballot) : 0", "0"),
    # alerts: transitions
    "no RECOVERED": (
        "alerts/rules.c", "if (q->incident->is_inherited)", "if (q->incident->phase != INCIDENT_CLOSED)"),
    "RECOVERED only where DOWN was delivered": (
        "model/notice.c", "recipient->state == DELIVERY_OWED || recipient->state == DELIVERY_DELIVERED",
        "recipient->state == DELIVERY_DELIVERED"),
    "RECOVERED only where DOWN is owed": (
        "alerts/rules.c", "down && !notice_may_be_known(down)", "!down || !notice_may_be_known(down)"),
    "a refusal is believed, whatever came before": (
        "delivery/attempt-result.c", "else if (casts_doubt(notice, outcome)) recipient->in_doubt = true;", ""),
    "what a dead master began is forgotten": (
        "delivery/attempt-result.c", "|| outcome->term != notice->term;", ";"),
    "what was broken off cannot have arrived": (
        "delivery/attempt-result.c", "|| outcome->result == ATTEMPT_BROKEN_OFF", ""),
    "no word when a check that is down is removed": (
        "alerts/incidents.c", "if (status && status->state != CHECK_UNKNOWN)",
        "if (op->record && status && status->state != CHECK_UNKNOWN)"),
    "a change of any alert drops what is owed": (
        "alerts/alerts.c", "&& !alert_has_recipient(alert, recipient->address)", ""),
    "a transition nobody asked about": (
        "alerts/incidents.c", "transition->from != (old ? old->state : CHECK_UNKNOWN)", "false",
        "verdict/coordinator.c", "if (coordinator->n_committing == 0) drop_overtaken(coordinator);", ""),
    "RECOVERED dropped after a failover": (
        "alerts/notifier.c", "else if (result.action == RULE_SEND)",
        "else if (result.action == RULE_SEND && (result.event != NOTICE_RECOVERED || incident->transition->term == pass->term))"),
    "RECOVERED to everyone": (
        "alerts/rules.c", "return OUTCOME_NO_END_NEEDED;", "return q->sent ? OUTCOME_NO_END_NEEDED : OUTCOME_ENDED;"),
    "RECOVERED where DOWN was refused for certain": (
        "alerts/rules.c", "down && !notice_may_be_known(down)", "false"),
    "DOWN to the default alerts alone": (
        "alerts/rules.c",
        "!holds_notifies(holds, q->alert, q->check)",
        "!holds_notifies(holds, q->alert, q->check) || !q->alert->is_default"),
    "a DOWN that an edit dropped is forgotten": (
        "alerts/alerts.c", "if (!arrives)", "if (false)"),
    "every edit repeats a pending DOWN": (
        "alerts/alerts.c", "if (!arrives)", "if (true)"),
    "a new notification ignores an edit of its alert": (
        "cluster/plan-records.c", "if (!alert || value_find(value, RECORD_NOTICE, notice->id))", "if (true)"),
    # alerts: rules
    "a window holds nothing back": (
        "alerts/holds.c", "&hold, holds_period(holds, check, grace),", "&hold, NULL,"),
    "a window holds only until its end": (
        "alerts/holds.c", "usec_add(last->end, longer)", "last->end"),
    "the window of a dependency holds nothing back": (
        "alerts/holds.c", "unless_over(holds, period, grace)", "NULL"),
    "a dependency holds nothing back": (
        "alerts/holds.c", "hold.behind = other;", ";"),
    "a dependency holds forever": (
        "alerts/holds.c", "holds->timing->behind", "USEC_PER_DAY"),
    "the end of a hold sets no timer": (
        "alerts/holds.c", "holds->wakeup.at = MIN(holds->wakeup.at, instant);", ";"),
    "no outage rests": (
        "alerts/notifier.c", "may_rest(pass, record) ? holds->wakeup.at : 0", "0"),
    "an outage rests beyond its time": (
        "alerts/notifier.c", "may_rest(pass, record) ? holds->wakeup.at : 0", "may_rest(pass, record) ? USEC_INFINITY : 0"),
    "an outage with a due event rests": (
        "alerts/notifier.c", "!pass->is_due &&", ""),
    "an outage that awaits a round rests": (
        "alerts/notifier.c", "&& !reads_verdict", ""),
    "a deferred event overlooks outages that rest": (
        "alerts/notifier.c", "if (has_deferred(pass))", "if (false)"),
    "a rest sets no timer": (
        "alerts/rests.c", "!holds_wait_until(holds, rests_until(rests, records[i]))", "rests_until(rests, records[i]) == 0"),
    "a rest has no limit": (
        "alerts/rests.c", "usec_add(rests->cleared_at, REST_MAX_USEC)", "USEC_INFINITY"),
    "blind time wakes no outage": (
        "alerts/rests.c", "wake_check(rests, record->id);", ";"),
    "a failed notification wakes no outage": (
        "alerts/rests.c", "wake_check(rests, notice_item_check_id(item));", ";"),
    "a dependency wakes no outage": (
        "alerts/rests.c", "g_hash_table_remove(rests->causes, check_id)", "false"),
    "a new alert wakes no outage": (
        "alerts/rests.c", "value_differs(rests->value, holds->value, KINDS_ABOUT_ALL)", "false"),
    "the start of a period wakes no outage": (
        "alerts/rests.c", "holds->periods->len != rests->n_periods", "false"),
    "a gap wakes no outage": (
        "alerts/rests.c", "!skipped_equal(&holds->skipped, &rests->skipped)", "false"),
    "a dispute of the clocks wakes no outage": (
        "alerts/rests.c", "holds->ahead != rests->ahead", "false"),
    "a clock that goes back wakes no outage": (
        "alerts/rests.c", "holds->now < rests->now", "false"),
    "the end of a delay wakes no rule": (
        "alerts/rules.c", "holds_wake_at(holds, result.wait.due);", ""),
    "the end of an excuse wakes no rule": (
        "alerts/account.c", "!holds_wait_by_all_clocks(holds, (usec_t) excuse.time.end * USEC_PER_SEC)", "false"),
    "a known cause is never examined again": (
        "alerts/causes.c", "MIN(LOOK_AGAIN_USEC, holds->timing->grace)", "0"),
    "CANNOT PROBE does not await a returning voter": (
        "alerts/withhold.c", "if (awaits_returning_voter(withholder, holds, check))", "if (false)"),
    "a repeated vote wakes no rule": (
        "alerts/holds.c", "holds_wake_at(holds, holds->now + VOTES_POLL_USEC);", ";"),
    "a lost verdict wakes no rule": (
        "alerts/notifier.c", "usec_add(unprobed_since, notifier->timing->cannot_probe)", "USEC_INFINITY"),
    "the end of prolonged hours wakes no rule": (
        "alerts/holds.c", "usec_add(present.end, holds->behind)", "present.end"),
    "the round of a DOWN wakes no rule": (
        "alerts/withhold.c", "holds_wake_on_round(holds); return !", "return !"),
    "the round of a RECOVERED wakes no rule": (
        "alerts/withhold.c", "holds_wake_on_round(holds); return false;", "{} return false;"),
    "the round of a dependency wakes no rule": (
        "alerts/holds.c", "holds_wake_on_round(holds);", ""),
    "the round after a window wakes no rule": (
        "alerts/notifier.c", "key); holds_wake_on_round(holds);", "key);"),
    "a new verdict wakes no rule": (
        "alerts/holds.c", "holds->wakeup.on_verdict = true;", ";"),
    "a check that is down keeps its interval": (
        "core/core.c", "probing_follow_states(core, before, now);", ""),
    "probes keep no distance": (
        "core/probing.c", "if (throttle_add(core->throttle, check->id, round, due, now_usec))", "if (false)"),
    "a round does not wait for its probes": (
        "verdict/rounds.c", "verdict->probe_wait +", ""),
    "a round does not wait for a program": (
        "verdict/rounds.c", "return now_usec < latest &&", "return false && now_usec < latest &&"),
    "databases that hang take all places": (
        "schedule/program-queue.c", "queue->n_hanging_places < PROGRAMS_HANGING_MAX", "true"),
    "a check queues one probe after another": (
        "schedule/program-queue.c", "if (older && !ticket->is_for_round)", "if (false)"),
    "the wait for a server is not observed": (
        "verdict/blind.c", "awaits_first_votes(votes) ?", "false ?"),
    "a reminder needs no probe": (
        "alerts/withhold.c", "return confirm_reminder(withholder, holds, candidate);", "break;"),
    "a dependency is not watched": (
        "alerts/notifier.c", "if (result.hold.behind)", "if (false)"),
    "early probes make a check unstable": (
        "verdict/own-probes.c", "is_in_slow_outage(votes) ||", ""),
    "EXPIRING needs no probe": (
        "alerts/withhold.c", "return confirm_expiry(withholder, holds, incident, check);", "break;"),
    "a held DOWN is not confirmed": (
        "alerts/withhold.c", "verdict_confirm(withholder->verdict, check->id, withholder->now);", ";"),
    "an incident never reopens": (
        "alerts/incidents.c", "< timing->calm", "< 0"),
    "a flapping check recovers at once": (
        "alerts/rules.c", "if (incident->reopened && !has_seen_one_outage(check, alert, sent))", "if (false)"),
    "RECOVERED at once during work": (
        "alerts/rules.c", "return holds->timing->grace;", "return 0;"),
    "no reminders": (
        "alerts/rules.c", "next_reminder(q->alert, q->sent)", "USEC_INFINITY"),
    "reminders during a window": (
        "alerts/rules.c", "holds_period(holds, q->check, holds->timing->grace)", "NULL"),
    "an acknowledgement is not sent": (
        "cluster/plan-acknowledge.c", "sent->ack_begun = sent->knows &&", "sent->ack_begun = false &&"),
    "an acknowledgement never ends": (
        "alerts/notifier.c", "incident_end_acknowledgement(draft_edit(pass->draft, record));", ";"),
    "a late failure is certain": (
        "consensus/batch.c", "more = change_find_doubts(value, delta, c->memory.term);", ";"),
    "abstentions are never reported": (
        "verdict/unprobed.c", "unprobed_set(votes, find_start(verdict, votes, now_usec));", ";"),
    "missing votes are never reported": (
        "verdict/unprobed.c", "has_verdict(votes, tally) || !needs_verdict(votes)",
        "has_verdict(votes, tally) || !needs_verdict(votes) || tally->ok + tally->not_ok + tally->abstained < tally->n"),
    "a tie is a verdict": (
        "verdict/unprobed.c", "tally_majority(tally) == state", "tally->ok + tally->not_ok >= majority_of(tally->n)"),
    "a check that is down needs no verdict": (
        "verdict/unprobed.c", "!votes->awaits_beat", "!votes->awaits_beat && check_votes_state(votes) != CHECK_DOWN"),
    "every alert knows the cause": (
        "alerts/causes.c", "n_known == 0 || voters.n - n_known >= n_needed", "false"),
    "no alert knows the cause": (
        "alerts/causes.c", "n_known == 0 || voters.n - n_known >= n_needed", "true"),
    "CANNOT PROBE has no end": (
        "alerts/incidents.c", "holds_is_confirmed(holds, check, 0)", "false"),
    "a held RECOVERED is not confirmed": (
        "alerts/withhold.c", "due->held_until > 0 && check", "false && check"),
    "disabling releases a held RECOVERED": (
        "alerts/incidents.c", "if (!rules_recovery_needs_votes(holds, incident, check))", "if (true)"),
    "an outage behind a queue is dropped": (
        "alerts/notifier.c", "if (!due->sent || !due->sent->queued)", "if (false)"),
    "a reminder has the first reason": (
        "alerts/gather.c", "if (incident->kind != INCIDENT_OUTAGE ||", "if (true ||"),
    "time without a master is time up": (
        "alerts/incidents.c", "incident->resumed = end;", ";"),
    "a new outage sends the waiting RECOVERED": (
        "alerts/incidents.c", "if (awaits_recovered(value, incident))", "if (false)"),
    "only a default alert reports a failing alert": (
        "alerts/notifier.c", "g_ptr_array_add(pass->stand_ins, batch);", ";"),
    "a failing default alert rules out the stand-ins": (
        "alerts/notifier.c", "batch->failure.since == 0", "true"),
    "failing alerts take the places of the stand-ins": (
        "alerts/notifier.c", "(batch->failure.checks_since > 0) == failing", "failing"),
    "alerts report each other": (
        "alerts/alerts.c", "!notice_is_only_about_alerts(notice)", "true"),
    "each late notification is reported": (
        "alerts/incidents.c", "&& !is_late", ""),
    "the next message covers up a refused DOWN": (
        "alerts/alerts.c", "!notice_begins_open_incident(value, notice)", "true"),
    "a failing alert is reported at once": (
        "alerts/incidents.c", "holds->timing->alert_failing", "0"),
    "EXPIRING again and again": (
        "alerts/rules.c",
        "MAX(q->sent->down_at, q->incident->since) >= last_warning(holds, q->check)",
        "holds->now < q->sent->down_at + 20 * USEC_PER_SEC"),
    "events are gathered for every service": (
        "alerts/gather.c", "is_single = alert_is_per_incident(g->alert)", "is_single = false"),
    "a short backlog loses outages": (
        "delivery/backlog.c", ">= NOTICES_OWED_MAX", ">= 4"),
    "no pause within a backlog": (
        "delivery/lane.c", "due = MAX(due, item->lane->next_sent);", ";"),
    "no pause after a restart": (
        "delivery/outbox.c", "outbox->quiet_until = now_usec + outbox->gather;", ""),
    # alerts: deliveries
    "an owed notice leaves before its outcome is known": (
        "delivery/attempt-result.c", "plan_retry(notice, recipient, outcome, pause, realtime_usec);",
        "recipient->state = DELIVERY_DELIVERED;"),
    "a busy relay is a refusal": (
        "delivery/attempt-result.c", "plan_retry(notice, recipient, outcome, pause, realtime_usec);",
        "recipient->state = DELIVERY_REFUSED;"),
    "the master alone tries": (
        "delivery/retry.c", "may_master = master && has(able, master) && !has(tried, master);", "may_master = master && has(able, master);"),
    "given up at once": (
        "delivery/retry.c", "if (!retry_is_late(pauses))", "if (pauses > 2) return true; if (!retry_is_late(pauses))"),
    "an outcome is not committed by who is master no longer": (
        "delivery/outbox.c", "if (outcome == CHANGE_DONE ||", "if (true ||"),
    "a refused outcome is repeated for ever": ("delivery/outbox.c", "outbox->n_refusals++;", ";"),
    "a lapse between two steps is not reported": ("consensus/consensus.c", "view_report_lapse(c);", ""),
    "the coordinator begins to lead only when it is told": (
        "verdict/coordinator.c", "verdict_is_leading(coordinator->verdict) != now->is_master",
        "(verdict_is_leading(coordinator->verdict) && !now->is_master)"),
    "a recipient is tried again before its outcome is committed": (
        "delivery/outbox.c", "item_set_phase(item, ITEM_SETTLING);", "item_set_phase(item, ITEM_WAITING);"),
    "a late delivery does not stop the next attempt": (
        "delivery/outbox.c", "later->outcome.result == ATTEMPT_DELIVERED &&", "false &&"),
    "a late delivery does not cancel a running attempt": (
        "delivery/outbox.c", "        if (item)\n                stop(outbox, item, now_usec);\n", ""),
    "later notices do not wait for earlier ones": (
        "delivery/lane.c", " && item->n_blockers == 0)", ")"),
    "the outbox starts what it likes, master or not": (
        "delivery/outbox.c", "while (outbox->is_master && outbox->running->len", "while (outbox->running->len"),
    "a repeat has other bytes": (
        "core/deliveries.c", "effect->deliver.alert = record_ref(alert);",
        "effect->deliver.alert = record_ref(alert); if (delivery->params->attempt > 1) effect->deliver.message->body = g_strdup(\"x\");"),
    "the first refusal is final": (
        "delivery/attempt-result.c", "if (all_refused(recipient, outcome))", "if (outcome->result == ATTEMPT_REFUSED)"),
    "a refusal is final while a node is not connected": (
        "delivery/attempt-result.c", "return !outcome->has_others || is_late(recipient, outcome);", "return true;"),
    "a refusal is final before credentials are announced": (
        "core/credential-holders.c", "now.boottime < core->announced_by", "false"),
    "what cannot be sent here waits for this node": (
        "core/deliveries.c", "return retry_node(able, core->node_id, tried, is_last) ?:", "return core->node_id ?:"),
    "the lease is not looked at again before a delivery": (
        "core/deliveries.c", "if (is_owed(delivery) && !core_is_master(core, now)) {", "if (false) {"),
    "the lease is not looked at before the last bytes": (
        "core/deliveries.c", "|| (is_owed(delivery) && !core_is_master(core, now))) return false;", ") return false;"),
    "deliveries outlive the lease": (
        "core/deliveries.c", "else cancel_owed(core, effect);", ""),
    "what another node does not answer was not sent": (
        "core/deliveries.c", "delivery->started ? ATTEMPT_UNKNOWN : ATTEMPT_UNREACHED", "ATTEMPT_UNREACHED"),
    "what another node was asked for can be recalled": (
        "core/deliveries.c", "CORE_SEND) { mark_irrevocable(core, now, delivery);", "CORE_SEND) {"),
    "a node forgets what it sent for a master": (
        "core/deliveries.c", "if (end_if_sent(core, now, delivery))", "if (false)"),
    "hands over while a message is on its way": (
        "consensus/membership.c", "c->now < c->handover_at", "false"),
    "a lost sender is waited for": (
        "core/core.c", "deliveries_lose(core, now, node_id);", ""),
    "a node sends for any master": (
        "core/requests.c", "return consensus_check_leader(", "return false ? \"\" : NULL; consensus_check_leader("),
    "a node sends what is not owed any more": (
        "core/requests.c", "if (params->is_test || is_owed(core, params)) {", "if (true) {"),
    "a node sends with the alert as it was": (
        "core/requests.c", "|| alert->revision < params->revision", ""),
    # the core
    "a removed node keeps probing": (
        "core/core.c", "core->removed ? value_new_empty() :", ""),
    "a removed node probes for rounds": (
        "core/probing.c", "core->removed || core->probes->len", "core->probes->len"),
    "probes outlive what they were made for": (
        "core/probing.c", "core_emit(core, CORE_CANCEL)->number = running->number; "
        "wait_probes_end(core, running, /* observation= */ nullptr); g_ptr_array_remove_index(core->probes, i - 1);", ""),
    "answers to its own changes do not reach the verdict": (
        "core/changes.c", "coordinator_answered(core->coordinator, asked->number, answer->outcome, &instant);", ""),
    "a node is down after a second of silence": (
        "core/probing.c", "silent = core->timing.node_silent", "silent = USEC_PER_SEC"),
    "a node that does not count stays up": (
        "core/probing.c", "if (life->problem == PEER_PROBLEM_NONE)", "if (true)"),
    "a loop of reboots stays up": (
        "core/probing.c", "shutdown_is_looping(core, now, node_id)", "false"),
    "a leader whose disk hangs stays": (
        "consensus/lease.c", "storage_hangs(c) &&", "false &&"),
    "a node that has just joined counts as silent": (
        "core/core.c", "if (adds_peer(before, value))", "if (!value_meta(before))"),
    "NO QUORUM at once": (
        "core/quorum.c", "MAX(timing->no_quorum, rest)", "MAX(USEC_PER_SEC, rest)"),
    "each node sends QUORUM": (
        "core/quorum-outbox.c", "if (!takes_turns(core, pending) ||", "if (true ||"),
    "one QUORUM for several incidents of a service": (
        "core/quorum-outbox.c", "(!alert_is_per_incident(alert) ||", "(true ||"),
    "NO QUORUM clears checks that it does not probe": (
        "core/unconfirmed.c", "find_unseen(unconfirmed, core, holds, seen);", ""),
    "a restart forgets NO QUORUM": (
        "core/quorum.c", "if (!kept ||", "if (true ||"),
    "an announced reboot holds nothing back": (
        "core/shutdown.c", "core->timing.reboot", "5 * USEC_PER_SEC"),
    "the master alone calls heartbeat_url": (
        "core/heartbeat-url.c", "while (calls->n_tried < n)", "while (calls->n_tried < 1)"),
    # resolvers
    "every resolver counts as working": (
        "verdict/lookup.c", "if (is_answer(server->replies[LOOKUP_FRESH]))", "if (true)"),
    "a forwarder's own zone proves that it works": (
        "verdict/lookup.c", "if (server->reach == LOOKUP_REACH_INTERNET) return false;", ""),
    "every denial is believed": (
        "verdict/lookup.c", "&& is_credible(server, is_final))", ")"),
    "a resolver without internet never works": (
        "verdict/lookup.c", "if (is_answer(server->replies[question])) return true;", ";"),
    # the cluster's clock
    "each node has its own clock": (
        "core/state.c", "clock_of_cluster(core_clock(core), host.boottime)", "host.realtime"),
    "the earliest clock counts": (
        "consensus/clock.c", "readings->clocks[(readings->n - 1) / 2]", "readings->clocks[0]"),
    "a dispute moves the time": (
        "consensus/clock.c", "if (state == CLOCK_AGREED || last == 0)", "if (true)"),
    "a dispute moves the time before the first commit": (
        "consensus/clock.c", "if (state == CLOCK_AGREED || last == 0)", "if (state == CLOCK_AGREED || !history)"),
    "clocks always agree": (
        "consensus/clock.c", "readings->clocks[first] > CLOCK_AGREE_USEC", "readings->clocks[first] > USEC_PER_DAY"),
    "a late heartbeat sets the time back": (
        "consensus/clock.c", "clock->late_since + LATE_USEC", "clock->late_since"),
    "the asking node dates a change": (
        "consensus/batch.c", "correct_date(c, queued->change);", ""),
    "one of the disputed clocks holds a notification back": (
        "alerts/notifier.c", ".behind = notifier->behind, .ahead = notifier->ahead,", ""),
    "a window is deleted in a dispute": (
        "alerts/notifier.c", "if (pass->notifier->doubts_clock)", "if (false)"),
    "one of the disputed clocks judges a beat": (
        "core/beats.c", "clock->state == CLOCK_DISPUTED &&", "false &&"),
    "a moved schedule counts from the last beat": (
        "core/beats.c", "if (expected >= edited ||", "if (true ||"),
    "a pause of a single host is no gap": (
        "core/gaps.c", "gaps->is_lost || has_overslept(core, now)", "gaps->is_lost"),
    "a stop of all nodes is no gap": (
        "core/gaps.c", "(void) set_gap(core, from,", "if (from > 0) set_gap(core, from,"),
    "an outage has no duration after a correction": (
        "history/recorder.c", "run_ahead(recorder, now);", ""),
    "short terms count as watched": (
        "history/recorder.c", "recorder->watch.unsure_from = recorder->watch.seen;", ""),
    # beats
    "a beat has no grace time": (
        "core/beats.c", "now.realtime > usec_add(expected, allowance_of(watch))", "now.realtime > expected"),
    "a beat is never overdue": (
        "core/beats.c", "now.realtime > usec_add(expected, allowance_of(watch))", "false"),
    "a beat is dropped without a quorum": (
        "core/beats.c", "answer->outcome == CHANGE_NO_QUORUM || answer->outcome == CHANGE_UNKNOWN_OUTCOME ||", ""),
    "an absence excuses no beat": (
        "alerts/missed-beats.c", "return earliest_of(check, beat, expected) <", "return false && 0 <"),
    "every absence excuses a beat": (
        "alerts/missed-beats.c", "beat_is_failed_run(beat) || is_excused(beat)", "beat_is_failed_run(beat)",
        "alerts/missed-beats.c", "!check || is_excused(&beat) ||", "!check || beat.absent_until == absence.to ||"),
    "a corrected beat check stays down": (
        "alerts/incidents.c", "!awaits_first_beat(before, after, check, by->when)", "true"),
    # recurring windows
    "an occurrence that has begun is not planned": (
        "base/recurrence.c", "return recurrence_after(recurrence, by_length);", "return recurrence_after(recurrence, instant);"),
    "a recurring window has no periods": (
        "cluster/window-changes.c", "window->start == 0 && !calendar", "window->start == 0"),
    "a period ends early when the clocks go back": (
        "base/recurrence.c", "MAX(by_length, by_clocks)", "by_length"),
    "a short window lasts an hour more": (
        "base/recurrence.c", "recurrence->length < repeated", "false"),
    "shifts are worked out as windows": (
        "config/warnings-alerts.c", "recurrence_of_hours(", "recurrence_of_window("),
    "a period of an older master stays short": (
        "cluster/periods.c", "|| planned->end < end", ""),
    # the coordinator
    "followers never learn that a vote is stale": (
        "verdict/coordinator.c", "if (now->now_usec >= coordinator->count_at)", "if (false)"),
    "one conflict costs all their decisions": (
        "verdict/coordinator.c", "if (outcome == CHANGE_CONFLICT && coordinator->n_at_once > 1)", "if (false)"),
    "decides without a lease": (
        "verdict/coordinator.c", "&& coordinator->lapsed_at == 0) { flush", ") { flush",
        "core/core.c", "if (!instant.is_master)", "if (false)"),
    "anyone may have us probe": (
        "verdict/coordinator.c", "if (strcmp(from, now->leader) == 0) asked(coordinator, round, now);", "asked(coordinator, round, now);"),
    "another revision is probed all the same": (
        "verdict/coordinator.c", "check && check->revision == round->revision", "check"),
    "who learns late who leads gets no views": (
        "verdict/coordinator.c", "if (observe->greets) follower_get(coordinator, from)->told = 0;", ""),
    "a new leader is not told what we saw": (
        "verdict/coordinator.c", "send_observations(coordinator, own, begins, now);",
        "g_ptr_array_set_size(own, 0); send_observations(coordinator, own, begins, now);"),
    "observations do not travel": (
        "verdict/coordinator.c", "send_observations(coordinator, coordinator->batch, /* greets= */ false, now);", ""),
    "the views of yesterday's master are shown": (
        "verdict/coordinator.c", "verdict_forget_views(coordinator->verdict, now->now_usec);", ""),
    # records
    "a notice is put without its text": (
        "cluster/plan-records.c", "return have_texts(plan);", "return true;"),
    "records are put whatever stood there": (
        "cluster/plan-records.c", "if (!is_expected(value_find(plan->value, (RecordKind) kind, id), op->expect))", "if (false)"),
    # hand edits
    "an edit goes over what the cluster changed meanwhile": (
        "core/edit.c", "step.change->base_version = version;",
        "step.change->base_version = job->answer ? 0 : version;"),
    "a bad edit is proposed": (
        "config/hand-edit.c", "document_validate(", "0 * document_validate("),
    "half a file is an edit": (
        "config/hand-edit.c", "if (!judge->input->in_place || has_end_mark(judge->input->text, judge->input->size))", "if (true)"),
    # history
    "a time without a master is no gap": (
        "history/recorder.c", "if (watch->gap_to > 0) entries_add(entries, &gap);", ""),
    "a gap needs a quarter of a minute": (
        "history/watch.c", "idle + HISTORY_BLIND_MIN_USEC", "idle + 3 * HISTORY_BLIND_MIN_USEC"),
    "a follower's own time counts as watched": (
        "history/recorder.c", "if (consensus_can_propose(now->consensus, now->boottime))",
        "recorder->watch.seen = MAX(recorder->watch.seen, now->realtime); "
        "if (consensus_can_propose(now->consensus, now->boottime))"),
    "a check without votes is not blind": (
        "verdict/blind.c", "if (due <= now)", "if (due <= now) continue; if (false)"),
    "the history follows a clock back": (
        "history/watch.c", "watch->seen = MAX(watch->seen, clock);", "watch->seen = clock;"),
    "a recovery of a check is not recorded": (
        "history/entries.c", "if (state != (old ? old->state : CHECK_UNKNOWN))",
        "if (state != (old ? old->state : CHECK_UNKNOWN) && (!old || old->state != CHECK_DOWN))"),
    "periods are not recorded": (
        "history/entries.c", "add_period(entries, after, event->id, event->new);", ""),
    "the end of a mark is not recorded": (
        "history/entries.c", "has_mark(event->old) || has_mark(event->new)", "has_mark(event->new)"),
    "a snapshot omits the marks": (
        "history/entries.c", "event_of_check(value, check, status);", "event_of_check(value, check, NULL);"),
    "a node's own trouble counts as time unstable": (
        "history/past-marks.c", " && !check->uplink", ""),
    "a page shows a settling check as operational": (
        "page/builder.c", "status->instability != INSTABILITY_NONE", "status->instability == INSTABILITY_FAILING"),
    "one copy of an entry is enough": (
        "history/retention.c", "* 2 > value_n_voters(value)", "> 0"),
    "a failed write of the history counts": (
        "history/copier.c", "if (error < 0) {", "if (false) {"),
    "entries are stored before they are committed": (
        "core/history.c", "copier_take_store(copier, core->value,",
        "copier_take_store(copier, consensus_accepted(core->consensus),"),
    "missing entries are not fetched": (
        "history/copier.c", "if (hole.last > 0) return hole;", ""),
    "no snapshot replaces lost entries": (
        "history/retention.c", "return can_store &&", "return false &&"),
    # schedule
    "nobody probes by itself": (
        "schedule/schedule.c", "slot_after(schedule, entry, earliest);\n        entry->due", 
        "slot_after(schedule, entry, earliest) + USEC_PER_HOUR;\n        entry->due"),
    # outputs
    "a copy that lags is current": (
        "consensus/view.c", "const bool has_all =", "const bool has_all = true ||"),
    "a node without a master is current": (
        "verdict/knowledge.c", "if (currency.since > 0)", "if (true)"),
    "a state from before the start is current": (
        "verdict/knowledge.c", "return known->since < ago(now, current_for) &&",
        "return false && known->since < ago(now, current_for) &&"),
    "a second master confirms a state from before the start": (
        "verdict/unprobed.c", "MIN(votes->first_unprobed ?: since, since)", "since"),
    "a window ends an outage on the page": (
        "page/builder.c", "service->state != SERVICE_PAUSED)", "service->state == SERVICE_DOWN)"),
    "the end of the monitoring is a recovery": (
        "page/builder.c", "&& !incident->has_recovered;", "&& false;"),
    "a missing history has no incidents": (
        "page/builder.c", ".incomplete = true,", ""),
    "a new check changes the headline": (
        "page/view.c", "return service->waiting &&", "return false &&"),
    "the wait for the first result is blind": (
        "history/timeline.c", "covering[AWAITED] > 0", "false"),
    "a note gives an incident a new ID": (
        "page/incidents.c", "thread->id = together->id;", "thread->id = NULL;"),
    "an open note expires": (
        "page/incidents.c", "story->resolved == 0 || is_news", "is_news"),
    "a forgotten note stays red": (
        "page/view.c", "&& !incident_is_monitoring(incident))", ")"),
    "down since the first outage": (
        "page/html.c", "outage->again ?: outage->since", "outage->since"),
    "a tie is current": (
        "verdict/knowledge.c", "view->stale || is_overdue(now->verdict, votes, view)",
        "view->stale || (false && is_overdue(now->verdict, votes, view))"),
    "a badge follows its position": (
        "cluster/change.c", "plan_keep_badges(plan);", ""),
    "a silent master keeps a copy current": (
        "consensus/view.c", "leads ? c->now : c->told_at", "c->now"),
    "a master hides that it cannot commit": (
        "consensus/view.c", "return usec_sub(c->now, consensus_currency(c, c->now).at)", "return 0"),
    "a peer that has just started vouches for its old copy": (
        "consensus/view.c", "return c->role == ROLE_FOLLOWER && *c->leader;", "return false;"),
    "pings that waited during a pause are news": (
        "consensus/view.c", "c->told_at > c->backlog_at &&", ""),
    "a master without its lease confirms a copy": (
        "consensus/view.c", "&& !c->view_lapsed", ""),
    "a heartbeat that waited during a pause is news": (
        "consensus/view.c", "liveness_find(&c->liveness, witness)->said_at", "c->now"),
    "a slow step ends the backlog of a pause": (
        "consensus/view.c", "MIN(gap, part)", "gap"),
    "a peer hides that the master cannot commit": (
        "consensus/view.c", ".stalled = view_is_stalled(c),", ""),
    "only a heartbeat says that the master cannot commit": (
        "consensus/lease.c", "c->leader_stalled = ping->stalled;", ""),
    "a master whose disk hangs is current": (
        "consensus/view.c", "&& stamp_compare(c->shown.at, c->memory.accepted.at) >= 0) currency.at = now;",
        ") currency.at = now;"),
    "a page shows a stale state": (
        "page/builder.c", "if (known->doubt != DOUBT_NONE)", "if (known->state == CHECK_UNKNOWN)"),
    "a page without a master is current": (
        "page/builder.c", ".unknown_since = present->unknown_since,", ""),
    "a page counts unrecorded time as up": (
        "page/builder.c", "is_unobserved ? TIME_BLIND : TIME_ABSENT", "is_unobserved ? TIME_UP : TIME_ABSENT"),
    "the history ends with its record": ("history/present.c", "if (!present->is_current) return present;", "return present;"),
    "a node without a master continues the history": (
        "history/present.c", "history && !has_unrecorded_gap && knowledge_of_cluster(now).doubt == DOUBT_NONE", "history"),
    "the history is continued across an unrecorded gap": ("history/present.c", "!has_unrecorded_gap &&", ""),
    "a stale state is continued": ("history/present.c", "if (stale_since)", "if (false)"),
    "an outage is exact on a node that is not current": ("history/present.c", "= !present->is_current;", "= false;"),
    "an outage is exact after enable": ("alerts/account.c", "from = MIN(from, before->since);", ";"),
    "an outage is exact after a restore": ("cluster/plan-document.c", "if (plan->change->restores)", "if (false)"),
    "the history forgets that an outage was found late": ("history/entries.c", "event.onset = onset_of(incident);", ""),
    "a gap within blind time is deducted twice": ("alerts/account.c", "since = skip_gap(&account, &holds->skipped, since);", ";"),
    "a part of a second makes a lower bound": ("alerts/account.c", "length < USEC_PER_SEC &&", "false &&"),
    "a node's outage begins with its verdict": ("verdict/coordinator.c", "date_from_last_contact(transition, now);", ";"),
    "the master alone dates a node's outage": (
        "verdict/coordinator.c", "silence <= longest", "true"),
    "the next occurrence has the date of its planning": ("page/planned-work.c", "announcement->previous_end);", "0);"),
    "a service that is not observed is down": (
        "page/view.c", "service && view_state(view, service) == SERVICE_UNKNOWN", "false"),
    "a service that is up again was last seen down": ("page/view.c", "&& outage->seen_up == 0;", ";"),
    "every end of an incident is a recovery": (
        "history/check-past.c", "has_recovered = reader->now.state == CHECK_UP;", "has_recovered = true;"),
    "a lower bound is exact": (
        "page/builder.c", "outage->at_least |= segment->kind == TIME_BLIND;", ""),
    "the properties of a check hide a doubt": (
        "verdict/knowledge.c", "view->stale = doubt_is_stale(known.doubt);", "view->stale = false;"),
    "a stale state counts as up": (
        "model/info.c", "check->state == CHECK_UP && check->stale_since == 0", "check->state == CHECK_UP"),
    "a report counts blind time as observed": (
        "history/timeline.c", "TIME_MAINTENANCE, TIME_BLIND };", "TIME_MAINTENANCE };"),
    "a report counts time without a state as up": (
        "history/timeline.c", "TIME_DOWN : TIME_BLIND;", "TIME_DOWN : TIME_UP;"),
    "the total of a report includes the nodes": (
        "ctl/verbs/report.c", "if (row->node) continue;", ""),
    "a report does not mark removed checks": (
        "ctl/verbs/report.c", "row->removed ?", "false ?"),
    "a beat URL is lost with the ID of its check": (
        "cluster/beat-url.c", "if (found ||", "if (true ||"),
    "RECOVERED does not mention an open note": (
        "alerts/open-notes.c", "if (!newest)", "if (true)"),
    # delays, hours and tags
    "DOWN does not wait": (
        "alerts/rules.c", "if (holds->now < details->wait.due) return HOLD_WAITING;", ""),
    "the delay of an alert is ignored": (
        "alerts/holds.c", "alert ? alert->after_usec : 0", "0"),
    "the delay of a check is ignored": (
        "alerts/holds.c", "MAX(check->after_usec,", "MAX(0,"),
    "two delays add up": (
        "alerts/holds.c",
        "MAX(check->after_usec, alert ? alert->after_usec : 0)",
        "check->after_usec + (alert ? alert->after_usec : 0)"),
    "time up counts for a delay": (
        "alerts/account.c",
        "incident->account->number = down->number;",
        "incident->account->number = down->number; incident->account->down = usec_sub(began, incident->since);"),
    "each outage restarts a delay": (
        "alerts/waits.c", "if (was_recovery_told(value, incident))", "if (true)"),
    "a gap in the future ends an incident": (
        "alerts/incidents.c", "&& holds_has_happened(holds, end)", ""),
    "a delay runs on during a hold": (
        "alerts/waits.c", "sent ? sent->time_held : 0", "0"),
    "a paused delay never resumes": (
        "alerts/notifier.c", "is_held == is_paused ||", "is_held == is_paused || is_paused ||"),
    "an unreported dependency pauses a delay": (
        "alerts/holds.c", "hold.pauses_delay |= counts &&", "hold.pauses_delay |="),
    "an unreported dependency holds after its recovery": (
        "alerts/holds.c", "has_grace && status->down_end", "status->down_end"),
    "the delay of a dependency hides its dependents": (
        "alerts/holds.c", "other->after_usec > 0", "false"),
    "an acknowledgement does not stop a ladder": (
        "alerts/waits.c",
        "wait.is_acknowledged = !is_customer",
        "wait.is_acknowledged = false && !is_customer"),
    "an acknowledgement hides the next outage": (
        "alerts/incidents.c", "if (hides_next_outage(value, incident, check))", "if (false)"),
    "every DOWN of an incident waits": (
        "alerts/waits.c", "if (sent && sent->again)", "if (false)"),
    "no round after a delay": (
        "alerts/withhold.c", "waited_until > 0 ||", ""),
    "the levels of a ladder share one round": (
        "alerts/withhold.c", "incident->id, waited_until);", "incident->id, UINT64_C(0));"),
    "RECOVERED waits after outages that were not sent": (
        "alerts/rules.c", "&& !has_seen_one_outage(check, alert, sent)", ""),
    "an alert with a delay gets the first UP": (
        "alerts/incidents.c", "&& alert->after_usec == 0", ""),
    "hours are ignored": (
        "alerts/rules.c", "result.action == RULE_SEND && waits_for_hours(holds, incident, alert)", "false"),
    "the first UP is sent off duty": (
        "alerts/gather.c", "|| holds_is_off_duty(holds, alert)", ""),
    "ACKNOWLEDGED is sent off duty": (
        "alerts/rules.c", "if (!text_is_set(alert->hours)) return true;", "return true;"),
    "ALERT FAILING waits for the hours": (
        "alerts/rules.c", "is_urgent_failure(holds, incident) || !holds_is_off_duty", "!holds_is_off_duty"),
    "EXPIRING goes to all levels": (
        "alerts/rules.c", "precedence_takes_expiring(holds->precedence, check, other, alert)", "false"),
    "the last EXPIRING does not escalate": (
        "alerts/rules.c", "holds_wait_until(holds, usec_add(last, down_delay(check, alert)))", "true"),
    "a dead uplink is the alert's fault": (
        "alerts/incidents.c", "holds->master->lacks_uplink || was_offline", "was_offline"),
    "no new attempt after a dead uplink": (
        "alerts/incidents.c", "holds->master->lacks_uplink || was_offline", "holds->master->lacks_uplink"),
    "a restart ends the test of the uplink": (
        "verdict/lookup.c", "|| server->reach == LOOKUP_REACH_REMEMBERED", ""),
    "a start without an uplink excuses no beat": (
        "core/uplink.c", "uplink->worked_at == 0 &&", "false &&"),
    "NO QUORUM skips an alert with hours": (
        "core/quorum-ladder.c", "return alert->is_default;", "return alert->is_default && !alert->hours;"),
    "one node's NO QUORUM wakes all levels": (
        "core/quorum-ladder.c", "!ladder->is_certain &&", "false &&"),
    "a certain NO QUORUM follows the ladder": (
        "core/quorum-ladder.c", "if (has_lasted ||", "if ("),
    "NO QUORUM waits behind a level that fails": (
        "core/quorum-ladder.c", "&& !is_skipped(other, rung)", ""),
    "a node that was offline wakes all levels": (
        "core/quorum-ladder.c", "earlier->failed > later->failed", "earlier->failed > 0"),
    "hours join the outages of a night": (
        "alerts/incidents.c", "alert_may_miss_end(alert) || alert->disabled", "alert->customer || alert->disabled"),
    "RECOVERED while the next DOWN waits": (
        "alerts/withhold.c", "if (down.action == RULE_HOLD)", "if (false)"),
    "RECOVERED while the next DOWN awaits its round": (
        "alerts/withhold.c", "!is_confirmed(withholder, holds, next, check, sent, down.waited_until)", "false"),
    "RECOVERED for a check that is no longer watched": (
        "alerts/rules.c", "return state == CHECK_UNKNOWN;", "return false;"),
    "RECOVERED although no DOWN follows": (
        "alerts/rules.c", "return !holds_notifies(holds, alert, check) || holds_hours_start(holds, alert, holds->now)"
        " == USEC_INFINITY;", "return false;"),
    "RECOVERED of a past outage without votes": (
        "alerts/rules.c", "return on_duty;", "return 0;"),
    "the wait for the hours is time without a verdict": (
        "alerts/items.c", "&& event != NOTICE_PROBED_AGAIN", ""),
    "an unconfirmed DOWN does not say so": (
        "alerts/gather.c", "item_note_add(item, NOTED_UNCONFIRMED);", ";"),
    "an old error page is quoted as current": (
        "alerts/gather.c", "update_quote(holds, due, item);", ""),
    "the tags of an alert are ignored": (
        "model/document.c", "tags_select(alert->tags, check->tags)", "false"),
    "an alert with tags applies to every check": (
        "model/document.c", "tags_select(alert->tags, check->tags)", "alert->tags"),
    "a tag wins over suppression": (
        "model/document.c", "!alert_is_suppressed(alert, check);",
        "(!alert->is_default || !alert_is_suppressed(alert, check));"),
    "the master overlooks alerts with tags": (
        "model/alert-index.c", "selectors_add(index->by_word, alert->tags, place);", ""),
    # what else a change does
    "a change publishes a check in silence": (
        "cluster/side-effects.c", "compare_shown(c, subject, old, was, page, is);", ""),
    "a label is dropped in silence": (
        "cluster/side-effects.c", "compare_labels(c, subject, old, page);", ""),
    "a window is dropped in silence": (
        "cluster/side-effects.c", "compare_windows(&c);", ""),
    "a beat URL stops working in silence": (
        "cluster/side-effects.c", "compare_beats(&c);", ""),
    "the limit of a page cuts in silence": (
        "cluster/side-effects.c", "if (n_omitted <= n_omitted_before)", "if (true)"),
    "an edit of the file has no side effects": (
        "core/edit.c", "side_effects_warn(job->value, after, job->warnings);", ""),
    "end takes the planned window": (
        "cluster/plan-window.c", "if (!period && !prefer_active(plan, &window))", "if (false)"),
    "an acknowledgement hides an outage": (
        "alerts/waits.c", "(!is_first || is_told(holds->value, incident))", "true"),
    "acknowledged time counts for a delay": (
        "alerts/notifier.c", "|| result->wait.is_acknowledged", ""),
    "later levels do not count anew": (
        "alerts/waits.c", "if (sent->again && !sent->knows &&", "if (false &&"),
    "a failed job waits for the first delay": (
        "alerts/waits.c", "if (job_has_reported_failure(value, check) &&", "if (false &&"),
    "a finding skips the delay": (
        "alerts/waits.c", "|| beat_is_from_server(beat)", ""),
    "one bad look outlasts a minute": (
        "alerts/waits.c", "length = wait_for_finding(wait.delay);", ";"),
    "a further finding skips the delay": (
        "alerts/further.c", "wait_for_finding(down_delay(check, alert))", "0"),
    "an acknowledgement covers later findings": (
        "alerts/waits.c", "incident_acknowledged_until(incident)", "incident->ack_until"),
    "an uncovered finding skips the delay": (
        "alerts/worse.c", "wait_restart_for_finding(holds, incident, uncovered_before", "(void) (uncovered_before"),
    "a finding that returns begins its delays again": (
        "cluster/plan-check.c", "if (last && account &&", "if (false && last && account &&"),
    "a covered finding escalates": (
        "alerts/further.c", "!is_first && worse_is_covered(incident, key)", "false"),
    "an ended acknowledgement still covers": (
        "cluster/plan-acknowledge.c", "!incident_knows_cover(incident)", "false"),
    "a new finding waits for the hour": (
        "alerts/further.c", "finding_time(sent->told_times, key)", "sent->further_at"),
    "the first message about a finding begins the hour": (
        "alerts/further.c", "finding_time(told_before, key) > 0", "true"),
    "a later level's message ends only the hour, not the delay": (
        "alerts/further.c", "next.delay_end = MIN(next.delay_end, latest);", ""),
    "the first level waits again once a later level is told": (
        "alerts/further.c", "sent && sent->told_findings >= since", "false"),
    "each numbered finding is new": (
        "model/finding-memory.c", "n_earlier >= DISTINCT_PER_FAMILY", "n_earlier >= 100"),
    "a finding wakes all levels after a window": (
        "alerts/further.c", "account->planned > 0", "false"),
    "a repeat floods the journal": (
        "alerts/worse.c", "worse->journal->at, WORSE_REPEAT_USEC", "worse->journal->at, 0"),
    "a repeat floods the desktops": (
        "alerts/worse.c", "worse->desktop->at, WORSE_REPEAT_USEC", "worse->desktop->at, 0"),
    "silence waits like a finding": (
        "alerts/waits.c", "&& !server_is_silent(holds->value, check->id)", ""),
    "a dead server is up until its deadline": (
        "alerts/incidents.c", "silence_lead(value, check, down)", "0"),
    "the start of a silence is certain": (
        "alerts/account.c", "transition_is_silence(value, down)", "false"),
    "the grace time counts for the delays": (
        "alerts/incidents.c", "ladder_from, patience)", "ladder_from, 0)"),
    "a planned silence prolongs the delays": (
        "alerts/account.c", "MIN(account.ladder_from, account.down)", "account.ladder_from"),
    "a long gap counts as up": (
        "history/recorder.c", "late_reports_add(&entries, accepted, next);", ""),
    "a silence wakes all levels together": (
        "alerts/waits.c", "usec_add(silence->down, wait.delay)", "wait.delay"),
    "acknowledged findings hide a silence": (
        "alerts/silence.c", "incident->ack_until = 0;", ""),
    "a silence ends an acknowledgement for good": (
        "alerts/silence.c", "incident->ack_until = old->silence->ack_until;", ";"),
    "a finding holds back a dependent": (
        "cluster/silent.c", "return server_is_silent(value, check_id);", ";"),
    "a finding excuses brief failures": (
        "verdict/own-probes.c", "dependency_is_down(", "value_is_down("),
    "a minute is an escalation": (
        "alerts/precedence.c", "alert->after_usec > NO_ESCALATION_USEC", "alert->after_usec > 0"),
    "a pager with a minute gets warnings": (
        "alerts/precedence.c", "!alert_takes_reports(alert)", "false"),
    "a step of the clock is time down": (
        "history/recorder.c", "skipped.total += now->realtime - watched;", ""),
    "a node's own trouble is NO QUORUM": (
        "core/quorum-outbox.c", "count_losses(core) < pending->loss &&", "false &&"),
    "a true NO QUORUM is dropped": (
        "history/recorder.c", "skipped.losses += unled >= now->failover_max;", ""),
    "an outage is a drop": (
        "verdict/recent.c", "if (!was_outage)", "if (true)"),
    "a drop counts in a window": (
        "verdict/own-probes.c", "return is_in_window(value, check, realtime_usec);", "return false;"),
    "one voter sets the mark": (
        "verdict/steadiness.c", "if (n_unstable >= to_fail)", "if (n_unstable > 0)"),
    "the mark ends with the drops": (
        "alerts/instability.c", "case STEADINESS_CALM: return", "case STEADINESS_CALM: (void)"),
    "half of the good probes end the mark": (
        "verdict/recent.c", "== 0 && has_waited(recent, 1, now_usec)", "== 0 && has_waited(recent, 2, now_usec)"),
    "the mark always waits for 120 good probes": (
        "verdict/recent.c", "knows_gap ? STEADY_GAPS", "false ? STEADY_GAPS"),
    "the mark never waits for more than 20 good probes": (
        "verdict/recent.c", "STEADY_GAPS * recent->gap / GAP_UNITS", "0"),
    "a period begins with its mark": (
        "alerts/instability.c", "MIN(since, holds->now)", "holds->now"),
    "a period ends with its mark": (
        "alerts/instability.c", "if (seen >= status->unstable_since) return seen;", "return holds->now;"),
    "a long pause counts as down": (
        "alerts/account.c", "return usec_sub(balance.down, account->evidence->down);", "return 0;"),
    "a lower bound includes a short pause": (
        "alerts/account.c", "is_bound = is_left_down ||", "is_bound ="),
    "the history ignores the last evidence": (
        "history/check-past.c", "&& event->since > 0)", "&& false)"),
    "an open period counts until now": (
        "history/present.c", "if (last_failure)", "if (false)"),
    "each slow vote is a reason": (
        "model/reason.c", "&& reason_measures_time(other)", "&& false"),
    "a node has no stand-in": (
        "alerts/holds.c", "if (!check_needs_stand_in(check, holds->alerts))", "if (true)"),
    "each alert with a check stands in": (
        "alerts/stand-ins.c", "reaches[i].n_checks == most", "reaches[i].n_checks > 0"),
    "an alert without a check stands in": (
        "alerts/stand-ins.c", "size_t most = 1;", "size_t most = 0;"),
    "disabled checks choose the stand-in": (
        "alerts/stand-ins.c", "check->disabled || text_is_set(check->owner)", "text_is_set(check->owner)"),
    "a check that suppresses gets a stand-in": (
        "alerts/stand-ins.c", "(check->suppress_alert_ids && *check->suppress_alert_ids)", "false"),
    "a stand-in gets the address": (
        "alerts/gather.c", "stand_in_hide_address(alert, due->check, item);", ""),
    "the heartbeat continues without alerts": (
        "core/heartbeat-url.c", "if (core_heartbeat_is_stopped(core, now.realtime))", "if (false)"),
    "the heartbeat stops at the first retry": (
        "alerts/alerts.c", "notice->created <= since &&", ""),
    "the heartbeat needs an enabled alert": (
        "alerts/alerts.c", "return n_enabled > 0;", "return true;"),
    "a rejected message stops the heartbeat": (
        "alerts/alerts.c", "recipient->state == DELIVERY_OWED && has_failed(", "has_failed("),
    "a message about an alert stops the heartbeat": (
        "alerts/alerts.c", "return !notice_is_only_about_alerts(notice);", "return true;"),
    "a dependency without a verdict holds nothing": (
        "alerts/holds.c", "hold.is_probing |= awaits_first_verdict(holds, other);", ";"),
    "all rounds are first rounds": (
        "verdict/verdict.c", "votes->n_closed < FIRST_ROUNDS", "true"),
    "a job without a report holds": (
        "alerts/holds.c", "is_job_without_report(holds->value, dependency) ||", ""),
    "a full disk is called a lost node": (
        "consensus/refusal.c", "census.n_live >= needed && census.n_counted < needed", "false"),
    "status ignores CANNOT PROBE": (
        "ctl/check-list.c", "if (check_awaits_cannot_probe(check))", "if (false)"),
    "a lost answer counts as a good round": (
        "verdict/rounds.c", "only_lacks_answers && votes->n_agreed > 1", "false"),
    "an overtaken warning excuses all later ones": (
        "alerts/alerts.c", "!follows_pending_warning(value, notice)", "false"),
    "a check is stale only since its votes are old": (
        "verdict/knowledge.c", "MAX(view->stale_for, view->unprobed_for)",
        "view->stale ? view->stale_for : view->unprobed_for"),
    "an undone change is named": (
        "verdict/verdict.c", "(void) target_change_free(g_ptr_array_steal_index(changes, i));", "continue;"),
    "a marked check goes down after two rounds": (
        "verdict/rounds.c", "? ERRATIC_ROUNDS_UP : ERRATIC_ROUNDS_DOWN", "? ERRATIC_ROUNDS_UP : ROUNDS_NEEDED"),
    "a marked check comes up after two rounds": (
        "verdict/rounds.c", "? ERRATIC_ROUNDS_UP : ERRATIC_ROUNDS_DOWN", "? ROUNDS_NEEDED : ERRATIC_ROUNDS_DOWN"),
    "blips do not prolong the rounds": (
        "verdict/recent.c", "size_of(recent->blips) >= ERRATIC_BLIPS", "false"),
    "no failed round is forgiven": (
        "verdict/rounds.c", "votes->is_erratic && votes->may_slip", "false"),
    "no wait for other checks": (
        "alerts/together.c", "return group->next <= group->until &&", "return false &&"),
    "a lone outage waits": (
        "alerts/together.c", "return group->next <= group->until &&", "return"),
    "RECOVERED does not wait for the checks of its DOWN": (
        "alerts/together.c", "expect(together, sent->down_at, AT_ANY_MOMENT);", ""),
    "the next level overtakes a DOWN that waits": (
        "alerts/together.c", "if (alert_comes_before(check, alert, other))", "if (false)"),
    "planned work is a first outage": (
        "alerts/incidents.c", "!was_planned(value, incident, timing) &&", ""),
    "incidents are numbered by their transitions": (
        "alerts/incidents.c", "transition->when / USEC_PER_MSEC", "transition->number"),
    "a disabled alert loses its RECOVERED at once": (
        "alerts/rules.c", "q->alert->disabled && keeps_end(", "false && keeps_end("),
    "a late DOWN goes to a disabled alert": (
        "alerts/rules.c", "if (alert->disabled || (check &&", "if ((check &&"),
    "a disabled alert keeps a false RECOVERED": (
        "alerts/rules.c", "is_past_outage(incident) && present_state(holds->value, check) == CHECK_DOWN", "false"),
    "a silence is no further failure": (
        "alerts/further.c", "item->event == NOTICE_REMINDER && is_new", "false"),
    "an inherited outage ends while its check is down": (
        "alerts/inherited.c", "status && status->state == CHECK_UP", "status"),
    "UNSTABLE goes to all levels": (
        "alerts/rules.c", "!instability_is_for(holds, q->check, q->alert)", "false"),
    "a check's delay makes all levels the first": (
        "alerts/instability.c",
        "precedence_takes_unstable(holds->precedence, other, alert)",
        "down_delay(check, other) < down_delay(check, alert)"),
    "UNSTABLE has no delay": (
        "alerts/instability.c", "usec_add(status->unstable_since, down_delay(check, alert))", "status->unstable_since"),
    "UNSTABLE during an outage": (
        "alerts/rules.c", "if (instability_yields_to_outage(holds->value, q->check, q->alert))", "if (false)"),
    "STABLE during an outage": (
        "alerts/rules.c", "&& instability_yields_to_outage(holds->value, q->check, q->alert)", "&& false"),
    "UNSTABLE when the drops are over": (
        "alerts/instability.c", "if (age == USEC_INFINITY) return false;", "if (age == USEC_INFINITY) return true;"),
    "each check has its own UNSTABLE": (
        "alerts/withhold.c", "candidate->spacing.unstable_at > 0 ?", "false ?"),
    "each check has its own STABLE": (
        "alerts/withhold.c", "candidate->spacing.stable_at > 0 ?", "false ?"),
    "a mark that returns has a new incident": (
        "alerts/incidents.c", "g_hash_table_lookup(ended, check->id)", "NULL"),
    "the level never rises": (
        "core/level.c", "|| !all_are_upgraded(core)", "|| true"),
    "the level rises beside the last release": (
        "core/level.c", "level >= LEVEL_OWN ? UPGRADE_DONE : UPGRADE_MISSING", "UPGRADE_DONE"),
    "the level rises without a dead member": (
        "core/level.c", "return UPGRADE_UNKNOWN;", "return UPGRADE_DONE;"),
    "the level rises without a joining member": (
        "core/level.c", "if (core_upgrade_of(core, peers[i]->id)",
        "if (value_voter_rank(core->value, peers[i]->id) >= 0 && core_upgrade_of(core, peers[i]->id)"),
    "the level rises just after a join": (
        "core/level.c", "change->base_version = value_meta(core->value)->version;", ""),
    "a rise that fails is not tried again": (
        "core/level.c", "now.boottime + RETRY_USEC", "USEC_INFINITY"),
    "a dead member is missing after the rise": (
        "core/level.c", "value_level(core->value) >= LEVEL_OWN || g_str_equal", "g_str_equal"),
    "a new cluster has the last level": (
        "consensus/consensus.c", "(ClusterLevel){ LEVEL_OWN }", "(ClusterLevel){ LEVEL_MIN }"),
    "a missing record means the last release's level": (
        "cluster/value.c", "stored->level : LEVEL_UNRECORDED", "stored->level : LEVEL_MIN"),
    "a node below the last release is accepted": (
        "cluster/value.c", "MAX(value_level(value), LEVEL_MIN)", "value_level(value)"),
    "a master stays below the last release's level": (
        "core/level.c", "if (value_level(value) >= LEVEL_MIN)", "if (true)"),
    "a change comes before the last release's level": (
        "consensus/batch.c", "value = catch_up(c);", "value = g_queue_is_empty(&c->queue) ? catch_up(c) : NULL;"),
    "stored comparisons are not repaired": (
        "core/level.c", "value_level(value) == LEVEL_UNRECORDED &&", "false &&"),
    "an entry that holds becomes a comparison": (
        "former/comparisons.c", "|| entries_hold(value, check)", ""),
    "the level rises before the last comparison is repaired": (
        "core/level.c", "== CHANGES_BATCHED_MAX) return false;", "== CHANGES_BATCHED_MAX) return true;"),
    "a follower sends the known nodes below their level": (
        "core/beats.c", "if (value_level(core->value) < LEVEL_2_0)", "if (false)"),
    "the master stores a new field before the rise": (
        "cluster/change.c", "!plan_keeps_level(plan) ||", ""),
    "a follower sends a new field before the rise": (
        "core/changes.c", "refusal = level_refusal(core, change);", "refusal = NULL;"),
    "a configuration has a new field before the rise": (
        "core/edit.c", "if (too_new)", "if (false)"),
    "all nodes vote on a private target": (
        "cluster/voters.c", "if (!reach) return named_voters(", "if (true) return named_voters("),
    "a failed probe earns a vote": (
        "cluster/reach.c", "(probe->result == OBSERVATION_OK || place_of_probe", "(true || place_of_probe"),
    "a public address earns no vote": (
        "cluster/reach.c", "|| place_of_probe(place, probe) == PLACE_PUBLIC)", ")"),
    "the address of a proxy is that of the target": (
        "cluster/reach.c", "|| has_go_between(value, check)", ""),
    "named nodes must earn their votes": (
        "cluster/reach.c", "|| (check->nodes && *check->nodes)", ""),
    "an inverted check must earn its votes": (
        "cluster/reach.c", "|| check->invert", ""),
    "votes are earned before the rise": (
        "cluster/reach.c", "return value_level(value) >= LEVEL_2_0;", "return true;"),
    "a dead voter of a private target still counts": (
        "cluster/voters.c", "return present != 0 ? voters_of_mask(present) : voters;", "return voters;"),
    "a private target without live voters has none": (
        "cluster/voters.c", "return present != 0 ? voters_of_mask(present) : voters;", "return voters_of_mask(present);"),
    "no absence is committed for a private target": (
        "cluster/voters.c", "|| has_shared_reach(value)", ""),
    "probes chooses before a node has reached the target": (
        "cluster/voters.c", "|| awaits_reach(value, check)", ""),
    "a majority is enough for a target that no node has reached": (
        "verdict/ballot.c", "tally->down_needs_all ? MAX(tally->n, 1) : majority_of(tally->n)", "majority_of(tally->n)"),
    "a majority is enough after the first pass": (
        "verdict/earned.c", "if (votes->earned.privately != 0) return true;", ""),
    "a majority is enough for a new server": (
        "verdict/earned.c", "|| votes->has_new_server", ""),
    "a public name that vanishes needs every node": (
        "verdict/earned.c", "state == CHECK_UNKNOWN || votes->has_new_server", "true"),
    "a check that is down still needs every node": (
        "verdict/earned.c", "PLACE_PUBLIC || state == CHECK_DOWN", "PLACE_PUBLIC"),
    "earned votes outlast the server": (
        "cluster/plan-check.c", "delta_delete(plan->delta, RECORD_REACH, id);", "(void) 0;"),
    "a node without a vote never tries": (
        "schedule/schedule.c", "is_enabled && tries_for_vote(value, check, node_id)", "false"),
    "tries never become rare": (
        "schedule/schedule.c", "gap = MAX(gap, entry->try_pause);", ""),
    "tries become ever rarer": (
        "schedule/schedule.c", "MIN(MAX(2 * entry->try_pause, gap), entry->try_pause_max)", "MAX(2 * entry->try_pause, gap)"),
    "tries become rare while a check has no voter": (
        "schedule/schedule.c", "voters.n > 0 && !check_is_of_each_host", "!check_is_of_each_host"),
    "the last address says whether a name is private": (
        "cluster/reach.c", "probe->name_scope != NAME_SCOPE_UNKNOWN ?", "false ?"),
    "the scope of a name is never sent": (
        "cluster/reach.c", "if (probe->name_scope == scope_of_address(probe))", "if (true)"),
    "earned votes outlast the resolver": (
        "cluster/reach.c", "has_same_way(before, after) &&", ""),
    "a check that no longer names its nodes is taken for public": (
        "cluster/reach.c", "is_exempt(before) ||", ""),
    "a round from before the rise counts for a private target": (
        "verdict/earned.c", "if (needs_all) /*", "if (false) /*"),
    "healthy hosts outvote a failed one": (
        "cluster/reach.c", "if (own != PLACE_EXEMPT && value_level", "if (false && value_level"),
    "nodes on one host stand for each host": (
        "cluster/reach.c", "&& has_several_hosts(value)", ""),
    "a disk must pass before it counts": (
        "cluster/reach.c", "if (place == PLACE_EVERY_HOST) return probe->result != OBSERVATION_ABSTAINED;", ""),
    "a service of one host counts on all": (
        "cluster/reach.c", "target == OWN_TARGET_PLUGIN || check->invert ?", "true ?"),
    "a new limit forgets the hosts": (
        "cluster/reach.c", "if (own == PLACE_EVERY_HOST)", "if (false)"),
    "probes leaves a host out": (
        "cluster/voters.c", "|| check_is_of_each_host(value, check)", ""),
    "the death of a host repairs it": (
        "cluster/each-host.c", "| failed_hosts(value, reach)", ""),
    "a silent host has passed again": (
        "verdict/ballot.c", "tally->lacks_pass = true;", "(void) 0;"),
    "failed hosts are committed after DOWN": (
        "verdict/coordinator.c", "verdict_follow_transitions(coordinator->verdict,", "(void) (coordinator->verdict,"),
    "a host stays failed after it has passed": (
        "verdict/next-reach.c", "old.failed & ~voters_that_say(ballot, OBSERVATION_OK)", "old.failed"),
    "one pass makes the next failure a further one": (
        "verdict/next-reach.c", "return failed ?: old.failed;", "return failed;"),
    "a further host is no news": (
        "cluster/check-findings.c", "return reach ? reach->failed : nullptr;", "return nullptr;"),
    "a further host waits for its next probe": (
        "verdict/rounds.c", "|| each_host_has_further_suspect(votes, fresh_after)", ""),
    "the hosts of an older outage are further failures": (
        "verdict/next-reach.c", "old.each_host ? date : 0", "date"),
    "a host in maintenance counts": (
        "cluster/each-host.c", "| nodes_to_mask(value, probers->in_maintenance)", ""),
    "a window on all hosts covers no check": (
        "cluster/hosts.c", "if (check_is_of_each_host(value, check))", "if (false)"),
    "failures of two hosts confirm each other": (
        "verdict/rounds.c", "&& !each_host_confirms_failure(votes)", "&& !each_host_confirms_failure(votes) && false"),
    "the first failed host ends a round": (
        "verdict/ballot.c", "return silent > 0;", "return silent > 0 && tally->not_ok == 0;"),
    "healthy hosts doubt the outage of another": (
        "verdict/ballot.c", "if (ballot->each_host && state == CHECK_DOWN)", "if (false)"),
    "one old certificate is outvoted": (
        "verdict/certificates.c", "if (ballot->each_host)", "if (false)"),
    "every node sends the secret": (
        "core/probing.c", "secret_fence_of(core->value, check->object, core->node_id)", "NULL"),
    "the oldest node tries before the taker": (
        "cluster/plan-check.c", "if (!after || !gives_first_turn(plan, after))", "if (true)"),
    "one failure ends the taker's turn": (
        "verdict/earned.c", "return probe->round != 0 ||", "return true ||"),
    "an edit forgets the host that fails": (
        "cluster/reach.c", "own == PLACE_LOOPBACK && has_same_local_service(before, after)", "false"),
    "a window on the failed host holds nothing": (
        "cluster/hosts.c", "reach && reach->failed ?", "false ?"),
    "a public vote keeps the turn for good": (
        "verdict/earned.c", "if (earns && !needs_others)", "if (earns)"),
    "the node that enables a check tries first": (
        "cluster/plan-check.c", "former = former_probers(plan->value, before, after);", "former = 0;"),
    "a timer's delay outlasts new times": (
        "cluster/plan-check.c", "&& before->grace == after->grace", ""),
    "a timer's delay does not count": (
        "core/beats.c", "usec_add(watch->grace, watch->last->start_delay)", "watch->grace"),
    "a run by hand ends a timer's delay": ("cluster/plan-check.c", "if (report->states_start_delay)", "if (true)"),
    "a node without IPv4 blames the target": ("verdict/family.c", "return state == FAMILY_UNREACHABLE;", "return false;"),
    "an unreachable network is always the node's own": ("verdict/family.c", "&& state == FAMILY_UNKNOWN", ""),
    "a disabled check forgets its hosts": ("cluster/plan-check.c", "if (keep_hosts(plan, before, after))", "if (false)"),
    "Alertmanager gets a further failure as an update": ("config/preset.c", "has_key_among_labels(alert) ||", ""),
    "a rejected further failure is lost": (
        "delivery/notices.c", "item_note_has(item, NOTED_FURTHER_FAILURE) &&", "false &&"),
    "a rejected ALERT FAILING is forgotten": (
        "delivery/notices.c", "/* of_alerts= */ true", "false"),
    "no node gets the next turn": (
        "verdict/next-reach.c", "return turns | bit_of(slot);", "return trying;"),
    "a turn waits for the next interval": (
        "core/probing.c", "take_turns(core, before, now.boottime);", ""),
    "a dead node keeps its turn": (
        "verdict/next-reach.c", "&& !value_is_down(verdict->value, value_voter(verdict->value, i))", ""),
    "a public vote is trusted at a private address": (
        "cluster/secret-tries.c", "& ~nodes_to_mask(value, reach->by_public)", ""),
    "a public vote outlasts the move of the name": (
        "verdict/earned.c", "if (votes->place_of_target == PLACE_BY_ADDRESS)", "if (false)"),
    "a committed public vote never ends": (
        "verdict/next-reach.c", "& ~(by_public & votes->strayed)", ""),
    "nodes that have lost the name keep their votes": (
        "verdict/earned.c", "earned->nodes = earned->privately;", "(void) 0;"),
    "the name of a status page may move": (
        "verdict/earned.c", "|| is_on_a_page(verdict->value, votes->check)", ""),
    "one strayed node makes DOWN need all": (
        "verdict/earned.c", "voters_of_mask(votes->earned.nodes).n < majority_of(votes->ballot.n)", "true"),
    "a contradicted voter decides alone": (
        "cluster/voters.c", "!= 0 ? reached : present", "!= 0 ? present : present"),
    "a voter stays contradicted after its pass": (
        "verdict/next-reach.c", "(old.contradicted & ~passing)", "old.contradicted"),
    "an overdue beat tests no uplink": (
        "core/uplink.c", "return need == UPLINK_NEEDED_NOW ||", "return"),
    "no test finds that the uplink is back": (
        "core/uplink.c", "if (!is_dead && was_witness)", "if (false)"),
    "no try after a recovery": (
        "core/probing.c", "if (has_recovered && check", "if (false && check"),
    "the timeout of an outsider words the DOWN": (
        "verdict/ballot.c", "|| reason_says_more(answer->reason, best->reason)", ""),
    "one of two dead voters leaves a check unmonitored": (
        "alerts/unmonitored.c", "&& (eligible.mask & ~away & ~nodes_to_mask(value, reach->contradicted)) == 0", ""),
    "one part of a combined tag is enough": (
        "model/tags.c", "if (!has_part(tags, part, length)) return false;",
        "if (has_part(tags, part, length)) return true;",
        "model/tags.c", "return true; part +=", "return false; part +="),
    "the index of windows decides": (
        "alerts/holds.c", "if (period_covers(period, check->id, check->tags))", ""),
    "an index knows only whole entries": (
        "model/tags.c", "if (tag_is_combined(*entries))", "if (false)"),
    "a token selects by any entry": (
        "cluster/plan-token.c", "!api_token_covers(plan->token, *entries) ||", ""),
    "a token's narrower entry is another's tag": (
        "cluster/plan-token.c", "|| is_foreign_tag(plan, *entries)", ""),
    "a token gives one part of its entry": (
        "cluster/plan-token.c", "api_token_check_tags(plan->token, check)", "api_token_check_tags(plan->token, NULL)"),
    "a rejected DOWN is not retried": (
        "alerts/notifier.c", "rejected_retry(pass->holds, pass->term, pass->delta);", ";"),
    "a rejected DOWN is retried without a pause": (
        "alerts/rejected.c", "recipient->at, holds->timing->rejected)", "recipient->at, USEC_PER_SEC)"),
    "a rejected DOWN goes to all recipients again": (
        "alerts/rejected.c", "if (!is_due(retries, recipient)) continue;", ""),
    "a rejected DOWN is retried with events that are over": (
        "alerts/rejected.c", "if (n_downs == notice->items->len)", "if (true)"),
    "a DOWN that arrives in a new notification gets no end": (
        "alerts/rejected.c", "replace_id(&sent->notice_id, old, new);", ""),
    "the retry of a rejected DOWN holds back later messages": (
        "delivery/attempt-result.c", "if (recipient->was_rejected)", "if (false)"),
    "a DOWN is retried after the exit status 65": (
        "alerts/rejected.c", "alert_kind(alert) != ALERT_COMMAND &&", ""),
    "a DOWN is retried after three redirects": (
        "delivery/attempt-result.c", "&& !is_redirected_too_often(recipient)", ""),
    "the heartbeat hides a rejected DOWN": (
        "core/heartbeat-url.c", "outage_is_untold(core->value) ||", ""),
    "the heartbeat stops although another alert has ALERT FAILING": (
        "alerts/untold.c", "|| another_has_got(value, failure, alert)", ""),
    "the heartbeat stops although another alert has the DOWN": (
        "alerts/untold.c",
        "!another_has_got(value, value_object(value, RECORD_INCIDENT, item->incident), alert)", "true"),
    "an alert with tags learns the name of another": (
        "alerts/gather.c", "anonymous_apply(holds->value, alert, item);", ""),
    "an alert with tags takes the warnings of a default alert": (
        "alerts/precedence.c", "return !alert_is_for_tags(one) || !other->is_default;", "return true;"),
    "a later alert keeps the date of a replaced certificate": (
        "alerts/rules.c", "!needs_correction &&", ""),
    "an acknowledgement covers a family of findings": (
        "model/finding-memory.c", "if (mark == FINDING_COVERED)", "if (false)"),
    "a message has two ends of one check": (
        "wording/texts.c", "notice.items = items;", ""),
    "an ended session is used": (
        "verdict/session-probe.c", "return now_usec >= login_due(probe, now_usec) ?",
        "return probe->session->login.made == 0 ?"),
    "a wait takes the present session": (
        "verdict/session-probe.c", "if (is_outdated(probe->check, session))", "if (false)"),
    "a wait shares an earlier login": (
        "verdict/session-probe.c", "if (is_outdated(probe->check, &probe->sent) &&", "if (false &&"),
    "all voters log in at once": ("verdict/session-probe.c", "return rank % TURNS *", "return 0 *"),
    "a working session is not repeated": ("verdict/session-probe.c", "may_retry && probe->was_passing &&", "false &&"),
    "a repeat that passes hides the failure": (
        "verdict/session-probe.c", "if (probe->is_repeating && !probe->is_inverted)", "if (false)"),
    "a failure causes no login": (
        "verdict/session-probe.c", "if (may_retry && now_usec >= cure_due(probe, now_usec))", "if (false)"),
    "a token that ends on its way convicts the target": (
        "verdict/session-probe.c", "if (may_retry && now_usec >= session_end(probe->session, now_usec))", "if (false)"),
    "a replaced session convicts the target": (
        "verdict/session-probe.c", "probe->sent.version != probe->session->version)", "false)"),
    "a slow probe forgets its login": (
        "verdict/session-probe.c", "probe->check->postponed = probe->sent.login.made;", ""),
    "a refused login is down": ("verdict/session-probe.c", "if (sent->login.is_refused &&", "if (false &&"),
    "an unproven session that is turned away is down": (
        "verdict/session-probe.c", "if (!sent->is_proven)", "if (false)"),
    "a page that looks like a wrong password abstains": (
        "verdict/session-probe.c", "if (!probe->had_verdict || probe->is_inverted)", "if (true)"),
    "a wrong page of a new check is down": ("verdict/session-probe.c", "!probe->had_verdict ||", ""),
    "a wrong password passes an inverted check": (
        "verdict/session-probe.c", "if (!probe->had_verdict || probe->is_inverted)", "if (!probe->had_verdict)"),
    "an empty session passes": ("verdict/session-probe.c", "&& probe->sent.login.kind != SESSION_EMPTY)", ")"),
    "no request is compared with a stranger's": (
        "verdict/session-probe.c", "probe->is_comparing = needs_comparison(probe, answer, now_usec);", ""),
    "a known session leaves the spare login used": (
        "verdict/session-probe.c", "= true; probe->session->spare_from = 0;", "= true;"),
    "an outage page refuses the password": ("verdict/session-probe.c", "is_refused && !probe->is_echo", "is_refused"),
    "an outage page keeps the spare login": (
        "verdict/session-probe.c", "session->has_met_outage_page && is_page_gone", "false"),
    "each outage page gives the spare login back": (
        "verdict/session-probe.c", "= !is_turned_away && status == session->login.status;", "= true;"),
    "a refused password hides a broken page": ("verdict/session-probe.c", "|= is_turned_away;", "|= false;"),
    "a lone voter shares its account": ("verdict/session-probe.c", "&& !probe->is_lone_voter", ""),
    "a vain token holds back that for another fault": ("verdict/session-probe.c", "&& !is_new_fault", ""),
    "the usual redirect leads to the login": ("verdict/session-answer.c", "&& !response->is_usual_place", ""),
    "one refused token is down": (
        "verdict/session-probe.c", "if (first == 0 || sent->login.made < first + time_to_become_valid(&sent->login))",
        "if (false)"),
    "no account seems shared": (
        "verdict/session-probe.c", "probe->was_turned_away && !probe->is_lone_voter", "false"),
    "the cookies of a refusal are kept": (
        "verdict/session-probe.c", "answer != SESSION_TURNED_AWAY && probe->sent.version ==", "probe->sent.version =="),
    "renewed cookies are dropped": ("verdict/session-probe.c", "if (response->renews_cookies)", "if (false)"),
    "each wrong answer costs a billed token": ("verdict/session-probe.c", "is_vain ? session->vain_until : 0", "0"),
    "a new redirect causes no login": (
        "verdict/session-probe.c", "if (check->place == 0 || check->place == check->usual_place)", "if (true)"),
    "a failed login hides a wrong answer": (
        "verdict/session-probe.c", "return has_met_wrong_answer &&", "return false &&"),
    "an unproven login has no pause": (
        "verdict/session.c", "was_ended ? SESSION_PAUSE_MIN_USEC : SESSION_UNPROVEN_PAUSE_USEC",
        "SESSION_PAUSE_MIN_USEC"),
    "a shared account has the long pause": (
        "verdict/session.c", "was_ended ? SESSION_PAUSE_MIN_USEC : SESSION_UNPROVEN_PAUSE_USEC",
        "SESSION_UNPROVEN_PAUSE_USEC"),
    "a changed answer gets no spare login": (
        "verdict/session.c", "need.is_asked || need.has_changed ||", "need.is_asked ||"),
    "a user gets no spare login": ("verdict/session.c", "deserves_spare = need.is_asked ||", "deserves_spare ="),
    "an untried session gets no spare login": ("verdict/session.c", "|| may_be_lost;", ";"),
    "the spare login is never used up": (
        "verdict/session.c", "session->spare_from = login->made + SESSION_UNPROVEN_PAUSE_USEC;", ";"),
    "a pass does not restore the spare login": (
        "verdict/session.c", "is_refused = false; session->spare_from = 0;", "is_refused = false;"),
    "the pause of a proven login does not double": (
        "verdict/session.c", "CLAMP(lasted, SESSION_PAUSE_MIN_USEC, SESSION_PAUSE_MAX_USEC)", "SESSION_PAUSE_MIN_USEC"),
    "a token is not proven": ("verdict/session.c", "if (login->kind == SESSION_TOKEN)", "if (false)"),
    "a 403 does not turn away": ("verdict/session-answer.c", "(status == 401 || status == 403)", "status == 401"),
    "a password field does not turn away": ("verdict/session-answer.c", "response->has_password_field &&", "false &&"),
    "a redirect to the login does not turn away": (
        "verdict/session-answer.c", "if (response->was_sent_to_login &&", "if (false &&"),
    "a 503 is worth a login": ("verdict/session-answer.c", "|| status > 500", ""),
    "one failed login counts for each probe": ("verdict/failed-login.c", "&& failure->request != facts->counted", ""),
    "a missing login of a new check is down": (
        "verdict/failed-login.c", "(facts->had_verdict || !failure->is_missing)", "true"),
}

# The seeds up to SEEDS_MAX play no shared incidents, so these mutants get PAGER_SEEDS.
OF_SHARED_INCIDENTS = {
    "the first check that recovers resolves a shared incident": (
        "alerts/shared-requests.c", "if (!g_hash_table_contains(members, request->key))", "if (true)"),
    "a shared incident is resolved only by a recovery": (
        "alerts/shared-requests.c", "if (!g_hash_table_contains(members, request->key))",
        "if (!g_hash_table_contains(members, request->key) && request->first.event != NOTICE_MOVED)"),
    "an end keeps the place of its first event": (
        "alerts/shared-requests.c", "take_end(requests, request));", "TAKE_PTR(request->notice));"),
    "the requests about a key have no order": (
        "delivery/lane.c", "if (key)", "if (false)"),
    "a backlog drops the events of a shared incident": (
        "delivery/backlog.c", "list[i].item->shared ||", ""),
    "failing alerts share an incident": (
        "alerts/shared-openings.c", "due->event == NOTICE_ALERT_FAILING ||", ""),
    "a full group waits for a shared incident": (
        "alerts/shared-openings.c", "group->n >= NOTICE_ITEMS_MAX ||", ""),
    "an ended acknowledgement is sent for a shared incident": (
        "alerts/shared.c", "|| incident->ack_until == 0", ""),
    "a move awaits a disabled alert": (
        "alerts/shared.c", "if (alert && !alert->disabled)", "if (alert)"),
    "a refused shared DOWN needs no end": (
        "alerts/rules.c", "&& !q->sent->shared", ""),
    "a check that a disabled alert forgets keeps its key": (
        "alerts/notifier.c", "shared_leave(entry);", ""),
    "a dropped shared DOWN keeps its key": (
        "alerts/shared-openings.c", "(sent->shared && sent->repeat && !sent->moved_from)", "false"),
    "checks that stay down do not move": (
        "alerts/shared.c", "edit_entry(draft, record, sent)->moves = true;", ";"),
    "checks move as soon as one has left": (
        "alerts/shared.c", "&& !holds_wait_out(holds, members->left, settling)", ""),
    "a move is due in the pass that marks it": (
        "alerts/notifier.c", "collect_incidents(pass); shared_follow(pass->holds, members, pass->draft);",
        "shared_follow(pass->holds, members, pass->draft); collect_incidents(pass);"),
    "an acknowledged check moves": (
        "alerts/shared.c", "!sent->moved_from && is_unacknowledged(incident)", "!sent->moved_from"),
    "no round confirms a move": (
        "alerts/withhold.c", "|| sent->moves", ""),
    "checks that move do not wait for each other": (
        "alerts/shared-openings.c", "(has_just_rung || is_incomplete)", "has_just_rung"),
    "a move that is held back stops the reminders": (
        "alerts/rules.c", "|| moves_now(holds, q)", "|| shared_must_move(q->incident, q->sent)"),
    "a check that is moving does not keep its old incident open": (
        "alerts/shared.c", "get_members(table, sent->moved_from)->n_moving++;", ";"),
    "MOVED does not wait for the new incident": (
        "alerts/shared.c", "&& has_arrived(value_object(value, RECORD_NOTICE, sent->moved_by))", ""),
    "a refused incident counts as open": (
        "alerts/shared.c", "recipient->state != DELIVERY_DELIVERED", "recipient->state == DELIVERY_OWED"),
    "an incident is deleted before its MOVED": (
        "alerts/rules.c", "|| shared_awaits_moved(holds->value, incident)", ""),
    "one check acknowledges a shared incident": (
        "alerts/shared.c", "of_key->n_unacknowledged > 0 ||", ""),
    "separate has no effect": (
        "config/preset.c", "!alert->separate &&", ""),
    "the third check waits to share an incident": (
        "alerts/shared-openings.c", "#define SINGLES_MAX 3", "#define SINGLES_MAX 1"),
    "the fourth check does not wait": (
        "alerts/shared-openings.c", "group->n_recent >= SINGLES_MAX &&", "false &&"),
    "late DOWNs extend the wait for a shared incident": (
        "alerts/shared-openings.c", "|| !holds_wait_until(holds, group->since + patience(holds))", ""),
    "the next level overtakes a shared incident": (
        "alerts/shared-openings.c", "holds_wait_until(holds, usec_sub(group->next_level, LEAD_USEC))", "true"),
    "a close level ends the wait for a shared incident at once": (
        "alerts/shared-openings.c", "holds_wait_until(holds, group->since + holds->timing->gather) ||", ""),
    "a failed job is lost in the wait for a shared incident": (
        "alerts/notifier.c", "g_array_append_vals(batch->due, batch->paused->data, batch->paused->len);", ""),
    "a shared incident names only its first checks": (
        "wording/texts.c", "return is_shared(items);", "return false;"),
    "one key has more names than its text can hold": (
        "alerts/shared-requests.c", "|| found->n_bytes + n_bytes > SHARED_NAMES_MAX_BYTES", ""),
    "a shared incident has the tags of its first check": (
        "wording/texts.c", "g_auto(GStrv) tags = items_join_tags(items); message_context_set_tags(context, tags);", ";"),
    "a shared incident has the tags of twenty checks": (
        "alerts/gather.c", "(n < GATHERED_LINES || item->shared)", "n < GATHERED_LINES"),
    "the frequent tags of a shared incident do not come first": (
        "wording/tags-label.c", "g_ptr_array_sort_with_data(tags, compare_frequencies, counts);", ""),
    "a restore loses the label with the tags": (
        "alerts/inherited.c", "sent->opening->tags = TAKE_PTR(known->tags);", ""),
    "a restore loses the key of a shared incident": (
        "cluster/plan-history.c", ".shared = known.shared,", ""),
    "checks with different tags share an incident": (
        "alerts/shared-requests.c", "request->first.group == due->group &&", ""),
    "each set of tags gets an incident": (
        "alerts/tag-groups.c", "is_crowded = sets->len > TAG_GROUPS_MAX;", "is_crowded = false;"),
    "one tag leads all incidents that it can": (
        "alerts/tag-groups.c", "tags->pdata[turn % tags->len]", "tags->pdata[turn / TAG_GROUPS_MAX % tags->len]"),
    "the tags of hosts lead before those of teams": (
        "alerts/tag-groups.c", "if (a->sets->len != b->sets->len)", "if (false)"),
    "checks without tags end in the last incident": (
        "alerts/tag-groups.c", "return is_no_tag(a) ? -1 : 1;", "return is_no_tag(a) ? 1 : -1;"),
    "no tag leads the last incident": (
        "alerts/tag-groups.c", "TAG_GROUPS_MAX, last_lead)", "TAG_GROUPS_MAX, nullptr)"),
    "a request about a shared incident has the present tags": (
        "alerts/shared-requests.c", "added->notice->tags = g_strdup(tags);", ""),
    "a request about an incident of one check has the present tags": (
        "alerts/gather.c", "g->notice->tags = TAKE_PTR(tags);", ""),
    "MOVED has the tags of the new incident": (
        "alerts/shared-requests.c", "sent->moved_from, sent->moved_tags)", "sent->moved_from, sent->tags)"),
    "a restore loses the tags of an opening": (
        "alerts/inherited.c", "sent->tags = TAKE_PTR(known->tags);", ";"),
    "a further failure is only an update": (
        "alerts/notifier.c", "result->message == RULE_UPDATE &&", "false &&"),
    "a further failure calls through a webhook": (
        "alerts/further.c", "&& alert_is_on_call(alert)", "&& alert_is_per_incident(alert)"),
    "an acknowledged finding calls when it returns": (
        "alerts/further.c", "if (!worse_is_covered(incident, key_of(incident, finding))) return true;", "return true;"),
    "a reminder uses up a further failure": (
        "alerts/gather.c", "if (is_update && further_failure_calls(", "if (false && further_failure_calls("),
    "two alerts wait for each other's MOVED": (
        "alerts/shared.c", "&& !g_str_equal(sent->moved_from, incident->id)", ""),
    "a relapse takes the key that MOVED will end": (
        "alerts/shared-requests.c", "g_strcmp0(due->sent->moved_from, due->record->id) == 0", "false"),
    "Alertmanager is not refreshed": (
        "alerts/notifier.c", "if (batch->needs_refresh &&", "if (false &&"),
}
MUTANTS.update(OF_SHARED_INCIDENTS)

# Likewise, these get CALLER_SEEDS.
OF_CALLERS = {
    "a call is answered from a copy that lags": (
        "core/refresh.c", "return number <= core->refresh.proven;", "return true;"),
    "an earlier proof serves a later call": (
        "core/refresh.c", "core->refresh.proven = number;", "core->refresh.proven = core->refresh.wanted;"),
    "one good probe passes a wait": (
        "verdict/check-wait.c", "run->n_passed >= run_needs(run) &&", "run->n_passed > 0 &&"),
    "one voter passes a wait": (
        "verdict/check-wait.c", "MAX(n_voters, 1) : majority_of(n_voters);", "MAX(n_voters, 1) : 1;"),
    "a wait counts a failed probe as good": (
        "verdict/check-wait.c", "if (vote->kind == WAIT_VOTE_PASSED) {", "if (true) {"),
    "a late change is made": (
        "consensus/batch.c", "if (c->now >= queued->deadline)", "if (false)",
        "consensus/forwarding.c", "|| c->now >= deadline_of(c, forward))", ")"),
}
MUTANTS.update(OF_CALLERS)

# The seeds play the line only in one scene, so most of these are noticed by a simulated office.
OF_LINES = {
    "a failure behind a line needs no test": (
        "core/path-tests.c", "!path || !result_needs_path_test(check, observation)", "true"),
    "one good test is enough on a lossy line": (
        "verdict/line.c", "FAILURES_MAX = 20", "FAILURES_MAX = 1"),
    "a slow test is no trouble": (
        "verdict/line.c", "fails ? !line->is_failing : is_slow", "fails && !line->is_failing"),
    "each failed probe of a dead line is a trouble": (
        "verdict/line.c", "fails ? !line->is_failing : is_slow", "fails || is_slow"),
    "a refusal may be a loss": (
        "verdict/line.c", "return !is_answer ||", "return true ||"),
    "a test serves a later failure": (
        "core/path-tests.c", "test->result == OBSERVATION_OK && !held->is_served", "false"),
    "tests of a path have no distance": (
        "core/path-tests.c", "now.boottime + PATH_TEST_SPACING_USEC", "now.boottime"),
    "an old failure overtakes a pass": (
        "core/path-tests.c", "release_overtaken(core, now, watch, check->id);", ""),
    "a round does not wait for the test": (
        "verdict/rounds.c", "+ for_test,", ","),
    "a failed test leaves the path to its interval": (
        "core/path-tests.c", "schedule_hasten(core->schedule, watch->path->id, now.boottime);", ";"),
    "a dead line leaves its checks to their intervals": (
        "core/probing.c", "probe_behind_path(core, before, id, now.boottime);", ""),
    "a disabled path is tested": (
        "cluster/paths.c", "path && !path->disabled ?", "path ?"),
    "a path stands for each host": (
        "cluster/reach.c", "&& !check_is_path(value, check)", ""),
    "a dead line explains no missing verdict": (
        "alerts/causes.c", "if (!path) return false;", "return false;"),
    "every alert knows of a dead line": (
        "alerts/causes.c", "!knows_outage(holds, alert, path->id, true) &&", "false &&"),
    "the DOWN of a line names no checks": (
        "alerts/unmonitored.c", "add_checks_behind(value, cause->id, alert, names);", ";"),
    "a job is up behind a dead line": (
        "core/beats.c", "if (is_cut_off(core->value, dead_path, beat))", "if (false)"),
    "a dead line excuses no beat": (
        "alerts/missed-beats.c", "if (check_dead_path(value, check)) return RECEIVERS_NONE;", ""),
    "a line that dies at the deadline excuses no beat": (
        "alerts/missed-beats.c", "holds->now > deadline_of(check, beat, expected) && check_dead_path(holds->value, check)",
        "false"),
    "a reported failure needs the line": (
        "verdict/line.c", "&& reason_is_missing_beat(result->reason)", ""),
    "a dead line closes a port": (
        "verdict/line.c", "(check->invert ? OBSERVATION_OK : OBSERVATION_FAILED)", "OBSERVATION_FAILED"),
    "a node without the line tests it for a job": (
        "core/path-tests.c", "|| votes_on_check(core->value, path, core->node_id)", "|| true"),
    "a public name behind a line is public": (
        "cluster/reach.c", "if (check_has_path(check)) return PLACE_PRIVATE;", ""),
}
MUTANTS.update(OF_LINES)

# Likewise, these get CUSTOMER_SEEDS.
OF_CUSTOMERS = {
    "a customer gets warnings": (
        "alerts/rules.c", "if (q->alert->customer && !concerns_customers(q->incident->kind))", "if (false)"),
    "a customer's dead mailbox wakes all levels": (
        "alerts/rules.c", "&& !(failing && failing->customer)", ""),
    "a customer gets the recovery of another's target": ("alerts/rules.c", "|| has_left_customer(q)", ""),
    "a customer reads the new name of a former check": (
        "alerts/gather.c", "customer_view_hide_former_check(alert, due->check, item);", ""),
    "a customer gets the outages of nodes": (
        "model/document.c", "alert->customer && check->type == CHECK_NODE", "false"),
    "a customer gets UP": (
        "alerts/incidents.c", "alert->after_usec == 0 && !alert->customer", "alert->after_usec == 0",
        "alerts/gather.c", "|| alert->customer)", ")"),
    "a customer gets ACKNOWLEDGED": (
        "alerts/rules.c", "alert->disabled || alert->customer)", "alert->disabled)",
        "cluster/plan-acknowledge.c", "&& !entry_is_of_customer(plan->value, sent)", ""),
    "a customer gets NO QUORUM": (
        "core/quorum-ladder.c", "&& !alert->customer", "", "core/quorum.c", "if (alert->customer)", "if (false)"),
    "a customer stands in for a node": ("alerts/stand-ins.c", "if (alert->customer)", "if (false)"),
    "customers crowd out the stand-ins": ("alerts/notifier.c", "&& !batch->alert->customer", ""),
    "an acknowledgement hides an outage from a customer": (
        "alerts/waits.c", "wait.is_acknowledged = !is_customer(alert) &&", "wait.is_acknowledged ="),
    "the end of an acknowledgement reminds a customer": (
        "alerts/rules.c", "q->sent->ack_ended && !q->alert->customer", "q->sent->ack_ended"),
    "an acknowledgement delays a customer's RECOVERED": ("alerts/rules.c", "&& !(alert && alert->customer)", ""),
    "a failed job skips a customer's delay": (
        "alerts/waits.c", "job_has_reported_failure(value, check) && !is_customer(alert)",
        "job_has_reported_failure(value, check)"),
    "CANNOT PROBE skips a customer's delay": ("alerts/waits.c", "if (alert->customer) return", "if (false) return"),
    "a customer's delay restarts with the ladder": (
        "alerts/waits.c", "if (is_customer(alert) && (incident->reopened", "if (false && (incident->reopened"),
    "a customer's delay counts before a server's deadline": (
        "alerts/waits.c", "(incident->reopened || !server_is_silent(value, check->id))", "true"),
    "a customer is a level": (
        "alerts/holds.c", "return !one->customer && !other->customer &&", "return"),
    "a customer is on the ladder": (
        "alerts/holds.c", "alert->customer ? holds->customers_of_listed : holds->alerts_of_listed",
        "holds->alerts_of_listed"),
    "a customer counts as told": ("alerts/waits.c", "alert->disabled || alert->customer)", "alert->disabled)"),
    "a customer's RECOVERED restarts the delays": (
        "alerts/waits.c", "incident->transition->when && !entry_is_of_customer(value, sent)",
        "incident->transition->when"),
    "a removed customer's RECOVERED restarts the delays": (
        "alerts/alerts.c", "forget_removed_customers(before, after, draft);", ""),
    "a customer's RECOVERED makes a new outage": (
        "alerts/incidents.c", "sent->again && !entry_is_of_customer(value, sent)", "sent->again"),
    "an incident waits for a customer's RECOVERED": (
        "alerts/incidents.c", "alert_may_miss_end(alert)", "text_is_set(alert->hours)"),
    "a customer's DOWN of a dependency holds the provider back": (
        "alerts/holds.c", "&& share_knowledge(alert, reader)", ""),
    "a customer takes a pipeline's default alerts": ("cluster/token-reach.c", "&& !alert->customer", ""),
    "a customer keeps the heartbeat alive": (
        "alerts/alerts.c", "alert->disabled || alert->customer", "alert->disabled"),
    "a customer's DOWN keeps the heartbeat alive": ("alerts/untold.c", "&& !entry_is_of_customer(value, sent)", ""),
    "a failing customer stops the heartbeat": ("alerts/untold.c", "|| alert->customer", ""),
    "a customer reads the description and the tags": (
        "wording/customer-view.c", "hide_settings(item->transition->check);", ""),
    "a customer gets the link": ("wording/customer-view.c", "g_clear_pointer(&notice->private_url, g_free);", ""),
    "a customer reads the acknowledgement": ("wording/customer-view.c", "hide_acknowledgement(item);", ""),
    "a customer reads the names of nodes": ("wording/customer-view.c", "hide_nodes(item);", ""),
    "a customer reads why a node cannot probe": ("wording/customer-view.c", "hide_reasons(item);", ""),
    "a customer gets commands": ("wording/texts.c", "if (!item_note_has(item, NOTED_FOR_CUSTOMER))", "if (true)"),
    "a customer's labels have the tags": ("wording/opening.c", "&& !alert->customer", ""),
    "a customer gets RECOVERED for a check that is down again": (
        "alerts/withhold.c", "!alert_may_miss_end(alert)", "!text_is_set(alert->hours)"),
    "a customer's incident keeps the tags": (
        "alerts/kept-tags.c", "alert->customer ? g_new0(char *, 1) :", ""),
    "a customer reads the name of another's dependency": (
        "alerts/items.c", "&& may_name_dependency(holds->value, alert, sent->behind)", ""),
}
MUTANTS.update(OF_CUSTOMERS)

# These get the unit tests of turns, and TURN_SEEDS.
OF_TURNS = {
    "a turn is ignored": (
        "alerts/hours.c", "recurrence_in_turn(all, turn_of(alert->turn))", "all"),
    "turns are counted from another Monday": (
        "base/recurrence.c", "FIRST_MONDAY = 19723;", "FIRST_MONDAY = 19730;"),
    "a turn has the weeks of UTC": (
        "base/recurrence.c", "calendar_day(recurrence->calendar, start)", "(int64_t) (start / USEC_PER_DAY)"),
    "a turn misses its first instant": (
        "base/recurrence.c", "usec_sub(turn_start, 1)", "turn_start"),
    "an end waits for the turn": (
        "alerts/holds.c", "instant, hours_of_any_turn_at)", "instant, hours_at)"),
    "an end out of turn ignores the hours": (
        "alerts/rules.c", "(holds_end_awaits_hours(holds, alert) &&",
        "(!alert->turn && holds_end_awaits_hours(holds, alert) &&"),
    "an end out of turn needs no votes": (
        "alerts/rules.c", "alert ? holds_end_hours_start(", "alert ? holds_hours_start("),
    "the ladder dates an end by the turn": (
        "alerts/rules.c", ": holds_end_hours_start(holds, alert, instant)",
        ": holds_hours_start(holds, alert, instant)"),
    "the status omits a RECOVERED out of turn": (
        "alerts/ladder.c", "!holds_end_awaits_hours(holds, alert)", "!holds_is_off_duty(holds, alert)"),
    "the search for gaps ignores turns": (
        "config/warnings-alerts.c", "recurrence_in_turn(hours, turn_of(alert->turn))", "hours"),
    "the search for gaps covers one week": (
        "config/warnings-coverage.c", "if (do_all_turns_repeat_after(alerts, week + 1))", "if (true)"),
    "hours end for good in silence": (
        "config/warnings-alerts.c", "if (end)", "if (false)"),
}
MUTANTS.update(OF_TURNS)

# Other tests notice these too, but they are updated with the texts. So only the judge counts.
DOUBLED = ("wording/time-text.c", "? full_span_text(item->down)", "? full_span_text(2 * item->down)")
FOR_THE_JUDGE = {
    "a mail doubles the duration": DOUBLED,
    "a reworded mail doubles the duration": (
        *DOUBLED, "wording/wording.c", "was down for {{.Downtime}}", "the outage lasted {{.Downtime}}"),
    "every check needs the longer rounds": (
        "verdict/steadiness.c", "return check_votes_is_marked(votes) || n >=", "return true || n >="),
    "all failed rounds are forgiven": (
        "verdict/rounds.c", "votes->may_slip = false;", ""),
    "rounds that time out have no limit": (
        "verdict/rounds.c", "now_usec >= usec_add(votes->rounds_began, longest)", "false"),
    "RECOVERED waits for an hour after UNSTABLE": (
        "alerts/rules.c", "if (incident->reopened && !has_seen_one_outage",
        "if (check && instability_is_known(holds->value, check->id, alert)) return USEC_PER_HOUR;"
        "if (incident->reopened && !has_seen_one_outage"),
    "RECOVERED promises STABLE to all levels": (
        "alerts/gather.c", "instability_is_known(holds->value, due->check->id, alert)",
        "((const CheckStatus *) value_object(holds->value, RECORD_STATUS, due->check->id))->instability"),
    "a trifle's acknowledgement covers a dead database": (
        "alerts/worse.c", "return finding_has_mark(incident->worse->marks, key, FINDING_COVERED);", "return true;"),
    # The judge acknowledges for 12 hours, so this compares a finding with the time of that command.
    "each finding is a new outage, without a limit": (
        "alerts/further.c", "holds_wait_end(holds, told_at, WORSE_REPEAT_USEC)", "0",
        "alerts/further.c", "worse_is_covered(incident, key)", "finding->since + 12 * USEC_PER_HOUR < incident->ack_until",
        "alerts/worse.c", "if (!worse_is_covered(incident, finding_key(incident->worse->marks, finding->text)))",
        "if (finding->since + 12 * USEC_PER_HOUR > incident->ack_until)"),
    "a repeat skips the first level": (
        "alerts/further.c", "if (wait.follows_later_levels)", "if (false)"),
    "erratic rounds are a fifth shorter": (
        "verdict/rounds.c", "ERRATIC_DELAYS_MAX * verdict", "ERRATIC_DELAYS_MAX * 4 / 5 * verdict",
        "verdict/rounds.c", ": ERRATIC_ROUNDS_DOWN;", ": ERRATIC_ROUNDS_DOWN * 4 / 5;"),
    "each new figure wakes all levels": (
        "model/finding-memory.c", "n_earlier >= DISTINCT_PER_FAMILY", "false"),
    "two minutes up end an acknowledgement": (
        "alerts/incidents.c", "if (hides_next_outage(value, incident, check))",
        "if (incident->ack_until > 0 && transition->when > incident->transition->when + 2 * USEC_PER_MINUTE)"),
}
MUTANTS.update(FOR_THE_JUDGE)


def pattern(text):
    """Matches the text whatever white space and comments are between its tokens."""
    return r"(?:\s|/\*(?:[^*]|\*(?!/))*\*/)*".join(re.escape(word) for word in re.findall(r"\w+|[^\w\s]", text))


def read_source(source, file):
    return (source / "src" / find_included(source / "src", file)).read_text()


def mutate(source, name):
    """The changed files: path from the room -> text."""
    texts, steps = {}, MUTANTS[name]
    for file, old, new in zip(steps[::3], steps[1::3], steps[2::3]):
        texts[file], count = re.subn(pattern(old), lambda _: new, texts.get(file) or read_source(source, file))
        if count == 0:
            raise SystemExit(f"{name}: its text is no longer in {file}")
    return texts


class Build:
    """Test programs as meson builds them. A mutant's files come before the library, and so replace its objects."""

    def __init__(self, source, work):
        self.source, self.work = source, work
        subprocess.run([source / "tools/lib/configure", work], check=True)
        self.compiler = compiler_of(work)
        self.built = set()
        self.objects = []
        self.flags = subprocess.check_output(
            ["pkg-config", "--cflags", "glib-2.0", "json-glib-1.0", "yaml-0.1", "libpcre2-8"],
            text=True).split()

    def original(self, program):
        if program not in self.built:
            subprocess.run(["ninja", "--quiet", "-C", self.work, program], check=True)
            self.built.add(program)
        return self.work / program

    def compile(self, texts):
        self.objects = [self.work / f"mutant-{i}.o" for i in range(len(texts))]
        for made, text in zip(self.objects, texts.values()):
            made.with_suffix(".c").write_text(text)
            subprocess.run([*self.compiler, "-w", "-std=gnu2x", "-D_GNU_SOURCE", *self.flags,
                            *(f"-I{folder}" for folder in include_folders(self.source / "src")),
                            "-c", made.with_suffix(".c"), "-o", made], check=True)

    def mutant(self, program):
        self.original(program)
        link = shlex.split(subprocess.check_output(["ninja", "-C", self.work, "-t", "commands", "-s", program], text=True))
        at = link.index("-o") + 1
        subprocess.run([*link[:at], "mutant", *self.objects, *link[at + 1:]], cwd=self.work, check=True)
        return self.work / "mutant"


def first_failure(program, seeds):
    """(seed, reason), or None."""
    run = subprocess.run([program, "--seeds", seeds, "--enough", "1"], capture_output=True, text=True)
    failed = re.findall(r"^seed (\d+): FAILED: (?:at [\d.]+ s: )?(.*)", run.stdout, re.M)
    return min(failed, key=lambda found: int(found[0]), default=None)


def try_seeds(build, seeds):
    found = first_failure(build.mutant(SIMULATOR), seeds)
    if found and first_failure(build.original(SIMULATOR), found[0]):
        raise SystemExit(f"seed {found[0]} fails without a mutant")
    return found


def try_unit_test(build, name, *selection):
    """(name of the program, path of its first case that fails), or None."""
    original, mutant = build.original(f"tests/unit/test-{name}"), build.mutant(f"tests/unit/test-{name}")
    run = subprocess.run(["prlimit", f"--cpu={UNIT_CPU_SECONDS}", "--core=0", mutant, *selection],
                         capture_output=True, text=True, errors="replace")
    if run.returncode == 0:
        return None
    paths = selection[1:] or re.findall(r"^(?:# )?(/\S+)", subprocess.check_output([original, "-l"], text=True), re.M)
    path = paths[len(re.findall(r"^ok ", run.stdout, re.M))]
    subprocess.run([original, "-p", path], capture_output=True, check=True)
    return name, path


def try_quctl(build, *selection):
    """Likewise, for the tests that run quctl against a fake daemon."""
    def first_failed(quctl, cases):
        run = subprocess.run([build.source / QUCTL_TESTS, quctl, build.original("tests/unit/ctl/ctl-fake-daemon"),
                              "--failfast", *cases], capture_output=True, text=True)
        return re.search(r"^(?:FAIL|ERROR): (\w+) \(__main__\.(\w+)", run.stderr, re.M)

    failed = first_failed(build.mutant("src/quctl"), selection)
    case = failed and f"{failed[2]}.{failed[1]}"
    if case and first_failed(build.original("src/quctl"), [case]):
        raise SystemExit(f"{case} fails without a mutant")
    return case and ("ctl-quctl", case)


def try_judge(build, *days):
    """("judge", the first of these days that breaks a law), or None. A mail that it cannot read breaks none."""
    run = subprocess.run([build.mutant(JUDGE), *days], capture_output=True, text=True)
    convicted = re.search(r"^(\S+) [1-5] ", run.stdout, re.M)
    if convicted:
        subprocess.run([build.original(JUDGE), convicted[1]], capture_output=True, check=True)
    return convicted and ("judge", convicted[1])


def unit_tests(source, name):
    """The programs of the mutant's folder, then those of the core."""
    folders = dict.fromkeys([MUTANTS[name][0].split("/")[0], "core"])
    texts = [(source / "tests/unit" / folder / "meson.build").read_text() for folder in folders]
    return [test for text in texts for test in re.findall(r"\['([\w-]+)', files", text)]


def notice(build, name, recorded):
    """What notices the mutant: (seed, reason), (unit test, case), or None."""
    build.compile(mutate(build.source, name))
    if name in FOR_THE_JUDGE:
        return recorded and try_judge(build, recorded[1]) or try_judge(build, *JUDGE_DAYS)
    if MUTANTS[name][0].startswith("ctl/"):
        return recorded and try_quctl(build, recorded[1]) or try_quctl(build)
    found = None
    if recorded and recorded[0].isdigit():
        found = try_seeds(build, recorded[0])
    elif recorded:
        found = try_unit_test(build, recorded[0], "-p", recorded[1])
    if name in OF_SHARED_INCIDENTS:
        for test in SHARED_INCIDENT_TESTS:
            found = found or try_unit_test(build, test)
        return found or try_seeds(build, PAGER_SEEDS)
    if name in OF_LINES:
        return found or try_unit_test(build, "core-offices")
    if name in OF_TURNS:
        for test in "base-turns", "config-turns", "core-duty":
            found = found or try_unit_test(build, test)
        return found or try_seeds(build, TURN_SEEDS)
    if name in OF_CALLERS:
        return found or try_seeds(build, CALLER_SEEDS) or try_unit_test(build, "core-callers")
    if name in OF_CUSTOMERS:
        return found or try_unit_test(build, "core-customers") or try_seeds(build, CUSTOMER_SEEDS)
    found = found or try_seeds(build, f"1..{SEEDS_FEW}")
    for test in unit_tests(build.source, name):
        found = found or try_unit_test(build, test)
    return found or try_seeds(build, f"{SEEDS_FEW + 1}..{SEEDS_MAX}")


def read_record(source):
    lines = (source / "tests/sim/mutants.txt").read_text().splitlines()
    return {name: rest for name, *rest in (line.split(" | ", 2) for line in lines)}


def run(source, work, names):
    known = read_record(source)
    os.environ["TAG_CASES"] = str(source / "tests/data/tags.txt")
    build = Build(source, work)
    n_failed = 0
    for name in names:
        found = notice(build, name, known.pop(name, None))
        if found:
            known[name] = found
        n_failed += not found
        print(name, *found or ["NOT NOTICED"], sep=" | ", flush=True)
        lines = [" | ".join([n, *known[n]]) + "\n" for n in MUTANTS if n in known]
        (source / "tests/sim/mutants.txt").write_text("".join(lines))
    print(f"{len(names) - n_failed} passed, {n_failed} failed")
    return n_failed > 0


def check(source):
    known = read_record(source)
    tests = "".join(path.read_text() for path in (source / "tests/unit").glob("*/test-*.*"))
    for name in MUTANTS:
        mutate(source, name)
        if name not in known:
            return f"{name}: mutants.txt has no seed or test that notices it. Run mutants.py for it."
        program, case = known[name]
        if name in FOR_THE_JUDGE:
            continue
        if not program.isdigit() and f'"{case}"' not in tests and f"def {case.split('.')[-1]}(" not in tests:
            return f"{name}: the test {case} does not exist."
    print(f"{len(MUTANTS)} mutants, each finds its place")
    return 0


def main():
    if len(sys.argv) < 3:
        return __doc__
    if sys.argv[1] == "--check":
        return check(Path(sys.argv[2]))
    return run(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve(), sys.argv[3:] or list(MUTANTS))


if __name__ == "__main__":
    sys.exit(main())
