/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The phrases of a status page. The files in page/languages/ and Page.words have the same format, which
 * en.txt explains. That file also decides which phrases exist, and which placeholders each one has. */

#include <glib.h>

typedef struct PageLanguage {
        const char *tag; /* "de" */
        const char *text;
} PageLanguage;

extern const PageLanguage page_languages[]; /* ends with an empty entry */

/* "de-CH" finds "de". NULL: that language is not built in. */
const PageLanguage *page_language_find(const char *tag);
char *page_language_tags(void); /* "de, en, es, fr"; the caller frees */

/* The first mistake in the text, with its line. NULL: there is none. The caller frees. */
char *page_words_mistake(const char *text);

/* Maps the name of each phrase to its forms (char **). The own phrases replace those of the language, and
 * English fills the gaps. Both may be NULL. Lines with a mistake are skipped. */
GHashTable *page_words_new(const char *language, const char *own);
