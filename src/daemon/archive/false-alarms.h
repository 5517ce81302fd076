/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* WithdrawOutage() and ReinstateOutage(). */

#include "archive/archive.h"

void archive_withdraw_outage(Archive *archive, const HistoryRequest *request, Call *call);
void archive_reinstate_outage(Archive *archive, const HistoryRequest *request, Call *call);
