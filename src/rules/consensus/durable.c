/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "consensus/durable.h"

Durable *durable_free(Durable *durable) {
        if (!durable)
                return NULL;

        g_free(durable->state_id);
        g_free(durable->vote);
        (void) value_unref(durable->accepted);
        (void) value_unref(durable->committed);
        g_free(durable);
        return NULL;
}

ConsensusWrite *consensus_write_free(ConsensusWrite *write) {
        if (!write)
                return NULL;

        g_free(write->new_state_id);
        g_free(write->vote);
        (void) delta_free(write->delta);
        g_free(write);
        return NULL;
}
