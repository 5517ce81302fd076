/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The cluster's level never falls. No change is committed below LEVEL_MIN. The level rises above that only
 * after every member has run this release, and it has risen after the faults. No node stores a field above
 * the level of its value. */

#include "oracle.h"

void level_starts(Sim *sim, const SimNode *node) {
        if (node->level == LEVEL_OWN)
                (void) g_hash_table_add(sim->oracle->upgraded, g_strdup(node->id));
}

/* A node that is only in `after` may have joined after the rise. */
static void all_were_upgraded(Sim *sim, const Value *before, const Value *after) {
        size_t n;
        Record *const *peers = value_slice(before, RECORD_PEER, &n);

        for (size_t i = 0; i < n; i++)
                if (value_peer(after, peers[i]->id) &&
                                !g_hash_table_contains(sim->oracle->upgraded, peers[i]->id))
                        sim_fail(sim, "the level rises, but %s has never run this release", peers[i]->id);
}

void level_follow(Sim *sim, const Value *before, const Value *after) {
        if (value_level(after) < value_level(before))
                sim_fail(sim, "the level falls");
        if (value_level(after) < LEVEL_MIN && value_differs(before, after, ~RECORD_BIT(RECORD_HISTORY)))
                sim_fail(sim, "a change is committed below the level of the last release");
        if (value_level(after) <= MAX(value_level(before), LEVEL_MIN))
                return;
        sim_say(sim, NULL, "the level rises");
        (void) finding(FOUND_RISE, sim->faults);
        all_were_upgraded(sim, before, after);
}

void level_stores(Sim *sim, const SimNode *node, const Delta *delta) {
        const uint64_t level = value_level(node->disk.accepted);

        FOREACH (const DeltaOp, op, delta->ops) {
                const void *object = op->record ? op->record->object : NULL;
                const Field *field = object_find_newer(record_object_type(op->kind), object, level);

                if (field)
                        sim_fail(sim, "n%d stores the field %s before the level has risen", node->index,
                                        field->name);
        }
}

static bool has_risen(Sim *sim) {
        return value_level(sim->oracle->newest) == LEVEL_OWN;
}

/* A join that was abandoned holds the level back until the master removes that member. */
void level_await(Sim *sim) {
        play_until(sim, sim->now + REST_USEC, has_risen);
        if (!has_risen(sim))
                sim_fail(sim, "all nodes are upgraded, but the level does not rise");
}
