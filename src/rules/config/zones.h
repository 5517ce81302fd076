/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A time zone that users enter must leave no doubt. Cron runs a job by the clock of its host, which no node
 * knows, so a schedule that names hours or days needs its zone. No field takes a name with two meanings.
 *
 * Stored values may break these rules, and stay valid. A stored "02:00" is in UTC. Exports write it as
 * "02:00 UTC", and both spellings count as unchanged. */

#include "config/diagnostic.h"
#include "model/document.h"

/* Applies the rules to the values that base, which may be NULL, does not have. Returns -EINVAL. */
int object_validate_zones(const ObjectType *type, const void *object, const void *base, Diagnostic **reterr);
/* Likewise. Returns a Diagnostic for each entry that breaks a rule. The caller unrefs the array. */
GPtrArray *document_zone_problems(const Document *document, const Document *base);

/* Gives a check the schedule of base, if only " UTC" differs. base may be NULL. */
void object_keep_schedule(const ObjectType *type, void *object, const void *base);
void document_keep_schedules(Document *document, const Document *base);
