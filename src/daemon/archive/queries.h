/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* GetReport() and ListIncidents(). An answer comes in parts, in the order of the checks' IDs. The cursor
 * pins the end of the history, so all parts agree. */

#include "archive/archive.h"

void archive_get_report(Archive *archive, const HistoryRequest *request, Call *call);
void archive_list_incidents(Archive *archive, const HistoryRequest *request, Call *call);
