/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Blocking access to the database, for one thread at a time. If a write fails between database_begin() and
 * database_commit(), call database_rollback(). */

#include "store/meta.h"
#include "store/store.h"

typedef struct Database Database;

/* lifecycle; as store_open() says */
int database_open(const char *path, const char *state_id, Database **ret, Durable **ret_durable,
                char **reterr_text);
Database *database_free(Database *database);
DEFINE_CLEANUP(Database, database_free);

/* steps */
/* Converts an old layout (former/layout.h), directly after opening. The database also works after a
 * failure. */
int database_convert_layout(Database *database);
int database_begin(Database *database);
int database_write_batch(Database *database, const ConsensusWrite *batch);
int database_write_document(Database *database, uint64_t version, const char *text);
/* Rolls back on failure. Succeeds if SQLite reported an error but the transaction is durable. */
int database_commit(Database *database);
void database_rollback(Database *database);

/* questions, outside a transaction */
const Meta *database_meta(const Database *database); /* as on disk */
/* Why the last transaction failed, in the words of SQLite; or NULL. Borrowed until the next one. */
const char *database_failure(const Database *database);
int database_read_document(Database *database, uint64_t version, char **ret);
