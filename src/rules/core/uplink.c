/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/uplink.h"

#include "model/reason.h"

struct Uplink {
        GHashTable *reached; /* IDs of the checks whose last result came from a public address */
        usec_t worked_at;
        char *witness; /* ID of the check that has found it lost; NULL: it works */
};

Uplink *uplink_new(void) {
        Uplink *uplink = g_new0(Uplink, 1);

        uplink->reached = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return uplink;
}

Uplink *uplink_free(Uplink *uplink) {
        g_hash_table_unref(uplink->reached);
        g_free(uplink->witness);
        g_free(uplink);
        return NULL;
}

static gboolean is_removed(void *check_id, void *unused, void *value) {
        return !value_find(value, RECORD_CHECK, check_id);
}

static void add_reached(Uplink *uplink, const Value *value, const char *check_id) {
        size_t n_checks;

        if (g_hash_table_contains(uplink->reached, check_id))
                return;
        (void) value_slice(value, RECORD_CHECK, &n_checks);
        if (g_hash_table_size(uplink->reached) > 2 * n_checks)
                (void) g_hash_table_foreach_remove(uplink->reached, is_removed, (Value *) value);
        (void) g_hash_table_add(uplink->reached, g_strdup(check_id));
}

void uplink_note_probe(Uplink *uplink, const Value *value, const Observation *observation, usec_t now_usec) {
        const char *id = observation->check_id;
        const Reason *reason = observation->reason ?: &(Reason){};

        if (observation->result == OBSERVATION_ABSTAINED && !observation->keeps_pace) {
                /* If the daemon has started without an uplink, only the test of the uplink can tell. */
                const bool has_never_worked = uplink->worked_at == 0 && reason->kind == REASON_NO_INTERNET;

                if (has_never_worked)
                        uplink->worked_at = now_usec;
                if (has_never_worked ||
                                (reason_lacks_network(reason) && g_hash_table_remove(uplink->reached, id))) {
                        g_free(uplink->witness);
                        uplink->witness = g_strdup(id);
                }
                return;
        }

        if (observation->is_public || g_strcmp0(uplink->witness, id) == 0)
                g_clear_pointer(&uplink->witness, g_free);
        if (!observation->is_public) {
                (void) g_hash_table_remove(uplink->reached, id);
                return;
        }
        uplink->worked_at = now_usec;
        add_reached(uplink, value, id);
}

usec_t uplink_lost_since(const Uplink *uplink, const Value *value) {
        const Check *witness = uplink->witness ? value_object(value, RECORD_CHECK, uplink->witness) : NULL;

        /* With other nodes, a job has other ways. And without its witness, the loss might never end. */
        if (value_n_voters(value) > 1 || !witness || witness->disabled)
                return 0;
        return uplink->worked_at;
}
