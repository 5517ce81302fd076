/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An older node keeps a check of a database, but abstains. So such a change is accepted, with a warning. */

#include "cluster/value.h"

/* Adds one Diagnostic if one of the older nodes must probe a check that it did not have to probe in
 * `before`. checks: of Check. older: the IDs of those nodes. Both may be NULL. */
void older_probers_warn(
                const Value *before, const GPtrArray *checks, char *const *older, GPtrArray *warnings);
