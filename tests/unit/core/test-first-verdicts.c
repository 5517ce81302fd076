/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The check web fails at once, and its dependency has no state yet. */

#include "cluster.h"

typedef enum Router { ROUTER_WORKS, ROUTER_FAILS, ROUTER_ALTERNATES } Router;
static Router router;
static bool is_web_failing;

/* The first answers of the router come later than those of web. */
static usec_t router_answers_from;
static unsigned n_router_rounds;
static GArray *late_probes; /* of uint64_t */

static void answer(uint64_t number, bool fails) {
        Host *host = &cluster.hosts[0];
        const Observation observation = { .result = fails ? OBSERVATION_FAILED : OBSERVATION_OK,
                .detail = (char *) (fails ? "timeout" : "") };

        core_probed(host->core, host_now(host), number, observation_copy(&observation));
}

static bool does_router_fail(void) {
        return router == ROUTER_ALTERNATES ? n_router_rounds % 2 == 0 : router == ROUTER_FAILS;
}

static bool probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->kind == CORE_PROBE ? effect->probe.check->object : NULL;

        if (!check || check->type != CHECK_TCP)
                return false;
        n_router_rounds += g_str_equal(check->name, "router") && effect->probe.round > 0;
        if (g_str_equal(check->name, "web"))
                answer(effect->number, is_web_failing);
        else if (cluster.now < router_answers_from)
                g_array_append_val(late_probes, effect->number);
        else
                answer(effect->number, does_router_fail());
        return true;
}

static void add_check(const char *json) {
        assert_done(cluster_change(CHANGE_ADD, "check", NULL, json));
}

static void begin(Router kind) {
        router = kind;
        is_web_failing = true;
        router_answers_from = 0;
        late_probes = g_array_new(FALSE, FALSE, sizeof(uint64_t));
        cluster_begin(1);
}

static void end(void) {
        cluster_end();
        g_array_unref(late_probes);
}

static void add_both(void) {
        add_check("{'name':'router','type':'tcp','target':'router:80','timeout':'20s'}");
        add_check("{'name':'web','type':'tcp','target':'web:80','depends_on':['router']}");
}

/* Returns when web is down, and the router has just given its first answers. */
static void assert_web_waits(void) {
        assert_mails(router_answers_from - cluster.now, "");
        g_assert_cmpint(cluster_state("web"), ==, CHECK_DOWN);
        g_assert_cmpint(cluster_state("router"), ==, CHECK_UNKNOWN);
        for (unsigned i = 0; i < late_probes->len; i++)
                answer(g_array_index(late_probes, uint64_t, i), does_router_fail());
}

static void test_dead_router(void) {
        begin(ROUTER_FAILS);
        router_answers_from = cluster.now + 15 * SEC;
        add_both();
        assert_web_waits();
        assert_mails(5 * MINUTE, "DOWN router");
        end();
}

static void test_working_router(void) {
        begin(ROUTER_WORKS);
        router_answers_from = cluster.now + 15 * SEC;
        add_both();
        assert_web_waits();
        assert_mails(10 * SEC, "DOWN web, UP router");
        g_assert_null(((const NoticeItem *) ((const Message *) cluster.mails->pdata[0])
                                        ->notice->items->pdata[0])
                                        ->note);
        end();
}

static void set_disabled(bool disabled) {
        const char *json = disabled ? "{'disabled':true}" : "{'disabled':false}";

        assert_done(cluster_change(CHANGE_EDIT, "check", "router", json));
        assert_done(cluster_change(CHANGE_EDIT, "check", "web", json));
}

/* The rounds from before the planned work are not the first ones any more. */
static void test_enabled_again(void) {
        begin(ROUTER_ALTERNATES);
        is_web_failing = false;
        add_both();
        cluster_play(MINUTE);
        set_disabled(true);
        cluster_play(MINUTE);

        router = ROUTER_FAILS;
        is_web_failing = true;
        router_answers_from = cluster.now + 15 * SEC;
        set_disabled(false);
        assert_web_waits();
        assert_mails(5 * MINUTE, "DOWN router");
        end();
}

/* Each round contradicts the last one, so the rounds never end. */
static void test_router_without_verdict(void) {
        begin(ROUTER_ALTERNATES);
        add_both();
        assert_mails(20 * SEC, "DOWN web");
        g_assert_cmpint(cluster_state("router"), ==, CHECK_UNKNOWN);
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        cluster_options.intercept = probe;
        g_test_add_func("/first-verdicts/dead-router", test_dead_router);
        g_test_add_func("/first-verdicts/working-router", test_working_router);
        g_test_add_func("/first-verdicts/enabled-again", test_enabled_again);
        g_test_add_func("/first-verdicts/no-verdict", test_router_without_verdict);
        return g_test_run();
}
