/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Watches one file with inotify on its directory. The callback distinguishes a rename from a save in place,
 * which may be truncated. A queue overflow counts as a save in place. A missing directory is polled every
 * second, and its return counts as a rename. */

#include <stdbool.h>
#include <systemd/sd-event.h>

#include "base/cleanup.h"

typedef struct Watch Watch;
typedef void (*watch_changed_t)(void *userdata, bool by_rename);

/* the directory must exist: -ENOENT, -ENOTDIR */
int watch_new(sd_event *event, const char *path, watch_changed_t changed, void *userdata, Watch **ret);
Watch *watch_free(Watch *watch); /* may be called inside changed() */
DEFINE_CLEANUP(Watch, watch_free);
