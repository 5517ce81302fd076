/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* To find the warnings that a small change causes (config/warnings.h), it is enough to survey a few checks.
 * A new kind of warning that depends on other checks needs a rule in warning-scope.c. */

#include "cluster/value.h"

/* Returns two configurations with the same new warnings, and with as few checks as possible. now is
 * CLOCK_REALTIME. */
void warning_scope_reduce(Value *before, Value *after, usec_t now, Value **ret_before, Value **ret_after);

/* An upper bound of warnings_count_pairs() that reads no check. */
size_t value_most_pairs(const Value *value);
