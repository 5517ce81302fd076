/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which checks a commit concerns, for the parts that keep a state for each check. */

#include "cluster/value.h"

/* The sorted IDs of the checks whose records differ, including removed checks. kinds: RECORD_CHECK and kinds
 * that have the ID of a check. If the voters of checks may differ, all checks are listed. before may be
 * NULL. The caller frees the array; the IDs are borrowed from both values. */
GPtrArray *changed_checks(const Value *before, const Value *after, RecordKinds kinds);
/* The same, whatever happens to the voters. */
GPtrArray *checks_with_changed_records(const Value *before, const Value *after, RecordKinds kinds);

void ids_sort(GPtrArray *ids); /* also drops repeats */
