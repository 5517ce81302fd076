/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a backup has besides the configuration and the history: the last beats, and the enabled units. */

#include "ctl/backup-file.h"
#include "model/document.h"

ExitStatus backup_read_jobs(Context *context, BackupHead *head);
/* Drops the jobs whose report the cluster does not need, or cannot rely on. It warns of the latter. */
ExitStatus backup_choose_jobs(
                Context *context, BackupHead *head, const Document *saved, GHashTable *new_ids);
ExitStatus backup_restore_jobs(Context *context, const BackupHead *head);

char **backup_enabled_units(void); /* the caller frees them */
void backup_name_units(const Context *context, const BackupHead *head, const Document *saved);
