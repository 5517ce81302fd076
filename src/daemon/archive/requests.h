/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The D-Bus methods of the history. dbus/org.quptime1.Manager.xml describes them. */

#include "archive/archive.h"

/* Answers the call, now or later. */
void archive_request(Archive *archive, const HistoryRequest *request, Call *call);
