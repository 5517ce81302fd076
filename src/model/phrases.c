/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/phrases.h"

#include <glib.h>
#include <string.h>

static const char *after(const char *text, const char *prefix) {
        return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

const char *phrase_after_again(const char *note) {
        if (!note || g_str_equal(note, PHRASE_AGAIN))
                return "";
        return after(note, PHRASE_AGAIN ", ") ?: note;
}
