/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Removes an alert's secrets from a text. Servers may echo a secret, also in base64. */

#include "model/alert.h"

/* callers free */
char *redact_alert(const Alert *alert, const char *text);
/* also applies detail_clean() */
char *redact_answer(const Alert *alert, const char *text);
