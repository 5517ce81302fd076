/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Messages that this node has delivered, until the cluster state says so. The master that asked for a
 * message may be gone before it commits the result. This node must then not send the message again. */

#include <string.h>

#include "core/state.h"
#include "delivery/notices.h"

void sent_add(Core *core, const DeliverParams *params, const AttemptOutcome *outcome) {
        if (params->is_test || sent_find(core, params))
                return;
        g_ptr_array_add(core->sent, delivered_params_copy(&(DeliveredParams){ .notice = params->notice,
                                                    .recipient = params->recipient,
                                                    .answer = (char *) outcome->answer,
                                                    .skipped = outcome->skipped }));
}

const DeliveredParams *sent_find(const Core *core, const DeliverParams *params) {
        for (unsigned i = 0; i < core->sent->len; i++) {
                const DeliveredParams *sent = g_ptr_array_index(core->sent, i);

                if (strcmp(sent->notice, params->notice) == 0 &&
                                strcmp(sent->recipient, params->recipient) == 0)
                        return sent;
        }
        return NULL;
}

void sent_prune(Core *core) {
        for (unsigned i = core->sent->len; i > 0; i--) {
                const DeliveredParams *sent = g_ptr_array_index(core->sent, i - 1);

                if (!notices_find_pending(core->value, sent->notice, sent->recipient))
                        g_ptr_array_remove_index_fast(core->sent, i - 1);
        }
}
