/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The variants of the default texts. docs/notification-rules.md has the usual text of each event, and a test
 * compares it. */
#include "../../time-zones.h"
#include "former/reasons.h"
#include "model/item-note.h"
#include "model/reason.h"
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
        former_reasons_read(&notice_type, notice); /* as if 2.0.0 had stored that sentence */
        return item;
}

static NoticeItem *begin_with(CheckKind kind, NoticeEvent event, const Reason *reason) {
        NoticeItem *item = begin(kind, event, "");
        g_autoptr(GPtrArray) reasons = NULL;

        (void) reasons_add(&reasons, reason);
        transition_set_reasons(item->transition, reasons, LEVEL_OWN);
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
        item_note_add_with(item, NOTED_DUE_AFTER, &(ItemNote){ .span = USEC_PER_MINUTE });
        item->down = USEC_PER_MINUTE + USEC_PER_SEC / 2;
        item->since = NOW - USEC_PER_MINUTE;
        assert_body(ALERT_PRESET,
                        "🔴 DOWN database\nconnection refused\ndb.example.com:5432\nseen by alpha\n"
                        "down for 1 min\n"
                        "down since 2027-01-15 07:59:00 UTC\nfor details, run: quctl why database");
}

static void test_job(void) {
        g_autofree char *variable = NULL;

        (void) begin_with(CHECK_BEAT, NOTICE_DOWN,
                        &(Reason){ .kind = REASON_JOB_LATE, .limit = 25 * USEC_PER_HOUR });
        assert_body(ALERT_SMTP, "the job has not reported within 25 h\n\ndown since " AT_NOW "\n"
                                "check the job and its log\n"
                                "for details, run: quctl why backup\n");
        variable = body_for(ALERT_SMTP, "{{.Snapshot.Detail}}");
        g_assert_cmpstr(variable, ==, "no beat within 25h0m0s");

        (void) begin_with(CHECK_BEAT, NOTICE_DOWN,
                        &(Reason){ .kind = REASON_JOB_TOO_LONG, .limit = USEC_PER_HOUR });
        assert_first_line("the job has started, but has not finished within 1 h");
        (void) begin_with(CHECK_BEAT, NOTICE_DOWN,
                        &(Reason){ .kind = REASON_JOB_LATE, .subject = "Mon 02:00" });
        assert_first_line("the job has not reported for the run of Mon 02:00");
        (void) begin_with(CHECK_BEAT, NOTICE_DOWN,
                        &(Reason){ .kind = REASON_JOB_UNFINISHED, .limit = 2 * USEC_PER_MINUTE });
        assert_first_line("the job has started, but has not finished; its result was due within 2 min");
        (void) begin(CHECK_BEAT, NOTICE_DOWN, "the job failed: a; no beat within 1s");
        assert_first_line("the job failed: a; no beat within 1s");
        (void) begin_with(CHECK_BEAT, NOTICE_DOWN,
                        &(Reason){ .kind = REASON_JOB_FAILED,
                                        .status = 23,
                                        .quote = "rsync --delete; this node" });
        assert_first_line("the job failed: exit status 23: rsync --delete; this node");
        (void) begin(CHECK_BEAT, NOTICE_DOWN, "no beat within 1h0m0s"); /* from an older master */
        assert_first_line("no beat within 1h0m0s");
}

static void test_unknown_run(void) {
        (void) begin(CHECK_BEAT, NOTICE_CANNOT_PROBE, "1 abstains: the last run is unknown: why");
        assert_body(ALERT_SMTP,
                        "the last run is unknown: why\nthe job may have worked or failed\n\n"
                        "check the job's log; if the run worked, record that with: quctl beat backup\n"
                        "for details, run: quctl why backup\n");
}

static void test_abstentions(void) {
        g_autoptr(GPtrArray) reasons = NULL;
        NoticeItem *item;

        (void) reasons_add(&reasons, &(Reason){ .text = "timeout", .votes = 2 });
        (void) reasons_add(&reasons, &(Reason){ .text = "no route", .votes = 1, .abstains = true });
        transition_set_reasons(begin(CHECK_TCP, NOTICE_DOWN, "")->transition, reasons, LEVEL_OWN);
        assert_first_line("timeout; 1 monitoring node cannot probe it: no route");
        (void) begin_with(CHECK_TCP, NOTICE_CANNOT_PROBE,
                        &(Reason){ .kind = REASON_RESOLVER_FAILS, .votes = 3, .abstains = true });
        assert_first_line("3 monitoring nodes cannot probe it: the local resolver fails");
        (void) begin_with(CHECK_HTTP, NOTICE_CANNOT_PROBE,
                        &(Reason){ REASON_NO_CREDENTIAL,
                                        .text = "the credential \"api\" is missing on this node",
                                        .subject = "api", .votes = 3, .abstains = true });
        assert_first_line("3 monitoring nodes cannot probe it: the credential \"api\" is missing on each");
        (void) begin_with(CHECK_TCP, NOTICE_CANNOT_PROBE,
                        &(Reason){ REASON_NO_NSS_MODULE, .votes = 1, .abstains = true });
        assert_first_line("1 monitoring node cannot probe it: the node cannot load an NSS module that may "
                          "know the name");
        item = begin_with(CHECK_TCP, NOTICE_CANNOT_PROBE,
                        &(Reason){ .kind = REASON_NO_ROUTE, .votes = 1, .abstains = true });
        item->voter = g_strdup("alpha");
        assert_first_line("the monitoring node alpha cannot probe it: no network route to it");
        (void) begin_with(CHECK_EXEC, NOTICE_CANNOT_PROBE,
                        &(Reason){ .quote = "UNKNOWN: this node's pool; 1 abstains: x",
                                        .votes = 2,
                                        .abstains = true });
        assert_first_line("2 monitoring nodes cannot probe it: UNKNOWN: this node's pool; 1 abstains: x");
        (void) begin_with(CHECK_TCP, NOTICE_CANNOT_PROBE,
                        &(Reason){ .kind = REASON_NODES_DISAGREE, .up = 1, .down = 2 });
        assert_first_line("it may be down: it fails from 2 and works from 1 of the nodes");
}

static void assert_chat_has(const char *expected) {
        g_autofree char *body = body_for(ALERT_PRESET, /* template= */ NULL);

        if (!strstr(body, expected))
                g_assert_cmpstr(body, ==, expected);
}

static void test_certificate_behind_a_redirect(void) {
        g_autofree char *subject = redirect_certificate_text("b.test", /* ca_name= */ NULL),
                        *variable = NULL;
        NoticeItem *item = begin(CHECK_TCP, NOTICE_EXPIRING, "");

        item->until = NOW + 5 * USEC_PER_DAY;
        item_note_add_with(item, NOTED_REDIRECT_TARGET, &(ItemNote){ .subject = subject });
        assert_chat_has("certificate of the redirect target b.test ends in 5 days");
        assert_chat_has("renew it before then");
        variable = body_for(ALERT_SMTP, "{{.Event}}: {{.Note}}");
        g_assert_cmpstr(variable, ==, "expiring: certificate of the redirect target b.test");
}

static void test_notes(void) {
        static const char note[] = "due after 1 min, held back behind a, due after b, not confirmed: the "
                                   "check is not observed now";
        NoticeItem *item = begin(CHECK_TCP, NOTICE_DOWN, "timeout");
        g_autofree char *variable = NULL;

        item_note_add(item, NOTED_UNCONFIRMED);
        item_note_add_with(item, NOTED_BEHIND, &(ItemNote){ .subject = "a, due after b" });
        item_note_add_with(item, NOTED_DUE_AFTER, &(ItemNote){ .span = USEC_PER_MINUTE });
        item->down = USEC_PER_MINUTE;
        assert_chat_has("\nlast seen down by 3 of 3 nodes that monitor it\ndown for 1 min (not sent earlier "
                        "because of a problem with its dependency a, due after b, there is no clear result "
                        "now, so "
                        "it may be up again)\n");
        variable = body_for(ALERT_SMTP, "{{.Note}}");
        g_assert_cmpstr(variable, ==, note);

        item->noted->flags |= NOTED(_NOTE_FLAG_MAX); /* of a newer version */
        assert_chat_has(note);
        item->noted = item_note_free(item->noted); /* a stored item may have only the sentence */
        former_reasons_read(&notice_type, notice);
        assert_chat_has(note);
        assert_chat_has("\nlast seen down by ");

        item = begin_with(CHECK_NODE, NOTICE_NO_QUORUM,
                        &(Reason){ .kind = REASON_NODES_UNREACHED, .text = "cannot reach b" });
        item_note_add_with(item, NOTED_FAILING_HERE, &(ItemNote){ .subject = "web (a; b)", .count = 2 });
        g_assert_cmpstr(item->note, ==,
                        "failing here, unconfirmed: web (a; b); 2 checks are not probed here");
        assert_chat_has("\nmonitoring is impaired, so outages may be missed\nthis node cannot reach b\nmay "
                        "be down, seen by this node: web (a; b)\nstate unknown to this node: 2 more "
                        "checks\n");
}

static void test_bad_news_is_not_green(void) {
        NoticeItem *item = begin(CHECK_TCP, NOTICE_PROBED_AGAIN, "");

        assert_chat_has("🟢 PROBED AGAIN database\nit is up; ");
        item->note = g_strdup("now counts as down");
        former_reasons_read(&notice_type, notice);
        assert_chat_has("🔴 PROBED AGAIN database\nit is down, and needs attention; ");
        (void) notice_add_item(
                        notice, NOTICE_RECOVERED, sample_transition(CHECK_HTTP, NOTICE_RECOVERED, "n", NOW));
        assert_chat_has("🔴 RECOVERED homepage, PROBED AGAIN database\n");
}

static void test_advice_fits_the_cause(void) {
        (void) begin_with(CHECK_NODE, NOTICE_DOWN,
                        &(Reason){ .kind = REASON_DISK_FAILING, .addition = ": disk full or failing" });
        assert_first_line("this monitoring node is out of service: disk full or failing");
        assert_chat_has("; check this node's disk\n");
        (void) begin(CHECK_NODE, NOTICE_DOWN,
                        "node does not count: disk full or failing"); /* of an older master */
        assert_first_line("node does not count: disk full or failing");
        assert_chat_has("; check this node's disk\n");
        (void) begin(CHECK_NODE, NOTICE_DOWN, "node does not respond");
        assert_chat_has("; check this node's host and its network\n");
        begin(CHECK_TLS, NOTICE_EXPIRING, "")->note = g_strdup("CA certificate \"Root\"");
        former_reasons_read(&notice_type, notice);
        assert_chat_has("\nswitch to a newer certificate chain");
}

static const Reason expired_secret = { REASON_TOKEN_REFUSED, .text = "no OAuth token",
        .field = "oauth_secret", .abstains = true, .votes = 3 };
static const Reason no_route = { REASON_NO_ROUTE, .abstains = true, .votes = 3 };

static void test_only_own_trouble_points_to_the_network(void) {
        (void) begin_with(CHECK_HTTP, NOTICE_CANNOT_PROBE, &no_route);
        assert_chat_has(" UTC\ncheck the monitoring nodes and their network\n");
        (void) begin_with(CHECK_HTTP, NOTICE_CANNOT_PROBE, &expired_secret);
        assert_chat_has(" UTC\nreview the setting \"Client secret\" of the check\n");
        (void) begin_with(CHECK_REDIS, NOTICE_CANNOT_PROBE,
                        &(Reason){ REASON_PASSWORD_WITHHELD, .text = "no TLS", .field = "insecure" });
        assert_chat_has(" UTC\nuse TLS, or on a trusted network let the check send its password unsafely\n");
        (void) begin_with(CHECK_POSTGRES, NOTICE_CANNOT_PROBE,
                        &(Reason){ REASON_BAD_CERTIFICATE, FAULT_SETTINGS, .text = "unknown",
                                        .field = "insecure" });
        assert_chat_has(" UTC\ngive the check the server's CA, or on a trusted network ");
        (void) begin_with(CHECK_MYSQL, NOTICE_CANNOT_PROBE,
                        &(Reason){ REASON_HOST_BLOCKED, .text = "blocked" });
        assert_chat_has(" UTC\non the database's server, run: mysqladmin flush-hosts\n");
        (void) begin_with(CHECK_HTTP, NOTICE_CANNOT_PROBE,
                        &(Reason){ REASON_NO_TOKEN, .text = "no OAuth token" });
        assert_chat_has(" UTC\nfor details, run: ");
        (void) begin(CHECK_HTTP, NOTICE_CANNOT_PROBE, "3 abstain: an unknown cause");
        assert_chat_has(" UTC\nfor details, run: ");
}

static void add_blind_check(const Reason *reason) {
        Transition *transition = sample_transition(CHECK_TCP, NOTICE_CANNOT_PROBE, "n", NOW);
        g_autoptr(GPtrArray) reasons = NULL;

        (void) reasons_add(&reasons, reason);
        transition_set_reasons(transition, reasons, LEVEL_OWN);
        (void) notice_add_item(notice, NOTICE_CANNOT_PROBE, transition);
}

static void test_common_advice_fits_all(void) {
        (void) begin_with(CHECK_HTTP, NOTICE_CANNOT_PROBE, &no_route);
        add_blind_check(&no_route);
        assert_chat_has("\noutages of these would not be noticed; check the monitoring nodes and their "
                        "network\n");
        add_blind_check(&expired_secret);
        assert_chat_has("\noutages of these would not be noticed\n");
}

static void test_advice_for_a_failing_alert(void) {
        (void) begin_with(CHECK_HTTP, NOTICE_ALERT_FAILING,
                        &(Reason){ REASON_HTTP_STATUS, FAULT_SETTINGS, .text = "status 404", .status = 404,
                                        .field = "url" });
        assert_chat_has("\nsending failed: status 404\n");
        assert_chat_has("\nreview the setting \"URL\" of the alert, then run: quctl alert test ");
        (void) begin_with(CHECK_HTTP, NOTICE_ALERT_FAILING,
                        &(Reason){ REASON_TIMEOUT, FAULT_SERVICE, .text = "timeout after 30s" });
        assert_chat_has("\nsending failed: timeout after 30s\n");
        assert_chat_has("\nits service is away, and quptime retries; to try now, run: quctl alert test ");
        (void) begin_with(CHECK_HTTP, NOTICE_ALERT_FAILING,
                        &(Reason){ .fault = FAULT_SERVICE,
                                        .text = "proxy p:1: no answer",
                                        .field = "proxy" });
        assert_chat_has("\ncheck its proxy, then run: quctl alert test ");
        (void) begin_with(
                        CHECK_HTTP, NOTICE_ALERT_FAILING, &(Reason){ REASON_MAIL_STATUS, .text = "554 no" });
        assert_chat_has(" UTC\nfor details, run: ");
}

static void test_unit_names_its_log(void) {
        (void) begin_with(CHECK_UNIT, NOTICE_DOWN,
                        &(Reason){ .kind = REASON_UNIT_FAILED, .text = "failed", .subject = "job.service" });
        assert_chat_has("\nfor its log, run there: journalctl -u job.service\n");
        (void) begin(CHECK_UNIT, NOTICE_UNSTABLE, "12 of the last 40 probes failed");
        assert_chat_has("\nit runs now, but keeps failing; ");
        assert_chat_has("\nfor its log, run there: journalctl -u nginx.service\n");
}

static void test_end_is_the_only_time(void) {
        NoticeItem *item = begin(CHECK_DOMAIN, NOTICE_EXPIRING, "");

        item->until = NOW + 100 * USEC_PER_DAY; /* in summer time */
        notice_set_zone(notice, &(Alert){ .time_zone = "Europe/Berlin" });
        assert_first_line("registration of example.com ends in 100 days, on 2027-04-25 10:00:00 CEST");

        begin(CHECK_TLS, NOTICE_EXPIRING, "")->until = NOW - 120 * USEC_PER_DAY;
        assert_body(ALERT_SMTP, "certificate has already expired, on 2026-09-17 08:00:00 "
                                "UTC\nmail.example.com:993\n\n"
                                "renew it now\nfor details, run: quctl why mail\n");

        item = notice_add_item(
                        notice, NOTICE_EXPIRING, sample_transition(CHECK_HTTP, NOTICE_EXPIRING, "n", NOW));
        item->until = NOW + 8 * USEC_PER_DAY;
        assert_body(ALERT_SMTP,
                        "EXPIRING mail: certificate has already expired, on 2026-09-17 08:00:00 UTC\n"
                        "EXPIRING homepage: certificate ends in 8 days, on 2027-01-23 08:00:00 UTC\n\n"
                        "renew or replace each one that is listed as EXPIRING\nfor details, run: quctl why "
                        "mail\n");
}

static void assert_template_gives(AlertKind kind, const char *template, const char *expected) {
        g_autofree char *body = body_for(kind, template);

        g_assert_cmpstr(body, ==, expected);
}

static void test_template_is_not_bypassed(void) {
        (void) begin(CHECK_TCP, NOTICE_DOWN, "");
        g_assert_cmpstr(message_replacement(notice), ==, "the default");
        (void) begin(CHECK_TCP, NOTICE_UNSTABLE, "secret reason");
        assert_template_gives(ALERT_PRESET, "{{.Event}} {{.Verb}}", "unstable UNSTABLE");
        assert_template_gives(ALERT_PRESET, "{{.Event}}{{/* UNSTABLE */}}", "expiring");
        assert_template_gives(
                        ALERT_SMTP, "{{if eq .Event \"expiring\"}}certificate{{else}}other{{end}}", "other");
        assert_template_gives(ALERT_PRESET, "{{if eq .Event \"expiring\"}}certificate{{end}}", "UNSTABLE");
        assert_template_gives(ALERT_PRESET, "{{if eq .Verb \"UNSTABLE\"}}flaky{{end}}", "flaky");
        assert_template_gives(ALERT_PRESET, "{{if eq .Event \"down\"}}trouble{{end}}", "UNSTABLE");
        assert_template_gives(ALERT_SMTP, "{{if eq .Event \"down\"}}x{{else}}The certificate ends{{end}}",
                        "UNSTABLE");
        assert_template_gives(ALERT_SMTP, "{{if ne .Event \"down\"}}{{.Check.Name}} expires{{end}}",
                        "UNSTABLE database");
        g_assert_cmpstr(message_replacement(notice), ==, "another");
        assert_template_gives(ALERT_PRESET, "{{if eq .Event \"down\"}}{{.Check.Name}}{{end}}",
                        "UNSTABLE database");
        (void) begin(CHECK_TCP, NOTICE_STABLE, "");
        assert_template_gives(ALERT_SMTP, "{{if eq .Event \"down\"}}trouble{{end}}", "STABLE");
        begin(CHECK_TCP, NOTICE_STABLE, "")->is_test = true;
        assert_template_gives(ALERT_SMTP, "{{if eq .Event \"down\"}}trouble{{end}}", "TEST STABLE");
}

#define IF_DOWN "{{if eq .Event \"down\"}}down"
#define OR_EXPIRING "{{else if eq .Event \"expiring\"}}"

static void test_unstable_is_not_called_fine(void) {
        static const char *const cases[][2] = {
                { IF_DOWN OR_EXPIRING "look{{else}}fine{{end}}", "look" },
                { IF_DOWN OR_EXPIRING "look{{else}}fine ({{.Event}}, {{.Verb}}){{end}}", "look" },
                { IF_DOWN OR_EXPIRING "look{{else}}fine{{if eq .Event \"recovered\"}} again{{end}}{{end}}",
                                "look" },
                { IF_DOWN OR_EXPIRING "look{{end}}!", "look!" },
                { IF_DOWN OR_EXPIRING "The certificate ends{{else}}fine{{end}}", "UNSTABLE" },
                { "{{if ne .Event \"expiring\"}}other{{else}}look{{end}}", "look" },
                /* The general branch names the event. */
                { "{{if eq .Event \"expiring\"}}Renew soon{{else}}{{.Verb}}!{{end}}", "UNSTABLE!" },
                { "{{if ne .Event \"expiring\"}}is {{.VerbLower}}{{else}}Renew{{end}}", "is unstable" },
                { "{{if eq .Event \"expiring\"}}Renew soon{{else}}[{{.Event}}]{{end}}", "[unstable]" },
                /* The branch for warnings names it too. */
                { "{{if eq .Event \"expiring\"}}P3{{else}}P1{{end}} {{.Verb}}", "P3 UNSTABLE" },
                /* RECOVERED has its own branch. */
                { "{{if eq .Event \"recovered\"}}fine" OR_EXPIRING "renew{{else}}bad{{end}}", "bad" },
                { "{{if eq .Verb \"RECOVERED\"}}fine" OR_EXPIRING "renew{{else}}bad{{end}}", "bad" },
                { "{{if eq .Event \"recovered\"}}fine" OR_EXPIRING "renew{{end}}!", "!" },
                { IF_DOWN OR_EXPIRING "renew{{else}}is {{if eq .Event "
                                      "\"recovered\"}}fine{{else}}bad{{end}}{{end}}",
                                "is bad" },
                /* There is none for "expiring". */
                { IF_DOWN "{{else}}{{.Event}}{{end}}", "unstable" },
        };

        (void) begin(CHECK_TCP, NOTICE_UNSTABLE, "secret reason");
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_template_gives(ALERT_SMTP, cases[i][0], cases[i][1]);
}

static void add_checks(NoticeEvent event, unsigned n) {
        for (unsigned i = 0; i < n; i++) {
                NoticeItem *item = notice_item_copy(notice_first(notice));

                item->event = event;
                g_free(item->transition->check->name);
                item->transition->check->name = g_strdup_printf("shop-%02u", notice->items->len);
                g_ptr_array_add(notice->items, item);
        }
}

static void test_unstable_names_all_checks(void) {
        g_autofree char *chat = NULL, *discreet = NULL;

        (void) begin(CHECK_TCP, NOTICE_UNSTABLE, "12 of the last 40 probes failed: connection refused");
        add_checks(NOTICE_UNSTABLE, 24);
        add_checks(NOTICE_STABLE, 5);
        chat = body_for(ALERT_PRESET, /* template= */ NULL);
        FOREACH (const NoticeItem, item, notice->items)
                g_assert_nonnull(strstr(chat, item->transition->check->name));
        assert_chat_has("shop-24\nalso STABLE: shop-25, shop-26, ");
        g_assert_cmpuint(strlen(chat), <, 1024); /* the limit of Pushover */

        for (AlertKind kind = 0; kind < _ALERT_KIND_MAX; kind++) {
                g_free(discreet);
                discreet = body_for(kind, "something is {{.Event}}");
                g_assert_null(strstr(discreet, "shop"));
        }
}

static void test_stable_has_true_times(void) {
        begin(CHECK_TCP, NOTICE_STABLE, "")->since = NOW - 6 * USEC_PER_MINUTE;
        assert_body(ALERT_SMTP,
                        "probes have stopped failing; it was unstable for 6 min\ndb.example.com:5432\n\n"
                        "unstable until " AT_NOW "\nfor details, run: quctl why database\n");
}

int main(int argc, char **argv) {
        int r;

        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/wording/texts/delayed-down", test_delayed_down);
        g_test_add_func("/wording/texts/certificate-behind-a-redirect", test_certificate_behind_a_redirect);
        g_test_add_func("/wording/texts/job", test_job);
        g_test_add_func("/wording/texts/unknown-run", test_unknown_run);
        g_test_add_func("/wording/texts/abstentions", test_abstentions);
        g_test_add_func("/wording/texts/notes", test_notes);
        g_test_add_func("/wording/texts/signs", test_bad_news_is_not_green);
        g_test_add_func("/wording/texts/advice", test_advice_fits_the_cause);
        g_test_add_func("/wording/only-own-trouble-points-to-the-network",
                        test_only_own_trouble_points_to_the_network);
        g_test_add_func("/wording/common-advice-fits-all", test_common_advice_fits_all);
        g_test_add_func("/wording/advice-for-a-failing-alert", test_advice_for_a_failing_alert);
        g_test_add_func("/wording/texts/unit", test_unit_names_its_log);
        g_test_add_func("/wording/texts/end", test_end_is_the_only_time);
        g_test_add_func("/wording/texts/template-not-bypassed", test_template_is_not_bypassed);
        g_test_add_func("/wording/texts/unstable-is-not-called-fine", test_unstable_is_not_called_fine);
        g_test_add_func("/wording/texts/unstable-names-all", test_unstable_names_all_checks);
        g_test_add_func("/wording/texts/stable-times", test_stable_has_true_times);
        r = g_test_run();
        (void) notice_free(notice);
        return r;
}
