/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps a chat service from reading text as markup. Otherwise "rm *.sql and *.gz" could lose both asterisks,
 * and a server could mention everybody. A URL keeps its address: at most, some signs are percent-encoded. */

/* The key "markdown" of a preset. */
typedef enum Markdown {
        MARKDOWN_NONE,
        MARKDOWN_BACKSLASH, /* a backslash before each sign, as in CommonMark */
        MARKDOWN_CARD,      /* Adaptive Cards, whose apps remove a backslash only before * _ [ ] ) */
        MARKDOWN_CODE       /* for services that would show the backslash: a word with signs becomes code */
} Markdown;

/* The keys "escape" and "defuse" of a preset: pairs of a text and its replacement, or NULL. */
typedef struct Escapes {
        const char *const *always;
        const char *const *
                        defuse; /* these alter the text, so they are not for the administrator's own words */
} Escapes;

/* The caller frees the results. */
char *markdown_escape(const char *text, const Escapes *escapes);
char *markdown_quote(const char *text, Markdown markdown);
