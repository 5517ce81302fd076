/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the master concludes from the files of the voters, as their heartbeats describe them. */

#include "history/recorder.h"

/* Deletes the entries that a majority has stored. If too many remain, it also deletes the oldest, because
 * the history must never hinder monitoring. at: now, in seconds of the history. */
void retention_trim(const RecorderNow *now, const Value *value, uint64_t at, Delta *delta);
/* Whether no voter has all entries since the newest snapshot, although one could store a new snapshot. */
bool retention_is_lost(const RecorderNow *now, const Value *value);
