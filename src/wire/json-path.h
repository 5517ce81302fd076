/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Expectations about a JSON text, written as PATH=VALUE: "status=ok", "items[0].ready=true". A path may
 * begin with "." or "$.". A backslash escapes the next character of a path. */

#include <stdbool.h>
#include <stddef.h>

bool json_expectation_is_valid(const char *expectation);

/* Reads the text once and builds no tree. Returns NULL if all expectations hold, or else a detail that the
 * caller must clean and free. may_quote: the detail may contain a value of the text. */
char *json_mismatch(char *const *expectations, const char *text, size_t size, bool may_quote);
