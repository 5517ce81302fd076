/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Serves one connection of the daemon (model/run.h), in a process of its own. */

#include <stdint.h>
#include <sys/types.h>

typedef struct WorkerSettings {
        char **directories;
        uid_t owner; /* besides root: see program_find() */
        uint64_t memory_bytes;
} WorkerSettings;

void worker_serve(const WorkerSettings *settings, int fd);
