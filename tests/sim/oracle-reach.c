/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Who has earned a vote on a private target. A node earns it only by a probe that has passed there, and
 * loses it only with the check's target. Until a node has earned one, DOWN needs a failure on every node.
 * The scene of a name that moves judges its votes by itself. */

#include "model/level.h"
#include "model/path.h"
#include "oracle.h"

static bool is_private(const Check *check) {
        return check_has_path(check) || g_str_has_prefix(check->target ?: "", PRIVATE_NETWORK) ||
               g_strcmp0(check->target, OWN_HOST) == 0;
}

static bool has_moving_name(const Check *check) {
        return g_strcmp0(check->target, MOVING_NAME) == 0;
}

static bool must_be_earned(const Value *value, const Check *check) {
        return is_private(check) && !(check->nodes && *check->nodes);
}

const Reachers *reach_of(const Value *value, const Check *check) {
        const Reachers *reach = value_object(value, RECORD_REACH, check->id);

        return reach && reach->nodes && (must_be_earned(value, check) || has_moving_name(check)) ? reach
                                                                                                 : NULL;
}

bool reach_is_of_each_host(const Value *value, const Check *check) {
        return check && g_strcmp0(check->target, OWN_HOST) == 0 && reach_of(value, check);
}

size_t reach_n_earned(const Value *value, const char *check_id) {
        const Reachers *reach = value_object(value, RECORD_REACH, check_id);

        return reach && reach->nodes ? g_strv_length(reach->nodes) : 0;
}

bool reach_is_open(const Value *value, const Check *check) {
        return must_be_earned(value, check) && !reach_of(value, check);
}

bool reach_only_tries(const Value *value, const Check *check, const SimNode *node) {
        const Reachers *reach = reach_of(value, check);

        return reach && !strv_has(reach->nodes, node->id);
}

static char *key_of(const char *node_id, const Check *check) {
        return g_strjoin(" ", node_id, check->id, check->target, NULL);
}

void reach_probed(Sim *sim, const SimNode *node, const Check *check, ObservationResult result) {
        if (result == OBSERVATION_OK)
                g_hash_table_add(sim->oracle->passed, key_of(node->id, check));
}

static void all_have_passed(Sim *sim, const Value *value, const Reachers *reach) {
        const Check *check = value_object(value, RECORD_CHECK, reach->check_id);

        if (check && has_moving_name(check))
                return;
        if (!check || (check->disabled && reach->nodes) || !is_private(check)) {
                sim_fail(sim, "%s has earned votes, and probes no private target", reach->check_id);
                return;
        }
        for (char *const *node_id = reach->nodes; node_id && *node_id; node_id++) {
                g_autofree char *key = key_of(*node_id, check);

                if (!finding(FOUND_EARNED_VOTE, g_hash_table_contains(sim->oracle->passed, key)))
                        sim_fail(sim, "%s votes on %s, and has never reached it", *node_id, check->id);
        }
}

/* Several commits may lie between the values, so an edited check may have had another target meanwhile. */
static void none_has_lost(Sim *sim, const Value *before, const Value *after, const Reachers *old) {
        const Check *check = value_object(after, RECORD_CHECK, old->check_id);
        const Reachers *new = value_object(after, RECORD_REACH, old->check_id);

        if (!check || check->revision != ((const Check *) value_object(before, RECORD_CHECK, check->id))
                                                         ->revision)
                return;
        for (char *const *node_id = old->nodes; node_id && *node_id && !has_moving_name(check); node_id++)
                if (value_peer(after, *node_id) && !(new && strv_has(new->nodes, *node_id)))
                        sim_fail(sim, "%s loses its vote on %s", *node_id, old->check_id);
}

void reach_committed(Sim *sim, const Value *before, const Value *after) {
        const RecordKinds kinds = RECORD_BIT(RECORD_REACH) | RECORD_BIT(RECORD_CHECK);
        Record *const *records;
        size_t n;

        if (!value_differs(before, after, kinds))
                return;
        records = value_slice(after, RECORD_REACH, &n);
        for (size_t i = 0; i < n; i++)
                all_have_passed(sim, after, records[i]->object);
        records = value_slice(before, RECORD_REACH, &n);
        for (size_t i = 0; i < n; i++)
                none_has_lost(sim, before, after, records[i]->object);
}

bool reach_is_possible(Sim *sim, const Value *value, const Check *check) {
        const SimTarget *target = &sim->targets[target_of(sim, check)];

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const SimNode *node = sim_find(sim, value_voter(value, i));

                if (oracle_votes_on(value, check, i) && !(node && target_is_beyond(target, node)))
                        return true;
        }
        return false;
}
