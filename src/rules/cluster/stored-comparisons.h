/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An import of 1.7.0 stored a comparison such as "status != error" in Check.json. There it means that the
 * key "status !" has the value " error", so the check is down while its target works. */

#include "cluster/change.h"
#include "cluster/value.h"

/* An edit for each check with such entries, which moves them to Check.json_comparisons. The caller owns the
 * array and each Change. */
GPtrArray *stored_comparisons_edits(const Value *value);
