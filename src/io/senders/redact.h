/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Removes an alert's secrets from a text. Servers may echo a secret, also in base64. */

#include "model/alert.h"

/* callers free */
char *redact_alert(const Alert *alert, const char *text);
/* also applies detail_clean() */
char *redact_answer(const Alert *alert, const char *text);
/* Hides whatever shares eight characters in a row with a secret, or is all of a shorter one. Needs UTF-8. */
char *redact_parts(const char *text, const GPtrArray *secrets);
/* The secret as it is, percent-encoded, and in base64 at any place of a longer text. For the next
 * function. */
GPtrArray *redact_forms(const char *secret);
/* redact_parts() for the beginning of any text, which is more than an answer can show. */
char *redact_echo(const char *text, const GPtrArray *secrets);
