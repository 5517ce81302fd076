/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs one program within limits. Blocks, and must be the only code in its process that has children. */

#include "model/run.h"

#define PROCESS_OUTPUT_MAX_BYTES (1024 * 1024) /* a program that prints more is killed */

typedef struct ProcessSpec {
        const char *path;
        char **argv;
        int input_fd;
        int cancel_fd; /* if it becomes readable or is closed, the program is killed */
        usec_t timeout;
        usec_t linger;         /* how long descendants may outlive the program, within the timeout */
        uint64_t memory_bytes; /* RLIMIT_DATA */
} ProcessSpec;

/* Fills in an empty result, whose texts may contain any bytes. Afterwards, no descendant of the program is
 * left. */
void process_run(const ProcessSpec *spec, RunResult *result);
