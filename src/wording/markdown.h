/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps a chat service from reading text as Markdown. Otherwise "rm *.sql and *.gz" could lose both
 * asterisks. URLs are left alone, because the services turn them into links before they look for signs. */

/* The key "markdown" of a preset. */
typedef enum Markdown {
        MARKDOWN_NONE,
        MARKDOWN_BACKSLASH, /* a backslash before each sign, as in CommonMark */
        MARKDOWN_CODE       /* for services that would show the backslash: a word with signs becomes code */
} Markdown;

/* The caller frees the result. */
char *markdown_quote(const char *text, Markdown markdown);
