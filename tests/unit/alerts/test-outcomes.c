/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* One situation for each outcome of the rules. Each begins with a check that goes down at minute 0, and a
 * default alert that has been sent nothing. The rules are asked at minute 5. */

#include "alerts/further.h"
#include "alerts/ladder.h"
#include "master.h"
#include "model/beat.h"
#include "model/findings.h"
#include "model/item-note.h"

#define START (WALL - 92 * SEC) /* 15:00 UTC */
#define AT(minutes) (START + (usec_t) (MINUTE * (minutes)))

static struct {
        Value *value;
        Incident *incident;
        Check *check;
        Alert *alert;
        IncidentAlert sent;
} s;

static void flip(CheckState to, usec_t when) {
        _cleanup_(transition_freep) Transition *transition = fixture_transition(s.value, CHECK, to, when);

        fixture_apply(&s.value,
                        incidents_on_transitions(s.value, &transition, 1, &rule_timing_default, NULL));
        (void) incident_free(s.incident);
        s.incident = incident_copy(value_incident(s.value, CHECK));
}

/* ---- the alert ---- */

static void told(void) {
        s.sent.knows = true;
        s.sent.down_at = s.sent.last_at = s.sent.told_findings = AT(0);
}

static void refused(void) {
        const Notice *down;

        fixture_notify(&s.value, AT(0));
        down = fixture_notice(s.value, 0);
        s.sent.notice_id = g_strdup(down->id);
        (void) fixture_outcome(&s.value, down, "webhook", ATTEMPT_REFUSED, AT(0));
}

static void queued(void) {
        s.sent.queued = true;
        s.incident->past_down = past_down_new();
        s.incident->past_down->number = s.incident->transition->number - 1;
}

static void disabled(void) {
        s.alert->disabled = true;
}

static void for_other_checks(void) {
        s.alert->is_default = false;
}

static void of_a_customer(void) {
        s.alert->customer = true;
}

static void second_level_after_10(void) {
        s.alert->after_usec = 10 * MINUTE;
        fixture_put(&s.value, RECORD_ALERT, fixture_discord("first", /* is_default= */ true));
}

static void on_duty_at_60(void) {
        s.alert->hours = g_strdup("16:00 UTC");
        s.alert->hours_for_usec = USEC_PER_HOUR;
}

static void reminds_at_5(void) {
        s.alert->remind = g_strsplit("5m", ",", -1);
}

static void reminds_at_30(void) {
        s.alert->remind = g_strsplit("30m", ",", -1);
}

/* ---- the check and its incident ---- */

static void unwatched(void) {
        s.check->disabled = true;
}

static void removed(void) {
        s.check = check_free(s.check);
}

static void window_until_20(void) {
        const Period period = { .id = (char *) "p", .all = true, .start = AT(1), .end = AT(20) };

        fixture_put(&s.value, RECORD_PERIOD, period_copy(&period));
}

static void acknowledged(void) {
        s.incident->ack_until = AT(600);
}

static void up_at_1(void) {
        flip(CHECK_UP, AT(1));
}

static void up_at_4(void) {
        flip(CHECK_UP, AT(4));
}

static void flapped(void) {
        s.incident->reopened = true;
}

static void inherited(void) {
        s.incident->is_inherited = true;
}

static void closed(void) {
        s.incident->phase = INCIDENT_CLOSED;
}

static void ended_for_good(void) {
        s.incident->phase = INCIDENT_RECOVERED;
}

static void down_again(void) {
        fixture_commit_status(&s.value, CHECK, CHECK_DOWN, 3);
}

static void unstable(void) {
        s.incident->kind = INCIDENT_UNSTABLE;
        s.incident->phase = INCIDENT_OPEN;
}

static void about_the_alert(void) {
        s.incident->kind = INCIDENT_ALERT;
        g_free(s.incident->transition->check->id);
        s.incident->transition->check->id = g_strdup(s.alert->id);
}

/* ---- a server ---- */

static void report(uint64_t number, const char *text, usec_t since) {
        g_autoptr(GPtrArray) findings = findings_parse(text);
        Beat *beat = beat_copy(&(Beat){ .check_id = (char *) CHECK,
                        .number = number,
                        .details_number = number,
                        .at = AT(4),
                        .failed = true,
                        .lists_findings = true });

        s.check->every = 10 * MINUTE;
        FOREACH (ListedFinding, finding, findings)
                finding->since = since;
        beat_set_finding_list(beat, findings);
        fixture_put(&s.value, RECORD_BEAT, beat);
}

static void finding_at_4(void) {
        report(2, "db.service: exit status 1", AT(4));
}

static void further_told_at_2(void) {
        s.sent.further_at = AT(2);
}

static void silent_at_3(void) {
        report(1, "/var is full", AT(0));
        s.incident->silence = silence_copy(&(Silence){ .number = s.incident->transition->number,
                        .beat = 1,
                        .since = AT(3),
                        .down = 3 * MINUTE });
        fixture_put(&s.value, RECORD_INCIDENT, incident_copy(s.incident));
}

static void back_after_that_was_told(void) {
        s.sent.told_silence = 1;
        report(2, "/var is full", AT(0));
}

/* ---- the table ---- */

typedef struct Situation {
        const RuleOutcome *outcome;
        void (*steps[6])(void);
        const char *next; /* event, reason and minute of the message that waits; NULL: none does */
} Situation;

static const Situation situations[] = {
        { &OUTCOME_ALERT_DISABLED, { disabled } },
        { &OUTCOME_CHECK_NOT_WATCHED, { unwatched } },
        { &OUTCOME_ALERT_DOES_NOT_APPLY, { for_other_checks } },
        { &OUTCOME_NOT_FOR_CUSTOMERS, { up_at_1, unstable, of_a_customer } },
        { &OUTCOME_ALERT_ITSELF_FAILS, { about_the_alert } },
        { &OUTCOME_ALREADY_TOLD, { told } },
        { &OUTCOME_ALREADY_TOLD, { told, reminds_at_5, acknowledged } },
        { &OUTCOME_LEFT_TO_EARLIER_LEVEL, { up_at_1, unstable, second_level_after_10 } },
        { &OUTCOME_NO_RECENT_FAILURE, { up_at_1, unstable } },
        { &OUTCOME_YIELDS_TO_OUTAGE, { unstable } },
        { &OUTCOME_NEWS, {} },
        { &OUTCOME_NEWS_HELD, { second_level_after_10 }, "DOWN waiting 10" },
        { &OUTCOME_NEWS_HELD, { window_until_20 }, "DOWN maintenance 22" },
        { &OUTCOME_OUTSIDE_HOURS, { on_duty_at_60 }, "DOWN - 60" },
        { &OUTCOME_REMINDER_DUE, { told, reminds_at_5 } },
        { &OUTCOME_REMINDER_DUE, { told, reminds_at_5, finding_at_4, second_level_after_10 } },
        { &OUTCOME_REMINDER_PLANNED, { told, reminds_at_30 }, "REMINDER waiting 30" },
        { &OUTCOME_REMINDER_PLANNED, { told, reminds_at_5, window_until_20 }, "REMINDER maintenance 22" },
        { &OUTCOME_FURTHER_FAILURE, { told, finding_at_4 } },
        { &OUTCOME_FURTHER_AWAITS_DELAY, { told, finding_at_4, second_level_after_10 },
                        "REMINDER waiting 14.5" },
        { &OUTCOME_FURTHER_AWAITS_DELAY, { told, finding_at_4, second_level_after_10, reminds_at_30 },
                        "REMINDER waiting 14.5" },
        { &OUTCOME_FURTHER_AWAITS_HOUR, { told, further_told_at_2, finding_at_4 }, "REMINDER waiting 62" },
        { &OUTCOME_FURTHER_ACKNOWLEDGED, { told, finding_at_4, second_level_after_10, acknowledged },
                        "REMINDER acknowledged" },
        { &OUTCOME_FURTHER_HELD, { told, finding_at_4, window_until_20 }, "REMINDER maintenance 22" },
        { &OUTCOME_REPORTS_AGAIN, { told, silent_at_3, back_after_that_was_told } },
        { &OUTCOME_SILENCE, { told, silent_at_3 } },
        { &OUTCOME_SILENCE_HELD, { told, silent_at_3, second_level_after_10 }, "REMINDER waiting 13" },
        { &OUTCOME_ENDED, { told, up_at_4 } },
        { &OUTCOME_END_AWAITS_CALM, { told, up_at_4, flapped }, "RECOVERED waiting 14" },
        { &OUTCOME_LATE_DOWN, { up_at_4, queued } },
        { &OUTCOME_CLOSED, { told, up_at_4, closed } },
        { &OUTCOME_RECOVERY_OUTDATED, { told, up_at_4, ended_for_good, unwatched } },
        { &OUTCOME_NO_END_NEEDED, { up_at_4 } },
        { &OUTCOME_END_AWAITS_STATE, { told, closed, inherited } },
        { &OUTCOME_END_AWAITS_ENABLING, { told, up_at_4, disabled } },
        { &OUTCOME_STAYED_DISABLED, { told, up_at_1, disabled } },
        { &OUTCOME_STAYED_DISABLED, { told, up_at_4, disabled, ended_for_good, down_again } },
        { &OUTCOME_NEVER_RECEIVED, { told, refused, up_at_4 } },
        { &OUTCOME_LATE_DOWN_UNWANTED, { up_at_4, queued, removed, disabled } },
        { &OUTCOME_LATE_DOWN_UNWANTED, { up_at_4, queued, for_other_checks } },
};

static void play(const Situation *situation, void (*examine)(Holds *holds, const Situation *situation)) {
        _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);
        const MasterInputs master = { .verdict = verdict, .boottime = SEC };
        Holds *holds;

        s.value = fixture_value(1, 1, MINUTE);
        s.check = check_copy(value_check(s.value, CHECK));
        s.alert = fixture_discord("ops", /* is_default= */ true);
        fixture_put(&s.value, RECORD_ALERT, alert_copy(s.alert));
        flip(CHECK_DOWN, AT(0));
        for (size_t i = 0; situation->steps[i]; i++)
                situation->steps[i]();
        fixture_put(&s.value, RECORD_ALERT, s.alert);
        verdict_configure(verdict, s.value, SEC);

        holds = holds_new(s.value, &rule_timing_default, &master, AT(5));
        examine(holds, situation);

        (void) holds_free(holds);
        (void) incident_free(s.incident);
        (void) check_free(s.check);
        (void) value_unref(s.value);
        g_free(s.sent.notice_id);
        s = (typeof(s)){};
}

static char *describe_wait(const RuleResult *result) {
        GString *text = g_string_new(notice_event_to_string(result->event));

        g_string_append_printf(text, " %s",
                        result->reason == HOLD_NONE ? "-" : hold_kind_to_string(result->reason));
        if (result->at > 0)
                g_string_append_printf(text, " %g", (double) (result->at - START) / MINUTE);
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* A node that is not the master shows the same message and time. */
static void assert_shown(const RuleResult *result) {
        _cleanup_(value_unrefp) Value *value = value_ref(s.value);
        _cleanup_(explanation_freep) Explanation *why = explanation_new();
        _cleanup_(holds_freep) Holds *holds = NULL;
        Incident *incident = incident_copy(s.incident);
        const LadderStep *step;
        HoldInfo status;

        s.sent.alert_id = s.alert->id;
        incident->alerts = incident->alerts ?: object_list_new(&incident_alert_type);
        g_ptr_array_add(incident->alerts, incident_alert_copy(&s.sent));
        fixture_put(&value, RECORD_INCIDENT, incident);
        holds = holds_new(value, &rule_timing_default, /* master= */ NULL, AT(5));

        why->ladder = ladder_new(holds, s.check);
        step = why->ladder->pdata[why->ladder->len - 1];
        g_assert_cmpstr(step->next, ==, "STILL DOWN");
        g_assert_cmpuint(step->next_at, ==, result->at);
        g_assert_cmpint(ladder_next(holds, s.check, &status), ==, !step->held);
        g_assert_cmpuint(status.until, ==, step->held ? 0 : result->at);
}

static void assert_outcome(Holds *holds, const Situation *expected) {
        const RuleResult result = rules_apply(holds, s.incident, s.check, s.alert, &s.sent);
        const bool waits = result.action == RULE_HOLD || result.action == RULE_LATER;
        g_autofree char *next = waits ? describe_wait(&result) : NULL;

        g_assert_cmpstr(result.outcome.name, ==, expected->outcome->name);
        g_assert_cmpstr(next, ==, expected->next);
        if (waits && result.at > 0)
                g_assert_cmpuint(holds->wakeup.at, <=, result.at);
        if (waits && result.message == RULE_UPDATE)
                assert_shown(&result);
}

static void test_situations(void) {
        for (size_t i = 0; i < G_N_ELEMENTS(situations); i++) {
                g_test_message("row %zu: %s", i, situations[i].outcome->name);
                play(&situations[i], assert_outcome);
        }
}

static void assert_has_situation(const RuleOutcome *outcome) {
        for (size_t i = 0; i < G_N_ELEMENTS(situations); i++)
                if (situations[i].outcome == outcome)
                        return;
        g_error("%s has no situation", outcome->name);
}

static void test_each_has_a_situation(void) {
#define ASSERT_HAS_SITUATION(name, action, message) assert_has_situation(&(name));
        RULE_OUTCOMES(ASSERT_HAS_SITUATION)
}

static void assert_called_further(Holds *holds, const Situation *situation) {
        _cleanup_(notice_item_freep) NoticeItem *item = notice_item_new();

        item->event = NOTICE_REMINDER;
        item->transition = transition_copy(s.incident->transition);
        further_failure_tell(holds, s.check, &s.sent, item);
        g_assert_true(item_note_has(item, NOTED_FURTHER_FAILURE));
}

static void test_silence_is_a_further_failure(void) {
        play(&(Situation){ .steps = { told, silent_at_3 } }, assert_called_further);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/outcomes/situations", test_situations);
        g_test_add_func("/outcomes/each-has-a-situation", test_each_has_a_situation);
        g_test_add_func("/outcomes/silence-is-a-further-failure", test_silence_is_a_further_failure);
        return g_test_run();
}
