/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/merge.h"
#include "config/secrets.h"
#include "config/settings.h"
#include "config/validate.h"
#include "config/yaml.h"
#include "model/info.h"
#include "wire/codec.h"

static Document *parse(const char *fields) {
        g_autofree char *text = g_strdup_printf("alerts: [{id: a, name: ops, %s}]", fields);
        void *document;

        g_assert_cmpint(yaml_parse(&document_type, text, strlen(text), &document, NULL), ==, 0);
        return document;
}

static Document *bound(const char *fields) {
        Document *document = parse(fields);

        g_assert_cmpint(document_bind(document, NULL, NULL, NULL), ==, 0);
        return document;
}

static void test_errors(void) {
        static const struct {
                const char *fields, *error;
        } cases[] = {
                { "type: slak", "type: unknown" },
                { "type: slack", "url: missing (" },
                { "type: slack, url: hunter2", "url: the URL does not begin" },
                { "topik: x, type: ntfy", "alerts[0]: no such field \"topik\"; did you mean \"topic\"?" },
                { "type: ntfy, topic: hunter2/", "topic: does not match" },
                { "type: ntfy, topic: x, token: \"hunter2\\r\\nA: b\"",
                                "token: contains a control character" },
                { "type: ntfy, topic: x, server: {credential: c}", "server: not a secret" },
                { "type: ntfy, topic: x, server: 'https://u:hunter2@h'", "server: this URL is not secret" },
                { "type: seven, key: k, to: [1, 1]", "to: entries must be unique" },
                { "type: seven, key: k, to: [1, x]", "to: does not match" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(document_freep) Document *document = parse(cases[i].fields);
                _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
                g_autofree char *text = NULL;

                g_assert_cmpint(document_bind(document, NULL, NULL, &fault), <, 0);
                text = diagnostic_to_string(fault, NULL);
                g_test_message("%s", text);
                g_assert_nonnull(strstr(text, cases[i].error));
                g_assert_null(strstr(text, "hunter2"));
        }
}

#define NTFY "type: ntfy, topic: old"
#define KEPT "type: ntfy, topic: {kept: true}"

/* expected: the differences, or the error */
static void assert_merge(const char *ours, const char *theirs, const char *expected) {
        _cleanup_(document_freep) Document *base = bound(NTFY), *edited = bound(ours),
                                           *current = bound(theirs), *merged = NULL;
        g_autofree char *text = NULL;

        if (document_merge(base, edited, current, NULL, NULL, &merged, &text) >= 0) {
                g_autoptr(GPtrArray) differences = document_diff(current, merged);

                text = document_diff_text(differences);
        }
        g_assert_cmpstr(text, ==, expected);
}

static void test_merge(void) {
        assert_merge(KEPT ", priority: 5", NTFY ", token: t",
                        "~ alert \"ops\": priority: (none) -> \"5\"\n");
        assert_merge("type: ntfy, topic: new", NTFY, "~ alert \"ops\": topic: *** -> ***\n");
        assert_merge(KEPT ", priority: 5", NTFY ", priority: 1",
                        "alert \"ops\": priority was changed here and in the cluster, to different values");
}

static void test_redirect(void) {
        assert_merge(KEPT ", server: 'https://h'", NTFY,
                        "alerts[0].topic: the server has changed; enter this secret again");
        assert_merge(NTFY ", server: 'https://h'", NTFY ", token: t",
                        "alert \"ops\": token: the server has changed; enter this secret again");
        assert_merge(NTFY ", server: 'https://h'", NTFY,
                        "~ alert \"ops\": server: (none) -> \"https://h\"\n");
}

/* ---- the alert's own fields ---- */

#define PEM "'-----BEGIN CERTIFICATE-----'"
#define MAIL "type: smtp, smtp_host: mx.example.com, smtp_from: a@example.com, smtp_to: b@example.com"
#define OAUTH_AT(url) MAIL ", smtp_user: a, smtp_starttls: true, oauth_client: c, oauth_url: '" url "'"
#define OAUTH OAUTH_AT("https://id.example.com/token")

static void test_own_fields(void) {
        _cleanup_(document_freep) Document *document =
                        bound(NTFY ", after: 90m, tags: 'a, b', time_zone: UTC");
        const Alert *alert = document->alerts->pdata[0];
        g_autofree char *sent = codec_encode_text_as(&alert_type, alert, CODEC_PEOPLE);

        g_assert_cmpuint(alert->after_usec, ==, 90 * USEC_PER_MINUTE);
        g_assert_cmpuint(alert->settings->len, ==, 1);
        g_assert_true(g_str_has_suffix(sent, "\"topic\":\"old\",\"tags\":[\"a\",\"b\"],"
                                             "\"after\":\"1h30m0s\",\"time_zone\":\"UTC\"}"));
}

static void test_preset_keeps_its_names(void) {
        static const char text[] = "title: T\ndocs: d\nurl: https://example.com/\njson: {}\nfields:\n"
                                   "  tags: {help: h}\n  after: {help: h}\n  hours: {help: h}\n  ca: {help: "
                                   "h, secret: true}\n";
        _cleanup_(document_freep) Document *document =
                        parse("type: mine, tags: 'a, b', after: 90m, hours: 9-17, ca: hush, time_zone: UTC");
        _cleanup_(document_freep) Document *list = parse("type: mine, tags: [a], after: x, hours: x, ca: x");
        g_autoptr(GPtrArray) presets = g_ptr_array_new_with_free_func(preset_free_item);
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        _cleanup_(alert_info_freep) AlertInfo *shown = NULL;
        const Alert *alert = document->alerts->pdata[0];
        g_autofree char *json = NULL;
        Preset *preset;

        g_assert_cmpint(preset_parse("mine", text, &preset, NULL, NULL), ==, 0);
        g_ptr_array_add(presets, preset);
        g_assert_cmpint(document_bind(document, NULL, presets, NULL), ==, 0);
        json = codec_encode_text_as(&alert_type, alert, CODEC_SHOWN);
        g_assert_cmpint(codec_decode_as(&alert_info_type, json, strlen(json), CODEC_SHOWN, (void **) &shown,
                                        NULL),
                        ==, 0);
        for (const Alert *const *p = (const Alert *[]){ alert, &shown->alert, NULL }; *p; p++) {
                g_assert_cmpstr(alert_setting(*p, "tags")->value, ==, "a, b");
                g_assert_cmpstr(alert_setting(*p, "after")->value, ==, "90m");
                g_assert_cmpstr(alert_setting(*p, "hours")->value, ==, "9-17");
                g_assert_cmpstr(alert_setting(*p, "ca")->value, ==, "hush");
                g_assert_true(!(*p)->tags && (*p)->after_usec == 0 && !(*p)->hours && !(*p)->ca);
                g_assert_cmpstr((*p)->time_zone, ==, "UTC");
        }
        g_assert_cmpint(document_bind(list, NULL, presets, &fault), <, 0);
        g_assert_nonnull(strstr(fault->text, "the preset has a field of this name"));
}

static void test_rules_of_own_fields(void) {
        static const struct {
                const char *fields, *error;
        } cases[] = {
                { NTFY ", after: 24h, hours: 'Mon..Fri 00:00 UTC', hours_for: 24h, ca: " PEM, NULL },
                { NTFY ", after: soon", "after: the value is not a duration" },
                { NTFY ", after: 24h1s", "after: too long" },
                { NTFY ", tags: [a b]", "tags: an entry is not a tag" },
                { NTFY ", hours: '08:00 UTC'", "hours_for: missing" },
                { NTFY ", hours_for: 1h", "hours: missing" },
                { NTFY ", hours: '08:00 UTC', hours_for: 32d", "hours_for: out of range" },
                { NTFY ", hours: '08:00', hours_for: 1h", "hours: the time zone is missing" },
                { NTFY ", hours: 9-17, hours_for: 8h", "hours: a range is not possible" },
                { NTFY ", hours: 'Mon-Fri 09:00 - 17:00 UTC', hours_for: 8h",
                                "hours: a range is not possible" },
                { NTFY ", hours: lunch, hours_for: 1h", "hours: " },
                { NTFY ", time_zone: Mars/Olympus", "time_zone: unknown time zone" },
                { NTFY ", ca: hunter2", "ca: contains no certificate" },
                { NTFY ", oauth_client: c", "oauth_client: not a field of ntfy alerts" },
                { MAIL ", ca: " PEM, "ca: the alert verifies no certificate" },
                { MAIL ", smtp_implicit_tls: true, ca: " PEM, NULL },
                { MAIL ", oauth_scope: s", "oauth_url: missing" },
                { OAUTH, "oauth_secret: missing" },
                { OAUTH ", oauth_secret: {credential: c}", NULL },
                { OAUTH ", oauth_secret: s, smtp_password: hunter2", "smtp_password: cannot be combined" },
                { OAUTH_AT("http://127.0.0.1:8080/") ", oauth_secret: s", NULL },
                { OAUTH_AT("http://id.example.com/") ", oauth_secret: s",
                                "oauth_url: the secret would be sent" },
                { OAUTH_AT("https://c:hunter2@id.example.com/") ", oauth_secret: s",
                                "oauth_url: the URL cannot" },
                { MAIL ", smtp_user: a, oauth_url: 'https://h/', oauth_client: c, oauth_secret: s",
                                "smtp_starttls: a token" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                _cleanup_(document_freep) Document *document = parse(cases[i].fields);
                _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
                g_autofree char *text = NULL;

                if (document_bind(document, NULL, NULL, &fault) < 0 ||
                                document_validate(document, &fault) < 0 ||
                                document_validate_usable(document, NULL, &fault) < 0)
                        text = diagnostic_to_string(fault, NULL);
                if (!text || !cases[i].error || !strstr(text, cases[i].error) || strstr(text, "hunter2"))
                        g_assert_cmpstr(text, ==, cases[i].error);
        }
}

/* The field whose secret is needed again, or NULL. */
static const char *needed_again(const char *before, const char *after) {
        _cleanup_(document_freep) Document *base = bound(before), *edited = bound(after);
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;

        return document_resolve_secrets(edited, base, &fault) < 0
                               ? g_intern_string(strchr(fault->field, '.') + 1)
                               : NULL;
}

static void test_secret_is_needed_again(void) {
        static const char oauth[] = OAUTH ", oauth_secret: s";

        g_assert_null(needed_again(oauth, OAUTH ", oauth_secret: {kept: true}, after: 5m"));
        g_assert_cmpstr(needed_again(oauth, OAUTH_AT("https://id.example.com/other") ", oauth_secret: "
                                                                                     "{kept: true}"),
                        ==, "oauth_secret");
        g_assert_cmpstr(needed_again(oauth, OAUTH ", oauth_secret: {kept: true}, smtp_port: 25"), ==,
                        "oauth_secret");
        g_assert_cmpstr(needed_again(oauth, OAUTH ", oauth_secret: {kept: true}, ca: " PEM), ==,
                        "oauth_secret");
        g_assert_cmpstr(needed_again(MAIL ", smtp_port: 25, smtp_password: p, smtp_implicit_tls: true",
                                        MAIL ", smtp_port: 25, smtp_password: {kept: true}"),
                        ==, "smtp_password");
        g_assert_cmpstr(needed_again(NTFY, KEPT ", ca: " PEM), ==, "topic");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/config/settings/errors", test_errors);
        g_test_add_func("/config/settings/merge", test_merge);
        g_test_add_func("/config/settings/redirect", test_redirect);
        g_test_add_func("/config/settings/own-fields", test_own_fields);
        g_test_add_func("/config/settings/preset-keeps-its-names", test_preset_keeps_its_names);
        g_test_add_func("/config/settings/rules-of-own-fields", test_rules_of_own_fields);
        g_test_add_func("/config/settings/secret-is-needed-again", test_secret_is_needed_again);
        return g_test_run();
}
