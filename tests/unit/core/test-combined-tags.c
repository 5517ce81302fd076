/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Alerts and windows that select by two tags. "cart" is the shop in production, and "trial" in staging. */

#include <string.h>

#include "cluster.h"

static void add_check(const char *name, const char *tags) {
        g_autofree char *body = g_strdup_printf(
                        "{'name':'%s','type':'tcp','target':'192.0.2.80:445','tags':[%s]}", name, tags);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, body));
}

static void begin(void) {
        cluster_begin(1);
        add_check("cart", "'shop','prod'");
        add_check("trial", "'shop','staging'");
        cluster_play(MINUTE);
}

static void test_alert(void) {
        begin();
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'default':false,'tags':['shop+prod']}"));
        cluster.hosts[0].probes_fail = true;
        assert_mails(4 * MINUTE, "DOWN cart");
        cluster_end();
}

static void test_window(void) {
        begin();
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'tags':['shop+staging'],'duration':'1h'}"));
        cluster.hosts[0].probes_fail = true;
        assert_mails(4 * MINUTE, "DOWN cart");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/combined-tags/alert", test_alert);
        g_test_add_func("/combined-tags/window", test_window);
        return g_test_run();
}
