/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Valid values that look like other ones. They keep their meaning, and config/warnings.h warns of them. */

#include "model/document.h"

/* The tags that alerts, windows and pages select. They are borrowed from the document. */
GHashTable *near_miss_index_tags(const Document *document);

/* These return the rest of a sentence about the check, or NULL. The caller frees it. */
char *near_miss_of_tag(const Check *check, const char *tag, GHashTable *selected);
char *near_miss_of_json(const char *entry);

typedef struct Paste {
        char *text;        /* as above, without the field */
        const char *field; /* borrowed */
} Paste;

Paste near_miss_of_paste(const Check *check);
Paste near_miss_of_settings(const Alert *alert); /* pasted URLs and tokens */

/* Whether a schedule is written as a range of hours, as in "Mon-Fri 9-17 UTC" or "09:00-17:00". To a
 * calendar, "9-17" is 17 September. */
bool near_miss_of_schedule(const char *schedule);

/* Whether the server of an ntfy alert is the address of a topic. There, ntfy shows the JSON as the
 * message. */
bool near_miss_of_ntfy_server(const Alert *alert);
