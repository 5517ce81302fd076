/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to core/: NO QUORUM and QUORUM. Without a master nothing can be committed, so each node decides,
 * stores and sends these notifications by itself. core/quorum-ladder.h says which alerts get them, and
 * core/quorum-outbox.h has their order and retries. */

#include "core/core.h"

typedef struct Quorum Quorum;
extern const ObjectType quorum_type; /* as in CORE_KEEP */

Quorum *quorum_new(const char *node_id, const char *kept); /* ignores a damaged or foreign text */
Quorum *quorum_free(Quorum *quorum);

/* Whether this node has a master that can commit. A master keeps its lease while disks hang. */
bool quorum_exists(const Core *core, Instant now);
bool quorum_decide(Core *core, Instant now);                       /* true: it emitted an effect */
bool quorum_may_deliver(Core *core, Instant now, uint64_t number); /* its last bytes */
bool quorum_is_sending(const Quorum *quorum, uint64_t number);
void quorum_delivered(Core *core, Instant now, uint64_t number, const AttemptOutcome *outcome);
int quorum_receive(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr);
usec_t quorum_deadline(const Quorum *quorum);
