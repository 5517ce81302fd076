/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>

#include "judge.h"

#define MAIL(rest)                                                                                          \
        "alerts: [{id: a1, name: ops, type: smtp, smtp_from: a@b.test, smtp_to: [c@b.test], " rest "}]"
#define LOGIN "smtp_user: u, smtp_password: p"
#define RELAY "smtp_host: mx.test, " LOGIN
#define OPEN_RELAY "smtp_host: mx.test"
#define OWN_NAME "smtp_host: localhost.localdomain"
#define REFUSAL "alerts[0].smtp_starttls: missing, and the stored alert has false"

static bool new_alert_requires_starttls(const char *text, HandEditInput how) {
        _cleanup_(document_freep) Document *merged = apply_text("", text, how, "+ alert \"ops\"\n");

        return ((const Alert *) merged->alerts->pdata[0])->smtp_starttls;
}

static void test_new_alert(void) {
        const HandEditInput ways[] = { APPLY, ADD, REPLACE, IN_PLACE };

        for (size_t i = 0; i < G_N_ELEMENTS(ways); i++) {
                g_assert_true(new_alert_requires_starttls(MAIL(RELAY), ways[i]));
                g_assert_true(new_alert_requires_starttls(MAIL(RELAY ", smtp_starttls: ~"), ways[i]));
                g_assert_false(new_alert_requires_starttls(MAIL(RELAY ", smtp_starttls: false"), ways[i]));
                g_assert_true(new_alert_requires_starttls(MAIL(OPEN_RELAY), ways[i]));
                g_assert_false(new_alert_requires_starttls(MAIL("smtp_host: localhost"), ways[i]));
                g_assert_false(new_alert_requires_starttls(MAIL(OWN_NAME), ways[i]));
                g_assert_true(new_alert_requires_starttls(MAIL(OWN_NAME ", " LOGIN), ways[i]));
                g_assert_false(new_alert_requires_starttls(MAIL("smtp_host: localhost, " LOGIN), ways[i]));
        }
        g_assert_false(new_alert_requires_starttls(MAIL(RELAY), ADOPT));
        g_assert_false(new_alert_requires_starttls(MAIL(OPEN_RELAY), ADOPT));
}

static void test_stored_alert(void) {
        assert_applied(MAIL(RELAY), MAIL(RELAY), APPLY, REFUSAL);
        assert_applied(MAIL(RELAY), MAIL(RELAY), REPLACE, REFUSAL);
        assert_applied(MAIL(OPEN_RELAY), MAIL(OPEN_RELAY), APPLY, REFUSAL);
        assert_applied(MAIL(OPEN_RELAY), MAIL(OPEN_RELAY), REPLACE, REFUSAL);
        assert_applied(MAIL("smtp_host: localhost"), MAIL("smtp_host: localhost"), APPLY, "");
        assert_applied(MAIL(RELAY), MAIL(RELAY), ADOPT, "");
        assert_applied(MAIL(RELAY), MAIL(RELAY ", smtp_starttls: false"), APPLY, "");
        assert_applied(MAIL(RELAY ", smtp_starttls: true"), MAIL(RELAY), APPLY, "");
        assert_applied(MAIL(RELAY ", smtp_port: 465"), MAIL(RELAY ", smtp_port: 465"), APPLY, "");
}

static void test_alert_begins_to_need_it(void) {
        static const char *const cases[][2] = {
                { MAIL(RELAY ", smtp_port: 465"), "~ alert \"ops\": smtp_port: 465 -> (none)\n" },
                { MAIL("smtp_host: localhost, " LOGIN),
                                "~ alert \"ops\": smtp_host: \"localhost\" -> \"mx.test\"\n" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *expected = g_strconcat(
                                cases[i][1], "~ alert \"ops\": smtp_starttls: false -> true\n", NULL);

                assert_applied(cases[i][0], MAIL(RELAY), APPLY, expected);
        }
}

static void test_cluster_yaml(void) {
        assert_applied(MAIL(RELAY), MAIL(RELAY ", default: true"), IN_PLACE,
                        "~ alert \"ops\": default: false -> true\n");
        assert_applied(MAIL(OPEN_RELAY), MAIL(OPEN_RELAY ", default: true"), IN_PLACE,
                        "~ alert \"ops\": default: false -> true\n");
        assert_applied(MAIL(RELAY ", smtp_starttls: false"), MAIL(RELAY), IN_PLACE, REFUSAL);
}

static void test_export(void) {
        static const char *const alerts[] = { MAIL(RELAY), MAIL(OPEN_RELAY) };

        for (size_t i = 0; i < G_N_ELEMENTS(alerts); i++) {
                _cleanup_(document_freep) Document *document = document_from(alerts[i]);
                g_autofree char *text = document_to(document);

                g_assert_nonnull(strstr(text, "    smtp_starttls: false\n"));
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/config/starttls/new-alert", test_new_alert);
        g_test_add_func("/config/starttls/stored-alert", test_stored_alert);
        g_test_add_func("/config/starttls/alert-begins-to-need-it", test_alert_begins_to_need_it);
        g_test_add_func("/config/starttls/cluster-yaml", test_cluster_yaml);
        g_test_add_func("/config/starttls/export", test_export);
        return g_test_run();
}
