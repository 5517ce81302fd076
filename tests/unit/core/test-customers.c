/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A customer's alert listens, but takes no part: cluster/customers.h. With the default times.
 *
 * The provider has the default alert "ops". The customers "acme" and "baker" select their checks by these
 * tags, and "shop" belongs to acme. */

#include <string.h>

#include "alerts/alerts.h"
#include "alerts/ladder.h"
#include "alerts/untold.h"
#include "cluster.h"
#include "cluster/token-reach.h"
#include "model/beat.h"
#include "model/reason.h"
#include "model/to-phrase.h"
#include "wire/codec.h"
#include "wording/customer-view.h"

constexpr usec_t HOUR = USEC_PER_HOUR;

/* Each text is a pattern of names. */
typedef struct World {
        const char *broken;   /* checks */
        const char *flaky;    /* checks that fail each third request */
        const char *blind;    /* checks that no node can probe */
        const char *failing;  /* alerts whose server is away */
        const Host *abstains; /* for all checks */
} World;
static World world;
static unsigned n_requests;

static bool matches(const char *pattern, const char *name) {
        return pattern && g_pattern_match_simple(pattern, name ?: "");
}

static Observation *observe(const Host *host, const Check *check) {
        Observation *observation = observation_new();

        if (matches(world.blind, check->name) || host == world.abstains) {
                observation->result = OBSERVATION_ABSTAINED;
                observation_set_reason(
                                observation, &(Reason){ .text = (char *) "secret-line does not answer" });
        } else if (matches(world.broken, check->name) ||
                        (matches(world.flaky, check->name) && n_requests++ % 3 == 0)) {
                observation->result = OBSERVATION_FAILED;
                observation_set_reason(observation,
                                &(Reason){ .text = (char *) "refused", .hint = (char *) "use --secret" });
        }
        return observation;
}

static bool intercept(Host *host, const CoreEffect *effect) {
        if (effect->kind == CORE_PROBE) {
                core_probed(host->core, host_now(host), effect->number,
                                observe(host, effect->probe.check->object));
                return true;
        }
        if (effect->kind == CORE_DELIVER)
                host->sending_fails = matches(world.failing, effect->deliver.message->notice->alert_name);
        return false;
}

static void add_alert(const char *name, const char *more) {
        g_autofree char *json = g_strdup_printf("{'id':'%s','name':'%s','type':'smtp','smtp_host':'mail',"
                                                "'smtp_from':'q@example.com','smtp_to':['a@example.com'],"
                                                "%s}",
                        name, name, more);

        assert_done(cluster_change(CHANGE_ADD, "alert", nullptr, json));
}

static void add_check(const char *name, const char *more) {
        g_autofree char *json = g_strdup_printf(
                        "{'id':'%s','name':'%s','type':'tcp','target':'%s:80',%s}", name, name, name, more);

        assert_done(cluster_change(CHANGE_ADD, "check", nullptr, json));
}

static void edit(const char *kind, const char *name, const char *json) {
        assert_done(cluster_change(CHANGE_EDIT, kind, name, json));
}

static void acknowledge(const char *check, usec_t lasts) {
        const Acknowledgement request = { .checks = (char *[]){ (char *) check, nullptr },
                .until = cluster_now().realtime + lasts,
                .by = (char *) "secret-ann",
                .reason = (char *) "our secret mistake" };
        g_autofree char *body = codec_encode_text(&acknowledgement_type, &request);

        assert_done(cluster_change(CHANGE_ACKNOWLEDGE, "", nullptr, body));
}

/* failure: nullptr for a good beat */
static void send_beat(const char *check, const char *failure, bool is_server) {
        const Beat beat = { .check_id = (char *) check,
                .at = cluster_now().realtime,
                .failed = failure,
                .lists_findings = is_server,
                .message = (char *) failure };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);

        assert_done(cluster_change(CHANGE_BEAT, "", nullptr, body));
}

/* ---- what has arrived ---- */

static void forget_mails(void) {
        g_ptr_array_set_size(cluster.mails, 0);
}

/* Plays, and returns the subjects of all mails since the last call: "acme: DOWN shop; ops: …". Those of
 * one alert keep their order. */
static char *subjects_within(usec_t lasts) {
        static const char *const alerts[] = { "acme", "baker", "ops", "sms" };
        GString *text = g_string_new(nullptr);

        cluster_play(lasts);
        for (size_t i = 0; i < G_N_ELEMENTS(alerts); i++)
                FOREACH (const Message, mail, cluster.mails)
                        if (g_str_equal(mail->notice->alert_name, alerts[i]))
                                g_string_append_printf(text, "%s%s: %s", text->len > 0 ? "; " : "",
                                                alerts[i], mail->subject);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static GPtrArray *last_mails; /* of Message: those that the last expect() has seen */

static void expect_at(int line, usec_t lasts, const char *expected) {
        g_autofree char *subjects = subjects_within(lasts);

        if (!g_str_equal(subjects, expected))
                g_error("line %d: got \"%s\" instead of \"%s\"", line, subjects, expected);
        g_ptr_array_set_size(last_mails, 0);
        g_ptr_array_extend_and_steal(last_mails, cluster.mails);
        cluster.mails = g_ptr_array_new_with_free_func(message_free_item);
}
#define expect(lasts, expected) expect_at(__LINE__, lasts, expected)

/* The body of the alert's first mail among these, and all that a template or a preset could read. */
static char *all_of_mail(const char *alert) {
        FOREACH (const Message, mail, last_mails)
                if (g_str_equal(mail->notice->alert_name, alert))
                        return codec_encode_text(&message_type, mail);
        g_assert_not_reached();
}

static void assert_has(const char *alert, const char *words) {
        g_autofree char *all = all_of_mail(alert);

        g_assert_cmpstr(strstr(all, words) ? words : all, ==, words);
}

static void assert_lacks(const char *alert, const char *words) {
        g_autofree char *all = all_of_mail(alert);

        g_assert_cmpstr(strstr(all, words) ? all : words, ==, words);
}

static void assert_is_discreet(const char *alert) {
        static const char *const internal[] = { "secret", "quctl", "id-0", "id-1", "id-2", "\"ops\"",
                "node_name", "cknowledge" };

        for (size_t i = 0; i < G_N_ELEMENTS(internal); i++)
                assert_lacks(alert, internal[i]);
}

static void begin(unsigned n_nodes) {
        world = (World){};
        n_requests = 0;
        cluster_begin(n_nodes);
        add_alert("acme", "'customer':true,'tags':['acme']");
        add_alert("baker", "'customer':true,'tags':['baker']");
        add_check("shop", "'tags':['acme','secret-tag'],'description':'secret runbook','alert_ids':['ops']");
        cluster_play(MINUTE);
        forget_mails();
}

/* ---- it gets only the outages of its checks ---- */

static void test_outage(void) {
        begin(3);
        add_check("bread", "'tags':['baker']");
        expect(MINUTE, "ops: UP bread");
        world.broken = "shop";
        expect(MINUTE, "acme: DOWN shop; ops: DOWN shop");
        world.broken = nullptr;
        expect(2 * MINUTE, "acme: RECOVERED shop; ops: RECOVERED shop");
        world.broken = "bread";
        expect(MINUTE, "baker: DOWN bread; ops: DOWN bread");
        edit("check", "bread", "{'disabled':true}");
        expect(MINUTE, "baker: UNWATCHED bread; ops: UNWATCHED bread");
        assert_is_discreet("baker");
        cluster_end();
}

static void test_no_default(void) {
        begin(1);
        assert_refused(cluster_change(CHANGE_EDIT, "alert", "acme", "{'default':true}"), "all checks");
        assert_refused(cluster_change(CHANGE_EDIT, "alert", "ops", "{'customer':true}"), "all checks");
        cluster_end();
}

static void test_nodes(void) {
        begin(3);
        edit("check", "id-2", "{'tags':['acme'],'alert_ids':['baker']}");
        host_stop(2);
        expect(2 * MINUTE, "ops: DOWN c");
        host_start(2);
        expect(MINUTE, "ops: RECOVERED c");
        cluster_end();
}

/* acme has more checks than ops. */
static void test_no_stand_in(void) {
        begin(3);
        edit("alert", "ops", "{'default':false}");
        add_check("blog", "'tags':['acme']");
        host_stop(2);
        expect(2 * MINUTE, "ops: DOWN c");
        cluster_end();
}

static void test_no_quorum(void) {
        begin(3);
        edit("alert", "ops", "{'default':false}");
        world.broken = "shop";
        host_stop(1);
        host_stop(2);
        expect(10 * MINUTE, "ops: NO QUORUM a");
        world.broken = nullptr;
        host_start(1);
        host_start(2);
        expect(2 * MINUTE, "ops: QUORUM a");
        cluster_end();
}

/* The mail server of acme and of the provider is away. Only the provider may learn of that. */
static void test_failing_alerts(void) {
        begin(1);
        add_alert("sms", "'tags':['other']");
        world = (World){ .broken = "shop", .failing = "acme" };
        expect(15 * MINUTE, "ops: DOWN shop; ops: ALERT FAILING acme");
        cluster_end();

        begin(1);
        add_alert("sms", "'tags':['other']");
        world = (World){ .broken = "shop", .failing = "ops" };
        expect(15 * MINUTE, "acme: DOWN shop; sms: ALERT FAILING ops");
        cluster_end();
}

/* The tests begin at about 08:17 UTC. */
static void test_dead_mailbox_wakes_no_one(void) {
        begin(1);
        edit("alert", "ops", "{'hours':'09:00 UTC','hours_for':'8h'}");
        add_alert("sms", "'default':true,'after':'2h'");
        world = (World){ .broken = "shop", .failing = "acme" };
        expect(30 * MINUTE, "");
        expect(30 * MINUTE, "ops: DOWN shop, ALERT FAILING acme");
        cluster_end();
}

static void test_check_moves_to_other_customer(void) {
        begin(1);
        world.broken = "shop";
        expect(2 * MINUTE, "acme: DOWN shop; ops: DOWN shop");
        edit("check", "shop", "{'name':'secret-merger','target':'secret:80','tags':['globex']}");
        expect(2 * MINUTE, "acme: UNWATCHED shop; ops: RECOVERED secret-merger");
        assert_has("acme", "shop:80");
        assert_is_discreet("acme");
        cluster_end();
}

/* The stand-ins have ten places. */
static void test_many_customers(void) {
        begin(1);
        for (unsigned i = 0; i < 10; i++) {
                g_autofree char *name = g_strdup_printf("customer-%u", i);

                add_alert(name, "'customer':true");
        }
        add_alert("sms", "'tags':['other']");
        world = (World){ .broken = "shop", .failing = "ops" };
        expect(15 * MINUTE, "acme: DOWN shop; sms: ALERT FAILING ops");
        cluster_end();
}

static void test_warnings(void) {
        begin(1);
        edit("alert", "ops", "{'default':false,'after':'5m'}");
        world.flaky = "shop";
        expect(20 * MINUTE, "ops: UNSTABLE shop");
        cluster_end();
}

static void test_cannot_probe(void) {
        begin(3);
        edit("alert", "acme", "{'after':'30m'}");
        world.blind = "shop";
        expect(29 * MINUTE, "ops: CANNOT PROBE shop");
        assert_has("ops", "secret-line");
        expect(3 * MINUTE, "acme: CANNOT PROBE shop");
        assert_has("acme", "the monitoring gets no result");
        assert_is_discreet("acme");
        world.blind = nullptr;
        expect(2 * MINUTE, "acme: PROBED AGAIN shop; ops: PROBED AGAIN shop");
        assert_is_discreet("acme");
        cluster_end();
}

/* ---- it is on no level ---- */

static void test_acknowledgement(void) {
        begin(1);
        edit("alert", "acme", "{'after':'10m'}");
        world.broken = "shop";
        expect(MINUTE, "ops: DOWN shop");
        acknowledge("shop", HOUR);
        expect(8 * MINUTE, "ops: ACKNOWLEDGED shop");
        expect(2 * MINUTE, "acme: DOWN shop");
        assert_is_discreet("acme");

        acknowledge("shop", 5 * MINUTE);
        expect(6 * MINUTE, "ops: ACKNOWLEDGED shop; ops: STILL DOWN shop");
        edit("alert", "acme", "{'remind':['20m']}");
        acknowledge("shop", 30 * MINUTE);
        expect(29 * MINUTE, "ops: ACKNOWLEDGED shop");
        expect(2 * MINUTE, "acme: STILL DOWN shop; ops: STILL DOWN shop");
        assert_is_discreet("acme");
        cluster_end();
}

static void test_recovery_while_acknowledged(void) {
        begin(1);
        world.broken = "shop";
        expect(MINUTE, "acme: DOWN shop; ops: DOWN shop");
        acknowledge("shop", HOUR);
        world.broken = nullptr;
        expect(MINUTE, "acme: RECOVERED shop; ops: ACKNOWLEDGED shop");
        assert_is_discreet("acme");
        expect(2 * MINUTE, "ops: RECOVERED shop");
        cluster_end();
}

static void add_job(void) {
        assert_done(cluster_change(CHANGE_ADD, "check", nullptr,
                        "{'id':'job','name':'job','type':'beat','every':'1h','tags':['acme']}"));
        send_beat("job", /* failure= */ nullptr, /* is_server= */ false);
        cluster_play(MINUTE);
        forget_mails();
}

static void test_failed_job(void) {
        begin(1);
        edit("alert", "acme", "{'after':'10m'}");
        add_job();
        send_beat("job", "no space", /* is_server= */ false);
        expect(9 * MINUTE, "ops: DOWN job");
        expect(2 * MINUTE, "acme: DOWN job");
        assert_has("acme", "no space");
        assert_lacks("acme", "check the job");
        cluster_end();
}

/* A new finding restarts the ladder behind an acknowledgement. */
static void test_further_failure(void) {
        begin(1);
        edit("alert", "acme", "{'after':'8m'}");
        add_job();
        send_beat("job", "/var is full", /* is_server= */ true);
        expect(MINUTE, "ops: DOWN job");
        acknowledge("job", HOUR);
        expect(5 * MINUTE, "ops: ACKNOWLEDGED job");
        send_beat("job", "a.service: timeout; /var is full", /* is_server= */ true);
        expect(MINUTE, "ops: STILL DOWN job");
        expect(2 * MINUTE, "acme: DOWN job");
        assert_lacks("acme", "journalctl");
        cluster_end();
}

/* The outage counts from the missed report, but the delay only from the deadline. */
static void test_silent_server(void) {
        begin(1);
        edit("alert", "acme", "{'after':'4m'}");
        add_job();
        edit("check", "job", "{'every':'10m','grace':'10m'}");
        send_beat("job", /* failure= */ nullptr, /* is_server= */ true);
        expect(23 * MINUTE, "ops: DOWN job");
        expect(2 * MINUTE, "acme: DOWN job");
        cluster_end();
}

static void test_dependency(void) {
        begin(1);
        add_check("secret-gateway", "'tags':['baker']");
        edit("check", "shop", "{'depends_on':['secret-gateway']}");
        edit("alert", "acme", "{'after':'2m'}");
        expect(MINUTE, "ops: UP secret-gateway");
        world.broken = "*";
        expect(4 * MINUTE, "acme: DOWN shop; baker: DOWN secret-gateway; ops: DOWN secret-gateway");
        assert_is_discreet("acme");
        cluster_end();
}

/* The dependency holds DOWN back while it is the customer's, and is then taken out of its selection. */
static void test_former_dependency(void) {
        begin(1);
        add_check("secret-gateway", "'tags':['acme']");
        edit("check", "shop", "{'depends_on':['secret-gateway']}");
        expect(MINUTE, "ops: UP secret-gateway");
        world.broken = "*";
        expect(4 * MINUTE, "acme: DOWN secret-gateway; ops: DOWN secret-gateway");
        edit("check", "secret-gateway", "{'tags':['other']}");
        expect(MINUTE, "acme: DOWN shop");
        assert_is_discreet("acme");
        cluster_end();
}

/* ---- the other alerts behave as if it did not exist ---- */

/* As the first level, ops gets a failed job at once. */
static void test_provider_stays_first(void) {
        begin(1);
        edit("alert", "ops", "{'after':'10m'}");
        add_job();
        send_beat("job", "no space", /* is_server= */ false);
        expect(MINUTE, "acme: DOWN job; ops: DOWN job");
        cluster_end();
}

/* An acknowledgement stops the first level only if some alert was told. */
static void test_nobody_was_told(void) {
        begin(1);
        edit("alert", "ops", "{'after':'5m'}");
        world.broken = "shop";
        expect(MINUTE, "acme: DOWN shop");
        acknowledge("shop", HOUR);
        expect(5 * MINUTE, "ops: DOWN shop");
        cluster_end();
}

static void add_up_two_outages(bool removes_customer) {
        begin(1);
        edit("alert", "ops", "{'after':'5m'}");
        world.broken = "shop";
        expect(3 * MINUTE, "acme: DOWN shop");
        world.broken = nullptr;
        expect(2 * MINUTE, "acme: RECOVERED shop");
        if (removes_customer)
                assert_done(cluster_change(CHANGE_REMOVE, "alert", "acme", nullptr));
        world.broken = "shop";
        expect(3 * MINUTE, removes_customer ? "ops: DOWN shop" : "acme: DOWN shop; ops: DOWN shop");
        cluster_end();
}

static void test_outages_add_up(void) {
        add_up_two_outages(/* removes_customer= */ false);
        add_up_two_outages(/* removes_customer= */ true);
}

/* A desktop shows a relapse as a new outage if the provider was told of the recovery. */
static void test_third_outage(void) {
        uint64_t restart = 0;

        begin(1);
        edit("alert", "ops", "{'after':'30m'}");
        for (unsigned i = 0; i < 3; i++) {
                restart = i > 0 ? value_incident(cluster_value(), "shop")->restart : 0;
                world.broken = "shop";
                cluster_play(2 * MINUTE);
                world.broken = nullptr;
                cluster_play(2 * MINUTE);
        }
        expect(0, "acme: DOWN shop; acme: RECOVERED shop; acme: DOWN shop");
        g_assert_cmpuint(value_incident(cluster_value(), "shop")->restart, ==, restart);
        cluster_end();
}

/* For the provider, the first outage was planned work, so the second begins a new incident. The customer
 * still waits for RECOVERED then, and must not get it while the check is down. */
static void test_end_behind_next_outage(void) {
        begin(1);
        edit("alert", "ops", "{'after':'5m'}");
        world.broken = "shop";
        expect(MINUTE, "acme: DOWN shop");
        assert_done(cluster_change(CHANGE_ADD, "window", nullptr, "{'checks':['shop'],'duration':'10m'}"));
        cluster_play(MINUTE);
        world.broken = nullptr;
        expect(MINUTE, "");
        world.broken = "shop";
        expect(5 * MINUTE, "");
        expect(6 * MINUTE, "acme: DOWN shop");
        cluster_end();
}

/* An outage that ops has not heard of does not hold its next DOWN back. */
static void test_dependency_told_to_customer(void) {
        begin(1);
        edit("alert", "ops", "{'after':'3m'}");
        add_check("gateway", "'tags':['acme']");
        edit("check", "shop", "{'depends_on':['gateway']}");
        cluster_play(MINUTE);
        world.broken = "*";
        expect(2 * MINUTE, "acme: DOWN gateway");
        world.broken = "shop";
        expect(100 * SEC, "acme: RECOVERED gateway; ops: DOWN shop");
        cluster_end();
}

static void test_ladder(void) {
        _cleanup_(holds_freep) Holds *holds = nullptr;
        g_autoptr(GPtrArray) steps = nullptr;
        const Check *shop;
        HoldInfo next;

        begin(1);
        edit("alert", "ops", "{'after':'5m'}");
        world.broken = "shop";
        expect(MINUTE, "acme: DOWN shop");
        holds = holds_new(cluster_value(), &rule_timing_default, /* master= */ nullptr,
                        cluster_now().realtime);
        shop = value_check(cluster_value(), "shop");
        steps = ladder_new(holds, shop);
        g_ptr_array_set_free_func(steps, ladder_step_free_item);
        g_assert_cmpuint(steps->len, ==, 1);
        g_assert_true(ladder_next(holds, shop, &next));
        g_assert_cmpstr(next.name, ==, "ops");
        g_assert_cmpint(next.kind, ==, HOLD_WAITING);
        cluster_end();
}

/* A pipeline's check loses the default alerts if another alert has its tag. */
static void test_pipeline(void) {
        char *tags[] = { (char *) "acme", nullptr };

        begin(1);
        g_assert_false(tags_have_alert(cluster_value(), tags));
        edit("alert", "acme", "{'customer':false}");
        g_assert_true(tags_have_alert(cluster_value(), tags));
        cluster_end();
}

static bool heartbeat_stops(const char *failing) {
        bool is_stopped;

        begin(1);
        edit("document", /* name= */ nullptr, "{'heartbeat_url':'https://example.com/'}");
        if (g_str_equal(failing, "acme"))
                edit("alert", "ops", "{'disabled':true}");
        world = (World){ .broken = "shop", .failing = failing };
        cluster_play(15 * MINUTE);
        is_stopped = core_heartbeat_is_stopped(cluster.hosts[0].core, cluster_now().realtime);
        g_assert_cmpint(alerts_are_all_retrying(cluster_value(), cluster_now().realtime), ==, is_stopped);
        g_assert_cmpint(outage_is_untold(cluster_value()), ==, is_stopped);
        cluster_end();
        return is_stopped;
}

static void test_heartbeat(void) {
        g_assert_true(heartbeat_stops("ops"));
        g_assert_false(heartbeat_stops("acme"));
}

/* ---- its messages have no internal texts ---- */

static void test_texts(void) {
        begin(3);
        edit("document", /* name= */ nullptr, "{'cockpit_url':'https://secret.example.com:9090'}");
        edit("alert", "acme", "{'remind':['5m']}");
        world = (World){ .broken = "shop", .abstains = &cluster.hosts[1] };
        expect(2 * MINUTE, "acme: DOWN shop; ops: DOWN shop");
        assert_has("ops", "secret runbook");
        assert_has("ops", "secret-tag");
        assert_has("ops", "use --secret");
        assert_has("ops", "secret.example.com");
        assert_has("acme", "refused\\nshop:80\\n");
        assert_is_discreet("acme");
        expect(5 * MINUTE, "acme: STILL DOWN shop");
        assert_is_discreet("acme");
        cluster_end();
}

static void test_labels(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_REMOVE, "alert", "acme", nullptr));
        assert_done(cluster_change(CHANGE_ADD, "alert", nullptr,
                        "{'name':'acme','type':'alertmanager','url':'https://example.com','customer':true,"
                        "'tags':['acme']}"));
        world.broken = "shop";
        expect(50 * SEC, "acme: DOWN shop; ops: DOWN shop");
        assert_has("acme", "\"opening\"");
        assert_is_discreet("acme");
        cluster_end();
}

static void test_abstentions(void) {
        g_autoptr(GPtrArray) all = nullptr;
        g_autoptr(GPtrArray) shown = nullptr;
        g_autofree char *text = nullptr;

        (void) reasons_add(&all, &(Reason){ .kind = REASON_JOB_LATE,
                                                 .limit = HOUR,
                                                 .down = 1,
                                                 .addition = (char *) "; node a took the last beat" });
        (void) reasons_add(&all, &(Reason){ .text = (char *) "no route", .abstains = true, .votes = 1 });
        shown = customer_view_reasons(all);
        text = reasons_to_phrase(shown);
        g_assert_cmpstr(text, ==, "no beat within 1h0m0s");
}

static void test_failure_of_one_host(void) {
        g_autoptr(GPtrArray) all = nullptr;
        g_autoptr(GPtrArray) shown = nullptr;
        g_autofree char *text = nullptr;

        (void) reasons_add(&all, &(Reason){ .text = (char *) "status 500", .addition = (char *) " (on a)" });
        shown = customer_view_reasons(all);
        text = reasons_to_phrase(shown);
        g_assert_cmpstr(text, ==, "status 500");
}

/* Each message that was sent before still gets its end. */
static void test_becomes_customer(void) {
        begin(3);
        edit("alert", "acme", "{'customer':false}");
        edit("check", "id-2", "{'tags':['acme']}");
        world.broken = "shop";
        expect(MINUTE, "acme: DOWN shop; ops: DOWN shop");
        host_stop(2);
        expect(2 * MINUTE, "acme: DOWN c; ops: DOWN c");
        edit("alert", "acme", "{'customer':true}");
        world.broken = nullptr;
        expect(3 * MINUTE, "acme: RECOVERED shop; ops: RECOVERED shop");
        assert_is_discreet("acme");
        host_start(2);
        expect(MINUTE, "acme: RECOVERED c; ops: RECOVERED c");
        cluster_end();
}

int main(int argc, char **argv) {
        g_autoptr(GPtrArray) mails = last_mails = g_ptr_array_new_with_free_func(message_free_item);

        g_test_init(&argc, &argv, nullptr);
        cluster_options.intercept = intercept;
        g_test_add_func("/core/customers/outage", test_outage);
        g_test_add_func("/core/customers/no-default", test_no_default);
        g_test_add_func("/core/customers/nodes", test_nodes);
        g_test_add_func("/core/customers/no-stand-in", test_no_stand_in);
        g_test_add_func("/core/customers/no-quorum", test_no_quorum);
        g_test_add_func("/core/customers/failing-alerts", test_failing_alerts);
        g_test_add_func("/core/customers/many-customers", test_many_customers);
        g_test_add_func("/core/customers/dead-mailbox-wakes-no-one", test_dead_mailbox_wakes_no_one);
        g_test_add_func("/core/customers/check-moves-to-other-customer", test_check_moves_to_other_customer);
        g_test_add_func("/core/customers/warnings", test_warnings);
        g_test_add_func("/core/customers/cannot-probe", test_cannot_probe);
        g_test_add_func("/core/customers/acknowledgement", test_acknowledgement);
        g_test_add_func("/core/customers/recovery-while-acknowledged", test_recovery_while_acknowledged);
        g_test_add_func("/core/customers/failed-job", test_failed_job);
        g_test_add_func("/core/customers/further-failure", test_further_failure);
        g_test_add_func("/core/customers/silent-server", test_silent_server);
        g_test_add_func("/core/customers/dependency", test_dependency);
        g_test_add_func("/core/customers/former-dependency", test_former_dependency);
        g_test_add_func("/core/customers/provider-stays-first", test_provider_stays_first);
        g_test_add_func("/core/customers/nobody-was-told", test_nobody_was_told);
        g_test_add_func("/core/customers/outages-add-up", test_outages_add_up);
        g_test_add_func("/core/customers/dependency-told-to-customer", test_dependency_told_to_customer);
        g_test_add_func("/core/customers/ladder", test_ladder);
        g_test_add_func("/core/customers/pipeline", test_pipeline);
        g_test_add_func("/core/customers/heartbeat", test_heartbeat);
        g_test_add_func("/core/customers/texts", test_texts);
        g_test_add_func("/core/customers/abstentions", test_abstentions);
        g_test_add_func("/core/customers/failure-of-one-host", test_failure_of_one_host);
        g_test_add_func("/core/customers/becomes-customer", test_becomes_customer);
        g_test_add_func("/core/customers/third-outage", test_third_outage);
        g_test_add_func("/core/customers/end-behind-next-outage", test_end_behind_next_outage);
        g_test_add_func("/core/customers/labels", test_labels);
        return g_test_run();
}
