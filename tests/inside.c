/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "inside.h"

#include "consensus/state.h"
#include "core/state.h"
#include "delivery/outbox-state.h"

uint64_t consensus_committed_seq(const Consensus *c) {
        return c->shown.at.seq;
}

size_t outbox_n_running(const Outbox *outbox) {
        return outbox->running->len;
}

bool outbox_is_settled(const Outbox *outbox) {
        return outbox->finished->len == 0;
}

bool core_is_settled(const Core *core) {
        return outbox_is_settled(core->outbox);
}
