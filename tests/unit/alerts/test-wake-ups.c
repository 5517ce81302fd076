/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The notifier sleeps until a rule wakes it. In each case, something becomes due without a commit, and only
 * one wake-up can notice that in time. tests/sim/mutants.py removes each of them. */

#include "../../time-zones.h"
#include "master.h"

#define OTHER "check-0001"

static void add_window(Master *m, const char *check_id, usec_t length) {
        const Period period = { .id = "window",
                .checks = (char *[]){ (char *) check_id, NULL },
                .start = WALL + m->now,
                .end = WALL + m->now + length };

        fixture_put(&m->value, RECORD_PERIOD, period_copy(&period));
}

static TimeClass time_class(const Master *m) {
        return value_incident(m->value, CHECK)->account->kind;
}

/* ---- timers ---- */

static void test_end_of_delay(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_set_delay(&m, 90 * SEC);
        master_go_down(&m, CHECK);
        master_wait(&m, 89 * SEC);
        g_assert_false(verdict_is_deciding(m.verdict, CHECK));
        master_wait(&m, SEC);
        g_assert_true(verdict_is_deciding(m.verdict, CHECK));
}

/* The window of a dependency excuses an outage until that dependency has been up for two minutes. */
static void test_end_of_excuse(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);

        fixture_delete(&m.value, RECORD_ALERT, "ops"); /* its held DOWN would set the same timer */
        master_add_dependency(&m, "name-1");
        add_window(&m, OTHER, 60 * MINUTE);
        master_flip(&m, OTHER, CHECK_UP);
        master_wait(&m, 10 * SEC);
        master_go_down(&m, CHECK);
        master_wait(&m, 109 * SEC);
        g_assert_cmpint(time_class(&m), ==, TIME_MAINTENANCE);
        master_wait(&m, SEC);
        g_assert_cmpint(time_class(&m), ==, TIME_DOWN);
}

/* A node that abstains is not silent, so its outage no longer explains the missing verdict. */
static void test_dead_voter_abstains(void) {
        _cleanup_(master_done) Master m = master_begin(3, 1);

        master_lose_voters(&m);
        master_observe(&m, "node-1", CHECK, OBSERVATION_ABSTAINED, /* round= */ 0);
        master_wait(&m, MINUTE);
        g_assert_true(verdict_is_deciding(m.verdict, "node-1")); /* it may have returned */
        g_assert_false(master_has_sent(&m, NOTICE_CANNOT_PROBE));
        master_wait(&m, 30 * SEC); /* that round stays unanswered */
        g_assert_true(master_has_sent(&m, NOTICE_CANNOT_PROBE));
}

/* The round stays unanswered. The vote that confirms the recovery is like the one before. */
static void test_repeated_vote(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_hold_recovery(&m, OBSERVATION_OK);
        master_wait(&m, 30 * SEC);
        g_assert_false(verdict_is_deciding(m.verdict, CHECK));
        master_vote(&m, CHECK, OBSERVATION_OK);
        master_wait(&m, 2 * SEC);
        g_assert_true(master_has_sent(&m, NOTICE_RECOVERED));
}

static void test_verdict_is_lost(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_flip(&m, CHECK, CHECK_UP);
        master_vote(&m, CHECK, OBSERVATION_OK);
        master_wait(&m, 15 * MINUTE);
        g_assert_cmpuint(notifier_deadline(m.notifier), ==, USEC_INFINITY);
        master_vote(&m, CHECK, OBSERVATION_ABSTAINED);
        master_wait(&m, 41 * MINUTE); /* two intervals */
        g_assert_true(master_has_sent(&m, NOTICE_CANNOT_PROBE));
}

/* The hours last beyond their length if the clocks go back, or if a live node's clock is behind. */
static void test_end_of_prolonged_hours(void) {
        static const struct {
                usec_t end, behind;
        } cases[] = {
                { 1824966000 * SEC, 0 },                         /* 2027-10-31 08:00 CET, after 13 hours */
                { 1825052400 * SEC + 30 * MINUTE, 30 * MINUTE }, /* the next morning */
        };
        _cleanup_(value_unrefp) Value *value = fixture_value(1, 1, MINUTE);
        const Alert night = { .hours = "20:00 Europe/Berlin", .hours_for_usec = 12 * USEC_PER_HOUR };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const MasterInputs master = { .behind = cases[i].behind };
                _cleanup_(holds_freep) Holds *holds =
                                holds_new(value, &rule_timing_default, &master, cases[i].end - 10 * MINUTE);

                g_assert_false(holds_is_off_duty(holds, &night));
                g_assert_cmpuint(holds->wakeup.at, ==, cases[i].end);
        }
}

/* ---- rounds and verdicts ---- */

static void test_round_confirms_down(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_set_delay(&m, MINUTE);
        master_go_down(&m, CHECK);
        master_wait(&m, MINUTE);
        g_assert_false(master_has_sent(&m, NOTICE_DOWN));
        master_answer_round(&m, CHECK, OBSERVATION_FAILED);
        g_assert_true(master_has_sent(&m, NOTICE_DOWN));
}

static void test_round_confirms_recovery(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_hold_recovery(&m, OBSERVATION_OK);
        master_answer_round(&m, CHECK, OBSERVATION_OK);
        g_assert_true(master_has_sent(&m, NOTICE_RECOVERED));
}

static void test_round_clears_dependency(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);

        master_add_dependency(&m, "name-1");
        master_flip(&m, OTHER, CHECK_UP);
        master_vote(&m, OTHER, OBSERVATION_OK);
        verdict_ask_round(m.verdict, OTHER, m.now);
        master_go_down(&m, CHECK);
        g_assert_false(master_has_sent(&m, NOTICE_DOWN));
        master_answer_round(&m, OTHER, OBSERVATION_OK);
        g_assert_true(master_has_sent(&m, NOTICE_DOWN));
}

static void test_round_fails_after_window(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        add_window(&m, CHECK, 5 * MINUTE);
        master_go_down(&m, CHECK);
        master_wait(&m, 5 * MINUTE);
        g_assert_cmpint(time_class(&m), ==, TIME_MAINTENANCE);
        master_answer_round(&m, CHECK, OBSERVATION_FAILED);
        g_assert_cmpint(time_class(&m), ==, TIME_DOWN);
}

static void test_verdict_returns(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_hold_recovery(&m, OBSERVATION_ABSTAINED);
        master_wait(&m, 30 * SEC);
        g_assert_false(verdict_is_deciding(m.verdict, CHECK));
        master_vote(&m, CHECK, OBSERVATION_OK);
        g_assert_true(master_has_sent(&m, NOTICE_RECOVERED));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();

        g_test_add_func("/wake-ups/end-of-delay", test_end_of_delay);
        g_test_add_func("/wake-ups/end-of-excuse", test_end_of_excuse);
        g_test_add_func("/wake-ups/dead-voter-abstains", test_dead_voter_abstains);
        g_test_add_func("/wake-ups/repeated-vote", test_repeated_vote);
        g_test_add_func("/wake-ups/verdict-is-lost", test_verdict_is_lost);
        g_test_add_func("/wake-ups/end-of-prolonged-hours", test_end_of_prolonged_hours);
        g_test_add_func("/wake-ups/round-confirms-down", test_round_confirms_down);
        g_test_add_func("/wake-ups/round-confirms-recovery", test_round_confirms_recovery);
        g_test_add_func("/wake-ups/round-clears-dependency", test_round_clears_dependency);
        g_test_add_func("/wake-ups/round-fails-after-window", test_round_fails_after_window);
        g_test_add_func("/wake-ups/verdict-returns", test_verdict_returns);
        return g_test_run();
}
