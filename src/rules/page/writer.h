/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes every byte of a status page. A format is a constant of the program, and an argument is always
 * escaped. So users' text cannot become markup, whichever file shows it. */

#include <glib.h>

typedef enum Syntax {
        SYNTAX_MARKUP, /* HTML, SVG and Atom: "%s" is valid as content, and between double quotes */
        SYNTAX_JSON    /* "%s" is a whole string with its quotes, or null for NULL */
} Syntax;

typedef struct Writer {
        Syntax syntax;
        GString *bytes;
} Writer;

Writer writer_begin(Syntax syntax);
GBytes *writer_end(Writer *writer);

/* The format knows only "%s" and "%u". Invalid UTF-8 becomes U+FFFD. So does each character that XML or HTML
 * forbids, or that changes the direction of the text after it. */
void emit(Writer *writer, const char *format, ...) G_GNUC_PRINTF(2, 3);
/* Appends what another writer of the same syntax has written. */
void emit_written(Writer *writer, const Writer *part);
/* Appends a constant of the program as it is. Never pass a text of a user. */
void emit_constant(Writer *writer, const char *constant);
/* The content of a <style> element, in which character references do not work. */
void emit_style(Writer *writer, const char *css);
