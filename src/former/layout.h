/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Gives a database of an earlier release today's layout: tables with a rowid, and small pages. The rows stay
 * the same, and the daemon works with both layouts. So the conversion only saves work, and may fail. */

#include <sqlite3.h>
#include <stdbool.h>

bool layout_is_current(sqlite3 *db);

/* Replaces the database by a copy with today's layout. The caller holds the directory's lock, and has
 * finalized its statements. The connection is closed, also after a failure. At every moment, the database's
 * name leads to all rows. */
int layout_convert(sqlite3 *db_consumed);
