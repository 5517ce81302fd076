/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the core needs from the node's history file, and what it knows about the history.
 *
 * The core decides what to store, and fetches missing entries from the peers with CORE_SEND. The caller only
 * carries out two effects. Nothing else waits for them.
 *
 *   CORE_HISTORY_STORE   effect->history_store, then core_history_stored(). One at a time.
 *   CORE_HISTORY_READ    effect->history_read, then core_history_read(). One at a time for each peer.
 *
 * value_history(core_value(core)) has the numbers and the end of recorded time. They need no write. To
 * rewind or import, submit a CHANGE_HISTORY: see HistoryChange. */

#include "core/core.h"
#include "history/present.h"

/* The file is ready and holds these numbers, in ascending order. No effect comes before the first call. Call
 * it again whenever the file was replaced or has received an import. Numbers outside the history are
 * harmless. */
void core_history_opened(Core *core, Instant now, const HistoryRange *held, size_t n);
/* The entries are durable (0), or none was stored (-errno). The core retries within a minute. */
void core_history_stored(Core *core, Instant now, int error);
/* texts: of HistoryText, borrowed. NULL if the file cannot be read. */
void core_history_read(Core *core, Instant now, const HistoryRead *read, const GPtrArray *texts);

/* The daemon is about to stop. Keep this text for CoreSetup.watched, and free it. Without it, up to a minute
 * before the stop may count as blind. */
char *core_history_watched(Core *core, Instant now);

/* For each query of the history. The caller frees it. */
Present *core_history_present(const Core *core, const KnowledgeNow *now);

/* For `quctl doctor`. */
typedef enum HistoryCopy {
        HISTORY_COPY_UNKNOWN, /* the node is not live */
        HISTORY_COPY_PARTIAL, /* it lacks entries that have left the cluster state */
        HISTORY_COPY_COMPLETE
} HistoryCopy;
HistoryCopy core_history_copy(const Core *core, Instant now, const char *node_id); /* also of this node */
/* The cluster's time, or 0 without a majority. If History.until is far later, a rewind is needed. */
usec_t core_history_clock(const Core *core, Instant now);
