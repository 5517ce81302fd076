/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The removal of a check or alert also deletes the references to it: in checks, windows and pages, and its
 * label. This undoes that for "quctl restore --missing". */

#include "model/document.h"

/* `missing` and new_ids are the results of document_keep_missing(). Appends to `missing` a copy of each
 * entry of `current` that gets a reference back, and returns their number. left_out gets a sentence (char *)
 * for each reference that no longer fits. */
unsigned document_relink(Document *missing, const Document *backup, const Document *current,
                GHashTable *new_ids, GPtrArray *left_out);
