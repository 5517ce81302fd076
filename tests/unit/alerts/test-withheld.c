/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The master names the reason why it does not send a message that is due, for as long as the reason
 * lasts. */

#include "master.h"
#include "model/hold.h"

#define OTHER "check-0001"

/* expected: "EVENT: REASON", for the alert "ops" */
static void assert_withheld(const Master *m, const char *check_id, const char *expected) {
        g_autoptr(GPtrArray) list = notifier_withheld(m->notifier, check_id);
        g_autoptr(GString) text = g_string_new(NULL);

        g_ptr_array_set_free_func(list, withheld_free_item);
        FOREACH (const Withheld, withheld, list) {
                g_assert_cmpstr(withheld->alert, ==, "ops-name");
                g_string_append_printf(text, "%s%s: %s", text->len > 0 ? ", " : "", withheld->event,
                                withheld->reason);
        }
        g_assert_cmpstr(text->str, ==, expected);
}

static void test_down_unconfirmed(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);

        master_set_delay(&m, MINUTE);
        master_go_down(&m, CHECK);
        assert_withheld(&m, CHECK, ""); /* it is not due yet */
        master_wait(&m, MINUTE);
        assert_withheld(&m, CHECK, "DOWN: down unconfirmed");
        assert_withheld(&m, OTHER, "");
        master_answer_round(&m, CHECK, OBSERVATION_FAILED);
        assert_withheld(&m, CHECK, "");
}

static void test_up_unconfirmed(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_hold_recovery(&m, OBSERVATION_OK);
        assert_withheld(&m, CHECK, "RECOVERED: up unconfirmed");
        master_answer_round(&m, CHECK, OBSERVATION_OK);
        assert_withheld(&m, CHECK, "");
}

/* The test begins at 15:01. RECOVERED waits for the hours at 16:00, then for the delay of the next DOWN, and
 * then for its round. */
static void test_down_again(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        Alert *alert = fixture_discord("ops", /* is_default= */ true);

        alert->hours = g_strdup("hourly UTC");
        alert->hours_for_usec = 20 * MINUTE;
        alert->after_usec = 5 * MINUTE;
        fixture_put(&m.value, RECORD_ALERT, alert);
        master_go_down(&m, CHECK);
        master_wait(&m, 25 * MINUTE);
        g_assert_true(master_has_sent(&m, NOTICE_DOWN));
        master_flip(&m, CHECK, CHECK_UP);
        master_vote(&m, CHECK, OBSERVATION_OK);
        master_wait(&m, 31 * MINUTE);
        master_go_down(&m, CHECK);
        assert_withheld(&m, CHECK, "");

        master_wait(&m, 4 * MINUTE);
        assert_withheld(&m, CHECK, "RECOVERED: down again");
        master_wait(&m, MINUTE);
        assert_withheld(&m, CHECK, "RECOVERED: down again, DOWN: down unconfirmed");
        master_answer_round(&m, CHECK, OBSERVATION_FAILED);
        g_assert_true(master_has_sent(&m, NOTICE_RECOVERED));
}

static void serve_certificate(Master *m, usec_t end, uint64_t round) {
        const Observation seen = {
                .check_id = (char *) CHECK, .revision = 1, .round = round, .certificate_end = end
        };

        verdict_observe(m->verdict, "node-0", observation_copy(&seen), m->now);
        master_settle(m);
}

static void test_expiring(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        const Certificate old = { .check_id = (char *) CHECK, .expires = WALL + 10 * USEC_PER_DAY };

        master_flip(&m, CHECK, CHECK_UP);
        fixture_put(&m.value, RECORD_CERTIFICATE, certificate_copy(&old));
        master_settle(&m);
        assert_withheld(&m, CHECK, "EXPIRING: end unconfirmed");
        serve_certificate(&m, old.expires + USEC_PER_DAY,
                        *(const uint64_t *) g_hash_table_lookup(m.rounds, CHECK));
        assert_withheld(&m, CHECK, "EXPIRING: renewing");
        serve_certificate(&m, old.expires, /* round= */ 0);
        master_wait(&m, 10 * SEC);
        g_assert_true(master_has_sent(&m, NOTICE_EXPIRING));
}

static void test_nodes_down(void) {
        _cleanup_(master_done) Master m = master_begin(3, 1);

        master_lose_voters(&m);
        assert_withheld(&m, CHECK, "CANNOT PROBE: nodes down");
}

static void test_new_master_awaits_votes(void) {
        _cleanup_(master_done) Master m = master_begin(3, 1);

        master_lose_voters(&m);
        verdict_follow(m.verdict, m.now);
        notifier_pause(m.notifier);
        assert_withheld(&m, CHECK, "");

        verdict_lead(m.verdict, TERM + 1, m.now);
        master_wait(&m, 59 * SEC);
        assert_withheld(&m, CHECK, "CANNOT PROBE: awaits votes");
        master_wait(&m, SEC);
        assert_withheld(&m, CHECK, "CANNOT PROBE: nodes down");
}

static void test_other_checks(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);

        master_flip(&m, CHECK, CHECK_UP);
        master_flip(&m, OTHER, CHECK_UP);
        master_wait(&m, 120 * MINUTE);
        g_assert_true(master_has_sent(&m, NOTICE_CANNOT_PROBE));
        master_vote(&m, CHECK, OBSERVATION_OK);
        master_wait(&m, 39 * SEC);
        assert_withheld(&m, CHECK, "PROBED AGAIN: other checks");
        master_wait(&m, SEC);
        assert_withheld(&m, CHECK, "");
        g_assert_true(master_has_sent(&m, NOTICE_PROBED_AGAIN));
}

/* The list stays within what the other nodes accept. */
static void test_many_alerts(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        g_autoptr(GPtrArray) list = NULL;

        master_set_delay(&m, MINUTE);
        for (unsigned i = 0; i < WITHHELD_SHOWN_MAX; i++) {
                g_autofree char *id = g_strdup_printf("alert-%u", i);
                Alert *alert = fixture_discord(id, /* is_default= */ true);

                alert->after_usec = MINUTE;
                fixture_put(&m.value, RECORD_ALERT, alert);
        }
        master_go_down(&m, CHECK);
        master_wait(&m, MINUTE);
        list = notifier_withheld(m.notifier, CHECK);
        g_ptr_array_set_free_func(list, withheld_free_item);
        g_assert_cmpuint(list->len, ==, WITHHELD_SHOWN_MAX);
}

/* The dependency has no state, and its round stays unanswered. */
static bool is_down_sent_behind(CheckKind type) {
        Master m = master_begin(/* n_nodes= */ 1, /* n_checks= */ 2);
        Check *dependency = fixture_check(1, 20 * MINUTE);
        bool is_sent;

        dependency->type = type;
        fixture_put(&m.value, RECORD_CHECK, check_copy(dependency));
        master_add_dependency(&m, dependency->name);
        master_settle(&m);
        verdict_ask_round(m.verdict, dependency->id, m.now);
        master_go_down(&m, CHECK);
        g_assert_true(verdict_is_deciding(m.verdict, dependency->id));
        is_sent = master_has_sent(&m, NOTICE_DOWN);

        (void) check_free(dependency);
        master_done(&m);
        return is_sent;
}

static void test_job_without_report_holds_nothing(void) {
        g_assert_false(is_down_sent_behind(CHECK_TCP));
        g_assert_true(is_down_sent_behind(CHECK_BEAT));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);

        g_test_add_func("/withheld/down-unconfirmed", test_down_unconfirmed);
        g_test_add_func("/withheld/up-unconfirmed", test_up_unconfirmed);
        g_test_add_func("/withheld/down-again", test_down_again);
        g_test_add_func("/withheld/expiring", test_expiring);
        g_test_add_func("/withheld/nodes-down", test_nodes_down);
        g_test_add_func("/withheld/new-master-awaits-votes", test_new_master_awaits_votes);
        g_test_add_func("/withheld/other-checks", test_other_checks);
        g_test_add_func("/withheld/many-alerts", test_many_alerts);
        g_test_add_func("/withheld/job-without-report", test_job_without_report_holds_nothing);
        return g_test_run();
}
