/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The language of alert templates: Go's text/template (https://pkg.go.dev/text/template), with its built-in
 * functions and package fmt. The output is identical to Go's, and the same templates are rejected. There is
 * one exception: directly after a quoted string, "-}}" closes the action like `"…" -}}`.
 *
 * Unlike in Go, a run has limits on time and memory (TEMPLATE_* in base/limits.h). The same template and
 * context always give the same bytes. */

#include <glib.h>

#include "base/cleanup.h"
#include "template/context.h"

typedef struct Template Template;
typedef struct DatumType DatumType; /* template/datum.h */

typedef enum TemplateFault {
        TEMPLATE_SYNTAX,    /* does not parse */
        TEMPLATE_EXECUTION, /* parses, and fails on this context */
        TEMPLATE_LIMIT      /* needs more than a limit allows */
} TemplateFault;

typedef struct TemplateError {
        TemplateFault fault;
        unsigned line;   /* from 1 */
        unsigned column; /* from 1, in characters */
        char *text;      /* one line; all three texts are printable UTF-8 */
        char *token;     /* the offending text, shortened; may be empty */
        /* two lines: that line of the template, or a part of it, and a caret under the token */
        char *excerpt;
} TemplateError;
TemplateError *template_error_free(TemplateError *error);
DEFINE_CLEANUP(TemplateError, template_error_free);

/* name: "subject" or "body". Name and text are copied. Returns -EINVAL, or -E2BIG if a limit is exceeded.
 * reterr may be NULL. */
int template_parse(const char *name, const char *text, size_t n, Template **ret, TemplateError **reterr);
Template *template_free(Template *template);
DEFINE_CLEANUP(Template, template_free);

/* Appends to `to`, which keeps partial output on failure. steps_max limits the work identically on every
 * node. Errors are as for template_parse(). */
int template_run(const Template *template, const TemplateContext *context, size_t steps_max, GString *to,
                TemplateError **reterr);
/* The same for a struct of any type. Several runs can share *steps_left. */
int template_run_on(const Template *template, const DatumType *type, const void *context, size_t *steps_left,
                GString *to, TemplateError **reterr);
/* Runs it like template_run(), and returns the set of the branches of {{if}} and {{with}} that it has taken
 * before any error. The caller frees the set. Its members can only be compared with those of another run. */
GHashTable *template_branches(
                const Template *template, const TemplateContext *context, size_t steps_max, GString *to);
/* The first name that the type lacks, also in a branch that rarely runs; or NULL. The caller frees it. */
char *template_unknown_name(const Template *template, const DatumType *type);
