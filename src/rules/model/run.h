/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the daemon and quptime-runner exchange. Each run has a SOCK_SEQPACKET connection of its own:
 *
 *   runner: RUN_GREETING, as soon as it may start another program
 *   daemon: a RunRequest as JSON, with the program's standard input as a descriptor
 *   runner: a RunResult as JSON
 *
 * If the daemon closes the connection, the runner kills the program. */

#include "model/field.h"

#define RUN_GREETING "quptime-runner 1"
#define RUN_OUTPUT_MAX_BYTES 8192  /* kept of standard output, and of standard error */
#define RUN_PACKET_MAX_BYTES 65536 /* has room for both, escaped */

typedef struct RunRequest {
        char *command;
        usec_t timeout;
        bool dry; /* only look the program up; RUN_EXITED with status 0 if it may run */
        bool log; /* if the exit status is not 0, copy the output to the runner's journal */
} RunRequest;
DECLARE_OBJECT(RunRequest, run_request);

typedef enum RunEnd {
        RUN_NOT_STARTED,
        RUN_EXITED,
        RUN_TIMED_OUT,
        RUN_ABORTED,    /* by a signal, by a limit, or with the runner */
        RUN_NOT_ALLOWED /* the daemon withdrew the request; no runner sends this */
} RunEnd;
DECLARE_STRTAB(run_end, RunEnd);

typedef struct RunResult {
        RunEnd end;
        uint64_t status; /* RUN_EXITED */
        char *output;    /* RUN_EXITED: standard output */
        char *errors;    /* RUN_EXITED: standard error; otherwise the reason */
        char *hint;      /* RUN_NOT_STARTED: as Reason.hint */
} RunResult;
DECLARE_OBJECT(RunResult, run_result);

/* Splits a command into program and arguments. Quotes work as in sh(1), but nothing is expanded. The program
 * is a name or an absolute path. ret_argv may be NULL. -EINVAL with a static text, which does not quote the
 * command. */
int command_split(const char *command, char ***ret_argv, const char **reterr_text);
