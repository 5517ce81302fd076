/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The first start in a configuration directory of qu: its checks and alerts become a cluster of one node. */

#include <errno.h>

#include "alerts/template-rules.h"
#include "base/limits.h"
#include "base/names.h"
#include "config/import-qu.h"
#include "config/node-entries.h"
#include "config/yaml.h"
#include "manager/identity-files.h"
#include "manager/internal.h"
#include "manager/journal.h"
#include "manager/parts.h"
#include "store/error.h"
#include "store/file.h"
#include "store/presets.h"

static char *next_id(void *userdata) {
        return random_id();
}

/* Parses the text again to get correct line numbers, because the import may have dropped alerts. */
static void warn_of_templates(const char *text, size_t size, GPtrArray *warnings) {
        _cleanup_(document_freep) Document *document = NULL;
        g_autoptr(GPtrArray) found = diagnostic_list_new(), ignored = diagnostic_list_new();
        void *parsed = NULL;

        if (yaml_parse_leniently(&document_type, text, size, ignored, &parsed, NULL) < 0)
                return;
        document = parsed;
        document_templates_warn(document, found);
        yaml_locate(found, text, size);
        g_ptr_array_extend_and_steal(warnings, g_steal_pointer(&found));
}

/* Only checks and alerts are used. The administrator must add the peers again. */
static int read_document(const IdentityFiles *files, Document **ret, char **reterr_text) {
        g_autofree char *path = paths_config(files->paths, FILE_CLUSTER);
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();
        g_autoptr(GPtrArray) presets = presets_load(files->paths, /* value= */ NULL);
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        g_autofree char *text = NULL;
        size_t size;
        int r;

        r = file_read(path, DOCUMENT_MAX_BYTES, &text, &size);
        if (r == -ENOENT) {
                *ret = document_new();
                return 0;
        }
        if (r < 0)
                return FAIL(r, reterr_text, "Cannot read %s: %s.", path, g_strerror(-r));

        r = document_adopt_text(text, size, presets, next_id, NULL, ret, warnings, &diagnostic);
        if (r < 0) {
                *reterr_text = diagnostic_to_string(diagnostic, path);
                return r;
        }
        node_entries_adopt(*ret, /* peers= */ NULL, warnings);
        warn_of_templates(text, size, warnings);
        for (unsigned i = 0; i < warnings->len; i++) {
                g_autofree char *warning = diagnostic_to_string(g_ptr_array_index(warnings, i), path);

                journal_event(EVENT_WARNING, NULL, "Importing %s", warning);
        }
        return 0;
}

static void put_all(Delta *delta, ClusterMeta *meta, Document *document) {
        for (size_t i = DOCUMENT_CHECKS; i < DOCUMENT_N_LISTS; i++) {
                const DocumentList *list = &document_lists[i];
                const GPtrArray *objects = document_list_get(list, document);

                FOREACH (void, object, objects) {
                        *document_list_order(list, object) = meta->next_order++;
                        *document_list_revision(list, object) = meta->version;
                        delta_put_object(delta, record_kind_of(list->type), object_copy(list->type, object));
                }
        }
}

int manager_import_qu(Manager *m, char **reterr_text) {
        _cleanup_(document_freep) Document *document = NULL;
        _cleanup_(value_unrefp) Value *first = NULL, *value = NULL;
        _cleanup_(delta_freep) Delta *delta = delta_new();
        ClusterMeta *meta;
        int r;

        r = read_document(m->files, &document, reterr_text);
        if (r < 0)
                return r;

        /* The state ID is written last, so the import restarts after a crash. */
        m->files->config->state_id = random_id();
        first = first_state(m->files->config, m->files->identity, /* name= */ NULL);
        meta = cluster_meta_copy(value_meta(first));
        meta->version = MAX(meta->version, document->version);
        meta->heartbeat_url = g_strdup(document->heartbeat_url);
        put_all(delta, meta, document);
        delta_put_object(delta, RECORD_META, meta);
        value = value_apply(first, delta);

        r = manager_create_state(m, m->files->config->state_id, value, reterr_text);
        if (r < 0)
                return r;
        r = identity_files_adopt(m->files, reterr_text);
        if (r < 0)
                return r;

        journal_event(EVENT_INITIALIZED, NULL,
                        "Imported the files of qu in %s: %u checks and %u alerts. Add the other nodes with "
                        "\"quctl node add\".",
                        m->files->paths->config_dir, document->checks ? document->checks->len : 0,
                        document->alerts ? document->alerts->len : 0);
        return 0;
}
