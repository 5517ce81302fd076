/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A service rejects messages: the retries of a DOWN, the heartbeat, and what other alerts learn of that. The
 * cluster has the default times. */

#include <string.h>

#include "../core/cluster.h"
#include "model/beat.h"
#include "model/level.h"
#include "wire/codec.h"

typedef struct Attempt {
        char *recipient;
        Message *message;
        bool has_arrived;
} Attempt;

static struct {
        GPtrArray *attempts;   /* of Attempt */
        const char *recipient; /* it answers to the recipients that contain this text; NULL: it takes all */
        const char *subject;   /* and only to such messages; NULL: to all */
        AttemptOutcome answer;
        const Host *only_host; /* NULL: each node gets the answer */
        unsigned n_calls;      /* of the heartbeat URL */
        const char *down;      /* the names of the checks that fail */
} world;

/* ---- the services and the targets ---- */

static void attempt_free(void *data) {
        Attempt *attempt = data;

        g_free(attempt->recipient);
        (void) message_free(attempt->message);
        g_free(attempt);
}

static void deliver(Host *host, const CoreEffect *effect) {
        const Message *message = effect->deliver.message;
        const bool fails = world.recipient && strstr(effect->deliver.recipient, world.recipient) &&
                           (!world.subject || g_str_has_prefix(message->subject, world.subject)) &&
                           (!world.only_host || world.only_host == host);
        const Attempt attempt = { g_strdup(effect->deliver.recipient), message_copy(message), !fails };

        g_ptr_array_add(world.attempts, g_memdup2(&attempt, sizeof attempt));
        core_delivered(host->core, host_now(host), effect->number,
                        fails ? &world.answer
                              : &(AttemptOutcome){ .result = ATTEMPT_DELIVERED, .answer = "" });
}

static bool intercept(Host *host, const CoreEffect *effect) {
        const Check *check = effect->kind == CORE_PROBE ? effect->probe.check->object : nullptr;

        if (effect->kind == CORE_DELIVER)
                deliver(host, effect);
        else if (check) {
                const bool fails = strstr(world.down, check->name);

                world.n_calls += g_str_equal(check->id, "heartbeat_url");
                core_probed(host->core, host_now(host), effect->number,
                                observation_copy(&(Observation){
                                                .result = fails ? OBSERVATION_FAILED : OBSERVATION_OK,
                                                .detail = fails ? "status 503" : "" }));
        }
        return effect->kind == CORE_DELIVER || check;
}

/* ---- steps ---- */

static void answer_with(const char *recipient, AttemptResult result) {
        world.recipient = recipient;
        world.answer = (AttemptOutcome){ .result = result, .answer = "550 5.7.1 no relaying for acme" };
}

/* Its recipient is NAME@x. more: further members, each after a comma. */
static void add_mail(const char *name, const char *more) {
        g_autofree char *body = g_strdup_printf("{'id':'%s','name':'%s','type':'smtp','smtp_host':'mail',"
                                                "'smtp_from':'q@x','smtp_to':['%s@x']%s}",
                        name, name, name, more);

        assert_done(cluster_change(CHANGE_ADD, "alert", nullptr, body));
}

static void edit_alert(const char *name, const char *body) {
        assert_done(cluster_change(CHANGE_EDIT, "alert", name, body));
}

/* The only alert is ops, which sends to ann@x. */
static void furnish(void) {
        assert_done(cluster_change(CHANGE_ADD, "check", nullptr,
                        "{'name':'api','type':'tcp','target':'a.example.com:1','tags':['acme']}"));
        assert_done(cluster_change(CHANGE_ADD, "check", nullptr,
                        "{'name':'db','type':'tcp','target':'b.example.com:1','tags':['baker']}"));
        assert_done(cluster_change(
                        CHANGE_EDIT, "document", nullptr, "{'heartbeat_url':'https://example.com/'}"));
        edit_alert("ops", "{'smtp_to':['ann@x']}");
        cluster_play(MINUTE);
        g_ptr_array_set_size(world.attempts, 0);
}

static void begin_at_level(unsigned n_nodes, uint64_t level) {
        world = (typeof(world)){ .attempts = g_ptr_array_new_with_free_func(attempt_free), .down = "" };
        cluster_begin_at_level(n_nodes, level);
        furnish();
}

static void begin(unsigned n_nodes) {
        begin_at_level(n_nodes, LEVEL_OWN);
}

static void end(void) {
        cluster_end();
        g_ptr_array_unref(world.attempts);
}

static void play(const char *down, usec_t lasts) {
        world.down = down;
        cluster_play(lasts);
}

/* ---- questions ---- */

static unsigned n_attempts(const char *recipient, const char *subject) {
        unsigned n = 0;

        FOREACH (const Attempt, attempt, world.attempts)
                n += g_str_equal(attempt->recipient, recipient) &&
                     g_str_has_prefix(attempt->message->subject, subject);
        return n;
}

/* The subjects that have arrived. */
static const char *inbox(const char *recipient) {
        static char subjects[512];

        *subjects = '\0';
        FOREACH (const Attempt, attempt, world.attempts) {
                if (!attempt->has_arrived || !g_str_equal(attempt->recipient, recipient))
                        continue;
                (void) g_strlcat(subjects, *subjects ? "; " : "", sizeof subjects);
                (void) g_strlcat(subjects, attempt->message->subject, sizeof subjects);
        }
        return subjects;
}

static const Message *last_message(const char *recipient) {
        const Message *last = nullptr;

        FOREACH (const Attempt, attempt, world.attempts)
                if (g_str_equal(attempt->recipient, recipient))
                        last = attempt->message;
        g_assert_nonnull(last);
        return last;
}

static bool calls_heartbeat(void) {
        world.n_calls = 0;
        cluster_play(2 * MINUTE);
        return world.n_calls > 0;
}

/* ---- retries ---- */

static void assert_retried(unsigned n_nodes, uint64_t level) {
        const Message *first;

        begin_at_level(n_nodes, level);
        answer_with("ann", ATTEMPT_REFUSED);
        play("api", 14 * MINUTE);
        g_assert_cmpuint(n_attempts("ann@x", "DOWN api"), ==, n_nodes);
        first = last_message("ann@x");
        play("api", 15 * MINUTE);
        g_assert_cmpuint(n_attempts("ann@x", "DOWN api"), ==, 2 * n_nodes);

        world.recipient = nullptr;
        play("api", 3 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN api");
        g_assert_cmpstr(last_message("ann@x")->message_id, ==, first->message_id);
        g_assert_cmpstr(last_message("ann@x")->body, ==, first->body);
        play("", 20 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN api; RECOVERED api");
        end();
}

static void test_a_down_is_retried_rarely(void) {
        assert_retried(1, LEVEL_OWN);
        assert_retried(3, LEVEL_OWN);
        assert_retried(1, LEVEL_MIN);
}

static void test_the_end_of_the_outage_ends_the_retries(void) {
        begin(1);
        answer_with("ann", ATTEMPT_REFUSED);
        play("api", 5 * MINUTE);
        world.recipient = nullptr;
        play("", 40 * MINUTE);
        g_assert_cmpuint(world.attempts->len, ==, 1);
        end();
}

static void test_a_restart_keeps_the_pause(void) {
        begin(1);
        answer_with("ann", ATTEMPT_REFUSED);
        play("api", 5 * MINUTE);
        host_stop(0);
        host_start(0);
        world.recipient = nullptr;
        play("api", 9 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "");
        play("api", 3 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN api");
        end();
}

static void test_no_recipient_gets_it_twice(void) {
        begin(1);
        edit_alert("ops", "{'smtp_to':['ann@x','bob@x']}");
        answer_with("bob", ATTEMPT_REFUSED);
        play("api", 20 * MINUTE);
        world.recipient = nullptr;
        play("api", 40 * MINUTE);
        g_assert_cmpuint(n_attempts("bob@x", "DOWN"), ==, 3);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN api");
        g_assert_cmpstr(inbox("bob@x"), ==, "DOWN api");
        end();
}

static void test_an_edit_retries_at_once(void) {
        begin(1);
        edit_alert("ops", "{'smtp_to':['ann@x','bob@x','typo@x']}");
        answer_with("o", ATTEMPT_REFUSED);
        play("api", 2 * MINUTE);
        world.recipient = nullptr;
        play("api db", 2 * MINUTE); /* its DOWN arrives, and causes no retry */
        g_assert_cmpstr(inbox("bob@x"), ==, "DOWN db");

        edit_alert("ops", "{'smtp_to':['ann@x','bob@x']}");
        play("api db", MINUTE);
        g_assert_cmpstr(inbox("bob@x"), ==, "DOWN db; DOWN api");
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN api; DOWN db");
        g_assert_cmpuint(n_attempts("typo@x", "DOWN api"), ==, 1);
        end();
}

/* The server is busy only for that message, so the later ones must not wait for it. */
static void test_a_retry_holds_nothing_back(void) {
        begin(3);
        edit_alert("ops", "{'remind':['17m']}");
        world.subject = "DOWN api";
        answer_with("ann", ATTEMPT_REFUSED);
        play("api", 2 * MINUTE);
        answer_with("ann", ATTEMPT_RETRY);
        play("api", 17 * MINUTE);
        g_assert_cmpuint(n_attempts("ann@x", "DOWN api"), ==, 3 + 1);
        g_assert_cmpstr(inbox("ann@x"), ==, "STILL DOWN api");
        play("", 2 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "STILL DOWN api; RECOVERED api");
        end();
}

static void test_a_busy_master_leaves_the_retry_to_the_next_node(void) {
        begin(3);
        answer_with("ann", ATTEMPT_REFUSED);
        play("api", 2 * MINUTE);
        answer_with("ann", ATTEMPT_RETRY);
        for (unsigned i = 0; i < 3; i++)
                if (core_is_master(cluster.hosts[i].core, cluster_now()))
                        world.only_host = &cluster.hosts[i];
        play("api", 30 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN api");
        end();
}

static void test_a_retry_says_only_what_is_still_true(void) {
        begin(1);
        edit_alert("ops", "{'smtp_to':['ann@x','bob@x'],'after':'1m'}");
        answer_with("bob", ATTEMPT_REFUSED);
        play("api db", 5 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN api, db");
        play("db", 5 * MINUTE);
        world.recipient = nullptr;
        play("db", 30 * MINUTE);
        play("", 5 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN api, db; RECOVERED api; RECOVERED db");
        g_assert_cmpstr(inbox("bob@x"), ==, "DOWN db; RECOVERED db");
        end();
}

/* The rejected message stays, and would say that the alert needs no end. */
static void test_a_part_that_arrives_gets_its_end(void) {
        begin(1);
        edit_alert("ops", "{'after':'1m'}");
        answer_with("ann", ATTEMPT_REFUSED);
        play("api db", 5 * MINUTE);
        world.recipient = nullptr;
        play("db", 15 * MINUTE);
        play("", 5 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN db; RECOVERED db");
        end();
}

static void test_a_program_rejects_for_good(void) {
        begin(1);
        assert_done(cluster_change(CHANGE_ADD, "alert", nullptr,
                        "{'name':'script','type':'command','command':'notify','default':true}"));
        answer_with(RECIPIENT_COMMAND, ATTEMPT_REFUSED);
        play("api", 50 * MINUTE);
        g_assert_cmpuint(n_attempts(RECIPIENT_COMMAND, "DOWN"), ==, 1);
        end();
}

static void test_a_receiver_that_redirects_may_have_it(void) {
        begin(1);
        answer_with("ann", ATTEMPT_RETRY);
        world.answer.may_have_arrived = true;
        play("api", 90 * MINUTE);
        g_assert_cmpuint(n_attempts("ann@x", "DOWN"), ==, 3);
        end();
}

/* ---- the heartbeat ---- */

static void test_the_heartbeat_stops_until_the_down_arrives(void) {
        begin(3);
        answer_with("ann", ATTEMPT_REFUSED);
        play("api", 7 * MINUTE);
        g_assert_true(calls_heartbeat());
        cluster_play(3 * MINUTE);
        g_assert_false(calls_heartbeat());
        g_assert_false(calls_heartbeat()); /* also during a retry */
        world.recipient = nullptr;
        cluster_play(16 * MINUTE);
        g_assert_true(calls_heartbeat());
        end();
}

static void report_findings(const char *findings) {
        const Beat beat = { .check_id = (char *) "host",
                .at = cluster_now().realtime,
                .failed = true,
                .lists_findings = true,
                .message = (char *) findings };
        g_autofree char *body = codec_encode_text(&beat_type, &beat);

        assert_done(cluster_change(CHANGE_BEAT, "", nullptr, body));
        cluster_play(2 * MINUTE);
}

static void test_a_further_failure_is_retried(void) {
        begin(3);
        assert_done(cluster_change(CHANGE_ADD, "check", nullptr,
                        "{'id':'host','name':'host','type':'beat','every':'2h'}"));
        report_findings("/var is over 90 % full");
        answer_with("ann", ATTEMPT_REFUSED);
        report_findings("postgresql.service: exit status 1; /var is over 90 % full");
        cluster_play(10 * MINUTE);
        g_assert_false(calls_heartbeat());
        world.recipient = nullptr;
        cluster_play(60 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN host; STILL DOWN host");
        g_assert_nonnull(strstr(last_message("ann@x")->body, "postgresql.service"));
        g_assert_true(calls_heartbeat());
        end();
}

static void test_later_failures_do_not_revive_the_heartbeat(void) {
        begin(1);
        add_mail("boss", ",'default':true");
        answer_with("@x", ATTEMPT_REFUSED);
        play("api", 12 * MINUTE);
        for (unsigned i = 0; i < NOTICES_FAILED_KEPT; i++) {
                play("api db", 2 * MINUTE);
                play("api", 15 * MINUTE);
                g_assert_false(calls_heartbeat());
        }
        end();
}

static void test_the_heartbeat_resumes_with_the_recovery(void) {
        begin(1);
        answer_with("ann", ATTEMPT_REFUSED);
        play("api", 12 * MINUTE);
        g_assert_false(calls_heartbeat());
        play("", MINUTE);
        g_assert_true(calls_heartbeat());
        end();
}

/* rejected: the messages that the second alert does not get either. */
static bool calls_heartbeat_beside(const char *more, const char *rejected, AttemptResult result) {
        bool calls;

        begin(1);
        add_mail("anna", more);
        answer_with("ann@", result);
        if (rejected) {
                play("api", 2 * MINUTE);
                world.recipient = rejected;
        }
        play("api", 12 * MINUTE);
        calls = calls_heartbeat();
        end();
        return calls;
}

static void test_another_alert_keeps_the_heartbeat(void) {
        /* It has the DOWN, and no ALERT FAILING. */
        g_assert_true(calls_heartbeat_beside(",'default':true", "ann", ATTEMPT_REFUSED));
        /* It has only ALERT FAILING. */
        g_assert_true(calls_heartbeat_beside(",'tags':['baker']", /* rejected= */ nullptr, ATTEMPT_REFUSED));
        /* It has neither. */
        g_assert_false(calls_heartbeat_beside(",'tags':['baker']", "ann", ATTEMPT_REFUSED));
        g_assert_false(calls_heartbeat_beside(",'tags':['baker']", "ann", ATTEMPT_UNREACHED));
}

/* ---- alerts with tags ---- */

static bool mentions(const Message *message, const char *word) {
        const NoticeItem *item = notice_first(message->notice);
        g_autofree char *all = g_strjoin(" ", message->subject, message->body, item->incident,
                        notice_item_check_id(item), item->transition->detail ?: "", nullptr);

        return strstr(all, word);
}

static void test_a_customer_learns_nothing_of_another(void) {
        g_autofree char *incident = nullptr;

        begin(1);
        edit_alert("ops", "{'disabled':true}");
        add_mail("acme", ",'tags':['acme']");
        add_mail("baker", ",'tags':['baker']");
        answer_with("acme", ATTEMPT_REFUSED);
        play("api", 12 * MINUTE);
        g_assert_cmpstr(inbox("baker@x"), ==, "ALERT FAILING another alert");
        g_assert_false(mentions(last_message("baker@x"), "acme"));
        g_assert_false(mentions(last_message("baker@x"), "550"));
        incident = g_strdup(notice_first(last_message("baker@x")->notice)->incident);

        assert_done(cluster_change(CHANGE_REMOVE, "alert", "acme", nullptr));
        cluster_play(MINUTE);
        g_assert_cmpstr(inbox("baker@x"), ==, "ALERT FAILING another alert; UNWATCHED another alert");
        g_assert_false(mentions(last_message("baker@x"), "acme"));
        g_assert_cmpstr(notice_first(last_message("baker@x")->notice)->incident, ==, incident);
        end();
}

static void test_the_provider_learns_all(void) {
        begin(1);
        add_mail("acme", ",'tags':['acme']");
        add_mail("baker", ",'tags':['baker']");
        answer_with("acme", ATTEMPT_REFUSED);
        play("api", 12 * MINUTE);
        g_assert_cmpstr(inbox("ann@x"), ==, "DOWN api; ALERT FAILING acme");
        g_assert_true(mentions(last_message("ann@x"), "550 5.7.1"));
        g_assert_cmpstr(inbox("baker@x"), ==, "");
        end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        cluster_options.intercept = intercept;
        g_test_add_func("/alerts/rejected/a-down-is-retried-rarely", test_a_down_is_retried_rarely);
        g_test_add_func("/alerts/rejected/the-end-of-the-outage-ends-the-retries",
                        test_the_end_of_the_outage_ends_the_retries);
        g_test_add_func("/alerts/rejected/a-restart-keeps-the-pause", test_a_restart_keeps_the_pause);
        g_test_add_func("/alerts/rejected/no-recipient-gets-it-twice", test_no_recipient_gets_it_twice);
        g_test_add_func("/alerts/rejected/an-edit-retries-at-once", test_an_edit_retries_at_once);
        g_test_add_func("/alerts/rejected/a-retry-holds-nothing-back", test_a_retry_holds_nothing_back);
        g_test_add_func("/alerts/rejected/a-busy-master-leaves-the-retry-to-the-next-node",
                        test_a_busy_master_leaves_the_retry_to_the_next_node);
        g_test_add_func("/alerts/rejected/a-retry-says-only-what-is-still-true",
                        test_a_retry_says_only_what_is_still_true);
        g_test_add_func("/alerts/rejected/a-part-that-arrives-gets-its-end",
                        test_a_part_that_arrives_gets_its_end);
        g_test_add_func("/alerts/rejected/a-program-rejects-for-good", test_a_program_rejects_for_good);
        g_test_add_func("/alerts/rejected/a-receiver-that-redirects-may-have-it",
                        test_a_receiver_that_redirects_may_have_it);
        g_test_add_func("/alerts/rejected/the-heartbeat-stops-until-the-down-arrives",
                        test_the_heartbeat_stops_until_the_down_arrives);
        g_test_add_func("/alerts/rejected/a-further-failure-is-retried", test_a_further_failure_is_retried);
        g_test_add_func("/alerts/rejected/later-failures-do-not-revive-the-heartbeat",
                        test_later_failures_do_not_revive_the_heartbeat);
        g_test_add_func("/alerts/rejected/the-heartbeat-resumes-with-the-recovery",
                        test_the_heartbeat_resumes_with_the_recovery);
        g_test_add_func("/alerts/rejected/another-alert-keeps-the-heartbeat",
                        test_another_alert_keeps_the_heartbeat);
        g_test_add_func("/alerts/rejected/a-customer-learns-nothing-of-another",
                        test_a_customer_learns_nothing_of_another);
        g_test_add_func("/alerts/rejected/the-provider-learns-all", test_the_provider_learns_all);
        return g_test_run();
}
