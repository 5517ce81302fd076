/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The ways in which a job can report to its check, as lines to paste. A terminal and --json both get
 * these. */

#include "model/check.h"

typedef struct JobLines {
        char *curl_command;  /* runs PROGRAM and reports its exit status, without quptime-beat */
        char *path;          /* of the URL file */
        char *save_command;  /* writes that file */
        char *script_test;   /* warns of a quptime-beat that would ignore the pin; empty without a pin */
        char *run_command;   /* wraps PROGRAM */
        char *shell_command; /* wraps 'LINE' */
        char *drop_in;       /* for the service of a timer */
        char *timer_advice;
        char *cron_times; /* the start of a crontab line; NULL if no times of cron fit the check */
        char *cron_zone;  /* that the job's host must have for these times; NULL: any */
} JobLines;
DECLARE_OBJECT(JobLines, job_lines);

/* Only the ID, the name and the times of the check are read. urls and pin: as in ctl/beat-commands.h. */
JobLines *job_lines_of(const Check *check, char *const *urls, const char *pin);
