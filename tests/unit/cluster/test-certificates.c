/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which edits of a check keep its certificate. */

#include "planner.h"

static void assert_keeps(const char *type, const char *target, const char *edit, bool keeps) {
        _cleanup_(planner_done) Planner p = { .value = fixture_value(0, 0, 0), .now = USEC_PER_DAY };
        g_autofree char *check =
                        g_strdup_printf("{'id':'c','name':'c','type':'%s','target':'%s'}", type, target);
        Delta *delta = delta_new();

        g_test_message("%s: %s", target, edit);
        assert_done(planner_ask(&p, CHANGE_ADD, "check", NULL, check));
        delta_put_object(delta, RECORD_CERTIFICATE,
                        certificate_copy(&(Certificate){
                                        .check_id = (char *) "c", .expires = 2 * USEC_PER_DAY }));
        fixture_apply(&p.value, delta);
        assert_done(planner_ask(&p, CHANGE_EDIT, "check", "c", edit));
        g_assert_cmpint(value_find(p.value, RECORD_CERTIFICATE, "c") != NULL, ==, keeps);
}

static void test_same_server(void) {
        assert_keeps("http", "https://a.test", "{'target':'https://a.test/health?x=%#y'}", true);
        assert_keeps("http", "https://a.test/", "{'target':'HTTPS://joe:pw@A.test.:443/'}", true);
        assert_keeps("http", "http://a.test:80/", "{'target':'https://a.test/'}", true);
        assert_keeps("http", "https://[::1]:8443/a", "{'target':'https://[::1]:8443/b'}", true);
        assert_keeps("tls", "a.test:443", "{'target':'A.TEST:443'}", true);
        assert_keeps("tls", "a.test:443", "{'server_name':'a.test'}", true);
}

static void test_other_server(void) {
        assert_keeps("http", "https://a.test/", "{'target':'https://b.test/'}", false);
        assert_keeps("http", "https://a.test/", "{'target':'https://a.test:80/'}", false);
        assert_keeps("tls", "a.test:443", "{'target':'a.test:993'}", false);
        assert_keeps("tls", "a.test:443", "{'server_name':'b.test'}", false);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/cluster/certificates/same-server", test_same_server);
        g_test_add_func("/cluster/certificates/other-server", test_other_server);
        return g_test_run();
}
