/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Guesses whether a segment of a URL's path is a secret, and errs towards yes. quptime_import/token_guess.py
 * has the same rules. */

#include <stdbool.h>

bool looks_like_token(const char *segment);
