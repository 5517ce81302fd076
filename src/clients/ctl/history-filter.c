/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/history-filter.h"

#include <errno.h>
#include <stdio.h>

#include "base/timestamp.h"
#include "config/spelling.h"
#include "ctl/call.h"
#include "ctl/id-prefix.h"
#include "ctl/output.h"
#include "ctl/selection.h"
#include "display/history-text.h"

#define DAYS_MAX 10000
#define LATE_USEC (3 * USEC_PER_MINUTE) /* the master extends the history every minute */

usec_t history_filter_time(int64_t instant) {
        return (usec_t) MAX(instant, 1) * USEC_PER_SEC;
}

void warn_of_typed_time(const char *option, const char *text, GTimeZone *zone, usec_t time) {
        const char *doubt = text ? timestamp_doubt(text, zone, (int64_t) (time / USEC_PER_SEC)) : NULL;
        g_autofree char *understood = doubt ? text_time(time) : NULL;

        if (doubt)
                warn("--%s means %s. \"%s\" %s.", option, understood, text, doubt);
}

static ExitStatus read_time(
                const Arguments *arguments, const char *option, GTimeZone *zone, int64_t now, usec_t *ret) {
        const char *text = arguments_text(arguments, option);
        int64_t instant;
        int r;

        if (!text)
                return STATUS_DONE;
        r = timestamp_parse(text, zone, now, &instant);
        if (r == -ERANGE)
                return fail(STATUS_USAGE, "--%s must be between the years 1970 and 9999.", option);
        if (r < 0 && zone_ambiguity(text))
                return fail(STATUS_USAGE, "--%s: %s.", option, zone_ambiguity(text));
        if (r < 0)
                return fail(STATUS_USAGE,
                                "--%s needs a time such as yesterday, -2h, \"3 days ago\", 2026-11-03 or "
                                "\"2026-11-03 04:00\".",
                                option);
        *ret = history_filter_time(instant);
        return STATUS_DONE;
}

ExitStatus history_time_read(const Context *context, const Arguments *arguments, const char *option,
                GTimeZone *zone, usec_t *ret) {
        return read_time(arguments, option, zone, (int64_t) (daemon_time(context) / USEC_PER_SEC), ret);
}

static ExitStatus read_month(const char *text, GTimeZone *zone, int64_t now, HistoryFilter *filter) {
        g_auto(GStrv) parts = g_strsplit(text, "-", -1);
        g_autoptr(GDateTime) first = NULL;
        uint64_t year, month;
        int64_t day;

        if (g_str_equal(text, "last")) {
                const struct tm today = zone_split_time(zone_local_time(zone, now));

                /* tm_mon counts from 0 */
                year = (uint64_t) today.tm_year + 1900 - (today.tm_mon == 0);
                month = today.tm_mon == 0 ? 12 : (uint64_t) today.tm_mon;
        } else if (g_strv_length(parts) != 2 ||
                        !g_ascii_string_to_unsigned(parts[0], 10, 1970, 9998, &year, NULL) ||
                        !g_ascii_string_to_unsigned(parts[1], 10, 1, 12, &month, NULL))
                return fail(STATUS_USAGE, "--month needs a year and a month, such as 2026-11, or \"last\".");
        first = g_date_time_new_utc((int) year, (int) month, 1, 0, 0, 0);
        day = g_date_time_to_unix(first) / SECONDS_PER_DAY;
        filter->from = history_filter_time(zone_day_start(zone, day));
        filter->to = history_filter_time(zone_day_start(
                        zone, day + g_date_get_days_in_month((GDateMonth) month, (GDateYear) year)));
        return STATUS_DONE;
}

static ExitStatus read_days(const Arguments *arguments, GTimeZone *zone, int64_t now, unsigned standard,
                HistoryFilter *filter) {
        const bool has_month = arguments_given(arguments, "month"),
                   has_days = arguments_given(arguments, "days");
        const uint64_t days = has_days ? arguments_number(arguments, "days") : standard;
        const int64_t last = filter->to > 0 ? (int64_t) (filter->to / USEC_PER_SEC) - 1 : now;

        if (has_month + has_days + (filter->from > 0) > 1 || (has_month && filter->to > 0))
                return fail(STATUS_USAGE, "Use only one of --month, --days, and --since with --until.");
        if (has_days && (days < 1 || days > DAYS_MAX))
                return fail(STATUS_USAGE, "--days must be between 1 and %d.", DAYS_MAX);

        if (has_month)
                return read_month(arguments_text(arguments, "month"), zone, now, filter);
        if (filter->from == 0 && days > 0)
                filter->from = history_filter_time(
                                zone_day_start(zone, zone_day(zone, last) - (int64_t) days + 1));
        return STATUS_DONE;
}

static ExitStatus read_range(const Arguments *arguments, GTimeZone *zone, usec_t time,
                unsigned standard_days, HistoryFilter *filter) {
        const int64_t now = (int64_t) (time / USEC_PER_SEC);
        ExitStatus status;

        status = read_time(arguments, "since", zone, now, &filter->from);
        if (status == STATUS_DONE)
                status = read_time(arguments, "until", zone, now, &filter->to);
        if (status == STATUS_DONE)
                status = read_days(arguments, zone, now, standard_days, filter);
        if (status == STATUS_DONE && filter->to > 0 && filter->from > filter->to)
                return fail(STATUS_USAGE, "--since must not be later than --until.");
        return status;
}

ExitStatus history_zone_read(const Arguments *arguments, GTimeZone **ret) {
        const char *name = arguments_text(arguments, "time-zone");
        g_autofree char *usual = spelling_of_zone(name ?: "");
        GTimeZone *zone;

        if (zone_ambiguity(name))
                return fail(STATUS_USAGE, "--time-zone: %s.", zone_ambiguity(name));
        zone = name ? zone_from_name(usual) : g_time_zone_new_local();
        if (!zone)
                return fail(STATUS_USAGE,
                                "--time-zone needs a name such as Europe/Berlin or UTC%s. "
                                "\"timedatectl list-timezones\" lists them.",
                                zone_unknown_remark());
        *ret = zone;
        return STATUS_DONE;
}

ExitStatus history_filter_read(Context *context, const Arguments *arguments, GTimeZone *zone,
                unsigned standard_days, HistoryFilter **ret) {
        _cleanup_(history_filter_freep) HistoryFilter *filter = history_filter_new();
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        const size_t n = arguments_n_words(arguments);
        char *const *tags = arguments_list(arguments, "tags");
        ExitStatus status;

        /* Wrong options are told without a daemon, but only the daemon knows the cluster's time. */
        status = read_range(arguments, zone, daemon_time(context), standard_days, &(HistoryFilter){});
        if (status != STATUS_DONE)
                return status;
        if (arguments_given(arguments, "tags") && !(tags && *tags))
                return fail(STATUS_USAGE, "--tags must not be empty.");

        status = daemon_node(context, &node);
        if (status == STATUS_DONE)
                status = read_range(arguments, zone, client_time(context->client), standard_days, filter);
        if (status == STATUS_DONE) {
                warn_of_typed_time("since", arguments_text(arguments, "since"), zone, filter->from);
                warn_of_typed_time("until", arguments_text(arguments, "until"), zone, filter->to);
        }

        filter->tags = g_strdupv((char **) tags);
        filter->checks = g_new0(char *, n + 1);
        for (size_t i = 0; i < n && status == STATUS_DONE; i++)
                status = id_complete(
                                context, "ListChecks", arguments_word(arguments, i), &filter->checks[i]);
        if (status == STATUS_DONE)
                *ret = TAKE_PTR(filter);
        return status;
}

void history_warn(const Context *context, const HistoryFilter *filter, const ReportRange *range,
                GTimeZone *zone) {
        const usec_t now = client_time(context->client);
        g_autofree char *since = text_in_zone(range->since, zone, "%F %T %Z"),
                        *until = text_in_zone(range->until, zone, "%F %T %Z");

        if (range->until == 0)
                warn("Nothing is recorded yet. Run \"quctl doctor\" to see why.");
        else if (usec_add(range->until, LATE_USEC) < MIN(now, filter->to ?: now))
                warn("Nothing is recorded since %s. Run \"quctl doctor\" to see why.", until);
        else if (filter->to > 0 && filter->to <= range->since)
                warn("The history begins at %s, after the time that you asked for.", since);
        else if (range->from > now)
                warn("The time that you asked for lies in the future.");
        if (!range->complete)
                warn(HISTORY_INCOMPLETE_TEXT);
}

/* The test reads all checks, so it is left out if the result proves that the only tag exists. */
void history_warn_of_tags(Context *context, const HistoryFilter *filter, bool has_found) {
        if (filter->tags && (!has_found || filter->tags[1] || filter->checks[0]))
                (void) selection_warn_of_tags(context, filter->tags);
}

void history_add_legend(const Context *context, const char *summary, const ReportRange *range,
                GTimeZone *zone, GPtrArray *lines) {
        const usec_t end = range->until > range->from ? MIN(range->to, range->until) : range->to;
        const bool begins_later = range->since > range->from && range->since <= end;
        g_autofree char *from = text_in_zone(begins_later ? range->since : range->from, zone, "%F %T %Z"),
                        *to = text_in_zone(end, zone, "%F %T %Z");

        if (wants_text(context) && !context->no_legend && range->until > 0)
                line_printf(lines_add(lines), COLOR_NONE, "%s from %s%s to %s.", summary, from,
                                begins_later ? ", when the history begins," : "", to);
}
