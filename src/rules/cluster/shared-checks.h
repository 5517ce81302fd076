/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An incident and each of its notifications have a copy of the check, which is their largest part. So an
 * outage with three alerts has four equal copies. The records of one change share them. */

#include "cluster/record.h"

GHashTable *shared_checks_new(void); /* may be freed before the records */
/* The caller must have the only reference to the record, and no pointer to one of its checks. */
void shared_checks_lend(GHashTable *shared, Record *record);
void shared_checks_return(Record *record); /* for record_unref() */
