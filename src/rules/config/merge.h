/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Three-way merge of cluster configurations. */

#include "config/diff.h"

/* Applies the difference between `base` and `edited` to `current`. Objects without an ID get one from
 * next_id, which may be NULL. Masked secrets are restored from base. Both happen in `edited` itself, because
 * a copy of 10,000 checks takes 6 MiB. An identical object added on both sides is added once.
 *
 * Returns -ESTALE for a conflict, or -ENOKEY if there is no secret to keep, each with a message. */
int document_merge(const Document *base, Document *edited, const Document *current, object_id_t next_id,
                void *userdata, Document **ret, char **reterr_text);
/* Like document_merge(), but `edited` wins each conflict and a message (char *) is added to `conflicts`. */
int document_merge_mine(const Document *base, Document *edited, const Document *current,
                GPtrArray *conflicts, Document **ret, char **reterr_text);
/* Assigns missing IDs. An object reuses the ID of its namesake in base, if that ID is unused. next_id may be
 * NULL. */
void document_fill_ids(Document *document, const Document *base, object_id_t next_id, void *userdata);
