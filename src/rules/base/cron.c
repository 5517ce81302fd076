/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/cron.h"

#include <errno.h>
#include <glib.h>
#include <stdint.h>
#include <string.h>

#include "base/text.h"

typedef enum Column { MINUTE, HOUR, DAY, MONTH, WEEKDAY, N_COLUMNS } Column;

#define SUNDAY 7 /* also 0 */

static const char *const month_names[] = { "January", "February", "March", "April", "May", "June", "July",
        "August", "September", "October", "November", "December", NULL };
static const char *const weekday_names[] = { "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday",
        "Friday", "Saturday", NULL };

static const struct {
        const char *label;
        int first, last;
        const char *const *names; /* from `first` */
} columns[N_COLUMNS] = {
        [MINUTE] = { "minute", 0, 59 },
        [HOUR] = { "hour", 0, 23 },
        [DAY] = { "day of the month", 1, 31 },
        [MONTH] = { "month", 1, 12, month_names },
        [WEEKDAY] = { "day of the week", 0, SUNDAY, weekday_names },
};

static const struct {
        const char *name, *fields;
} shorthands[] = {
        { "@hourly", "0 * * * *" },
        { "@daily", "0 0 * * *" },
        { "@midnight", "0 0 * * *" },
        { "@weekly", "0 0 * * 0" },
        { "@monthly", "0 0 1 * *" },
        { "@yearly", "0 0 1 1 *" },
        { "@annually", "0 0 1 1 *" },
};

/* A set of values; bit n stands for the value n. */
typedef uint64_t Values;

static Values values_from(int first, int last, int step) {
        Values values = 0;

        for (int value = first; value <= last; value += step)
                /* NOLINTNEXTLINE(clang-analyzer-core.BitwiseShift): no caller passes a negative number */
                values |= UINT64_C(1) << value;
        return values;
}

static bool values_have(Values values, int value) {
        return values & UINT64_C(1) << value;
}

/* ---- reading ---- */

/* These return a negative value for an error. */

static int parse_number(const char *text, int least, int most) {
        guint64 number;

        if (!g_ascii_string_to_unsigned(text, 10, (guint64) least, (guint64) most, &number, NULL))
                return -EINVAL;
        return (int) number;
}

static int parse_value(const char *text, Column column) {
        const char *const *names = columns[column].names;

        for (int i = 0; names && names[i]; i++)
                if (strlen(text) >= 3 && g_ascii_strncasecmp(text, names[i], strlen(text)) == 0)
                        return columns[column].first + i;
        return parse_number(text, columns[column].first, columns[column].last);
}

/* Kubernetes and others write "?" for a day that does not matter. */
static bool is_wildcard(char c, Column column) {
        return c == '*' || (c == '?' && (column == DAY || column == WEEKDAY));
}

/* Ends the text at the separator, and returns the rest or NULL. */
static char *cut_at(char *text, char separator) {
        char *at = strchr(text, separator);

        if (!at)
                return NULL;
        *at = '\0';
        return at + 1;
}

/* "*", "5" or "1-5", each with an optional step. Changes the text. */
static int parse_range(char *text, Column column, Values *values) {
        const char *step_text = cut_at(text, '/'), *last_text = cut_at(text, '-');
        int first = columns[column].first, last = columns[column].last;
        int step = step_text ? parse_number(step_text, 1, UINT16_MAX) : 1;

        if (!is_wildcard(text[0], column) || text[1] || last_text) {
                first = parse_value(text, column);
                if (last_text)
                        last = parse_value(last_text, column);
                else if (!step_text)
                        last = first;
        }
        if (column == WEEKDAY && first > 0 && last == 0) /* "fri-sun" */
                last = SUNDAY;
        if (first < 0 || last < first || step < 0)
                return -EINVAL;
        *values |= values_from(first, last, step);
        return 0;
}

static int parse_field(const char *text, Column column, Values *ret) {
        g_auto(GStrv) ranges = g_strsplit(text, ",", -1);
        Values values = 0;

        for (char **range = ranges; *range; range++)
                if (parse_range(*range, column, &values) < 0)
                        return -EINVAL;
        *ret = values;
        return 0;
}

static const char *zone_of_assignment(const char *word) {
        return g_str_has_prefix(word, "CRON_TZ=") || g_str_has_prefix(word, "TZ=") ? strchr(word, '=') + 1
                                                                                   : NULL;
}

/* The words, with a shorthand written out and the time zone last. */
static char **split_line(const char *line) {
        g_auto(GStrv) words = text_words(line);
        g_autoptr(GString) plain = g_string_new(NULL);
        const char *zone = words[0] ? zone_of_assignment(words[0]) : NULL;

        for (char **word = zone ? words + 1 : words; *word; word++) {
                const char *text = *word;

                for (size_t i = 0; i < G_N_ELEMENTS(shorthands) && plain->len == 0; i++)
                        if (g_ascii_strcasecmp(*word, shorthands[i].name) == 0)
                                text = shorthands[i].fields;
                g_string_append_printf(plain, "%s ", text);
        }
        g_string_append(plain, zone ?: "");
        return text_words(plain->str);
}

bool cron_is_line(const char *text) {
        g_auto(GStrv) words = text_words(text);

        if (!words[0])
                return false;
        if (zone_of_assignment(words[0]) || (words[0][0] == '@' && g_ascii_isalpha(words[0][1])))
                return true;
        return g_strv_length(words) >= N_COLUMNS && !g_ascii_isalpha(words[0][0]);
}

/* ---- writing ---- */

static void append_numbers(GString *s, Values values, Column column) {
        const char *separator = "";

        if (values == values_from(columns[column].first, columns[column].last, 1)) {
                g_string_append_c(s, '*');
                return;
        }
        for (int value = columns[column].first; value <= columns[column].last; value++) {
                int last = value;

                if (!values_have(values, value))
                        continue;
                while (values_have(values, last + 1))
                        last++;
                g_string_append_printf(s, "%s%d", separator, value);
                if (last > value)
                        g_string_append_printf(s, "..%d", last);
                separator = ",";
                value = last;
        }
}

static void append_weekdays(GString *s, Values values) {
        const char *separator = "";

        if (values_have(values, 0))
                values = (values & ~UINT64_C(1)) | UINT64_C(1) << SUNDAY;
        if (values == values_from(1, SUNDAY, 1))
                return;
        for (int day = 1; day <= SUNDAY; day++)
                if (values_have(values, day)) {
                        g_string_append_printf(s, "%s%.3s", separator, weekday_names[day % SUNDAY]);
                        separator = ",";
                }
        g_string_append_c(s, ' ');
}

/* ignored: a column that matches always, or N_COLUMNS. zone may be NULL. */
static char *expression_of(const Values *parsed, Column ignored, const char *zone) {
        GString *s = g_string_new(NULL);

        if (ignored != WEEKDAY)
                append_weekdays(s, parsed[WEEKDAY]);
        g_string_append(s, "*-");
        append_numbers(s, parsed[MONTH], MONTH);
        g_string_append_c(s, '-');
        if (ignored != DAY)
                append_numbers(s, parsed[DAY], DAY);
        else
                g_string_append_c(s, '*');
        g_string_append_c(s, ' ');
        append_numbers(s, parsed[HOUR], HOUR);
        g_string_append_c(s, ':');
        append_numbers(s, parsed[MINUTE], MINUTE);
        if (zone)
                g_string_append_printf(s, " %s", zone);
        return g_string_free(s, /* free_segment= */ FALSE);
}

/* ---- translating ---- */

static const char *shape_problem(char **words) {
        const size_t n = g_strv_length(words);

        if (n > 0 && words[0][0] == '@')
                return "The schedule has a name without fixed times. Use @hourly, @daily, @weekly, @monthly "
                       "or @yearly.";
        if (n < N_COLUMNS || n > N_COLUMNS + 1 || (n > N_COLUMNS && !g_ascii_isalpha(words[N_COLUMNS][0])))
                return "A cron line needs five fields and may have a time zone, such as \"30 2 * * 1-5 "
                       "Europe/Berlin\". Leave out seconds, years, the user and the command.";
        return NULL;
}

int cron_translate(const char *line, CronTimes *ret, char **reterr_message) {
        g_auto(GStrv) words = split_line(line);
        const char *problem = shape_problem(words);
        Values parsed[N_COLUMNS];

        if (problem) {
                *reterr_message = g_strdup(problem);
                return -EINVAL;
        }
        for (Column column = 0; column < N_COLUMNS; column++)
                if (parse_field(words[column], column, &parsed[column]) < 0) {
                        *reterr_message = g_strdup_printf(
                                        "The %s in the cron line is invalid. Use *, numbers from %d to %d, "
                                        "ascending ranges, lists and steps; see crontab(5).",
                                        columns[column].label, columns[column].first, columns[column].last);
                        return -EINVAL;
                }

        if (is_wildcard(words[DAY][0], DAY) || is_wildcard(words[WEEKDAY][0], WEEKDAY))
                *ret = (CronTimes){ .expression = expression_of(parsed, N_COLUMNS, words[N_COLUMNS]) };
        else
                *ret = (CronTimes){ .expression = expression_of(parsed, DAY, words[N_COLUMNS]),
                        .further = expression_of(parsed, WEEKDAY, words[N_COLUMNS]) };
        ret->is_fixed = words[0][0] != '*' && words[1][0] != '*';
        return 0;
}

void cron_times_done(CronTimes *times) {
        g_clear_pointer(&times->expression, g_free);
        g_clear_pointer(&times->further, g_free);
}
