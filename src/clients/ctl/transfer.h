/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Moves the history between the daemon and a file, for exports and backups. Both directions stream, because
 * a history can have hundreds of megabytes. All functions print their errors. */

#include <stdio.h>

#include "base/limits.h"
#include "ctl/context.h"

#define INCOMPLETE_SUFFIX ".incomplete"
#define EXPORT_LINE_MAX_BYTES ((size_t) HISTORY_TEXT_MAX_BYTES - (size_t) HISTORY_TEXT_BYTES)
#define SPOOL_LABEL "a temporary file in $TMPDIR or /var/tmp"
#define BACKUP_START "{\"quptime_backup\":"
#define BACKUP_HEAD_MAX_BYTES ((size_t) 3 * DOCUMENT_MAX_BYTES) /* with the escapes of JSON */

typedef struct Export {
        /* Returns a line to put before the history, whose SHA-256 it gets. May be NULL. */
        char *(*make_head)(GChecksum *history, void *userdata);
        void *userdata;
        const char *doubt; /* a sentence that says why the data is incomplete, or NULL; may get set */
        bool marks_doubt;  /* an incomplete file gets INCOMPLETE_SUFFIX even if the name is free */
        bool is_written;   /* the result: a file was written, also an incomplete one */
        usec_t since;      /* the result: when the history begins */
} Export;

/* Finishes the file before it gets its name. Incomplete data replaces no file of that name, and is a
 * failure. path: "-" is standard output. */
ExitStatus transfer_export(Context *context, Export *export, const char *path);
/* Whether an export or a backup ends before this history begins. It is then from an earlier cluster, has
 * not been restored, and may be the only copy. */
bool transfer_is_earlier(const Export *export, const char *path);
/* Reads from the current position, which has n_read lines before it. label: what messages call the file. */
ExitStatus transfer_import(Context *context, FILE *file, unsigned n_read, const char *label);

ExitStatus transfer_fail(const char *action, const char *path); /* with errno */
/* If status is STATUS_DONE, confirms with that phrase (ctl/confirm.h), or prints an empty object for
 * --json. */
ExitStatus transfer_done(const Context *context, ExitStatus status, const char *text);
void transfer_closep(FILE **file); /* for _cleanup_; leaves standard input open */

FILE *transfer_open_spool(void); /* a file without a name; NULL and errno */
