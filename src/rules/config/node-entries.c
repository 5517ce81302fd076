/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/node-entries.h"

#include <errno.h>

#include "base/list.h"
#include "base/text.h"
#include "model/node-check.h"

static void assign(Check *entry, const Peer *peer) {
        g_free(entry->id);
        entry->id = g_strdup(peer ? peer->node_id : NULL);
}

void node_entries_identify(Document *document) {
        FOREACH (Check, check, document->checks)
                if (check->type == CHECK_NODE && !text_is_set(check->id))
                        assign(check, node_check_peer(document->peers, check->name));
}

static Diagnostic *find_fault(const Document *document, const Check *entry) {
        const Field *field = node_check_fixed_difference(
                        entry, &(Check){ .id = entry->id, .name = entry->name, .type = CHECK_NODE });

        if (!entry->id || !document_peer(document, entry->id))
                return diagnostic_new(0, 0, "name",
                                g_strdup("there is no such node; use the name of a peer, or remove this "
                                         "entry"));
        return field ? diagnostic_new(0, 0, field->name, g_strdup(NODE_CHECK_FIXED_TEXT)) : NULL;
}

int node_entries_validate(const Document *document, Diagnostic **reterr) {
        for (unsigned i = 0; i < list_length(document->checks); i++) {
                const Check *check = g_ptr_array_index(document->checks, i);
                _cleanup_(diagnostic_freep) Diagnostic *fault =
                                check->type == CHECK_NODE ? find_fault(document, check) : NULL;

                if (!fault)
                        continue;
                diagnostic_prefix(fault, "checks", i);
                if (reterr)
                        *reterr = TAKE_PTR(fault);
                return -EINVAL;
        }
        return 0;
}

static gboolean is_entry_of(gconstpointer element, gconstpointer node_id) {
        const Check *check = element;

        return check->type == CHECK_NODE && g_strcmp0(check->id, node_id) == 0;
}

GPtrArray *node_entries_expand(const Document *document, GPtrArray *derived) {
        GPtrArray *checks = g_ptr_array_new();

        FOREACH (Check, check, document->checks)
                g_ptr_array_add(checks, check);
        FOREACH (const Peer, peer, document->peers) {
                unsigned i = checks->len;

                if (!text_is_set(peer->name))
                        continue;
                if (!g_ptr_array_find_with_equal_func(checks, peer->node_id, is_entry_of, &i))
                        g_ptr_array_add(checks, NULL);
                checks->pdata[i] = node_check_new(peer, document->checks, checks->pdata[i]);
                g_ptr_array_add(derived, checks->pdata[i]);
        }
        return checks;
}

/* ---- backups ---- */

static bool drop_references(Document *backup, const char *reference) {
        bool found = false;

        FOREACH (Check, check, backup->checks) {
                found |= strv_has(check->depends_on, reference);
                strv_remove(check->depends_on, reference);
        }
        for (unsigned i = list_length(backup->maintenance); i > 0; i--) {
                Maintenance *window = g_ptr_array_index(backup->maintenance, i - 1);

                if (!strv_has(window->checks, reference))
                        continue;
                found = true;
                strv_remove(window->checks, reference);
                if (!*window->checks && !(window->tags && *window->tags))
                        (void) maintenance_free(g_ptr_array_remove_index(backup->maintenance, i - 1));
        }
        return found;
}

/* Returns whether a setting is lost. */
static bool adopt_node(Document *backup, const Peer *old, const Peer *peer) {
        _cleanup_(check_freep) Check *check = node_check_new(old, backup->checks, /* edits= */ NULL);
        bool lost = false;
        unsigned i;

        if (backup->checks &&
                        g_ptr_array_find_with_equal_func(backup->checks, old->node_id, is_entry_of, &i)) {
                if (peer)
                        assign(g_ptr_array_index(backup->checks, i), peer);
                else
                        (void) check_free(g_ptr_array_remove_index(backup->checks, i));
                lost = !peer;
        }
        if (!peer || !g_str_equal(peer->node_id, old->node_id))
                lost |= drop_references(backup, check->id);
        if (!peer || g_strcmp0(peer->name, old->name) != 0)
                lost |= drop_references(backup, check->name);
        return lost;
}

void node_entries_adopt(Document *backup, const GPtrArray *peers, GPtrArray *warnings) {
        FOREACH (const Peer, old, backup->peers) {
                const Peer *peer = node_check_peer(peers, old->name) ?: node_check_peer(peers, old->node_id);

                if (adopt_node(backup, old, peer) && warnings)
                        g_ptr_array_add(warnings,
                                        diagnostic_new(0, 0, "peers",
                                                        g_strdup_printf("settings that refer to the check "
                                                                        "of node \"%s\" are skipped; add "
                                                                        "that node and apply the file again",
                                                                        peer_name(old))));
        }
}
