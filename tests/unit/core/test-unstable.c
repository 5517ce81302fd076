/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The mark "unstable" in a whole cluster, with the default times and the alert of the README. */

#include <string.h>

#include "cluster.h"
#include "model/level.h"

#define HOUR USEC_PER_HOUR

/* How the targets answer. A check that is not named here works. */
typedef struct World {
        const char *checks;  /* a pattern */
        unsigned n_servers;  /* behind a balancer that takes turns; one is dead */
        unsigned percent;    /* of the requests fail at random */
        const Host *only_on; /* NULL: on all nodes */
        bool times_out;
        const char *public_checks; /* a pattern */
} World;
static World world;
static unsigned n_requests;
static GRand *dice;

static bool request_fails(const Host *host, const Check *check) {
        if (!world.checks || !g_pattern_match_simple(world.checks, check->name))
                return false;
        if (world.only_on && world.only_on != host)
                return false;
        if (world.n_servers > 0)
                return n_requests++ % world.n_servers == 0;
        return (unsigned) g_rand_int_range(dice, 0, 100) < world.percent;
}

static bool probe(Host *host, const CoreEffect *effect) {
        const Check *check = effect->kind == CORE_PROBE ? effect->probe.check->object : NULL;
        Observation *observation;

        if (!check)
                return false;
        observation = observation_new();
        observation->total = 20 * USEC_PER_MSEC;
        observation->address = g_strdup(check->description ?: check->name);
        observation->is_public =
                        world.public_checks && g_pattern_match_simple(world.public_checks, check->name);
        if (request_fails(host, check)) {
                observation->result = OBSERVATION_FAILED;
                observation->detail = g_strdup(world.times_out ? "timeout" : "status 502");
                observation->total = world.times_out ? check_timeout(check) : observation->total;
        }
        core_probed(host->core, host_now(host), effect->number, observation);
        return true;
}

static void add_check(const char *name, const char *more) {
        g_autofree char *json =
                        g_strdup_printf("{'name':'%s','type':'tcp','target':'%s:80'%s}", name, name, more);

        assert_done(cluster_change(CHANGE_ADD, "check", NULL, json));
}

static void add_alert(const char *name, const char *more) {
        g_autofree char *json =
                        g_strdup_printf("{'name':'%s','type':'smtp','default':true,'smtp_host':'mail',"
                                        "'smtp_from':'q@example.com','smtp_to':['a@example.com']%s}",
                                        name, more);

        assert_done(cluster_change(CHANGE_ADD, "alert", NULL, json));
}

static void edit(const char *kind, const char *name, const char *json) {
        assert_done(cluster_change(CHANGE_EDIT, kind, name, json));
}

static void begin(unsigned n_nodes) {
        world = (World){};
        n_requests = 0;
        g_rand_set_seed(dice, 1);
        cluster_begin(n_nodes);
        edit("alert", "ops", "{'after':'1m'}");
        add_check("web", "");
        assert_mails(MINUTE, "");
}

static void break_one_of_three(void) {
        world = (World){ "web", .n_servers = 3 };
}

static void begin_unstable(unsigned n_nodes) {
        begin(n_nodes);
        break_one_of_three();
        assert_mails(15 * MINUTE, "UNSTABLE web");
}

static void fail_for(usec_t lasts) {
        world = (World){ "web", .percent = 100 };
        cluster_play(lasts);
        world = (World){};
}

static Instability mark_of(const char *name) {
        const CheckStatus *status =
                        value_object(cluster_value(), RECORD_STATUS, value_check(cluster_value(), name)->id);

        return status->instability;
}

/* As this node shows it. */
static CheckView *view_on(unsigned i) {
        return verdict_view(core_verdict(cluster.hosts[i].core), value_check(cluster_value(), "web")->id,
                        /* with_votes= */ false, cluster.now);
}

/* The subjects of all mails since the last assert_mails(). */
static void assert_mails_so_far(const char *expected) {
        g_autoptr(GString) subjects = g_string_new(NULL);

        FOREACH (const Message, mail, cluster.mails)
                g_string_append_printf(subjects, "%s%s", subjects->len > 0 ? "; " : "", mail->subject);
        g_assert_cmpstr(subjects->str, ==, expected);
}

/* ---- the rule ---- */

static void test_episode(void) {
        _cleanup_(check_view_freep) CheckView *view = NULL;

        begin(3);
        add_alert("boss", ",'after':'5m'");
        break_one_of_three();
        assert_mails(15 * MINUTE, "UNSTABLE web");
        g_assert_cmpstr(((const Message *) cluster.mails->pdata[0])->notice->alert_name, ==, "ops");
        assert_mail_says(0, " probes failed: status 502\nweb:80\nconfirmed by ");
        assert_mails(2 * HOUR, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        g_assert_cmpint(cluster_state("web"), ==, CHECK_UP);
        view = view_on(2);
        g_assert_true(g_str_has_suffix(view->unstable_detail, " of the last 40 probes failed: status 502"));
        g_assert_null(view->dissent);

        world = (World){};
        assert_mails(20 * MINUTE, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_SETTLING);
        assert_mails(35 * MINUTE, "");
        assert_mails(6 * MINUTE, "STABLE web");
        assert_mail_says(0, "it was unstable for 3 h");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        cluster_end();
}

/* The dead server can fall to the same node each time. That depends on the first turn, on the number of
 * servers, and on the order in which the probes of a round arrive. */
static void test_balancer_takes_turns(void) {
        for (unsigned n_servers = 2; n_servers <= 6; n_servers++)
                for (unsigned slow = 0; slow < 2; slow++)
                        for (unsigned first = 0; first < n_servers; first++) {
                                begin(3);
                                cluster.hosts[slow].delay = 20 * USEC_PER_MSEC;
                                n_requests = first;
                                world = (World){ "web", .n_servers = n_servers };
                                for (unsigned i = 0; i < 15 && mark_of("web") == INSTABILITY_NONE; i++)
                                        cluster_play(MINUTE);
                                g_test_message("%u servers, slow node %u, first turn %u", n_servers, slow,
                                                first);
                                g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
                                cluster_end();
                        }
}

static void test_one_node(void) {
        begin_unstable(1);
        assert_mail_says(0, "status 502\nweb:80\nit is up");
        world = (World){};
        assert_mails(65 * MINUTE, "STABLE web");
        cluster_end();
}

static void test_long_outage(void) {
        begin(3);
        fail_for(HOUR);
        cluster_play(HOUR);
        assert_mails_so_far("DOWN web; RECOVERED web");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        cluster_end();
}

static void test_three_deployments(void) {
        begin(3);
        for (unsigned i = 0; i < 3; i++) {
                fail_for(15 * SEC);
                cluster_play(MINUTE);
                fail_for(15 * SEC); /* the second server */
                cluster_play(19 * MINUTE);
        }
        assert_mails_so_far("");
        cluster_end();
}

static void test_planned_work(void) {
        begin(3);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'31m'}"));
        break_one_of_three();
        assert_mails(30 * MINUTE, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        world = (World){};
        assert_mails(30 * MINUTE, "");
        cluster_end();
}

static void test_one_poor_path(void) {
        _cleanup_(check_view_freep) CheckView *lossy = NULL, *early = NULL, *refused = NULL;

        begin(3);
        world = (World){ "web", .percent = 40, .only_on = &cluster.hosts[1], .times_out = true };
        assert_mails(3 * HOUR, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        lossy = view_on(2);
        g_assert_true(g_pattern_match_simple("b: ?* of the last 40 probes failed: timeout", lossy->dissent));

        world = (World){};
        cluster_play(25 * MINUTE);
        world = (World){ "web", .percent = 100, .only_on = &cluster.hosts[1] };
        assert_mails(4 * MINUTE, "");
        early = view_on(0);
        g_assert_null(early->dissent);
        assert_mails(4 * MINUTE, "");
        refused = view_on(2);
        g_assert_cmpstr(refused->dissent, ==, "b: status 502");
        assert_mails(HOUR, "");
        cluster_end();
}

static void test_dependency(void) {
        begin(1);
        add_check("web-shop", ",'depends_on':['web'],'interval':'1m'");
        cluster_play(2 * MINUTE);
        world = (World){ "web*", .percent = 20 };
        edit("alert", "ops", "{'after':'1h'}"); /* some rounds fail too */
        assert_mails(HOUR, "UNSTABLE web");
        g_assert_cmpint(mark_of("web-shop"), !=, INSTABILITY_NONE);
        assert_mails(HOUR, "UNSTABLE web-shop");
        cluster_end();
}

static void test_dependency_without_alert(void) {
        begin(1);
        edit("check", "web", "{'suppress_alert_ids':['ops']}");
        add_check("web-shop", ",'depends_on':['web'],'interval':'1m'");
        edit("alert", "ops", "{'after':'1h'}");
        world = (World){ "web*", .percent = 20 };
        assert_mails(HOUR, "UNSTABLE web-shop");
        cluster_end();
}

static void test_poor_uplink(void) {
        static const char *const names[] = { "lan1", "lan2", "lan3", "lan4", "lan5", "web2", "web3" };

        begin(1);
        edit("alert", "ops", "{'after':'1h'}");
        for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
                add_check(names[i], "");
        add_check("web-slow", ",'interval':'4m'");
        world = (World){ "web*", .percent = 25, .times_out = true, .public_checks = "web*" };
        cluster_play(3 * HOUR);
        g_assert_cmpuint(cluster.mails->len, ==, 1);
        assert_mail_says(0, "timeout; most hosts time out, so the connection of a may be the cause");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_UPLINK);
        g_assert_cmpint(mark_of("web-slow"), ==, INSTABILITY_UPLINK);

        world.percent = 0;
        for (unsigned i = 0; i < 60; i++) {
                cluster_play(10 * MINUTE);
                g_assert_cmpint(mark_of("web-slow"), !=, INSTABILITY_FAILING);
        }
        g_assert_cmpuint(cluster.mails->len, ==, 2);
        g_assert_true(g_str_has_prefix(((const Message *) cluster.mails->pdata[1])->subject, "STABLE web"));
        cluster_end();
}

static void test_one_host_times_out(void) {
        begin(1);
        add_check("mail", "");
        add_check("web2", ",'description':'web'"); /* the same address */
        edit("alert", "ops", "{'after':'1h'}");
        world = (World){ "web*", .percent = 25, .times_out = true };
        cluster_play(HOUR);
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        cluster_end();
}

/* ---- with outages ---- */

static void flap(unsigned times) {
        for (; times > 0; times--) {
                fail_for(MINUTE);
                cluster_play(MINUTE);
        }
}

static void test_flapping(void) {
        begin(3);
        edit("alert", "ops", "{'after':'0s'}");
        flap(10);
        cluster_play(2 * HOUR);
        assert_mails_so_far("DOWN web; RECOVERED web; DOWN web; RECOVERED web; STABLE web");
        assert_mail_says(3, "it is up but unstable");
        cluster_end();
}

static void test_flapping_after_unstable(void) {
        begin_unstable(3);
        edit("alert", "ops", "{'after':'0s'}");
        flap(10);
        cluster_play(2 * HOUR);
        assert_mails_so_far("UNSTABLE web; DOWN web; RECOVERED web; STABLE web");
        cluster_end();
}

/* If requests fail at random, some rounds fail too. */
static void test_recovered_waits_while_failing(void) {
        begin_unstable(3);
        edit("alert", "ops", "{'after':'0s'}");
        for (unsigned i = 0; i < 3; i++) {
                fail_for(MINUTE);
                break_one_of_three();
                cluster_play(25 * MINUTE);
        }
        cluster_play(30 * MINUTE);
        assert_mails_so_far("UNSTABLE web; DOWN web");
        assert_mails(10 * MINUTE, "RECOVERED web");
        assert_mail_says(0, "it is up but unstable");

        fail_for(MINUTE);
        assert_mails(20 * MINUTE, "RECOVERED web"); /* no request fails any more */
        cluster_end();
}

static void test_unstable_after_recovered(void) {
        begin(3);
        fail_for(2 * MINUTE);
        break_one_of_three();
        cluster_play(9 * MINUTE);
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        assert_mails_so_far("DOWN web; RECOVERED web");
        assert_mails(2 * MINUTE, "UNSTABLE web");
        cluster_end();
}

static void test_two_of_three_return(void) {
        for (unsigned first = 0; first < 3; first++) {
                begin(1);
                fail_for(5 * MINUTE);
                break_one_of_three();
                n_requests = first;
                assert_mails(10 * MINUTE, "RECOVERED web");
                assert_mail_says(0, "it is up but unstable");
                cluster_end();
        }
}

static void test_later_level_gets_no_stable(void) {
        begin_unstable(1);
        add_alert("boss", ",'after':'5m'");
        fail_for(10 * MINUTE);
        assert_mails(MINUTE, "RECOVERED web");
        g_assert_cmpstr(((const Message *) cluster.mails->pdata[0])->notice->alert_name, ==, "boss");
        assert_mail_says(0, "it is up but unstable");
        assert_mails(2 * HOUR, "RECOVERED web; STABLE web");
        g_assert_cmpstr(((const Message *) cluster.mails->pdata[1])->notice->alert_name, ==, "ops");
        cluster_end();
}

/* ---- settings ---- */

static void test_off(void) {
        begin_unstable(1);
        edit("check", "web", "{'unstable':'off'}");
        cluster_play(HOUR);
        assert_mails_so_far("UNSTABLE web; UNWATCHED web");
        assert_mail_says(1, "was unstable when the check was changed");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        cluster_end();
}

static void test_disable(void) {
        begin_unstable(1);
        world = (World){};
        edit("check", "web", "{'disabled':true}");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        edit("check", "web", "{'disabled':false}");
        cluster_play(2 * HOUR);
        assert_mails_so_far("UNSTABLE web; UNWATCHED web");
        cluster_end();
}

static void test_new_target(void) {
        begin_unstable(1);
        world = (World){};
        edit("check", "web", "{'target':'other:80'}");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        cluster_play(2 * HOUR);
        assert_mails_so_far("UNSTABLE web; UNWATCHED web");
        cluster_end();
}

static void test_remove(void) {
        size_t n;

        begin_unstable(1);
        assert_done(cluster_change(CHANGE_REMOVE, "check", "web", NULL));
        cluster_play(MINUTE);
        assert_mails_so_far("UNSTABLE web; UNWATCHED web");
        (void) value_slice(cluster_value(), RECORD_INCIDENT, &n);
        g_assert_cmpuint(n, ==, 0);
        cluster_end();
}

/* The tests begin at about 08:17 UTC. */
static void test_hours(void) {
        begin(1);
        edit("alert", "ops", "{'hours':'09:30 UTC','hours_for':'5h'}");
        break_one_of_three();
        assert_mails(30 * MINUTE, "");
        world = (World){};
        assert_mails(50 * MINUTE, ""); /* the probes no longer fail when the hours begin */
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_SETTLING);
        break_one_of_three();
        assert_mails(15 * MINUTE, "UNSTABLE web");
        cluster_end();
}

static void test_templates(void) {
        begin(1);
        edit("alert", "ops", "{'subject_template':'{{.Event}} certificate'}");
        add_alert("own", ",'after':'1m','subject_template':'{{/* UNSTABLE */}}{{.Verb}} as {{.Event}}'");
        break_one_of_three();
        cluster_play(15 * MINUTE);
        world = (World){};
        cluster_play(65 * MINUTE);
        g_assert_cmpuint(cluster.mails->len, ==, 4);
        for (unsigned i = 0; i < 4; i++) {
                static const char *const subjects[2][2] = { { "expiring certificate",
                                                                            "UNSTABLE as expiring" },
                        { "recovered certificate", "STABLE as recovered" } };
                const Message *mail = cluster.mails->pdata[i];

                g_assert_cmpstr(mail->subject, ==,
                                subjects[i / 2][g_str_equal(mail->notice->alert_name, "own")]);
        }
        cluster_end();
}

/* ---- nodes ---- */

static void restart_in_turn(void) {
        for (unsigned i = 0; i < 3; i++) {
                host_stop(i);
                cluster_play(30 * SEC);
                host_start(i);
                cluster_play(30 * SEC);
        }
}

static void test_restarts(void) {
        begin_unstable(3);
        restart_in_turn();
        cluster_play(30 * MINUTE);
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        world = (World){};
        restart_in_turn();
        cluster_play(55 * MINUTE);
        assert_mails_so_far("UNSTABLE web");
        assert_mails(10 * MINUTE, "STABLE web");
        cluster_end();
}

static void test_missing_probes_are_no_improvement(void) {
        begin_unstable(1);
        host_stop(0);
        host_start(0);
        cluster_play(MINUTE);
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'1h'}"));
        cluster_play(50 * MINUTE);
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        cluster_end();
}

static void test_waits_for_older_nodes(void) {
        begin(3);
        host_pose_as(2, LEVEL_THIRD_RELEASE);
        cluster_play(10 * SEC);
        assert_refused(cluster_change(CHANGE_EDIT, "check", "web", "{'unstable':'off'}"),
                        "runs an older version");
        break_one_of_three();
        assert_mails(30 * MINUTE, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        host_pose_as(2, /* level= */ 0);
        assert_mails(5 * SEC, "UNSTABLE web");

        host_pose_as(2, LEVEL_THIRD_RELEASE);
        assert_mails(10 * MINUTE, "");
        world = (World){};
        assert_mails(65 * MINUTE, "STABLE web");
        cluster_end();
}

int main(int argc, char **argv) {
        g_autoptr(GRand) own_dice = g_rand_new();

        g_test_init(&argc, &argv, NULL);
        dice = own_dice;
        cluster_options.intercept = probe;
        g_test_add_func("/unstable/episode", test_episode);
        g_test_add_func("/unstable/one-node", test_one_node);
        g_test_add_func("/unstable/not/long-outage", test_long_outage);
        g_test_add_func("/unstable/not/three-deployments", test_three_deployments);
        g_test_add_func("/unstable/not/planned-work", test_planned_work);
        g_test_add_func("/unstable/not/one-poor-path", test_one_poor_path);
        g_test_add_func("/unstable/cause/dependency", test_dependency);
        g_test_add_func("/unstable/cause/poor-uplink", test_poor_uplink);
        g_test_add_func("/unstable/cause/one-host", test_one_host_times_out);
        g_test_add_func("/unstable/outage/flapping", test_flapping);
        g_test_add_func("/unstable/outage/flapping-later", test_flapping_after_unstable);
        g_test_add_func("/unstable/outage/still-failing", test_recovered_waits_while_failing);
        g_test_add_func("/unstable/outage/after-recovered", test_unstable_after_recovered);
        g_test_add_func("/unstable/outage/later-level", test_later_level_gets_no_stable);
        g_test_add_func("/unstable/settings/off", test_off);
        g_test_add_func("/unstable/settings/disable", test_disable);
        g_test_add_func("/unstable/settings/remove", test_remove);
        g_test_add_func("/unstable/settings/hours", test_hours);
        g_test_add_func("/unstable/settings/templates", test_templates);
        g_test_add_func("/unstable/nodes/restarts", test_restarts);
        g_test_add_func("/unstable/nodes/older", test_waits_for_older_nodes);
        g_test_add_func("/unstable/nodes/missing-probes", test_missing_probes_are_no_improvement);
        g_test_add_func("/unstable/settings/new-target", test_new_target);
        g_test_add_func("/unstable/outage/two-of-three-return", test_two_of_three_return);
        g_test_add_func("/unstable/cause/dependency-without-alert", test_dependency_without_alert);
        g_test_add_func("/unstable/balancer-takes-turns", test_balancer_takes_turns);
        return g_test_run();
}
