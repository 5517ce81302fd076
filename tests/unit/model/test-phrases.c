/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The texts are those of 1.0.0. */

#include "model/phrases.h"

static void test_released_texts(void) {
        g_assert_cmpstr(phrase_after_abstentions("1 abstains: no route"), ==, "no route");
        g_assert_cmpstr(phrase_after_abstentions("12 abstain: TLS: too old"), ==, "TLS: too old");
        g_assert_null(phrase_after_abstentions("timeout; 1 abstains: no route"));
        g_assert_cmpstr(phrase_after_again("again, after maintenance"), ==, "after maintenance");
        g_assert_cmpstr(phrase_after_again("again"), ==, "");
        g_assert_cmpint(phrase_incident_kind("web-certificate-3"), ==, INCIDENT_CERTIFICATE);
        g_assert_cmpint(phrase_incident_kind("ops-failing-1"), ==, INCIDENT_ALERT);
        g_assert_cmpint(phrase_incident_kind("web-unprobed-12"), ==, INCIDENT_UNPROBED);
        g_assert_true(phrase_names_command("to reuse the host, run \"quctl node reset\""));
}

static void test_names_are_no_phrases(void) {
        g_assert_cmpint(phrase_incident_kind("our-certificate-shop-3"), ==, INCIDENT_OUTAGE);
        g_assert_cmpint(phrase_incident_kind("web"), ==, INCIDENT_OUTAGE);
        g_assert_false(phrase_names_command("alert ops: the credential pagerctl is missing on alpha"));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/model/phrases/released-texts", test_released_texts);
        g_test_add_func("/model/phrases/names-are-no-phrases", test_names_are_no_phrases);
        return g_test_run();
}
