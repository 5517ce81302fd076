/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/shared-checks.h"

#include <assert.h>

/* check_free() would also free the memory, which belongs to the box. */
static void clear_check(void *check) {
        (void) check_free(g_memdup2(check, sizeof(Check)));
}

/* Atomic, like the references to the records. */
static void release_check(void *check) {
        g_atomic_rc_box_release_full(check, clear_check);
}

GHashTable *shared_checks_new(void) {
        return g_hash_table_new_full(g_str_hash, g_str_equal, NULL, release_check);
}

/* NULL after the last one. */
static Transition *transition_at(const Record *record, unsigned i) {
        if (record->kind == RECORD_INCIDENT && i == 0)
                return ((const Incident *) record->object)->transition;
        if (record->kind == RECORD_NOTICE) {
                const GPtrArray *items = ((const Notice *) record->object)->items;

                return i < items->len ? ((const NoticeItem *) items->pdata[i])->transition : NULL;
        }
        return NULL;
}

static Check *share(GHashTable *shared, Check *check_consumed) {
        Check *known = g_hash_table_lookup(shared, check_consumed->id ?: "");

        if (check_equal(known, check_consumed)) {
                (void) check_free(check_consumed);
        } else {
                known = g_atomic_rc_box_dup(sizeof(Check), check_consumed);
                g_free(check_consumed);
                g_hash_table_replace(shared, known->id ?: (char *) "", known);
        }
        return g_atomic_rc_box_acquire(known);
}

void shared_checks_lend(GHashTable *shared, Record *record) {
        Transition *transition;

        assert(record->n_ref == 1);
        assert(!record->shares_checks);

        record->shares_checks = true;
        for (unsigned i = 0; (transition = transition_at(record, i)); i++)
                transition->check = share(shared, transition->check);
}

void shared_checks_return(Record *record) {
        Transition *transition;

        assert(record->shares_checks);

        for (unsigned i = 0; (transition = transition_at(record, i)); i++)
                g_clear_pointer(&transition->check, release_check);
}
