/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The programs contain the languages, because pure code reads no files. The arrays are unsigned, because
 * #embed gives numbers from 0 to 255. */

#include "model/page-words.h"

static const unsigned char de[] = {
#embed "languages/de.txt" suffix(, 0)
};
static const unsigned char en[] = {
#embed "languages/en.txt" suffix(, 0)
};
static const unsigned char es[] = {
#embed "languages/es.txt" suffix(, 0)
};
static const unsigned char fr[] = {
#embed "languages/fr.txt" suffix(, 0)
};

const PageLanguage page_languages[] = {
        { "de", (const char *) de },
        { "en", (const char *) en },
        { "es", (const char *) es },
        { "fr", (const char *) fr },
        {},
};
