/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The words of a report. It has short lines and no table, so that it can be read on a phone. */

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/short-list.h"
#include "base/span.h"
#include "base/text.h"
#include "base/zone.h"
#include "reports/digest.h"
#include "wording/texts.h"

#define LINE_UNITS 160
#define LATER_CAUSES_MAX 3U

static constexpr size_t OMITTED_MAX_BYTES = 100; /* of add_omitted() */
static constexpr uint64_t NOTABLE_GAP_SECONDS = 60;

static char *time_text(usec_t instant, GTimeZone *zone, const char *format) {
        g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc((int64_t) (instant / USEC_PER_SEC));
        g_autoptr(GDateTime) local = utc ? g_date_time_to_timezone(utc, zone) : NULL;

        return local ? g_date_time_format(local, format) : g_strdup("?");
}

static bool is_midnight(usec_t instant, GTimeZone *zone) {
        const int64_t seconds = (int64_t) (instant / USEC_PER_SEC);

        return zone_day_start(zone, zone_day(zone, seconds)) == seconds;
}

/* A report has only time that the history has. */
static usec_t period_start(const ReportRange *range) {
        return CLAMP(range->since, range->from, range->to);
}

static usec_t period_end(const ReportRange *range) {
        return CLAMP(range->until, period_start(range), range->to);
}

/* "2026-12-21 to 2026-12-27". A part of a day has its hour. */
static char *period_text(const ReportRange *range, GTimeZone *zone) {
        const usec_t start = period_start(range), end = period_end(range);
        g_autofree char *first = time_text(start, zone, is_midnight(start, zone) ? "%F" : "%F %H:%M");
        g_autofree char *last = is_midnight(end, zone) && end > start ? time_text(end - 1, zone, "%F")
                                                                      : time_text(end, zone, "%F %H:%M");

        return g_strconcat(first, " to ", last, NULL);
}

/* "CET", or "CEST to CET" if the clocks differ between the ends of the period. */
static char *period_zone_text(const ReportRange *range, GTimeZone *zone) {
        const usec_t start = period_start(range), end = period_end(range);
        const bool ends_with_day = is_midnight(end, zone) && end > start;
        g_autofree char *first = time_text(start, zone, "%Z");
        g_autofree char *last = time_text(ends_with_day ? end - 1 : end, zone, "%Z");

        return g_str_equal(first, last) ? TAKE_PTR(first) : g_strconcat(first, " to ", last, NULL);
}

/* "2026-10-22 03:12", with its own zone unless the first line of the report names just that one. */
static char *moment_text(usec_t instant, const ReportRange *range, GTimeZone *zone) {
        g_autofree char *named = period_zone_text(range, zone), *own = time_text(instant, zone, "%Z");

        return time_text(instant, zone, g_str_equal(named, own) ? "%F %H:%M" : "%F %H:%M %Z");
}

static char *counted(uint64_t n, const char *noun) {
        if (n == 0)
                return g_strconcat("no ", noun, NULL);
        return g_strdup_printf("%" PRIu64 " %s%s", n, noun, n == 1 ? "" : "s");
}

/* ---- totals ---- */

/* "12 checks had 1 incident and an availability of 99.950%". A figure means little without the share of the
 * time that it is about. */
static char *total_text(const DigestTotal *total, DigestClass counts_as) {
        static const char *const nouns[_DIGEST_CLASS_MAX] = {
                [DIGEST_PROBED] = "check",
                [DIGEST_SERVER] = "server",
                [DIGEST_JOB] = "job",
                [DIGEST_REMOVED_BEAT] = "removed beat check",
        };
        g_autofree char *checks = counted(total->n_checks, nouns[counts_as]);
        g_autofree char *incidents = counted(total->n_incidents, "incident");
        g_autofree char *availability = seconds_availability(&total->seconds);
        g_autofree char *coverage = seconds_coverage(&total->seconds);
        GString *text;

        if (!availability)
                return g_strconcat(checks, total->n_checks == 1 ? " was" : " were", " not observed", NULL);
        text = g_string_new(NULL);
        if (counts_as != DIGEST_PROBED && total->n_failed > 0 && total->n_failed < total->n_checks)
                g_string_printf(text, "%" PRIu64 " of ", total->n_failed);
        g_string_append_printf(text, "%s had %s", checks, incidents);
        if (counts_as == DIGEST_PROBED)
                g_string_append_printf(text, " and an availability of %s%%", availability);
        if (total->seconds.of[TIME_BLIND] > 0)
                g_string_append_printf(text, ", with %s%% of the time observed", coverage);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* "quctl report" counts them, so its total differs. */
static bool availability_omits_beats(const Digest *digest) {
        const Seconds *probed = &digest->totals[DIGEST_PROBED].seconds;
        uint64_t n_beats = 0;

        for (DigestClass counts_as = DIGEST_SERVER; counts_as < DIGEST_NODE; counts_as++)
                n_beats += digest->totals[counts_as].n_checks;
        return n_beats > 0 && probed->of[TIME_UP] + probed->of[TIME_DOWN] > 0;
}

static void add_totals(GString *body, const Digest *digest) {
        g_autofree char *in_all = counted(digest->n_incidents, "incident");
        const char *separator = "";
        uint64_t sum = 0;

        if (digest_is_empty(digest))
                g_string_append(body, "no check was observed.");
        for (DigestClass counts_as = 0; counts_as < DIGEST_NODE; counts_as++) {
                g_autofree char *total = total_text(&digest->totals[counts_as], counts_as);

                if (digest->totals[counts_as].n_checks == 0)
                        continue;
                g_string_append_printf(body, "%s%s.", separator, total);
                separator = "\n";
                sum += digest->totals[counts_as].n_incidents;
        }
        if (sum > digest->n_incidents) /* the lines would seem to contradict the subject */
                g_string_append_printf(body, "\nSome failed together, which makes %s in all.", in_all);
        if (availability_omits_beats(digest))
                g_string_append(body, "\nThe availability leaves out servers and jobs.");
}

/* For the subject: "3 incidents, 99.950% available" */
static char *result_text(const Digest *digest) {
        g_autofree char *availability = seconds_availability(&digest->totals[DIGEST_PROBED].seconds);
        g_autofree char *incidents = counted(digest->n_incidents, "incident"), *coverage = NULL;
        Seconds all = {};
        GString *text;

        for (DigestClass counts_as = 0; counts_as < DIGEST_NODE; counts_as++)
                seconds_add(&all, &digest->totals[counts_as].seconds);
        if (all.of[TIME_UP] + all.of[TIME_DOWN] == 0)
                return g_strdup("not observed");

        text = g_string_new(incidents);
        if (availability) {
                g_string_append_printf(text, ", %s%% available", availability);
                all = digest->totals[DIGEST_PROBED].seconds; /* both shares are of the same checks */
        }
        coverage = seconds_coverage(&all);
        if (seconds_lack_a_percent(&all))
                g_string_append_printf(text, ", %s%% observed", coverage);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* ---- entries ---- */

/* The text may quote a stranger, who must not begin a line. */
static void add_short(GString *body, const char *text) {
        g_autofree char *clean = text_clean(text, 2 * DETAIL_MAX_BYTES);
        g_autofree char *line = text_shorten(clean, LINE_UNITS);

        g_string_append(body, line);
}

static void add_names(GString *body, const GPtrArray *checks, unsigned max) {
        const unsigned n = MIN(checks->len, max);

        for (unsigned i = 0; i < n; i++) {
                const ReportRow *row = ((const DigestCheck *) checks->pdata[i])->row;

                g_string_append(body, i > 0 ? ", " : "");
                add_short(body, row->name);
                if (row->removed)
                        g_string_append(body, " (removed)");
        }
        short_list_end(body, checks->len - n);
}

/* "down 12 min 5 s in 3 outages, unstable 3 h, 99.880% available, 97.000% observed", all within the
 * period */
static void add_figures(GString *body, const DigestCheck *check) {
        const ReportRow *row = check->row;
        g_autofree char *down = full_span_text(row->seconds.of[TIME_DOWN] * USEC_PER_SEC);
        g_autofree char *unstable = full_span_text(row->unstable * USEC_PER_SEC);

        if (!text_is_set(row->availability)) {
                g_string_append(body, "not observed");
                return;
        }
        if (row->seconds.of[TIME_DOWN] > 0)
                g_string_append_printf(body, "down %s%s", down, row->at_least ? " or more" : "");
        else
                g_string_append(body, "not seen down");
        if (check->n_outages > 1)
                g_string_append_printf(body, " in %" PRIu64 " outages", check->n_outages);
        if (row->unstable > 0)
                g_string_append_printf(body, ", unstable %s", unstable);
        if (check->counts_as == DIGEST_PROBED && row->seconds.of[TIME_DOWN] > 0)
                g_string_append_printf(body, ", %s%% available", row->availability);
        if (seconds_lack_a_percent(&row->seconds))
                g_string_append_printf(body, ", %s%% observed", row->coverage);
}

/* The history does not say whether a removed check had suppressed the alert. */
static bool may_show_reason(const DigestCheck *check, const DigestStyle *style) {
        return !style->hides_reasons && (!check->row->removed || check->was_notified);
}

/* One DOWN can stand for the others, as that of a dependency does. */
static bool was_told(const DigestEntry *entry) {
        FOREACH (const DigestCheck, check, entry->checks)
                if (check->longest->notified && *check->longest->notified)
                        return true;
        return false;
}

/* The last ones, which show what the incident has become. */
static void add_later_causes(GString *body, char **causes) {
        const unsigned n = causes ? g_strv_length(causes) : 0, first = n - MIN(n, LATER_CAUSES_MAX);
        g_autofree char *omitted = counted(first, "other cause");

        if (first > 0)
                g_string_append_printf(body, "\n  then %s", omitted);
        for (unsigned i = first; i < n; i++)
                add_short(g_string_append(body, "\n  then: "), causes[i]);
}

/* "from 2026-12-22 03:12, no DOWN was sent: status 502" */
static void add_longest(GString *body, const DigestEntry *entry, const ReportRange *range,
                const DigestStyle *style) {
        const DigestCheck *check = entry->worst;
        const IncidentRow *incident = check->longest;
        const bool sentence_has_reason = entry->sentence && incident->end == 0;
        g_autofree char *start = moment_text(incident->start, range, style->zone);

        g_string_append_printf(
                        body, "\n  %s %s", check->row->incidents > 1 ? "the longest from" : "from", start);
        if (!was_told(entry))
                g_string_append(body, ", no DOWN was sent");
        if (!text_is_set(incident->cause) || !may_show_reason(check, style) || sentence_has_reason)
                return;
        add_short(g_string_append(body, ": "), incident->cause);
        add_later_causes(body, incident->later_causes);
}

static void add_entry(GString *body, const DigestEntry *entry, const ReportRange *range,
                const DigestStyle *style) {
        const bool is_shared = entry->checks->len > 1;

        g_string_append(body, "\n• ");
        if (entry->sentence)
                add_short(body, entry->sentence);
        else
                add_names(body, entry->checks, style->n_names);
        if (!entry->worst)
                return;

        if (entry->worst->is_down && !entry->sentence)
                g_string_append(body, " (down now)");
        if (is_shared)
                g_string_append(body, "\n  the worst: ");
        else
                g_string_append(body, entry->sentence ? "\n  in the period: " : ": ");
        add_figures(body, entry->worst);
        if (entry->worst->longest)
                add_longest(body, entry, range, style);
}

static void add_list(GString *body, const Digest *digest, DigestList list, const DigestStyle *style) {
        static const char *const headings[_DIGEST_LIST_MAX] = {
                [DIGEST_LIST_ATTENTION] = "Needs attention now",
                [DIGEST_LIST_PROBED] = "Checks, by their time down",
                [DIGEST_LIST_BEATS] = "Servers and jobs",
                [DIGEST_LIST_NODES] = "Monitoring nodes",
        };
        const GPtrArray *entries = digest->lists[list];
        const unsigned n_shown = MIN(entries->len, style->n_entries);
        uint64_t n_omitted = list == DIGEST_LIST_ATTENTION ? digest->n_unlisted : 0;

        if (entries->len == 0)
                return;
        g_string_append_printf(body, "\n\n%s:", headings[list]);
        for (unsigned i = 0; i < n_shown; i++)
                add_entry(body, entries->pdata[i], &digest->range, style);
        for (unsigned i = n_shown; i < entries->len; i++)
                n_omitted += MAX(((const DigestEntry *) entries->pdata[i])->checks->len, 1);
        if (n_shown == 0)
                g_string_append_printf(body, " %" PRIu64 " not shown", n_omitted);
        else if (n_omitted > 0)
                g_string_append_printf(body, "\nand %" PRIu64 " more", n_omitted);
}

/* A service would cut off the last list and the link. */
static void add_lists_that_fit(GString *body, const Digest *digest, DigestStyle style) {
        const size_t start = body->len;

        for (;; style.n_entries--) {
                for (DigestList list = 0; list < _DIGEST_LIST_MAX; list++)
                        add_list(body, digest, list, &style);
                if (body->len <= style.max_bytes || style.n_entries == 0)
                        return;
                g_string_truncate(body, start);
        }
}

/* Returns the body so far. */
static GString *begin_text(const Digest *digest, GTimeZone *zone, ReportText *text) {
        g_autofree char *zone_name = period_zone_text(&digest->range, zone);
        GString *body = g_string_new(NULL);

        text->period = period_text(&digest->range, zone);
        text->result = result_text(digest);
        g_string_printf(body, "From %s (%s), ", text->period, zone_name);
        add_totals(body, digest);
        return body;
}

ReportText *digest_to_text(const Digest *digest, const DigestStyle *style) {
        ReportText *text = report_text_new();
        GString *body;

        assert(style->zone);

        body = begin_text(digest, style->zone, text);
        if (!digest->range.complete)
                g_string_append(body, "\nThe node that made this report lacks a part of the history, which "
                                      "counts as not observed.");
        add_lists_that_fit(body, digest, *style);
        text->body = g_string_free(body, /* free_segment= */ FALSE);
        return text;
}

/* ---- for a customer ---- */

/* Even 99 % observed leaves seven hours of a month, so a customer learns of much shorter gaps. */
static bool has_notable_gap(const ReportRow *row) {
        return row->seconds.of[TIME_BLIND] >= NOTABLE_GAP_SECONDS || seconds_lack_a_percent(&row->seconds);
}

static uint64_t notable_gap(const ReportRow *row) {
        return has_notable_gap(row) ? row->seconds.of[TIME_BLIND] : 0;
}

/* The worst first, so that a list which does not fit loses the best. */
static int compare_rows(const void *p, const void *q) {
        const ReportRow *a = (*(DigestCheck *const *) p)->row, *b = (*(DigestCheck *const *) q)->row;

        if (a->seconds.of[TIME_DOWN] != b->seconds.of[TIME_DOWN])
                return a->seconds.of[TIME_DOWN] > b->seconds.of[TIME_DOWN] ? -1 : 1;
        if (notable_gap(a) != notable_gap(b))
                return notable_gap(a) > notable_gap(b) ? -1 : 1;
        return g_strcmp0(a->name, b->name) ?: g_strcmp0(a->id, b->id);
}

/* Of DigestCheck. */
static GPtrArray *rows_for_customer(const Digest *digest) {
        g_autoptr(GList) checks = g_hash_table_get_values(digest->checks);
        GPtrArray *rows = g_ptr_array_new();

        for (const GList *link = checks; link; link = link->next) {
                DigestCheck *check = link->data;

                if (check->is_selected && check->counts_as != DIGEST_NODE)
                        g_ptr_array_add(rows, check);
        }
        g_ptr_array_sort(rows, compare_rows);
        return rows;
}

/* ", down 21 min 36 s", or nothing for no seconds */
static void add_span(GString *body, const char *state, uint64_t seconds) {
        g_autofree char *span = plain_span_text(seconds * USEC_PER_SEC);

        if (seconds > 0)
                g_string_append_printf(body, ", %s %s", state, span);
}

static void add_mean(GString *body, usec_t mean) {
        if (mean >= USEC_PER_MSEC)
                g_string_append_printf(body, ", %" PRIu64 " ms on average", mean / USEC_PER_MSEC);
        else if (mean > 0)
                g_string_append(body, ", under 1 ms on average");
}

/* A removed check with the customer's tag may have suppressed that alert. And one that has notified the
 * customer may have moved to another customer since. */
static bool customer_may_read_name(const DigestCheck *check) {
        return !check->row->removed || (check->was_listed && check->was_notified);
}

/* "• shop: 99.950% available, 1 incident, down 21 min 36 s, 182 ms on average" */
static void add_customer_line(GString *body, const DigestCheck *check) {
        const ReportRow *row = check->row;
        g_autofree char *incidents = counted(row->incidents, "incident");

        g_string_append(body, "\n• ");
        if (customer_may_read_name(check)) {
                add_short(body, row->name);
                g_string_append(body, row->removed ? " (removed): " : ": ");
        } else
                g_string_append(body, "a removed check: ");
        if (!text_is_set(row->availability)) {
                g_string_append(body, "not observed");
                add_span(body, "in maintenance", row->seconds.of[TIME_MAINTENANCE]);
                add_span(body, "paused", row->seconds.of[TIME_DISABLED]);
                return;
        }
        g_string_append_printf(body, "%s%% available, %s", row->availability, incidents);
        add_span(body, row->at_least ? "down at least" : "down", row->seconds.of[TIME_DOWN]);
        add_span(body, "unstable", row->unstable);
        add_span(body, "in maintenance", row->seconds.of[TIME_MAINTENANCE]);
        add_span(body, "paused", row->seconds.of[TIME_DISABLED]);
        add_span(body, "not observed", notable_gap(row));
        add_mean(body, row->mean_response);
}

static void add_omitted(GString *body, const GPtrArray *rows, unsigned n_shown) {
        g_autofree char *omitted = counted(rows->len - n_shown, "more check");
        unsigned n_failed = 0;

        for (unsigned i = n_shown; i < rows->len; i++)
                n_failed += ((const DigestCheck *) rows->pdata[i])->row->incidents > 0;
        g_string_append_printf(
                        body, "\nThis message has no room for %s, %u with an incident.", omitted, n_failed);
        g_string_append(body, " The totals include all.");
}

ReportText *digest_to_customer_text(const Digest *digest, GTimeZone *zone, size_t max_bytes) {
        static const char legend[] = "\n\nThe availability counts only observed time outside maintenance.";
        g_autoptr(GPtrArray) rows = rows_for_customer(digest);
        ReportText *text = report_text_new();
        GString *body = begin_text(digest, zone, text);

        if (rows->len > 0)
                g_string_append_c(body, '\n');
        for (unsigned i = 0; i < rows->len; i++) {
                const size_t before = body->len;
                const size_t reserved = strlen(legend) + (i + 1 < rows->len ? OMITTED_MAX_BYTES : 0);

                add_customer_line(body, rows->pdata[i]);
                if (body->len + reserved > max_bytes) {
                        add_omitted(g_string_truncate(body, before), rows, i);
                        break;
                }
        }
        if (rows->len > 0 && body->len + strlen(legend) <= max_bytes)
                g_string_append(body, legend);
        text->body = g_string_free(body, /* free_segment= */ FALSE);
        return text;
}
