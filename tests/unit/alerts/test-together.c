/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One cause, one message: the waits of alerts/together.h. */

#include "master.h"
#include "model/hold.h"

#define A CHECK
#define B "check-0001"
#define C "check-0002"
#define D "check-0003"

static const char *const checks[] = { A, B, C, D };

/* The votes are fresh from here on, and each round confirms the state. */
static void wait_and_answer(Master *m, unsigned seconds) {
        master_wait(m, seconds * SEC);
        for (size_t i = 0; i < G_N_ELEMENTS(checks); i++)
                if (verdict_is_deciding(m->verdict, checks[i]))
                        master_answer_round(m, checks[i],
                                        value_is_down(m->value, checks[i]) ? OBSERVATION_FAILED
                                                                           : OBSERVATION_OK);
}

static void come_up(Master *m, const char *check_id) {
        master_flip(m, check_id, CHECK_UP);
        master_vote(m, check_id, OBSERVATION_OK);
}

/* expected: the events of each message to "ops", such as "DOWN 0 DOWN 1 | RECOVERED 0" */
static void assert_messages(const Master *m, const char *expected) {
        g_autoptr(GString) text = g_string_new(NULL);
        size_t n;
        Record *const *records = notices_of_alert(m->value, "ops", &n);

        for (size_t i = 0; i < n; i++) {
                g_string_append(text, i > 0 ? "| " : "");
                FOREACH (const NoticeItem, item, ((const Notice *) records[i]->object)->items)
                        g_string_append_printf(text, "%s %s ", notice_event_to_string(item->event),
                                        notice_item_check_id(item) + strlen("check-000"));
        }
        g_assert_cmpstr(g_strchomp(text->str), ==, expected);
}

static void assert_waits_for_others(const Master *m, const char *check_id) {
        g_autoptr(GPtrArray) list = notifier_withheld(m->notifier, check_id);

        g_ptr_array_set_free_func(list, withheld_free_item);
        g_assert_cmpuint(list->len, ==, 1);
        g_assert_cmpstr(((const Withheld *) list->pdata[0])->reason, ==, "other checks");
}

static Master begin(void) {
        Master m = master_begin(1, G_N_ELEMENTS(checks));

        master_set_delay(&m, MINUTE);
        return m;
}

/* One DOWN names A and B. */
static void fail_together(Master *m) {
        master_go_down(m, A);
        master_go_down(m, B);
        wait_and_answer(m, 60);
        assert_messages(m, "DOWN 0 DOWN 1");
}

static void test_example(void) {
        _cleanup_(master_done) Master m = begin();

        master_go_down(&m, A);
        wait_and_answer(&m, 12);
        master_go_down(&m, B);
        wait_and_answer(&m, 16);
        master_go_down(&m, C);
        wait_and_answer(&m, 17);
        master_go_down(&m, D);
        wait_and_answer(&m, 15);
        assert_waits_for_others(&m, A);
        wait_and_answer(&m, 27);
        assert_messages(&m, "");
        wait_and_answer(&m, 1);
        assert_messages(&m, "DOWN 0 DOWN 1 DOWN 2");
        wait_and_answer(&m, 17);
        assert_messages(&m, "DOWN 0 DOWN 1 DOWN 2 | DOWN 3");
}

static void test_distant_outage(void) {
        _cleanup_(master_done) Master m = begin();

        master_go_down(&m, A);
        wait_and_answer(&m, 31);
        master_go_down(&m, B);
        wait_and_answer(&m, 29);
        assert_messages(&m, "DOWN 0");
        come_up(&m, A); /* B has another cause */
        assert_messages(&m, "DOWN 0 | RECOVERED 0");
}

/* The recovery causes the first pass after REST_MAX_USEC. That pass visits B, and also defers an event. */
static void test_recovery_within_delay(void) {
        _cleanup_(master_done) Master m = begin();

        master_go_down(&m, A);
        wait_and_answer(&m, 60);
        wait_and_answer(&m, 30);
        master_go_down(&m, B);
        wait_and_answer(&m, 35);
        come_up(&m, A);
        assert_messages(&m, "DOWN 0 | RECOVERED 0");
        wait_and_answer(&m, 25);
        assert_messages(&m, "DOWN 0 | RECOVERED 0 | DOWN 1");
}

static void test_other_recovers(void) {
        _cleanup_(master_done) Master m = begin();

        master_go_down(&m, A);
        wait_and_answer(&m, 20);
        master_go_down(&m, B);
        wait_and_answer(&m, 45);
        come_up(&m, B);
        wait_and_answer(&m, 0);
        assert_messages(&m, "DOWN 0");
}

static void test_next_level(void) {
        _cleanup_(master_done) Master m = begin();
        Alert *next = fixture_discord("sms", /* is_default= */ true);

        next->after_usec = 70 * SEC;
        fixture_put(&m.value, RECORD_ALERT, next);
        master_go_down(&m, A);
        wait_and_answer(&m, 20);
        master_go_down(&m, B);
        wait_and_answer(&m, 40);
        assert_messages(&m, "DOWN 0");
}

static void test_service_keeps_incidents(void) {
        _cleanup_(master_done) Master m = begin();
        Alert *alert = alert_copy(value_object(m.value, RECORD_ALERT, "ops"));

        alert->per_incident = true;
        fixture_put(&m.value, RECORD_ALERT, alert);
        master_go_down(&m, A);
        wait_and_answer(&m, 20);
        master_go_down(&m, B);
        wait_and_answer(&m, 40);
        assert_messages(&m, "DOWN 0");
}

static void test_recovered(void) {
        _cleanup_(master_done) Master m = begin();

        fail_together(&m);
        come_up(&m, A);
        wait_and_answer(&m, 25);
        assert_waits_for_others(&m, A);
        come_up(&m, B);
        assert_messages(&m, "DOWN 0 DOWN 1 | RECOVERED 0 RECOVERED 1");
}

static void test_other_stays_down(void) {
        _cleanup_(master_done) Master m = begin();

        fail_together(&m);
        come_up(&m, A);
        wait_and_answer(&m, 29);
        assert_messages(&m, "DOWN 0 DOWN 1");
        wait_and_answer(&m, 1);
        assert_messages(&m, "DOWN 0 DOWN 1 | RECOVERED 0");
}

/* In a window, each RECOVERED is due 2 minutes after its check came up. */
static void test_held_recovered(void) {
        _cleanup_(master_done) Master m = begin();

        fail_together(&m);
        fixture_put(&m.value, RECORD_PERIOD,
                        period_copy(&(Period){ .id = "w",
                                        .all = true,
                                        .start = WALL + m.now,
                                        .end = WALL + 60 * MINUTE }));
        come_up(&m, A);
        wait_and_answer(&m, 20);
        come_up(&m, B);
        wait_and_answer(&m, 119);
        assert_messages(&m, "DOWN 0 DOWN 1");
        wait_and_answer(&m, 1);
        assert_messages(&m, "DOWN 0 DOWN 1 | RECOVERED 0 RECOVERED 1");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);

        g_test_add_func("/together/example", test_example);
        g_test_add_func("/together/distant-outage", test_distant_outage);
        g_test_add_func("/together/recovery-within-delay", test_recovery_within_delay);
        g_test_add_func("/together/other-recovers", test_other_recovers);
        g_test_add_func("/together/next-level", test_next_level);
        g_test_add_func("/together/service-keeps-incidents", test_service_keeps_incidents);
        g_test_add_func("/together/recovered", test_recovered);
        g_test_add_func("/together/other-stays-down", test_other_stays_down);
        g_test_add_func("/together/held-recovered", test_held_recovered);
        return g_test_run();
}
