/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A node below the level of a kind keeps such a check, but abstains. So such a change is accepted, with a
 * warning. */

#include "cluster/value.h"

/* Adds one Diagnostic if one of the older nodes must probe a check that it did not have to probe in
 * `before`. checks: of Check. older: from the ID of each such node to its level, by
 * GSIZE_TO_POINTER(). Both may be NULL. */
void older_probers_warn(
                const Value *before, const GPtrArray *checks, GHashTable *older, GPtrArray *warnings);
