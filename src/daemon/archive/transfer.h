/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* ImportHistory(), RewindHistory() and AcceptHistoryLoss(). */

#include "archive/archive.h"

void archive_import(Archive *archive, const HistoryRequest *request, Call *call);
void archive_accept_loss(Archive *archive, const HistoryRequest *request, Call *call);
void archive_rewind(Archive *archive, const HistoryRequest *request, Call *call);
