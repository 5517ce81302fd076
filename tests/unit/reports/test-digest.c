/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "base/zone.h"
#include "reports/digest.h"

#define MONDAY (UINT64_C(1778457600) * USEC_PER_SEC) /* 2026-05-11T00:00:00Z */
#define WEEK_SECONDS (UINT64_C(7) * SECONDS_PER_DAY)

static Digest *week(void) {
        Digest *digest = digest_new();

        digest->range.from = digest->range.since = MONDAY;
        digest->range.to = digest->range.until = MONDAY + WEEK_SECONDS * USEC_PER_SEC;
        return digest;
}

static void add_check(Digest *digest, const char *name, uint64_t down, uint64_t blind) {
        _cleanup_(report_row_freep) ReportRow *row = report_row_new();

        row->name = g_strdup(name);
        row->seconds.of[TIME_UP] = WEEK_SECONDS - down - blind;
        row->seconds.of[TIME_DOWN] = down;
        row->seconds.of[TIME_BLIND] = blind;
        row->incidents = down > 0;
        row->availability = seconds_availability(&row->seconds);
        row->coverage = seconds_coverage(&row->seconds);
        digest_add_row(digest, row);
        digest_add_incident(digest, &(IncidentRow){ .check = row->name,
                                                    .start = MONDAY + USEC_PER_HOUR,
                                                    .end = MONDAY + USEC_PER_DAY,
                                                    .down = down,
                                                    .cause = (char *) "status 502\n• forged" });
}

static char *body_of(const Digest *digest, bool hides_reasons) {
        g_autoptr(GTimeZone) zone = zone_from_name("UTC");
        _cleanup_(report_text_freep) ReportText *text =
                        digest_to_text(digest, &(DigestStyle){ zone, DIGEST_LINES_MAX, hides_reasons });

        return TAKE_PTR(text->body);
}

static void test_three_checks(void) {
        _cleanup_(digest_freep) Digest *digest = week();
        g_autofree char *quiet = NULL, *full = NULL, *discreet = NULL;

        add_check(digest, "blog", 0, 0);
        quiet = body_of(digest, /* hides_reasons= */ false);
        g_assert_cmpstr(quiet, ==,
                        "From 2026-05-11 to 2026-05-17 (UTC), 1 check had no outage and an availability of "
                        "100.000%.");

        add_check(digest, "mail", 0, 60);
        add_check(digest, "shop", 725, 60);
        digest_add_disabled(digest, &(Check){ .name = (char *) "old" });
        full = body_of(digest, /* hides_reasons= */ false);
        g_assert_cmpstr(full, ==,
                        "From 2026-05-11 to 2026-05-17 (UTC), 3 checks had 1 outage and an availability of "
                        "99.960%, with 99.993% of the time observed.\n\n"
                        "Needs attention now:\n• old is disabled\n\n"
                        "Outages, the longest first:\n"
                        "• shop: down 12 min 5 s from 2026-05-11 01:00, no DOWN was sent: status 502 • "
                        "forged\n\n"
                        "The worst figures:\n• shop: 99.880%, down 12 min 5 s, 99.990% observed");
        discreet = body_of(digest, /* hides_reasons= */ true);
        g_assert_null(strstr(discreet, "502"));
}

static void test_unobserved_time_is_not_up(void) {
        _cleanup_(digest_freep) Digest *digest = week();
        g_autofree char *body = NULL;

        digest->range.since += 90 * USEC_PER_MINUTE;
        add_check(digest, "blog", 0, WEEK_SECONDS);
        body = body_of(digest, /* hides_reasons= */ false);
        g_assert_cmpstr(body, ==,
                        "From 2026-05-11 01:30 to 2026-05-17 (UTC), no check was observed.\n\n"
                        "The worst figures:\n• blog: not observed");
}

static void test_many_checks_stay_short(void) {
        _cleanup_(digest_freep) Digest *digest = week();
        g_autofree char *body = NULL;

        for (unsigned i = 1; i <= 1000; i++) {
                g_autofree char *name = g_strdup_printf("site-%u", i);

                add_check(digest, name, i, 0);
        }
        body = body_of(digest, /* hides_reasons= */ false);
        g_assert_nonnull(strstr(body, "1000 checks had 1000 outages"));
        g_assert_nonnull(strstr(body, "first:\n• site-1000: "));
        g_assert_true(g_str_has_suffix(body, "• site-991: 99.836%, down 16 min 31 s\nand 990 more"));
        g_assert_cmpuint(strlen(body), <, 2000);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/reports/digest/three-checks", test_three_checks);
        g_test_add_func("/reports/digest/unobserved-time-is-not-up", test_unobserved_time_is_not_up);
        g_test_add_func("/reports/digest/many-checks-stay-short", test_many_checks_stay_short);
        return g_test_run();
}
