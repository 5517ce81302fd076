/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the windows and acknowledgements of a token hold back. It sees "gateway", but not "prod", which
 * depends on that. */

#include <string.h>

#include "cluster.h"

static const char *broken; /* a pattern of names */

static bool probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->kind == CORE_PROBE ? effect->probe.check->object : nullptr;

        if (check)
                host->probes_fail = g_pattern_match_simple(broken, check->name);
        return false;
}

static void ask_as_token(ChangeKind kind, const char *noun, const char *target, const char *body) {
        g_autofree char *id = g_strdup_printf("%" G_GUINT64_FORMAT, cluster.now);
        g_autofree char *json = g_strdelimit(g_strdup(body), "'", '"');
        const Change change = { .id = id,
                .kind = kind,
                .object_kind = (char *) noun,
                .target = (char *) target,
                .body = json,
                .token = (char *) "ci" };

        core_submit(cluster.hosts[0].core, cluster_now(), change_copy(&change), cluster.now + SEC);
        cluster_play(0);
        assert_done(cluster.outcome);
}

static void acknowledge(const char *reason) {
        g_autofree char *body = g_strdup_printf(
                        "{'tags':['preview'],'by':'ci','reason':'%s','until':%" G_GUINT64_FORMAT "}", reason,
                        cluster_now().realtime + USEC_PER_HOUR);

        ask_as_token(CHANGE_ACKNOWLEDGE, "check", /* target= */ nullptr, body);
}

static void begin(const char *tag_of_prod) {
        g_autofree char *prod = g_strdup_printf("{'name':'prod','type':'tcp','target':'prod:80','depends_on'"
                                                ":['gateway'],'tags':['%s']}",
                        tag_of_prod);

        broken = "";
        cluster_begin(1);
        cluster_add_token("ci", "'allow':['on-call'],'tags':['preview']");
        assert_done(cluster_change(CHANGE_ADD, "check", nullptr,
                        "{'name':'gateway','type':'tcp','target':'gateway:80','tags':['preview']}"));
        assert_done(cluster_change(CHANGE_ADD, "check", nullptr, prod));
        cluster_play(2 * MINUTE);
}

static void test_window(const void *tag_of_prod) {
        begin(tag_of_prod);
        ask_as_token(CHANGE_PUT, "window", "job", "{'tags':['preview'],'duration':'24h'}");
        broken = "*";
        assert_mails(5 * MINUTE, g_str_equal(tag_of_prod, "preview") ? "" : "DOWN prod");
        cluster_end();
}

static void test_window_on_further_dependency(void) {
        begin("prod");
        assert_done(cluster_change(CHANGE_ADD, "check", nullptr,
                        "{'name':'line','type':'tcp','target':'line:80','tags':['preview']}"));
        assert_done(cluster_change(CHANGE_EDIT, "check", "gateway", "{'depends_on':['line']}"));
        cluster_play(2 * MINUTE);
        ask_as_token(CHANGE_PUT, "window", "job", "{'checks':['line'],'duration':'24h'}");
        broken = "*";
        assert_mails(5 * MINUTE, "DOWN prod");
        cluster_end();
}

static void test_acknowledgement(void) {
        begin("prod");
        broken = "gateway";
        assert_mails(5 * MINUTE, "DOWN gateway");
        acknowledge("deploying");
        assert_mails(MINUTE, "ACKNOWLEDGED gateway");
        broken = "*";
        assert_mails(5 * MINUTE, "DOWN prod");
        cluster_end();
}

static void test_repeated_acknowledgement(void) {
        begin("prod");
        broken = "gateway";
        assert_mails(5 * MINUTE, "DOWN gateway");
        acknowledge("deploying");
        assert_mails(MINUTE, "ACKNOWLEDGED gateway");
        acknowledge("deploying");
        assert_mails(MINUTE, "");
        acknowledge("rolling back");
        assert_mails(MINUTE, "ACKNOWLEDGED gateway");
        cluster_end();
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, nullptr);
        cluster_options.intercept = probe;

        g_test_add_data_func("/token-scope/window/seen", "preview", test_window);
        g_test_add_data_func("/token-scope/window/unseen", "prod", test_window);
        g_test_add_func("/token-scope/window/further-dependency", test_window_on_further_dependency);
        g_test_add_func("/token-scope/acknowledgement/unseen", test_acknowledgement);
        g_test_add_func("/token-scope/acknowledgement/repeated", test_repeated_acknowledgement);
        return g_test_run();
}
