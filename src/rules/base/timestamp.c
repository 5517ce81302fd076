/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/timestamp.h"

#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "base/usec.h"

#define LAST_INSTANT ((int64_t) (RFC3339_LAST_USEC / USEC_PER_SEC))

/* ---- relative times ---- */

/* 0: no such unit */
static double unit_seconds(const char *name, size_t length) {
        static const struct {
                const char *names;
                double seconds;
        } units[] = {
                { " usec us ", 1e-6 },
                { " msec ms ", 1e-3 },
                { " seconds second sec s  ", 1 }, /* also without a name */
                { " minutes minute min m ", 60 },
                { " hours hour hr h ", 3600 },
                { " days day d ", 86400 },
                { " weeks week w ", 604800 },
                { " months month M ", 2629800 },
                { " years year y ", 31557600 },
        };
        g_autofree char *word = g_strdup_printf(" %.*s ", (int) length, name);

        for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
                if (strstr(units[i].names, word))
                        return units[i].seconds;
        return 0;
}

/* Adds a span such as "2h 30min" to `base`, or subtracts it. */
static int add_span(const char *text, size_t size, int64_t base, int sign, int64_t *ret) {
        g_autofree char *span = g_strstrip(g_strndup(text, size));
        const char *p = span;
        double total = 0;

        do {
                g_autofree char *number = g_strndup(p, strspn(p, G_CSET_DIGITS "."));
                char *end;
                const double value = g_ascii_strtod(number, &end);
                size_t length;
                double unit;

                if (!*number || *end)
                        return -EINVAL;
                p += strlen(number);
                p += strspn(p, " ");
                length = strspn(p, G_CSET_a_2_z G_CSET_A_2_Z);
                unit = unit_seconds(p, length);
                if (unit <= 0)
                        return -EINVAL;
                total += value * unit;
                p += length + strspn(p + length, " ");
        } while (*p);

        if (total > (double) LAST_INSTANT)
                return -ERANGE;
        *ret = base + sign * (int64_t) total;
        return 0;
}

/* ---- dates and times ---- */

static bool skip(const char **p, char c) {
        if (**p != c)
                return false;
        ++*p;
        return true;
}

/* Negative: no digit, or more than `max`. */
static int read_number(const char **p, int max) {
        int number = 0;

        if (!g_ascii_isdigit(**p))
                return -1;
        for (; g_ascii_isdigit(**p) && number <= max; ++*p)
                number = number * 10 + (**p - '0');
        return number <= max ? number : -1;
}

/* Returns 0 for Monday, or -1 if the text does not begin with a weekday. */
static int read_weekday(const char **p) {
        static const char *const names[] = { "monday", "tuesday", "wednesday", "thursday", "friday",
                "saturday", "sunday" };
        const size_t length = strcspn(*p, " ");

        for (int i = 0; i < (int) G_N_ELEMENTS(names); i++)
                if ((length == 3 || length == strlen(names[i])) && (*p)[length] &&
                                g_ascii_strncasecmp(*p, names[i], length) == 0) {
                        *p += length + 1;
                        return i;
                }
        return -1;
}

static bool read_date(const char **p, int64_t *ret_day) {
        const int written = read_number(p, 9999);
        const int month = skip(p, '-') ? read_number(p, 12) : -1;
        const int day = skip(p, '-') ? read_number(p, 31) : -1;
        const int year = written < 69 ? written + 2000 : written < 100 ? written + 1900 : written;
        g_autoptr(GDateTime) date = written < 0 ? NULL : g_date_time_new_utc(year, month, day, 0, 0, 0);

        if (!date)
                return false;
        *ret_day = g_date_time_to_unix(date) / SECONDS_PER_DAY;
        return true;
}

static bool read_time(const char **p, int64_t *ret_seconds) {
        const int hour = read_number(p, 23);
        const int minute = skip(p, ':') ? read_number(p, 59) : -1;
        const bool has_seconds = skip(p, ':');
        const int second = has_seconds ? read_number(p, 60) : 0;

        if (hour < 0 || minute < 0 || second < 0)
                return false;
        if (has_seconds && skip(p, '.'))
                *p += strspn(*p, G_CSET_DIGITS);
        *ret_seconds = hour * SECONDS_PER_HOUR + (int64_t) minute * 60 + second;
        return true;
}

static int parse_local(const char *p, GTimeZone *zone, int64_t now, int64_t *ret) {
        static const char *const near_days[] = { "yesterday", "today", "tomorrow" };
        int64_t day = zone_day(zone, now), seconds = 0;
        bool has_time = true;
        int weekday;

        for (int i = 0; i < (int) G_N_ELEMENTS(near_days); i++)
                if (g_ascii_strncasecmp(p, near_days[i], strlen(near_days[i])) == 0) {
                        p += strlen(near_days[i]);
                        if ((skip(&p, ' ') && !read_time(&p, &seconds)) || *p)
                                return -EINVAL;
                        *ret = zone_instant(zone, (day + i - 1) * SECONDS_PER_DAY + seconds);
                        return 0;
                }

        weekday = read_weekday(&p);
        if (strchr(p, '-')) {
                if (!read_date(&p, &day))
                        return -EINVAL;
                has_time = skip(&p, ' ') || skip(&p, 'T');
        }
        /* 1970-01-01 was a Thursday. */
        if ((has_time && !read_time(&p, &seconds)) || *p || (weekday >= 0 && (day + 3) % 7 != weekday))
                return -EINVAL;
        *ret = zone_instant(zone, day * SECONDS_PER_DAY + seconds);
        return 0;
}

/* ---- zones ---- */

/* "Z", "+02", "+0200" or "+02:00". NULL: something else. */
static GTimeZone *zone_of_offset(const char *text) {
        if (g_str_equal(text, "Z"))
                return g_time_zone_new_utc();
        return (*text == '+' || *text == '-') && !text[1 + strspn(text + 1, G_CSET_DIGITS ":")]
                               ? g_time_zone_new_identifier(text)
                               : NULL;
}

/* An abbreviation that the zone uses within half a year, such as "CEST". */
static GTimeZone *zone_of_abbreviation(const char *text, GTimeZone *zone, int64_t now) {
        for (int64_t at = now; at > now - 300 * SECONDS_PER_DAY; at -= 90 * SECONDS_PER_DAY) {
                g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc(at);
                g_autoptr(GDateTime) local = utc ? g_date_time_to_timezone(utc, zone) : NULL;

                if (local && g_str_equal(text, g_date_time_get_timezone_abbreviation(local)))
                        return g_time_zone_new_offset((int32_t) (zone_local_time(zone, at) - at));
        }
        return NULL;
}

/* Cuts a zone off the end of the text. NULL: it has none. */
static GTimeZone *take_zone(char *text, GTimeZone *zone, int64_t now) {
        char *blank = strrchr(text, ' '), *colon = strchr(text, ':');
        char *attached = colon ? strpbrk(colon, "Z+-") : NULL;
        GTimeZone *named = NULL;

        if (blank)
                named = zone_of_offset(blank + 1) ?: zone_of_abbreviation(blank + 1, zone, now);
        if (blank && !named && !zone_ambiguity(blank + 1))
                named = zone_from_name(blank + 1);
        if (named) {
                *blank = '\0';
                return named;
        }
        named = attached ? zone_of_offset(attached) : NULL;
        if (named)
                *attached = '\0';
        return named;
}

static int parse(char *text, GTimeZone *zone, int64_t now, int64_t *ret) {
        const size_t size = strlen(text);
        g_autoptr(GTimeZone) named = NULL;

        if (g_str_equal(text, "now")) {
                *ret = now;
                return 0;
        }
        if (*text == '@')
                return add_span(text + 1, size - 1, 0, 1, ret);
        if (*text == '+' || *text == '-')
                return add_span(text + 1, size - 1, now, *text == '+' ? 1 : -1, ret);
        if (g_str_has_suffix(text, " ago"))
                return add_span(text, size - strlen(" ago"), now, -1, ret);
        if (g_str_has_suffix(text, " left"))
                return add_span(text, size - strlen(" left"), now, 1, ret);

        named = take_zone(text, zone, now);
        return parse_local(text, named ?: zone, now, ret);
}

int timestamp_parse(const char *text, GTimeZone *zone, int64_t now, int64_t *ret) {
        g_autofree char *copy = g_strstrip(g_strdup(text));
        int64_t instant = 0;
        int r;

        r = parse(copy, zone, now, &instant);
        if (r < 0)
                return r;
        if (instant < 0 || instant > LAST_INSTANT)
                return -ERANGE;

        *ret = instant;
        return 0;
}

int timestamp_parse_instant(const char *text, usec_t *ret) {
        g_autoptr(GTimeZone) utc = g_time_zone_new_utc(), other = g_time_zone_new_offset(3600);
        int64_t seconds, in_other_zone;

        if (strspn(text, G_CSET_DIGITS) != 4 || text[4] != '-' ||
                        timestamp_parse(text, utc, /* now= */ 0, &seconds) < 0 ||
                        timestamp_parse(text, other, /* now= */ 0, &in_other_zone) < 0 ||
                        seconds != in_other_zone)
                return -EINVAL;
        *ret = (usec_t) seconds * USEC_PER_SEC;
        return 0;
}

/* ---- two readings ---- */

static bool is_shown_twice(const char *text, GTimeZone *zone, int64_t instant) {
        static const int64_t steps[] = { -3600, -1800, 1800, 3600 };
        g_autofree char *copy = g_strdup(text);
        g_autoptr(GTimeZone) named = take_zone(copy, zone, instant);

        for (size_t i = 0; strchr(copy, ':') && i < G_N_ELEMENTS(steps); i++)
                if (zone_local_time(named ?: zone, instant + steps[i]) ==
                                zone_local_time(named ?: zone, instant))
                        return true;
        return false;
}

static const char *doubt_of_span(const char *text) {
        if (g_regex_match_simple("[1-9][0-9.]*( ago| left)?$", text, G_REGEX_RAW, 0))
                return "has a number without a unit, which counts as seconds; add a unit, as in 30min";
        if (g_regex_match_simple("[0-9] *M(?![a-z])", text, G_REGEX_RAW, 0))
                return "has the unit M, which means months; write min or months";
        return NULL;
}

const char *timestamp_doubt(const char *text, GTimeZone *zone, int64_t instant) {
        g_autofree char *typed = g_strstrip(g_strdup(text));

        if (*typed == '+' || *typed == '-' || g_str_has_suffix(typed, " ago") ||
                        g_str_has_suffix(typed, " left"))
                return doubt_of_span(typed);
        /* Programs write an offset after a T or after seconds, and without seconds of its own. */
        if (g_regex_match_simple("(^| )\\d+:\\d+( ?-\\d\\d(:\\d+)?|-\\d{4}|(:\\d+)? ?-\\d+:\\d+:\\d+)$",
                            typed, G_REGEX_RAW, 0))
                return "is not a range, because the part after the hyphen is an offset from UTC; enter one "
                       "time, and the length of a window with --for or duration";
        if (g_regex_match_simple("(^| )\\d\\d?-\\d+-\\d+", typed, G_REGEX_RAW, 0))
                return "is read as year-month-day; write the year with four digits";
        if (is_shown_twice(typed, zone, instant))
                return "occurs twice, because the clocks go back; add the offset from UTC, as in +01:00";
        return NULL;
}
