/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "node/remains.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/names.h"
#include "base/secret.h"
#include "config/yaml.h"
#include "store/database.h"
#include "store/error.h"
#include "store/file.h"
#include "store/mark.h"
#include "store/nodefile.h"

/* Without its last line, the file may end within any value. Comments may follow that line. */
static bool has_end_mark(const char *text) {
        const char *mark = g_strrstr(text, "\n...");

        return mark && g_regex_match_simple("\\A(\\s|#\\N*+)*+\\z", mark + strlen("\n..."), G_REGEX_RAW, 0);
}

/* Returns why the file is unusable, or NULL. */
static char *read_document(const Paths *paths, Document **ret) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        g_autofree char *path = paths_config(paths, FILE_CLUSTER);
        _cleanup_(secret_freep) char *text = NULL;
        int r;

        r = file_read(path, (size_t) DOCUMENT_MAX_BYTES, &text, /* ret_size= */ NULL);
        if (r < 0)
                return g_strdup_printf("%s: %s", path, g_strerror(-r));
        if (!has_end_mark(text))
                return g_strdup_printf("%s does not end with the line \"...\"", path);
        if (yaml_parse(&document_type, text, strlen(text), (void **) ret, &diagnostic) < 0)
                return diagnostic_to_string(diagnostic, path);
        return NULL;
}

/* Both other files name a node that the database does not know, so it is from before a reset. */
static bool is_foreign(const Remains *remains) {
        const char *id = remains->config ? remains->config->node_id : NULL;

        return id && remains->document && document_peer(remains->document, id) &&
               !value_peer(remains->durable->accepted, id);
}

static void read_database(const Paths *paths, Remains *remains) {
        _cleanup_(database_freep) Database *database = NULL;
        const ClusterMeta *meta;

        remains->database_error = database_open(paths->database, /* state_id= */ NULL, &database,
                        &remains->durable, /* reterr_text= */ NULL);
        meta = remains->durable ? value_meta(remains->durable->accepted) : NULL;
        if (!meta || is_foreign(remains)) {
                remains->durable = durable_free(remains->durable);
                return;
        }
        remains->is_current =
                        (!remains->document || remains->document->version <= meta->version) &&
                        mark_check(paths->mark, paths->database, remains->durable->state_id,
                                        remains->durable->generation, /* reterr_text= */ NULL) != -ESTALE;
}

Remains *remains_read(const Paths *paths) {
        Remains *remains = g_new0(Remains, 1);

        remains->passed_over = g_ptr_array_new_with_free_func(g_free);
        (void) node_load(paths, &remains->config, /* reterr_text= */ NULL);
        (void) trust_load(paths, &remains->trust, /* reterr_text= */ NULL);
        remains->document_error = read_document(paths, &remains->document);
        read_database(paths, remains);
        return remains;
}

Remains *remains_free(Remains *remains) {
        if (!remains)
                return NULL;

        (void) node_config_free(remains->config);
        (void) trust_file_free(remains->trust);
        (void) document_free(remains->document);
        (void) durable_free(remains->durable);
        g_free(remains->document_error);
        g_ptr_array_unref(remains->passed_over);
        g_free(remains);
        return NULL;
}

size_t remains_n_nodes(const Remains *remains) {
        const size_t n_trusted = remains->trust ? list_length(remains->trust->entries) : 0;
        const size_t n_listed = remains->document ? list_length(remains->document->peers) : 0;
        size_t n = 0;

        if (remains->durable)
                (void) value_slice(remains->durable->accepted, RECORD_PEER, &n);
        if (remains->durable && remains->config &&
                        value_barred_node(remains->durable->accepted, remains->config->node_id))
                return 0; /* the nodes are those that have removed this one */
        n = MAX(n, n_listed);
        return n_trusted > 0 ? MAX(n, n_trusted + 1) : n;
}

char *remains_remedy(size_t n_nodes, const char *name) {
        if (n_nodes == 0)
                return g_strdup("\"quptimed --reset\", then join the cluster again or restore a backup; see "
                                "\"man quptime-recovery\"");
        if (n_nodes == 1)
                return g_strdup("\"quptimed --recover\", which keeps the configuration and the history");
        if (n_nodes == 2)
                return g_strdup("\"quptimed --reset\" here; the other node then has no quorum, so continue "
                                "there with \"Recover from a lost majority\" in \"man quptime-recovery\"");
        return g_strdup_printf("\"quptimed --reset\" here, and \"quctl node replace %s\" on another node; "
                               "on a copy of a working node, run only the first",
                        name ?: "NAME");
}

static const char *own_name(const Remains *remains) {
        const Peer *self = remains->config && remains->document
                                           ? document_peer(remains->document, remains->config->node_id)
                                           : NULL;

        return self && node_name_is_valid(peer_name(self)) ? peer_name(self) : NULL;
}

char *remains_advise(const Paths *paths, const char *error) {
        _cleanup_(remains_freep) Remains *remains = NULL;
        g_autofree char *remedy = NULL;
        GString *text;

        if (!strstr(error, RESET_COMMAND))
                return g_strdup(error);
        remains = remains_read(paths);
        remedy = remains_remedy(remains_n_nodes(remains), own_name(remains));
        text = g_string_new(error);
        if (remains_n_nodes(remains) == 1)
                (void) g_string_replace(text, RESET_REASON, "No file names another node.", /* limit= */ 1);
        else if (remains_n_nodes(remains) == 0 && remains->document_error)
                g_string_append_printf(text, " If this is the only node, first try to correct this: %s.",
                                remains->document_error);
        (void) g_string_replace(text, RESET_COMMAND, remedy, /* limit= */ 1);
        return g_string_free(text, /* free_segment= */ FALSE);
}
