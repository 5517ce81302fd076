/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The part of a backup that the cluster lacks. */

#include "model/document.h"

/* Removes the settings, and the entries that `current` has under their ID or name. If one was created again,
 * the others then refer to its successor. new_ids gets copies of the old and the new ID. */
void document_keep_missing(Document *backup, const Document *current, GHashTable *new_ids);

/* Then removes the checks and windows whose owner has one of the tokens, which are of TokenInfo. A pipeline
 * has deleted them on purpose, or puts them again. A check stays if a further entry names it. Returns the
 * names; the caller frees the array. */
GPtrArray *document_drop_owned(Document *missing, const GPtrArray *tokens);

/* Replaces IDs in the references to checks and alerts, also in nested objects. Returns whether it found
 * one. */
bool references_rename(const ObjectType *type, void *object, GHashTable *new_ids);
