/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Gets a daemon restarted if one of its event loops hangs: by systemd's watchdog if that is enabled, and
 * otherwise, in a container, by api/hang-watch.h. */

#include "loop/loop.h"

typedef struct Watchdog Watchdog;

/* Call it right before loop_run(), and free it after that. It ends its watch as soon as the loop quits. */
[[nodiscard]] int watchdog_new(Loop *loop, Watchdog **ret);
Watchdog *watchdog_free(Watchdog *watchdog);
DEFINE_CLEANUP(Watchdog, watchdog_free);
