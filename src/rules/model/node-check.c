/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/node-check.h"

#include <string.h>

#include "base/list.h"

bool node_check_may_edit(const Field *field) {
        static const char *const names[] = { "alert_ids", "suppress_alert_ids", "depends_on", "tags",
                "after", "description", "disabled", NULL };

        return g_strv_contains(names, field->name);
}

static bool is_edited(const Check *check) {
        for (size_t i = 0; i < check_type.n_fields; i++)
                if (!object_field_is_empty(&check_type.fields[i], check) &&
                                node_check_may_edit(&check_type.fields[i]))
                        return true;
        return false;
}

static Check *with_edits(const char *id, const char *name, const Check *edits) {
        Check *check = check_copy(&(Check){ .id = (char *) id, .name = (char *) name, .type = CHECK_NODE });

        for (size_t i = 0; edits && i < check_type.n_fields; i++)
                if (node_check_may_edit(&check_type.fields[i]))
                        object_copy_field(&check_type.fields[i], check, edits);
        return check;
}

static bool is_free(const GPtrArray *checks, const char *name) {
        FOREACH (const Check, check, checks)
                if (check->type != CHECK_NODE &&
                                (g_strcmp0(check->name, name) == 0 || g_strcmp0(check->id, name) == 0))
                        return false;
        return true;
}

Check *node_check_new(const Peer *peer, const GPtrArray *others, const Check *edits) {
        g_autofree char *prefixed = g_strconcat(NODE_CHECK_PREFIX, peer->name, NULL);
        const char *name = is_free(others, peer_name(peer)) ? peer_name(peer)
                           : is_free(others, prefixed)      ? prefixed
                                                            : peer->node_id;
        Check *check = with_edits(peer->node_id, name, edits);

        check->target = g_strdup(peer->advertise);
        check->interval = 10 * USEC_PER_SEC;
        check->timeout = 2 * USEC_PER_SEC;
        check->order = peer->order;
        return check;
}

Check *node_check_entry(const Check *check) {
        return is_edited(check) ? with_edits(check->id, check->name, check) : NULL;
}

const Field *node_check_fixed_difference(const Check *a, const Check *b) {
        for (const Field *field = check_type.fields; field < check_type.fields + check_type.n_fields;
                        field++)
                if (!(field->flags & FIELD_INTERNAL) && !node_check_may_edit(field) &&
                                !object_field_equal(field, a, b))
                        return field;
        return NULL;
}

const Peer *node_check_peer(const GPtrArray *peers, const char *id_or_name) {
        if (!id_or_name)
                return NULL;
        if (g_str_has_prefix(id_or_name, NODE_CHECK_PREFIX))
                id_or_name += strlen(NODE_CHECK_PREFIX);
        FOREACH (const Peer, peer, peers)
                if (peer_is_among(peer, (char *[]){ (char *) id_or_name, NULL }))
                        return peer;
        return NULL;
}

bool node_check_is_hidden(const CheckInfo *info) {
        return info->check.type == CHECK_NODE && info->state == CHECK_UP && list_length(info->holds) == 0 &&
               !is_edited(&info->check);
}
