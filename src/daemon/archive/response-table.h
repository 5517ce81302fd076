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
