/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps the warnings about the last changes that clients made through this node, and what each edit has
 * replaced. The results of the D-Bus methods cannot grow, so clients fetch these with ListWarnings() and
 * ListEditedFields(). */

#include "cluster/change.h"

typedef struct RecentChanges RecentChanges;

RecentChanges *recent_changes_new(void);
RecentChanges *recent_changes_free(RecentChanges *recent);

/* value: the committed one at that time */
void recent_changes_submitted(RecentChanges *recent, const Change *change, Value *value);
void recent_changes_answered(RecentChanges *recent, const ChangeAnswer *answer, Value *value, usec_t now);

/* For a whole configuration, only the master's warning is kept: the preview has the others. */
void recent_changes_applied(RecentChanges *recent, const ChangeAnswer *answer);

/* Of Diagnostic, borrowed. NULL: no such change is kept. */
GPtrArray *recent_changes_warnings(const RecentChanges *recent, uint64_t version);
/* Likewise for the last acknowledgement or note with this Change.cause. These result in no version. */
GPtrArray *recent_changes_last_warnings(const RecentChanges *recent, const char *cause);
/* Likewise of EditedField. An edit may have deleted a secret, so only the user with its Change.cause gets
 * them. */
GPtrArray *recent_changes_edited(const RecentChanges *recent, uint64_t version, const char *cause);
