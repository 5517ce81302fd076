/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Asks the daemon whether a change has a warning that is worth a question: model/warning-fields.h. */

#include "api/answer.h"

/* The start of the arguments of PreviewWarnings(). The caller may append the member "fields", and then
 * closes two objects. */
void grave_warning_begin_request(GString *json, const char *method, const char *id);
/* The warning as a sentence, or NULL if there is none. answer may be NULL. The caller frees the result. */
[[nodiscard]] char *grave_warning_sentence(const Answer *answer);
