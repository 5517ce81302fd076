/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Remembers how to undo the last changes of the configuration. An edit needs the version that it is based
 * on, but the text of a large configuration is not stored for every version. */

#include "cluster/value.h"

typedef struct RecentVersions RecentVersions;

RecentVersions *recent_versions_new(void);
RecentVersions *recent_versions_copy(const RecentVersions *recent); /* cheap; another thread may use it */
RecentVersions *recent_versions_free(RecentVersions *recent);
DEFINE_CLEANUP(RecentVersions, recent_versions_free);

/* For every commit. */
void recent_versions_add(RecentVersions *recent, const Value *before, const Value *after);
/* A value with the configuration of that version, or NULL if it is not remembered. */
Value *recent_versions_restore(const RecentVersions *recent, uint64_t version);
