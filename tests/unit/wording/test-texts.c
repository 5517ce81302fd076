/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The variants of the default texts. docs/channels.md has the usual text of each event, and a test compares
 * it. */
#include "wording/message-zone.h"
#include "wording/message.h"
#include "wording/sample.h"

#define NOW (1800000000 * USEC_PER_SEC)
#define AT_NOW "2027-01-15 08:00:00 UTC"

static Notice *notice;

static NoticeItem *begin(CheckKind kind, NoticeEvent event, const char *detail) {
        NoticeItem *item;

        (void) notice_free(notice);
        notice = sample_event(kind, event, "n", NOW);
        item = notice->items->pdata[0];
        g_free(item->transition->detail);
        item->transition->detail = g_strdup(detail);
        return item;
}

static char *body_for(AlertKind kind, const char *template) {
        unsigned flags;
        _cleanup_(message_freep) Message *message =
                        message_make(kind, notice, NULL, NULL, template, &flags, NULL);

        return TAKE_PTR(message->body);
}

static void assert_body(AlertKind kind, const char *expected) {
        g_autofree char *body = body_for(kind, /* template= */ NULL);

        g_assert_cmpstr(body, ==, expected);
}

static void assert_first_line(const char *expected) {
        g_autofree char *body = body_for(ALERT_SMTP, /* template= */ NULL);

        body[strcspn(body, "\n")] = '\0';
        g_assert_cmpstr(body, ==, expected);
}

static void test_delayed_down(void) {
        NoticeItem *item = begin(CHECK_TCP, NOTICE_DOWN, "connection refused");

        item->transition->total = item->transition->not_ok = 1;
        item->voter = g_strdup("alpha");
        item->note = g_strdup("alert ops waits 1 min");
        item->down = USEC_PER_MINUTE + USEC_PER_SEC / 2;
        item->since = NOW - USEC_PER_MINUTE;
        assert_body(ALERT_PRESET,
                        "🔴 DOWN database\nconnection refused\ndb.example.com:5432\nseen by alpha\n"
                        "down for 1 min (alert ops waits 1 min)\n"
                        "down since 2027-01-15 07:59:00 UTC\nfor details, run: quctl why database");
}

static void test_job(void) {
        g_autofree char *variable = NULL;

        (void) begin(CHECK_BEAT, NOTICE_DOWN, "no beat within 25h0m0s");
        assert_body(ALERT_SMTP, "the job has not reported within 25 h\n\ndown since " AT_NOW "\n"
                                "check the job and its log\n"
                                "for details, run: quctl why backup\n");
        variable = body_for(ALERT_SMTP, "{{.Snapshot.Detail}}");
        g_assert_cmpstr(variable, ==, "no beat within 25h0m0s");

        (void) begin(CHECK_BEAT, NOTICE_DOWN, "no beat within 1h0m0s after the start");
        assert_first_line("the job has not reported within 1 h after the start");
        (void) begin(CHECK_BEAT, NOTICE_DOWN, "no beat for the run of Mon 02:00; the job has started");
        assert_first_line("the job has not reported for the run of Mon 02:00; the job has started");
        (void) begin(CHECK_BEAT, NOTICE_DOWN, "the job failed: a; no beat within 1s");
        assert_first_line("the job failed: a; no beat within 1s");
}

static void test_unknown_run(void) {
        (void) begin(CHECK_BEAT, NOTICE_CANNOT_PROBE, "1 abstains: the last run is unknown: why");
        assert_body(ALERT_SMTP, "the last run is unknown: why\nthe job may have worked or failed\n\n"
                                "since 2027-01-15 07:48:00 UTC\n"
                                "check the job's log; if the run was successful, run: quctl beat backup\n"
                                "for details, run: quctl why backup\n");
}

static void test_abstentions(void) {
        (void) begin(CHECK_TCP, NOTICE_DOWN, "timeout; 1 abstains: no route");
        assert_first_line("timeout; 1 node cannot probe it: no route");
        begin(CHECK_TCP, NOTICE_CANNOT_PROBE, "1 abstains: no route")->transition->total = 1;
        assert_first_line("no route");
}

static void test_end_is_the_only_time(void) {
        NoticeItem *item = begin(CHECK_DOMAIN, NOTICE_EXPIRING, "");

        item->until = NOW + 100 * USEC_PER_DAY; /* in summer time */
        notice_set_zone(notice, &(Alert){ .time_zone = "Europe/Berlin" });
        assert_first_line("registration ends in 100 days, on 2027-04-25 10:00:00 CEST");

        begin(CHECK_TLS, NOTICE_EXPIRING, "")->until = NOW - 120 * USEC_PER_DAY;
        assert_body(ALERT_SMTP, "certificate ended on 2026-09-17 08:00:00 UTC\nmail.example.com:993\n\n"
                                "renew it now\nfor details, run: quctl why mail\n");

        item = notice_add_item(
                        notice, NOTICE_EXPIRING, sample_transition(CHECK_HTTP, NOTICE_EXPIRING, "n", NOW));
        item->until = NOW + 8 * USEC_PER_DAY;
        assert_body(ALERT_SMTP,
                        "EXPIRING mail: certificate ended on 2026-09-17 08:00:00 UTC\n"
                        "EXPIRING homepage: certificate ends in 8 days, on 2027-01-23 08:00:00 UTC\n\n"
                        "mail: renew it now\nfor details, run: quctl why mail\n");
}

/* tests/data/channels/ does the same for the services. */
static void test_older_mail_keeps_its_bytes(void) {
        NoticeItem *item = begin(CHECK_BEAT, NOTICE_DOWN, "no beat within 25h0m0s");

        item->wording = NOTICE_WORDING_OLDER;
        item->note = g_strdup("due after 60 s");
        item->down = USEC_PER_MINUTE;
        assert_body(ALERT_SMTP,
                        "no beat within 25h0m0s\n3 of 3 nodes agree\ndown for 60 s, due after 60 s\n\n"
                        "down since " AT_NOW "\nfor details, run: quctl why backup\n");

        begin(CHECK_TLS, NOTICE_EXPIRING, "")->wording = NOTICE_WORDING_OLDER;
        assert_body(ALERT_SMTP, "certificate ends in 14 days\nmail.example.com:993\n\nat " AT_NOW "\n"
                                "for details, run: quctl why mail\n");
}

int main(int argc, char **argv) {
        int r;

        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/wording/texts/delayed-down", test_delayed_down);
        g_test_add_func("/wording/texts/job", test_job);
        g_test_add_func("/wording/texts/unknown-run", test_unknown_run);
        g_test_add_func("/wording/texts/abstentions", test_abstentions);
        g_test_add_func("/wording/texts/end", test_end_is_the_only_time);
        g_test_add_func("/wording/texts/older-mail", test_older_mail_keeps_its_bytes);
        r = g_test_run();
        (void) notice_free(notice);
        return r;
}
