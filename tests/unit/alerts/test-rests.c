/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which incidents a pass visits. In the cases about waking, an outage rests, and only one rule of
 * alerts/rests.h can wake it: they end before REST_MAX_USEC. tests/sim/mutants.py removes each rule. */

#include "alerts/rests.h"
#include "master.h"

#define OTHER "check-0001"
#define MANY 300

static unsigned n_visits, n_visits_of_others; /* than CHECK */

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker chooses these names */
void __real_rests_note(Rests *rests, const Record *record, const Check *check, usec_t until);
void __wrap_rests_note(Rests *rests, const Record *record, const Check *check, usec_t until);

void __wrap_rests_note(Rests *rests, const Record *record, const Check *check, usec_t until) {
        n_visits++;
        n_visits_of_others += !g_str_equal(check->id, CHECK);
        __real_rests_note(rests, record, check, until);
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

/* Causes a pass by a commit that no rule reads. */
static void commit_unrelated(Master *m) {
        g_autofree char *hash = g_strdup_printf("%zu", value_n_records(m->value));

        fixture_put(&m->value, RECORD_TEMPLATE, template_text_copy(&(TemplateText){ hash, "text" }));
        master_settle(m);
}

static void assert_all_rest(Master *m) {
        n_visits = n_visits_of_others = 0;
        commit_unrelated(m);
        g_assert_cmpuint(n_visits, ==, 0);
}

static void fail_all(Master *m) {
        for (unsigned i = 0; i < MANY; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", i);

                master_flip(m, id, CHECK_DOWN);
        }
}

/* ---- counts ---- */

static void test_one_of_many(void) {
        _cleanup_(master_done) Master m = master_begin(1, MANY);

        n_visits = 0;
        fail_all(&m);
        /* One finds the DOWN, and one finds it sent. */
        g_assert_cmpuint(n_visits, ==, 2 * MANY);

        assert_all_rest(&m);
        master_flip(&m, CHECK, CHECK_UP);
        g_assert_true(master_has_sent(&m, NOTICE_RECOVERED));
        g_assert_cmpuint(n_visits_of_others, ==, 0);
}

static void test_held_outages_rest(void) {
        _cleanup_(master_done) Master m = master_begin(1, MANY);

        master_set_delay(&m, 15 * MINUTE);
        fail_all(&m);
        assert_all_rest(&m);
}

static void test_all_once_a_minute(void) {
        _cleanup_(master_done) Master m = master_begin(1, MANY);

        fail_all(&m);
        master_wait(&m, REST_MAX_USEC - 1);
        assert_all_rest(&m);
        master_wait(&m, 1);
        commit_unrelated(&m);
        g_assert_cmpuint(n_visits, ==, MANY);
        assert_all_rest(&m);
}

/* The deferred DOWN makes the pass read the outages that rest. Their rests must stay as they are. */
static void test_deferred_event(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);

        master_set_delay(&m, 20 * SEC);
        master_go_down(&m, CHECK);
        master_wait(&m, 20 * SEC);
        n_visits_of_others = 0;
        master_flip(&m, OTHER, CHECK_DOWN);
        g_assert_cmpuint(n_visits_of_others, ==, 1);
}

/* ---- waking ---- */

static void test_own_time(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_set_delay(&m, 20 * SEC);
        master_go_down(&m, CHECK);
        assert_all_rest(&m);
        master_wait(&m, 20 * SEC);
        g_assert_true(verdict_is_deciding(m.verdict, CHECK));
}

static void test_own_record(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_go_down(&m, CHECK);
        assert_all_rest(&m);
        fixture_put(&m.value, RECORD_BLIND, blind_copy(&(Blind){ CHECK, (WALL + m.now) / SEC }));
        master_settle(&m);
        g_assert_cmpint(value_incident(m.value, CHECK)->account->kind, ==, TIME_BLIND);
}

/* An acknowledgement stops the DOWN to a new alert only while another alert may have received one. */
static void test_failed_notification(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        Incident *incident;

        master_go_down(&m, CHECK);
        incident = incident_copy(value_incident(m.value, CHECK));
        incident->ack_until = WALL + 60 * MINUTE;
        fixture_put(&m.value, RECORD_INCIDENT, incident);
        fixture_put(&m.value, RECORD_ALERT, fixture_discord("new", /* is_default= */ true));
        master_settle(&m);
        assert_all_rest(&m);
        g_assert_null(fixture_summary(m.value, "new", NULL).oldest_owed);

        (void) fixture_outcome(&m.value, fixture_summary(m.value, "ops", NULL).oldest_owed, "webhook",
                        ATTEMPT_REFUSED, WALL + m.now);
        master_settle(&m);
        g_assert_nonnull(fixture_summary(m.value, "new", NULL).oldest_owed);
}

static void test_dependency(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);

        master_add_dependency(&m, "name-1");
        master_go_down(&m, OTHER);
        master_go_down(&m, CHECK);
        assert_all_rest(&m);
        g_assert_false(verdict_is_deciding(m.verdict, CHECK));
        fixture_commit_status(&m.value, OTHER, CHECK_UNKNOWN, 2);
        master_settle(&m);
        g_assert_true(verdict_is_deciding(m.verdict, CHECK));
}

static void test_new_alert(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_go_down(&m, CHECK);
        assert_all_rest(&m);
        fixture_put(&m.value, RECORD_ALERT, fixture_discord("new", /* is_default= */ true));
        master_settle(&m);
        g_assert_nonnull(fixture_summary(m.value, "new", NULL).oldest_owed);
}

static void add_period(Master *m, usec_t starts_in, usec_t length) {
        const usec_t start = WALL + m->now + starts_in;
        const Period period = { .id = "window", .all = true, .start = start, .end = start + length };

        fixture_put(&m->value, RECORD_PERIOD, period_copy(&period));
}

static void test_period_begins(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        add_period(&m, 10 * SEC, 60 * MINUTE);
        master_go_down(&m, CHECK);
        assert_all_rest(&m);
        master_wait(&m, 10 * SEC);
        g_assert_cmpint(value_incident(m.value, CHECK)->account->kind, ==, TIME_MAINTENANCE);
}

/* The window has ended by one of the clocks. */
static void test_clocks_disagree(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        add_period(&m, /* starts_in= */ 0, 5 * MINUTE);
        master_go_down(&m, CHECK);
        assert_all_rest(&m);
        notifier_set_clock(m.notifier, /* is_agreed= */ false, /* behind= */ 0, /* ahead= */ 30 * MINUTE);
        master_settle(&m);
        g_assert_true(verdict_is_deciding(m.verdict, CHECK));
}

/* The time by which the clock was set back counts as time down, so the delay ends sooner. */
static void test_time_is_repeated(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_set_delay(&m, 30 * SEC);
        master_go_down(&m, CHECK);
        assert_all_rest(&m);
        notifier_set_inputs(m.notifier, &(NotifierInputs){ .skipped.repeated = 30 * SEC });
        commit_unrelated(&m);
        g_assert_true(master_has_sent(&m, NOTICE_DOWN));
}

/* The outage then seems to begin in the future, and its account starts again. */
static void test_clock_goes_back(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        _cleanup_(delta_freep) Delta *delta = NULL;

        master_go_down(&m, CHECK);
        assert_all_rest(&m);
        notifier_set_resumed(m.notifier, WALL); /* only to cause a pass */
        delta = notifier_plan(m.notifier, m.value, TERM, m.now, WALL - 60 * MINUTE);
        g_assert_cmpuint(delta->ops->len, ==, 1);
}

/* A date from a wrong clock holds nothing back, until the cluster's time comes near it. */
static void test_future_date(void) {
        _cleanup_(value_unrefp) Value *value = fixture_value(1, 1, MINUTE);
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(value, &rule_timing_default, /* master= */ NULL, WALL);

        g_assert_false(holds_wait_out(holds, WALL + 10 * MINUTE, 5 * MINUTE));
        g_assert_cmpuint(holds->wakeup.at, ==, WALL + 9 * MINUTE);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);

        g_test_add_func("/rests/one-of-many", test_one_of_many);
        g_test_add_func("/rests/held-outages-rest", test_held_outages_rest);
        g_test_add_func("/rests/all-once-a-minute", test_all_once_a_minute);
        g_test_add_func("/rests/deferred-event", test_deferred_event);
        g_test_add_func("/rests/own-time", test_own_time);
        g_test_add_func("/rests/own-record", test_own_record);
        g_test_add_func("/rests/failed-notification", test_failed_notification);
        g_test_add_func("/rests/dependency", test_dependency);
        g_test_add_func("/rests/new-alert", test_new_alert);
        g_test_add_func("/rests/period-begins", test_period_begins);
        g_test_add_func("/rests/clocks-disagree", test_clocks_disagree);
        g_test_add_func("/rests/time-is-repeated", test_time_is_repeated);
        g_test_add_func("/rests/clock-goes-back", test_clock_goes_back);
        g_test_add_func("/rests/future-date", test_future_date);
        return g_test_run();
}
