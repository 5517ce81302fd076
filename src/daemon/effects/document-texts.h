/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Renders and compares the cluster configuration as YAML. This runs on the computing thread, because a large
 * configuration could block the loop for longer than the election timeout. */

#include "core/edit.h"
#include "node/local.h"

/* masked hides the secrets. This blocks. The caller frees the result. */
char *document_text(const Value *value, bool masked);

/* Also called while the daemon stops. */
typedef void (*document_text_done_t)(void *userdata, char *text_consumed, uint64_t version);
/* Renders the current configuration. */
void document_text_make(LocalNode *local, bool masked, document_text_done_t done, void *userdata);

/* The masked text for clients, cached until the next change, and the bases of edits. */
typedef struct DocumentTexts DocumentTexts;

DocumentTexts *document_texts_new(LocalNode *local);
DocumentTexts *document_texts_free(DocumentTexts *texts); /* after core_loop_stop() */
DEFINE_CLEANUP(DocumentTexts, document_texts_free);

void document_texts_read(DocumentTexts *texts, Call *call);
void document_texts_judge(DocumentTexts *texts, EditJob *job_consumed); /* CORE_JUDGE */
void document_texts_committed(DocumentTexts *texts, const Value *before);
