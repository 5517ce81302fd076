/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which outages form one incident, how it is named, and that its DOWN gets an end. */

#include "master.h"
#include "wire/codec.h"

#define OLD_ID CHECK "-2"

static const NoticeItem *last_item(const Master *m, NoticeEvent event) {
        const Notice *notice = fixture_find(m->value, "ops", event);

        g_assert_nonnull(notice);
        return notice_first(notice);
}

static void set_disabled(Master *m, bool disabled) {
        Alert *alert = alert_copy(value_object(m->value, RECORD_ALERT, "ops"));

        alert->disabled = disabled;
        fixture_put(&m->value, RECORD_ALERT, alert);
        master_settle(m);
}

static void start_window(Master *m, usec_t span) {
        const usec_t now = WALL + m->now;

        fixture_put(&m->value, RECORD_PERIOD,
                        period_copy(&(Period){ .id = "w", .all = true, .start = now, .end = now + span }));
}

static void come_up(Master *m) {
        master_flip(m, CHECK, CHECK_UP);
        master_vote(m, CHECK, OBSERVATION_OK);
}

/* ---- planned work ---- */

/* The check is down for `unplanned` before a window, and then for a minute within it. */
static void deploy(Master *m, usec_t unplanned) {
        if (unplanned == 0)
                start_window(m, 2 * MINUTE);
        master_go_down(m, CHECK);
        master_wait(m, unplanned);
        start_window(m, 2 * MINUTE);
        master_wait(m, MINUTE);
        come_up(m);
        master_wait(m, 5 * MINUTE);
}

static void test_after_planned_work(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        deploy(&m, /* unplanned= */ 0);
        master_go_down(&m, CHECK);
        g_assert_cmpuint(last_item(&m, NOTICE_DOWN)->since, ==, WALL + m.now);
        g_assert_cmpuint(last_item(&m, NOTICE_DOWN)->outages, ==, 0);
        come_up(&m);
        g_assert_true(master_has_sent(&m, NOTICE_RECOVERED));
}

static void test_after_partly_planned_outage(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_set_delay(&m, 5 * MINUTE);
        deploy(&m, /* unplanned= */ 2 * MINUTE);
        master_go_down(&m, CHECK);
        g_assert_cmpuint(value_incident(m.value, CHECK)->outages, ==, 2);
}

/* The window ends while the service is still starting. */
static void test_after_short_overrun(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        start_window(&m, MINUTE);
        master_go_down(&m, CHECK);
        master_wait(&m, MINUTE + SEC);
        master_answer_round(&m, CHECK, OBSERVATION_FAILED);
        master_wait(&m, 30 * SEC);
        come_up(&m);
        g_assert_cmpuint(value_incident(m.value, CHECK)->account->down, >=, 30 * SEC);
        master_wait(&m, 5 * MINUTE);

        master_go_down(&m, CHECK);
        g_assert_cmpuint(last_item(&m, NOTICE_DOWN)->since, ==, WALL + m.now);
        come_up(&m);
        g_assert_true(master_has_sent(&m, NOTICE_RECOVERED));
}

static void test_after_reported_start_of_work(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        master_go_down(&m, CHECK);
        master_wait(&m, 30 * SEC);
        start_window(&m, MINUTE);
        master_wait(&m, MINUTE + SEC);
        come_up(&m);
        g_assert_cmpuint(value_incident(m.value, CHECK)->account->planned, >, 0);
        g_assert_true(master_has_sent(&m, NOTICE_RECOVERED));
        master_go_down(&m, CHECK);
        g_assert_cmpuint(value_incident(m.value, CHECK)->outages, ==, 2);
}

/* ---- IDs ---- */

static void test_id_after_lost_state(void) {
        _cleanup_(master_done) Master old = master_begin(1, 1), new = master_begin(1, 1);

        new.now += SEC;
        come_up(&old);
        come_up(&new);
        g_assert_cmpstr(last_item(&old, NOTICE_UP)->incident, !=, last_item(&new, NOTICE_UP)->incident);
        master_go_down(&old, CHECK);
        master_go_down(&new, CHECK);
        g_assert_cmpstr(last_item(&old, NOTICE_DOWN)->incident, !=, last_item(&new, NOTICE_DOWN)->incident);
}

/* ---- a disabled alert ---- */

/* RECOVERED is due 2 minutes after this. */
static void recover_in_window(Master *m) {
        master_go_down(m, CHECK);
        start_window(m, 60 * MINUTE);
        come_up(m);
}

static void test_disabled_for_a_moment(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        recover_in_window(&m);
        set_disabled(&m, true);
        master_wait(&m, 4 * MINUTE - SEC);
        g_assert_false(master_has_sent(&m, NOTICE_RECOVERED));
        set_disabled(&m, false);
        master_answer_round(&m, CHECK, OBSERVATION_OK);
        g_assert_true(master_has_sent(&m, NOTICE_RECOVERED));
}

static void test_disabled_for_long(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        recover_in_window(&m);
        set_disabled(&m, true);
        master_wait(&m, 4 * MINUTE);
        g_assert_false(incident_is_known(value_incident(m.value, CHECK)));
}

/* ---- outages of a lost cluster state ---- */

static char *no_id(void *userdata) {
        g_assert_not_reached();
}

/* The history ended an hour ago, after 5 minutes of the outage. */
static void inherit(Master *m, const char *check_id, const char *alert_name) {
        const UnendedOutage outage = {
                .check = (char *) check_id,
                .name = "web",
                .incident = &(HistoryIncident){ OLD_ID, WALL - 65 * MINUTE },
                .notified = (char *[]){ (char *) alert_name, NULL },
                .down = 300,
                .until = (WALL - 60 * MINUTE) / SEC,
        };
        _cleanup_(history_change_freep) HistoryChange *request = history_change_new();
        _cleanup_(change_answer_freep) ChangeAnswer *answer = NULL;
        g_autofree char *body = NULL;
        Delta *delta;

        request->unended = object_list_new(&unended_outage_type);
        g_ptr_array_add(request->unended, unended_outage_copy(&outage));
        body = codec_encode_text(&history_change_type, request);
        change_plan(m->value, &(Change){ .id = "c", .kind = CHANGE_HISTORY, .body = body }, WALL, "node-0",
                        no_id, NULL, &delta, &answer);
        g_assert_cmpint(answer->outcome, ==, CHANGE_DONE);
        fixture_apply(&m->value, delta);
        master_settle(m);
}

static void test_inherited_recovers(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        const NoticeItem *end;

        inherit(&m, CHECK, "ops-name");
        master_wait(&m, MINUTE);
        g_assert_cmpuint(fixture_n(m.value, RECORD_NOTICE), ==, 0);
        come_up(&m);
        end = last_item(&m, NOTICE_RECOVERED);
        g_assert_cmpstr(end->incident, ==, OLD_ID);
        g_assert_cmpuint(end->down, ==, 5 * MINUTE);
        g_assert_cmpuint(end->unwatched->from, ==, WALL - 60 * MINUTE);
        g_assert_cmpuint(end->unwatched->to, ==, WALL + m.now);
        g_assert_cmpuint(fixture_n(m.value, RECORD_INCIDENT), ==, 0);
}

static void test_inherited_stays_down(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        g_autoptr(GHashTable) ended = g_hash_table_new(g_str_hash, g_str_equal);

        inherit(&m, CHECK, "ops-name");
        master_go_down(&m, CHECK);
        master_wait(&m, MINUTE);
        g_assert_cmpuint(fixture_n(m.value, RECORD_NOTICE), ==, 1);
        come_up(&m);
        for (size_t i = 1; i < fixture_n(m.value, RECORD_NOTICE); i++)
                FOREACH (const NoticeItem, item, fixture_notice(m.value, i)->items)
                        if (item->event == NOTICE_RECOVERED)
                                (void) g_hash_table_add(ended, item->incident);
        g_assert_cmpuint(g_hash_table_size(ended), ==, 2);
        g_assert_true(g_hash_table_contains(ended, OLD_ID));
        g_assert_true(g_hash_table_contains(ended, last_item(&m, NOTICE_DOWN)->incident));
}

static void test_inherited_without_check(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        inherit(&m, "gone", "ops-name");
        g_assert_cmpstr(last_item(&m, NOTICE_CLOSED)->incident, ==, OLD_ID);
        g_assert_cmpstr(last_item(&m, NOTICE_CLOSED)->transition->check->name, ==, "web");
}

static void test_inherited_by_other_alert(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);

        inherit(&m, CHECK, "pager");
        come_up(&m);
        g_assert_false(master_has_sent(&m, NOTICE_RECOVERED));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);

        g_test_add_func("/incidents/planned/whole", test_after_planned_work);
        g_test_add_func("/incidents/planned/overrun", test_after_short_overrun);
        g_test_add_func("/incidents/planned/reported", test_after_reported_start_of_work);
        g_test_add_func("/incidents/planned/partly", test_after_partly_planned_outage);
        g_test_add_func("/incidents/id-after-lost-state", test_id_after_lost_state);
        g_test_add_func("/incidents/disabled/for-a-moment", test_disabled_for_a_moment);
        g_test_add_func("/incidents/disabled/for-long", test_disabled_for_long);
        g_test_add_func("/incidents/inherited/recovers", test_inherited_recovers);
        g_test_add_func("/incidents/inherited/stays-down", test_inherited_stays_down);
        g_test_add_func("/incidents/inherited/without-check", test_inherited_without_check);
        g_test_add_func("/incidents/inherited/other-alert", test_inherited_by_other_alert);
        return g_test_run();
}
