/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Keeps the input of check_voters() current.
 *
 * The master commits which nodes are absent, so that other nodes take over their checks. Each such commit
 * restarts the rounds of the checks that move. So a node that returns stays on standby until it has settled,
 * and a node that flaps moves its checks only once. */

#include <string.h>

#include "cluster/each-host.h"
#include "cluster/hosts.h"
#include "core/state.h"

/* A voter must receive the rounds, and its votes must arrive and count. */
static bool can_vote(const Core *core, Instant now, const char *node_id) {
        const Heartbeat *heartbeat = consensus_heartbeat(core->consensus, now.boottime, node_id, NULL);
        PeerLife life;

        if (strcmp(node_id, core->node_id) == 0)
                return true;
        consensus_peer_life(core->consensus, now.boottime, node_id, &life);
        return heartbeat && g_strcmp0(heartbeat->leader, core->node_id) == 0 &&
               life.problem == PEER_PROBLEM_NONE;
}

static void watch_nodes(Core *core, Instant now) {
        ProberWatch *watch = &core->probers;
        const RecordDigest peers = value_hash_of(core->value, RECORD_BIT(RECORD_PEER));
        const uint64_t term = consensus_term(core->consensus);
        const bool starts = term != watch->term || memcmp(&peers, &watch->peers, sizeof peers) != 0;

        watch->term = term;
        watch->peers = peers;
        for (size_t i = 0; i < MIN(value_n_voters(core->value), PEERS_MAX); i++) {
                const bool can = can_vote(core, now, value_voter(core->value, i));

                if (starts || can != watch->nodes[i].can_vote)
                        watch->nodes[i] = (WatchedProber){ .can_vote = can, .since = now.boottime };
        }
}

static Standing judge_node(const Core *core, Instant now, size_t rank) {
        const WatchedProber *node = &core->probers.nodes[rank];
        const char *node_id = value_voter(core->value, rank);
        const Standing standing = node_standing(core->value, node_id);
        const usec_t lasted = now.boottime - node->since;

        if (!node->can_vote)
                return lasted >= core->probers.timing.dead_after ? STANDING_ABSENT : standing;
        if (standing == STANDING_ACTIVE || lasted >= core->probers.timing.settle)
                return STANDING_ACTIVE;
        return STANDING_STANDBY;
}

static char **list_nodes(const Core *core, Instant now, Standing standing) {
        g_autoptr(GStrvBuilder) list = g_strv_builder_new();

        for (size_t i = 0; i < MIN(value_n_voters(core->value), PEERS_MAX); i++)
                if (judge_node(core, now, i) == standing)
                        g_strv_builder_add(list, value_voter(core->value, i));
        return g_strv_builder_end(list);
}

/* The digest spares a visit of all checks in each second while a node is down. */
static bool is_needed(Core *core) {
        const RecordDigest inputs =
                        value_hash_of(core->value, RECORD_BIT(RECORD_META) | RECORD_BIT(RECORD_REACH));

        if (memcmp(&inputs, &core->probers.inputs, sizeof inputs) != 0) {
                core->probers.inputs = inputs;
                core->probers.is_needed = voters_follow_standing(core->value);
        }
        return core->probers.is_needed;
}

/* A node votes again as soon as its window ends. While its services start, only DOWN waits. */
static char **list_in_maintenance(const Core *core, Instant now) {
        const uint64_t nodes = nodes_in_maintenance(core->value, now.realtime);

        return nodes != 0 && value_has_check_of_each_host(core->value) ? nodes_from_mask(core->value, nodes)
                                                                       : NULL;
}

/* NULL: all nodes are active, or their standing has no effect. */
static Probers *judge_nodes(Core *core, Instant now) {
        _cleanup_(probers_freep) Probers *probers = probers_new();

        probers->standby = list_nodes(core, now, STANDING_STANDBY);
        probers->absent = list_nodes(core, now, STANDING_ABSENT);
        probers->in_maintenance = list_in_maintenance(core, now);
        if (!*probers->standby && !*probers->absent && !probers->in_maintenance)
                return NULL;
        return is_needed(core) ? TAKE_PTR(probers) : NULL;
}

/* This needs no deadline: a node with peers wakes up at each heartbeat. */
bool probers_decide(Core *core, Instant now) {
        _cleanup_(probers_freep) Probers *probers = NULL;
        _cleanup_(delta_freep) Delta *delta = NULL;

        if (now.boottime < core->probers.look_at || !core_is_master(core, now))
                return false;
        core->probers.look_at = now.boottime + core->probers.timing.heartbeat / 2;
        watch_nodes(core, now);
        probers = judge_nodes(core, now);
        if (probers_equal(probers, value_object(core->value, RECORD_PROBERS, "")))
                return false;

        delta = delta_new();
        if (probers)
                delta_put_object(delta, RECORD_PROBERS, TAKE_PTR(probers));
        else
                delta_delete(delta, RECORD_PROBERS, "");
        changes_submit_own(core, now, change_from_delta(core->value, delta), "probers", ASKER_NONE, 0);
        return true;
}
