/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "node/outsiders.h"

#include "base/limits.h"
#include "base/short-list.h"
#include "consensus/rejection.h"
#include "loop/timing.h"
#include "model/replacement.h"

#define NAMES_SHOWN_MAX 8

typedef struct RemovedHost {
        char *node_id;
        char *host;
        RefusedDials refused;
} RemovedHost;

struct Outsiders {
        GPtrArray *removed; /* of RemovedHost, in the order in which they were first seen */
        RefusedDials unknown;
};

static void removed_host_free(void *data) {
        RemovedHost *removed = data;

        g_free(removed->node_id);
        g_free(removed->host);
        g_free(removed);
}

Outsiders *outsiders_new(void) {
        Outsiders *outsiders = g_new0(Outsiders, 1);

        outsiders->removed = g_ptr_array_new_with_free_func(removed_host_free);
        return outsiders;
}

Outsiders *outsiders_free(Outsiders *outsiders) {
        if (!outsiders)
                return NULL;

        g_ptr_array_unref(outsiders->removed);
        g_free(outsiders);
        return NULL;
}

static RemovedHost *get_removed(Outsiders *outsiders, const char *node_id) {
        RemovedHost *added;

        FOREACH (RemovedHost, removed, outsiders->removed)
                if (g_str_equal(removed->node_id, node_id))
                        return removed;
        if (outsiders->removed->len >= PEERS_MAX)
                g_ptr_array_remove_index(outsiders->removed, 0);
        added = g_new0(RemovedHost, 1);
        added->node_id = g_strdup(node_id);
        g_ptr_array_add(outsiders->removed, added);
        return added;
}

void outsiders_add(Outsiders *outsiders, usec_t now, const char *node_id, const char *host) {
        RemovedHost *removed;

        if (!node_id) {
                refused_dials_add(&outsiders->unknown, now);
                return;
        }
        removed = get_removed(outsiders, node_id);
        g_free(removed->host);
        removed->host = g_strdup(host);
        refused_dials_add(&removed->refused, now);
}

/* The cluster keeps the name only until another node takes it. */
static char *label_of(const RemovedHost *removed, const Value *value) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_REPLACEMENT, &n);

        for (size_t i = 0; i < n; i++) {
                const Replacement *replacement = records[i]->object;

                if (g_strcmp0(replacement->node_id, removed->node_id) == 0)
                        return g_strdup_printf("%s (%s)", replacement->name, removed->host);
        }
        return g_strdup_printf("%.8s (%s)", removed->node_id, removed->host);
}

char *outsiders_removed(const Outsiders *outsiders, usec_t now, const Value *value) {
        g_autoptr(GPtrArray) labels = g_ptr_array_new_with_free_func(g_free);
        GString *text;

        FOREACH (const RemovedHost, removed, outsiders->removed)
                if (refused_dials_persist(&removed->refused, now, timing()->cluster.dead_after) &&
                                value_barred_node(value, removed->node_id))
                        g_ptr_array_add(labels, label_of(removed, value));
        if (labels->len == 0)
                return NULL;
        text = g_string_new(NULL);
        short_list_append_prose(text, labels, NAMES_SHOWN_MAX);
        return g_string_free(text, /* free_segment= */ FALSE);
}

bool outsiders_has_unknown(const Outsiders *outsiders, usec_t now) {
        return refused_dials_persist(&outsiders->unknown, now, timing()->cluster.dead_after);
}
