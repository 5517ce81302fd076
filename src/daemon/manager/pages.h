/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Answers the requests for status pages and their notes, from this node's own knowledge. */

#include "archive/archive.h"

typedef struct Pages Pages;

Pages *pages_new(Archive *archive); /* borrowed */
Pages *pages_free(Pages *pages);

void pages_get(Pages *pages, const char *id_or_name, Call *call);
void pages_get_headline(Pages *pages, const char *id_or_name, Call *call);
void pages_list_notes(Pages *pages, Call *call);

/* These plan a change as the master would, commit nothing, and render the page that would result. */
/* id_or_name: "" for a new page. fields: JSON, as for AddPage() or EditPage(). */
void pages_preview_page(Pages *pages, const char *id_or_name, const char *fields, Call *call);
/* id_or_name: of the page to render; "" for the first that shows the note. note: JSON, as for AddNote(). */
void pages_preview_note(Pages *pages, const char *id_or_name, const char *note, Call *call);
