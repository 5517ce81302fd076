/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/uplink.h"

#include "base/limits.h"
#include "model/reason.h"

#define TEST_PAUSE_USEC (INTERVAL_DEFAULT_USEC - 5 * USEC_PER_SEC) /* so each regular vote may test */

struct Uplink {
        GHashTable *reached; /* IDs of the checks whose last result came from a public address */
        usec_t worked_at;
        char *witness; /* ID of the check that has found it lost; NULL: it works */
        char *tester;  /* ID of the check that has caused the last test; NULL: there was none */
        usec_t tested_at;
        bool is_test_needless; /* the last one only learned about the resolvers */
};

Uplink *uplink_new(void) {
        Uplink *uplink = g_new0(Uplink, 1);

        uplink->reached = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return uplink;
}

Uplink *uplink_free(Uplink *uplink) {
        g_hash_table_unref(uplink->reached);
        g_free(uplink->witness);
        g_free(uplink->tester);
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

static bool needs_test(const Uplink *uplink, const char *check_id, UplinkNeed need, usec_t now_usec) {
        const usec_t known_at = MAX(uplink->worked_at, uplink->is_test_needless ? 0 : uplink->tested_at);

        if (need == UPLINK_NEEDED_AT_ONCE)
                return true;
        if (!uplink->tester && uplink->worked_at == 0)
                return need != UPLINK_UNNEEDED;
        if (known_at > 0 && now_usec < known_at + TEST_PAUSE_USEC)
                return false;
        return need == UPLINK_NEEDED_NOW || g_strcmp0(uplink->witness, check_id) == 0;
}

bool uplink_begin_test(
                Uplink *uplink, const Value *value, const char *check_id, UplinkNeed need, usec_t now_usec) {
        const bool is_lost = uplink_lost_since(uplink, value) > 0;

        /* Only the check that has found the loss looks for its end. */
        if (value_n_voters(value) > 1 || (is_lost && !g_str_equal(uplink->witness, check_id)))
                return false;
        if (!needs_test(uplink, check_id, need, now_usec))
                return false;
        g_free(uplink->tester);
        uplink->tester = g_strdup(check_id);
        uplink->tested_at = now_usec;
        uplink->is_test_needless = need < UPLINK_NEEDED_NOW && !is_lost;
        return true;
}

void uplink_note_test(Uplink *uplink, bool is_dead, usec_t now_usec) {
        const bool was_witness = g_strcmp0(uplink->witness, uplink->tester) == 0;

        if (!is_dead && was_witness)
                g_clear_pointer(&uplink->witness, g_free);
        if (!is_dead || was_witness)
                return;
        /* The last test may be a day old, and the loss must not be dated that far back. */
        uplink->worked_at = MAX(uplink->worked_at, MAX(usec_sub(now_usec, INTERVAL_DEFAULT_USEC), 1));
        g_free(uplink->witness);
        uplink->witness = g_strdup(uplink->tester);
}

usec_t uplink_lost_since(const Uplink *uplink, const Value *value) {
        const Check *witness = uplink->witness ? value_object(value, RECORD_CHECK, uplink->witness) : NULL;

        /* With other nodes, a job has other ways. And without its witness, the loss might never end. */
        if (value_n_voters(value) > 1 || !witness || witness->disabled)
                return 0;
        return uplink->worked_at;
}
