/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Compressed earlier versions of cluster.yaml, as bases for merging edits. The last DOCUMENTS_KEPT versions
 * are kept, up to DOCUMENTS_KEPT_BYTES. */

#include <sqlite3.h>
#include <stdint.h>

int documents_put(sqlite3 *db, uint64_t version, const char *text); /* inside the caller's transaction */
/* Returns 1 with the newest earlier text if this version is not kept. -ENOENT: there is none either.
 * -EBADMSG: the text is damaged. */
int documents_get(sqlite3 *db, uint64_t version, char **ret);
