/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/exported-keys.h"

#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/secret.h"
#include "config/secrets.h"
#include "config/yaml.h"
#include "ctl/ask.h"
#include "ctl/call.h"
#include "ctl/output.h"
#include "model/document-list.h"

#define CURRENT_WITHIN_USEC (5 * G_TIME_SPAN_SECOND)
#define LOOK_EVERY_USEC (100 * G_TIME_SPAN_MILLISECOND)

static Document *parse(const char *text) {
        void *document = NULL;

        (void) yaml_parse(&document_type, text, strlen(text), &document, /* reterr= */ NULL);
        return document;
}

static bool has_masked_key(const Document *document) {
        for (const DocumentList *list = document_lists; list < document_lists + DOCUMENT_N_LISTS; list++)
                FOREACH (const void, object, document_list_get(list, document))
                        if (secret_masked_key(list->type, object))
                                return true;
        return false;
}

/* The daemon writes the file some time after a change. NULL: the file is unreadable, or stays behind. */
static Document *read_file(Context *context, const char *path, uint64_t version) {
        const int64_t deadline = g_get_monotonic_time() + CURRENT_WITHIN_USEC;

        do {
                _cleanup_(document_freep) Document *document = NULL;
                _cleanup_(secret_freep) char *text = NULL;

                if (read_value(context, path, (size_t) DOCUMENT_MAX_BYTES, &text) < 0)
                        return NULL;
                document = parse(text);
                if (document && document->version >= version)
                        return TAKE_PTR(document);
                g_usleep(LOOK_EVERY_USEC);
        } while (g_get_monotonic_time() < deadline);
        warn("%s differs from the cluster configuration, so the keys in URLs stay hidden. Run \"quctl "
             "doctor\".",
                        path);
        return NULL;
}

/* A text that differs in more than its keys was changed in the meantime, and stays masked. */
static void copy_keys(const DocumentList *list, Document *shown, const Document *file) {
        g_autoptr(GHashTable) by_id = document_list_index(list, file);

        FOREACH (void, object, document_list_get(list, shown)) {
                const Field *field = secret_masked_key(list->type, object);
                void *whole = field ? g_hash_table_lookup(by_id, document_list_id(list, object)) : NULL,
                     *masked;

                if (!whole)
                        continue;
                masked = object_copy(list->type, whole);
                secret_mask(list->type, masked);
                secret_mask_without_keys(list->type, whole);
                if (object_field_equal(field, masked, object))
                        object_copy_field(field, object, whole);
                (void) object_free(list->type, masked);
        }
}

static size_t length_of_comment(const char *text) {
        const char *line = text;

        while ((*line == '#' || *line == '\n') && strchr(line, '\n'))
                line = strchr(line, '\n') + 1;
        return (size_t) (line - text);
}

ExitStatus exported_keys_restore(Context *context, char **text) {
        _cleanup_(document_freep) Document *shown = NULL, *file = NULL;
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        g_autofree char *path = NULL, *comment = NULL, *body = NULL;
        ExitStatus status;

        if (context->host || context->machine || !strstr(*text, "***"))
                return STATUS_DONE;
        shown = parse(*text);
        if (!shown || !has_masked_key(shown))
                return STATUS_DONE;

        status = daemon_node(context, &node);
        if (status != STATUS_DONE)
                return status;
        path = g_build_filename(node->directory ?: "", FILE_CLUSTER, NULL);
        file = read_file(context, path, shown->version);
        if (!file)
                return STATUS_DONE;

        for (const DocumentList *list = document_lists; list < document_lists + DOCUMENT_N_LISTS; list++)
                copy_keys(list, shown, file);
        comment = g_strndup(*text, length_of_comment(*text));
        body = yaml_emit(&document_type, shown, /* comment= */ NULL, YAML_END_MARK);
        g_free(*text);
        *text = g_strconcat(comment, body, NULL);
        return STATUS_DONE;
}
