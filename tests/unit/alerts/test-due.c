/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* When an outage is due, and which outages share an ID, beside a notifier that sends the real DOWN. */

#include "alerts/due.h"
#include "master.h"

#define GATEWAY "check-0001"

static OutageInfo *describe(const Master *m) {
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(m->value, &rule_timing_default, /* master= */ NULL, WALL + m->now);

        return due_describe(holds, value_object(m->value, RECORD_CHECK, CHECK));
}

static bool is_due(const Master *m) {
        _cleanup_(outage_info_freep) OutageInfo *outage = describe(m);

        return outage && outage->due_at > 0 && outage->due_at <= WALL + m->now;
}

static char *read_id(const Master *m) {
        _cleanup_(outage_info_freep) OutageInfo *outage = describe(m);

        g_assert_nonnull(outage);
        return g_strdup(outage->id);
}

static bool has_id(const Master *m, const char *id) {
        g_autofree char *present = read_id(m);

        return g_str_equal(present, id);
}

/* As an older master does it, which does not know Incident.old_ack. */
static void acknowledge(Master *m) {
        Incident *incident = incident_copy(value_incident(m->value, CHECK));

        incident->ack_until = WALL + m->now + USEC_PER_DAY;
        fixture_put(&m->value, RECORD_INCIDENT, incident);
}

static void come_up_for(Master *m, usec_t span) {
        master_flip(m, CHECK, CHECK_UP);
        master_vote(m, CHECK, OBSERVATION_OK);
        master_wait(m, span);
}

static void test_shortest_delay_outside_hours(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        Alert *day = fixture_discord("day", /* is_default= */ true);

        day->hours = g_strdup("08:00 UTC");
        day->hours_for_usec = USEC_PER_HOUR;
        day->after_usec = MINUTE;
        fixture_put(&m.value, RECORD_ALERT, day);
        master_set_delay(&m, 10 * MINUTE);
        g_assert_false(is_due(&m));
        master_go_down(&m, CHECK);
        master_wait(&m, MINUTE - SEC);
        g_assert_false(is_due(&m));
        master_wait(&m, SEC);
        g_assert_true(is_due(&m));
}

static void test_without_alert(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);
        Check *check = check_copy(value_object(m.value, RECORD_CHECK, CHECK));
        _cleanup_(outage_info_freep) OutageInfo *behind = NULL;

        check->after_usec = MINUTE;
        check->depends_on = g_strsplit(GATEWAY, ",", -1);
        fixture_put(&m.value, RECORD_CHECK, check);
        fixture_delete(&m.value, RECORD_ALERT, "ops");
        master_go_down(&m, CHECK);
        g_assert_false(is_due(&m));
        master_wait(&m, MINUTE);
        g_assert_true(is_due(&m));

        master_go_down(&m, GATEWAY);
        behind = describe(&m);
        g_assert_true(behind->is_behind);
        g_assert_false(is_due(&m));
}

static void test_maintenance_after_down(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        const Period period = { .id = (char *) "p", .all = true, .start = WALL, .end = WALL + 5 * MINUTE };

        master_go_down(&m, CHECK);
        g_assert_true(is_due(&m));
        fixture_put(&m.value, RECORD_PERIOD, period_copy(&period));
        g_assert_false(is_due(&m));
        master_wait(&m, 5 * MINUTE);
        g_assert_true(is_due(&m));
}

static void acknowledge_and_fail_again(Master *m) {
        g_autofree char *id = NULL;

        master_go_down(m, CHECK);
        id = read_id(m);
        acknowledge(m);
        g_assert_false(is_due(m));

        come_up_for(m, rule_timing_default.grace + SEC);
        if (verdict_is_deciding(m->verdict, CHECK))
                master_answer_round(m, CHECK, OBSERVATION_OK);
        master_go_down(m, CHECK);
        g_assert_cmpuint(value_incident(m->value, CHECK)->ack_until, >, WALL + m->now);
        g_assert_true(is_due(m));
        g_assert_false(has_id(m, id));

        acknowledge(m);
        g_assert_false(is_due(m));
}

static void test_new_outage_after_recovered(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        acknowledge_and_fail_again(&m);
}

static void test_new_outage_without_alert(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        fixture_delete(&m.value, RECORD_ALERT, "ops");
        acknowledge_and_fail_again(&m);
}

static void test_same_outage_while_recovered_waits(void) {
        for (int has_alert = 0; has_alert <= 1; has_alert++) {
                _cleanup_(master_done) Master m = master_begin(1, 1);
                g_autofree char *id = NULL;

                if (!has_alert)
                        fixture_delete(&m.value, RECORD_ALERT, "ops");
                master_go_down(&m, CHECK);
                id = read_id(&m);
                acknowledge(&m);
                come_up_for(&m, MINUTE);
                master_go_down(&m, CHECK);
                g_assert_true(has_id(&m, id));
                g_assert_false(is_due(&m));
        }
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/due/shortest-delay-outside-hours", test_shortest_delay_outside_hours);
        g_test_add_func("/due/without-alert", test_without_alert);
        g_test_add_func("/due/maintenance-after-down", test_maintenance_after_down);
        g_test_add_func("/due/new-outage-after-recovered", test_new_outage_after_recovered);
        g_test_add_func("/due/new-outage-without-alert", test_new_outage_without_alert);
        g_test_add_func("/due/same-outage-while-recovered-waits", test_same_outage_while_recovered_waits);
        return g_test_run();
}
