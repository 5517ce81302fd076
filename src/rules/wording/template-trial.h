/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tries a template when it is saved. A template that fails for a sample may work with real data, so that is
 * only a warning. wording/template-rules.h rejects the templates that can never work. */

#include "model/document.h"

/* Adds a Diagnostic for each failing template that `before` does not have. before may be NULL. with_field:
 * the Diagnostic names the alert's field, as a form needs it. */
void templates_try(const Document *document, const Document *before, bool with_field, GPtrArray *warnings);
