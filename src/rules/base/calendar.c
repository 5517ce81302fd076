/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/calendar.h"

#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <string.h>
#include <time.h>

#include "base/cron.h"
#include "base/text.h"
#include "base/zone.h"

#define SECOND ((int64_t) USEC_PER_SEC)
#define MINUTE ((int64_t) USEC_PER_MINUTE)
#define HOUR ((int64_t) USEC_PER_HOUR)
#define DAY ((int64_t) USEC_PER_DAY)
#define YEAR_2200 (INT64_C(7258118400) * SECOND)
#define NO_VALUE INT64_MAX
#define ALL_WEEKDAYS 0x7fU
/* The gaps repeat after these, which are 5 years of a weekly calendar, or 10 days of an hourly one. */
#define GAP_SAMPLE_MATCHES 256

typedef enum Part { YEARS, MONTHS, DAYS, HOURS, MINUTES, SECONDS, N_PARTS } Part;

/* first, first + step, … up to last. Seconds are counted in microseconds, and days after "~" from -28 to
 * -1. */
typedef struct Series {
        int64_t first, last, step;
} Series;

struct Calendar {
        unsigned weekdays;      /* bit 0 is Monday; 0: all */
        GArray *parts[N_PARTS]; /* of Series */
        GTimeZone *zone;
        bool names_zone;
        bool makes_up;     /* for a skipped time */
        bool repeats;      /* in the second pass of a repeated time */
        Calendar *further; /* its matches count too; see CronTimes */
};

static const Series wildcards[N_PARTS] = {
        { 1970, 2199, 1 },
        { 1, 12, 1 },
        { 1, 31, 1 },
        { 0, 23, 1 },
        { 0, 59, 1 },
        { 0, MINUTE - 1, SECOND },
};

static const struct {
        const char *names, *expression;
} shorthands[] = {
        { " minutely ", "*:*" },
        { " hourly ", "*:0" },
        { " daily ", "0:0" },
        { " weekly ", "Mon" },
        { " monthly ", "*-1" },
        { " quarterly ", "1/3-1" },
        { " semiannually semi-annually biannually bi-annually ", "1,7-1" },
        { " yearly annually ", "1-1" },
};

static bool skip(const char **p, const char *prefix) {
        if (g_ascii_strncasecmp(*p, prefix, strlen(prefix)) != 0)
                return false;
        *p += strlen(prefix);
        return true;
}

static int read_weekday(const char **p) {
        static const char *const names[][2] = { { "mon", "day" }, { "tue", "sday" }, { "wed", "nesday" },
                { "thu", "rsday" }, { "fri", "day" }, { "sat", "urday" }, { "sun", "day" } };

        for (int i = 0; i < 7; i++)
                if (skip(p, names[i][0])) {
                        (void) skip(p, names[i][1]);
                        return i;
                }
        return -1;
}

/* 0: not a list of weekdays */
static unsigned parse_weekdays(const char *p) {
        unsigned days = 0;

        while (*p) {
                int first = read_weekday(&p),
                    last = skip(&p, "..") || skip(&p, "-") ? read_weekday(&p) : first;

                if (first < 0 || last < first || (*p && !skip(&p, ",")))
                        return 0;
                days |= (2U << last) - (1U << first);
        }
        return days;
}

/* negative: no number */
static int64_t read_number(const char **p, Part part) {
        int64_t number = 0;

        if (!g_ascii_isdigit(**p))
                return -1;
        for (; g_ascii_isdigit(**p); ++*p)
                number = MIN(number * 10 + (**p - '0'), INT32_MAX);
        if (part != SECONDS)
                return number;

        number *= 10 * SECOND; /* one digit more, for rounding */
        if (**p == '.' && g_ascii_isdigit((*p)[1]))
                for (int64_t weight = SECOND; g_ascii_isdigit(*++*p); weight /= 10)
                        number += (**p - '0') * weight;
        return (number + 5) / 10;
}

static int64_t read_value(const char **p, Part part) {
        int64_t value = read_number(p, part);

        return part == YEARS && value >= 0 && value < 100 ? value + (value < 70 ? 2000 : 1900) : value;
}

static bool read_series(const char **p, Part part, bool from_end, Series *ret) {
        const Series *all = &wildcards[part];
        int64_t first = read_value(p, part);
        bool is_range = skip(p, "..");
        int64_t last = is_range ? read_value(p, part) : first;
        bool repeats = skip(p, "/");
        int64_t step = repeats ? read_number(p, part) : all->step;
        Series series;

        if (first < all->first || last < first || step <= 0)
                return false;
        last -= (last - first) % step;
        if (last > (from_end ? 28 : all->last))
                return false;

        series = from_end ? (Series){ -last, -first, step } : (Series){ first, last, step };
        if (repeats && !is_range) {
                series.last = from_end ? -1 : all->last;
                if (series.first + step > series.last)
                        return false;
        }
        *ret = series;
        return true;
}

static bool read_part(Calendar *calendar, const char **p, Part part, bool from_end) {
        Series series = wildcards[part];
        bool is_any = skip(p, "*");

        do {
                if (!is_any && !read_series(p, part, from_end, &series))
                        return false;
                g_array_append_val(calendar->parts[part], series);
        } while (!is_any && skip(p, ","));
        return true;
}

static bool parse_date(Calendar *calendar, const char *text) {
        bool has_year = strpbrk(strpbrk(text, "-~") + 1, "-~");
        g_autofree char *full = g_strconcat(has_year ? "" : "*-", text, NULL);
        const char *p = full;

        return read_part(calendar, &p, YEARS, false) && skip(&p, "-") &&
               read_part(calendar, &p, MONTHS, false) && (skip(&p, "-") || skip(&p, "~")) &&
               read_part(calendar, &p, DAYS, /* from_end= */ p[-1] == '~') && !*p;
}

static bool parse_time(Calendar *calendar, const char *text) {
        g_autofree char *full = g_strconcat(text, strchr(text, ':') == strrchr(text, ':') ? ":0" : "", NULL);
        const char *p = full;

        return read_part(calendar, &p, HOURS, false) && skip(&p, ":") &&
               read_part(calendar, &p, MINUTES, false) && skip(&p, ":") &&
               read_part(calendar, &p, SECONDS, false) && !*p;
}

/* The words of an expression, with a shorthand or "@SECONDS" written out. */
static char **split(const char *text) {
        int length = (int) strcspn(text, " ");
        g_autofree char *first = g_strdup_printf(" %.*s ", length, text), *key = g_ascii_strdown(first, -1);
        g_autofree char *expanded = NULL;
        const char *rest = text + length;
        uint64_t seconds;

        for (size_t i = 0; i < G_N_ELEMENTS(shorthands); i++)
                if (strstr(shorthands[i].names, key) && !strchr(rest, ':'))
                        expanded = g_strconcat(shorthands[i].expression, rest, NULL);
        if (*text == '@' &&
                        g_ascii_string_to_unsigned(text + 1, 10, 0, YEAR_2200 / SECOND, &seconds, NULL)) {
                g_autoptr(GDateTime) instant = g_date_time_new_from_unix_utc((int64_t) seconds);

                expanded = g_date_time_format(instant, "%F %T UTC");
        }

        return text_words(expanded ?: text);
}

/* Returns the error, or NULL. */
static const char *parse(Calendar *calendar, const char *text) {
        g_auto(GStrv) words = split(text);
        const char *date = "*-*", *time = "0:0";
        char **word = words;

        if (*word && (calendar->weekdays = parse_weekdays(*word)) != 0)
                word++;
        if (*word && !g_ascii_isalpha(**word) && strpbrk(*word, "-~"))
                date = *word++;
        if (*word && !g_ascii_isalpha(**word))
                time = *word++;
        if (word == words || (*word && word[1]) || !parse_date(calendar, date) ||
                        !parse_time(calendar, time))
                return "The schedule is not a calendar expression or a cron line. Use a form such as "
                       "\"Sun 02:00 Europe/Berlin\" or \"30 4 1 * * UTC\".";

        calendar->names_zone = *word;
        calendar->zone = zone_from_name(*word ?: "UTC");
        return NULL;
}

static int from_expression(const char *text, Calendar **ret, char **reterr_message) {
        _cleanup_(calendar_freep) Calendar *calendar = g_new0(Calendar, 1);
        const char *error;

        for (Part part = 0; part < N_PARTS; part++)
                calendar->parts[part] = g_array_new(false, false, sizeof(Series));
        error = parse(calendar, text);
        if (error) {
                *reterr_message = g_strdup(error);
                return -EINVAL;
        }
        if (!calendar->zone) {
                *reterr_message = g_strdup_printf("The time zone of the schedule is unknown%s. Use UTC or a "
                                                  "name from \"timedatectl list-timezones\".",
                                zone_unknown_remark());
                return -ENOENT;
        }

        *ret = TAKE_PTR(calendar);
        return 0;
}

static int from_cron_line(const char *line, Calendar **ret, char **reterr_message) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        _cleanup_(cron_times_done) CronTimes times = {};
        int r;

        r = cron_translate(line, &times, reterr_message);
        if (r < 0)
                return r;
        if (strlen(times.expression) > CALENDAR_MAX_BYTES) { /* it is stored as well */
                *reterr_message = g_strdup("The cron line lists too many single times. Use ranges.");
                return -EINVAL;
        }

        r = from_expression(times.expression, &calendar, reterr_message);
        if (r < 0)
                return r;
        if (times.further) {
                r = from_expression(times.further, &calendar->further, reterr_message);
                if (r < 0)
                        return r;
        }
        for (Calendar *part = calendar; part; part = part->further) {
                part->makes_up = times.is_fixed;
                part->repeats = !times.is_fixed;
        }

        *ret = TAKE_PTR(calendar);
        return 0;
}

int calendar_new(const char *text, Calendar **ret, char **reterr_message) {
        g_autofree char *message = NULL;
        int r = -EINVAL;

        assert(text);
        assert(ret);

        if (strlen(text) > CALENDAR_MAX_BYTES)
                message = g_strdup("The schedule is longer than " G_STRINGIFY(CALENDAR_MAX_BYTES) " bytes.");
        else if (cron_is_line(text))
                r = from_cron_line(text, ret, &message);
        else
                r = from_expression(text, ret, &message);
        if (r < 0 && reterr_message)
                *reterr_message = TAKE_PTR(message);
        return r;
}

Calendar *calendar_free(Calendar *calendar) {
        if (!calendar)
                return NULL;

        for (Part part = 0; part < N_PARTS; part++)
                g_array_unref(calendar->parts[part]);
        g_clear_pointer(&calendar->zone, g_time_zone_unref);
        (void) calendar_free(calendar->further);
        g_free(calendar);
        return NULL;
}

void calendar_drop_cron_rules(Calendar *calendar) {
        for (; calendar; calendar = calendar->further)
                calendar->makes_up = calendar->repeats = false;
}

bool calendar_names_zone(const Calendar *calendar) {
        return calendar->names_zone;
}

static bool matches_all(const Calendar *calendar, Part part) {
        const Series *all = &wildcards[part];

        for (unsigned i = 0; i < calendar->parts[part]->len; i++) {
                const Series *series = &g_array_index(calendar->parts[part], Series, i);

                if (series->first == all->first && series->last == all->last && series->step == all->step)
                        return true;
        }
        return false;
}

static bool names_hours_or_days(const Calendar *calendar) {
        if (calendar->weekdays != 0 && calendar->weekdays != ALL_WEEKDAYS)
                return true;
        for (Part part = YEARS; part <= HOURS; part++)
                if (!matches_all(calendar, part))
                        return true;
        return calendar->further && names_hours_or_days(calendar->further);
}

bool calendar_lacks_zone(const char *text) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;

        if (!text_is_set(text) || calendar_new(text, &calendar, /* reterr_message= */ NULL) < 0)
                return false;
        return !calendar->names_zone && names_hours_or_days(calendar);
}

char *calendar_with_zone(const char *text) {
        const bool has_room = text && strlen(text) + strlen(" UTC") <= CALENDAR_MAX_BYTES;

        return has_room && calendar_lacks_zone(text) ? g_strconcat(text, " UTC", NULL) : g_strdup(text);
}

/* the smallest matching value that is at least `from` */
static int64_t next_value(const Calendar *calendar, Part part, int64_t from) {
        int64_t best = NO_VALUE;

        for (unsigned i = 0; i < calendar->parts[part]->len; i++) {
                const Series *s = &g_array_index(calendar->parts[part], Series, i);
                int64_t value = s->first + (MAX(from - s->first, 0) + s->step - 1) / s->step * s->step;

                if (value <= s->last)
                        best = MIN(best, value);
        }
        return best;
}

/* how far the next matching value is from `from`, or `end` if that is nearer */
static int64_t distance(const Calendar *calendar, Part part, int64_t from, int64_t end) {
        return MIN(next_value(calendar, part, from), end) - from;
}

/* Returns `local` if it matches. Otherwise a later local time, with no match in between. */
static int64_t advance(const Calendar *calendar, int64_t local) {
        const struct tm tm = zone_split_time(local / SECOND);
        int64_t n, days_left;

        days_left = g_date_get_days_in_month(tm.tm_mon + 1, (GDateYear) (tm.tm_year + 1900)) - tm.tm_mday +
                    1;
        if (distance(calendar, YEARS, tm.tm_year + 1900, 2200) > 0 ||
                        distance(calendar, MONTHS, tm.tm_mon + 1, 13) > 0)
                return (local / DAY + days_left) * DAY;
        n = MIN(distance(calendar, DAYS, tm.tm_mday, 32), distance(calendar, DAYS, -days_left, 0));
        if (n > 0 || (calendar->weekdays && !(calendar->weekdays & 1U << (tm.tm_wday + 6) % 7)))
                return (local / DAY + MAX(n, 1)) * DAY;
        n = distance(calendar, HOURS, tm.tm_hour, 24);
        if (n > 0)
                return (local / HOUR + n) * HOUR;
        n = distance(calendar, MINUTES, tm.tm_min, 60);
        if (n > 0)
                return (local / MINUTE + n) * MINUTE;
        return local + distance(calendar, SECONDS, local % MINUTE, MINUTE);
}

static int64_t offset_at(const Calendar *calendar, int64_t instant) {
        int interval = g_time_zone_find_interval(calendar->zone, G_TIME_TYPE_UNIVERSAL, instant / SECOND);

        return g_time_zone_get_offset(calendar->zone, interval) * SECOND;
}

/* The first instant at which the zone's clocks show `local`. Negative: they skip it. */
static int64_t instant_of(const Calendar *calendar, int64_t local) {
        for (int64_t near = local - DAY; near <= local + DAY; near += 2 * DAY) {
                int64_t offset = offset_at(calendar, near);

                if (offset_at(calendar, local - offset) == offset)
                        return local - offset;
        }
        return -1;
}

/* Clocks change at a full quarter of an hour. */
static int64_t next_quarter(int64_t local) {
        return (local / (15 * MINUTE) + 1) * 15 * MINUTE;
}

static int64_t end_of_gap(const Calendar *calendar, int64_t local) {
        while (instant_of(calendar, local) < 0)
                local = next_quarter(local);
        return instant_of(calendar, local);
}

/* The next match of a local time that has occurred already, and occurs again because the clocks go back. */
static usec_t next_repeat(const Calendar *calendar, int64_t after) {
        const int64_t early = offset_at(calendar, MAX(after - DAY, 0)),
                      late = offset_at(calendar, after + DAY);

        for (int64_t local = MAX(after + late + 1, 0); local <= after + early;) {
                const int64_t next = advance(calendar, local);

                if (next == local && offset_at(calendar, local - late) == late)
                        return (usec_t) (local - late);
                local = next == local ? next_quarter(local) : next;
        }
        return USEC_INFINITY;
}

static usec_t next_first_match(const Calendar *calendar, int64_t after, bool makes_up) {
        for (int64_t local = MAX(after + offset_at(calendar, after) + 1, 0); local < YEAR_2200;) {
                int64_t next = advance(calendar, local);

                if (next == local) {
                        int64_t instant = instant_of(calendar, local);

                        if (instant < 0 && makes_up)
                                instant = end_of_gap(calendar, local);
                        if (instant > after)
                                return (usec_t) instant;
                        next = next_quarter(local); /* a skipped or repeated time */
                }
                local = next;
        }
        return USEC_INFINITY;
}

static usec_t next_match(const Calendar *calendar, usec_t after_usec, bool makes_up) {
        const int64_t after = (int64_t) MIN(after_usec, (usec_t) (YEAR_2200 + DAY));
        const usec_t first = next_first_match(calendar, after, makes_up || calendar->makes_up);
        const usec_t repeat = calendar->repeats ? next_repeat(calendar, after) : USEC_INFINITY;

        return MIN(first, repeat);
}

static usec_t next_of_all(const Calendar *calendar, usec_t after_usec, bool makes_up) {
        usec_t next, further;

        assert(calendar);

        next = next_match(calendar, after_usec, makes_up);
        further = calendar->further ? next_match(calendar->further, after_usec, makes_up) : USEC_INFINITY;
        return MIN(next, further);
}

usec_t calendar_next(const Calendar *calendar, usec_t after_usec) {
        return next_of_all(calendar, after_usec, /* makes_up= */ false);
}

usec_t calendar_next_or_made_up(const Calendar *calendar, usec_t after_usec) {
        return next_of_all(calendar, after_usec, /* makes_up= */ true);
}

/* The first local time from this one on that matches. At least YEAR_2200: there is none. */
static int64_t next_local(const Calendar *calendar, int64_t local) {
        for (int64_t next; local < YEAR_2200 && (next = advance(calendar, local)) != local;)
                local = next;
        return local;
}

usec_t calendar_shortest_gap(const Calendar *calendar) {
        int64_t own = -1, further = calendar->further ? -1 : YEAR_2200, last = -1;
        usec_t shortest = USEC_INFINITY;

        for (unsigned i = 0; i < GAP_SAMPLE_MATCHES; i++) {
                if (own <= last)
                        own = next_local(calendar, last + 1);
                if (further <= last)
                        further = next_local(calendar->further, last + 1);
                if (MIN(own, further) >= YEAR_2200)
                        break;
                if (last >= 0)
                        shortest = MIN(shortest, (usec_t) (MIN(own, further) - last));
                last = MIN(own, further);
        }
        return shortest;
}

/* No calendar matches from 2200 on, and sums of such numbers cannot overflow. */
static int64_t bounded(usec_t usec) {
        return (int64_t) MIN(usec, (usec_t) YEAR_2200);
}

usec_t calendar_clocks_later(const Calendar *calendar, usec_t realtime_usec, usec_t span) {
        const int64_t from = bounded(realtime_usec);

        return (usec_t) end_of_gap(calendar, from + offset_at(calendar, from) + bounded(span));
}

/* While the clocks repeat a time, the latest one that they have shown is the end of that time. */
static int64_t latest_shown(const Calendar *calendar, int64_t now) {
        int64_t local = now + offset_at(calendar, now);

        if (instant_of(calendar, local) == now)
                return local;
        while (instant_of(calendar, local) < now)
                local = next_quarter(local);
        return local - 1;
}

usec_t calendar_clocks_earlier(const Calendar *calendar, usec_t realtime_usec, usec_t span) {
        int64_t local, instant;

        if (usec_sub(realtime_usec, span) < (usec_t) DAY || realtime_usec >= (usec_t) YEAR_2200)
                return usec_sub(realtime_usec, span); /* local times must not be negative or overflow */

        local = latest_shown(calendar, (int64_t) realtime_usec) - (int64_t) span;
        instant = instant_of(calendar, local);
        return (usec_t) (instant >= 0 ? instant : end_of_gap(calendar, local) - 1);
}

int64_t calendar_day(const Calendar *calendar, usec_t realtime_usec) {
        return zone_day(calendar->zone, bounded(realtime_usec) / SECOND);
}

usec_t calendar_day_start(const Calendar *calendar, int64_t day) {
        return (usec_t) MAX(zone_day_start(calendar->zone, day), 0) * USEC_PER_SEC;
}

char *calendar_format(const Calendar *calendar, usec_t realtime_usec) {
        g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc(
                        (int64_t) MIN(realtime_usec, (usec_t) YEAR_2200) / SECOND);
        g_autoptr(GDateTime) local = g_date_time_to_timezone(utc, calendar->zone);

        return g_date_time_format(local, "%a %F %T %Z");
}
