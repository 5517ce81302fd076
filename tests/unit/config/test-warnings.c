/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "../../time-zones.h"
#include "base/list.h"
#include "config/ended-services.h"
#include "config/near-miss.h"
#include "config/own-host.h"
#include "config/validate.h"
#include "config/warnings.h"
#include "config/yaml.h"
#include "model/remedy.h"

#define NOW (1798761600 * USEC_PER_SEC) /* 2027-01-01 */

#define PEERS "peers: [{node_id: n1, name: alpha}]\n"
#define OPS "{id: a1, name: ops, type: command, default: true"
#define WEB "{id: c1, name: web, type: tcp, tags: [shop]"
#define WITH(check, alert) PEERS "checks: [" WEB check "}]\nalerts: [" OPS alert "}]\n"
#define ALERT(type) "alerts: [{id: a1, name: a, type: " type "}]"
#define BEAT(fields) "checks: [{id: c1, name: job, type: beat, " fields "}]\n"
#define WINDOW(fields) WITH("", "") "maintenance: [{id: w1, name: w, " fields "}]\n"
#define TWO_WINDOWS(a, b) WINDOW(a "}, {id: w2, name: v, " b)

static Document *parse(const char *text) {
        void *document = NULL;

        if (text)
                g_assert_cmpint(yaml_parse(&document_type, text, strlen(text), &document, NULL), ==, 0);
        return document;
}

static void assert_warnings_at(const char *before_text, const char *text, usec_t now, const char *expected) {
        _cleanup_(document_freep) Document *before = parse(before_text), *document = parse(text);
        g_autoptr(GPtrArray) warnings = warnings_find(document, before, now);
        g_autoptr(GString) all = g_string_new(NULL);

        FOREACH (const ConfigWarning, warning, warnings) {
                _cleanup_(diagnostic_freep) Diagnostic *shown = warning_to_diagnostic(warning, NULL);
                g_autofree char *whole = g_strconcat(warning->fact, "; ", warning->advice, NULL);

                g_assert_cmpstr(diagnostic_fact(shown), ==, warning->fact);
                g_assert_cmpstr(shown->text, ==, whole);
                g_assert_false(g_regex_match_simple("quctl|--[a-z]", warning->fact, 0, 0));
                g_string_append_printf(all, "%s%s", all->len > 0 ? "\n" : "", warning->fact);
        }
        g_assert_cmpstr(all->str, ==, expected);
}

/* A change that leaves a warning as it is does not warn of it again. */
static void assert_warnings(const char *text, const char *expected) {
        assert_warnings_at(NULL, text, NOW, expected);
        assert_warnings_at(text, text, NOW, "");
}

static void test_alerts(void) {
        assert_warnings(WITH("", ""), "");
        assert_warnings(WITH(", disabled: true", ", disabled: true"), "");
        assert_warnings(WITH("", ", disabled: true"), "no alert applies to 1 check: web");
        assert_warnings(WITH(", no_default_alerts: true", ""), "no alert applies to 1 check: web");
        assert_warnings(WITH(", no_default_alerts: true, owner: previews", ""), "");
        assert_warnings(WITH(", owner: previews", ", disabled: true"), "no alert applies to 1 check: web");
        assert_warnings(WITH(", no_default_alerts: true, alert_ids: [ops]", ""), "");
        assert_warnings(WITH(", suppress_alert_ids: [ops, a1]", ""), "no alert applies to 1 check: web");
        assert_warnings(WITH(", alert_ids: [a1], suppress_alert_ids: [ops]", ""),
                        "check web lists alert ops, but also suppresses it\nno alert applies to 1 check: "
                        "web");
        assert_warnings(WITH("", "}, {id: a2, name: chat, type: command"), "alert chat applies to no check");
        assert_warnings(WITH(", alert_ids: [chat]", "}, {id: a2, name: chat, type: command"), "");
        assert_warnings(WITH(", alert_ids: [acme], no_default_alerts: true",
                                        "}, {id: a2, name: acme, type: command, customer: true"),
                        "no alert applies to 1 check: web");
        assert_warnings("checks: [" WEB "}]\nalerts: []", "no alert applies to 1 check: web");
        assert_warnings("checks: [" WEB "}]", ""); /* the alerts may be in another file */
        assert_warnings_at("checks: [" WEB "}]\nalerts: []",
                        "checks: [" WEB "}, {id: c2, name: db, type: tcp}]\nalerts: []", NOW,
                        "no alert applies to 1 check: db");
}

#define ON_LOOPBACK "notifications link to a loopback address, which a phone or another computer cannot open"

static void test_link_on_loopback(void) {
        assert_warnings("cockpit_url: http://localhost:9904", ON_LOOPBACK);
        assert_warnings("cockpit_url: https://127.1.2.3/admin", ON_LOOPBACK);
        assert_warnings("cockpit_url: 'http://[0:0::1]:9090'", ON_LOOPBACK);
        assert_warnings("cockpit_url: http://Monitor.LOCALHOST.", ON_LOOPBACK);
        assert_warnings("cockpit_url: http://0.0.0.0:9904", ON_LOOPBACK);
        assert_warnings("private_url: http://localhost/private/", ON_LOOPBACK);
        assert_warnings("cockpit_url: http://192.168.1.20:9904\nprivate_url: http://localhost/", "");
        assert_warnings("cockpit_url: https://localhost.example.org/127.0.0.1", "");
        assert_warnings_at("cockpit_url: http://localhost:1", "cockpit_url: http://localhost:2", NOW,
                        ON_LOOPBACK);
}

#define PASSED_OVER "alert ops gets UNSTABLE only if no other alert does, because its "

static void test_unstable(void) {
        assert_warnings(WITH("", ", body_template: '{{.Verb}}'"), "");
        assert_warnings(WITH("", ", body_template: '{{/* UNSTABLE */}}{{.Event}}'"), "");
        assert_warnings(WITH("", ", body_template: '{{.Event}}'"),
                        PASSED_OVER "body template uses .Event but does not name UNSTABLE");
        assert_warnings(WITH("", ", subject_template: '{{.Event}}', body_template: UNSTABLE"),
                        PASSED_OVER "subject template uses .Event but does not name UNSTABLE");
}

#define TAGGED(check, tags)                                                                                 \
        "checks: [" WEB check "}]\nalerts: [{id: a1, name: ops, type: command, tags: " tags "}]"
#define DAY ", hours: '08:00 UTC', hours_for: 10h"
#define SECOND(fields) "}, {id: a2, name: sms, type: command, default: true" fields

static void test_tags(void) {
        assert_warnings(TAGGED("", "[shop]"), "");
        assert_warnings(TAGGED("", "[shpo]"), "no alert applies to 1 check: web\nalert ops selects the tag "
                                              "shpo, which no enabled check has");
        assert_warnings(TAGGED(", suppress_alert_ids: [ops]", "[shop]"),
                        "no alert applies to 1 check: web\nalert ops applies to no check");
        assert_warnings(WITH("", ", tags: [shop]"),
                        "alert ops is a default alert, so it also applies to checks without its tags");
}

#define SHIFT(start, length) ", hours: '" start " Europe/Berlin', hours_for: " length

/* The warning looks a week ahead, and the clocks change twice in a year. */
static void test_shifts_leave_no_gap(void) {
        static const char *const rosters[] = {
                WITH("", SHIFT("08:00", "12h") SECOND(SHIFT("20:00", "12h"))),
                WITH("", SHIFT("02:30", "12h") SECOND(SHIFT("14:30", "12h"))),
                WITH("", SHIFT("03:00", "23h30m") SECOND(SHIFT("02:30", "30m"))),
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rosters); i++)
                for (unsigned day = 0; day < 366; day++)
                        assert_warnings_at(NULL, rosters[i], NOW + day * USEC_PER_DAY, "");
}

static void test_delays_and_hours(void) {
#define ALONE "all alerts have hours, so at other times no outage is reported for 1 check: web"
        assert_warnings(WITH("", DAY), ALONE);
        assert_warnings(WITH("", DAY SECOND("")), "");
        assert_warnings(WITH(", suppress_alert_ids: [sms]", DAY SECOND("")), ALONE);
        assert_warnings(WITH("", DAY SECOND(", hours: '18:00 UTC', hours_for: 14h")), "");
        assert_warnings(WITH("", DAY SECOND(", hours: 'Mon..Fri 18:00 UTC', hours_for: 14h")), ALONE);
        assert_warnings(WITH("", SECOND(", hours: '2026-01-01 08:00 UTC', hours_for: 1h")),
                        "the hours of alert sms never start again, so it reports no outage");
        assert_warnings(WITH("", ", hours: '08:00 Mars/Olympus', hours_for: 1h"),
                        "this node cannot read the hours of alert ops, so as master it sends at any time");
        assert_warnings(WITH(", depends_on: [db]}, {id: c2, name: db, type: tcp, after: 5m", ""),
                        "check web depends on check db, whose DOWN waits longer, so an outage of both is "
                        "reported late");
        assert_warnings(WITH(", after: 5m, depends_on: [db]}, {id: c2, name: db, type: tcp, after: 5m", ""),
                        "");
}

static bool has_ended(const char *type, const char *origin) {
        return ended_service_of(&(Alert){ .type_name = (char *) type, .preset_origin = (char *) origin });
}

static void test_ended_services(void) {
        assert_warnings(ALERT("opsgenie"), "alert a uses the API of Opsgenie, which ends on 5 April 2027");
        assert_warnings(ALERT("opsgenie, disabled: true"), "");
        g_assert_true(has_ended("teams", "https://X.webhook.office.com"));
        g_assert_true(has_ended("teams", "https://x.logic.azure.com:443"));
        g_assert_false(has_ended("webhook", "https://x.logic.azure.com"));
        assert_warnings(ALERT("smtp, smtp_host: smtp-mail.outlook.com, smtp_user: u"),
                        "alert a logs in to Outlook.com, which has accepted no password since 16 September "
                        "2024");
        assert_warnings(ALERT("smtp, smtp_host: smtp.office365.com"), "");
        assert_warnings(ALERT("smtp, smtp_host: smtp.office365.com, smtp_user: u, oauth_url: 'https://h/'"),
                        "");
}

static void test_topic_in_server(void) {
        static const char fact[] = "the server of alert a ends with a topic, so ntfy shows raw JSON instead "
                                   "of the message";

        assert_warnings(ALERT("ntfy, topic: rack7, server: 'https://h/rack7'"), fact);
        assert_warnings(ALERT("ntfy, topic: rack7, server: 'https://h/ntfy/rack7/?a=b'"), fact);
        assert_warnings(ALERT("ntfy, topic: rack7, server: 'https://ntfy.sh/other'"), fact);
        assert_warnings(ALERT("ntfy, topic: rack7, server: 'https://ntfy.sh/'"), "");
        assert_warnings(ALERT("ntfy, topic: rack7, server: 'https://h/ntfy'"), "");
        assert_warnings(ALERT("ntfy, topic: rack7, server: 'https://rack7'"), "");
        assert_warnings(ALERT("ntfy, topic: rack7"), "");
}

static void test_range_of_hours(void) {
        static const char *const ranges[] = { "9-17 UTC", "Mon..Fri 08-18 Europe/Berlin", "09:00-17:00" };
        static const char *const others[] = { "09:00 UTC", "Mon-Fri 09:00 UTC", "0 9-17 * * 1-5 UTC",
                "12-24 00:00 UTC", "*-12-24 UTC", "2031-12-24 UTC" };

        for (size_t i = 0; i < G_N_ELEMENTS(ranges); i++)
                g_assert_true(near_miss_of_schedule(ranges[i]));
        for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
                g_assert_false(near_miss_of_schedule(others[i]));
        assert_warnings(WITH("", SECOND(", hours: 9-17 UTC, hours_for: 8h")),
                        "the hours \"9-17 UTC\" of alert sms mean a month and a day, so it is silent for "
                        "the "
                        "rest of the year");
        assert_warnings(WINDOW("all: true, schedule: 2-4 UTC, duration: 2h"),
                        "the schedule \"2-4 UTC\" of window w means a month and a day, not a range of "
                        "hours");
}

static void test_star_key(void) {
        assert_warnings("checks: [{id: c1, name: a, type: http, json: ['b.*.c=1', 'b.\\*=1', 'b\\.*=1', "
                        "'b=.*'], json_comparisons: ['b[*] > 1']}]",
                        "check a looks for a key named * in 'b.*.c=1'");
}

static void test_nodes(void) {
        assert_warnings(WITH(", nodes: [alpha]", ", senders: [n1]"), "");
        assert_warnings(WITH(", nodes: [bravo]", ""),
                        "check web is not probed: none of its nodes is in the cluster");
        assert_warnings(WITH("", ", senders: [bravo]"),
                        "alert ops is not sent: none of its nodes is in the cluster");
        assert_warnings(WITH(", nodes: [alpha, bravo]", ""),
                        "check web names node bravo, which is not in the cluster");
}

static void test_checks(void) {
        static const char never[] = "check job expects no beat within the next 5 years";

        assert_warnings(BEAT("every: 366d"), "");
        assert_warnings(BEAT("schedule: '*-02-29 02:00'"), "");
        assert_warnings(BEAT("schedule: '*-02-30 02:00'"), never);
        assert_warnings(BEAT("schedule: '2026-06-01 02:00'"), never);
        assert_warnings(BEAT("schedule: '2127-06-01 02:00'"), never);
        assert_warnings(BEAT("every: 1d, grace: 9999d"), never);
        assert_warnings(BEAT("every: 1d, interval: 24h"), "the interval of check job has no effect, because "
                                                          "a job is late when its deadline passes");
        assert_warnings(WITH(", depends_on: [db]}, {id: c2, name: db, type: tcp, disabled: true", ""),
                        "check web depends on check db, which is disabled");
        assert_warnings(WITH(", via: line}, {id: c2, name: line, type: tcp, disabled: true", ""),
                        "check web depends on check line, which is disabled");
}

static void test_only_a_new_schedule_is_refused(void) {
        _cleanup_(document_freep) Document *past = parse(BEAT("schedule: 2026-06-01")),
                                           *tagged = parse(BEAT("schedule: 2026-06-01, tags: [x]")),
                                           *daily = parse(BEAT("schedule: daily"));
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;

        g_assert_cmpint(document_validate(past, NULL), ==, 0);
        g_assert_cmpint(beat_schedules_validate(tagged, past, NOW, &fault), ==, 0);
        g_assert_cmpint(beat_schedules_validate(daily, past, NOW, &fault), ==, 0);
        g_assert_cmpint(beat_schedules_validate(past, daily, NOW, &fault), <, 0);
        g_assert_cmpstr(fault->field, ==, "checks[0].schedule");
}

static void test_windows(void) {
        assert_warnings(WINDOW("tags: [shop], schedule: Sun UTC"), "");
        assert_warnings(WINDOW("checks: [alpha], schedule: Sun UTC"), "");
        assert_warnings(WINDOW("tags: [shop, shpo], schedule: Sun UTC"),
                        "window w selects the tag shpo, which no enabled check has");
        assert_warnings(WINDOW("all: true, schedule: 2026-06-01 UTC"),
                        "window w is in the past and never starts");
        assert_warnings(WINDOW("all: true, start: '2026-06-01T00:00:00Z'"),
                        "window w is in the past and never starts");
        assert_warnings(WITH(", disabled: true", "") "maintenance: [{id: w1, name: w, checks: [web], "
                                                     "schedule: Sun UTC}]",
                        "window w selects only disabled checks");
}

#define ENDLESS "the windows w, v together never end, so no outage is reported for "

static void test_endless_windows(void) {
        static const char berlin[] =
                        TWO_WINDOWS("tags: [shop], schedule: 00:00 Europe/Berlin, duration: 12h",
                                        "checks: [web], schedule: 12:00 Europe/Berlin, duration: 12h");

        assert_warnings(TWO_WINDOWS("all: true, schedule: 00:00 UTC, duration: 13h",
                                        "all: true, schedule: 12:00 UTC, duration: 13h"),
                        ENDLESS "2 checks, such as web");
        assert_warnings(TWO_WINDOWS("all: true, schedule: Mon UTC, duration: 5d",
                                        "checks: [alpha], schedule: Sat 00:10 UTC, duration: 2d"),
                        ENDLESS "1 check: alpha");
        for (unsigned day = 0; day < 366; day += 10) /* the clocks change twice */
                assert_warnings_at(NULL, berlin, NOW + day * USEC_PER_DAY, ENDLESS "1 check: web");

        assert_warnings(TWO_WINDOWS("all: true, schedule: 00:00 UTC, duration: 13h",
                                        "all: true, schedule: 12:00 UTC, duration: 11h45m"),
                        "");
        assert_warnings(TWO_WINDOWS("all: true, schedule: 00:00 UTC, duration: 13h",
                                        "all: true, schedule: Mon..Sat 12:00 UTC, duration: 13h"),
                        "");
        assert_warnings(TWO_WINDOWS("checks: [web], schedule: 00:00 UTC, duration: 13h",
                                        "checks: [alpha], schedule: 12:00 UTC, duration: 13h"),
                        "");
}

static char *large(unsigned n_checks, const char *check_fields) {
        GString *s = g_string_new(PEERS "checks:\n");

        for (unsigned i = 0; i < n_checks; i++)
                g_string_append_printf(s, "- {id: c%u, name: c%u, type: tcp%s}\n", i, i, check_fields);
        g_string_append(s, "alerts:\n");
        for (unsigned i = 0; i < 200; i++)
                g_string_append_printf(s, "- {id: a%u, name: a%u, type: command, default: true}\n", i, i);
        return g_string_free(s, FALSE);
}

static void test_sizes(void) {
        g_autofree char *fits = large(250, ""), *over = large(251, ""),
                        *suppressed = large(251, ", suppress_alert_ids: [a0]"),
                        *lost = large(13, ", nodes: [x]");
        _cleanup_(document_freep) Document *document = parse(lost);
        g_autoptr(GPtrArray) warnings = warnings_find(document, NULL, NOW);

        assert_warnings(fits, "");
        assert_warnings(suppressed, "");
        assert_warnings(over, "there are 50200 pairs of a check and an alert, more than the limit of 50000");
        g_assert_cmpuint(warnings->len, ==, 10);
        g_assert_true(g_str_has_suffix(
                        ((ConfigWarning *) warnings->pdata[9])->fact, "(and 3 more like this)"));
}

/* Both documents have the very same checks, as two versions of the cluster state do. */
static void assert_warning_of_shared_check(const char *before_text, const char *text, const char *expected) {
        _cleanup_(document_freep) Document *before = parse(before_text), *rest = parse(text);
        g_autoptr(GPtrArray) warnings = NULL;
        g_autoptr(GString) all = g_string_new(NULL);
        Document after = *rest;

        after.checks = before->checks;
        after.peers = after.peers ?: before->peers;
        warnings = warnings_find(&after, before, NOW);
        FOREACH (const ConfigWarning, warning, warnings)
                g_string_append_printf(all, "%s%s", all->len > 0 ? "\n" : "", warning->fact);
        g_assert_cmpstr(all->str, ==, expected);
}

static void test_shared_checks(void) {
        assert_warning_of_shared_check(WITH(", nodes: [alpha]", ""), "peers: [{node_id: n2, name: bravo}]",
                        "check web is not probed: none of its nodes is in the cluster");
        assert_warning_of_shared_check(WITH(", nodes: [bravo]", ""),
                        "pages: [{id: p1, name: p, tags: [Shop]}]",
                        "check web has the tag shop, so it is not selected by the tag Shop\n"
                        "page p selects the tag Shop, which no enabled check has");
}

static void assert_remedy(const char *text, const char *expected) {
        _cleanup_(document_freep) Document *document = parse(text);
        g_autoptr(GPtrArray) warnings = warnings_find(document, NULL, NOW);
        g_autofree char *command = NULL;

        g_assert_cmpuint(warnings->len, >, 0);
        command = remedy_to_command(((const ConfigWarning *) warnings->pdata[0])->remedy);
        g_assert_cmpstr(command, ==, expected);
}

static void test_remedies(void) {
        assert_remedy("checks: [" WEB "}]\nalerts: []", "quctl alert add");
        assert_remedy(WITH("", ", disabled: true"), "quctl alert enable ops");
        assert_remedy(WITH("", "}, {id: a2, name: our chat, type: command"),
                        "quctl alert edit 'our chat' --default");
        assert_remedy(WITH("", ", tags: [shop]"), "quctl alert edit ops --tags ''");
        assert_remedy(WITH(", probes: 2", ""), "quctl check edit web --probes 3");
        assert_remedy("probes: 1", "quctl cluster edit --probes 3");
        assert_remedy(WITH(", depends_on: [db]}, {id: c2, name: db, type: tcp, disabled: true", ""),
                        "quctl check enable db");
        assert_remedy(WITH(", depends_on: [db]}, {id: c2, name: db, type: tcp, after: 5m", ""),
                        "quctl check edit web --after 5m0s");
        assert_remedy(WINDOW("all: true, start: '2020-01-01T00:00:00Z'"),
                        "quctl maintenance edit w --at TIME");
}

#define PAGE(fields) WITH("", "") "pages: [{id: p1, name: p, " fields "}]"

static void test_tags_of_pages(void) {
        assert_warnings(PAGE("tags: [shop]"), "");
        assert_warnings(PAGE("groups: [{name: g, tags: [shpo]}]"),
                        "page p selects the tag shpo, which no enabled check has");
        /* The page may wait for the next check with the tag. */
        assert_warnings_at(PAGE("tags: [shop]"),
                        WITH(", disabled: true", "") "pages: [{id: p1, name: p, tags: [shop]}]", NOW, "");
}

#define DISKS(nodes)                                                                                        \
        "peers: [{node_id: n1, name: a, advertise: 'a:1'}, {node_id: n2, name: b, advertise: 'b:1'},"       \
        " {node_id: n3, name: c, advertise: 'c:1'}]\n"                                                      \
        "checks: [{id: c1, name: disks, type: exec, target: check_disk, nodes: [" nodes "]}]"
#define OUTVOTED "each node probes its own host for check disks, so the votes are about different services"

static void test_separate_disks(void) {
        _cleanup_(document_freep) Document *document = parse(DISKS("c, b"));
        g_autoptr(GPtrArray) warnings = warnings_find(document, /* before= */ NULL, NOW);

        assert_warnings(DISKS(""), ""); /* it stands for each host */
        assert_warnings(DISKS("c, b"), OUTVOTED);
        assert_warnings(DISKS("b, n2"), "");
        assert_warnings_at(DISKS(""), DISKS("a, b, c"), NOW, OUTVOTED);
        g_assert_true(g_regex_match_simple("quptime-beat host.*--nodes b",
                        ((const ConfigWarning *) warnings->pdata[0])->advice, 0, 0));
}

static void test_own_host_of_commands(void) {
        enum { OWN, UNCLEAR, OTHER };
        static const struct {
                const char *command;
                int subject;
        } cases[] = {
                { "check_disk -w 10% -c 5% -p /", OWN },
                { "/usr/lib/nagios/plugins/check_procs -c 1: -a app.py", OWN },
                { "check_systemd -u nginx.service", OWN },
                { "check_backups -w 1.5 -d /srv/backups -h", UNCLEAR },
                { "check_shop", UNCLEAR },
                { "check_shop --timeout 5", UNCLEAR },
                { "check_api --proxy localhost:3128 shop", UNCLEAR },
                { "check_replica -H localhost --master db.example.com", UNCLEAR },
                { "ssh db check_http -H localhost", UNCLEAR },
                { "on_host monitor@db pg_isready -h /run/postgresql", UNCLEAR },
                { "check_load -H db", OTHER },
                { "check_backups localhost", OWN },
                { "mariadb-admin -h localhost ping", OWN },
                { "check_pgsql -H localhost -d app --extra-opts=@/etc/db.ini", OWN },
                { "check_http -H127.0.0.1", OWN },
                { "pg_isready -h /run/postgresql", OWN },
                { "grpc_health_probe -addr=[::1]:50051", OWN },
                { "check_ssh gateway", UNCLEAR },
                { "check_ssh -p 22 -4 gateway", UNCLEAR },
                { "check_api --target gateway", UNCLEAR },
                { "check_api --address=gateway", UNCLEAR },
                { "hurl --test /etc/shop.hurl", UNCLEAR },
                { "check_mysql --extra-opts=@/etc/db.ini", UNCLEAR },
                { "check_by_ssh -H db -C 'check_http -H localhost'", UNCLEAR },
                { "check_by_ssh -H db -C 'check_disk -p /'", OTHER },
                { "check_ping -Hdb", OTHER },
                { "mariadb-admin -hdb ping", OTHER },
                { "check_api -t 5 192.0.2.1:50051", OTHER },
                { "check_api [2001:db8::1]:50051", OTHER },
                { "check_http --hostname=db", OTHER },
                { "check_ssh 192.0.2.1", OTHER },
                { "check_redis cache.example.com 6379", OTHER },
                { "pg_isready -h db", OTHER },
                { "psql 'host=db user=monitor'", OTHER },
                { "grpcurl -plaintext api:50051 list", OTHER },
                { "curl -f http://shop/", OTHER },
        };
        _cleanup_(document_freep) Document *document = parse(DISKS(""));

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const Check check = { .type = CHECK_EXEC, .target = (char *) cases[i].command };

                g_test_message("%s", check.target);
                g_assert_cmpint(check_runs_on_its_node(&check), ==, cases[i].subject == OWN);
                g_assert_cmpint(check_means_several_hosts(&check, document->peers), ==,
                                cases[i].subject == UNCLEAR);
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/warnings/alerts", test_alerts);
        g_test_add_func("/warnings/ended-services", test_ended_services);
        g_test_add_func("/warnings/range-of-hours", test_range_of_hours);
        g_test_add_func("/warnings/star-key", test_star_key);
        g_test_add_func("/warnings/nodes", test_nodes);
        g_test_add_func("/warnings/checks", test_checks);
        g_test_add_func("/warnings/only-a-new-schedule-is-refused", test_only_a_new_schedule_is_refused);
        g_test_add_func("/warnings/windows", test_windows);
        g_test_add_func("/warnings/endless-windows", test_endless_windows);
        g_test_add_func("/warnings/sizes", test_sizes);
        g_test_add_func("/warnings/tags", test_tags);
        g_test_add_func("/warnings/unstable", test_unstable);
        g_test_add_func("/warnings/delays-and-hours", test_delays_and_hours);
        g_test_add_func("/warnings/shifts", test_shifts_leave_no_gap);
        g_test_add_func("/warnings/shared-checks", test_shared_checks);
        g_test_add_func("/warnings/topic-in-server", test_topic_in_server);
        g_test_add_func("/warnings/link-on-loopback", test_link_on_loopback);
        g_test_add_func("/warnings/remedies", test_remedies);
        g_test_add_func("/warnings/tags-of-pages", test_tags_of_pages);
        g_test_add_func("/warnings/separate-disks", test_separate_disks);
        g_test_add_func("/warnings/own-host-of-commands", test_own_host_of_commands);
        return g_test_run();
}
