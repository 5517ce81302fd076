/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "crowd.h"

#include <string.h>

#include "../inside.h"
#include "base/uuid.h"
#include "consensus/messages.h"
#include "verdict/messages.h"

#define STEP_USEC (10 * USEC_PER_MSEC)
#define WALL_USEC (UINT64_C(1778598000) * USEC_PER_SEC)

/* A CORE_SEND that arrives, or a CORE_PROBE that ends. */
typedef struct CrowdEvent {
        usec_t at;
        const CrowdNode *from;
        CoreEffect *effect;
} CrowdEvent;

static void event_free(void *data) {
        CrowdEvent *event = data;

        (void) core_effect_free(event->effect);
        g_free(event);
}

static Instant crowd_now(const Crowd *crowd) {
        return (Instant){ crowd->now, WALL_USEC + crowd->now };
}

static bool are_linked(const CrowdNode *a, const CrowdNode *b) {
        return a != b && a->core && b->core && !a->is_cut_off && !b->is_cut_off;
}

/* ---- effects ---- */

static void count_message(CrowdNode *node, const SendEffect *send) {
        Count count = COUNT_OTHERS;

        if (g_str_equal(send->method, METHOD_OBSERVE) || g_str_equal(send->method, METHOD_ROUND))
                count = COUNT_VOTES;
        else if (g_str_equal(send->method, METHOD_VIEWS))
                count = COUNT_VIEWS;
        else if (g_str_equal(send->method, CONSENSUS_METHOD_HEARTBEAT))
                count = COUNT_HEARTBEATS;
        node->counts.of[count]++;
        node->counts.of[count + 1] += strlen(send->params);
}

static void later(const Crowd *crowd, const CrowdNode *from, CrowdNode *to, CoreEffect *effect_consumed) {
        const CrowdEvent event = { crowd->now + STEP_USEC, from, effect_consumed };

        g_queue_push_tail(&to->inbox, g_memdup2(&event, sizeof event));
}

/* A repeat has the same ID. Items about nodes have no target. */
static void note_delivery(Crowd *crowd, const CrowdNode *node, const char *notice_id) {
        const Notice *notice = value_object(core_value(node->core), RECORD_NOTICE, notice_id);

        if (!notice || !g_hash_table_add(crowd->delivered, g_strdup(notice_id)))
                return;
        FOREACH (const NoticeItem, item, notice->items) {
                CrowdTarget *target =
                                g_hash_table_lookup(crowd->by_check_id, notice_item_check_id(item) ?: "");

                if (!target)
                        continue;
                if (item->event == NOTICE_DOWN)
                        target->n_down++;
                else if (item->event == NOTICE_RECOVERED)
                        target->n_recovered++;
                else
                        target->n_other++;
        }
}

static void deliver(Crowd *crowd, CrowdNode *node, const CoreEffect *effect) {
        const bool works =
                        !node->is_cut_off && core_may_deliver(node->core, crowd_now(crowd), effect->number);

        if (works)
                note_delivery(crowd, node, effect->deliver.message->notice_id);
        core_delivered(node->core, crowd_now(crowd), effect->number,
                        &(AttemptOutcome){ .result = works ? ATTEMPT_DELIVERED : ATTEMPT_UNREACHED,
                                        .answer = "" });
}

static void carry_out(Crowd *crowd, CrowdNode *node, CoreEffect *effect_consumed) {
        _cleanup_(core_effect_freep) CoreEffect *effect = effect_consumed;
        CrowdNode *to;

        switch (effect->kind) {
        case CORE_WRITE:
                core_written(node->core, crowd_now(crowd), effect->number, /* error= */ 0);
                break;
        case CORE_SEND:
                to = g_hash_table_lookup(crowd->by_node_id, effect->send.node);
                if (!are_linked(node, to))
                        break;
                count_message(node, &effect->send);
                count_message(to, &effect->send);
                later(crowd, node, to, TAKE_PTR(effect));
                break;
        case CORE_PROBE:
                node->counts.of[COUNT_PROBES]++;
                later(crowd, node, node, TAKE_PTR(effect));
                break;
        case CORE_DELIVER:
                deliver(crowd, node, effect);
                break;
        default:
                break;
        }
}

/* ---- time ---- */

static Observation *observe(const Crowd *crowd, const CrowdNode *node, const char *check_id) {
        const CrowdTarget *target = g_hash_table_lookup(crowd->by_check_id, check_id);
        const bool fails = target->fails || node->sees_all_down || node->is_cut_off;

        return observation_copy(&(Observation){ .result = fails ? OBSERVATION_FAILED : OBSERVATION_OK,
                        .detail = (char *) (fails ? "connection refused" : ""),
                        .address = (char *) "192.0.2.1:443",
                        .total = STEP_USEC,
                        .connect = STEP_USEC });
}

static void receive(Crowd *crowd, CrowdNode *node, const CrowdEvent *event) {
        const CoreEffect *effect = event->effect;

        if (effect->kind == CORE_PROBE)
                core_probed(node->core, crowd_now(crowd), effect->number,
                                observe(crowd, node, effect->probe.check->id));
        else if (are_linked(event->from, node))
                g_assert_cmpint(core_receive(node->core, crowd_now(crowd), event->from->id,
                                                effect->send.method, effect->send.params,
                                                strlen(effect->send.params), NULL),
                                ==, 0);
}

static void step(Crowd *crowd, CrowdNode *node) {
        CrowdEvent *event;

        while ((event = g_queue_peek_head(&node->inbox)) && event->at <= crowd->now) {
                receive(crowd, node, g_queue_pop_head(&node->inbox));
                event_free(event);
        }
        if (core_deadline(node->core) > crowd->now)
                return;
        core_tick(node->core, crowd_now(crowd));
        for (CoreEffect *effect; (effect = core_next(node->core, crowd_now(crowd)));)
                carry_out(crowd, node, effect);
}

void crowd_play(Crowd *crowd, usec_t lasts) {
        for (const usec_t end = crowd->now + lasts; crowd->now < end; crowd->now += STEP_USEC)
                for (unsigned i = 0; i < crowd->n_nodes; i++)
                        if (crowd->nodes[i].core)
                                step(crowd, &crowd->nodes[i]);
}

CrowdNode *crowd_master(Crowd *crowd) {
        for (unsigned i = 0; i < crowd->n_nodes; i++)
                if (crowd->nodes[i].core && core_is_master(crowd->nodes[i].core, crowd_now(crowd)))
                        return &crowd->nodes[i];
        g_error("the cluster has no master");
}

/* ---- nodes ---- */

static void tell_connected(Core *core, Instant now, const char *node_id) {
        core_connected(core, now, node_id, LEVEL_OWN);
}

static void tell_links(
                Crowd *crowd, CrowdNode *node, void (*tell)(Core *core, Instant now, const char *node_id)) {
        for (CrowdNode *other = crowd->nodes; other < crowd->nodes + crowd->n_nodes; other++) {
                if (!are_linked(node, other))
                        continue;
                tell(node->core, crowd_now(crowd), other->id);
                tell(other->core, crowd_now(crowd), node->id);
        }
}

void crowd_start(Crowd *crowd, CrowdNode *node) {
        const uint64_t seed = crowd->now + (uint64_t) (node - crowd->nodes);

        node->disk.vote = (char *) "";
        node->disk.accepted = node->disk.committed;
        node->disk.accepted_term = node->disk.committed_term;
        node->disk.accepted_seq = node->disk.committed_seq;
        node->core = core_new(&(CoreSetup){ .node_id = node->id,
                                              .seed = 3 * seed,
                                              .incarnation = seed,
                                              .durable = &node->disk },
                        crowd_now(crowd));
        node->disk.committed = value_unref(node->disk.committed);
        tell_links(crowd, node, tell_connected);
}

void crowd_stop(Crowd *crowd, CrowdNode *node) {
        const Consensus *consensus = core_consensus(node->core);

        tell_links(crowd, node, core_disconnected);
        node->disk = (Durable){ .term = consensus_term(consensus),
                .committed_term = consensus_committed_term(consensus),
                .committed_seq = consensus_committed_seq(consensus),
                .committed = value_ref(consensus_committed(consensus)) };
        node->core = core_free(node->core);
        g_queue_clear_full(&node->inbox, event_free);
}

void crowd_cut_off(Crowd *crowd, CrowdNode *node, bool is_cut_off) {
        tell_links(crowd, node, core_disconnected);
        node->is_cut_off = is_cut_off;
        tell_links(crowd, node, tell_connected);
}

/* ---- the first value ---- */

static void put_peer(Delta *delta, unsigned i, uint64_t *seed) {
        Peer *peer = peer_new();

        peer->node_id = uuid_new(seed);
        peer->name = g_strdup_printf("node-%u", i);
        peer->advertise = g_strdup_printf("192.0.2.%u:9901", i + 1);
        peer->fingerprint = g_strdup_printf("sha256:%064x", i);
        peer->order = i + 1;
        delta_put_object(delta, RECORD_PEER, peer);
}

static void put_check(Delta *delta, char *id, unsigned i) {
        g_autofree char *name = g_strdup_printf("check-%u", i);

        delta_put_object(delta, RECORD_CHECK,
                        check_copy(&(Check){ .id = id,
                                        .name = name,
                                        .type = CHECK_TCP,
                                        .target = (char *) "192.0.2.1:443",
                                        .order = PEERS_MAX + 2 + i,
                                        .revision = 1 }));
        delta_put_object(delta, RECORD_STATUS,
                        check_status_copy(&(CheckStatus){ .check_id = id,
                                        .state = CHECK_UP,
                                        .since = WALL_USEC,
                                        .transitions = 1,
                                        .was_known = true }));
}

static Value *first_value(const Crowd *crowd, uint64_t *seed) {
        _cleanup_(value_unrefp) Value *empty = value_new_empty();
        _cleanup_(delta_freep) Delta *delta = delta_new();

        delta_put_object(delta, RECORD_META,
                        cluster_meta_copy(&(ClusterMeta){ .cluster_id = (char *) "crowd",
                                        .version = 1,
                                        .probes = (char *) "3",
                                        .next_order = PEERS_MAX + 2 + CHECKS_MAX,
                                        .next_change = 1 }));
        delta_put_object(delta, RECORD_ALERT,
                        alert_copy(&(Alert){ .id = (char *) "ops",
                                        .name = (char *) "ops",
                                        .type_name = (char *) "smtp",
                                        .is_default = true,
                                        .smtp_host = (char *) "mail.example",
                                        .smtp_from = (char *) "quptime@example.com",
                                        .smtp_to = (char *[]){ (char *) "ops@example.com", NULL },
                                        .order = PEERS_MAX + 1,
                                        .revision = 1 }));
        for (unsigned i = 0; i < crowd->n_nodes; i++)
                put_peer(delta, i, seed);
        for (unsigned i = 0; i < crowd->n_checks; i++)
                put_check(delta, crowd->targets[i].id, i);
        return value_apply(empty, delta);
}

Crowd *crowd_new(unsigned n_nodes, unsigned n_checks) {
        Crowd *crowd = g_new0(Crowd, 1);
        _cleanup_(value_unrefp) Value *value = NULL;
        uint64_t seed = 1;

        crowd->now = USEC_PER_HOUR;
        crowd->n_nodes = n_nodes;
        crowd->n_checks = n_checks;
        crowd->targets = g_new0(CrowdTarget, n_checks);
        crowd->by_check_id = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        crowd->by_node_id = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        crowd->delivered = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        for (CrowdTarget *target = crowd->targets; target < crowd->targets + n_checks; target++) {
                target->id = uuid_new(&seed);
                g_hash_table_insert(crowd->by_check_id, target->id, target);
        }

        value = first_value(crowd, &seed);
        for (unsigned i = 0; i < n_nodes; i++) {
                CrowdNode *node = &crowd->nodes[i];

                node->id = g_strdup(value_voter(value, i));
                node->disk = (Durable){
                        .term = 1, .committed_term = 1, .committed_seq = 1, .committed = value_ref(value)
                };
                g_hash_table_insert(crowd->by_node_id, node->id, node);
                crowd_start(crowd, node);
        }
        return crowd;
}

void crowd_free(Crowd *crowd) {
        for (CrowdNode *node = crowd->nodes; node < crowd->nodes + crowd->n_nodes; node++) {
                g_queue_clear_full(&node->inbox, event_free);
                (void) core_free(node->core);
                (void) value_unref(node->disk.committed);
        }
        g_hash_table_unref(crowd->by_check_id);
        g_hash_table_unref(crowd->by_node_id);
        g_hash_table_unref(crowd->delivered);
        g_free(crowd->targets);
        g_free(crowd);
}
