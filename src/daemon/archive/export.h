/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* ExportHistory(). */

#include "archive/archive.h"

void archive_export(Archive *archive, const HistoryRequest *request, Call *call);
