/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An import of 1.7.0 stored a comparison such as "status != error" in Check.json. There it means that the
 * key "status !" has the value " error", so the check is down while its target works.
 *
 * The repair depends on the state of the check, so it is an edit by the master, and no reader. It must
 * happen only once: a later outage would make a correct entry look like such a comparison. */

#include "cluster/change.h"
#include "cluster/value.h"

/* An edit for each check with such entries, which moves them to Check.json_comparisons. The caller frees the
 * array. */
GPtrArray *former_comparisons_edits(const Value *value);
