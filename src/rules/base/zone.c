/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "base/zone.h"

#include <string.h>

/* GLib would also accept any path, and "UTC+2", which POSIX puts two hours behind UTC. */
GTimeZone *zone_from_name(const char *name) {
        char after_area = name[strspn(name, G_CSET_A_2_Z G_CSET_a_2_z)];

        if (g_ascii_strcasecmp(name, "UTC") == 0)
                return g_time_zone_new_utc();
        if (!g_ascii_isupper(*name) || (after_area && after_area != '/') ||
                        name[strspn(name, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "/_+-")])
                return NULL;
        return g_time_zone_new_identifier(name);
}

const char *zone_to_name(GTimeZone *zone) {
        const char *name = g_time_zone_get_identifier(zone), *in_path = strstr(name, "zoneinfo/");
        g_autoptr(GTimeZone) named = NULL;

        name = in_path ? in_path + strlen("zoneinfo/") : name + (*name == ':');
        named = zone_from_name(name);
        return named ? name : NULL;
}

/* Debian 13 has moved all old names into one package, so one of them stands for all. */
const char *zone_unknown_remark(void) {
        g_autoptr(GTimeZone) present = zone_from_name("Asia/Kolkata"), old = zone_from_name("Asia/Calcutta");

        if (!present)
                return " (the package tzdata is missing)";
        return old ? "" : " (old names such as Asia/Calcutta need the package tzdata-legacy)";
}

const char *zone_ambiguity(const char *text) {
        g_auto(GStrv) words = g_strsplit_set(text ?: "", " \t=", -1); /* "=" as in CRON_TZ=EST */

        for (char **word = words; *word; word++) {
                if (g_ascii_strcasecmp(*word, "EST") == 0)
                        return "EST has two meanings; use America/New_York, which has summer time, or "
                               "Etc/GMT+5, which is 5 hours behind UTC all year";
                if (g_ascii_strcasecmp(*word, "MST") == 0)
                        return "MST has two meanings; use America/Denver, which has summer time, or "
                               "Etc/GMT+7, which is 7 hours behind UTC all year";
        }
        return NULL;
}

static int64_t offset_at(GTimeZone *zone, int64_t instant) {
        return g_time_zone_get_offset(zone, g_time_zone_find_interval(zone, G_TIME_TYPE_UNIVERSAL, instant));
}

int64_t zone_local_time(GTimeZone *zone, int64_t instant) {
        return instant + offset_at(zone, instant);
}

int64_t zone_instant(GTimeZone *zone, int64_t local_time) {
        const int64_t before = offset_at(zone, local_time - SECONDS_PER_DAY),
                      after = offset_at(zone, local_time + SECONDS_PER_DAY);

        if (offset_at(zone, local_time - before) != before && offset_at(zone, local_time - after) == after)
                return local_time - after;
        return local_time - before;
}

int64_t zone_day(GTimeZone *zone, int64_t instant) {
        const int64_t local_time = zone_local_time(zone, instant);

        return local_time / SECONDS_PER_DAY - (local_time % SECONDS_PER_DAY < 0);
}

int64_t zone_day_start(GTimeZone *zone, int64_t day) {
        return zone_instant(zone, day * SECONDS_PER_DAY);
}

struct tm zone_split_time(int64_t local_time) {
        const int64_t first = -719162 * SECONDS_PER_DAY, last = 2932897 * SECONDS_PER_DAY - 1;
        const int64_t since_first = CLAMP(local_time, first, last) - first;
        const int second = (int) (since_first % SECONDS_PER_DAY);
        GDate date = {};

        g_date_set_julian(&date, (uint32_t) (since_first / SECONDS_PER_DAY) + 1);
        return (struct tm){
                .tm_year = g_date_get_year(&date) - 1900,
                .tm_mon = (int) g_date_get_month(&date) - 1,
                .tm_mday = g_date_get_day(&date),
                .tm_wday = (int) g_date_get_weekday(&date) % 7,
                .tm_hour = second / 3600,
                .tm_min = second / 60 % 60,
                .tm_sec = second % 60,
        };
}
