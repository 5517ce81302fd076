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

/* A check with one incident at most. */
typedef struct Sample {
        const char *name;
        uint64_t down, blind;
        int64_t start; /* seconds after Monday began */
        uint64_t outages;
        usec_t mean;
        const char *cause;
        DigestClass counts_as;
        bool is_open, was_told, is_removed, is_left_out;
} Sample;

static void add_check(Digest *digest, Sample sample) {
        _cleanup_(report_row_freep) ReportRow *row = report_row_new();
        char *notified[] = { (char *) "ops", NULL };
        const int64_t end = sample.start + (int64_t) sample.down;

        row->name = g_strdup(sample.name);
        row->id = g_strdup(sample.name);
        row->seconds.of[TIME_UP] = WEEK_SECONDS - sample.down - sample.blind;
        row->seconds.of[TIME_DOWN] = sample.down;
        row->seconds.of[TIME_BLIND] = sample.blind;
        row->incidents = sample.down > 0;
        row->mean_response = sample.mean;
        row->removed = sample.is_removed;
        row->availability = seconds_availability(&row->seconds);
        row->coverage = seconds_coverage(&row->seconds);
        digest_add_row(digest, row, sample.counts_as, !sample.is_left_out);
        digest_add_incident(digest,
                        &(IncidentRow){ .check_id = row->id,
                                        .start = MONDAY + (usec_t) sample.start * USEC_PER_SEC,
                                        .end = sample.is_open ? 0 : MONDAY + (usec_t) end * USEC_PER_SEC,
                                        .first_outage = { sample.start, end },
                                        .down = sample.down,
                                        .outages = sample.outages ?: 1,
                                        .notified = sample.was_told ? notified : NULL,
                                        .cause = (char *) (sample.cause ?: "502\n• forged") },
                        "ops");
}

/* The result, and then the body. */
static char *text_of(const Digest *digest, size_t max_bytes, bool hides_reasons) {
        g_autoptr(GTimeZone) zone = zone_from_name("UTC");
        _cleanup_(report_text_freep) ReportText *text = digest_to_text(
                        digest, &(DigestStyle){ zone, DIGEST_ENTRIES_MAX, 3, max_bytes, hides_reasons });

        g_assert_cmpuint(strlen(text->body), <=, max_bytes);
        return g_strjoin("\n", text->result, text->body, NULL);
}

static void assert_report(Digest *digest, const char *expected) {
        g_autofree char *full = NULL, *discreet = NULL;

        digest_finish(digest);
        full = text_of(digest, REPORT_TEXT_MAX_BYTES, /* hides_reasons= */ false);
        g_assert_cmpstr(full, ==, expected);
        discreet = text_of(digest, REPORT_TEXT_MAX_BYTES, /* hides_reasons= */ true);
        g_assert_null(strstr(discreet, "502"));
}

static void test_beats_are_counted_apart(void) {
        _cleanup_(digest_freep) Digest *digest = week();

        add_check(digest, (Sample){ "blog", .blind = 60 });
        add_check(digest, (Sample){ "web1", .counts_as = DIGEST_SERVER });
        add_check(digest, (Sample){ "backup", .down = 7200, .counts_as = DIGEST_JOB });
        assert_report(digest, "1 incident, 100.000% available\n"
                              "From 2026-05-11 to 2026-05-17 (UTC), 1 check had no incident and an "
                              "availability of "
                              "100.000%, with 99.990% of the time observed.\n"
                              "1 server had no incident.\n1 job had 1 incident.\n"
                              "The availability leaves out servers and jobs.\n\n"
                              "Servers and jobs:\n• backup: down 2 h\n"
                              "  from 2026-05-11 00:00, no DOWN was sent: 502 • forged");
}

static void test_shared_incident_is_explained(void) {
        _cleanup_(digest_freep) Digest *digest = week();
        g_autofree char *text = NULL;

        add_check(digest, (Sample){ "blog", .down = 300 });
        add_check(digest, (Sample){ "web1", .down = 300, .counts_as = DIGEST_SERVER });
        digest_finish(digest);
        text = text_of(digest, REPORT_TEXT_MAX_BYTES, /* hides_reasons= */ false);
        g_assert_true(g_str_has_prefix(text, "1 incident,"));
        g_assert_nonnull(strstr(text,
                        "1 server had 1 incident.\nSome failed together, which makes 1 incident in all.\n"));
}

static void test_subject_has_both_shares_of_the_same_checks(void) {
        _cleanup_(digest_freep) Digest *digest = week();
        g_autofree char *text = NULL;

        add_check(digest, (Sample){ "blog", .blind = WEEK_SECONDS / 4 });
        add_check(digest, (Sample){ "web1", .blind = WEEK_SECONDS / 2, .counts_as = DIGEST_SERVER });
        digest_finish(digest);
        text = text_of(digest, REPORT_TEXT_MAX_BYTES, /* hides_reasons= */ false);
        g_assert_nonnull(strstr(text, "100.000% available, 75.000% observed\n"));
}

static void test_each_server_has_its_cause(void) {
        _cleanup_(digest_freep) Digest *digest = week();

        add_check(digest, (Sample){ "db1", .down = 600, .cause = "/ is full", .counts_as = DIGEST_SERVER });
        add_check(digest, (Sample){ "web1", .down = 300, .cause = "nginx", .counts_as = DIGEST_SERVER });
        add_check(digest, (Sample){ "web2", .down = 300, .cause = "nginx", .counts_as = DIGEST_SERVER });
        add_check(digest, (Sample){ "web3", .counts_as = DIGEST_SERVER });
        assert_report(digest, "1 incident\n"
                              "From 2026-05-11 to 2026-05-17 (UTC), 3 of 4 servers had 1 incident.\n\n"
                              "Servers and jobs:\n• db1: down 10 min\n"
                              "  from 2026-05-11 00:00, no DOWN was sent: / is full\n"
                              "• web1, web2\n  the worst: down 5 min\n"
                              "  from 2026-05-11 00:00, no DOWN was sent: nginx");
}

static void test_each_check_is_named_once(void) {
        _cleanup_(digest_freep) Digest *digest = week();

        for (int i = 0; i < 12; i++) {
                g_autofree char *name = g_strdup_printf("rack-%c", 'a' + i);

                add_check(digest, (Sample){ name, .down = 300, .start = 3600 + 10 * i, .was_told = i == 5 });
        }
        add_check(digest, (Sample){ "shop", .down = 45, .start = 3721, .outages = 9, .was_told = true });
        add_check(digest, (Sample){ "old", .down = 600, .start = 7200, .was_told = true });
        add_check(digest, (Sample){ "db", .down = 30, .start = 9000, .is_open = true, .was_told = true });
        digest_add_disabled(digest, &(Check){ .id = (char *) "old", .name = (char *) "old" });
        assert_report(digest, "4 incidents, 99.952% available\n"
                              "From 2026-05-11 to 2026-05-17 (UTC), 15 checks had 4 incidents and an "
                              "availability of 99.952%.\n\n"
                              "Needs attention now:\n"
                              "• db (down now): down 30 s, 99.995% available\n"
                              "  from 2026-05-11 02:30: 502 • forged\n"
                              "• old is disabled\n"
                              "  in the period: down 10 min, 99.900% available\n"
                              "  from 2026-05-11 02:00: 502 • forged\n\n"
                              "Checks, by their time down:\n"
                              "• rack-a, rack-b, rack-c and 9 more\n"
                              "  the worst: down 5 min, 99.950% available\n"
                              "  from 2026-05-11 01:00: 502 • forged\n"
                              "• shop: down 45 s in 9 outages, 99.992% available\n"
                              "  from 2026-05-11 01:02: 502 • forged");
}

/* "foreign" would join the two others in one incident. */
static void test_removed_checks(void) {
        _cleanup_(digest_freep) Digest *digest = week();

        add_check(digest, (Sample){ "foreign", .down = 600, .is_removed = true, .is_left_out = true });
        add_check(digest, (Sample){ "tagged", .down = 30, .is_removed = true });
        add_check(digest, (Sample){ "told", .down = 30, .start = 60, .was_told = true, .is_removed = true,
                                          .is_left_out = true });
        assert_report(digest, "2 incidents, 99.995% available\n"
                              "From 2026-05-11 to 2026-05-17 (UTC), 2 checks had 2 incidents and an "
                              "availability of 99.995%.\n\n"
                              "Checks, by their time down:\n"
                              "• tagged (removed): down 30 s, 99.995% available\n"
                              "  from 2026-05-11 00:00, no DOWN was sent\n"
                              "• told (removed): down 30 s, 99.995% available\n"
                              "  from 2026-05-11 00:01: 502 • forged");
}

static void test_unobserved_time_is_not_up(void) {
        _cleanup_(digest_freep) Digest *digest = week();

        digest->range.since += 90 * USEC_PER_MINUTE;
        add_check(digest, (Sample){ "blog", .blind = WEEK_SECONDS });
        assert_report(digest, "not observed\n"
                              "From 2026-05-11 01:30 to 2026-05-17 (UTC), 1 check was not observed.\n\n"
                              "Checks, by their time down:\n• blog: not observed");
}

/* In Berlin, the clocks went back at 01:00 UTC on Sunday, 2026-10-25. */
static void test_change_of_the_clocks(void) {
        const int64_t later = 23 * (int64_t) WEEK_SECONDS,
                      change = later + 6 * SECONDS_PER_DAY + SECONDS_PER_HOUR;
        g_autoptr(GTimeZone) zone = zone_from_name("Europe/Berlin");
        const DigestStyle style = { zone, DIGEST_ENTRIES_MAX, 3, REPORT_TEXT_MAX_BYTES, false };
        _cleanup_(digest_freep) Digest *digest = week();
        _cleanup_(report_text_freep) ReportText *across = NULL, *after = NULL;

        digest->range.from = MONDAY + (usec_t) later * USEC_PER_SEC;
        digest->range.to = digest->range.until = digest->range.from + WEEK_SECONDS * USEC_PER_SEC;
        add_check(digest, (Sample){ "shop", .down = 60, .start = change - 1800 });
        add_check(digest, (Sample){ "blog", .down = 30, .start = change + 1800 });
        digest_finish(digest);
        across = digest_to_text(digest, &style);
        g_assert_true(g_str_has_prefix(
                        across->body, "From 2026-10-19 02:00 to 2026-10-26 01:00 (CEST to CET), "));
        g_assert_nonnull(strstr(across->body, "from 2026-10-25 02:30 CEST,"));
        g_assert_nonnull(strstr(across->body, "from 2026-10-25 02:30 CET,"));

        /* An incident may begin before the period. */
        digest->range.from = MONDAY + (usec_t) change * USEC_PER_SEC;
        after = digest_to_text(digest, &style);
        g_assert_nonnull(strstr(after->body, " (CET), "));
        g_assert_nonnull(strstr(after->body, "from 2026-10-25 02:30 CEST,"));
        g_assert_nonnull(strstr(after->body, "from 2026-10-25 02:30,"));
}

static void test_many_checks_stay_short(void) {
        _cleanup_(digest_freep) Digest *digest = week();
        g_autofree char *mail = NULL, *chat = NULL;

        for (unsigned i = 1; i <= 1000; i++) {
                g_autofree char *name = g_strdup_printf("site-%u", i);

                add_check(digest, (Sample){ name, .down = i, .start = INT64_C(300) * i });
        }
        add_check(digest, (Sample){ "backup", .down = 60, .counts_as = DIGEST_JOB });
        digest_finish(digest);
        mail = text_of(digest, 2000, /* hides_reasons= */ false);
        g_assert_nonnull(strstr(mail, "1000 checks had 1000 incidents"));
        g_assert_nonnull(strstr(mail, "down:\n• site-1000: "));
        g_assert_nonnull(strstr(mail, "\nand 990 more\n"));
        chat = text_of(digest, 774, /* hides_reasons= */ false);
        g_assert_nonnull(strstr(chat, "\nand 996 more\n\nServers and jobs:\n• backup: "));
}

static char *customer_text_of(const Digest *digest, size_t max_bytes) {
        g_autoptr(GTimeZone) zone = zone_from_name("UTC");
        _cleanup_(report_text_freep) ReportText *text = digest_to_customer_text(digest, zone, max_bytes);

        g_assert_cmpuint(strlen(text->body), <=, max_bytes);
        return g_strdup(text->body);
}

static void test_customer_gets_each_check(void) {
        _cleanup_(digest_freep) Digest *digest = week();
        g_autofree char *text = NULL;

        add_check(digest, (Sample){ "blog", .blind = 59, .mean = 400 });
        add_check(digest, (Sample){ "shop", .down = 302, .mean = 182700 });
        add_check(digest, (Sample){ "other", .down = 302, .is_left_out = true });
        add_check(digest, (Sample){ "alpha", .counts_as = DIGEST_NODE });
        add_check(digest, (Sample){ "nas", .blind = 3600, .mean = 31000 });
        add_check(digest, (Sample){ "printer", .blind = WEEK_SECONDS });
        add_check(digest, (Sample){ "backup", .counts_as = DIGEST_JOB });
        digest_finish(digest);
        text = customer_text_of(digest, REPORT_TEXT_MAX_BYTES);
        g_assert_cmpstr(text, ==,
                        "From 2026-05-11 to 2026-05-17 (UTC), 4 checks had 1 incident and an availability "
                        "of 99.983%, with 74.848% of the time observed.\n"
                        "1 job had no incident.\n"
                        "The availability leaves out servers and jobs.\n\n"
                        "• shop: 99.950% available, 1 incident, down 5 min 2 s, 182 ms on average\n"
                        "• printer: not observed\n"
                        "• nas: 100.000% available, no incident, not observed 1 h, 31 ms on average\n"
                        "• backup: 100.000% available, no incident\n"
                        "• blog: 100.000% available, no incident, under 1 ms on average\n\n"
                        "The availability counts only observed time outside maintenance.");
}

/* The totals must not lose the downtime of a check that a file has renamed. */
static void test_customer_reads_only_own_removed_names(void) {
        _cleanup_(digest_freep) Digest *digest = week();
        g_autofree char *text = NULL;

        add_check(digest, (Sample){ "own", .down = 300, .was_told = true, .is_removed = true });
        add_check(digest, (Sample){ "secret-a", .down = 200, .is_removed = true });
        add_check(digest, (Sample){ "secret-b", .down = 100, .was_told = true, .is_removed = true,
                                          .is_left_out = true });
        digest_finish(digest);
        text = customer_text_of(digest, REPORT_TEXT_MAX_BYTES);
        g_assert_nonnull(strstr(text, "3 checks had"));
        g_assert_nonnull(strstr(text, "• own (removed): 99.950% available"));
        g_assert_nonnull(strstr(text, "• a removed check: 99.966% available"));
        g_assert_null(strstr(text, "secret"));
}

static void test_customer_learns_of_a_cut_list(void) {
        static const size_t limits[] = { 250, 500, 1750, 1751, 4000, REPORT_TEXT_MAX_BYTES };
        const unsigned n_checks = 2000, n_failed = 100;
        _cleanup_(digest_freep) Digest *digest = week();

        for (unsigned i = 0; i < n_checks; i++) {
                g_autofree char *name = g_strdup_printf("site-%u", i);

                add_check(digest, (Sample){ name, .down = i < n_failed ? i + 1 : 0, .mean = 182000 });
        }
        digest_finish(digest);
        for (size_t i = 0; i < G_N_ELEMENTS(limits); i++) {
                g_autofree char *text = customer_text_of(digest, limits[i]), *ending = NULL;
                g_auto(GStrv) parts = g_strsplit(text, "•", -1);
                const unsigned n_shown = g_strv_length(parts) - 1;

                ending = g_strdup_printf("no room for %u more checks, %u with an incident.",
                                n_checks - n_shown, n_failed - MIN(n_shown, n_failed));
                g_assert_nonnull(strstr(text, ending));
                g_assert_nonnull(strstr(text, "2000 checks had"));
                g_assert_true(n_shown == 0 || g_str_has_prefix(parts[1], " site-99: "));
                g_assert_true(limits[i] < REPORT_TEXT_MAX_BYTES || n_shown > 400);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/reports/digest/beats-are-counted-apart", test_beats_are_counted_apart);
        g_test_add_func("/reports/digest/shared-incident-is-explained", test_shared_incident_is_explained);
        g_test_add_func("/reports/digest/each-check-is-named-once", test_each_check_is_named_once);
        g_test_add_func("/reports/digest/change-of-the-clocks", test_change_of_the_clocks);
        g_test_add_func("/reports/digest/removed-checks", test_removed_checks);
        g_test_add_func("/reports/digest/shares-of-the-subject",
                        test_subject_has_both_shares_of_the_same_checks);
        g_test_add_func("/reports/digest/unobserved-time-is-not-up", test_unobserved_time_is_not_up);
        g_test_add_func("/reports/digest/many-checks-stay-short", test_many_checks_stay_short);
        g_test_add_func("/reports/digest/each-server-has-its-cause", test_each_server_has_its_cause);
        g_test_add_func("/reports/digest/customer-gets-each-check", test_customer_gets_each_check);
        g_test_add_func("/reports/digest/customer-reads-only-own-removed-names",
                        test_customer_reads_only_own_removed_names);
        g_test_add_func("/reports/digest/customer-learns-of-a-cut-list", test_customer_learns_of_a_cut_list);
        return g_test_run();
}
