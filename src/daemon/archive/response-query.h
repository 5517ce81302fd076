/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* GetResponseTimes(). A node keeps fewer hours and days than fit into a part, so there is no cursor. */

#include "archive/archive.h"

void archive_get_response_times(Archive *archive, const HistoryRequest *request, Call *call);
