/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/rests.h"
#include "model/path.h"

#include <assert.h>

/* Their IDs are those of checks. */
#define KINDS_BY_CHECK                                                                                      \
        (RECORD_BIT(RECORD_STATUS) | RECORD_BIT(RECORD_BLIND) | RECORD_BIT(RECORD_BEAT) |                   \
                        RECORD_BIT(RECORD_CERTIFICATE) | RECORD_BIT(RECORD_REACH))
#define KINDS_ABOUT_CHECKS (KINDS_BY_CHECK | RECORD_BIT(RECORD_INCIDENT) | RECORD_BIT(RECORD_NOTICE))
/* Of the history, the rules read only Holds.skipped. */
#define KINDS_UNREAD (RECORD_BIT(RECORD_HISTORY) | RECORD_BIT(RECORD_ENTRY) | RECORD_BIT(RECORD_TEMPLATE))
/* A new kind of record is among these, which is safe. */
#define KINDS_ABOUT_ALL (RECORD_KINDS_ALL & ~(KINDS_ABOUT_CHECKS | KINDS_UNREAD))

struct Rests {
        GHashTable *until;  /* Record of an outage -> usec_t * */
        GHashTable *causes; /* IDs of the checks that these outages depend on */
        usec_t cleared_at;  /* the cluster's time of the last pass that has visited all outages */

        /* As in the Holds of the last pass. */
        Value *value; /* owns the records; NULL: there was none */
        usec_t now;
        usec_t behind, ahead;
        Skipped skipped;
        unsigned n_periods;
};

Rests *rests_new(void) {
        Rests *rests = g_new0(Rests, 1);

        rests->until = g_hash_table_new_full(NULL, NULL, NULL, g_free);
        rests->causes = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return rests;
}

Rests *rests_free(Rests *rests) {
        if (!rests)
                return NULL;

        g_hash_table_unref(rests->until);
        g_hash_table_unref(rests->causes);
        (void) value_unref(rests->value);
        g_free(rests);
        return NULL;
}

void rests_clear(Rests *rests) {
        if (!rests->value)
                return;
        g_hash_table_remove_all(rests->until);
        g_hash_table_remove_all(rests->causes);
        rests->value = value_unref(rests->value);
}

/* ---- waking ---- */

static bool must_wake_all(const Rests *rests, const Holds *holds) {
        const bool is_clock_changed = holds->now < rests->now || holds->behind != rests->behind ||
                                      holds->ahead != rests->ahead;

        if (!rests->value || is_clock_changed || holds->now >= usec_add(rests->cleared_at, REST_MAX_USEC))
                return true;
        return value_differs(rests->value, holds->value, KINDS_ABOUT_ALL) ||
               holds->periods->len != rests->n_periods || !skipped_equal(&holds->skipped, &rests->skipped);
}

/* The record of the check's latest outage, or NULL. */
static const Record *find_outage(const Value *value, const char *check_id) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check_id);

        return status ? value_find(value, RECORD_INCIDENT, status->incident) : NULL;
}

static void wake_check(Rests *rests, const char *check_id) {
        if (check_id && g_hash_table_remove(rests->causes, check_id)) {
                g_hash_table_remove_all(rests->until);
                g_hash_table_remove_all(rests->causes);
        } else
                (void) g_hash_table_remove(rests->until, find_outage(rests->value, check_id));
}

/* record: one of KINDS_ABOUT_CHECKS, or NULL. */
static void wake_checks_of(Rests *rests, const Record *record) {
        if (!record)
                return;
        if (record->kind == RECORD_NOTICE) {
                FOREACH (const NoticeItem, item, ((const Notice *) record->object)->items)
                        wake_check(rests, notice_item_check_id(item));
        } else if (record->kind == RECORD_INCIDENT)
                wake_check(rests, ((const Incident *) record->object)->transition->check->id);
        else
                wake_check(rests, record->id);
}

static void wake_changed(Rests *rests, const Value *value) {
        for (RecordKind kind = 0; kind < _RECORD_KIND_MAX; kind++) {
                RecordWalk walk;

                if (!(KINDS_ABOUT_CHECKS & RECORD_BIT(kind)))
                        continue;
                record_walk_init(&walk, rests->value, value, kind);
                while (g_hash_table_size(rests->until) > 0 && record_walk_next(&walk)) {
                        wake_checks_of(rests, walk.old);
                        wake_checks_of(rests, walk.new);
                }
        }
}

static void follow(Rests *rests, const Holds *holds) {
        if (must_wake_all(rests, holds)) {
                rests_clear(rests);
                rests->cleared_at = holds->now;
        } else
                wake_changed(rests, holds->value);

        (void) value_unref(rests->value);
        rests->value = value_ref((Value *) holds->value);
        rests->now = holds->now;
        rests->behind = holds->behind;
        rests->ahead = holds->ahead;
        rests->skipped = holds->skipped;
        rests->n_periods = holds->periods->len;
}

GPtrArray *rests_awake(Rests *rests, Holds *holds) {
        GPtrArray *awake = g_ptr_array_new();
        size_t n;
        Record *const *records = value_slice(holds->value, RECORD_INCIDENT, &n);

        follow(rests, holds);
        for (size_t i = 0; i < n; i++)
                if (!holds_wait_until(holds, rests_until(rests, records[i])))
                        g_ptr_array_add(awake, records[i]);
        return awake;
}

/* ---- resting ---- */

/* The dependencies of a cause are causes already. So the checks of a long chain do not each walk it. */
static void add_causes(Rests *rests, const Check *check) {
        g_autoptr(GPtrArray) queue = g_ptr_array_new();

        g_ptr_array_add(queue, (Check *) check);
        for (unsigned i = 0; i < queue->len; i++)
                for (unsigned j = 0; check_dependency_at(queue->pdata[i], j); j++) {
                        Check *cause = dependencies_find(
                                        rests->value, check_dependency_at(queue->pdata[i], j));

                        if (cause && g_hash_table_add(rests->causes, g_strdup(cause->id)))
                                g_ptr_array_add(queue, cause);
                }
}

void rests_note(Rests *rests, const Record *record, const Check *check, usec_t until) {
        assert(rests->value);
        assert(rests_until(rests, record) == 0);

        /* wake_check() finds no other incident. */
        if (until == 0 || !check || find_outage(rests->value, check->id) != record) {
                (void) g_hash_table_remove(rests->until, record);
                return;
        }
        (void) g_hash_table_insert(rests->until, (void *) record, g_memdup2(&until, sizeof until));
        add_causes(rests, check);
}

usec_t rests_until(const Rests *rests, const Record *record) {
        const usec_t *until = g_hash_table_lookup(rests->until, record);

        return until && *until > rests->now ? *until : 0;
}
