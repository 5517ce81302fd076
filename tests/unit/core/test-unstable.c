/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The mark "unstable" in a whole cluster, with the default times and the alert of the README. */

#include <string.h>

#include "alerts/explanation.h"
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
        unsigned abstains_every; /* so many probes; 0: never */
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
        if (world.abstains_every > 0 && ++n_requests % world.abstains_every == 0) {
                observation->result = OBSERVATION_ABSTAINED;
                observation->detail = g_strdup("this node stalled");
        } else if (request_fails(host, check)) {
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

static const CheckStatus *status_of(const char *name) {
        return value_object(cluster_value(), RECORD_STATUS, value_check(cluster_value(), name)->id);
}

static Instability mark_of(const char *name) {
        return status_of(name)->instability;
}

static usec_t time_until_state(CheckState state) {
        const usec_t began = cluster.now;

        while (cluster_state("web") != state && cluster.now < began + HOUR)
                cluster_play(SEC);
        return cluster.now - began;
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
        assert_mails(12 * MINUTE, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_SETTLING);
        assert_mails(8 * MINUTE, "STABLE web");
        assert_mail_says(0, "it was unstable for 2 h\n");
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
        assert_mails(11 * MINUTE, "STABLE web");
        cluster_end();
}

static void test_true_period(void) {
        for (unsigned n_nodes = 1; n_nodes <= 3; n_nodes += 2) {
                usec_t began, ended;

                begin(n_nodes);
                began = cluster_now().realtime;
                break_one_of_three();
                assert_mails(6 * MINUTE, "UNSTABLE web");
                ended = cluster_now().realtime;
                world = (World){};
                g_assert_cmpuint(status_of("web")->unstable_since - began, <=, 2 * MINUTE);
                assert_mails(20 * MINUTE, "STABLE web");
                g_assert_cmpuint(ended - status_of("web")->unstable_until, <=, MINUTE);
                assert_mail_says(
                                0, n_nodes == 1 ? "it was unstable for 5 min" : "it was unstable for 4 min");
                cluster_end();
        }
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

static void test_planned_work_with_wrong_clocks(void) {
        begin(3);
        cluster.hosts[1].clock_error = (int64_t) HOUR;
        cluster_play(MINUTE);
        cluster.hosts[2].clock_error = -(int64_t) HOUR;
        cluster_play(MINUTE);
        assert_done(cluster_change(CHANGE_ADD, "window", NULL, "{'all':true,'duration':'31m'}"));
        world = (World){ "web", .percent = 25 };
        cluster_play(30 * MINUTE);
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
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
        assert_mails(HOUR, "UNSTABLE web");
        g_assert_cmpint(mark_of("web-shop"), !=, INSTABILITY_NONE);
        assert_mails(HOUR, "UNSTABLE web-shop");
        cluster_end();
}

static void test_dependency_without_alert(void) {
        begin(1);
        edit("check", "web", "{'suppress_alert_ids':['ops']}");
        add_check("web-shop", ",'depends_on':['web'],'interval':'1m'");
        world = (World){ "web*", .percent = 20 };
        assert_mails(HOUR, "UNSTABLE web-shop");
        cluster_end();
}

static void test_lone_node_with_timeouts(void) {
        begin(1);
        add_check("web2", "");
        world = (World){ "web*", .percent = 25, .times_out = true };
        cluster_play(HOUR);
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        g_assert_cmpint(mark_of("web2"), ==, INSTABILITY_FAILING);
        cluster_end();
}

/* ---- never louder than an outage ---- */

/* By event. */
typedef struct Inbox {
        unsigned n_named[_NOTICE_EVENT_MAX];
        usec_t sent_at[_NOTICE_EVENT_MAX];
} Inbox;

static void assert_spaced(Inbox *inbox, usec_t lasts) {
        for (const usec_t end = cluster.now + lasts; cluster.now < end;) {
                g_free(cluster_play_for_mails(SEC));
                FOREACH (const Message, mail, cluster.mails) {
                        const NoticeEvent event = notice_first(mail->notice)->event;

                        if (!notice_event_is_about_stability(event))
                                continue;
                        g_assert_cmpuint(cluster.now + SEC, >=, inbox->sent_at[event] + 10 * MINUTE);
                        inbox->sent_at[event] = cluster.now;
                        inbox->n_named[event] += mail->notice->items->len;
                }
        }
}

static void test_many_checks(void) {
        Inbox inbox = {};

        begin(3);
        edit("alert", "ops", "{'after':'3m'}");
        for (unsigned i = 1; i < 12; i++) {
                g_autofree char *name = g_strdup_printf("web%u", i);

                add_check(name, "");
        }
        assert_mails(MINUTE, "");
        world = (World){ "web*", .percent = 30 };
        assert_spaced(&inbox, 8 * MINUTE);
        host_stop(0); /* the next master continues the wait */
        assert_spaced(&inbox, 10 * SEC);
        host_start(0);
        assert_spaced(&inbox, 22 * MINUTE);
        world = (World){};
        assert_spaced(&inbox, 45 * MINUTE);
        g_assert_cmpuint(inbox.n_named[NOTICE_UNSTABLE], ==, 12);
        g_assert_cmpuint(inbox.n_named[NOTICE_STABLE], ==, 12);
        cluster_end();
}

static void test_a_minute_is_no_escalation(void) {
        begin(1);
        add_alert("chat", "");
        add_alert("boss", ",'after':'5m'");
        break_one_of_three();
        assert_mails(15 * MINUTE, "UNSTABLE web; UNSTABLE web");
        cluster_end();
}

static void test_delay_of_check(void) {
        begin(3);
        add_alert("boss", ",'after':'5m'");
        edit("check", "web", "{'after':'15m'}");
        break_one_of_three();
        assert_mails(12 * MINUTE, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        world = (World){};
        assert_mails(HOUR, "");

        break_one_of_three();
        assert_mails(15 * MINUTE, "");
        assert_mails(3 * MINUTE, "UNSTABLE web");
        g_assert_cmpstr(((const Message *) cluster.mails->pdata[0])->notice->alert_name, ==, "ops");
        cluster_end();
}

/* The mark returns while its STABLE waits for the alert's hours. The tests begin at about 08:17 UTC. */
static void test_stable_is_overtaken(void) {
        begin_unstable(1);
        edit("alert", "ops", "{'hours':'09:30 UTC','hours_for':'5h'}");
        world = (World){};
        assert_mails(20 * MINUTE, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        break_one_of_three();
        assert_mails(HOUR, "");
        world = (World){};
        assert_mails(11 * MINUTE, "STABLE web");
        cluster_end();
}

/* ---- with outages ---- */

static void flap(unsigned times) {
        for (; times > 0; times--) {
                fail_for(90 * SEC);
                cluster_play(MINUTE);
        }
}

/* Each of these failures is an outage, so none is a drop. */
static void test_flapping(void) {
        begin(3);
        edit("alert", "ops", "{'after':'0s'}");
        flap(10);
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_NONE);
        cluster_play(2 * HOUR);
        assert_mails_so_far("DOWN web; RECOVERED web; DOWN web; RECOVERED web");
        cluster_end();
}

static void test_flapping_after_unstable(void) {
        begin_unstable(3);
        edit("alert", "ops", "{'after':'0s'}");
        flap(10);
        cluster_play(2 * HOUR);
        assert_mails_so_far("UNSTABLE web; DOWN web; RECOVERED web; DOWN web; RECOVERED web; STABLE web");
        cluster_end();
}

static void test_then_dies(void) {
        for (unsigned times_out = 0; times_out < 2; times_out++) {
                usec_t died;

                begin_unstable(1);
                world = (World){ "web", .percent = 40, .times_out = times_out };
                assert_mails(2 * HOUR, "");
                g_assert_cmpuint(status_of("web")->down_end, ==, 0);

                world.percent = 100;
                died = cluster_now().realtime;
                g_assert_cmpuint(time_until_state(CHECK_DOWN), <=, 75 * SEC);
                g_assert_cmpuint(value_incident(cluster_value(), status_of("web")->check_id)->since, <=,
                                died + 30 * SEC);
                assert_mails(35 * SEC, "DOWN web");
                cluster_end();
        }
}

static void test_crash_loop(void) {
        begin_unstable(1);
        for (unsigned i = 0; i < 10; i++) {
                fail_for(31 * SEC);
                cluster_play(3 * SEC);
        }
        assert_mails_so_far("UNSTABLE web; DOWN web");
        cluster_end();
}

static void test_recovered_does_not_wait(void) {
        begin_unstable(3);
        for (unsigned i = 0; i < 3; i++) {
                world = (World){ "web", .percent = 100 };
                assert_mails(3 * MINUTE, "DOWN web");
                break_one_of_three();
                assert_mails(MINUTE, "RECOVERED web");
                assert_mail_says(0, "it is up but unstable");
                assert_mails(11 * MINUTE, "");
        }
        cluster_end();
}

static bool reject_unstable(Host *host, const CoreEffect *effect) {
        if (effect->kind != CORE_DELIVER || !g_str_has_prefix(effect->deliver.message->subject, "UNSTABLE"))
                return probe(host, effect);
        g_assert_true(core_may_deliver(host->core, host_now(host), effect->number));
        core_delivered(host->core, host_now(host), effect->number,
                        &(AttemptOutcome){ .result = ATTEMPT_REFUSED, .answer = "status 400" });
        return true;
}

static void test_rejected_unstable(void) {
        cluster_options.intercept = reject_unstable;
        begin(1);
        break_one_of_three();
        assert_mails(15 * MINUTE, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        world = (World){ "web", .percent = 100 };
        assert_mails(3 * MINUTE, "DOWN web");
        world = (World){};
        assert_mails(HOUR, "RECOVERED web");
        g_assert_null(strstr(((const Message *) cluster.mails->pdata[0])->body, "STABLE"));
        cluster_end();
        cluster_options.intercept = probe;
}

static void test_outage_while_settling(void) {
        usec_t until;

        begin_unstable(1);
        world = (World){};
        assert_mails(7 * MINUTE, "");
        until = status_of("web")->unstable_until;
        world = (World){ "web", .percent = 100 };
        assert_mails(20 * MINUTE, "DOWN web");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_SETTLING);
        world = (World){};
        cluster_play(4 * MINUTE);
        assert_mails_so_far("DOWN web; RECOVERED web; STABLE web");
        g_assert_cmpuint(status_of("web")->unstable_until, ==, until);
        cluster_end();
}

static void test_unstable_after_recovered(void) {
        begin(3);
        fail_for(2 * MINUTE);
        break_one_of_three();
        cluster_play(9 * MINUTE);
        assert_mails_so_far("DOWN web; RECOVERED web; UNSTABLE web");
        cluster_end();
}

static void test_two_of_three_return(void) {
        for (unsigned n_servers = 2; n_servers <= 3; n_servers++)
                for (unsigned first = 0; first < n_servers; first++) {
                        begin(1);
                        fail_for(5 * MINUTE);
                        world = (World){ "web", .n_servers = n_servers };
                        n_requests = first;
                        cluster_play(10 * MINUTE);
                        assert_mails_so_far("DOWN web; RECOVERED web; UNSTABLE web");
                        cluster_end();
                }
}

static void test_later_level_gets_no_stable(void) {
        begin_unstable(1);
        add_alert("boss", ",'after':'5m'");
        fail_for(10 * MINUTE);
        assert_mails(MINUTE, "RECOVERED web; RECOVERED web");
        FOREACH (const Message, mail, cluster.mails)
                g_assert_cmpint(strstr(mail->body, "STABLE will follow") != NULL, ==,
                                g_str_equal(mail->notice->alert_name, "ops"));
        assert_mails(2 * HOUR, "STABLE web");
        g_assert_cmpstr(((const Message *) cluster.mails->pdata[0])->notice->alert_name, ==, "ops");
        cluster_end();
}

/* ---- settings ---- */

static void test_off(void) {
        begin_unstable(1);
        edit("check", "web", "{'unstable':'off'}");
        cluster_play(HOUR);
        assert_mails_so_far("UNSTABLE web; UNWATCHED web");
        assert_mail_says(1, "was unstable when the check was disabled, removed or changed");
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
        break_one_of_three();
        assert_mails(15 * MINUTE, "UNSTABLE web");
        cluster_end();
}

static void test_templates(void) {
        begin(1);
        edit("alert", "ops", "{'subject_template':'{{.Event}} site'}");
        add_alert("own", ",'after':'5m','subject_template':'{{/* UNSTABLE */}}{{.Verb}} as {{.Event}}'");
        break_one_of_three();
        assert_mails(15 * MINUTE, "UNSTABLE as expiring");
        world = (World){};
        assert_mails(15 * MINUTE, "STABLE as recovered");

        /* No other alert would get it. The first one keeps its end although the other returns. */
        edit("alert", "own", "{'disabled':true}");
        break_one_of_three();
        assert_mails(15 * MINUTE, "unstable site");
        world = (World){};
        cluster_play(8 * MINUTE);
        edit("alert", "own", "{'disabled':false}");
        assert_mails(15 * MINUTE, "recovered site");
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
        assert_mail_says(0, "it was unstable for 4");
        cluster_end();
}

static void test_switched_off(void) {
        usec_t stopped;

        begin_unstable(1);
        stopped = cluster_now().realtime;
        host_stop(0);
        world = (World){};
        cluster_play(8 * HOUR);
        host_start(0);
        assert_mails(65 * MINUTE, "STABLE web");
        g_assert_cmpuint(status_of("web")->unstable_until, <=, stopped);
        g_assert_cmpuint(status_of("web")->unstable_until, >=, stopped - 2 * MINUTE);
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

/* A round without a majority must not speak for the target more than a good round does. */
static void test_rounds_without_an_answer(void) {
        begin_unstable(1);
        world = (World){ "web", .percent = 100, .abstains_every = 17 };
        g_assert_cmpuint(time_until_state(CHECK_DOWN), <=, 2 * MINUTE);
        cluster_end();
}

static void test_many_rounds_without_an_answer(void) {
        begin_unstable(1);
        world = (World){ "web", .percent = 100, .abstains_every = 5 };
        g_assert_cmpuint(time_until_state(CHECK_DOWN), <=, 2 * MINUTE);
        cluster_end();
}

static void assert_notified(const char *expected) {
        _cleanup_(explanation_freep) Explanation *e = explanation_new();
        g_autofree char *names = NULL;

        e->id = g_strdup(value_check(cluster_value(), "web")->id);
        explanation_add_notified(e, cluster_value());
        names = e->notified ? g_strjoinv(",", e->notified) : NULL;
        g_assert_cmpstr(names ?: "", ==, expected);
}

static void test_notified_only_after_delivery(void) {
        begin(1);
        cluster.hosts[0].sending_fails = true;
        break_one_of_three();
        assert_mails(15 * MINUTE, "");
        g_assert_cmpint(mark_of("web"), ==, INSTABILITY_FAILING);
        assert_notified("");
        cluster.hosts[0].sending_fails = false;
        assert_mails(15 * MINUTE, "UNSTABLE web");
        assert_notified("ops");
        world = (World){};
        cluster_play(2 * HOUR);
        assert_notified("");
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
        g_test_add_func("/unstable/not/planned-work-with-wrong-clocks", test_planned_work_with_wrong_clocks);
        g_test_add_func("/unstable/not/one-poor-path", test_one_poor_path);
        g_test_add_func("/unstable/cause/dependency", test_dependency);
        g_test_add_func("/unstable/true-period", test_true_period);
        g_test_add_func("/unstable/cause/timeouts", test_lone_node_with_timeouts);
        g_test_add_func("/unstable/quiet/many-checks", test_many_checks);
        g_test_add_func("/unstable/a-minute-is-no-escalation", test_a_minute_is_no_escalation);
        g_test_add_func("/unstable/quiet/delay-of-check", test_delay_of_check);
        g_test_add_func("/unstable/quiet/stable-is-overtaken", test_stable_is_overtaken);
        g_test_add_func("/unstable/outage/then-dies", test_then_dies);
        g_test_add_func("/unstable/outage/while-settling", test_outage_while_settling);
        g_test_add_func("/unstable/outage/flapping", test_flapping);
        g_test_add_func("/unstable/outage/flapping-later", test_flapping_after_unstable);
        g_test_add_func("/unstable/outage/still-failing", test_recovered_does_not_wait);
        g_test_add_func("/unstable/outage/after-recovered", test_unstable_after_recovered);
        g_test_add_func("/unstable/outage/later-level", test_later_level_gets_no_stable);
        g_test_add_func("/unstable/outage/many-lost-answers", test_many_rounds_without_an_answer);
        g_test_add_func("/unstable/outage/lost-answers", test_rounds_without_an_answer);
        g_test_add_func("/unstable/outage/crash-loop", test_crash_loop);
        g_test_add_func("/unstable/outage/rejected", test_rejected_unstable);
        g_test_add_func("/unstable/notified-only-after-delivery", test_notified_only_after_delivery);
        g_test_add_func("/unstable/settings/off", test_off);
        g_test_add_func("/unstable/settings/disable", test_disable);
        g_test_add_func("/unstable/settings/remove", test_remove);
        g_test_add_func("/unstable/settings/hours", test_hours);
        g_test_add_func("/unstable/settings/templates", test_templates);
        g_test_add_func("/unstable/nodes/restarts", test_restarts);
        g_test_add_func("/unstable/nodes/switched-off", test_switched_off);
        g_test_add_func("/unstable/nodes/missing-probes", test_missing_probes_are_no_improvement);
        g_test_add_func("/unstable/settings/new-target", test_new_target);
        g_test_add_func("/unstable/outage/two-of-three-return", test_two_of_three_return);
        g_test_add_func("/unstable/cause/dependency-without-alert", test_dependency_without_alert);
        g_test_add_func("/unstable/balancer-takes-turns", test_balancer_takes_turns);
        return g_test_run();
}
