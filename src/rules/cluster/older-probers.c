/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/older-probers.h"

#include "base/list.h"
#include "base/short-list.h"
#include "config/diagnostic.h"
#include "model/kinds.h"
#include "model/remedy.h"

#define NAMED_MAX 5 /* in one list */

/* check may be NULL. */
static bool must_probe_newer_kind(const Peer *peer, uint64_t level, const Check *check) {
        return check && level < check_kinds[check->type].level && !check->disabled &&
               peer_is_among(peer, check->nodes);
}

static Diagnostic *warning_of(const GPtrArray *nodes, const GPtrArray *checks) {
        g_autoptr(GString) fact = g_string_new(nodes->len == 1 ? "node " : "the nodes ");

        short_list_append_prose(fact, nodes, NAMED_MAX);
        g_string_append_printf(fact, " %s an older version, and cannot probe %s ",
                        nodes->len == 1 ? "runs" : "run", checks->len == 1 ? "check" : "the checks");
        short_list_append_prose(fact, checks, NAMED_MAX);
        return diagnostic_new_advised(/* field= */ NULL, fact->str,
                        "a verdict needs a majority, so upgrade all nodes, or choose the upgraded ones with "
                        "--nodes",
                        remedy_of(REMEDY_DIAGNOSE, /* subject= */ NULL));
}

void older_probers_warn(
                const Value *before, const GPtrArray *checks, GHashTable *older, GPtrArray *warnings) {
        g_autoptr(GPtrArray) node_names = g_ptr_array_new(), check_names = g_ptr_array_new();
        Record *const *peers;
        size_t n_peers;

        if (!older)
                return;
        peers = value_slice(before, RECORD_PEER, &n_peers);
        FOREACH (const Check, check, checks) {
                bool is_affected = false;

                for (size_t i = 0; i < n_peers; i++) {
                        const Peer *peer = peers[i]->object;
                        const uint64_t level = GPOINTER_TO_SIZE(g_hash_table_lookup(older, peers[i]->id));

                        if (level == LEVEL_NONE || !must_probe_newer_kind(peer, level, check) ||
                                        must_probe_newer_kind(peer, level,
                                                        value_object(before, RECORD_CHECK, check->id)))
                                continue;
                        is_affected = true;
                        if (!g_ptr_array_find(node_names, peer_name(peer), /* index_= */ NULL))
                                g_ptr_array_add(node_names, (char *) peer_name(peer));
                }
                if (is_affected)
                        g_ptr_array_add(check_names, check->name);
        }
        if (check_names->len > 0)
                g_ptr_array_add(warnings, warning_of(node_names, check_names));
}
