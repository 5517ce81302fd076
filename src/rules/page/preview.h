/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A status page for clients that cannot render one: the result of PreviewPage(), PreviewNote() and
 * GetPageHeadline(). */

#include "model/page-data.h"

typedef struct PagePreview {
        char *name;
        char *state;    /* of the whole page: a name of ServiceState, or "degraded" */
        char *headline; /* in the page's language */
        bool at_root;   /* as in PageData */
        char *html;     /* PAGE_STILL */
        char *anchor;   /* the ID of the element in `html` that has the note */
} PagePreview;
DECLARE_OBJECT(PagePreview, page_preview);

/* The caller frees both results. The first lacks html and anchor. note_id may be NULL. */
PagePreview *page_preview_headline(const PageData *data);
PagePreview *page_preview_render(const PageData *data, const char *note_id);
/* Whether visitors would read another headline. */
bool page_preview_differs(const PagePreview *a, const PagePreview *b);
