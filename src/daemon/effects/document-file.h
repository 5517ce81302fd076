/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps cluster.yaml in step with the cluster configuration, and passes edits to the core (core/edit.h).
 *
 * Each version is stored in the database before it is written to the file, so the base of an edit is known.
 * The file is replaced by an atomic exchange, so a concurrent edit is never lost.
 *
 * Writing costs time for every check. So a large configuration is written with a delay, once for all changes
 * in that time. */

#include "core/core.h"
#include "node/local.h"

typedef struct DocumentFile DocumentFile;

int document_file_new(LocalNode *local, DocumentFile **ret);
DocumentFile *document_file_free(DocumentFile *file); /* after core_loop_stop() */
DEFINE_CLEANUP(DocumentFile, document_file_free);

#define RELOADED_TEXT "Reloaded the configuration."

/* Reads the file as if it had been saved in place, and logs the outcome when it is known. */
void document_file_reload(DocumentFile *file);
void document_file_committed(DocumentFile *file, bool at_once);
/* Ends the delay. This stores the current version, so it is the base of an edit even after a restart. */
void document_file_hasten(DocumentFile *file);
/* Writes what is delayed. Call this right before core_loop_stop() when the daemon stops. */
void document_file_flush(DocumentFile *file);
/* CORE_EDITING and CORE_EDITED. Edits from other sources are ignored. */
void document_file_proposed(DocumentFile *file, const CoreEffect *effect);
void document_file_edited(DocumentFile *file, const CoreEffect *effect);
