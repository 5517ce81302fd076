/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Validates and renders an alert's templates. A Diagnostic names the field, and the line and column within
 * the template. Two further lines of its text show the place with a caret. */

#include "cluster/change.h"
#include "config/diagnostic.h"
#include "model/alert.h"
#include "model/document.h"
#include "wording/template-variables.h"

#define FIELD_SUBJECT_TEMPLATE "subject_template"
#define FIELD_BODY_TEMPLATE "body_template"

/* Returns -EINVAL unless both templates parse and stay within the limits for a sample. A template unchanged
 * from `before` (may be NULL) is skipped, so that a template of a newer version does not block other
 * edits. */
int alert_templates_validate(const Alert *alert, const Alert *before, Diagnostic **reterr);
/* Validates the alert in a CHANGE_ADD or CHANGE_EDIT. Returns 0 for other changes and for malformed ones. */
int change_templates_validate(const Value *value, const Change *change, Diagnostic **reterr);
/* Validates all alerts. The diagnostic names a field such as "alerts[2].body_template". */
int document_templates_validate(const Document *document, const Document *before, Diagnostic **reterr);

/* The result is valid UTF-8 without NUL. -EINVAL: the template does not parse, fails or exceeds a limit. */
int template_render_subject(
                const char *text, const MessageContext *context, char **ret, Diagnostic **reterr);
int template_render_body(const char *text, const MessageContext *context, char **ret, Diagnostic **reterr);
