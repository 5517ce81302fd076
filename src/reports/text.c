/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The words of a report. It has short lines and no table, so that it can be read on a phone. */

#include <assert.h>
#include <inttypes.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/span.h"
#include "base/text.h"
#include "base/zone.h"
#include "reports/digest.h"
#include "wording/texts.h"

#define LINE_UNITS 160

static char *time_text(usec_t instant, GTimeZone *zone, const char *format) {
        g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc((int64_t) (instant / USEC_PER_SEC));
        g_autoptr(GDateTime) local = utc ? g_date_time_to_timezone(utc, zone) : NULL;

        return local ? g_date_time_format(local, format) : g_strdup("?");
}

static bool is_midnight(usec_t instant, GTimeZone *zone) {
        const int64_t seconds = (int64_t) (instant / USEC_PER_SEC);

        return zone_day_start(zone, zone_day(zone, seconds)) == seconds;
}

/* "2026-12-21 to 2026-12-27". It has only time that the history has, and a part of a day has its hour. */
static char *period_text(const ReportRange *range, GTimeZone *zone) {
        const usec_t start = CLAMP(range->since, range->from, range->to);
        const usec_t end = CLAMP(range->until, start, range->to);
        g_autofree char *first = time_text(start, zone, is_midnight(start, zone) ? "%F" : "%F %H:%M");
        g_autofree char *last = is_midnight(end, zone) && end > start ? time_text(end - 1, zone, "%F")
                                                                      : time_text(end, zone, "%F %H:%M");

        return g_strconcat(first, " to ", last, NULL);
}

static char *counted(uint64_t n, const char *noun) {
        if (n == 0)
                return g_strconcat("no ", noun, NULL);
        return g_strdup_printf("%" PRIu64 " %s%s", n, noun, n == 1 ? "" : "s");
}

static char *down_text(uint64_t seconds, bool at_least) {
        g_autofree char *span = full_span_text(seconds * USEC_PER_SEC);

        return g_strconcat("down ", span, at_least ? " or more" : "", NULL);
}

/* An availability means little without the share of the time that it is about. */
static char *first_sentence(const Digest *digest, const char *period, GTimeZone *zone) {
        const Seconds *seconds = &digest->total.seconds;
        g_autofree char *checks = counted(digest->n_checks, "check");
        g_autofree char *outages = counted(digest->total.incidents, "outage");
        g_autofree char *availability = seconds_availability(seconds), *coverage = seconds_coverage(seconds);
        g_autofree char *zone_name = time_text(digest->range.to, zone, "%Z");
        g_autofree char *start = g_strdup_printf("From %s (%s)", period, zone_name);

        if (!availability)
                return g_strconcat(start, ", no check was observed.", NULL);
        if (seconds->of[TIME_BLIND] == 0)
                return g_strdup_printf("%s, %s had %s and an availability of %s%%.", start, checks, outages,
                                availability);
        return g_strdup_printf("%s, %s had %s and an availability of %s%%, with %s%% of the time observed.",
                        start, checks, outages, availability, coverage);
}

/* ---- lines ---- */

typedef char *(*line_text_t)(const void *row, const DigestStyle *style);

static char *attention_line(const void *sentence, const DigestStyle *style) {
        return g_strdup(sentence);
}

/* "shop: down 12 min 5 s from 2026-12-22 03:12, no DOWN was sent: status 502" */
static char *outage_line(const void *row, const DigestStyle *style) {
        const IncidentRow *outage = row;
        g_autofree char *down = down_text(outage->down, outage->at_least);
        g_autofree char *start = time_text(outage->start, style->zone, "%F %H:%M");
        GString *line = g_string_new(NULL);

        g_string_printf(line, "%s: %s from %s", outage->check, down, start);
        if (outage->end == 0)
                g_string_append(line, ", ongoing");
        if (!outage->notified || !*outage->notified)
                g_string_append(line, ", no DOWN was sent");
        if (text_is_set(outage->cause) && !style->hides_reasons)
                g_string_append_printf(line, ": %s", outage->cause);
        return g_string_free(line, /* free_segment= */ FALSE);
}

/* "shop: 99.880%, down 12 min 5 s, unstable 3 h, 97.000% observed" */
static char *figures_line(const void *row, const DigestStyle *style) {
        const ReportRow *figures = row;
        g_autofree char *down = down_text(figures->seconds.of[TIME_DOWN], figures->at_least);
        g_autofree char *unstable = full_span_text(figures->unstable * USEC_PER_SEC);
        GString *line = g_string_new(figures->name);

        if (figures->node || figures->removed)
                g_string_append(line, figures->node ? " (node)" : " (removed)");
        if (!text_is_set(figures->availability))
                return g_string_free(g_string_append(line, ": not observed"), /* free_segment= */ FALSE);
        g_string_append_printf(line, ": %s%%", figures->availability);
        if (figures->seconds.of[TIME_DOWN] > 0)
                g_string_append_printf(line, ", %s", down);
        if (figures->unstable > 0)
                g_string_append_printf(line, ", unstable %s", unstable);
        if (figures->seconds.of[TIME_BLIND] > 0)
                g_string_append_printf(line, ", %s%% observed", figures->coverage);
        return g_string_free(line, /* free_segment= */ FALSE);
}

/* n_all: the rows are the first of so many. */
static void add_list(GString *body, const char *heading, const GPtrArray *rows, uint64_t n_all,
                line_text_t line_text, const DigestStyle *style) {
        const unsigned n_shown = MIN(rows->len, style->n_lines);

        if (n_shown > 0)
                g_string_append_printf(body, "\n\n%s:", heading);
        for (unsigned i = 0; i < n_shown; i++) {
                g_autofree char *whole = line_text(rows->pdata[i], style);
                g_autofree char *clean = text_clean(whole, 2 * DETAIL_MAX_BYTES);
                g_autofree char *line = text_shorten(clean, LINE_UNITS);

                g_string_append_printf(body, "\n• %s", line);
        }
        if (n_all > n_shown)
                g_string_append_printf(body, "\nand %" PRIu64 " more", n_all - n_shown);
}

ReportText *digest_to_text(const Digest *digest, const DigestStyle *style) {
        ReportText *text = report_text_new();
        g_autofree char *sentence = NULL;
        GString *body;

        assert(style->zone);

        text->period = period_text(&digest->range, style->zone);
        sentence = first_sentence(digest, text->period, style->zone);
        body = g_string_new(sentence);
        if (!digest->range.complete)
                g_string_append(body, "\nThe node that made this report lacks a part of the history, which "
                                      "counts as not observed.");
        if (!style->hides_reasons)
                add_list(body, "Needs attention now", digest->attention, digest->n_attention, attention_line,
                                style);
        add_list(body, "Outages, the longest first", digest->outages, digest->n_outages, outage_line, style);
        add_list(body, "The worst figures", digest->worst, digest->n_imperfect, figures_line, style);
        text->body = g_string_free(body, /* free_segment= */ FALSE);
        return text;
}
