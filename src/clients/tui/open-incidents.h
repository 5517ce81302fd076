/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Asks the daemon which incidents an alert could no longer end after a change. */

#include "api/answer.h"

/* The start of the arguments of PreviewWarnings(). The caller may append the member "fields", and then
 * closes two objects. */
void open_incidents_begin_request(GString *json, const char *method, const char *alert_id);
/* The warning as a sentence, or NULL if there is none. answer may be NULL. The caller frees the result. */
[[nodiscard]] char *open_incidents_sentence(const Answer *answer);
