/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The worked examples in the comments of alerts/account.h, account.c, excuse.h and waits.h. Instants are
 * minutes after the full hour. */

#include "fixture.h"

#include "alerts/account.h"
#include "alerts/excuse.h"
#include "alerts/waits.h"

#define MINUTE USEC_PER_MINUTE
#define AT(minute) (WALL + MINUTE * (minute))
#define DEPENDENCY "check-0001"

typedef struct Outage {
        Value *value;
        Skipped skipped;
        MasterInputs master;
        Holds *holds;
} Outage;

static void outage_done(Outage *o) {
        (void) holds_free(o->holds);
        (void) value_unref(o->value);
}

static const Check *check_of(const Outage *o) {
        return value_object(o->value, RECORD_CHECK, CHECK);
}

static const Incident *incident_of(const Outage *o) {
        return value_incident(o->value, CHECK);
}

/* Borrowed until the next call. */
static Holds *holds_at(Outage *o, unsigned minute) {
        (void) holds_free(o->holds);
        o->master = (MasterInputs){ .skipped = o->skipped };
        o->holds = holds_new(o->value, &rule_timing_default, &o->master, AT(minute));
        return o->holds;
}

static void change_state(Outage *o, const char *check_id, CheckState to, unsigned minute) {
        _cleanup_(transition_freep) Transition *transition =
                        fixture_transition(o->value, check_id, to, AT(minute));

        transition->skipped = o->skipped;
        fixture_apply(&o->value,
                        incidents_on_transitions(o->value, &transition, 1, &rule_timing_default, NULL));
}

static void add_window(Outage *o, const char *check_id, unsigned from, unsigned to) {
        const Period period = { .id = "window",
                .checks = (char *[]){ (char *) check_id, NULL },
                .start = AT(from),
                .end = AT(to) };

        fixture_put(&o->value, RECORD_PERIOD, period_copy(&period));
}

static void add_gap(Outage *o, unsigned from, unsigned to) {
        o->skipped.total += AT(to) - AT(from);
        o->skipped.from = AT(from);
        o->skipped.to = AT(to);
}

static void fail_after_window(Outage *o, unsigned minute) {
        Incident *incident = incident_copy(incident_of(o));

        incident->account->failed_at = account_awaits_probe(holds_at(o, minute), incident, check_of(o));
        g_assert_cmpuint(incident->account->failed_at, >, 0);
        fixture_put(&o->value, RECORD_INCIDENT, incident);
}

/* Updates the account as the notifier does, and compares it with one row of the table. */
static void expect_row(
                Outage *o, unsigned minute, TimeClass kind, usec_t down, usec_t planned, usec_t unobserved) {
        Holds *holds = holds_at(o, minute);
        Incident *incident = incident_copy(incident_of(o));
        Balance balance;

        if (incident->phase == INCIDENT_OPEN && !account_is_current(holds, incident, check_of(o)))
                account_update(holds, incident, check_of(o));
        balance = account_balance(holds, incident);
        g_assert_cmpint(incident->account->kind, ==, kind);
        g_assert_cmpuint(balance.down, ==, down * MINUTE);
        g_assert_cmpuint(balance.planned, ==, planned * MINUTE);
        g_assert_cmpuint(balance.unobserved.total, ==, unobserved * MINUTE);
        fixture_put(&o->value, RECORD_INCIDENT, incident);
}

static usec_t end_of_ten_minutes(Outage *o, unsigned minute) {
        return account_reaches(holds_at(o, minute), incident_of(o), 10 * MINUTE);
}

static void test_time_line(void) {
        _cleanup_(outage_done) Outage o = { .value = fixture_value(3, 1, MINUTE) };

        change_state(&o, CHECK, CHECK_DOWN, 0);
        expect_row(&o, 0, TIME_DOWN, 0, 0, 0);
        add_window(&o, CHECK, 3, 7);
        expect_row(&o, 3, TIME_MAINTENANCE, 3, 0, 0);
        expect_row(&o, 7, TIME_MAINTENANCE, 3, 4, 0);
        fail_after_window(&o, 8);
        expect_row(&o, 8, TIME_DOWN, 3, 5, 0);
        g_assert_cmpuint(end_of_ten_minutes(&o, 8), ==, AT(15));
        expect_row(&o, 10, TIME_DOWN, 5, 5, 0);
        add_gap(&o, 10, 14);
        expect_row(&o, 14, TIME_DOWN, 5, 5, 4);
        g_assert_cmpuint(end_of_ten_minutes(&o, 14), ==, AT(19));
        fixture_put(&o.value, RECORD_BLIND, blind_copy(&(Blind){ CHECK, AT(15) / SEC }));
        expect_row(&o, 15, TIME_BLIND, 6, 5, 4);
        fixture_delete(&o.value, RECORD_BLIND, CHECK);
        expect_row(&o, 17, TIME_DOWN, 6, 5, 6);
        g_assert_cmpuint(end_of_ten_minutes(&o, 17), ==, AT(21));
        change_state(&o, CHECK, CHECK_UP, 20);
        expect_row(&o, 20, TIME_UP, 9, 5, 6);
}

static void test_two_gaps(void) {
        _cleanup_(outage_done) Outage o = { .value = fixture_value(3, 1, MINUTE) };

        change_state(&o, CHECK, CHECK_DOWN, 0);
        add_gap(&o, 1, 5);
        add_gap(&o, 6, 7);
        g_assert_cmpuint(end_of_ten_minutes(&o, 7), ==, AT(15));
        g_assert_cmpuint(account_reaches_despite_gaps(holds_at(&o, 7), incident_of(&o), 10 * MINUTE), ==,
                        AT(11));
}

static void test_gap_outlasts_window(void) {
        _cleanup_(outage_done) Outage o = { .value = fixture_value(3, 1, MINUTE) };

        change_state(&o, CHECK, CHECK_DOWN, 0);
        add_window(&o, CHECK, 3, 7);
        expect_row(&o, 3, TIME_MAINTENANCE, 3, 0, 0);
        add_gap(&o, 5, 30);
        expect_row(&o, 30, TIME_DOWN, 3, 2, 21);
}

static void test_blind_time_overlaps_a_gap(void) {
        for (unsigned blind_from = 9; blind_from <= 13; blind_from += 4) {
                _cleanup_(outage_done) Outage o = { .value = fixture_value(3, 1, MINUTE) };
                const unsigned down = MIN(blind_from, 10);

                change_state(&o, CHECK, CHECK_DOWN, 0);
                add_gap(&o, 10, 14);
                fixture_put(&o.value, RECORD_BLIND, blind_copy(&(Blind){ CHECK, AT(blind_from) / SEC }));
                expect_row(&o, 15, TIME_BLIND, down, 0, 15 - down);
        }
}

/* A blind record is dated in whole seconds, so it can precede the failed probe by a part of one. */
static void test_part_of_a_second(void) {
        _cleanup_(outage_done) Outage o = { .value = fixture_value(3, 1, MINUTE) };
        _cleanup_(transition_freep) Transition *down =
                        fixture_transition(o.value, CHECK, CHECK_DOWN, AT(1) + (SEC / 2));

        fixture_put(&o.value, RECORD_BLIND, blind_copy(&(Blind){ CHECK, AT(1) / SEC }));
        fixture_apply(&o.value, incidents_on_transitions(o.value, &down, 1, &rule_timing_default, NULL));
        g_assert_cmpuint(account_balance(holds_at(&o, 2), incident_of(&o)).unobserved.total, ==, 0);
}

static usec_t end_of_excuse(const Outage *o, unsigned minute) {
        return (usec_t) excuse_find(o->value, check_of(o), (int64_t) (AT(minute) / SEC)).time.end * SEC;
}

static void test_excuse(void) {
        _cleanup_(outage_done) Outage o = { .value = fixture_value(3, 2, MINUTE) }, recovers = {};
        Check *check = check_copy(check_of(&o));

        check->depends_on = g_strsplit(DEPENDENCY, ",", -1);
        fixture_put(&o.value, RECORD_CHECK, check);
        add_window(&o, DEPENDENCY, 0, 30);
        change_state(&o, DEPENDENCY, CHECK_DOWN, 5);
        change_state(&o, CHECK, CHECK_DOWN, 5);

        recovers.value = value_ref(o.value);
        change_state(&recovers, DEPENDENCY, CHECK_UP, 10);
        g_assert_cmpuint(end_of_excuse(&recovers, 10), ==, AT(12));

        g_assert_cmpuint(end_of_excuse(&o, 31), ==, AT(32));
        fail_after_window(&o, 31);
        g_assert_cmpuint(end_of_excuse(&o, 31), ==, 0);
}

static usec_t due_of_sms(Outage *o, unsigned minute) {
        const Incident *incident = incident_of(o);
        const Alert *sms = value_object(o->value, RECORD_ALERT, "sms");

        return wait_find(holds_at(o, minute), incident, check_of(o), sms,
                        incident_find_alert(incident, "sms"))
                        .due;
}

/* Returns the entry of sms in a copy of the incident, which the caller puts. */
static IncidentAlert *edit_sms(const Outage *o, Incident **ret) {
        Incident *incident = incident_copy(incident_of(o));

        if (list_length(incident->alerts) == 0) {
                incident->alerts = incident->alerts ?: object_list_new(&incident_alert_type);
                g_ptr_array_add(incident->alerts,
                                incident_alert_copy(&(IncidentAlert){ .alert_id = "sms" }));
        }
        *ret = incident;
        return incident_find_alert(incident, "sms");
}

static void test_ladder(void) {
        _cleanup_(outage_done) Outage o = { .value = fixture_value(3, 1, MINUTE) };
        Alert *sms = fixture_discord("sms", /* is_default= */ true);
        IncidentAlert *sent;
        Incident *incident;

        sms->after_usec = 10 * MINUTE;
        fixture_put(&o.value, RECORD_ALERT, sms);
        fixture_put(&o.value, RECORD_ALERT, fixture_discord("ops", /* is_default= */ true));
        change_state(&o, CHECK, CHECK_DOWN, 0);
        g_assert_cmpuint(due_of_sms(&o, 0), ==, AT(10));

        sent = edit_sms(&o, &incident);
        wait_pause(holds_at(&o, 4), sent, incident);
        fixture_put(&o.value, RECORD_INCIDENT, incident);
        g_assert_cmpuint(due_of_sms(&o, 4), ==, USEC_INFINITY);

        sent = edit_sms(&o, &incident);
        wait_resume(holds_at(&o, 9), sent, incident);
        g_assert_cmpuint(sent->time_held, ==, 5 * MINUTE);
        fixture_put(&o.value, RECORD_INCIDENT, incident);
        g_assert_cmpuint(due_of_sms(&o, 9), ==, AT(15));

        change_state(&o, CHECK, CHECK_UP, 20);
        sent = edit_sms(&o, &incident);
        sent->again = true; /* as after RECOVERED */
        sent->last_at = AT(22);
        fixture_put(&o.value, RECORD_INCIDENT, incident);
        change_state(&o, CHECK, CHECK_DOWN, 25);
        g_assert_cmpuint(incident_of(&o)->account->ladder_from, ==, 20 * MINUTE);
        g_assert_cmpuint(due_of_sms(&o, 25), ==, AT(35));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/account/time-line", test_time_line);
        g_test_add_func("/account/two-gaps", test_two_gaps);
        g_test_add_func("/account/gap-outlasts-window", test_gap_outlasts_window);
        g_test_add_func("/account/excuse", test_excuse);
        g_test_add_func("/account/ladder", test_ladder);
        g_test_add_func("/account/part-of-a-second", test_part_of_a_second);
        g_test_add_func("/account/blind-time-overlaps-a-gap", test_blind_time_overlaps_a_gap);
        return g_test_run();
}
