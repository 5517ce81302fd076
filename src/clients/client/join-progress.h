/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Shows on a terminal how much a joining node has received, while the caller waits for its call. */

#include <sys/types.h>

#include "client/client.h"

pid_t join_progress_start(const ClientOptions *options); /* 0: nothing is shown */
void join_progress_stop(pid_t progress);
