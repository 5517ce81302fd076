/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a note resolves in its thread. The master ends the acknowledgements of these checks, but it cannot
 * read the earlier notes. */

#include "alerts/holds.h"
#include "model/status-note.h"

/* The checks of the parts that the note ends. For a note about the whole thread, also the others on their
 * cards. The result is empty for a notice, and for a correction of a note that was already resolved.
 *
 * notes: of notes_current(). draft: as for AddNote(), with an ID or a thread. */
Resolution *resolution_find(Holds *holds, const GPtrArray *notes, const StatusNote *draft);

/* Whether a new note with keeps_others resolves the last public check that its thread has not resolved yet.
 * It must then end the whole thread, because no name of a check ends the part of a note for all pages. */
bool resolution_leaves_no_service(const Value *value, const GPtrArray *notes, const StatusNote *draft);
