/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* This node's response times in history.db. Only the history's thread calls these functions.
 *
 * The hours and days that were begun last are kept, whatever their dates. So a wrong clock expires nothing
 * early. */

#include "api/history.h"
#include "archive/database.h"

#define RESPONSE_HOURS_KEPT 336
#define RESPONSE_DAYS_KEPT 730

/* Moves HistoryDb.unsaved into the file, except for the hour of `spared`. Returns 1 if it wrote something.
 * Without enough free space, the hours stay in memory. After any other error, one hour may be lost. */
int response_table_save(HistoryDb *db, usec_t spared);

/* *ret: of ResponseTime, which it frees: the hours or days that overlap the range, oldest first, including
 * what is not saved yet. range->to must be set. An unknown ID has none. */
int response_table_read(HistoryDb *db, const char *check_id, const ResponseRange *range, GPtrArray **ret);

/* Adds the times of each check from `from` to `to` to its element of totals, including what is not saved
 * yet. A UTC day counts only if it is wholly inside, and the hours count for the rest, while they are kept.
 * So the report of March in Berlin has 1 to 30 March as days, and 22 hours of the 31st. It lacks only the
 * last hour of 28 February in UTC, which has expired, and takes nothing from another month. */
int response_table_sum(HistoryDb *db, char *const *check_ids, usec_t from, usec_t to, ResponseTime *totals);
