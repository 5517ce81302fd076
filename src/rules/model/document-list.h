/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Describes the lists of a Document, for code that treats their objects alike. */

#include "model/document.h"

/* Makes a fresh id for an object without one; the caller frees it. */
typedef char *(*object_id_t)(void *userdata);

typedef struct DocumentList {
        const char *name;       /* "checks" */
        const ObjectType *type; /* whose name is "check" */
        size_t max;
        size_t offset; /* of the GPtrArray * in Document */
        /* offsets in the object */
        size_t id;    /* identifies the object */
        size_t label; /* its name */
        size_t order;
        size_t revision;
} DocumentList;

enum {
        DOCUMENT_PEERS,
        DOCUMENT_CHECKS,
        DOCUMENT_ALERTS,
        DOCUMENT_WINDOWS,
        DOCUMENT_PAGES,
        DOCUMENT_N_LISTS
};
extern const DocumentList document_lists[DOCUMENT_N_LISTS];
const DocumentList *document_list_of(const char *type_name); /* "check"; NULL: none */

/* the list in a document; may be NULL */
GPtrArray *document_list_get(const DocumentList *list, const Document *document);
GPtrArray **document_list_at(const DocumentList *list, Document *document);
/* by id, of those that have one */
GHashTable *document_list_index(const DocumentList *list, const Document *document);

/* an object; the texts are borrowed and never NULL */
const char *document_list_id(const DocumentList *list, const void *object);
const char *document_list_label(const DocumentList *list, const void *object);
void document_list_set_id(const DocumentList *list, void *object, char *id_consumed);
uint64_t *document_list_order(const DocumentList *list, const void *object);
uint64_t *document_list_revision(const DocumentList *list, const void *object);
