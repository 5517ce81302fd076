/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/run.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"

DEFINE_STRTAB(run_end, RunEnd, "not-started", "exited", "timed-out", "aborted");

static const Field run_request_fields[] = {
        FIELD(RunRequest, command, FIELD_STRING, .max = TARGET_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(RunRequest, timeout, FIELD_USEC),
        FIELD(RunRequest, dry, FIELD_BOOL),
        FIELD(RunRequest, log, FIELD_BOOL),
};
const ObjectType run_request_type = OBJECT_TYPE(RunRequest, "request", run_request_fields);

static const Field run_result_fields[] = {
        FIELD(RunResult, end, FIELD_ENUM, .names = &run_end_table,
                        .flags = FIELD_REQUIRED | FIELD_KEEP_EMPTY),
        FIELD(RunResult, status, FIELD_UINT),
        FIELD(RunResult, output, FIELD_STRING, .max = RUN_OUTPUT_MAX_BYTES, .flags = FIELD_TEXT),
        FIELD(RunResult, errors, FIELD_STRING, .max = RUN_OUTPUT_MAX_BYTES, .flags = FIELD_TEXT),
        FIELD(RunResult, hint, FIELD_STRING, .max = NAME_MAX_BYTES),
};
const ObjectType run_result_type = OBJECT_TYPE(RunResult, "result", run_result_fields);

int command_split(const char *command, char ***ret_argv, const char **reterr_text) {
        g_auto(GStrv) argv = NULL;

        if (!g_shell_parse_argv(command ?: "", NULL, &argv, NULL) || !*argv[0]) {
                *reterr_text = "not a command; enter a program and its arguments, and close all quotes";
                return -EINVAL;
        }
        if (argv[0][0] != '/' && strchr(argv[0], '/')) {
                *reterr_text = "the program has a relative path; use its name alone";
                return -EINVAL;
        }
        if (ret_argv)
                *ret_argv = g_steal_pointer(&argv);
        return 0;
}
