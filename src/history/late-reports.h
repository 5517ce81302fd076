/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A server stays up during its grace time, but nothing shows that it runs. So if its report is long overdue,
 * the time since it was due is recorded as not observed, up to the next report or the start of the outage.
 *
 * For example, a server reports at 10:00, loses power, and reports again at 10:18. No state has changed and
 * no message was sent, but the time from 10:10 to 10:18 does not count as up. */

#include "history/entries.h"

/* Call this just before entries_add_changes(). */
void late_reports_add(Entries *entries, const Value *before, const Value *after);
