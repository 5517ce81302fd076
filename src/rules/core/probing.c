/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Probes in flight. */

#include <assert.h>

#include "base/limits.h"
#include "cluster/changed-checks.h"
#include "cluster/paths.h"
#include "cluster/secret-tries.h"
#include "cluster/voters.h"
#include "core/state.h"
#include "model/reason.h"
#include "verdict/pace.h"

void running_probe_free(void *p) {
        RunningProbe *running = p;

        (void) record_unref(running->check);
        g_clear_pointer(&running->askers, g_ptr_array_unref);
        g_free(running);
}

static bool only_tries(const Core *core, const Record *check) {
        return tries_for_vote(core->value, check->object, core->node_id);
}

void probing_start(Core *core, Record *check, uint64_t round, usec_t due) {
        RunningProbe *running = g_new0(RunningProbe, 1);
        CoreEffect *effect = core_emit(core, CORE_PROBE);

        running->number = effect->number = ++core->last_number;
        running->check = record_ref(check);
        wait_probes_begin(core, running);
        running->round = effect->probe.round = round;
        effect->probe.check = record_ref(check);
        running->due = effect->probe.due = due;
        effect->probe.is_lone_voter =
                        check_voters(core->value, check->object).n == 1 && !only_tries(core, check);
        effect->probe.fence = secret_fence_of(core->value, check->object, core->node_id);
        g_ptr_array_add(core->probes, running);
}

static bool is_voter(const Core *core, const Record *check) {
        return votes_on_check(verdict_value(core_verdict(core)), check->object, core->node_id);
}

void probing_start_waiting(Core *core, usec_t now_usec) {
        ThrottledProbe probe;

        while (throttle_take(core->throttle, now_usec, &probe))
                if (is_voter(core, probe.check) || only_tries(core, probe.check))
                        probing_start(core, probe.check, probe.round, probe.due_usec);
}

void probing_request(Core *core, Record *check, uint64_t round, usec_t due, usec_t now_usec) {
        if (throttle_add(core->throttle, check->id, round, due, now_usec))
                probing_start_waiting(core, now_usec);
        else
                probing_start(core, check, round, due);
}

static void report_round(Core *core, Record *check, uint64_t round) {
        const bool is_own_round = g_str_equal(consensus_leader(core->consensus), core->node_id);

        if (is_own_round && !probing_is_in_core(check))
                core_emit(core, CORE_ROUND)->probe = (ProbeEffect){ record_ref(check), round };
}

void probing_request_round(Core *core, const char *check_id, uint64_t round, usec_t now_usec) {
        Record *check = (Record *) value_find(core->value, RECORD_CHECK, check_id);
        size_t n_checks;

        if (!check || !is_voter(core, check))
                return;

        (void) value_slice(core->value, RECORD_CHECK, &n_checks);
        /* A check has one scheduled probe and up to two for rounds. Only a lying master requests more. */
        if (core->removed || core->probes->len - core->wait_probes.n_running >= 4 * n_checks)
                return;
        report_round(core, check, round);
        probing_request(core, check, round, now_usec, now_usec);
}

/* A probe with outdated settings must not become a vote. */
static void cancel_outdated(Core *core) {
        for (unsigned i = core->probes->len; i > 0; i--) {
                const RunningProbe *running = g_ptr_array_index(core->probes, i - 1);
                const Record *check = value_find(core->value, RECORD_CHECK, running->check->id);

                if (check && !core->removed &&
                                (check == running->check || !check_probes_differently(check->object,
                                                                            running->check->object)))
                        continue;
                core_emit(core, CORE_CANCEL)->number = running->number;
                wait_probes_end(core, running, /* observation= */ nullptr);
                g_ptr_array_remove_index(core->probes, i - 1);
        }
}

void probing_follow_checks(Core *core) {
        _cleanup_(value_unrefp) Value *value = core->removed ? value_new_empty() : value_ref(core->value);

        cancel_outdated(core);
        wait_probes_follow_checks(core);
        path_tests_follow_checks(core);
        throttle_configure(core->throttle, value);
        verdict_set_probe_wait(
                        coordinator_verdict(core->coordinator), throttle_longest_wait(core->throttle));
}

void core_hasten(Core *core, Instant now, const char *check_id) {
        schedule_hasten(core->schedule, check_id, now.boottime);
}

/* The probes are sorted by their numbers. A busy node has thousands that wait. */
static const RunningProbe *find_running(const GPtrArray *probes, uint64_t number, unsigned *ret_place) {
        unsigned low = 0, high = probes->len;

        while (low < high) {
                unsigned middle = low + (high - low) / 2;
                const RunningProbe *running = probes->pdata[middle];

                if (running->number == number) {
                        *ret_place = middle;
                        return running;
                }
                if (running->number < number)
                        low = middle + 1;
                else
                        high = middle;
        }
        return NULL;
}

void core_probe_dropped(Core *core, uint64_t number) {
        unsigned place;
        const RunningProbe *running = find_running(core->probes, number, &place);

        if (!running)
                return;
        wait_probes_end(core, running, /* observation= */ nullptr);
        g_ptr_array_remove_index(core->probes, place);
}

static void repeat(Core *core, const RunningProbe *running, usec_t now_usec) {
        if (probing_is_in_core(running->check)) /* it does not depend on the surroundings */
                return;
        if (now_usec >= running->due + LOOP_STALL_USEC)
                schedule_retry(core->schedule, running->check->id, now_usec);
        schedule_repeat(core->schedule, running->check->id, now_usec, SCHEDULE_REPEAT_USEC);
}

static void follow_pace(Core *core, const char *check_id, const CoordinatorNow *now) {
        const usec_t delay = verdict_outage_delay(core_verdict(core), check_id, now->realtime_usec);
        const usec_t period = verdict_renewal_period(core_verdict(core), check_id, now->realtime_usec);

        if (delay > 0)
                schedule_probe_in(core->schedule, check_id, now->now_usec, delay);
        if (period > 0)
                schedule_repeat(core->schedule, check_id, now->now_usec, period);
}

/* The node may have joined during the outage, and its pauses have grown since. */
static void try_after_recovery(Core *core, const Value *before, const char *check_id, usec_t now_usec) {
        const CheckStatus *old = value_object(before, RECORD_STATUS, check_id);
        const CheckStatus *new = value_object(core->value, RECORD_STATUS, check_id);
        const Record *check = value_find(core->value, RECORD_CHECK, check_id);
        const bool has_recovered = old && old->state == CHECK_DOWN && new &&new->state == CHECK_UP;

        if (has_recovered && check && only_tries(core, check))
                schedule_hasten(core->schedule, check_id, now_usec);
}

/* An hourly check must not count as up for an hour after its line has died. */
static void probe_behind_path(Core *core, const Value *before, const char *path_id, usec_t now_usec) {
        const Check *path = value_object(core->value, RECORD_CHECK, path_id);
        g_autoptr(GPtrArray) behind = NULL;

        if (!path || value_is_down(before, path_id) == value_is_down(core->value, path_id))
                return;
        behind = checks_behind(core->value, path);
        FOREACH (const Check, check, behind)
                schedule_hasten(core->schedule, check->id, now_usec);
}

/* The nodes after it wait for its result. */
static void take_turns(Core *core, const Value *before, usec_t now_usec) {
        g_autoptr(GPtrArray) ids =
                        checks_with_changed_records(before, core->value, RECORD_BIT(RECORD_REACH));

        FOREACH (const char, id, ids) {
                const Reachers *old = value_object(before, RECORD_REACH, id);
                const Reachers *record = value_object(core->value, RECORD_REACH, id);

                if (record && strv_has(record->trying, core->node_id) &&
                                !(old && strv_has(old->trying, core->node_id)))
                        schedule_hasten(core->schedule, id, now_usec);
        }
}

void probing_follow_states(Core *core, const Value *before, Instant now) {
        g_autoptr(GPtrArray) ids =
                        checks_with_changed_records(before, core->value, RECORD_BIT(RECORD_STATUS));
        const CoordinatorNow instant = core_coordinator_now(core, now);

        FOREACH (const char, id, ids) {
                follow_pace(core, id, &instant);
                try_after_recovery(core, before, id, now.boottime);
                probe_behind_path(core, before, id, now.boottime);
        }
        take_turns(core, before, now.boottime);
}

/* lost_since: of uplink_lost_since(), before the news */
static void follow_uplink(Core *core, usec_t lost_since, Instant now) {
        if (lost_since == 0 || uplink_lost_since(core->uplink, core->value) > 0)
                return;
        notifier_set_offline(
                        core->notifier, usec_sub(now.realtime, now.boottime - lost_since), now.realtime);
        path_tests_note_return(core, now);
}

static void note_uplink(Core *core, const Observation *observation, const CoordinatorNow *now) {
        const usec_t lost_since = uplink_lost_since(core->uplink, core->value);

        uplink_note_probe(core->uplink, core->value, observation, now->now_usec);
        follow_uplink(core, lost_since, (Instant){ now->now_usec, now->realtime_usec });
}

void core_uplink_tested(Core *core, Instant now, bool is_dead) {
        const usec_t lost_since = uplink_lost_since(core->uplink, core->value);

        now = core_now(core, now);
        core_happened(core, now);
        uplink_note_test(core->uplink, is_dead, now.boottime);
        follow_uplink(core, lost_since, now);
}

static void note_probe(Core *core, Observation *observation, const CoordinatorNow *now) {
        Verdict *verdict = coordinator_verdict(core->coordinator);

        note_uplink(core, observation, now);
        throttle_note_address(core->throttle, observation->check_id, observation->address);
        verdict_note_own_probe(verdict, observation, core->timing.calm, now->now_usec, now->realtime_usec);
        if (verdict_wants_extra_probe(verdict, observation, now->now_usec))
                schedule_hasten(core->schedule, observation->check_id, now->now_usec);
}

/* A try leaves no trace, unless it earns a vote. The master may then miss it, so the next one comes soon. */
static void end_try(Core *core, const Check *check, Observation *observation_consumed,
                const CoordinatorNow *now) {
        _cleanup_(observation_freep) Observation *observation = observation_consumed;

        if (!probe_earns_vote(check_target_place(core->value, check), observation))
                return;
        schedule_probe_in(core->schedule, check->id, now->now_usec, check_interval(check));
        observation->facts = server_facts_free(observation->facts);
        coordinator_seen(core->coordinator, TAKE_PTR(observation), now);
}

/* running: at this place */
static void end_probe(Core *core, Instant now, const RunningProbe *running, unsigned place,
                Observation *observation) {
        const CoordinatorNow instant = core_coordinator_now(core, now);

        wait_probes_end(core, running, observation);
        if (only_tries(core, running->check)) {
                end_try(core, running->check->object, observation, &instant);
                g_ptr_array_remove_index(core->probes, place);
                return;
        }
        if (observation->result == OBSERVATION_ABSTAINED && !observation->keeps_pace)
                repeat(core, running, now.boottime);
        if (observation->look_again_usec > 0)
                schedule_probe_in(core->schedule, running->check->id, now.boottime,
                                usec_sub(observation->look_again_usec, now.boottime));
        if (!probing_is_in_core(running->check))
                note_probe(core, observation, &instant);
        coordinator_seen(core->coordinator, observation, &instant);
        follow_pace(core, running->check->id, &instant);
        g_ptr_array_remove_index(core->probes, place);
}

bool core_holds_result(const Core *core, uint64_t number, const Observation *observation) {
        unsigned place;
        const RunningProbe *running = find_running(core->probes, number, &place);

        return running && path_tests_are_needed(core, running->check->object, observation) &&
               !only_tries(core, running->check);
}

void probing_release(Core *core, Instant now, uint64_t number, Observation *observation_consumed) {
        _cleanup_(observation_freep) Observation *observation = observation_consumed;
        unsigned place;
        const RunningProbe *running = find_running(core->probes, number, &place);

        if (!running)
                return;
        if (!probing_is_in_core(running->check))
                core_emit(core, CORE_PROBED)->probe = (ProbeEffect){ .check = record_ref(running->check),
                        .observation = observation_copy(observation) };
        end_probe(core, now, running, place, TAKE_PTR(observation));
}

void core_probed(Core *core, Instant now, uint64_t number, Observation *observation) {
        const RunningProbe *running;
        unsigned place;

        assert(core);

        core_happened(core, now);
        running = find_running(core->probes, number, &place);
        if (!running) {
                if (!path_tests_probed(core, now, number, observation))
                        heartbeat_url_probed(core, now, number, observation);
                (void) observation_free(observation);
                return;
        }
        g_free(observation->check_id);
        observation->check_id = g_strdup(running->check->id);
        observation->revision = ((const Check *) running->check->object)->revision;
        observation->round = running->round;
        if (core_holds_result(core, number, observation))
                return path_tests_hold(core, running, observation);
        path_tests_judge_path(core, now, running->check->object, observation);
        path_tests_note_result(core, now, running->check->object, observation);
        running = find_running(core->probes, number, &place); /* other probes may have ended */
        end_probe(core, now, running, place, observation);
}

/* A short stall of a disk is no outage. But a node that is down stays down, also for a voter that has just
 * started. */
static bool is_uncounted(const Core *core, Instant now, const char *node_id, const PeerLife *life) {
        const CheckStatus *status = value_object(core->value, RECORD_STATUS, node_id);

        if (life->problem == PEER_PROBLEM_NONE)
                return false;
        return (status && status->state == CHECK_DOWN) ||
               (life->problem_since > 0 &&
                               now.boottime >= usec_add(life->problem_since, core->timing.node_silent));
}

/* A node always hears itself, so only the other nodes can declare it silent. Its own vote lets every quorum
 * declare it up: otherwise a node that returns would stay down for as long as a second node of three is
 * missing. */
static Observation *observe_node(const Core *core, Instant now, const char *node_id) {
        const usec_t silent = core->timing.node_silent;
        Observation *observation;
        PeerLife life;

        consensus_peer_life(core->consensus, now.boottime, node_id, &life);
        observation = observation_new();
        if (now.boottime >= usec_add(life.last_message ?: core->peers_since, silent)) {
                _cleanup_(reason_freep) Reason *rejected =
                                life.rejection ? rejection_reason(life.rejection, /* has_quorum= */ true)
                                               : NULL;

                observation->result = OBSERVATION_FAILED;
                observation_set_reason(observation, rejected ?: &(Reason){ .kind = REASON_NODE_SILENT });
        } else if (life.last_message == 0) {
                observation->result = OBSERVATION_ABSTAINED;
                observation_set_reason(
                                observation, &(Reason){ .text = (char *) "has not reached the node yet" });
        } else if (is_uncounted(core, now, node_id, &life)) {
                _cleanup_(reason_freep) Reason *reason = peer_problem_reason(life.problem);

                observation->result = OBSERVATION_FAILED;
                observation_set_reason(observation, reason);
        } else if (shutdown_is_looping(core, now, node_id)) {
                observation->result = OBSERVATION_FAILED;
                observation_set_reason(observation, &(Reason){ .kind = REASON_NODE_REBOOTS });
        }
        return observation;
}

bool probing_is_in_core(const Record *record) {
        const Check *check = record->object;

        return check->type == CHECK_BEAT || check->type == CHECK_NODE;
}

static void test_uplink(Core *core, Instant now, const char *check_id) {
        const UplinkNeed need = beats_need_of_uplink(core, now, check_id);

        if (uplink_begin_test(core->uplink, core->value, check_id, need, now.boottime))
                (void) core_emit(core, CORE_TEST_UPLINK);
}

void probing_run_in_core(Core *core, Instant now, const CoreEffect *effect) {
        const Check *check = effect->probe.check->object;
        Observation *observation;

        if (check->type == CHECK_BEAT) {
                test_uplink(core, now, check->id);
                observation = beats_observe(core, now, check->id);
        } else
                observation = observe_node(core, now, check->id);
        if (observation)
                core_probed(core, now, effect->number, observation);
}
