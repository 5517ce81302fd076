/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "store/store.h"

/* Drops all content and sets another state ID. */
static inline void store_reset(Store *store, const char *state_id, store_done_t done, void *userdata) {
        ConsensusWrite *batch;

        batch = g_new0(ConsensusWrite, 1);
        batch->new_state_id = g_strdup(state_id);
        store_submit(store, batch, done, userdata);
}
