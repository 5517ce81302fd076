/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A Value is one version of the cluster state: all records, sorted by (kind, id). It is immutable and
 * reference-counted. A Delta lists records to put and to delete. Applying a delta makes a new value that
 * shares the untouched records. */

#include "cluster/record.h"
#include "model/document-list.h"

typedef struct Value Value;

/* A set of kinds. */
typedef uint64_t RecordKinds;
#define RECORD_BIT(kind) ((RecordKinds) 1 << (kind))
#define RECORD_KINDS_ALL (RECORD_BIT(_RECORD_KIND_MAX) - 1)

/* The records of a kind that have some property. A value keeps these lists, so that finding them takes no
 * pass over all records. */
typedef enum ValueIndex {
        VALUE_NODE_CHECKS,  /* RECORD_CHECK: of type node */
        VALUE_DEPENDENTS,   /* RECORD_CHECK: with depends_on or via */
        VALUE_WITH_PATH,    /* RECORD_CHECK: with via, and sorted by that */
        VALUE_WITH_ALERTS,  /* RECORD_CHECK: with alert_ids, each of which weighs 1 */
        VALUE_WITH_TAGS,    /* RECORD_CHECK: with tags, each of which weighs 1 */
        VALUE_WITH_PROGRAM, /* RECORD_CHECK: enabled, and needs one; weighs the seconds of its timeout */
        VALUE_OWNED,        /* RECORD_CHECK: with an owner */
        VALUE_DOWN,         /* RECORD_STATUS: down */
        _VALUE_INDEX_MAX
} ValueIndex;

typedef struct DeltaOp {
        RecordKind kind;
        char *id;       /* the record's own, or a copy in the op's allocation */
        Record *record; /* NULL: delete */
} DeltaOp;

typedef struct Delta {
        GPtrArray *ops; /* of DeltaOp, in order; a later one for the same key wins */
} Delta;

/* values */
Value *value_new_empty(void);
Value *value_ref(Value *value);
Value *value_unref(Value *value);
DEFINE_CLEANUP(Value, value_unref);
/* records: borrowed, any order, no key twice; each is reffed */
Value *value_new(Record *const *records, size_t n);
Value *value_apply(const Value *value, const Delta *delta);

/* questions; results are borrowed from the value */
size_t value_n_records(const Value *value);
size_t value_text_size(const Value *value, RecordKind kind); /* the sum of Record.text_size */
Record *const *value_slice(const Value *value, RecordKind kind, size_t *ret_n); /* sorted by id */
Record *const *value_index(const Value *value, RecordKind kind, ValueIndex index, size_t *ret_n); /* by id */
size_t value_index_weight(const Value *value, RecordKind kind, ValueIndex index); /* usually its length */
/* The records with this Record.name, sorted by id. Only a change that is being planned has several. */
Record *const *value_named(const Value *value, RecordKind kind, const char *name, size_t *ret_n);
/* Returns NULL if there is no such record, or if id is NULL. */
const Record *value_find(const Value *value, RecordKind kind, const char *id);
const void *value_object(const Value *value, RecordKind kind, const char *id); /* NULL: none */
const ClusterMeta *value_meta(const Value *value);                             /* NULL: empty value */
const RecordDigest *value_hash(const Value *value);
RecordDigest value_hash_of(const Value *value, RecordKinds kinds);     /* in constant time */
bool value_differs(const Value *a, const Value *b, RecordKinds kinds); /* likewise */
const History *value_history(const Value *value);                      /* NULL: no master has begun it */
size_t value_n_voters(const Value *value);                             /* peers that are not joining */
const char *value_voter(const Value *value, size_t i);         /* sorted by node ID; the index is the rank */
int value_voter_rank(const Value *value, const char *node_id); /* -ENOENT */
/* Finds a check, alert or peer. */
const void *value_listed(const Value *value, const DocumentList *list, const char *id_or_name);
const Check *value_check(const Value *value, const char *id_or_name);
const Alert *value_alert(const Value *value, const char *id_or_name);
const char *value_beat_key(const Value *value); /* its text, or NULL */
const Peer *value_peer(const Value *value, const char *node_id);
/* Returns node_id itself if there is no such peer. */
const char *value_node_name(const Value *value, const char *node_id);
/* Replaces the node IDs in a text by names. The caller frees the result, which is NULL for NULL. */
char *value_name_nodes(const Value *value, const char *text);
/* The ID of the node with this name. Returns any other text as it is. */
const char *value_node_id(const Value *value, const char *id_or_name);
/* The node, other than `except`, whose name differs from this one at most in its case, or NULL. */
const Peer *value_namesake(const Value *value, const char *name, const char *except);
const Peer *value_peer_by_fingerprint(const Value *value, const char *fingerprint);
const Incident *value_incident(const Value *value, const char *check_id); /* its latest outage */
bool value_is_down(const Value *value, const char *check_id);
bool value_is_server(const Value *value, const char *check_id); /* beat_is_from_server() of its last beat */
uint64_t value_level(const Value *value);
uint64_t value_level_of_nodes(const Value *value); /* a node below it is rejected; at least LEVEL_MIN */
const Invitation *value_invitation(const Value *value, const char *id, usec_t now); /* NULL if expired */
const Barred *value_barred_node(const Value *value, const char *node_id);
/* Checks, alerts or peers, sorted by (order, id). The caller frees the array; its elements are borrowed. */
GPtrArray *value_in_order(const Value *value, RecordKind kind);
/* Only the top-level fields of the cluster configuration. The caller frees it. */
Document *value_settings(const Value *value);
/* The cluster configuration. The caller frees it. */
Document *value_document(const Value *value);
/* The same without copies of the objects, for reading while the value lives. */
Document *value_borrow_document(const Value *value);
Document *borrowed_document_free(Document *document);
DEFINE_CLEANUP(Document, borrowed_document_free);

/* deltas */
Delta *delta_new(void);
Delta *delta_free(Delta *delta);
DEFINE_CLEANUP(Delta, delta_free);
void delta_put(Delta *delta, Record *record);                       /* consumed */
void delta_put_object(Delta *delta, RecordKind kind, void *object); /* consumed */
void delta_delete(Delta *delta, RecordKind kind, const char *id);
/* Deletes the templates that no notification uses once the delta is applied to `base`. */
void delta_delete_unused_templates(Delta *delta, const Value *base);
bool delta_is_empty(const Delta *delta);
/* The delta that turns `from` into `to`. */
Delta *delta_between(const Value *from, const Value *to);

/* Visits the records of one kind that two values do not share, in the order of their IDs. A pair can have
 * equal contents. */
typedef struct RecordWalk {
        Record *old, *new; /* the current pair; one is NULL if the record was added or removed */
        Record *const *olds, *const *news;
        size_t n_olds, n_news;
} RecordWalk;
void record_walk_init(RecordWalk *walk, const Value *from, const Value *to, RecordKind kind);
bool record_walk_next(RecordWalk *walk);
