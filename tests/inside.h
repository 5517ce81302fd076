/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Questions about internal state that only tests ask. */

#include "core/core.h"
#include "delivery/outbox.h"

uint64_t consensus_committed_seq(const Consensus *c);
size_t outbox_n_running(const Outbox *outbox);
bool outbox_is_settled(const Outbox *outbox); /* no outcome waits to be committed */
bool core_is_settled(const Core *core);       /* the same for its outbox */
