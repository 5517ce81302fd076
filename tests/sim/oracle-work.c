/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A node does the work that the master asks for, and no other: probes, views and deliveries. */

#include <string.h>

#include "../inside.h"
#include "core/messages.h"
#include "delivery/notices.h"
#include "oracle.h"
#include "verdict/messages.h"
#include "wire/codec.h"

#define VIEWS_WITHIN_USEC (1100 * USEC_PER_MSEC) /* the master pushes views once a second */

/* ---- probes and views ---- */

static const Check *first_check(const SimNode *node) {
        size_t n;
        Record *const *checks = value_slice(core_value(node->core), RECORD_CHECK, &n);

        return n > 0 ? checks[0]->object : NULL;
}

/* The greeting was queued after the last turn, so it must contain the observations from before. */
static void sends_empty_greeting(Sim *sim, const SimNode *node) {
        usec_t now = sim_clock(sim, node);
        g_autoptr(GPtrArray) own = verdict_own_observations(core_verdict(node->core), now);

        for (unsigned i = 0; i < own->len; i++)
                if (((const Observation *) g_ptr_array_index(own, i))->age > now - node->seen.turn_ended)
                        sim_fail(sim, "n%d does not send its observations to a new leader", node->index);
}

/* If the change conflicts, its first half must be proposed again without new rounds. */
void work_decides(Sim *sim, SimNode *node, const Change *change) {
        const ChangeOp *first = NULL;
        unsigned n = 0;

        FOREACH (const ChangeOp, op, change->ops)
                if (strcmp(op->kind, "status") == 0 && n++ == 0)
                        first = op;
        node->seen.batch_at = sim->now;
        g_free(node->seen.first_of_batch);
        node->seen.first_of_batch = finding(FOUND_BATCH, n > 1) && !sim->faults && node->disk.stuck_until > 0
                                                    ? g_strdup(first->id)
                                                    : NULL;
}

void work_committed(Sim *sim, SimNode *node, const CoreEffect *effect) {
        g_autoptr(GPtrArray) own = verdict_own_observations(core_verdict(node->core), sim_clock(sim, node));

        for (unsigned i = 0; i < own->len; i++) {
                const char *id = ((const Observation *) g_ptr_array_index(own, i))->check_id;
                const Check *before = value_object(effect->commit.before, RECORD_CHECK, id);

                if (before && check_probes_differently(
                                              before, value_object(effect->commit.after, RECORD_CHECK, id)))
                        sim_fail(sim, "n%d keeps a vote about the previous target of %s", node->index, id);
        }
        memset(node->seen.views_due, 0, sizeof node->seen.views_due); /* checks or peers may be gone */
        node->seen.is_reconfigured = true;
        marks_committed(sim, node, effect->commit.before, effect->commit.after);
        voters_committed(sim, node, effect->commit.before, effect->commit.after);
        if (value_n_voters(effect->commit.before) != value_n_voters(effect->commit.after)) {
                node->seen.voters_changed = sim->now;
                g_clear_pointer(&node->seen.first_of_batch, g_free); /* the new voters repeat all rounds */
        }
        if (value_find(effect->commit.before, RECORD_STATUS, node->seen.first_of_batch) !=
                        value_find(effect->commit.after, RECORD_STATUS, node->seen.first_of_batch))
                g_clear_pointer(&node->seen.first_of_batch, g_free);
}

void work_leader(Sim *sim, const SimNode *node) {
        const Check *check = first_check(node);
        _cleanup_(check_view_freep) CheckView *view = NULL;

        if (!check || node->has_backlog || *consensus_leader(node_consensus(node)))
                return;
        view = verdict_view(
                        core_verdict(node->core), check->id, /* with_votes= */ false, sim_clock(sim, node));
        if (view->live)
                sim_fail(sim, "n%d has no master and shows the votes of the last one", node->index);
}

void work_counts_no_absent_voter(Sim *sim) {
        const SimNode *master = faults_leader(sim);
        const Check *check = master ? first_check(master) : NULL;
        _cleanup_(check_view_freep) CheckView *view = NULL;

        if (!check || !oracle_votes_on(core_value(master->core), check, /* voter= */ 1))
                return;
        view = verdict_view(core_verdict(master->core), check->id, /* with_votes= */ false,
                        sim_clock(sim, master));
        if (view->ok + view->not_ok + view->abstained == view->total)
                sim_fail(sim, "n%d counts the vote of a node that has long been down", master->index);
}

static void probes_are_current(Sim *sim, const SimNode *node) {
        for (unsigned i = 0; i < node->probes->len; i++) {
                const Check *probed = ((const SimProbe *) g_ptr_array_index(node->probes, i))->check;
                const Check *check = value_object(core_value(node->core), RECORD_CHECK, probed->id);

                if (probed->type != CHECK_HTTP && (!check || check_probes_differently(check, probed)))
                        sim_fail(sim, "n%d still probes the previous target of %s", node->index, probed->id);
        }
}

/* ---- deliveries ---- */

/* NULL: not pending, as far as the node knows */
static const Recipient *find_pending(const SimNode *node, const char *notice_id, const char *address) {
        const Notice *notice = value_object(core_value(node->core), RECORD_NOTICE, notice_id);
        const Recipient *recipient = notice ? notice_recipient(notice, address) : NULL;

        return recipient && recipient->state == DELIVERY_OWED ? recipient : NULL;
}

static char *request_key(const SimNode *sender, const char *notice_id, const char *recipient) {
        return g_strjoin(" ", sender->id, notice_id, recipient, nullptr);
}

static void sends_request(Sim *sim, SimNode *node, const SimNode *to, const char *text) {
        _cleanup_(deliver_params_freep) DeliverParams *params = NULL;

        if (codec_decode(&deliver_params_type, text, strlen(text), (void **) &params, NULL) < 0)
                return; /* the receiver fails the seed */
        sim_say(sim, node, "has n%d send what follows", to->index);
        oracle_starts(sim, node, params->notice, params->recipient);
        sim->count.passed_on++;
        if (params->is_test)
                return;
        if (!node_acts(sim, node))
                sim_fail(sim, "n%d asks for a delivery without a lease", node->index);
        g_hash_table_replace(sim->oracle->requests, request_key(to, params->notice, params->recipient),
                        g_memdup2(&sim->now, sizeof sim->now));
        (void) deliver_params_free(node->seen.request);
        node->seen.request = TAKE_PTR(params);
        node->seen.request_to = to->index;
}

static char *sent_key(const SimNode *node, const char *notice_id, const char *recipient) {
        return g_strdup_printf("%d %u %s %s", node->index, node->life, notice_id, recipient);
}

/* A paused node may read a request after its master has lost the lease and got it back. That master has
 * noted the attempt as in doubt, and cannot know when the message arrives. */
bool work_has_given_up(Sim *sim, const SimNode *node, const SimAttempt *attempt) {
        g_autofree char *key = request_key(node, attempt->notice_id, attempt->recipient);
        const usec_t *asked_at = g_hash_table_lookup(sim->oracle->requests, key);
        const SimNode *master = sim_find(sim, consensus_leader(node_consensus(node)));

        return !attempt->is_own && asked_at && master && *asked_at < master->seen.lease_changed_at;
}

void work_delivered(Sim *sim, const SimNode *node, const SimAttempt *attempt) {
        g_hash_table_add(sim->oracle->sent, sent_key(node, attempt->notice_id, attempt->recipient));
}

void work_delivers(Sim *sim, const SimNode *node, const CoreEffect *effect) {
        const char *id = effect->deliver.message->notice_id;
        g_autofree char *request = request_key(node, id, effect->deliver.recipient);
        g_autofree char *sent = sent_key(node, id, effect->deliver.recipient);

        if (strcmp(id, BAD_NAME) == 0)
                sim_fail(sim, "n%d sends with an outdated alert", node->index);
        if (!value_find(core_value(node->core), RECORD_NOTICE, id))
                return; /* a test */
        if (g_hash_table_contains(sim->oracle->sent, sent))
                sim_fail(sim, "n%d repeats a message that it has delivered itself", node->index);
        if (!find_pending(node, id, effect->deliver.recipient))
                sim_fail(sim, "n%d sends a notification that is not pending", node->index);
        if (!node_acts(sim, node) && !g_hash_table_contains(sim->oracle->requests, request))
                sim_fail(sim, "n%d sends without a lease, and no master asked for it", node->index);
}

void work_attempted(SimNode *node, const CoreEffect *effect) {
        if (node->seen.request && strcmp(node->seen.request->notice, effect->attempt.notice->id) == 0)
                node->seen.request = deliver_params_free(node->seen.request);
}

static const Recipient *find_requested(const SimNode *node) {
        const DeliverParams *request = node->seen.request;

        return request && !node->has_backlog ? find_pending(node, request->notice, request->recipient)
                                             : NULL;
}

void work_disconnected(Sim *sim, const SimNode *node, int from) {
        if (node_acts(sim, node) && node->seen.request_to == from && find_requested(node))
                sim_fail(sim, "n%d waits for an answer on a closed connection", node->index);
}

void work_lease_changed(Sim *sim, SimNode *node) {
        const Recipient *requested = find_requested(node);

        if (requested && !requested->in_doubt && !node_acts(sim, node) && core_is_settled(node->core))
                sim_fail(sim, "n%d forgets that n%d may have sent a message", node->index,
                                node->seen.request_to);
        node->seen.request = deliver_params_free(node->seen.request);
        node->seen.lease_changed_at = sim->now;
        g_clear_pointer(&node->seen.first_of_batch, g_free);
        memset(node->seen.views_due, 0, sizeof node->seen.views_due);
}

static void cancelled_is_in_doubt(Sim *sim, SimNode *node) {
        const SimAttempt *attempt = node->seen.cancelled;
        const Recipient *recipient = find_pending(node, attempt->notice_id, attempt->recipient);

        if (recipient && !recipient->in_doubt)
                sim_fail(sim, "n%d forgets that %s may have arrived", node->index, attempt->name);
        g_clear_pointer(&node->seen.cancelled, attempt_free);
}

/* ---- messages and turns ---- */

void work_sends(Sim *sim, SimNode *node, const SimNode *to, const char *method, const char *params) {
        if (strcmp(method, METHOD_DELIVER) == 0)
                sends_request(sim, node, to, params);
        else if (strcmp(method, METHOD_VIEWS) == 0)
                node->seen.views_due[to->index] = 0;
        else if (finding(FOUND_EMPTY_GREETING, strcmp(params, "{\"greets\":true}") == 0))
                sends_empty_greeting(sim, node);
}

void work_receives(Sim *sim, SimNode *node, const SimEvent *message) {
        if (strcmp(message->method, METHOD_OBSERVE) == 0 &&
                        finding(FOUND_GREETING, strstr(message->params, "\"greets\":true")) &&
                        node_acts(sim, node) && first_check(node) &&
                        value_peer(core_value(node->core), message->from_id))
                node->seen.views_due[message->from] = sim_clock(sim, node) + VIEWS_WITHIN_USEC;
}

void work_turn_ended(Sim *sim, SimNode *node) {
        SimSeen *seen = &node->seen;

        seen->turn_ended = sim_clock(sim, node);
        self_watch_turn_ended(sim, node);
        if (seen->is_reconfigured)
                probes_are_current(sim, node);
        seen->is_reconfigured = false;
        if (seen->cancelled && core_is_settled(node->core))
                cancelled_is_in_doubt(sim, node);
        for (int i = 0; i < NODES_MAX; i++)
                if (seen->views_due[i] > 0 && seen->views_due[i] < seen->turn_ended)
                        sim_fail(sim, "n%d sends no views to n%d, which asked for them", node->index, i);
        for (unsigned i = 0; i < node->attempts->len; i++)
                if (((const SimAttempt *) g_ptr_array_index(node->attempts, i))->is_own &&
                                !node_acts(sim, node))
                        sim_fail(sim, "n%d has no lease and does not cancel a delivery", node->index);
}
