/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Up to level 12, the sentence of a failure counts, and the data beside it may be missing or stale. A node
 * up to 1.8.0 kept the members that it did not know while it changed the others:
 *
 *   "detail": "timeout", "reasons": [{"kind": "http-status", "status": 502, …}]
 *
 * These readers drop such data, and recover what they can from the sentence. All other code trusts the data.
 * A second run changes nothing. */

#include "model/stored-reasons.h"

/* The object of a record of any kind. */
void former_reasons_read(const ObjectType *type, void *object);
/* A view has no reasons if a master at LEVEL_MIN found them too large. */
void former_reasons_read_summary(const char *detail, CheckKind kind, GPtrArray **reasons);
/* A row of an alert has no reason if its preset has a field of that name. The caller frees the result. */
[[nodiscard]] Reason *former_reason_of_answer(const char *answer, bool is_mail);
