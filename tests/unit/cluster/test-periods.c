/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "../../time-zones.h"
#include "alerts/holds.h"
#include "base/limits.h"
#include "cluster/periods.h"
#include "cluster/window-changes.h"
#include "planner.h"

#define MINUTE(n) (1798761600 * USEC_PER_SEC + USEC_PER_MINUTE * (n)) /* from 2027-01-01T00:00:00Z */
#define PLANNER(p) _cleanup_(planner_done) Planner p = { .value = fixture_value(0, 2, 0), .now = MINUTE(0) }
#define HOURLY "{'name':'w','all':true,'schedule':'hourly UTC','duration':'20m'}"

static const char *ask(Planner *p, ChangeKind kind, const char *body) {
        return planner_ask(p, kind, "window", "w", body);
}

/* "start-end " of all periods, in minutes */
static const char *spans(const Planner *p) {
        g_autoptr(GPtrArray) periods = value_in_order(p->value, RECORD_PERIOD);
        g_autoptr(GString) text = g_string_new(NULL);

        FOREACH (const Period, period, periods)
                g_string_append_printf(text, "%d-%d ", (int) ((period->start - MINUTE(0)) / USEC_PER_MINUTE),
                                (int) ((period->end - MINUTE(0)) / USEC_PER_MINUTE));
        return g_intern_string(g_strchomp(text->str));
}

static const void *first(const Planner *p, RecordKind kind) {
        size_t n;
        Record *const *records = value_slice(p->value, kind, &n);

        return n > 0 ? records[0]->object : NULL;
}

/* as the master's daemon does */
static void schedule(Planner *p, unsigned a, unsigned b) {
        const Maintenance *window = first(p, RECORD_WINDOW);
        const Occurrence occurrences[] = { { MINUTE(a), MINUTE(a) + maintenance_duration(window) },
                { MINUTE(b), MINUTE(b) + maintenance_duration(window) } };
        Delta *delta = delta_new();

        periods_schedule(p->value, window, occurrences, 2, p->now, delta);
        fixture_apply(&p->value, delta);
}

static void test_one_off(void) {
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, "{'name':'w','checks':['name-1']}"));
        g_assert_cmpstr(spans(&p), ==, "0-60");
        assert_done(ask(&p, CHANGE_EXTEND, "30m"));
        assert_refused(ask(&p, CHANGE_EXTEND, "0"), "Invalid duration");
        assert_refused(ask(&p, CHANGE_EXTEND, "365d"), "365d");
        g_assert_cmpstr(spans(&p), ==, "0-90");
        p.now = MINUTE(10);
        assert_done(ask(&p, CHANGE_END, NULL));
        g_assert_cmpstr(spans(&p), ==, "0-10");
        assert_refused(ask(&p, CHANGE_END, NULL), "There is no window");
}

static void test_a_later_name_leads_to_its_window(void) {
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, "{'checks':['name-1','name-0']}"));
        assert_refused(planner_ask(&p, CHANGE_END, "window", "name-0", NULL), "is named \"name-1\"");
}

static void test_name_means_the_active_window(void) {
        PLANNER(p);
        g_autofree char *start = usec_to_rfc3339(MINUTE(600), /* without_fraction= */ true);
        g_autofree char *planned = g_strdup_printf("{'checks':['name-1'],'start':'%s'}", start);

        assert_done(ask(&p, CHANGE_ADD, planned));
        assert_done(ask(&p, CHANGE_ADD, "{'checks':['name-1']}"));
        assert_done(planner_ask(&p, CHANGE_EXTEND, "window", "name-1", "30m"));
        g_assert_cmpstr(p.answer->object_name, ==, "name-1-2");
        assert_done(ask(&p, CHANGE_ADD, "{'name':'w','checks':['name-1']}"));
        assert_refused(planner_ask(&p, CHANGE_END, "window", "name-1", NULL), "both active");
        assert_done(ask(&p, CHANGE_END, NULL));
        assert_done(planner_ask(&p, CHANGE_END, "window", "name-1", NULL));
        g_assert_cmpstr(p.answer->object_name, ==, "name-1-2");
        assert_refused(planner_ask(&p, CHANGE_END, "window", "name-1", NULL), "maintenance remove");
        g_assert_cmpuint(((const Maintenance *) first(&p, RECORD_WINDOW))->start, ==, MINUTE(600));

        assert_done(ask(&p, CHANGE_ADD, "{'checks':['name-0','name-1']}"));
        assert_done(planner_ask(&p, CHANGE_EXTEND, "window", "name-1", "30m"));
        g_assert_cmpstr(p.answer->object_name, ==, "name-0");
}

static void test_one_off_is_moved_and_cancelled(void) {
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, "{'name':'w','all':true}"));
        p.now = MINUTE(10);
        assert_done(ask(&p, CHANGE_EDIT, "{'start':'2027-01-01T02:00:00Z'}"));
        g_assert_cmpstr(spans(&p), ==, "0-10 120-180");
        assert_done(ask(&p, CHANGE_REMOVE, NULL));
        g_assert_cmpstr(spans(&p), ==, "0-10");
}

static void test_announcement_moves_with_its_window(void) {
        PLANNER(p);
        const Period *period;

        assert_done(ask(&p, CHANGE_ADD,
                        "{'name':'w','all':true,'start':'2027-01-01T02:00:00Z','announce':'One'}"));
        p.now = MINUTE(10);
        assert_done(ask(&p, CHANGE_EDIT, "{'start':'2027-01-01T03:00:00Z'}"));
        p.now = MINUTE(20);
        assert_done(ask(&p, CHANGE_EDIT, "{'start':'2027-01-01T03:30:00Z','duration':'30m'}"));
        p.now = MINUTE(30);
        assert_done(ask(&p, CHANGE_EDIT, "{'reason':'private'}"));
        g_assert_cmpstr(spans(&p), ==, "210-240");
        period = first(&p, RECORD_PERIOD);
        g_assert_cmpuint(period->first_start, ==, MINUTE(120));
        g_assert_cmpuint(period->announced, ==, MINUTE(0));
        g_assert_cmpuint(period->changed, ==, MINUTE(20));
}

static void test_occurrence_is_extended_and_stays_ended(void) {
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, HOURLY));
        schedule(&p, 0, 60);
        assert_done(ask(&p, CHANGE_EXTEND, "5m"));
        assert_done(ask(&p, CHANGE_EDIT, "{'reason':'another'}"));
        schedule(&p, 0, 60);
        g_assert_cmpstr(spans(&p), ==, "0-25 60-80");
        p.now = MINUTE(3);
        assert_done(ask(&p, CHANGE_END, NULL));
        assert_refused(ask(&p, CHANGE_END, NULL), "not active");
        assert_done(ask(&p, CHANGE_EDIT, "{'duration':'30m'}"));
        g_assert_cmpstr(spans(&p), ==, "0-3 60-90");
        fixture_delete(&p.value, RECORD_PERIOD, ((const Period *) first(&p, RECORD_PERIOD))->id);
        schedule(&p, 0, 60);
        g_assert_cmpstr(spans(&p), ==, "60-90");
}

#define NIGHTLY "{'name':'w','all':true,'schedule':'20:00 Europe/Berlin','duration':'11h'}"
#define LONG_NIGHT (302 * 1440 + 18 * 60) /* 2027-10-30 20:00 CEST; the clocks go back at 03:00 */

static const Calendar *given_calendar(void *userdata, const Maintenance *window) {
        return userdata;
}

/* As the master does at that minute of the long night. Returns the length of that night's period. */
static unsigned plan_night(Planner *p, unsigned minute) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        const Period *period;

        p->now = MINUTE(LONG_NIGHT + minute);
        g_assert_cmpint(calendar_new("20:00 Europe/Berlin", &calendar, NULL), ==, 0);
        for (int pass = 0; pass < 2; pass++) {
                g_autoptr(GPtrArray) changes = window_changes(p->value, p->now, given_calendar, calendar);

                g_assert_true(pass == 0 || changes->len == 0);
                FOREACH (Change, change, changes) {
                        _cleanup_(change_answer_freep) ChangeAnswer *answer = NULL;
                        Delta *delta;

                        change->id = planner_id(p);
                        change_plan(p->value, change, p->now, "leader", planner_id, p, &delta, &answer);
                        assert_done(answer->text ?: "");
                        fixture_apply(&p->value, delta);
                        (void) change_free(change);
                }
        }
        period = first(p, RECORD_PERIOD);
        g_assert_cmpuint(period->start, ==, MINUTE(LONG_NIGHT));
        return (unsigned) ((period->end - period->start) / USEC_PER_MINUTE);
}

/* A master that starts at 06:30 CET finds that the window is active until 07:00. */
static void test_night_with_an_hour_more(void) {
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, NIGHTLY));
        g_assert_cmpuint(plan_night(&p, 11 * 60 + 30), ==, 12 * 60);
}

static void test_short_period_is_prolonged(void) {
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, NIGHTLY));
        schedule(&p, LONG_NIGHT, LONG_NIGHT + 25 * 60); /* as an older master does */
        g_assert_cmpuint(plan_night(&p, 0), ==, 12 * 60);
        assert_done(ask(&p, CHANGE_EDIT, "{'duration':'10h'}"));
        g_assert_cmpuint(plan_night(&p, 1), ==, 11 * 60);
        assert_done(ask(&p, CHANGE_EXTEND, "30m"));
        g_assert_cmpuint(plan_night(&p, 10 * 60), ==, 11 * 60 + 30);
        assert_done(ask(&p, CHANGE_END, NULL));
        g_assert_cmpuint(plan_night(&p, 10 * 60 + 1), ==, 10 * 60);
}

static void test_new_schedule_keeps_the_current_occurrence(void) {
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, HOURLY));
        schedule(&p, 0, 60);
        p.now = MINUTE(5);
        assert_done(ask(&p, CHANGE_EDIT, "{'schedule':'*:30 UTC'}"));
        g_assert_cmpstr(spans(&p), ==, "0-20");
        schedule(&p, 30, 90);
        schedule(&p, 30, 150); /* a master with other tzdata */
        g_assert_cmpstr(spans(&p), ==, "0-20 30-50 150-170");
        assert_done(ask(&p, CHANGE_REMOVE, NULL));
        g_assert_cmpstr(spans(&p), ==, "0-5");
}

static void test_window_follows_its_checks(void) {
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, "{'checks':['name-0','name-1']}"));
        assert_done(planner_ask(&p, CHANGE_EDIT, "check", "name-1", "{'name':'db'}"));
        assert_done(planner_ask(&p, CHANGE_REMOVE, "check", "name-0", NULL));
        assert_list(((const Maintenance *) first(&p, RECORD_WINDOW))->checks, "db");
        assert_list(((const Period *) first(&p, RECORD_PERIOD))->checks, "check-0001");
        assert_done(planner_ask(&p, CHANGE_REMOVE, "check", "db", NULL));
        g_assert_null(first(&p, RECORD_WINDOW));
}

/* The notifications use an index, and the history and the pages ask each period. */
static void test_one_rule_of_what_is_covered(void) {
        static const char *const scopes[] = { "{'all':true}", "{'checks':['name-0']}", "{'tags':['a']}",
                "{'tags':['c','b']}", "{'checks':['name-0'],'tags':['b']}", "{'tags':['check-0000']}" };
        static const char *const covered[] = { "01", "0", "1", "1", "01", "" };

        for (size_t i = 0; i < G_N_ELEMENTS(scopes); i++) {
                _cleanup_(holds_freep) Holds *holds = NULL;
                PLANNER(p);

                assert_done(planner_ask(&p, CHANGE_EDIT, "check", "name-1", "{'tags':['a','b']}"));
                assert_done(ask(&p, CHANGE_ADD, scopes[i]));
                holds = holds_new(p.value, &rule_timing_default, /* master= */ NULL, p.now);
                for (unsigned k = 0; k < 2; k++) {
                        const Check *check = value_check(p.value, k == 0 ? "name-0" : "name-1");
                        const bool expected = strchr(covered[i], k == 0 ? '0' : '1');

                        g_assert_true(period_covers(first(&p, RECORD_PERIOD), check->id, check->tags) ==
                                        expected);
                        g_assert_true((holds_period(holds, check, /* longer= */ 0) != NULL) == expected);
                }
        }
}

static void test_whole_configuration(void) {
        _cleanup_(document_freep) Document *document = NULL;
        Maintenance *window;
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, "{'checks':['name-0']}"));
        document = value_document(p.value);
        window = g_ptr_array_index(document->maintenance, 0);
        window->duration = USEC_PER_MINUTE;
        p.now = MINUTE(10);
        assert_done(planner_apply(&p, document));
        g_assert_cmpstr(spans(&p), ==, "0-10");
        window->checks[0][0] = 'g';
        assert_refused(planner_apply(&p, document), "maintenance[0].checks: there is no check \"game-0\"");
}

static void test_period_without_a_window(void) {
        g_autoptr(GPtrArray) list = NULL;
        PLANNER(p);

        fixture_put(&p.value, RECORD_PERIOD,
                        period_copy(&(Period){ .id = (char *) "w", .start = MINUTE(0), .end = MINUTE(10) }));
        assert_done(ask(&p, CHANGE_EXTEND, "5m"));
        list = periods_list(p.value, p.now);
        g_assert_cmpuint(list->len, ==, 1);
        g_assert_cmpuint(((MaintenanceInfo *) list->pdata[0])->until, ==, MINUTE(15));
        assert_done(ask(&p, CHANGE_END, NULL));
        g_assert_cmpstr(spans(&p), ==, "0-0");
}

static void test_rules_and_limits(void) {
        static const char *const cases[][2] = {
                { "{}", "set checks, tags or all" },
                { "{'all':true,'tags':['a']}", "cannot be combined" },
                { "{'checks':['x']}", "no check" },
                { "{'all':true,'duration':'365d1s'}", "out of range" },
                { "{'all':true,'start':'2026-12-31T23:00:00Z'}", "in the past" },
                { "{'all':true,'start':'2028-01-01T00:00:00Z','schedule':'daily UTC'}", "either" },
                { "{'all':true,'schedule':'2-4'}", "a range is not possible" },
                { "{'all':true,'schedule':'daily'}", "time zone is missing" },
                { "{'all':true,'schedule':'daily Europe/Atlantis'}", "unknown" },
                { "{'all':true,'schedule':'*-02-30 UTC'}", "matches no time" },
                { "{'all':true,'schedule':'hourly UTC','duration':'45m1s'}", "15m shorter" },
                { "{'all':true,'schedule':'Mon,Thu,Sun UTC','duration':'1d'}", "repeats after 24h" },
        };
        PLANNER(p);

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++)
                assert_refused(ask(&p, CHANGE_ADD, cases[i][0]), cases[i][1]);
        for (unsigned i = 0; i < WINDOWS_MAX; i++)
                assert_done(ask(&p, CHANGE_ADD, "{'tags':['a'],'schedule':'hourly UTC','duration':'45m'}"));
        g_assert_cmpstr(p.answer->object_name, ==, "a-" G_STRINGIFY(WINDOWS_MAX));
        assert_refused(ask(&p, CHANGE_ADD, HOURLY), "maximum");
}

/* Asks for the change, and lists the checks whose maintenance it may have changed. */
static const char *concerned(Planner *p, ChangeKind kind, const char *body) {
        _cleanup_(value_unrefp) Value *before = value_ref(p->value);
        g_autoptr(GPtrArray) ids = NULL;
        g_autoptr(GString) text = g_string_new(NULL);

        assert_done(ask(p, kind, body));
        ids = periods_changed_checks(before, p->value);
        FOREACH (const char, id, ids)
                g_string_append_printf(text, "%s ", id);
        return ids ? g_intern_string(g_strchomp(text->str)) : "any";
}

static void test_changed_checks(void) {
        PLANNER(p);

        g_assert_cmpstr(concerned(&p, CHANGE_ADD, "{'name':'w','checks':['name-1']}"), ==, "check-0001");
        g_assert_cmpstr(concerned(&p, CHANGE_EXTEND, "30m"), ==, "check-0001");
        g_assert_cmpstr(concerned(&p, CHANGE_EDIT, "{'checks':['name-0']}"), ==, "check-0000 check-0001");
        g_assert_cmpstr(concerned(&p, CHANGE_EDIT, "{'tags':['a']}"), ==, "any");
        g_assert_cmpstr(concerned(&p, CHANGE_EDIT, "{'tags':[]}"), ==, "any");
}

/* Users see the name of the window, which the period does not have. */
static void test_changed_checks_of_a_renamed_window(void) {
        PLANNER(p);

        assert_done(ask(&p, CHANGE_ADD, "{'name':'w','checks':['name-1']}"));
        g_assert_cmpstr(concerned(&p, CHANGE_EDIT, "{'name':'other'}"), ==, "check-0001");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        skip_program_without_tzdata();
        g_test_add_func("/periods/one-off", test_one_off);
        g_test_add_func("/periods/name-means-the-active-window", test_name_means_the_active_window);
        g_test_add_func("/periods/one-off-is-moved-and-cancelled", test_one_off_is_moved_and_cancelled);
        g_test_add_func("/periods/occurrence-is-extended-and-stays-ended",
                        test_occurrence_is_extended_and_stays_ended);
        g_test_add_func("/periods/new-schedule-keeps-the-current-occurrence",
                        test_new_schedule_keeps_the_current_occurrence);
        g_test_add_func("/periods/night-with-an-hour-more", test_night_with_an_hour_more);
        g_test_add_func("/periods/short-period-is-prolonged", test_short_period_is_prolonged);
        g_test_add_func("/periods/window-follows-its-checks", test_window_follows_its_checks);
        g_test_add_func("/periods/one-rule-of-what-is-covered", test_one_rule_of_what_is_covered);
        g_test_add_func("/periods/whole-configuration", test_whole_configuration);
        g_test_add_func("/periods/period-without-a-window", test_period_without_a_window);
        g_test_add_func("/periods/rules-and-limits", test_rules_and_limits);
        g_test_add_func("/periods/announcement-moves-with-its-window",
                        test_announcement_moves_with_its_window);
        g_test_add_func("/periods/changed-checks", test_changed_checks);
        g_test_add_func("/periods/changed-checks-of-a-renamed-window",
                        test_changed_checks_of_a_renamed_window);
        g_test_add_func("/cluster/periods/later-name", test_a_later_name_leads_to_its_window);
        return g_test_run();
}
