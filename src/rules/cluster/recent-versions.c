/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/recent-versions.h"

#include <string.h>

#include "base/limits.h"
#include "base/list.h"

#define UNDO_MAX_BYTES ((size_t) 256 * 1024) /* of all IDs and records */
#define CONFIGURATION_KINDS                                                                                 \
        (RECORD_BIT(RECORD_META) | RECORD_BIT(RECORD_PEER) | RECORD_BIT(RECORD_ALERT) |                     \
                        RECORD_BIT(RECORD_CHECK) | RECORD_BIT(RECORD_WINDOW) | RECORD_BIT(RECORD_PAGE) |    \
                        RECORD_BIT(RECORD_BEAT_KEY))

/* Immutable and reference-counted. */
typedef struct Undo {
        uint64_t version; /* that it restores */
        Delta *delta;
        size_t size;
} Undo;

struct RecentVersions {
        Value *value;     /* the newest; NULL before the first commit */
        GPtrArray *undos; /* newest first */
        size_t size;
};

static void undo_done(void *p) {
        (void) delta_free(((Undo *) p)->delta);
}

static void undo_unref(void *p) {
        g_atomic_rc_box_release_full(p, undo_done);
}

/* Stops early if the result is too large to be remembered. */
static Undo *undo_new(const Value *before, const Value *after) {
        Undo *undo = g_atomic_rc_box_new0(Undo);

        undo->version = value_meta(before)->version;
        undo->delta = delta_new();
        for (RecordKind kind = 0; kind < _RECORD_KIND_MAX; kind++) {
                RecordWalk walk;

                if (!(CONFIGURATION_KINDS & RECORD_BIT(kind)))
                        continue;
                record_walk_init(&walk, before, after, kind);
                while (undo->size <= UNDO_MAX_BYTES && record_walk_next(&walk)) {
                        undo->size += walk.old ? walk.old->body_size : strlen(walk.new->id);
                        if (walk.old)
                                delta_put(undo->delta, record_ref(walk.old));
                        else
                                delta_delete(undo->delta, kind, walk.new->id);
                }
        }
        return undo;
}

RecentVersions *recent_versions_new(void) {
        RecentVersions *recent = g_new0(RecentVersions, 1);

        recent->undos = g_ptr_array_new_with_free_func(undo_unref);
        return recent;
}

RecentVersions *recent_versions_copy(const RecentVersions *recent) {
        RecentVersions *copy = recent_versions_new();

        copy->value = recent->value ? value_ref(recent->value) : NULL;
        copy->size = recent->size;
        FOREACH (Undo, undo, recent->undos)
                g_ptr_array_add(copy->undos, g_atomic_rc_box_acquire(undo));
        return copy;
}

RecentVersions *recent_versions_free(RecentVersions *recent) {
        if (!recent)
                return NULL;

        (void) value_unref(recent->value);
        g_ptr_array_unref(recent->undos);
        g_free(recent);
        return NULL;
}

void recent_versions_add(RecentVersions *recent, const Value *before, const Value *after) {
        Undo *undo;

        (void) value_unref(recent->value);
        recent->value = value_ref((Value *) after);
        if (!value_meta(before) || !value_differs(before, after, CONFIGURATION_KINDS))
                return;

        undo = undo_new(before, after);
        g_ptr_array_insert(recent->undos, 0, undo);
        recent->size += undo->size;
        while (recent->undos->len > DOCUMENTS_KEPT || recent->size > UNDO_MAX_BYTES) {
                const Undo *oldest = recent->undos->pdata[recent->undos->len - 1];

                recent->size -= oldest->size;
                g_ptr_array_remove_index(recent->undos, recent->undos->len - 1);
        }
}

Value *recent_versions_restore(const RecentVersions *recent, uint64_t version) {
        const ClusterMeta *meta = recent->value ? value_meta(recent->value) : NULL;
        _cleanup_(delta_freep) Delta *all = delta_new();

        if (meta && meta->version == version)
                return value_ref(recent->value);
        FOREACH (const Undo, undo, recent->undos) {
                FOREACH (const DeltaOp, op, undo->delta->ops)
                        if (op->record)
                                delta_put(all, record_ref(op->record));
                        else
                                delta_delete(all, op->kind, op->id);
                if (undo->version == version)
                        return value_apply(recent->value, all);
        }
        return NULL;
}
