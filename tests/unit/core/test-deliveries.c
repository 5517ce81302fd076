/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Attempts to send that meet a change of the master, or a request that comes late. */

#include <string.h>

#include "../../inside.h"
#include "alerts/alerts.h"
#include "cluster.h"
#include "config/preset.h"
#include "core/messages.h"
#include "wire/codec.h"

#define A (&cluster.hosts[0])
#define B (&cluster.hosts[1])

static uint64_t held_number; /* of an attempt that neither fails nor succeeds */
static char *request_to_b;

static void begin_outage(bool (*intercept)(Host *host, const CoreEffect *effect)) {
        cluster_options.intercept = NULL;
        cluster_begin(3);
        assert_done(cluster_change(
                        CHANGE_ADD, "check", NULL, "{'name':'web','type':'tcp','target':'web:80'}"));
        cluster_play(MINUTE);
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].failing = "web";
        held_number = 0;
        cluster_options.intercept = intercept;
}

#define play_until(condition)                                                                               \
        for (usec_t end = cluster.now + 5 * MINUTE; !(condition); cluster_play(SEC / 10))                   \
        g_assert_cmpuint(cluster.now, <, end)

static bool hold_attempts(Host *host, const CoreEffect *effect) {
        if (effect->kind != CORE_DELIVER)
                return false;
        held_number = effect->number;
        return true;
}

static bool stall_after_an_attempt(Host *host, const CoreEffect *effect) {
        if (!hold_attempts(host, effect))
                return false;

        cluster.now += 30 * SEC;
        g_assert_false(core_is_master(host->core, host_now(host)));
        for (CoreEffect *next; (next = core_next(host->core, host_now(host))); core_effect_free(next))
                g_assert_cmpint(next->kind, !=, CORE_DELIVER);
        return true;
}

static void test_lease_ends_between_two_attempts(void) {
        begin_outage(stall_after_an_attempt);
        assert_done(cluster_change(CHANGE_EDIT, "alert", "ops", "{'smtp_to':['a@x.test','b@x.test']}"));
        play_until(held_number > 0);
        cluster_end();
}

static unsigned n_redirected;

static bool answer_302(Host *host, const CoreEffect *effect) {
        if (effect->kind != CORE_DELIVER)
                return false;
        n_redirected++;
        core_delivered(host->core, host_now(host), effect->number,
                        &(AttemptOutcome){ .result = ATTEMPT_NEEDS_EDIT,
                                        .may_have_arrived = true,
                                        .answer = "status 302" });
        return true;
}

static void test_short_redirect(void) {
        n_redirected = 0;
        begin_outage(answer_302);
        cluster_play(10 * MINUTE);
        g_assert_cmpuint(n_redirected, ==, 1);
        cluster_options.intercept = NULL;
        assert_mails(10 * MINUTE, "DOWN web");
        cluster_end();
}

static void test_lasting_redirect(void) {
        AlertFailure failure;

        n_redirected = 0;
        begin_outage(answer_302);
        cluster_play(20 * MINUTE);
        g_assert_cmpuint(n_redirected, ==, 2);
        cluster_play(60 * MINUTE);
        g_assert_cmpuint(n_redirected, ==, 3);
        g_assert_true(alert_failure(cluster_value(), value_alert(cluster_value(), "ops"), &failure));

        cluster_options.intercept = NULL;
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].failing = NULL;
        assert_mails(2 * MINUTE, "RECOVERED web");
        cluster_end();
}

static void add_alert_with_own_preset(const char *body) {
        g_autofree char *text = g_strdup_printf(
                        "{title: t, docs: d, fields: {}, url: 'http://desk/', json: {a: '%s'}}", body);
        _cleanup_(diagnostic_freep) Diagnostic *fault = NULL;
        Change *change = change_copy(&(Change){ .id = "desk",
                        .kind = CHANGE_ADD,
                        .object_kind = "alert",
                        .body = "{\"name\":\"desk\",\"type\":\"desk\",\"default\":true}" });
        Preset *preset;

        g_assert_cmpint(preset_parse("desk", text, &preset, /* ret_tree= */ NULL, &fault), ==, 0);
        change->presets = object_list_new(&preset_type);
        g_ptr_array_add(change->presets, preset);
        core_submit(A->core, cluster_now(), change, cluster.now + 2 * SEC);
}

/* Four checks are down when the alert is added. */
static void assert_messages_of_preset(const char *body, const char *expected) {
        cluster_options.intercept = NULL;
        cluster_begin(1);
        A->probes_fail = true;
        for (unsigned i = 0; i < 4; i++) {
                g_autofree char *check = g_strdup_printf("{'name':'c%u','type':'tcp','target':'web:80'}", i);

                assert_done(cluster_change(CHANGE_ADD, "check", NULL, check));
        }
        cluster_play(MINUTE);
        add_alert_with_own_preset(body);
        assert_mails(MINUTE, expected);
        cluster_end();
}

static void test_own_preset(void) {
        assert_messages_of_preset("{{.Check.Name}}", "DOWN c0; DOWN c1; DOWN c2; DOWN c3");
        assert_messages_of_preset("{{.Title}}", "DOWN c0 and 3 more");
}

static void test_the_lease_ends_before_the_last_bytes(void) {
        Instant after_a_stall;

        begin_outage(hold_attempts);
        play_until(held_number > 0);

        after_a_stall = (Instant){ cluster.now + MINUTE, cluster_now().realtime + MINUTE };
        g_assert_true(core_may_deliver(A->core, cluster_now(), held_number));
        g_assert_false(core_may_deliver(A->core, after_a_stall, held_number));
        cluster_end();
}

static bool copy_request_to_b(Host *host, const CoreEffect *effect) {
        if (!request_to_b && effect->kind == CORE_SEND && strcmp(effect->send.method, METHOD_DELIVER) == 0 &&
                        strcmp(effect->send.node, B->id) == 0)
                request_to_b = g_strdup(effect->send.params);
        return false;
}

static void ask_b(const char *request) {
        g_assert_cmpint(core_receive(B->core, cluster_now(), A->id, METHOD_DELIVER, request, strlen(request),
                                        NULL),
                        ==, 0);
        cluster_play(SEC / 2);
}

static void test_a_request_comes_again(void) {
        begin_outage(copy_request_to_b);
        for (unsigned i = 0; i < 3; i++)
                cluster.hosts[i].sending_fails = true;
        play_until(B->n_attempts > 0);

        ask_b(request_to_b);
        g_assert_cmpuint(B->n_attempts, ==, 1);
        g_clear_pointer(&request_to_b, g_free);
        cluster_end();
}

static bool hold_request_to_b(Host *host, const CoreEffect *effect) {
        if (request_to_b)
                return false;
        (void) copy_request_to_b(host, effect);
        return request_to_b != NULL;
}

/* The master knows an edit of the alert that has not reached the sender yet. */
static void test_a_request_for_a_newer_alert(void) {
        _cleanup_(deliver_params_freep) DeliverParams *params = NULL;
        g_autofree char *newer = NULL;

        begin_outage(hold_request_to_b);
        A->sending_fails = true;
        play_until(request_to_b);
        g_assert_cmpint(codec_decode(&deliver_params_type, request_to_b, strlen(request_to_b),
                                        (void **) &params, NULL),
                        ==, 0);
        params->revision++;
        newer = codec_encode_text(&deliver_params_type, params);

        ask_b(newer);
        g_assert_cmpuint(B->n_attempts, ==, 0);
        ask_b(request_to_b);
        g_assert_cmpuint(B->n_attempts, ==, 1);
        g_clear_pointer(&request_to_b, g_free);
        cluster_end();
}

static const Recipient *first_recipient(const Host *host) {
        size_t n;
        Record *const *records = value_slice(core_value(host->core), RECORD_NOTICE, &n);
        const Notice *notice;

        g_assert_cmpuint(n, ==, 1);
        notice = records[0]->object;
        return notice->recipients->pdata[0];
}

/* The next master has begun an attempt of its own, so the message may arrive although the first one
 * failed. */
static void test_a_failure_is_committed_by_the_next_master(void) {
        begin_outage(hold_attempts);
        play_until(held_number > 0);
        A->is_cut_off = true;
        core_delivered(A->core, cluster_now(), held_number,
                        &(AttemptOutcome){ .result = ATTEMPT_UNREACHED, .answer = "connection refused" });
        held_number = 0;
        play_until(held_number > 0);

        A->is_cut_off = false;
        play_until(first_recipient(B)->attempts > 0);
        g_assert_true(first_recipient(B)->in_doubt);
        cluster_end();
}

static void test_a_request_of_a_follower(void) {
        begin_outage(hold_request_to_b);
        A->sending_fails = true;
        play_until(request_to_b);
        g_assert_cmpint(core_receive(B->core, cluster_now(), cluster.hosts[2].id, METHOD_DELIVER,
                                        request_to_b, strlen(request_to_b), NULL),
                        ==, 0);
        cluster_play(5 * SEC);
        g_assert_cmpuint(B->n_attempts, ==, 0);
        g_clear_pointer(&request_to_b, g_free);
        cluster_end();
}

static void test_a_request_without_an_answer(void) {
        begin_outage(hold_request_to_b);
        A->sending_fails = cluster.hosts[2].sending_fails = true;
        play_until(request_to_b);
        g_assert_false(first_recipient(A)->in_doubt);
        host_stop(1);
        cluster_play(2 * SEC);
        g_assert_true(first_recipient(A)->in_doubt);
        g_clear_pointer(&request_to_b, g_free);
        cluster_end();
}

static void test_an_outcome_outlasts_a_failed_commit(void) {
        begin_outage(hold_attempts);
        play_until(held_number > 0);
        A->is_cut_off = true;
        core_delivered(A->core, cluster_now(), held_number,
                        &(AttemptOutcome){ .result = ATTEMPT_DELIVERED, .answer = "" });
        cluster_play(20 * SEC);
        g_assert_false(core_is_settled(A->core));
        A->is_cut_off = false;
        play_until(core_is_settled(A->core));
        cluster_end();
}

static void test_a_notification_needs_its_template(void) {
        _cleanup_(delta_freep) Delta *delta = delta_new();
        Notice *notice;
        Change *change;
        size_t n;

        begin_outage(hold_attempts);
        play_until(held_number > 0);
        notice = notice_copy(value_slice(cluster_value(), RECORD_NOTICE, &n)[0]->object);
        g_free(notice->body_template_hash);
        notice->body_template_hash = g_strdup("deleted");
        delta_put_object(delta, RECORD_NOTICE, notice);
        change = change_from_delta(cluster_value(), delta);
        change->id = g_strdup("late");
        core_submit(A->core, cluster_now(), change, cluster.now + SEC);
        cluster_play(SEC);
        assert_refused(cluster.outcome, "was removed in the meantime");
        cluster_end();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/deliveries/lease-ends-between-attempts", test_lease_ends_between_two_attempts);
        g_test_add_func("/deliveries/lease-ends", test_the_lease_ends_before_the_last_bytes);
        g_test_add_func("/deliveries/request-again", test_a_request_comes_again);
        g_test_add_func("/deliveries/newer-alert", test_a_request_for_a_newer_alert);
        g_test_add_func("/deliveries/late-failure", test_a_failure_is_committed_by_the_next_master);
        g_test_add_func("/deliveries/request-of-a-follower", test_a_request_of_a_follower);
        g_test_add_func("/deliveries/no-answer", test_a_request_without_an_answer);
        g_test_add_func("/deliveries/failed-commit", test_an_outcome_outlasts_a_failed_commit);
        g_test_add_func("/deliveries/lost-template", test_a_notification_needs_its_template);
        g_test_add_func("/deliveries/redirect/short", test_short_redirect);
        g_test_add_func("/deliveries/redirect/lasting", test_lasting_redirect);
        g_test_add_func("/deliveries/own-preset", test_own_preset);
        return g_test_run();
}
