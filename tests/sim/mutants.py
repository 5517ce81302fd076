#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Takes one rule of the pure rooms away at a time and looks for seeds that notice.

    mutants.py SOURCE_DIR WORK_DIR [FIRST..LAST] [NAME…]
    mutants.py --check SOURCE_DIR    only whether every mutant's text still stands where it is to be replaced

Each mutant is a copy of the sources with one text replaced. A mutant that no seed catches means either a rule that
is not needed or a fault that the simulator does not play."""

import re
import shutil
import subprocess
import sys
from pathlib import Path

ROOMS = ("base", "model", "config", "wire", "cluster", "consensus", "schedule", "verdict", "template", "alerts", "core")

MUTANTS = {
    # name: (file, below src/cluster where no room is named, what stands there, what stands there instead)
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
        "consensus/membership.c", "election_step_down(c); /* for good in this term: only then it is said */", ""),
    "no step down without a majority": (
        "consensus/lease.c",
        "if (c->now >= usec_add(lease_quorum_at(c), value_election_timeout(c, c->memory.accepted.value)))",
        "if (false)"),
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
        "change.c", "if (remembered) {", "if (false) {"),
    "two voters at a time": (
        "consensus/batch.c", "if (!same_voters(*value, next) && !same_voters(c->memory.accepted.value, *value))",
        "if (false)"),
    "changes voters before its own stamp is committed": (
        "consensus/replication.c",
        "c->shown.at.term == c->memory.term && stamp_equal(c->shown.at, c->memory.accepted.at);",
        "c->disk.accepted.at.seq > 0;"),
    "plans without a lease": (
        "consensus/batch.c", "|| !consensus_acts(c, c->now)", ""),
    "the leader removes itself": (
        "consensus/batch.c", "value_voter_rank(next, c->node_id) < 0", "false"),
    "a delta fits anything": (
        "consensus/replication.c",
        "bool fits = base_at.seq == 0 || stamp_equal(base_at, c->memory.accepted.at);", "bool fits = true;"),
    "hands over to whoever is there": (
        "consensus/membership.c", "!is_current(c, node_id) || !said || !said->hears_majority ||", "!peering ||"),
    "no settling before the lead": (
        "consensus/membership.c", "liveness_unbroken(&c->liveness, c->now, node_id) >= c->timing.settle", "true"),
    "no pre-vote": (
        "consensus/election.c", "stand(c, handover == 0);", "stand(c, false);"),
    "no answer is repeated": (
        "consensus/forwarding.c", "|| c->now >= request->again_at)", ")"),
    "a withdrawn change stays queued": (
        "consensus/forwarding.c", "batch_withdraw(c, request->change->id);", ""),
    "takes what a lower term offers": (
        "consensus/replication.c", "if (offer->term < c->memory.term) {", "if (false) {"),
    "newest wins, whoever stamped it": (
        "consensus/replication.c", "if (stamp_compare(at, c->memory.accepted.at) > 0) {", "if (true) {"),
    # verdict
    "flips after one round": (
        "verdict/rounds.c", "n_agreed >= ROUNDS_NEEDED", "n_agreed >= 1"),
    "majority of whoever spoke": (
        "verdict/ballot.c", "majority_of(tally->n)", "majority_of(MAX(tally->ok + tally->not_ok, 1))"),
    "half of the voters is a majority": (
        "verdict/ballot.c", "return n_voters / 2 + 1;", "return (n_voters + 1) / 2;"),
    "abstention counts as failure": (
        "verdict/ballot.c", "case OBSERVATION_ABSTAINED: tally->abstained++;", "case OBSERVATION_ABSTAINED: tally->not_ok++;"),
    "any answer counts for the open round": (
        "verdict/verdict.c", "observation->round == votes->round)", "true)"),
    "rounds of the last lead count": (
        "verdict/rounds.c", "return (verdict->term & UINT64_C(0x7fffffff)) << 32 |", "return UINT64_C(1) << 32 |"),
    "a check's edit keeps its votes": (
        "verdict/verdict.c", "ballot_clear(&votes->ballot);", ""),
    "a stale vote is fresh": (
        "verdict/check-votes.c", "return vote_instant(now_usec, MAX(span, verdict->timing.stale_min));", "return 0;"),
    "nobody suspects": (
        "verdict/rounds.c", "return n > 0 || votes->forced;", "return votes->forced;"),
    "a transition that failed is never judged again": (
        "verdict/verdict.c", "if (votes && votes->phase == CHECK_PHASE_PROPOSED)", "if (false)"),
    # alerts: transitions
    "no RECOVERED": (
        "alerts/alerts.c", "else if (transition->from == CHECK_DOWN)", "else if (false)"),
    "RECOVERED only where DOWN was delivered": (
        "alerts/alerts.c", "!recipient_may_know(told)", "(told->state != DELIVERY_DELIVERED && !told->in_doubt)"),
    "RECOVERED only where DOWN is owed": (
        "alerts/alerts.c", "!recipient_may_know(told)", "(told->state != DELIVERY_OWED && !told->in_doubt)"),
    "RECOVERED dropped after a failover": (
        "alerts/alerts.c", "if (!notice_is_current_down(down, outage))",
        "if (!notice_is_current_down(down, outage) || outage->decided_term != transition->term)"),
    "RECOVERED to everyone": (
        "alerts/alerts.c", "if (!told || !recipient_may_know(told))", "if (false)"),
    "RECOVERED where DOWN was refused for certain": (
        "alerts/alerts.c", "if (!told || !recipient_may_know(told))", "if (!told)"),
    "a refusal is believed, whatever came before": (
        "alerts/attempt-result.c", "else if (casts_doubt(notice, outcome)) recipient->in_doubt = true;", ""),
    "what a dead master began is forgotten": (
        "alerts/attempt-result.c", "|| outcome->term != notice->transition->term;", ";"),
    "what was broken off cannot have arrived": (
        "alerts/attempt-result.c", "|| outcome->result == ATTEMPT_BROKEN_OFF", ""),
    "a delivered DOWN is forgotten at once": (
        "alerts/notices.c", "if (!owed && !is_of_use)", "if (!owed)"),
    "DOWN to the default alerts alone": (
        "alerts/alerts.c", "owe_to_effective(value, delta, transition, NOTICE_DOWN);",
        "if (value_object(value, RECORD_CHECK, transition->check->id) && transition->number % 4) "
        "owe_to_effective(value, delta, transition, NOTICE_DOWN);"),
    "a removed check takes its notices along": (
        "alerts/alerts.c", "restore_owed(before, after, delta, check->id);", ""),
    "no word when a check that is down is removed": (
        "alerts/alerts.c", "owe_to_whom_down_went(before, after, delta, status, transition, NOTICE_UNWATCHED);", ""),
    "a change of any alert drops what is owed": (
        "alerts/alerts.c", "recipient->state != DELIVERY_OWED || alert_has_recipient(alert, recipient->address)",
        "recipient->state != DELIVERY_OWED"),
    "whoever is not wanted any more was never told": (
        "alerts/alerts.c", "if (recipient->in_doubt && notice_is_current_down(notice, status)) {", "if (false) {"),
    "a transition nobody asked about": (
        "alerts/alerts.c", "transition->from == (status ? status->state : CHECK_UNKNOWN)", "true"),
    # alerts: deliveries
    "an owed notice leaves before its outcome is known": (
        "alerts/attempt-result.c", "plan_retry(notice, recipient, outcome, pause, realtime_usec);",
        "recipient->state = DELIVERY_DELIVERED;"),
    "a busy relay is a refusal": (
        "alerts/attempt-result.c", "plan_retry(notice, recipient, outcome, pause, realtime_usec);",
        "recipient->state = DELIVERY_REFUSED;"),
    "the master alone tries": (
        "alerts/retry.c", "may_master = master && has(able, master) && !has(tried, master);", "may_master = master && has(able, master);"),
    "given up at once": (
        "alerts/retry.c", "if (!retry_is_late(pauses))", "if (pauses > 2) return true; if (!retry_is_late(pauses))"),
    "an outcome is not committed by who is master no longer": (
        "alerts/outbox.c", "if (outcome == CHANGE_DONE)", "if (true)"),
    "a recipient is tried again before its outcome is committed": (
        "alerts/outbox.c", "item->phase = ITEM_SETTLING;", "item->phase = ITEM_WAITING;"),
    "later notices do not wait for earlier ones": (
        "alerts/outbox.c", "is_first_in_lane(outbox, i))", "true)"),
    "the outbox starts what it likes, master or not": (
        "alerts/outbox.c", "while (outbox->is_master && outbox->running->len", "while (outbox->running->len"),
    "a repeat has other bytes": (
        "alerts/texts.c", "char *text_body(const Notice *notice) {",
        "char *text_body(const Notice *notice) { if (((Recipient *) g_ptr_array_index(notice->recipients, 0))->attempts) "
        "return g_strdup(\"again\");"),
    "the first refusal is final": (
        "alerts/attempt-result.c", "if (all_refused(recipient, outcome))", "if (outcome->result == ATTEMPT_REFUSED)"),
    "a refusal is final while a node is not connected": (
        "alerts/attempt-result.c", "return !outcome->has_others || retry_is_late(recipient->pauses);",
        "return true;"),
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
        "core/deliveries.c", "delivery->may_have_arrived = true; /* what was asked", "/* what was asked"),
    "a lost sender is waited for": (
        "core/core.c", "deliveries_lose(core, now, node_id);", ""),
    "a node sends for any master": (
        "core/requests.c", "return consensus_objects(", "return false ? \"\" : NULL; consensus_objects("),
    "a node sends what is not owed any more": (
        "core/requests.c", "if (params->is_test || is_owed(core, params)) {", "if (true) {"),
    "a node sends with the alert as it was": (
        "core/requests.c", "|| alert->revision < params->revision", ""),
    # the core
    "a removed node keeps probing": (
        "core/core.c", "core->removed ? nothing : value", "value"),
    "a removed node probes for rounds": (
        "core/probing.c", "check && !core->removed && core->probes->len", "check && core->probes->len"),
    "probes outlive what they were made for": (
        "core/probing.c", "core_emit(core, CORE_CANCEL)->number = running->number; "
        "g_ptr_array_remove_index_fast(core->probes, i - 1);", ""),
    "answers to its own changes do not reach the verdict": (
        "core/changes.c", "coordinator_answered(core->coordinator, asked->number, answer->outcome, &instant);", ""),
    # the coordinator
    "one conflict costs all their decisions": (
        "verdict/coordinator.c", "if (outcome == CHANGE_CONFLICT && n > 1)", "if (false)"),
    "decides without a lease": (
        "verdict/coordinator.c", "if (now->is_master) commit_decided(coordinator, now);", "if (true) commit_decided(coordinator, now);"),
    "anyone may have us probe": (
        "verdict/coordinator.c", "if (strcmp(from, now->leader) == 0) asked(coordinator, round, now);", "asked(coordinator, round, now);"),
    "another revision is probed all the same": (
        "verdict/coordinator.c", "check && check->revision == round->revision", "check"),
    "who learns late who leads gets no views": (
        "verdict/coordinator.c", "if (observe->greets) follower_get(coordinator, from)->told = 0;", ""),
    "a new leader is not told what we saw": (
        "verdict/coordinator.c", "own = verdict_own_observations(coordinator->verdict, now->now_usec);",
        "own = g_ptr_array_new();"),
    "observations do not travel": (
        "verdict/coordinator.c", "send_observations(coordinator, coordinator->batch, /* greets= */ false, now);", ""),
    "the views of yesterday's master are shown": (
        "verdict/coordinator.c", "verdict_forget_views(coordinator->verdict, now->now_usec);", ""),
    # records
    "a notice is put without its text": (
        "plan-records.c", "return have_texts(plan);", "return true;"),
    "records are put whatever stood there": (
        "plan-records.c", "if (!is_expected(value_find(plan->value, (RecordKind) kind, id), op->expect))", "if (false)"),
    # hand edits
    "an edit goes over what the cluster changed meanwhile": (
        "core/edit.c", "step.change->base_version = version;",
        "step.change->base_version = job->tries ? 0 : version;"),
    "a bad edit is proposed": (
        "config/hand-edit.c", "if (document_validate(judge->edited, &diagnostic) < 0)", "if (false)"),
    "half a file is an edit": (
        "config/hand-edit.c", "if (!judge->input->in_place || has_end_mark(judge->input->text, judge->input->size))", "if (true)"),
    # schedule
    "nobody probes by itself": (
        "schedule/schedule.c", "slot_after(schedule, entry, earliest);\n        entry->due", 
        "slot_after(schedule, entry, earliest) + USEC_PER_HOUR;\n        entry->due"),
}


def pattern(text):
    return r"\s*".join(re.escape(word) for word in re.findall(r"\w+|[^\w\s]", text))


def folder_of(file):
    return "" if "/" in file else "cluster/"


def mutated_text(source, name):
    file, old, new = MUTANTS[name]
    text = (source / "src" / (folder_of(file) + file)).read_text()
    mutated, count = re.subn(pattern(old), lambda match: new, text)
    if count == 0:
        raise SystemExit(f"{name}: its text no longer stands in {file}")
    return folder_of(file) + file, mutated


def check(source):
    for name in MUTANTS:
        mutated_text(source, name)
    print(f"{len(MUTANTS)} mutants, each finds its place")


def main():
    if sys.argv[1] == "--check":
        check(Path(sys.argv[2]))
        return
    source, work = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()
    seeds = sys.argv[3] if len(sys.argv) > 3 else "1..500"
    names = sys.argv[4:] or list(MUTANTS)
    for part in ("src", "tests/sim"):
        shutil.copytree(source / part, work / part, dirs_exist_ok=True)
        shutil.copytree(source / part, work / "as-it-was" / part, dirs_exist_ok=True)
    source = work / "as-it-was"
    flags = subprocess.run(["pkg-config", "--cflags", "--libs", "glib-2.0", "json-glib-1.0", "yaml-0.1"],
                           capture_output=True, text=True, check=True).stdout.split()
    cc = ["cc", "-O1", "-w", "-std=gnu17", "-D_GNU_SOURCE", f"-I{work}/src"]
    rooms = [work / "src" / room for room in ROOMS]
    sources = [p for folder in [*rooms, work / "tests/sim"] for p in sorted(folder.glob("*.c"))
               if not p.name.startswith("truth")]
    objects = {p: work / "objects" / f"{p.parent.name}-{p.stem}.o" for p in sources}
    (work / "objects").mkdir(exist_ok=True)

    def build(path):
        subprocess.run([*cc, "-c", "-o", objects[path], path, *flags], check=True)

    for path in sources:
        build(path)
    for name in names:
        file, text = mutated_text(source, name)
        path = work / "src" / file
        path.write_text(text)
        build(path)
        subprocess.run([*cc, "-o", work / "mutant", *objects.values(), *flags, "-lm"], check=True)
        run = subprocess.run([work / "mutant", "--seeds", seeds, "--enough", "1"], capture_output=True, text=True)
        failed = re.findall(r"^seed (\d+): FAILED: (?:at [\d.]+ s: )?(.*)", run.stdout, re.M)
        first = min(failed, key=lambda found: int(found[0])) if failed else None
        print(f"{name}: seed {first[0]}: {first[1]}" if first else f"{name}: NOT NOTICED", flush=True)
        shutil.copy(source / "src" / file, path)
        build(path)


if __name__ == "__main__":
    main()
