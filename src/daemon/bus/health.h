/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Remembers the properties that change without a commit, and says when clients need a signal about them.
 * Every reading of an object is recorded, also a client's. So a client that has read a short-lived value is
 * corrected even if the value has changed back before the next look. */

#include "cluster/record.h"
#include "verdict/view.h"

typedef struct Health Health;

/* lifecycle */
Health *health_new(void);
Health *health_free(Health *health);

/* readings */

/* digest: of the properties that no commit announces */
void health_record(Health *health, RecordKind kind, const char *id, unsigned digest);
/* Returns the time since which the check is stale, or 0. Unlike a time that is computed from the view's
 * age, it is the same in each reading. now: the cluster's clock */
usec_t health_record_check(
                Health *health, const Check *check, const CheckView *view, bool is_late, usec_t now);

/* signals */

/* Whether the readings need a signal now. If so, the caller must queue it. */
bool health_take_change(Health *health, RecordKind kind, const char *id);
/* The object is gone, or a queued signal will have its newest values. */
void health_forget(Health *health, RecordKind kind, const char *id);
