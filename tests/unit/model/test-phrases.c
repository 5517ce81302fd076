/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The texts are those of 1.0.0. */

#include "model/incident.h"

static void test_released_texts(void) {
        g_assert_cmpint(incident_kind_of_id("web-certificate-3"), ==, INCIDENT_CERTIFICATE);
        g_assert_cmpint(incident_kind_of_id("ops-failing-1"), ==, INCIDENT_ALERT);
        g_assert_cmpint(incident_kind_of_id("web-unprobed-12"), ==, INCIDENT_UNPROBED);
}

static void test_names_are_no_phrases(void) {
        g_assert_cmpint(incident_kind_of_id("our-certificate-shop-3"), ==, INCIDENT_OUTAGE);
        g_assert_cmpint(incident_kind_of_id("web"), ==, INCIDENT_OUTAGE);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/model/phrases/released-texts", test_released_texts);
        g_test_add_func("/model/phrases/names-are-no-phrases", test_names_are_no_phrases);
        return g_test_run();
}
