/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads entries that are in memory, as the simulator has them. The daemon reads an index instead. */

#include "history/check-past.h"

typedef struct Replay Replay;

/* entries: of HistoryEntry, ascending, and borrowed for the replay's life. Numbers may be missing, and those
 * outside the history are skipped. */
Replay *replay_new(const History *history, const GPtrArray *entries);
Replay *replay_free(Replay *replay);
DEFINE_CLEANUP(Replay, replay_free);

const ClusterPast *replay_cluster(const Replay *replay);
/* An unknown check is always absent. The caller frees the result. */
CheckPast *replay_check(const Replay *replay, const char *check_id);
