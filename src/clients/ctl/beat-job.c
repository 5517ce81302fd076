/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/beat-job.h"

#include <string.h>

#include "base/cron.h"
#include "base/text.h"
#include "ctl/beat-commands.h"

#define CRON_FIELDS 5U
#define TIMER_ADVICE                                                                                        \
        "Then start the service once. From its first beat, the nodes learn how late the timer may start "   \
        "it, and add that to the grace time."

static const Field job_lines_fields[] = {
        FIELD(JobLines, curl_command, FIELD_STRING),
        FIELD(JobLines, path, FIELD_STRING),
        FIELD(JobLines, save_command, FIELD_STRING),
        FIELD(JobLines, script_test, FIELD_STRING),
        FIELD(JobLines, run_command, FIELD_STRING),
        FIELD(JobLines, shell_command, FIELD_STRING),
        FIELD(JobLines, drop_in, FIELD_STRING),
        FIELD(JobLines, timer_advice, FIELD_STRING),
        FIELD(JobLines, cron_times, FIELD_STRING),
        FIELD(JobLines, cron_zone, FIELD_STRING),
};
const ObjectType job_lines_type = OBJECT_TYPE(JobLines, "job", job_lines_fields);

/* The zone may precede the times, as in "CRON_TZ=Europe/Berlin @daily", or follow them. */
static void take_cron_line(JobLines *lines, char **words) {
        const char *assignment = strchr(words[0], '=');
        char **times = assignment ? words + 1 : words;
        const unsigned n_times = times[0] && times[0][0] == '@' ? 1 : CRON_FIELDS;
        g_auto(GStrv) kept = g_strdupv(times);

        if (g_strv_length(times) < n_times)
                return;
        for (char **rest = kept + n_times; *rest; rest++)
                g_clear_pointer(rest, g_free);
        lines->cron_times = g_strjoinv(" ", kept);
        lines->cron_zone = g_strdup(assignment ? assignment + 1 : times[n_times] ?: "UTC");
}

/* Of the calendar expressions, only a time of day is translated, such as "02:30 Europe/Berlin". */
static void take_time_of_day(JobLines *lines, char **words) {
        g_auto(GStrv) parts = g_strsplit(words[0], ":", -1);
        guint64 hour, minute;

        if (g_strv_length(parts) != 2 || !g_ascii_string_to_unsigned(parts[0], 10, 0, 23, &hour, NULL) ||
                        !g_ascii_string_to_unsigned(parts[1], 10, 0, 59, &minute, NULL))
                return;
        lines->cron_times = g_strdup_printf("%u %u * * *", (unsigned) minute, (unsigned) hour);
        lines->cron_zone = g_strdup(words[1] ?: "UTC");
}

static void take_schedule(JobLines *lines, const char *schedule) {
        g_auto(GStrv) words = text_words(schedule);

        if (cron_is_line(schedule))
                take_cron_line(lines, words);
        else if (words[0])
                take_time_of_day(lines, words);
}

/* A step of cron starts again with each hour or day, so it keeps only a period that divides these. For
 * example, a step of 45 minutes would run at 0:00, 0:45 and 1:00. */
static char *times_of_period(usec_t every) {
        if (every == 0 || every % USEC_PER_MINUTE != 0)
                return NULL;
        if (every == USEC_PER_DAY)
                return g_strdup("0 2 * * *");
        if (every == 7 * USEC_PER_DAY)
                return g_strdup("0 2 * * 0");
        if (every < USEC_PER_HOUR && USEC_PER_HOUR % every == 0)
                return g_strdup_printf("*/%u * * * *", (unsigned) (every / USEC_PER_MINUTE));
        if (every % USEC_PER_HOUR == 0 && USEC_PER_DAY % every == 0)
                return g_strdup_printf("0 */%u * * *", (unsigned) (every / USEC_PER_HOUR));
        return NULL;
}

JobLines *job_lines_of(const Check *check, char *const *urls, const char *pin) {
        g_autofree char *job = beat_name_for_job(check->name, check->id);
        g_autofree char *curl = beat_command_with_curl(urls, pin);
        JobLines *lines = job_lines_new();

        lines->curl_command = g_strconcat("PROGRAM; ", curl, NULL);
        lines->path = g_strdup_printf("/etc/%s.url", job);
        lines->save_command = beat_command_to_save(lines->path, urls, pin);
        lines->script_test = g_strdup(beat_script_test(pin));
        lines->run_command = g_strdup_printf("quptime-beat run --url-file %s -- PROGRAM", lines->path);
        lines->shell_command = g_strdup_printf("quptime-beat run --url-file %s --shell 'LINE'", lines->path);
        lines->drop_in = g_strdup_printf("[Unit]\n"
                                         "OnSuccess=quptime-beat-success@%s.service\n"
                                         "OnFailure=quptime-beat-failure@%s.service\n",
                        job, job);
        lines->timer_advice = g_strdup(TIMER_ADVICE);
        if (text_is_set(check->schedule))
                take_schedule(lines, check->schedule);
        else
                lines->cron_times = times_of_period(check->every);
        return lines;
}
