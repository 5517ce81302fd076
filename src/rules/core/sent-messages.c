/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Messages that this node has delivered, until the cluster state says so. The master that asked for a
 * message may be gone before it commits the result. This node must then not send the message again. */

#include <string.h>

#include "core/state.h"
#include "delivery/notices.h"

static guint hash_sent(gconstpointer sent) {
        return g_str_hash(((const DeliveredParams *) sent)->notice);
}

static gboolean is_same_sent(gconstpointer p, gconstpointer q) {
        const DeliveredParams *a = p, *b = q;

        return strcmp(a->notice, b->notice) == 0 && strcmp(a->recipient, b->recipient) == 0;
}

GHashTable *sent_new(void) {
        return g_hash_table_new_full(hash_sent, is_same_sent, delivered_params_free_item, NULL);
}

void sent_add(Core *core, const DeliverParams *params, const AttemptOutcome *outcome) {
        if (params->is_test || sent_find(core, params))
                return;
        (void) g_hash_table_add(
                        core->sent, delivered_params_copy(&(DeliveredParams){ .notice = params->notice,
                                                    .recipient = params->recipient,
                                                    .answer = (char *) outcome->answer,
                                                    .skipped = outcome->skipped }));
}

const DeliveredParams *sent_find(const Core *core, const DeliverParams *params) {
        const DeliveredParams key = { .notice = params->notice, .recipient = params->recipient };

        return g_hash_table_lookup(core->sent, &key);
}

static gboolean is_settled(gpointer key, gpointer data, gpointer value) {
        const DeliveredParams *sent = key;

        return !notices_find_pending(value, sent->notice, sent->recipient);
}

void sent_prune(Core *core) {
        (void) g_hash_table_foreach_remove(core->sent, is_settled, core->value);
}
