/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A server keeps its state during its grace time, but nothing shows that it runs. So if its report is long
 * overdue, it is late, and the time since the report was due does not count as up.
 *
 * For example, a server reports at 10:00, loses power, and reports again at 10:18. No state changes and no
 * message is sent. From 10:12, clients call it late, and readers count the time since 10:10 as not observed
 * (history/present.h). The commit that ends the wait records that time: a report, an outage or an edit. */

#include "history/entries.h"

/* When the report was due, by the cluster's clock. 0: the check is no server, is not late, or is already
 * down for its silence. A server with findings can be late too. */
usec_t late_report_since(const Value *value, const char *check_id, usec_t now);
/* The second of the history from which a late server is up without evidence, as seen in that second. 0: it
 * is not late, or not up. */
uint64_t late_report_doubt(const Value *value, const char *check_id, uint64_t second);

/* Call this just before entries_add_changes(). */
void late_reports_add(Entries *entries, const Value *before, const Value *after);
