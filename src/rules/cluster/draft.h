/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Changes to the objects of a value, for code that may change one object several times. The records are
 * borrowed. */

#include "cluster/value.h"

typedef struct Draft Draft;

Draft *draft_new(void);
Draft *draft_free(Draft *draft);
DEFINE_CLEANUP(Draft, draft_free);

/* The record's object with the changes so far. */
const void *draft_get(const Draft *draft, const Record *record);
/* The same, to be changed. The first call copies it. */
void *draft_edit(Draft *draft, const Record *record);
/* Takes back all changes to the record. */
void draft_discard(Draft *draft, const Record *record);
size_t draft_length(const Draft *draft);
/* Moves the changed objects into the delta. */
void draft_finish(Draft *draft, Delta *delta);
