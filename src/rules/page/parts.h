/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The parts of one thread. Checks that fail together share a thread, but their troubles may end apart. So a
 * note with keeps_others continues only the parts whose last note names one of its checks, or begins a part.
 * Any other note continues all parts. A thread is resolved when no part is open.
 *
 *   note                              open parts afterwards
 *   1  shop: "Payments fail."         1
 *   2  search: "It is down."          1, 2
 *   3  search: "It works.", resolved  1
 *   4  shop: "They work.", resolved   none */

#include "model/status-note.h"

/* It borrows the notes. */
typedef struct Parts {
        GPtrArray *open;   /* of StatusNote: the last one of each open part, oldest first */
        GHashTable *later; /* from a note to a later one of its part */
} Parts;

Parts *parts_new(void);
/* With those of the notes that belong to the thread. */
Parts *parts_of_thread(const GPtrArray *notes, const char *thread);
Parts *parts_free(Parts *parts);
DEFINE_CLEANUP(Parts, parts_free);

void parts_add(Parts *parts, const StatusNote *note); /* in the order of writing */

/* The last note of an open part that a new note would continue, or NULL. Of several, it has the worst
 * impact. */
const StatusNote *parts_continued(const Parts *parts, const StatusNote *note);
/* The last note of the part to which this one belongs. */
const StatusNote *parts_last(Parts *parts, const StatusNote *note);
/* The note that says how the thread stands: the newest in `open` that still reports trouble, or else the
 * newest. NULL: the thread is resolved. */
const StatusNote *parts_lead(const Parts *parts);
/* Whether the part of this note is nearer to its end than another one, so its status is not that of the
 * thread. */
bool parts_is_settled(Parts *parts, const StatusNote *note);
