/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Copies what is intact from a damaged history.db.
 *
 * SQLite cannot reach a row if the file's header, the schema or a page above the row is damaged. So the
 * entries are searched for in the bytes of the file, and recognized by their checksums. */

#include "archive/database.h"

/* damaged is closed, and remains so. fresh is open and empty. */
int salvage(HistoryDb *damaged, HistoryDb *fresh);
