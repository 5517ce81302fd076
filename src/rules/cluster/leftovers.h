/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The API tokens and status pages that remain after a change has removed their last check. No file lists a
 * token, and files without pages keep all pages. So both outlive the file of a former customer. */

#include "cluster/value.h"

/* Adds a Diagnostic for each of them. */
void leftovers_warn(const Value *before, const Value *after, GPtrArray *warnings);
/* differences: of Difference, between the two values. Adds each name to one of the removed checks that the
 * token or page has selected. */
void leftovers_note(const Value *before, const Value *after, const GPtrArray *differences);
