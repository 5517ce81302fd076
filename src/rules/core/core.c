/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/core.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "alerts/incidents.h"
#include "base/hash.h"
#include "base/text.h"
#include "base/uuid.h"
#include "cluster/voters.h"
#include "consensus/messages.h"
#include "consensus/refusal.h"
#include "core/quorum-turns.h"
#include "core/state.h"
#include "verdict/messages.h"
#include "wire/codec.h"

/* ---- lifecycle ---- */

static void configure(Core *core, const Value *value, Instant now);

static GHashTable *new_set(void) {
        return g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
}

static void free_names(void *names) {
        g_strfreev(names);
}

Core *core_new(const CoreSetup *setup, Instant now) {
        Core *core = g_new0(Core, 1);
        const ConsensusSetup consensus_setup = {
                .node_id = setup->node_id,
                .seed = setup->seed,
                .incarnation = setup->incarnation,
                .timing = setup->cluster_timing,
                .follow = alerts_on_change,
                .catch_up = level_catch_up,
                .history = &history_hooks,
                .userdata = core,
                .durable = setup->durable,
        };

        core->node_id = g_strdup(setup->node_id);
        core->timing = *(setup->rule_timing ?: &rule_timing_default);
        core->seed = setup->seed ^ setup->incarnation;
        core->consensus = consensus_new(&consensus_setup, now.boottime);
        core->schedule = schedule_new(g_str_hash(setup->node_id));
        core->throttle = throttle_new();
        core->coordinator = coordinator_new(setup->node_id, setup->verdict_timing ?: &verdict_timing_default,
                        incidents_on_transitions, &core->timing);
        core->outbox = outbox_new(core->timing.gather);
        core->notifier = notifier_new(
                        setup->node_id, &core->timing, coordinator_verdict(core->coordinator), core->outbox);
        core->edits = edits_new(uuid_seed(&core->seed));
        core->beats = beats_new();
        core->uplink = uplink_new();
        core->path_tests = path_tests_new();
        refresh_init(&core->refresh);
        wait_probes_init(&core->wait_probes);
        core->waits = g_ptr_array_new_with_free_func(waiting_free);
        core->last_ask = hash_mix(core->seed) >> 16;
        core->holders = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_names);
        core->connected = new_set();
        core->starved = new_set();
        core->quorum = quorum_new(setup->node_id, setup->kept);
        core->gaps.contact_term = consensus_committed_term(core->consensus);
        core->probers.timing = setup->cluster_timing ? *setup->cluster_timing : CLUSTER_TIMING_DEFAULT;
        core->warned = new_set();
        core->receivers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        core->unreached = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        core->asked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        core->probes = g_ptr_array_new_with_free_func(running_probe_free);
        core->deliveries = g_ptr_array_new_with_free_func(delivery_free);
        core->sent = sent_new();
        core->tests = g_ptr_array_new_with_free_func(test_message_free);
        core->value = value_new_empty();
        core->decide_by = USEC_INFINITY;
        core->look_at = USEC_INFINITY;
        core->wanted = g_new0(char *, 1);
        g_queue_init(&core->effects);
        g_queue_init(&core->consensus_effects.queue);
        history_init(core, setup);
        now = core_now(core, now);
        configure(core, setup->durable->committed, now);
        beats_configure(core, now, /* term= */ 0, /* missed= */ true);
        consensus_tick(core->consensus, now.boottime, &core->consensus_effects);
        return core;
}

Core *core_free(Core *core) {
        if (!core)
                return NULL;

        g_queue_clear_full(&core->effects, core_effect_free_item);
        consensus_effects_done(&core->consensus_effects);
        (void) consensus_free(core->consensus);
        (void) schedule_free(core->schedule);
        (void) throttle_free(core->throttle);
        (void) quorum_free(core->quorum);
        heartbeat_url_done(&core->heartbeat);
        history_done(core);
        (void) coordinator_free(core->coordinator);
        (void) notifier_free(core->notifier);
        (void) outbox_free(core->outbox);
        (void) edits_free(core->edits);
        (void) beats_free(core->beats);
        (void) uplink_free(core->uplink);
        (void) path_tests_free(core->path_tests);
        refresh_done(&core->refresh);
        wait_probes_done(&core->wait_probes);
        g_ptr_array_unref(core->waits);
        g_hash_table_unref(core->holders);
        g_hash_table_unref(core->receivers);
        g_hash_table_unref(core->connected);
        g_hash_table_unref(core->starved);
        g_hash_table_unref(core->warned);
        g_hash_table_unref(core->unreached);
        g_hash_table_unref(core->asked);
        g_ptr_array_unref(core->probes);
        g_ptr_array_unref(core->deliveries);
        g_hash_table_unref(core->sent);
        g_ptr_array_unref(core->tests);
        (void) value_unref(core->value);
        g_strfreev(core->wanted);
        g_free(core->node_id);
        g_free(core);
        return NULL;
}

/* ---- consensus effects ---- */

static bool adds_peer(const Value *before, const Value *after) {
        size_t n;
        Record *const *peers = value_slice(after, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++)
                if (!value_peer(before, peers[i]->id))
                        return true;
        return false;
}

static void configure_schedule(Core *core, Instant now) {
        _cleanup_(value_unrefp) Value *value = core->removed ? value_new_empty() : value_ref(core->value);

        core->reschedule_at = 0;
        schedule_configure(core->schedule, value, core->node_id, now.boottime, now.realtime);
}

static void configure_voting(Core *core, Instant now) {
        CoordinatorNow instant = core_coordinator_now(core, now);

        if (core->reschedule_at == 0)
                configure_schedule(core, now);
        coordinator_configure(core->coordinator, core->value, &instant);
}

static void configure(Core *core, const Value *value, Instant now) {
        _cleanup_(value_unrefp) Value *before = core->value;

        /* Other voters concern every check, in the verdict and in the schedule. Each gets a turn of its
         * own. */
        if (core->reschedule_at == 0 && voters_may_differ(before, value))
                core->reschedule_at = now.boottime + SCHEDULE_TICK_USEC;
        if (core->peers_since == 0)
                path_tests_note_return(core, now);
        if (adds_peer(before, value))
                core->peers_since = now.boottime;
        core->value = value_ref((Value *) value);
        if (core->removed || value_differs(before, value, RECORD_BIT(RECORD_CHECK))) {
                probing_follow_checks(core);
                core->reschedule_at = 0;
        } else /* an old value would keep its notifications and history entries in memory */
                throttle_configure(core->throttle, value);
        sent_prune(core);
        configure_voting(core, now);
        probing_follow_states(core, before, now);
        (void) deliveries_follow(core, now); /* update the lease first: the new value may start attempts */
        outbox_set_value(core->outbox, value, now.boottime, now.realtime);
        (void) deliveries_follow(core, now);
        holders_configure(core, now);
}

/* A notification can come and go between two values. The first value of a term changes no record. */
static void note_gap(Core *core, const CommitEffect *commit, Instant now) {
        bool is_new_term = commit->term != core->value_term;
        size_t n_alerts; /* 0 in a new cluster, which need not wait */

        (void) value_slice(commit->after, RECORD_ALERT, &n_alerts);
        if (n_alerts > 0 && commit->seq > 1 &&
                        (core->value_seq == 0 || commit->seq > core->value_seq + 1 + is_new_term))
                outbox_missed_values(core->outbox, now.boottime);
        else if (is_new_term)
                outbox_new_term(core->outbox, now.boottime);
        core->value_term = commit->term;
        core->value_seq = commit->seq;
}

static void lead_changed(Core *core, Instant now) {
        CoordinatorNow instant = core_coordinator_now(core, now);

        coordinator_leadership(core->coordinator, &instant);
        (void) deliveries_follow(core, now);
}

/* A removed node never sees the commit that removes it. */
static void be_removed(Core *core, uint64_t version, Instant now) {
        core->removed = true;
        configure(core, core->value, now);
        changes_removed(core, version);
}

static void take_commit(Core *core, const CommitEffect *commit, Instant now) {
        note_gap(core, commit, now);
        configure(core, commit->after, now);
        beats_configure(core, now, commit->term, commit->missed);
}

static void take_leader(Core *core, const LeaderEffect *leader, Instant now) {
        CoordinatorNow instant;

        lead_changed(core, now);
        if (text_is_set(leader->via)) /* views come only from the master itself */
                verdict_forget_views(coordinator_verdict(core->coordinator), now.boottime);
        instant = core_coordinator_now(core, now);
        coordinator_greet(core->coordinator, &instant);
}

/* Passes the effect on, ahead of the effects that it causes here. */
static void take_consensus_effect(Core *core, ConsensusEffect *e, Instant now) {
        CoreEffect *effect;

        switch (e->kind) {
        case CONSENSUS_PERSIST:
                effect = core_emit(core, CORE_WRITE);
                effect->write = TAKE_PTR(e->write);
                effect->number = effect->write->number;
                break;
        case CONSENSUS_SEND:
                core_emit(core, CORE_SEND)->send = TAKE_STRUCT(e->send);
                break;
        case CONSENSUS_ANSWER:
                changes_answered(core, TAKE_PTR(e->answer), now);
                break;
        case CONSENSUS_COMMITTED:
                effect = core_emit(core, CORE_COMMITTED);
                effect->commit = TAKE_STRUCT(e->commit);
                take_commit(core, &effect->commit, now);
                break;
        case CONSENSUS_LEADER:
                effect = core_emit(core, CORE_LEADER);
                effect->leader = TAKE_STRUCT(e->leader);
                take_leader(core, &effect->leader, now);
                break;
        case CONSENSUS_LEASE:
                core_emit(core, CORE_MASTER)->lease = e->lease;
                lead_changed(core, now);
                break;
        case CONSENSUS_REMOVED:
                effect = core_emit(core, CORE_REMOVED);
                effect->removal = TAKE_STRUCT(e->removal);
                if (effect->removal.confirmed)
                        be_removed(core, effect->removal.version, now);
                break;
        case CONSENSUS_LOST_STATE:
                core_emit(core, CORE_LOST_STATE)->lost_state = TAKE_STRUCT(e->lost_state);
                break;
        case CONSENSUS_TWO_HOSTS:
                core_emit(core, CORE_TWO_HOSTS)->two_hosts = TAKE_STRUCT(e->two_hosts);
                break;
        case CONSENSUS_DISK:
                core_emit(core, CORE_DISK)->disk = e->disk;
                break;
        case CONSENSUS_DIAL:
                core_emit(core, CORE_DIAL)->dial = TAKE_STRUCT(e->dial);
                break;
        case CONSENSUS_IMPLAUSIBLE:
                core_emit(core, CORE_IMPOSSIBLE)->impossible = TAKE_STRUCT(e->impossible);
                break;
        }
}

/* ---- the end of a turn ---- */

static bool note_clock(Core *core) {
        const ClusterClock *clock = core_clock(core);
        const char *problem = clock_problem(clock);

        if (core->clock_changes == clock->n_changes)
                return false;
        core->clock_changes = clock->n_changes;
        notifier_set_clock(core->notifier, clock->state == CLOCK_AGREED, clock->behind, clock->ahead);
        core_emit(core, CORE_CLOCK)->clock_problem = problem != core->clock_problem ? problem : NULL;
        core->clock_problem = problem;
        return true;
}

static bool decide_verdicts(Core *core, Instant now) {
        CoordinatorNow instant = core_coordinator_now(core, now);
        _cleanup_(coordinator_effect_freep) CoordinatorEffect *e = NULL;

        if (instant.is_master) {
                instant.skipped = history_skipped_until(core, now);
                instant.lateness = consensus_lateness(core->consensus);
                instant.consensus = core->consensus;
                instant.node_silent = core->timing.node_silent;
        }
        e = coordinator_next(core->coordinator, &instant);
        if (!e)
                return false;
        switch (e->kind) {
        case COORDINATOR_SEND:
                core_emit(core, CORE_SEND)->send = TAKE_STRUCT(e->send);
                break;
        case COORDINATOR_PROBE:
                probing_request_round(core, e->probe.check_id, e->probe.round, now.boottime);
                break;
        case COORDINATOR_CERTIFICATES:
                changes_submit_own(core, now, TAKE_PTR(e->proposal.change), "certificate", ASKER_NONE, 0);
                break;
        case COORDINATOR_REACH:
                changes_submit_own(core, now, TAKE_PTR(e->proposal.change), "reach", ASKER_NONE, 0);
                break;
        case COORDINATOR_COMMIT:
                if (!instant.is_master) { /* the process was stopped while this effect was queued */
                        coordinator_answered(
                                        core->coordinator, e->proposal.number, CHANGE_NO_QUORUM, &instant);
                        break;
                }
                core_emit(core, CORE_DECIDED)->change = change_copy(e->proposal.change);
                changes_submit_own(core, now, TAKE_PTR(e->proposal.change), "verdict", ASKER_VERDICT,
                                e->proposal.number);
                break;
        }
        return true;
}

static bool decide_notifications(Core *core, Instant now) {
        _cleanup_(delta_freep) Delta *delta = NULL;
        NotifierInputs inputs;

        if (!core_is_master(core, now)) {
                notifier_pause(core->notifier);
                return false;
        }
        inputs = (NotifierInputs){
                .skipped = history_skipped_until(core, now),
                .lacks_uplink = uplink_lost_since(core->uplink, core->value) > 0,
                .receivers = receivers_of_jobs(core, now),
        };
        notifier_set_inputs(core->notifier, &inputs);
        delta = notifier_plan(core->notifier, core->value, consensus_term(core->consensus), now.boottime,
                        now.realtime);
        if (delta && !delta_is_empty(delta))
                changes_submit_own(core, now, change_from_delta(core->value, delta), "notification",
                                ASKER_NOTIFIER, 0);
        return delta;
}

static bool decide_deliveries(Core *core, Instant now) {
        Change *change = outbox_plan(core->outbox, core->value, consensus_term(core->consensus),
                        now.boottime, now.realtime);

        if (change) {
                changes_submit_own(core, now, change, "delivery", ASKER_DELIVERIES, 0);
                return true;
        }
        return requests_start(core, now) || deliveries_follow(core, now);
}

static bool decide_edits(Core *core, Instant now) {
        EditsWant want = edits_next(
                        core->edits, core->value, *consensus_leader(core->consensus), now.boottime);
        CoreEffect *effect;

        switch (want.kind) {
        case EDITS_NOTHING:
                return false;
        case EDITS_JUDGE:
                core_emit(core, CORE_JUDGE)->job = want.job;
                break;
        case EDITS_PROPOSE:
                effect = core_emit(core, CORE_EDITING);
                effect->number = want.number;
                effect->differences = want.differences;
                changes_submit(core, now, want.change, want.deadline, ASKER_EDIT, want.number);
                break;
        case EDITS_DONE:
                if (want.result->outcome == CHANGE_NO_QUORUM) {
                        g_free(want.result->text);
                        want.result->text = refusal_without_quorum(
                                        consensus_census(core->consensus, now.boottime), REFUSAL_NO_CHANGE);
                }
                effect = core_emit(core, CORE_EDITED);
                effect->number = want.number;
                effect->result = want.result;
                break;
        }
        return true;
}

/* Returns the effect if the caller of core_next() must carry it out. Returns NULL if the core has done that
 * itself, or if the effect became obsolete while it was queued. */
static CoreEffect *dispatch(Core *core, CoreEffect *effect_consumed, Instant now) {
        _cleanup_(core_effect_freep) CoreEffect *effect = effect_consumed;

        switch (effect->kind) {
        case CORE_PROBE:
                if (!probing_is_in_core(effect->probe.check))
                        break;
                probing_run_in_core(core, now, effect);
                return NULL;
        case CORE_SEND:
        case CORE_DELIVER:
                if (effect->number > 0 && deliveries_prepare(core, now, effect) == DELIVERY_DROPPED)
                        return NULL;
                break;
        case CORE_CANCEL:
                deliveries_cancelled(core, effect->number);
                break;
        default:
                break;
        }
        return TAKE_PTR(effect);
}

/* What this node does about itself and about the cluster as a whole. */
static bool decide_own(Core *core, Instant now) {
        return quorum_decide(core, now) || shutdown_decide(core, now) || heartbeat_url_decide(core, now) ||
               history_decide(core, now);
}

/* These come first, because a caller waits, and they cost little. */
static bool decide_for_callers(Core *core, Instant now) {
        return wait_probes_decide(core, now) || waits_decide(core, now) || refresh_decide(core, now);
}

static void note_idle(Core *core) {
        size_t n_peers;

        (void) value_slice(core->value, RECORD_PEER, &n_peers);
        if (core->decide_by == USEC_INFINITY)
                core->history.idle_until = n_peers == 1 ? core_deadline(core) : 0;
}

CoreEffect *core_next(Core *core, Instant now) {
        assert(core);

        now = core_now(core, now);
        for (;;) {
                CoreEffect *effect = g_queue_pop_head(&core->effects);
                _cleanup_(consensus_effect_freep) ConsensusEffect *said = NULL;

                if (effect) {
                        effect = dispatch(core, effect, now);
                        if (effect)
                                return effect;
                        continue;
                }
                said = consensus_effects_take(&core->consensus_effects);
                if (said)
                        take_consensus_effect(core, said, now);
                else if (!core->deciding)
                        break;
                else
                        core->deciding = note_clock(core) || decide_for_callers(core, now) ||
                                         level_decide(core, now) || probers_decide(core, now) ||
                                         gaps_decide(core, now) || path_tests_decide(core, now) ||
                                         beats_look(core, now) || decide_verdicts(core, now) ||
                                         decide_notifications(core, now) || decide_deliveries(core, now) ||
                                         decide_edits(core, now) || beats_submit(core, now) ||
                                         holders_look(core, now) || decide_own(core, now);
        }
        note_idle(core);
        return NULL;
}

/* ---- events ---- */

static void start_due_probes(Core *core, Instant now) {
        g_autoptr(GArray) due = g_array_new(FALSE, FALSE, sizeof(DueProbe));

        if (now.boottime < core->reschedule_at)
                return;
        if (core->reschedule_at > 0)
                configure_schedule(core, now);
        (void) schedule_set_clock(core->schedule, now.boottime, now.realtime);
        (void) schedule_take_due(core->schedule, now.boottime, due);
        for (unsigned i = 0; i < due->len; i++) {
                const DueProbe *d = &g_array_index(due, DueProbe, i);

                probing_request(core, (Record *) value_find(core->value, RECORD_CHECK, d->check->id),
                                /* round= */ 0, d->due_usec, now.boottime);
        }
}

void core_tick(Core *core, Instant now) {
        assert(core);

        now = core_now(core, now);
        if (consensus_deadline(core->consensus) <= now.boottime)
                consensus_tick(core->consensus, now.boottime, &core->consensus_effects);
        core->history.idle_until = MIN(core->history.idle_until, core->decide_by);
        core->decide_by = USEC_INFINITY;
        core->deciding = true;
        probing_start_waiting(core, now.boottime);
        start_due_probes(core, now);
}

/* One identity on two hosts could vote twice on a check, too. */
static bool counts(const Core *core, Instant now, const char *node_id) {
        PeerLife life;

        consensus_peer_life(core->consensus, now.boottime, node_id, &life);
        return life.problem != PEER_PROBLEM_TWO_HOSTS;
}

static int receive_for_consensus(Core *core, Instant now, const char *from, const char *method,
                const char *params, size_t size, char **reterr_text) {
        return consensus_receive(core->consensus, now.boottime, from, method, params, size,
                        &core->consensus_effects, reterr_text);
}

int core_receive(Core *core, Instant now, const char *from, const char *method, const char *params,
                size_t size, char **reterr_text) {
        CoordinatorNow instant;

        assert(core);

        now = core_now(core, now);
        core_happened(core, now);
        if (core->removed)
                return 0;
        if (g_str_has_prefix(method, "register."))
                return receive_for_consensus(core, now, from, method, params, size, reterr_text);
        if (strcmp(method, METHOD_SHUTDOWN) == 0) /* no sign of life, or a reboot would have no end */
                return shutdown_receive(core, now, from, params, size, reterr_text);
        consensus_note_message(core->consensus, now.boottime, from);
        if (strcmp(method, METHOD_CREDENTIALS) == 0)
                return holders_receive(core, from, params, size, reterr_text);
        if (strcmp(method, METHOD_TAKES_BEATS) == 0)
                return receivers_receive(core, from, params, size, reterr_text);
        if (strcmp(method, METHOD_CONTACT) == 0)
                return gaps_receive(core, now, from, params, size, reterr_text);
        if (strcmp(method, METHOD_QUORUM_TURN) == 0)
                return quorum_receive(core, now, from, params, size, reterr_text);
        if (g_str_has_prefix(method, "heartbeat."))
                return heartbeat_url_receive(core, now, from, method, params, size, reterr_text);
        if (strcmp(method, METHOD_DELIVER) == 0)
                return requests_receive(core, now, from, params, size, reterr_text);
        if (strcmp(method, METHOD_DELIVERED) == 0)
                return deliveries_receive(core, now, from, params, size, reterr_text);
        if (strcmp(method, METHOD_HISTORY_FETCH) == 0)
                return history_receive_fetch(core, now, from, params, size, reterr_text);
        if (strcmp(method, METHOD_HISTORY_ENTRIES) == 0)
                return history_receive_entries(core, now, from, params, size, reterr_text);
        if (!counts(core, now, from))
                return 0;
        if (strcmp(method, METHOD_WAIT_ASK) == 0)
                return wait_probes_receive(core, now, from, params, size, reterr_text);
        if (strcmp(method, METHOD_WAIT_VOTES) == 0)
                return waits_receive(core, now, from, params, size, reterr_text);
        instant = core_coordinator_now(core, now);
        return coordinator_receive(core->coordinator, from, method, params, size, &instant, reterr_text);
}

void core_connected(Core *core, Instant now, const char *node_id, uint64_t level) {
        CoordinatorNow instant;

        assert(core);

        core_happened(core, now);
        (void) g_hash_table_replace(core->connected, g_strdup(node_id), GSIZE_TO_POINTER(level));
        consensus_connected(core->consensus, now.boottime, node_id, &core->consensus_effects);
        instant = core_coordinator_now(core, now);
        coordinator_connected(core->coordinator, node_id, &instant);
        holders_announce(core, node_id);
        receivers_announce(core, node_id);
        waits_connected(core, node_id);
        copier_connected(core->history.copier, node_id);
}

void core_dialled(Core *core, Instant now, const DialEffect *dial, const char *problem) {
        assert(core);

        core_happened(core, core_now(core, now));
        consensus_dialled(core->consensus, now.boottime, dial, problem, &core->consensus_effects);
}

void core_disconnected(Core *core, Instant now, const char *node_id) {
        assert(core);

        now = core_now(core, now);
        core_happened(core, now);
        (void) g_hash_table_remove(core->connected, node_id);
        (void) g_hash_table_remove(core->receivers, node_id);
        deliveries_lose(core, now, node_id);
        (void) core_emit(core, CORE_HOLDERS);
}

void core_transferring(Core *core, Instant now, const char *node_id, uint64_t received) {
        consensus_note_transfer(core->consensus, now.boottime, node_id, received);
        copier_transferring(core->history.copier, node_id, now.boottime);
}

void core_sighted(Core *core, Instant now, const char *node_id, uint64_t incarnation, const char *host) {
        assert(core);
        consensus_sighted(core->consensus, now.boottime, node_id, incarnation, host);
}

void core_rejected(Core *core, Instant now, const char *node_id, Rejection rejection) {
        assert(core);
        consensus_rejected(core->consensus, now.boottime, node_id, rejection);
}

void core_barred(Core *core, Instant now, const char *by, const char *cluster_id, uint64_t version) {
        const ClusterMeta *meta = value_meta(core->value);
        g_autofree char *params = codec_encode_text(&removed_type, &(Removed){ .version = version });

        /* Consensus counts these reports. */
        if (meta && strcmp(meta->cluster_id, cluster_id) == 0)
                (void) core_receive(core, now, by, CONSENSUS_METHOD_REMOVED, params, strlen(params), NULL);
}

void core_written(Core *core, Instant now, uint64_t number, int error) {
        assert(core);

        core_happened(core, now);
        consensus_persisted(core->consensus, now.boottime, number, error, &core->consensus_effects);
}

uint64_t core_edit(Core *core, Instant now, const EditRequest *request) {
        assert(core);

        core_happened(core, now);
        return edits_add(core->edits, request, ++core->last_number, now.boottime);
}

size_t core_edit_bytes(const Core *core) {
        return edits_bytes(core->edits);
}

void core_judged(Core *core, Instant now, EditJob *job) {
        assert(core);

        core_happened(core, now);
        edits_judged(core->edits, job);
}

/* ---- questions ---- */

usec_t core_deadline(const Core *core) {
        usec_t deadline = core->reschedule_at ?: schedule_next_deadline(core->schedule);

        deadline = MIN(deadline, throttle_next_deadline(core->throttle));
        deadline = MIN(deadline, consensus_deadline(core->consensus));
        if (core->decide_by != USEC_INFINITY) /* that tick recomputes the other deadlines */
                return MIN(deadline, core->decide_by);
        deadline = MIN(deadline, core->look_at);
        deadline = MIN(deadline, coordinator_next_deadline(core->coordinator));
        deadline = MIN(deadline, notifier_deadline(core->notifier));
        deadline = MIN(deadline, deliveries_deadline(core));
        deadline = MIN(deadline, MIN(beats_deadline(core), path_tests_deadline(core)));
        deadline = MIN(deadline, quorum_deadline(core->quorum));
        deadline = MIN(deadline, shutdown_deadline(core));
        deadline = MIN(deadline, heartbeat_url_deadline(core));
        deadline = MIN(deadline, history_deadline(core));
        deadline = MIN(deadline, MIN(refresh_deadline(core), waits_deadline(core)));
        return MIN(deadline, edits_deadline(core->edits));
}

const Value *core_value(const Core *core) {
        return core->value;
}

const Consensus *core_consensus(const Core *core) {
        return core->consensus;
}

bool core_is_removed(const Core *core) {
        return core->removed;
}

void core_set_open_notes(Core *core, GPtrArray *notes) {
        notifier_set_open_notes(core->notifier, notes);
}

const GPtrArray *core_open_notes(const Core *core) {
        return notifier_open_notes(core->notifier);
}

GPtrArray *core_withheld(const Core *core, const char *check_id) {
        return notifier_withheld(core->notifier, check_id);
}
