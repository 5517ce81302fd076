/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Splits an incomplete command line as a shell does. Quotes may be open. Variables and globs are not
 * expanded. */

#include <stddef.h>

#include <glib.h>

#include "base/cleanup.h"

typedef struct ShellLine {
        GPtrArray *words; /* unquoted; the last one is at the cursor and may be empty */
        char quote;       /* ' or " where it is still open, else 0 */
        /* bytes of the last word that readline(3) does not replace: up to a break or a quote */
        size_t settled;
} ShellLine;

/* breaks: the characters between which readline(3) completes ($COMP_WORDBREAKS), "" for none. Leading
 * assignments (NAME=value) are left out. */
ShellLine *shell_line_new(const char *text, const char *breaks);
ShellLine *shell_line_free(ShellLine *line);
DEFINE_CLEANUP(ShellLine, shell_line_free);

/* Quotes text for bash. quote: the open quote, or 0. Caller frees. */
char *shell_quote(const char *text, char quote);
