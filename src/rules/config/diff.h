/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Compares two cluster configurations field by field. Objects are matched by ID. The order of objects and
 * the fields that the daemon sets are ignored. */

#include "model/document-list.h"

typedef enum DifferenceKind { DIFFERENCE_ADDED, DIFFERENCE_REMOVED, DIFFERENCE_CHANGED } DifferenceKind;

typedef struct Difference {
        DifferenceKind kind;
        const char *list;   /* "peers", "checks", "alerts"; NULL: the document itself */
        char *id;           /* of the object */
        char *name;         /* of the object, for people */
        const Field *field; /* DIFFERENCE_CHANGED only */
        char *setting;      /* its name, if the field is FIELD_SETTINGS */
        char *from;         /* DIFFERENCE_CHANGED only: texts for people, one line, secrets as "***" */
        char *to;
        size_t n_dropped; /* pending notifications; set by core/edit.c, on one difference of the alert */
        char **unused_tokens, **unused_pages; /* names; set by cluster/leftovers.h, on a removed check */
} Difference;
Difference *difference_free(Difference *difference);
DEFINE_CLEANUP(Difference, difference_free);

const char *difference_noun(const Difference *difference);  /* "check", "alert", "peer" or "document" */
const char *difference_field(const Difference *difference); /* of a changed one, for people */
/* Of its kind, object and field. Never 0. It ignores IDs, which new objects get anew in each plan. */
uint32_t difference_hash(const Difference *difference);

/* Valid UTF-8 as one line, without control characters. The caller frees it. */
char *difference_shorten(const char *text, size_t max_chars);

/* Of Difference, in the order of the lists; the array frees its elements. */
GPtrArray *document_diff(const Document *from, const Document *to);
/* The same for two versions of one object. list is NULL for the settings of two Documents. */
GPtrArray *object_diff(const DocumentList *list, const void *from, const void *to);
/* One line each: `+ check "homepage"`, `- alert "ops"`, `~ check "db": interval: 30s -> 15s`. Caller frees.
 */
char *document_diff_text(const GPtrArray *differences);

/* comparing */

bool document_field_counts(const ObjectType *type, const Field *field);
/* as object_field_equal(), but the order of an alert's settings does not count */
bool document_field_equal(const Field *field, const void *a, const void *b);
/* every field that counts, less the id when without_id */
bool document_object_equal(const DocumentList *list, const void *a, const void *b, bool without_id);
