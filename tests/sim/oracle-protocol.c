/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The rules of the consensus, checked on the messages that nodes exchange. A broken rule leads to two
 * masters only after several more faults. Here it fails at once. */

#include <stdlib.h>
#include <string.h>

#include "consensus/messages.h"
#include "oracle.h"

/* key: with its quotes and colon. Decoding each ping would double the time of a run. */
static uint64_t number_in(const char *params, const char *key) {
        const char *at = strstr(params, key);

        return at ? strtoull(at + strlen(key), NULL, 10) : 0;
}

static usec_t election_on_disk(const Sim *sim, const SimNode *node) {
        const ClusterMeta *meta = value_meta(node->disk.accepted);

        return meta && meta->election_timeout > 0 ? meta->election_timeout : sim->timing.election_default;
}

static void sends_ping(Sim *sim, SimNode *node, const SimNode *to, const char *params) {
        node->seen.led_term = number_in(params, "\"term\":");
        (void) finding(FOUND_PING, node->seen.led_term > 0);
        if (node->seen.led_term <= node->seen.ended_term && !node->has_backlog)
                sim_fail(sim, "n%d leads after a failed write or a handover", node->index);
}

static void sends_pong(Sim *sim, SimNode *node, const SimNode *to, const char *params) {
        usec_t promised = number_in(params, "\"election_timeout\":");

        if (!finding(FOUND_PROMISE, promised > 0) || node->has_backlog)
                return;
        if (promised > election_on_disk(sim, node))
                sim_fail(sim, "n%d promises a longer silence than it would keep after a restart",
                                node->index);
        (void) finding(FOUND_ECHO, number_in(params, "\"sent\":") > 0);
        if (number_in(params, "\"sent\":") == node->seen.ping_sent)
                node->seen.silent_until = node->seen.ping_received + promised;
}

static void sends_heartbeat(Sim *sim, SimNode *node, const SimNode *to, const char *params) {
        uint64_t term = number_in(params, "\"term\":");

        if (finding(FOUND_HEARTBEAT, term > 0) && term > node->disk.term && !node->has_backlog)
                sim_fail(sim, "n%d reports a term that is not on its disk", node->index);
}

static void sends_vote_request(Sim *sim, SimNode *node, const SimNode *to, const char *params) {
        uint64_t term = number_in(params, "\"term\":");

        if (finding(FOUND_PRE_VOTE, term > 0 && strstr(params, "\"trial\":true")))
                node->seen.trial_term = term;
        else if (term > node->seen.trial_term && number_in(params, "\"handover\":") == 0)
                sim_fail(sim, "n%d starts an election without a pre-vote", node->index);
}

static void sends_vote(Sim *sim, SimNode *node, const SimNode *to, const char *params) {
        const SimDisk *disk = &node->disk;
        uint64_t term = number_in(params, "\"term\":");

        if (sim_clock(sim, node) < node->seen.started + node->seen.least_election)
                sim_fail(sim, "n%d votes within E after its start", node->index);
        if (term == node->seen.false_vote_term)
                sim_fail(sim, "n%d breaks its silence for a handover of another term", node->index);
        if (finding(FOUND_GRANTED_VOTE, term > 0 && strstr(params, "\"granted\":true") &&
                                                        !strstr(params, "\"trial\":true")) &&
                        (disk->term < term || (disk->term == term && strcmp(disk->vote, to->id) != 0)))
                sim_fail(sim, "n%d grants a vote that is not on its disk", node->index);
}

static void sends_handover(Sim *sim, SimNode *node, const SimNode *to, const char *params) {
        bool may_be_leaving = node->seen.shuts_down || sim->count.edits > 0 ||
                              g_hash_table_contains(sim->removable, node->id);

        node->seen.ended_term = node->seen.led_term;
        if (node->has_backlog)
                return;
        if (!may_be_leaving && node->seen.last_bytes > 0 &&
                        sim_clock(sim, node) < node->seen.last_bytes + USEC_PER_SEC)
                sim_fail(sim, "n%d hands over right after it sent a message", node->index);
        if (!oracle_has_stored(sim, to, &node->disk))
                sim_fail(sim, "n%d hands over to n%d, which is not up to date", node->index, to->index);
        if (!may_be_leaving && sim_clock(sim, node) < node->seen.heard_since[to->index] + sim->timing.settle)
                sim_fail(sim, "n%d hands over to n%d, which has only just returned", node->index, to->index);
}

void protocol_sends(Sim *sim, SimNode *node, const SimNode *to, const char *method, const char *params) {
        static const struct {
                const char *method;
                void (*check)(Sim *sim, SimNode *node, const SimNode *to, const char *params);
        } rules[] = {
                { CONSENSUS_METHOD_PING, sends_ping },
                { CONSENSUS_METHOD_PONG, sends_pong },
                { CONSENSUS_METHOD_HEARTBEAT, sends_heartbeat },
                { CONSENSUS_METHOD_VOTE, sends_vote_request },
                { CONSENSUS_METHOD_VOTED, sends_vote },
                { CONSENSUS_METHOD_HANDOVER, sends_handover },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rules); i++)
                if (strcmp(method, rules[i].method) == 0) {
                        rules[i].check(sim, node, to, params);
                        return;
                }
}

void protocol_receives(Sim *sim, SimNode *node, int from, const char *method, const char *params) {
        SimSeen *seen = &node->seen;
        usec_t now = sim_clock(sim, node);

        self_watch_hears(sim, node, from);
        if (seen->heard_at[from] == 0 || now - seen->heard_at[from] > sim->timing.dead_after)
                seen->heard_since[from] = now;
        seen->heard_at[from] = now;
        seen->least_election = MIN(seen->least_election, election_on_disk(sim, node));

        if (strcmp(method, CONSENSUS_METHOD_PING) == 0 &&
                        seen->ping_sent != number_in(params, "\"sent\":")) {
                seen->ping_sent = number_in(params, "\"sent\":");
                seen->ping_received = now;
        } else if (strcmp(method, CONSENSUS_METHOD_PONG) == 0) {
                usec_t until = number_in(params, "\"sent\":") +
                               number_in(params, "\"election_timeout\":") * 3 / 4;

                seen->lease_limit = MAX(seen->lease_limit, until);
        }
}

void protocol_lease(Sim *sim, const SimNode *node, usec_t until) {
        if (until != USEC_INFINITY && until > node->seen.lease_limit)
                sim_fail(sim, "n%d has a longer lease than any voter granted", node->index);
}

void protocol_leader(Sim *sim, const SimNode *node, const CoreEffect *effect) {
        const char *leader = g_hash_table_lookup(sim->oracle->leaders, &effect->leader.term);
        const SimNode *named = sim_find(sim, effect->leader.node);

        if (!*effect->leader.node || named == node)
                return;
        if (leader ? strcmp(leader, effect->leader.node) != 0
                   : named && named->member && named->disk.term < effect->leader.term)
                sim_fail(sim, "n%d follows a node that does not lead its term", node->index);
}
