/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Rewrites what users type into the form that is stored. A value that is valid as it is keeps its meaning.
 * Whatever is not understood stays, so that validation reports it. */

#include "model/document.h"

void object_normalize(const ObjectType *type, void *object);
void document_normalize(Document *document, GPtrArray *warnings); /* of Diagnostic; may be NULL */

/* In an alert with a preset, these fields get their values only from settings_take_own(). */
void alert_normalize_times(Alert *alert);
