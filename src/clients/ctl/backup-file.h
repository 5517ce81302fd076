/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A backup is one line of JSON with the configuration, and then an export of the history. quctl(1) states
 * the format. */

#include <stdio.h>

#include "api/history.h"
#include "ctl/context.h"
#include "model/history.h"

/* The last report of a job. */
typedef struct BackupJob {
        char *check; /* ID */
        usec_t at;   /* 0: only start_delay is known */
        usec_t duration;
        bool failed;
        char *message;
        bool is_server;
        usec_t start_delay;
} BackupJob;
DECLARE_OBJECT(BackupJob, backup_job);

typedef struct BackupHead {
        uint64_t quptime_backup; /* the format */
        usec_t created;
        char *node; /* its name */
        char *cluster_id;
        char *sha256;        /* of the configuration */
        char *configuration; /* cluster.yaml */
        GPtrArray *jobs;     /* of BackupJob */
        char **units;        /* the enabled sockets and timers */
        char **tokens;       /* only their names, so that a restore can say which are missing */
        char *checksum;      /* of the history, and of this line up to here; a stored backup may lack it */
} BackupHead;
DECLARE_OBJECT(BackupHead, backup_head);

/* Fills in the format and both sums. The caller frees the line with secret_free(). */
char *backup_head_line(const BackupHead *head, GChecksum *history);

typedef struct Backup {
        const char *label; /* for messages */
        char *first_line;
        BackupHead *head;

        /* from backup_read_history() */
        FILE *history; /* a verified copy, at its start */
        HistoryExport *header;
        HistoryEntry *newest; /* NULL: there is no entry */
        uint64_t since;       /* the date of the oldest one */
} Backup;

/* Both print their errors. new_ids: as for references_rename(). */
ExitStatus backup_read_head(Backup *backup, FILE *file);
ExitStatus backup_read_history(Backup *backup, FILE *file, GHashTable *new_ids);
void backup_done(Backup *backup);
