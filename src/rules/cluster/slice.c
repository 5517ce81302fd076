/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A change must not visit the records that it does not touch, not even to count a reference. So the lists
 * only borrow, and are copied with memcpy(). The references are in chunks, and a new slice shares all chunks
 * but those with a touched record. */

#include "cluster/slice.h"

#include <string.h>

#include "base/list.h"
#include "base/text.h"
#include "model/kinds.h"
#include "model/path.h"

#define CHUNK_MAX 64 /* records */

/* ---- lists ---- */

typedef struct ListRule {
        GCompareFunc compare;                  /* of two records */
        size_t (*weigh)(const Record *record); /* 0: the record is not in the list */
} ListRule;

static int compare_ids(const void *a, const void *b) {
        return strcmp(((const Record *) a)->id, ((const Record *) b)->id);
}

static int compare_names(const void *a, const void *b) {
        return strcmp(((const Record *) a)->name, ((const Record *) b)->name) ?: compare_ids(a, b);
}

static int compare_by_rule(const void *a, const void *b, void *rule) {
        return ((const ListRule *) rule)->compare(*(Record *const *) a, *(Record *const *) b);
}

static const Check *check_of(const Record *record) {
        static const Check none = {};

        return record->kind == RECORD_CHECK ? record->object : &none;
}

static size_t is_any(const Record *record) {
        return 1;
}

static size_t is_named(const Record *record) {
        return record->name != NULL;
}

static size_t is_node_check(const Record *record) {
        return check_of(record)->type == CHECK_NODE;
}

static size_t is_dependent(const Record *record) {
        return check_has_dependencies(check_of(record));
}

static size_t has_path(const Record *record) {
        return check_has_path(check_of(record));
}

static int compare_paths(const void *a, const void *b) {
        return g_strcmp0(check_of(a)->via, check_of(b)->via) ?: compare_ids(a, b);
}

static size_t count_own_alerts(const Record *record) {
        return check_of(record)->alert_ids ? g_strv_length(check_of(record)->alert_ids) : 0;
}

static size_t count_tags(const Record *record) {
        return check_of(record)->tags ? g_strv_length(check_of(record)->tags) : 0;
}

static size_t count_program_seconds(const Record *record) {
        const Check *check = record->object;

        if (record->kind != RECORD_CHECK || !check_needs_program(check) || check->disabled)
                return 0;
        return (size_t) ((check_timeout(check) + USEC_PER_SEC - 1) / USEC_PER_SEC);
}

static size_t is_owned(const Record *record) {
        return text_is_set(check_of(record)->owner);
}

static size_t is_down(const Record *record) {
        return record->kind == RECORD_STATUS && ((const CheckStatus *) record->object)->state == CHECK_DOWN;
}

static const ListRule all_rule = { compare_ids, is_any }, name_rule = { compare_names, is_named };
static const ListRule index_rules[_VALUE_INDEX_MAX] = {
        [VALUE_NODE_CHECKS] = { compare_ids, is_node_check },
        [VALUE_DEPENDENTS] = { compare_ids, is_dependent },
        [VALUE_WITH_PATH] = { compare_paths, has_path },
        [VALUE_WITH_ALERTS] = { compare_ids, count_own_alerts },
        [VALUE_WITH_TAGS] = { compare_ids, count_tags },
        [VALUE_WITH_PROGRAM] = { compare_ids, count_program_seconds },
        [VALUE_OWNED] = { compare_ids, is_owned },
        [VALUE_DOWN] = { compare_ids, is_down },
};

static size_t list_position(const SliceList *list, size_t from, GCompareFunc compare, const Record *key) {
        return sorted_seek((void *const *) list->records, list->n, from, compare, key);
}

static void list_append(SliceList *list, const SliceList *from, size_t begin, size_t end) {
        if (begin == end || !from->records)
                return;
        memcpy(list->records + list->n, from->records + begin, (end - begin) * sizeof(Record *));
        list->n += end - begin;
}

/* The records that belong into the list, in its order. The caller frees SliceList.records. */
static SliceList list_select(const ListRule *rule, const SliceList *from) {
        SliceList list = {};

        for (size_t i = 0; i < from->n; i++) {
                size_t weight = rule->weigh(from->records[i]);

                if (weight == 0)
                        continue;
                list.records = list.records ?: g_new(Record *, from->n);
                list.records[list.n++] = from->records[i];
                list.weight += weight;
        }
        if (list.n > 1 && rule->compare != compare_ids)
                qsort_r(list.records, list.n, sizeof(Record *), compare_by_rule, (void *) rule);
        return list;
}

/* removed, added: sorted by ID. A record that is replaced is among the removed ones. */
static SliceList list_apply(const SliceList *old, const ListRule *rule, const SliceList *removed,
                const SliceList *added) {
        SliceList out = list_select(rule, removed), in = list_select(rule, added);
        SliceList list = { .records = g_new(Record *, old->n - out.n + in.n),
                .weight = old->weight - out.weight + in.weight };
        size_t copied = 0, i = 0, j = 0;

        while (i < out.n || j < in.n) {
                bool removes = j == in.n || (i < out.n && rule->compare(out.records[i], in.records[j]) < 0);
                Record *record = removes ? out.records[i++] : in.records[j++];
                size_t position = list_position(old, copied, rule->compare, record);

                list_append(&list, old, copied, position);
                copied = position + removes;
                if (!removes)
                        list.records[list.n++] = record;
        }
        list_append(&list, old, copied, old->n);
        g_free(out.records);
        g_free(in.records);
        return list;
}

/* ---- chunks ---- */

typedef struct Chunk {
        unsigned n_ref;
        size_t n;
        Record *records[];
} Chunk;

static void chunk_unref(void *p) {
        Chunk *chunk = p;

        if (__atomic_sub_fetch(&chunk->n_ref, 1, __ATOMIC_ACQ_REL) > 0)
                return;
        for (size_t i = 0; i < chunk->n; i++)
                (void) record_unref(chunk->records[i]);
        g_free(chunk);
}

/* Takes references to the records from begin to end, in chunks of equal size. */
static void add_chunks(Slice *slice, size_t begin, size_t end) {
        for (size_t n_chunks = (end - begin + CHUNK_MAX - 1) / CHUNK_MAX; n_chunks > 0; n_chunks--) {
                size_t n = (end - begin) / n_chunks;
                Chunk *chunk = g_malloc(sizeof(Chunk) + n * sizeof(Record *));

                *chunk = (Chunk){ .n_ref = 1, .n = n };
                for (size_t i = 0; i < n; i++)
                        chunk->records[i] = record_ref(slice->all.records[begin++]);
                g_ptr_array_add(slice->chunks, chunk);
        }
}

/* Where an op takes effect in the old list. One that replaces a record removes and adds. */
typedef struct Place {
        size_t position;
        bool removes;
        bool adds;
} Place;

static Place place_of(const Slice *old, size_t from, const DeltaOp *op) {
        const size_t position = list_position(&old->all, from, compare_ids, &(Record){ .id = op->id });

        return (Place){
                .position = position,
                .removes = position < old->all.n && strcmp(old->all.records[position]->id, op->id) == 0,
                .adds = op->record != NULL,
        };
}

static void make_chunks(Slice *slice, const Slice *old, const Place *places, size_t n_ops) {
        size_t owned = 0, position = 0, old_position = 0; /* the first two are in the new list */
        size_t i = 0, next_op = n_ops > 0 ? places[0].position : SIZE_MAX;

        FOREACH (Chunk, chunk, old->chunks) {
                /* A few records without a chunk join the next one, so that chunks do not get ever
                 * smaller. */
                bool is_shared = position == owned || position - owned >= CHUNK_MAX / 4;
                size_t begin = position;

                position += chunk->n;
                old_position += chunk->n;
                while (next_op < old_position || (next_op == old->all.n && next_op == old_position)) {
                        position += places[i].adds;
                        position -= places[i].removes;
                        next_op = ++i < n_ops ? places[i].position : SIZE_MAX;
                        is_shared = false;
                }
                if (!is_shared)
                        continue;

                add_chunks(slice, owned, begin);
                (void) __atomic_add_fetch(&chunk->n_ref, 1, __ATOMIC_RELAXED);
                g_ptr_array_add(slice->chunks, chunk);
                owned = position;
        }
        add_chunks(slice, owned, slice->all.n);
}

/* ---- slices ---- */

static void update_hash(RecordDigest *hash, const SliceList *removed, const SliceList *added) {
        for (size_t lane = 0; lane < G_N_ELEMENTS(hash->lane); lane++) {
                for (size_t i = 0; i < removed->n; i++)
                        hash->lane[lane] -= removed->records[i]->digest.lane[lane];
                for (size_t i = 0; i < added->n; i++)
                        hash->lane[lane] += added->records[i]->digest.lane[lane];
        }
}

static size_t text_size_of(const SliceList *list) {
        size_t size = 0;

        for (size_t i = 0; i < list->n; i++)
                size += list->records[i]->text_size;
        return size;
}

Slice *slice_apply(const Slice *old, DeltaOp *const *ops, size_t n_ops) {
        static const Slice empty = {};
        g_autofree Record **records = g_new(Record *, 2 * n_ops);
        g_autofree Place *places = g_new(Place, n_ops);
        SliceList removed = { .records = records }, added = { .records = records + n_ops };
        Slice *slice;

        old = old ?: &empty;
        for (size_t i = 0; i < n_ops; i++) {
                places[i] = place_of(old, i > 0 ? places[i - 1].position : 0, ops[i]);
                if (places[i].removes)
                        removed.records[removed.n++] = old->all.records[places[i].position];
                if (ops[i]->record)
                        added.records[added.n++] = ops[i]->record;
        }
        if (old->all.n + added.n == removed.n)
                return NULL;

        slice = g_new(Slice, 1);
        *slice = (Slice){
                .n_ref = 1,
                .hash = old->hash,
                .text_size = old->text_size - text_size_of(&removed) + text_size_of(&added),
                .all = list_apply(&old->all, &all_rule, &removed, &added),
                .by_name = list_apply(&old->by_name, &name_rule, &removed, &added),
                .chunks = g_ptr_array_new_full((guint) list_length(old->chunks) + 1, chunk_unref),
        };
        for (ValueIndex i = 0; i < _VALUE_INDEX_MAX; i++)
                slice->indexes[i] = list_apply(&old->indexes[i], &index_rules[i], &removed, &added);
        update_hash(&slice->hash, &removed, &added);
        make_chunks(slice, old, places, n_ops);
        return slice;
}

Slice *slice_ref(Slice *slice) {
        if (slice)
                (void) __atomic_add_fetch(&slice->n_ref, 1, __ATOMIC_RELAXED);
        return slice;
}

void slice_unref(Slice *slice) {
        if (!slice || __atomic_sub_fetch(&slice->n_ref, 1, __ATOMIC_ACQ_REL) > 0)
                return;

        g_ptr_array_unref(slice->chunks);
        g_free(slice->all.records);
        g_free(slice->by_name.records);
        for (ValueIndex i = 0; i < _VALUE_INDEX_MAX; i++)
                g_free(slice->indexes[i].records);
        g_free(slice);
}

Record *slice_find(const Slice *slice, const char *id) {
        size_t low = 0, high = slice ? slice->all.n : 0;

        /* Not list_position(): this is the most frequent question, and stops at the first match. */
        while (low < high) {
                size_t middle = low + (high - low) / 2;
                int order = strcmp(slice->all.records[middle]->id, id);

                if (order == 0)
                        return slice->all.records[middle];
                if (order < 0)
                        low = middle + 1;
                else
                        high = middle;
        }
        return NULL;
}

Record *const *slice_named(const Slice *slice, const char *name, size_t *ret_n) {
        static const SliceList none = {};
        const SliceList *list = slice ? &slice->by_name : &none;
        size_t first = list_position(list, 0, compare_names, &(Record){ .id = (char *) "", .name = name });
        size_t n = 0;

        while (first + n < list->n && strcmp(list->records[first + n]->name, name) == 0)
                n++;
        *ret_n = n;
        return n > 0 ? list->records + first : NULL;
}
