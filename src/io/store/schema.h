/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Creates, opens and verifies the database. A connection belongs to one thread at a time. */

#include <sqlite3.h>
#include <stdint.h>

#include "base/cleanup.h"

#define SCHEMA_APPLICATION_ID 0x71757074 /* "qupt" */

/* 0 or -errno for an SQLite result code; the connection (may be NULL) knows the errno of an I/O error */
int schema_errno(sqlite3 *db, int code);

/* SQLite needs temporary files for a statement that changes many rows, and for VACUUM. By default it tries
 * /var/tmp and /tmp, which a container may have read-only. Call this before any thread starts. The directory
 * need not exist yet. */
void schema_keep_temporary_files_in(const char *directory);

#define REGISTER_PAGE_BYTES 2048 /* older files have a multiple of it */

/* Opens (the file must exist) and sets up: WAL, synchronous=FULL, held exclusively until closed. */
int schema_connect(const char *path, sqlite3 **ret, char **reterr_text);
/* The same, but a new file gets small pages, because most transactions change a few short rows. */
int schema_connect_register(const char *path, sqlite3 **ret, char **reterr_text);
sqlite3 *schema_disconnect(sqlite3 *db); /* NULL is fine; returns NULL */
DEFINE_CLEANUP(sqlite3, schema_disconnect);

/* Returns 0 for a valid database, 1 for an empty one, -EBADMSG if damaged, and -ENOTSUP if too new. */
int schema_verify(sqlite3 *db, const char *path, char **reterr_text);
int schema_create(sqlite3 *db); /* inside the caller's transaction */
/* A new file has the version 1. With the cluster's level, it gets that as its version, so that an earlier
 * release says "written by a newer quptime", and does not run on records that it would misread. */
int schema_set_version(sqlite3 *db, uint64_t version);

/* "PATH is damaged (WHY): …" with the remedy, -EBADMSG. why is consumed and may be NULL. */
int schema_damaged(const char *path, char *why_consumed, char **reterr_text);

/* One statement without rows: "BEGIN" … -errno. */
int schema_execute(sqlite3 *db, const char *sql);
/* The first column of the first row. -ENODATA: there is no row. */
int schema_query_int(sqlite3 *db, const char *sql, int64_t *ret);
