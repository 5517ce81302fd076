/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A second implementation of who votes on a check. A node probes only its own checks, and decides only by
 * rounds of the current voters. */

#include "base/hash.h"
#include "model/findings.h"
#include "oracle.h"

static bool is_absent(const Value *value, const char *node_id) {
        const Probers *probers = value_object(value, RECORD_PROBERS, "");

        return probers && strv_has(probers->absent, node_id);
}

static bool are_all_absent(const Value *value, const Reachers *reach) {
        for (char *const *node_id = reach->nodes; *node_id; node_id++)
                if (value_voter_rank(value, *node_id) >= 0 && !is_absent(value, *node_id))
                        return false;
        return true;
}

static bool counts_as_host(const Value *value, const Reachers *reach, const char *node_id) {
        const Probers *probers = value_object(value, RECORD_PROBERS, "");

        if (findings_find(reach->failed, node_id))
                return true;
        return strv_has(reach->nodes, node_id) && !is_absent(value, node_id) &&
               !(probers && strv_has(probers->in_maintenance, node_id));
}

static bool has_counting_host(const Value *value, const Reachers *reach) {
        for (size_t i = 0; i < value_n_voters(value); i++)
                if (counts_as_host(value, reach, value_voter(value, i)))
                        return true;
        return false;
}

static bool has_doubtful_voter(const Value *value, const Reachers *reach) {
        for (char *const *node_id = reach->contradicted; node_id && *node_id; node_id++)
                if (value_voter_rank(value, *node_id) >= 0 && !is_absent(value, *node_id))
                        return true;
        return false;
}

static bool is_eligible(const Value *value, const Check *check, size_t voter) {
        const Peer *peer = value_peer(value, value_voter(value, voter));
        const Reachers *reach = reach_of(value, check);

        if (reach_is_of_each_host(value, check) && has_counting_host(value, reach))
                return counts_as_host(value, reach, peer->node_id);
        if (reach)
                return strv_has(reach->nodes, peer->node_id) &&
                       (!is_absent(value, peer->node_id) || are_all_absent(value, reach) ||
                                       has_doubtful_voter(value, reach));
        return !check->nodes || !*check->nodes || strv_has(check->nodes, peer->node_id) ||
               strv_has(check->nodes, peer->name);
}

static int count_demerits(const Value *value, const char *node_id) {
        const Probers *probers = value_object(value, RECORD_PROBERS, "");

        return probers ? 2 * strv_has(probers->absent, node_id) + strv_has(probers->standby, node_id) : 0;
}

static bool comes_before(const Value *value, const Check *check, const char *a, const char *b) {
        if (count_demerits(value, a) != count_demerits(value, b))
                return count_demerits(value, a) < count_demerits(value, b);
        return hash_mix(hash_text(check->id) ^ hash_text(a)) > hash_mix(hash_text(check->id) ^ hash_text(b));
}

bool oracle_votes_on(const Value *value, const Check *check, size_t voter) {
        const char *probes;
        uint64_t n_before = 0;

        if (!check)
                return true;
        if (!is_eligible(value, check, voter))
                return false;
        probes = check->probes && *check->probes ? check->probes : value_meta(value)->probes;
        if (!probes || !g_ascii_isdigit(*probes) || check->type == CHECK_NODE || check->type == CHECK_BEAT ||
                        reach_is_open(value, check) || reach_is_of_each_host(value, check))
                return true;
        for (size_t i = 0; i < value_n_voters(value); i++)
                n_before += is_eligible(value, check, i) &&
                            comes_before(value, check, value_voter(value, i), value_voter(value, voter));
        return n_before < g_ascii_strtoull(probes, NULL, 10);
}

size_t oracle_n_voters(const Value *value, const Check *check) {
        size_t n = 0;

        for (size_t i = 0; i < value_n_voters(value); i++)
                n += oracle_votes_on(value, check, i);
        return n;
}

size_t oracle_n_for_up(const Value *value, const Check *check) {
        const size_t n = oracle_n_voters(value, check);

        return reach_is_of_each_host(value, check) ? n : n / 2 + 1;
}

size_t oracle_n_for_down(const Value *value, const Check *check) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check->id);
        const bool is_down = status && status->state == CHECK_DOWN;
        const size_t n = oracle_n_voters(value, check);

        if (reach_is_of_each_host(value, check))
                return 1;
        return reach_is_open(value, check) && !is_down ? n : n / 2 + 1;
}

static bool is_voter(const Value *value, const Check *check, const char *node_id) {
        int rank = value_voter_rank(value, node_id);

        return rank >= 0 && oracle_votes_on(value, check, (size_t) rank);
}

void voters_probe(Sim *sim, const SimNode *node, const Check *check) {
        const bool only_tries = reach_only_tries(core_value(node->core), check, node);

        if (check->type != CHECK_HTTP && !only_tries && !is_voter(core_value(node->core), check, node->id))
                sim_fail(sim, "n%d probes %s, and is none of its voters", node->index, check->id);
}

static bool has_moved(const Value *before, const Value *after, const Check *check) {
        const Check *old = value_object(before, RECORD_CHECK, check->id);

        if (!old)
                return false;
        for (size_t i = 0; i < value_n_voters(after); i++)
                if (oracle_votes_on(after, check, i) != is_voter(before, old, value_voter(after, i)))
                        return true;
        return false;
}

static char *key_of(const SimNode *node, const char *check_id) {
        return g_strconcat(node->id, " ", check_id, NULL);
}

void voters_committed(Sim *sim, SimNode *node, const Value *before, const Value *after) {
        size_t n;
        Record *const *checks = value_slice(after, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = checks[i]->object;

                if (check->type == CHECK_TLS && oracle_n_voters(after, check) < 3)
                        sim->oracle->had_few_voters = true;
                if (!has_moved(before, after, check))
                        continue;
                g_hash_table_replace(sim->oracle->moved, key_of(node, check->id),
                                g_memdup2(&sim->now, sizeof sim->now));
                if (g_strcmp0(node->seen.first_of_batch, check->id) == 0)
                        g_clear_pointer(&node->seen.first_of_batch, g_free);
        }
}

usec_t voters_changed_at(const Sim *sim, const SimNode *node, const char *check_id) {
        g_autofree char *key = key_of(node, check_id);
        const usec_t *moved = g_hash_table_lookup(sim->oracle->moved, key);

        return MAX(moved ? *moved : 0, node->seen.voters_changed);
}
