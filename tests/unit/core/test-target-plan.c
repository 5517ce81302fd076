/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/target-plan.h"

static void test_each_term_waits_once(void) {
        Tenure tenure = {};

        g_assert_cmpuint(tenure_update(&tenure, false, 1, 50, 30), ==, USEC_INFINITY);
        g_assert_cmpuint(tenure_update(&tenure, true, 1, 100, 30), ==, 130);
        g_assert_cmpuint(tenure_update(&tenure, false, 1, 200, 30), ==, USEC_INFINITY);
        g_assert_cmpuint(tenure_update(&tenure, true, 1, 201, 30), ==, 130);
        g_assert_cmpuint(tenure_update(&tenure, true, 3, 300, 30), ==, 330);
}

static void expect(Check check, CheckState state, const char *expected) {
        g_autofree char *unit = target_of_check(&check, &(CheckStatus){ .state = state });

        g_assert_cmpstr(unit, ==, expected);
}

static void test_names(void) {
        g_autofree char *name = g_strnfill(236, 'a'),
                        *longest = g_strdup_printf("quptime-down@%s.target", name + 1);

        expect((Check){ .name = "my-web.1" }, CHECK_UP, "quptime-up@my-web.1.target");
        expect((Check){ .name = "a /@\\ä" }, CHECK_DOWN,
                        "quptime-down@a\\x20\\x2f\\x40\\x5c\\xc3\\xa4.target");
        expect((Check){ .name = "web" }, CHECK_UNKNOWN, NULL);
        expect((Check){ .name = "web", .disabled = true }, CHECK_DOWN, NULL);
        expect((Check){ .name = name + 1 }, CHECK_DOWN, longest);
        expect((Check){ .name = name }, CHECK_UP, NULL);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/target-plan/each-term-waits-once", test_each_term_waits_once);
        g_test_add_func("/target-plan/names", test_names);
        return g_test_run();
}
