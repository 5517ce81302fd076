/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tells the core which notes are open on a status page. Notes are only in the history file, which neither
 * the core nor "quctl status" may wait for. */

#include "manager/pages.h"

typedef struct NoteWatch NoteWatch;

NoteWatch *note_watch_new(LocalNode *local, Pages *pages); /* both are borrowed */
NoteWatch *note_watch_free(NoteWatch *watch);

void note_watch_committed(NoteWatch *watch, const Delta *delta);
