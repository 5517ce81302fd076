/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/document-list.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"

#define AT(value_type, offset, object) ((value_type *) (void *) ((char *) (object) + (offset)))
#define LIST(list, struct_type, noun, most, identity, called)                                               \
        {                                                                                                   \
                .name = #list, .type = &noun##_type, .max = (most), .offset = offsetof(Document, list),     \
                .id = offsetof(struct_type, identity), .label = offsetof(struct_type, called),              \
                .order = offsetof(struct_type, order), .revision = offsetof(struct_type, revision),         \
        }

const DocumentList document_lists[DOCUMENT_N_LISTS] = {
        [DOCUMENT_PEERS] = LIST(peers, Peer, peer, PEERS_MAX, node_id, name),
        [DOCUMENT_CHECKS] = LIST(checks, Check, check, CHECKS_MAX, id, name),
        [DOCUMENT_ALERTS] = LIST(alerts, Alert, alert, ALERTS_MAX, id, name),
        [DOCUMENT_WINDOWS] = LIST(maintenance, Maintenance, maintenance, WINDOWS_MAX, id, name),
        [DOCUMENT_PAGES] = LIST(pages, Page, page, PAGES_MAX, id, name),
};

const DocumentList *document_list_of(const char *type_name) {
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                if (g_strcmp0(document_lists[i].type->name, type_name) == 0)
                        return &document_lists[i];
        return NULL;
}

GPtrArray **document_list_at(const DocumentList *list, Document *document) {
        assert(list);
        assert(document);
        return AT(GPtrArray *, list->offset, document);
}

GPtrArray *document_list_get(const DocumentList *list, const Document *document) {
        return *document_list_at(list, (Document *) document);
}

GHashTable *document_list_index(const DocumentList *list, const Document *document) {
        GHashTable *index = g_hash_table_new(g_str_hash, g_str_equal);
        const GPtrArray *objects = document_list_get(list, document);

        for (unsigned i = 0; objects && i < objects->len; i++) {
                void *object = g_ptr_array_index(objects, i);
                const char *id = document_list_id(list, object);

                if (*id)
                        g_hash_table_insert(index, (void *) id, object);
        }
        return index;
}

const char *document_list_id(const DocumentList *list, const void *object) {
        return *AT(char *const, list->id, object) ?: "";
}

const char *document_list_label(const DocumentList *list, const void *object) {
        if (list->type == &peer_type)
                return peer_name(object) ?: "";
        return *AT(char *const, list->label, object) ?: "";
}

void document_list_set_id(const DocumentList *list, void *object, char *id_consumed) {
        char **id = AT(char *, list->id, object);

        g_free(*id);
        *id = id_consumed;
}

uint64_t *document_list_order(const DocumentList *list, const void *object) {
        return AT(uint64_t, list->order, object);
}

uint64_t *document_list_revision(const DocumentList *list, const void *object) {
        return AT(uint64_t, list->revision, object);
}
