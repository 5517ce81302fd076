/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Asks a quptime-runner to run one program (model/run.h). The daemon itself never forks. */

#include <systemd/sd-event.h>

#include "model/run.h"

typedef struct RunnerCall RunnerCall;

typedef struct RunnerCallSpec {
        const char *runner; /* RUNNER_CHECKS or RUNNER_ALERTS */
        RunRequest request; /* its timeout includes the wait for the runner */
        const char *input;  /* NULL: empty */
        /* Called right before the program starts. Returns NULL, or why it must not start. Optional. */
        const char *(*starting)(void *userdata);
        /* Called once, never from within runner_call_new(). The texts are not NULL. May free the call. */
        void (*done)(void *userdata, const RunResult *result);
        void *userdata;
} RunnerCallSpec;

int runner_call_new(sd_event *event, const RunnerCallSpec *spec, RunnerCall **ret); /* spec: copied */
RunnerCall *runner_call_free(RunnerCall *call); /* the runner kills the program */
DEFINE_CLEANUP(RunnerCall, runner_call_free);

void runner_call_expire(RunnerCall *call); /* calls done now, as the timeout would */
