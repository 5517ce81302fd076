/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Translates the times of a crontab(5) line into calendar expressions (base/calendar.h). The line has five
 * fields or a name such as @daily. A time zone may follow, or precede as CRON_TZ=ZONE. */

#include <stdbool.h>

typedef struct CronTimes {
        /* former/members.c compares it with a stored one, so the same line must always give the same
         * text. */
        char *expression;
        /* Cron runs a job if the day of the week or the day of the month matches, unless one of the two
         * fields begins with "*". Then this is the expression for the days of the month. Otherwise NULL. */
        char *further;
        bool is_fixed; /* neither the minute nor the hour begins with "*" */
} CronTimes;

/* Whether the text is meant as a cron line. No calendar expression is. */
bool cron_is_line(const char *text);

/* -EINVAL and full sentences, which the caller frees. Does not check that the time zone exists. */
int cron_translate(const char *line, CronTimes *ret, char **reterr_message);
void cron_times_done(CronTimes *times);
