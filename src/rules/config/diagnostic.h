/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Creates and prints diagnostics (model/diagnostic.h). */

#include <glib.h>

#include "model/diagnostic.h"

/* lifecycle; text is consumed, field copied (NULL allowed) */
Diagnostic *diagnostic_new(unsigned line, unsigned column, const char *field, char *text_consumed);
/* For a sentence that a form needs in other words. All texts are copied. */
Diagnostic *diagnostic_new_worded(const char *field, const char *text, const char *fact);
/* The text is "fact; advice". field and the remedy may be NULL. */
Diagnostic *diagnostic_new_advised(
                const char *field, const char *fact, const char *advice, struct Remedy *remedy_consumed);
/* For a sentence that names other fields of a check or an alert. Each reader gets them in its own words:
 *
 *   in the format     in the text                  in the fact    remedy
 *   {quote_body}      quote_body                   "Quote error pages"
 *   {smtp_port=}      smtp_port (--smtp-port)      "Port"         edit that field
 *   {hours_for=8h}    hours_for (--hours-for 8h)   "Hours for"    set it to 8h
 *
 * Braces in the arguments mean nothing. */
Diagnostic *diagnostic_new_naming(const ObjectType *type, const char *field, const char *format, ...)
                G_GNUC_PRINTF(3, 4);
/* Appends words that help only in a shell, such as a command, to the text. Returns the diagnostic. */
Diagnostic *diagnostic_add_shell_hint(Diagnostic *diagnostic, const char *hint);
/* See diagnostic_unknown_text(). */
Diagnostic *diagnostic_new_unknown(const ObjectType *type, const char *key, const char *advice);
GPtrArray *diagnostic_list_new(void); /* frees its elements */

/* "cluster.yaml:12:5: checks[2].interval: …"; file may be NULL. Caller frees. */
char *diagnostic_to_string(const Diagnostic *diagnostic, const char *file);
/* the field becomes "prefix[index].field", or "prefix[index]" */
void diagnostic_prefix(Diagnostic *diagnostic, const char *prefix, size_t index);
