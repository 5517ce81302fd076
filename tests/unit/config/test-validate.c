/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <errno.h>
#include <glib.h>
#include <string.h>

#include "../kinds.h"
#include "base/limits.h"
#include "config/settings.h"
#include "config/validate.h"
#include "config/yaml.h"

static int validate(Document *document, Diagnostic **reterr) {
        return document_validate(document, reterr) ?: document_bind(document, NULL, NULL, reterr);
}

/* A document with the given text is refused with that diagnostic; NULL: it is accepted. */
static void assert_document(const char *text, const char *expected) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(document_freep) Document *document = NULL;
        g_autofree char *got = NULL;
        void *parsed = NULL;

        g_assert_cmpint(yaml_parse(&document_type, text, strlen(text), &parsed, &diagnostic), ==, 0);
        document = parsed;
        if (!expected) {
                if (validate(document, &diagnostic) < 0)
                        g_error("%s: %s", text, diagnostic_to_string(diagnostic, NULL));
                return;
        }
        g_assert_cmpint(validate(document, NULL), ==, -EINVAL);
        g_assert_cmpint(validate(document, &diagnostic), ==, -EINVAL);
        got = diagnostic_to_string(diagnostic, NULL);
        g_assert_cmpstr(got, ==, expected);
}

static void assert_check(const char *fields, const char *expected) {
        g_autofree char *text = g_strdup_printf("checks: [{id: c, name: n, %s}]\n", fields);
        g_autofree char *full = expected ? g_strconcat("checks[0].", expected, NULL) : NULL;

        assert_document(text, full);
}

static void assert_alert(const char *fields, const char *expected) {
        g_autofree char *text = g_strdup_printf("alerts: [{id: a, name: n, %s}]\n", fields);
        g_autofree char *full = expected ? g_strconcat("alerts[0].", expected, NULL) : NULL;

        assert_document(text, full);
}

static void test_times(void) {
        assert_check("type: icmp, target: h", NULL);
        assert_check("type: icmp, target: h, interval: 1s", NULL);
        assert_check("type: icmp, target: h, interval: 24h", NULL);
        assert_check("type: icmp, target: h, interval: 999ms",
                        "interval: 999ms is too short; use at least 1s");
        assert_check("type: icmp, target: h, interval: 24h0m0.1s",
                        "interval: 24h0m0.1s is too long; use at most 24h");
        assert_check("type: icmp, target: h, timeout: 100ms", NULL);
        assert_check("type: icmp, target: h, timeout: 99ms",
                        "timeout: 99ms is too short; use at least 100ms");
        assert_check("type: icmp, target: h, interval: 5s, timeout: 5s", NULL);
        assert_check("type: icmp, target: h, interval: 5s, timeout: 5001ms",
                        "timeout: 5.001s is longer than the interval; use at most 5s, or a longer interval");
        assert_check("type: icmp, target: h, timeout: 31s",
                        "timeout: 31s is longer than the interval; use at most 30s, or a longer interval");
}

static void test_targets(void) {
        static const char *const good[] = {
                "http, target: 'http://h'",
                "http, target: 'HTTPS://example.com:8443/a?b#c'",
                "http, target: 'https://u:p@h/'",
                "http, target: 'http://[::1]:80/'",
                "http, target: 'http://h?x=@'",
                "tcp, target: 'h:1'",
                "tcp, target: '[2001:db8::1]:5432'",
                "icmp, target: '2001:db8::1'",
                "icmp, target: 'fe80::1%eth0'",
                "icmp, target: bücher.example",
                "tcp, target: '0.255.10.1:1'",
                "icmp, target: '4711'",
                "http, target: 'http://10.0.0.3/1.2'",
                "icmp, target: 10.0.0.300.example.com",
        };
        static const struct {
                const char *fields, *expected;
        } bad[] = {
                { "http", "missing; for example https://example.com/" },
                { "tcp", "missing; for example db.example.com:5432" },
                { "icmp", "missing; for example gw.example.com" },
                { "http, target: h", "the URL does not begin with http:// or https://; use a URL such as "
                                     "https://www.example.com/path" },
                { "http, target: 'ftp://h'", "the URL does not begin with http:// or https://; use a URL "
                                             "such as https://www.example.com/path" },
                { "http, target: 'http://h/a b'",
                                "the URL contains a space or control character (write a space as %20); use "
                                "a URL such as https://www.example.com/path" },
                { "http, target: 'http:///x'", "the URL has no valid host name; use a URL such as "
                                               "https://www.example.com/path" },
                { "http, target: 'http://a@/x'", "the URL has no valid host name; use a URL such as "
                                                 "https://www.example.com/path" },
                { "http, target: 'http://h:0/'", "the URL has a port outside the range 1 to 65535; use a "
                                                 "URL such as https://www.example.com/path" },
                { "http, target: 'http://[::1/'", "the URL has an invalid IPv6 address in brackets; use a "
                                                  "URL such as https://www.example.com/path" },
                { "http, target: 'http://[::1]x/'", "the URL has a port outside the range 1 to 65535; use a "
                                                    "URL such as https://www.example.com/path" },
                { "http, target: 'http://***@h/'", "the URL contains ***, but there is no user and password "
                                                   "to keep; enter them" },
                { "tcp, target: h", "the value is not host:port; for example db.example.com:5432 or "
                                    "[2001:db8::1]:5432" },
                { "icmp, target: 'http://h'", "use a host without a scheme, such as 192.0.2.1" },
                { "icmp, target: 'h:80'", "use a host without a port, such as 192.0.2.1" },
                { "tcp, target: 'https://user:pass@h/'", "the value is not host:port; for example "
                                                         "db.example.com:5432 or [2001:db8::1]:5432" },
                { "icmp, target: 'user:pass@h'", "the value is not a host name or address" },
                { "icmp, target: 'a b'", "the value is not a host name or address" },
                { "icmp, target: '::'", NULL },
                { "icmp, target: 10.0.0.300", "\"10.0.0.300\" is not an IPv4 address; use four numbers from "
                                              "0 to 255, such as 192.0.2.1" },
                { "tcp, target: '10.0.01.3:80'", "\"10.0.01.3\" is not an IPv4 address; use four numbers "
                                                 "from 0 to 255, such as 192.0.2.1" },
                { "http, target: 'http://u:p@10.0.0:80/'", "\"10.0.0\" is not an IPv4 address; use four "
                                                           "numbers from 0 to 255, such as 192.0.2.1" },
                { "icmp, target: '1.2.3.4.5'", "\"1.2.3.4.5\" is not an IPv4 address; use four numbers from "
                                               "0 to 255, such as 192.0.2.1" },
                { "icmp, target: '-c'", "the value is not a host name or address" },
        };
        g_autofree char *text = NULL, *url = NULL, *fill = g_strnfill(TARGET_MAX_BYTES, 'x');

        for (size_t i = 0; i < G_N_ELEMENTS(good); i++) {
                g_autofree char *fields = g_strconcat("type: ", good[i], NULL);

                assert_check(fields, NULL);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(bad); i++) {
                g_autofree char *fields = g_strconcat("type: ", bad[i].fields, NULL);
                g_autofree char *expected =
                                bad[i].expected ? g_strconcat("target: ", bad[i].expected, NULL) : NULL;

                assert_check(fields, expected);
        }
        url = g_strconcat("http://h/", fill, NULL);
        g_assert_cmpint(target_validate(CHECK_HTTP, url, &text), ==, -EINVAL);
        g_assert_cmpstr(text, ==, "longer than 2048 bytes");
        g_assert_cmpint(target_validate(_CHECK_KIND_MAX, "h", NULL), ==, -EINVAL);
}

static void test_expectation(void) {
        assert_check("type: http, target: 'http://h', expect_status: 100, body_match: \"a\\n\\tb\"", NULL);
        assert_check("type: http, target: 'http://h', expect_status: 599", NULL);
        assert_check("type: http, target: 'http://h', expect_status: 99",
                        "expect_status: the value is not an HTTP status; use 100 to 599, or a set such as "
                        "200,300-399");
        assert_check("type: http, target: 'http://h', expect_status: 600",
                        "expect_status: the value is not an HTTP status; use 100 to 599, or a set such as "
                        "200,300-399");
        assert_check("type: tcp, target: 'h:1', expect_status: 200",
                        "expect_status: not a field of tcp checks; remove it");
        assert_check("type: icmp, target: h, body_match: x",
                        "body_match: not a field of icmp checks; remove it");
        assert_check("type: http, target: 'http://h', body_match: \"\\x01\"",
                        "body_match: contains a control character other than tab and line break; remove it");
}

static void test_names(void) {
        g_autofree char *longest = g_strnfill(NAME_MAX_BYTES, 'n');
        g_autofree char *longer = g_strnfill(NAME_MAX_BYTES + 1, 'n');
        static const struct {
                const char *name, *expected;
        } bad[] = {
                { NULL, "missing; enter a name" },
                { "", "missing; enter a name" },
                { " a", "begins or ends with a space; remove it" },
                { "a ", "begins or ends with a space; remove it" },
                { "a\xC2\xA0", "begins or ends with a space; remove it" },
                { "a\nb", "contains a control character; remove it" },
                { "a\x7F", "contains a control character; remove it" },
                { "a\xC2\x80", "contains a control character; remove it" },
                { "\xFF", "not valid UTF-8" },
        };
        g_autofree char *text = NULL;

        g_assert_cmpint(name_validate("größe 3 (neu)", NULL), ==, 0);
        g_assert_cmpint(name_validate(longest, NULL), ==, 0);
        g_assert_cmpint(name_validate(longer, &text), ==, -EINVAL);
        g_assert_cmpstr(text, ==, "longer than 128 bytes; shorten it");
        for (size_t i = 0; i < G_N_ELEMENTS(bad); i++) {
                g_autofree char *got = NULL;

                g_assert_cmpint(name_validate(bad[i].name, &got), ==, -EINVAL);
                g_assert_cmpstr(got, ==, bad[i].expected);
        }
}

static void test_alerts(void) {
        static const char smtp[] = "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: [c@d]";
        static const struct {
                const char *fields, *expected;
        } cases[] = {
                { smtp, NULL },
                { "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: [c@d], smtp_port: 65535", NULL },
                { "type: smtp, smtp_host: '::1', smtp_from: a@b, smtp_to: ['c@[192.0.2.1]']", NULL },
                { "type: smtp", "smtp_host: missing; enter the name or address of the mail server" },
                { "type: smtp, smtp_host: 'mx:25'", "smtp_host: not a host name or address; set the port in "
                                                    "smtp_port (--smtp-port)" },
                { "type: smtp, smtp_host: mx, smtp_port: 65536",
                                "smtp_port: 65536 is not a port; use 1 to 65535 (default: 587)" },
                { "type: smtp, smtp_host: mx",
                                "smtp_from: missing; enter an address such as ops@example.com" },
                { "type: smtp, smtp_host: mx, smtp_from: a@b",
                                "smtp_to: missing; enter at least one address" },
                { "type: smtp, smtp_host: mx, smtp_from: 'A <a@b>', smtp_to: [c@d]",
                                "smtp_from: not a bare mail address; use the form ops@example.com, without "
                                "a name, spaces or brackets" },
                { "type: smtp, smtp_host: mx, smtp_from: root, smtp_to: [c@d]",
                                "smtp_from: the value is not a mail address such as ops@example.com" },
                { "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: [jürgen@c]",
                                "smtp_to: only ASCII addresses are supported; write the domain as xn--…, or "
                                "use another address" },
                { "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: ['a:b@c']",
                                "smtp_to: the value is not a mail address such as ops@example.com" },
                { "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: ['a@[::1', 'a@b']",
                                "smtp_to: the address has no mail domain after the @" },
                { "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: ['a@b@c']",
                                "smtp_to: the value is not a mail address such as ops@example.com" },
                { "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: ['a@b:25']",
                                "smtp_to: the address has no mail domain after the @" },
                { "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: [\"a@b\\r\\nX\"]",
                                "smtp_to: " LINE_BREAK_TEXT },
                { "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: ['']",
                                "smtp_to: contains an empty entry; remove it" },
                { "type: smtp, smtp_password: {kept: true}",
                                "smtp_password: there is no value to keep; enter the secret" },
                { "type: discord, smtp_starttls: true",
                                "smtp_starttls: not a field of discord alerts; remove it" },
                { "type: discord", "url: missing (Channel's webhook, https://discord.com/api/webhooks/…)" },
                { "type: discord, url: {credential: hook}", NULL },
                { "type: smtp, smtp_host: mx, smtp_from: a@b, smtp_to: [c@d], smtp_password: {credential: "
                  "x}",
                                NULL },
                { "type: smtp, smtp_password: \"\\x01credential a/b\"",
                                "smtp_password: invalid credential name; use 1 to 255 printable ASCII "
                                "characters without : and /" },
                { "type: discord, url: 'https://h/x'", NULL },
                { "type: discord, url: 'http://127.0.0.1:8080/x'", NULL },
                { "type: discord, url: 'http://[::1]/x'", NULL },
                { "type: discord, url: 'http://localhost/x'", NULL },
                { "type: discord, url: 'http://127.example.com/x'",
                                "url: http:// would send the secret unencrypted; use https:// "
                                "(http:// is allowed only for localhost)" },
                { "type: discord, url: 'x://secret'",
                                "url: the URL does not begin with http:// or https://" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_alert(cases[i].fields, cases[i].expected);
}

static void test_peers(void) {
        assert_document("peers: [{node_id: a}, {node_id: b, advertise: 'h:1'}]\n", NULL);
        assert_document("peers: [{node_id: a}, {node_id: a}]\n",
                        "peers[1].node_id: \"a\" is used twice; every entry needs its own ID");
        assert_document("peers: [{node_id: ' a'}]\n",
                        "peers[0].node_id: begins or ends with a space; remove it");
        assert_document("peers: [{node_id: a, advertise: h}]\n",
                        "peers[0].advertise: \"h\" is not host:port; for example alpha.example.com:9901 or "
                        "[2001:db8::1]:9901");
        assert_document("peers: [{node_id: a, fingerprint: 'sha256:00'}]\n",
                        "peers[0].fingerprint: not a fingerprint; use sha256: followed by 64 hexadecimal "
                        "digits");
        assert_document("peers:\n"
                        "  - {node_id: a, fingerprint: "
                        "'sha256:0000000000000000000000000000000000000000000000000000000000000000'}\n"
                        "  - {node_id: b, fingerprint: "
                        "'sha256:0000000000000000000000000000000000000000000000000000000000000000'}\n",
                        "peers[1].fingerprint: another node has the same fingerprint; every node needs its "
                        "own key");
        assert_document("peers: [{node_id: a, cert_pem: \"x\\ny\"}]\n", NULL);

        Peer nobody = {};
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        g_assert_cmpint(peer_validate(&nobody, &diagnostic), ==, -EINVAL);
        g_assert_cmpstr(diagnostic->text, ==, "missing; required for every peer");
}

static void test_document(void) {
        assert_document("election_timeout: 300ms\n", NULL);
        assert_document("election_timeout: 10s\n", NULL);
        assert_document("election_timeout: 299ms\n",
                        "election_timeout: 299ms is out of range; use 300ms to 10s (default: 1s)");
        assert_document("election_timeout: 10.1s\n",
                        "election_timeout: 10.1s is out of range; use 300ms to 10s (default: 1s)");
        assert_document("checks: [{name: a, type: icmp, target: h}]\n",
                        "checks[0].id: missing; every entry needs an ID");
        assert_document("checks:\n- {id: 1, name: a, type: icmp, target: h}\n- {id: 1, name: b, type: icmp, "
                        "target: h}\n",
                        "checks[1].id: \"1\" is used twice; every entry needs its own ID");
        assert_document("checks:\n- {id: 1, name: a, type: icmp, target: h}\n- {id: 2, name: a, type: icmp, "
                        "target: h}\n",
                        "checks[1].name: \"a\" is already in use; choose another name");
        assert_document("checks:\n- {id: 1, name: 2, type: icmp, target: h}\n- {id: 2, name: a, type: icmp, "
                        "target: h}\n",
                        "checks[0].name: \"2\" is the ID of another entry; choose another name");
        assert_document("checks: [{id: 1, name: 1, type: icmp, target: h}]\n", NULL);
        assert_document("checks: [{id: 1, name: a, type: icmp, target: h, alert_ids: [x]}]\n",
                        "checks[0].alert_ids: there is no alert \"x\"; add it first, or remove it from the "
                        "list");
        assert_document("checks: [{id: 1, name: a, type: icmp, target: h, suppress_alert_ids: [x]}]\n",
                        "checks[0].suppress_alert_ids: there is no alert \"x\"; add it first, or remove it "
                        "from the list");
        assert_document("checks: [{id: 1, name: a, type: icmp, target: h, alert_ids: [ops], "
                        "suppress_alert_ids: [9]}]\n"
                        "alerts: [{id: 9, name: ops, type: discord, url: 'https://h'}]\n",
                        NULL);
}

static void test_counts(void) {
        _cleanup_(document_freep) Document *document = document_new();
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        Check check = {
                .id = (char *) "i", .name = (char *) "n", .target = (char *) "h", .type = CHECK_ICMP
        };

        document->peers = object_list_new(&peer_type);
        for (unsigned i = 0; i <= PEERS_MAX; i++)
                g_ptr_array_add(document->peers, peer_new());
        g_assert_cmpint(document_validate(document, NULL), ==, -EINVAL);
        g_assert_cmpint(document_validate(document, &diagnostic), ==, -EINVAL);
        g_assert_cmpstr(diagnostic->text, ==, "65 entries; at most 64 are allowed");

        /* objects that did not come from a text */
        check.type = (CheckKind) -1;
        diagnostic = diagnostic_free(diagnostic);
        g_assert_cmpint(check_validate(&check, &diagnostic), ==, -EINVAL);
        g_assert_cmpstr(diagnostic->text, ==, and_kinds("unknown; use "));

        g_auto(GStrv) many = g_new0(char *, REFERENCES_MAX + 2);
        for (unsigned i = 0; i <= REFERENCES_MAX; i++)
                many[i] = g_strdup("x");
        check.alert_ids = many;
        diagnostic = diagnostic_free(diagnostic);
        g_assert_cmpint(check_validate(&check, &diagnostic), ==, -EINVAL);
        g_assert_cmpstr(diagnostic->text, ==, "65 entries; at most 64 are allowed");

        check.alert_ids = NULL;
        check.id = (char *) "\xFF";
        diagnostic = diagnostic_free(diagnostic);
        g_assert_cmpint(check_validate(&check, &diagnostic), ==, -EINVAL);
        g_assert_cmpstr(diagnostic->text, ==, "not valid UTF-8");

        g_autofree char *id = g_strnfill(NAME_MAX_BYTES + 1, 'x');
        check.id = id;
        diagnostic = diagnostic_free(diagnostic);
        g_assert_cmpint(check_validate(&check, &diagnostic), ==, -EINVAL);
        g_assert_cmpstr(diagnostic->text, ==, "129 bytes long; at most 128 are allowed");

        Alert alert = { .name = (char *) "n" };
        diagnostic = diagnostic_free(diagnostic);
        g_assert_cmpint(alert_validate(&alert, &diagnostic), ==, -EINVAL);
        g_assert_cmpstr(diagnostic->field, ==, "type");
}

#define HTTP "type: http, target: 'https://h', "
#define OAUTH "oauth_url: 'http://localhost/', oauth_client: c, oauth_secret: hush, "
#define DNS "type: dns, target: h, "
#define CERT "client_cert: '-----BEGIN CERTIFICATE-----', "

static void test_probe_settings(void) {
        static const char *const cases[][2] = {
                { HTTP "expect_status: 300-200", "expect_status" },
                { HTTP "expect_status: '200,'", "expect_status" },
                { HTTP "expect_status: 2xx", "expect_status" },
                { HTTP "method: 'GET /x'", "method" },
                { HTTP "method: TRACE", "method" },
                { HTTP "method: HEAD, json: [a=b]", "method" },
                { HTTP "headers: [hush]", "headers" },
                { HTTP "headers: [\"A: b\\nC: d\"]", "headers" },
                { HTTP "headers: ['X-API-Key: hush']", "headers" },
                { HTTP "headers: ['Authorization: hush']", "headers" },
                { HTTP "headers: ['Content-Length: 1']", "headers" },
                { HTTP "secret_headers: \"A: b\\nhush\"", "secret_headers" },
                { HTTP "secret_headers: \"A: hush\\rB: c\"", "secret_headers" },
                { HTTP "secret_headers: 'Host: hush'", "secret_headers" },
                { HTTP "data: a, secret_data: hush", "secret_data" },
                { HTTP "user: 'joe:hush'", "user" },
                { HTTP "password: hush", "user" },
                { HTTP "user: joe, bearer: hush", "bearer" },
                { HTTP "bearer: Bearer hush", "bearer" },
                { HTTP "oauth_secret: hush", "oauth_url" },
                { HTTP "oauth_url: 'https://a/', oauth_secret: hush", "oauth_client" },
                { HTTP "oauth_url: 'https://a/', oauth_client: c", "oauth_secret" },
                { HTTP "oauth_params: [a=b]", "oauth_url" },
                { HTTP OAUTH "oauth_params: [hush]", "oauth_params" },
                { HTTP OAUTH "oauth_params: ['audience: hush=']", "oauth_params" },
                { HTTP OAUTH "oauth_params: [a=b, grant_type=password]", "oauth_params" },
                { HTTP OAUTH "oauth_params: [client_secret=hush]", "oauth_params" },
                { HTTP OAUTH "oauth_params: [password=hush]", "oauth_params" },
                { HTTP OAUTH "proxy: 'http://proxy:3128'", "oauth_url" },
                { HTTP "oauth_url: 'http://a/', oauth_client: c, oauth_secret: hush", "oauth_url" },
                { HTTP "oauth_url: 'https://a/', oauth_client: c, oauth_secret: hush, bearer: b",
                                "oauth_url" },
                { HTTP "body_regex: '('", "body_regex" },
                { HTTP "json: [status]", "json" },
                { HTTP "json: ['a[=1']", "json" },
                { HTTP "json: ['a..b=1']", "json" },
                { HTTP "ca: /etc/ca.pem", "ca" },
                { HTTP "client_cert: '-----BEGIN CERTIFICATE----- PRIVATE KEY hush'", "client_cert" },
                { HTTP CERT "client_key: ''", "client_key" },
                { HTTP CERT "client_key: hush", "client_key" },
                { "type: mqtt, target: 'h:1', " CERT "client_key: 'PRIVATE KEY-----'", "client_cert" },
                { HTTP "slower_than: 10s", "slower_than" },
                { HTTP "ip: 5", "ip" },
                { HTTP "resolvers: ['ns.test:0']", "resolvers" },
                { "type: tcp, target: 'h:1', send: '\\x1'", "send" },
                { "type: dns, target: 192.0.2.53", "target" },
                { DNS "dns_rcode: fine", "dns_rcode" },
                { DNS "dns_exact: true", "dns_exact" },
                { DNS "dns_answers: ['192.0.2.1,192.0.2.2']", "dns_answers" },
                { DNS "dns_answers: ['::1']", "dns_answers" },
                { DNS "dns_answers: [192.0.2.1], dns_rcode: NXDOMAIN", "dns_answers" },
        };

        assert_check(HTTP "expect_status: 0, follow: off, resolvers: ['::1', '[::1]:54']", NULL);
        assert_check(HTTP "expect_status: '200, 300-399', method: PROPFIND", NULL);
        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *text = g_strdup_printf("{name: n, %s}", cases[i][0]);
                _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
                _cleanup_(check_freep) Check *check = NULL;

                g_test_message("%s", text);
                g_assert_cmpint(yaml_parse(&check_type, text, strlen(text), (void **) &check, &diagnostic),
                                ==, 0);
                g_assert_cmpint(check_validate(check, &diagnostic), ==, -EINVAL);
                g_assert_cmpstr(diagnostic->field, ==, cases[i][1]);
                g_assert_null(strstr(diagnostic->text, "hush"));
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/validate/times", test_times);
        g_test_add_func("/validate/targets", test_targets);
        g_test_add_func("/validate/expectation", test_expectation);
        g_test_add_func("/validate/names", test_names);
        g_test_add_func("/validate/alerts", test_alerts);
        g_test_add_func("/validate/peers", test_peers);
        g_test_add_func("/validate/document", test_document);
        g_test_add_func("/validate/counts", test_counts);
        g_test_add_func("/validate/probe-settings", test_probe_settings);
        return g_test_run();
}
