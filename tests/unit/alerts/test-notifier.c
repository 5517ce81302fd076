/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What the scenarios in tests/notifications/ do not cover: certificates, failing alerts, confirming rounds,
 * wrong clocks and limits. */

#include "alerts/alerts.h"
#include "base/limits.h"
#include "cluster/record-body.h"
#include "delivery/backlog.h"
#include "fixture.h"
#include "wire/codec.h"
#include "wording/message.h"

#define MINUTE USEC_PER_MINUTE
#define DAY USEC_PER_DAY

static Value *value;
static char last_text[256];

static void start(unsigned n_checks) {
        (void) value_unref(value);
        value = fixture_value(1, n_checks, 30 * SEC);
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
}

static void flip(unsigned i, CheckState to, usec_t when) {
        g_autofree char *id = g_strdup_printf("check-%04u", i);
        _cleanup_(transition_freep) Transition *transition = fixture_transition(value, id, to, when);

        fixture_apply(&value, incidents_on_transitions(value, &transition, 1, &rule_timing_default, NULL));
}

static void keep_text(const Notice *notice) {
        _cleanup_(message_freep) Message *message = NULL;
        unsigned flags;

        g_assert_cmpint(message_render(value, notice, &message, &flags, NULL), ==, 0);
        (void) g_strlcpy(last_text, message->body, sizeof last_text);
}

/* Delivers what is due for "oncall" and compares it. */
static void expect(usec_t when, const char *expected) {
        g_autoptr(GString) text = g_string_new(NULL);
        const Notice *notice;

        fixture_notify_with(&value, &rule_timing_default, TERM, when);
        while ((notice = fixture_summary(value, "oncall", NULL).oldest_owed)) {
                FOREACH (const NoticeItem, item, notice->items)
                        g_string_append_printf(text, "%s%s %s", text->len > 0 ? ", " : "",
                                        notice_event_to_string(item->event), item->transition->check->name);
                keep_text(notice);
                (void) fixture_outcome(&value, notice, "webhook", ATTEMPT_DELIVERED, when);
        }
        g_assert_cmpstr(text->str, ==, expected);
}

static void serve(usec_t expires) {
        fixture_put(&value, RECORD_CERTIFICATE,
                        certificate_copy(&(Certificate){ .check_id = (char *) CHECK, .expires = expires }));
}

static void maintain(usec_t start_usec, usec_t end) {
        fixture_put(&value, RECORD_PERIOD,
                        period_copy(&(Period){
                                        .id = (char *) "p", .all = true, .start = start_usec, .end = end }));
}

static void test_certificate(void) {
        static const unsigned days[] = { 14, 7, 3, 1 };
        const usec_t end = WALL + 20 * DAY;

        start(1);
        serve(end);
        for (size_t i = 0; i < G_N_ELEMENTS(days); i++) {
                expect(end - days[i] * DAY - SEC, "");
                expect(end - days[i] * DAY, "EXPIRING name-0");
        }
        expect(end + DAY, "");
        serve(end + 90 * DAY);
        expect(end + DAY, "RENEWED name-0");
        g_assert_cmpuint(fixture_n(value, RECORD_INCIDENT), ==, 0);
}

/* A receiver that fails on the warning must still get the DOWN. */
static void test_warning_has_its_own_message(void) {
        start(2);
        serve(WALL + 14 * DAY);
        flip(1, CHECK_DOWN, WALL);
        expect(WALL, "DOWN name-1, EXPIRING name-0");
        g_assert_null(strstr(last_text, "DOWN"));
}

/* "oncall" has a delay of 30 minutes. hours: of the alert before it, which has no delay; may be NULL. */
static void start_with_later_level(const char *hours) {
        Alert *first = fixture_discord("first", true), *later = fixture_discord("oncall", true);

        start(1);
        first->hours = g_strdup(hours);
        first->hours_for_usec = hours ? MINUTE : 0;
        later->after_usec = 30 * MINUTE;
        fixture_put(&value, RECORD_ALERT, first);
        fixture_put(&value, RECORD_ALERT, later);
}

static void test_certificate_and_later_level(void) {
        const usec_t end = WALL + 14 * DAY;

        start_with_later_level(NULL);
        serve(end);
        expect(WALL, "");
        g_assert_nonnull(fixture_find(value, "first", NOTICE_EXPIRING));
        expect(end - 3 * DAY + 30 * MINUTE, "");
        expect(end - DAY + 30 * MINUTE - SEC, "");
        expect(end - DAY + 30 * MINUTE, "EXPIRING name-0");
        serve(end + 90 * DAY);
        expect(end, "RENEWED name-0");

        start_with_later_level(NULL);
        serve(end);
        expect(WALL, "");
        serve(end + 90 * DAY);
        expect(WALL + DAY, "");
        g_assert_nonnull(fixture_find(value, "first", NOTICE_RENEWED));

        /* The delay counts from the first warning, if the certificate is found on its last day. */
        start_with_later_level(NULL);
        serve(WALL + DAY / 2);
        expect(WALL, "");
        expect(WALL + 30 * MINUTE, "EXPIRING name-0");
}

static void test_later_level_gets_the_correction(void) {
        const usec_t end = WALL + 10 * DAY;

        start_with_later_level(NULL);
        serve(WALL + DAY / 2);
        expect(WALL, "");
        expect(WALL + 30 * MINUTE, "EXPIRING name-0");
        serve(end);
        expect(WALL + 60 * MINUTE, "EXPIRING name-0");
        g_assert_nonnull(strstr(last_text, "ends in 9 days"));
        expect(end - 3 * DAY + 30 * MINUTE, ""); /* it still gets no early warning */
        expect(end - DAY + 30 * MINUTE, "EXPIRING name-0");

        /* Without a warning, it needs no correction. */
        start_with_later_level(NULL);
        serve(WALL + 5 * DAY);
        expect(WALL, "");
        serve(end);
        expect(WALL + DAY, "");
}

static void test_certificate_without_earlier_level(void) {
        start_with_later_level(NULL);
        fixture_delete(&value, RECORD_ALERT, "first");
        serve(WALL + 14 * DAY);
        expect(WALL, "EXPIRING name-0");

        start_with_later_level("03:33 UTC");
        serve(WALL + 14 * DAY);
        expect(WALL, "");

        start_with_later_level("2099-01-01 03:33 UTC");
        serve(WALL + 14 * DAY);
        expect(WALL, "EXPIRING name-0");
}

static void test_certificate_held(void) {
        start(1);
        serve(WALL + 2 * DAY);
        maintain(WALL, WALL + 10 * MINUTE);
        expect(WALL, "");
        expect(WALL + 12 * MINUTE, "EXPIRING name-0"); /* once, for three warnings */
        fixture_delete(&value, RECORD_CERTIFICATE, CHECK);
        expect(WALL + 13 * MINUTE, "UNWATCHED name-0");
        g_assert_nonnull(strstr(last_text, "no renewal was seen; check the certificate"));
}

static void test_failing_alert(void) {
        start(1);
        fixture_put(&value, RECORD_ALERT, fixture_discord("pager", true));
        fixture_put(&value, RECORD_ALERT, fixture_discord("unrelated", false));
        flip(0, CHECK_DOWN, WALL);
        expect(WALL, "DOWN name-0");
        (void) fixture_outcome(
                        &value, fixture_find(value, "pager", NOTICE_DOWN), "webhook", ATTEMPT_RETRY, WALL);
        expect(WALL + 10 * MINUTE - SEC, "");
        expect(WALL + 10 * MINUTE, "ALERT FAILING pager-name");
        expect(WALL + DAY, "");
        g_assert_cmpuint(fixture_n(value, RECORD_NOTICE), ==, 1);
        (void) fixture_outcome(&value, fixture_find(value, "pager", NOTICE_DOWN), "webhook",
                        ATTEMPT_DELIVERED, WALL + DAY);
        expect(WALL + DAY, "ALERT WORKING pager-name");
}

static void fail_oldest(const char *alert_id, AttemptResult result, usec_t when) {
        (void) fixture_outcome(
                        &value, fixture_summary(value, alert_id, NULL).oldest_owed, "webhook", result, when);
        fixture_notify_with(&value, &rule_timing_default, TERM, when);
}

static void test_failing_alert_without_default(void) {
        static const char *const others[] = { "a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k" };

        start(1);
        for (size_t i = 0; i < G_N_ELEMENTS(others); i++)
                fixture_put(&value, RECORD_ALERT, fixture_discord(others[i], false));
        fixture_flip(&value, CHECK_DOWN, WALL);
        fail_oldest("oncall", ATTEMPT_RETRY, WALL);
        fixture_notify_with(&value, &rule_timing_default, TERM, WALL + 10 * MINUTE);
        g_assert_nonnull(fixture_find(value, "a", NOTICE_ALERT_FAILING));
        g_assert_cmpuint(fixture_n(value, RECORD_NOTICE), ==, 1 + 10);
        fail_oldest("oncall", ATTEMPT_DELIVERED, WALL + DAY);
        g_assert_nonnull(fixture_find(value, "a", NOTICE_ALERT_WORKING));
}

/* The second default alert fails with the DOWN, or only with ALERT FAILING. */
static void test_failing_defaults(void) {
        for (int gets_down = 0; gets_down <= 1; gets_down++) {
                start(1);
                fixture_put(&value, RECORD_ALERT, fixture_discord("pager", true));
                fixture_put(&value, RECORD_ALERT, fixture_discord("chat", false));
                fixture_flip(&value, CHECK_DOWN, WALL);
                fail_oldest("oncall", ATTEMPT_RETRY, WALL);
                fail_oldest("pager", gets_down ? ATTEMPT_DELIVERED : ATTEMPT_RETRY, WALL);
                fixture_notify_with(&value, &rule_timing_default, TERM, WALL + 10 * MINUTE);
                if (gets_down) {
                        g_assert_null(fixture_find(value, "chat", NOTICE_ALERT_FAILING));
                        fail_oldest("pager", ATTEMPT_RETRY, WALL + 11 * MINUTE);
                }
                g_assert_nonnull(fixture_find(value, "chat", NOTICE_ALERT_FAILING));
        }
}

/* More alerts fail than there are places for stand-ins. */
static void test_failing_stand_ins(void) {
        static const char *const dead[] = { "a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k" };

        start(1);
        for (size_t i = 0; i < G_N_ELEMENTS(dead); i++)
                fixture_put(&value, RECORD_ALERT, fixture_discord(dead[i], true));
        fixture_flip(&value, CHECK_DOWN, WALL);
        fail_oldest("oncall", ATTEMPT_RETRY, WALL);
        for (size_t i = 0; i < G_N_ELEMENTS(dead); i++) {
                fixture_put(&value, RECORD_ALERT, fixture_discord(dead[i], false));
                fail_oldest(dead[i], ATTEMPT_RETRY, WALL);
        }
        fixture_put(&value, RECORD_ALERT, fixture_discord("working", false));
        fixture_notify_with(&value, &rule_timing_default, TERM, WALL + 10 * MINUTE);
        g_assert_nonnull(fixture_find(value, "working", NOTICE_ALERT_FAILING));
}

static size_t count_pending(void) {
        return fixture_summary(value, NULL, NULL).n_owed;
}

/* Both services take each message only at the second attempt, after more than 10 minutes. */
static void test_alerts_do_not_report_each_other_for_ever(void) {
        static const char *const alerts[] = { "oncall", "pager" };
        unsigned n_messages = 0;
        usec_t when = WALL;

        start(1);
        fixture_put(&value, RECORD_ALERT, fixture_discord("pager", true));
        fixture_flip(&value, CHECK_DOWN, WALL);
        for (unsigned i = 0; count_pending() > 0; i++) {
                g_assert_cmpuint(i, <, 100);
                if (fixture_summary(value, alerts[i % 2], NULL).n_owed == 0)
                        continue;
                fail_oldest(alerts[i % 2], ATTEMPT_RETRY, when += 11 * MINUTE);
                fail_oldest(alerts[i % 2], ATTEMPT_DELIVERED, when += MINUTE);
                n_messages++;
        }
        g_assert_cmpuint(n_messages, ==, 6); /* each gets DOWN, ALERT FAILING and ALERT WORKING */
}

static void test_late_queue_is_one_incident(void) {
        start(3);
        fixture_put(&value, RECORD_ALERT, fixture_discord("pager", true));
        for (unsigned i = 0; i < 3; i++) {
                g_autofree char *expected = g_strdup_printf("DOWN name-%u", i);

                flip(i, CHECK_DOWN, WALL + i * MINUTE);
                expect(WALL + i * MINUTE, expected);
        }
        for (unsigned i = 0; i < 3; i++) {
                fail_oldest("pager", ATTEMPT_RETRY, WALL + DAY);
                expect(WALL + DAY, i == 0 ? "ALERT FAILING pager-name" : "");
                fail_oldest("pager", ATTEMPT_DELIVERED, WALL + DAY);
                expect(WALL + DAY, i == 2 ? "ALERT WORKING pager-name" : "");
        }
}

static void test_refused_down_is_reported(void) {
        start(2);
        fixture_put(&value, RECORD_ALERT, fixture_discord("pager", true));
        flip(0, CHECK_DOWN, WALL);
        expect(WALL, "DOWN name-0");
        fail_oldest("pager", ATTEMPT_REFUSED, WALL);
        flip(1, CHECK_DOWN, WALL + MINUTE);
        expect(WALL + MINUTE, "DOWN name-1");
        fail_oldest("pager", ATTEMPT_DELIVERED, WALL + MINUTE);
        expect(WALL + 10 * MINUTE, "ALERT FAILING pager-name");
        flip(0, CHECK_UP, WALL + DAY);
        expect(WALL + DAY, "RECOVERED name-0, ALERT WORKING pager-name");
}

static void test_failing_alert_is_removed(void) {
        start(1);
        fixture_put(&value, RECORD_ALERT, fixture_discord("pager", true));
        flip(0, CHECK_DOWN, WALL);
        expect(WALL, "DOWN name-0");
        (void) fixture_outcome(
                        &value, fixture_find(value, "pager", NOTICE_DOWN), "webhook", ATTEMPT_RETRY, WALL);
        expect(WALL + 10 * MINUTE, "ALERT FAILING pager-name");
        fixture_delete(&value, RECORD_ALERT, "pager");
        expect(WALL + 11 * MINUTE, "UNWATCHED pager-name");
        g_assert_true(g_str_has_suffix(last_text, "\nthe failing alert was removed"));
}

/* An older master reopens an incident, and keeps the counts as they were. */
static void flip_as_older_master(usec_t when) {
        _cleanup_(incident_freep) Incident *before = incident_copy(value_incident(value, CHECK));
        Incident *after;

        flip(0, CHECK_DOWN, when);
        after = incident_copy(value_incident(value, CHECK));
        after->outages = before->outages;
        after->time_up = before->time_up;
        after->counted = before->counted;
        *after->account = *before->account;
        fixture_put(&value, RECORD_INCIDENT, after);
}

static void test_outages_under_an_older_master(void) {
        for (unsigned older = 1; older <= 3; older++) {
                g_autofree char *text = NULL;

                start(1);
                flip(0, CHECK_DOWN, WALL);
                expect(WALL, "DOWN name-0");
                for (unsigned i = 1; i <= 3; i++) {
                        flip(0, CHECK_UP, WALL + (2 * i - 1) * MINUTE);
                        if (i == older)
                                flip_as_older_master(WALL + 2 * i * MINUTE);
                        else
                                flip(0, CHECK_DOWN, WALL + 2 * i * MINUTE);
                }
                flip(0, CHECK_UP, WALL + 7 * MINUTE);
                expect(WALL + 17 * MINUTE, "RECOVERED name-0");
                text = g_strdup_printf("was down for at most %u min in several outages\n", 4 + older);
                g_assert_nonnull(strstr(last_text, text));
        }
}

static void depend_on_second(void) {
        Check *check = fixture_check(0, 30 * SEC);

        check->depends_on = g_strsplit("name-1", ",", -1);
        fixture_put(&value, RECORD_CHECK, check);
}

/* Answers the rounds that have opened. Returns their number. */
static unsigned answer_rounds(Verdict *verdict, ObservationResult of_first, usec_t now) {
        const Certificate *served = value_object(value, RECORD_CERTIFICATE, CHECK);
        g_autoptr(GPtrArray) effects = NULL;

        verdict_tick(verdict, now);
        effects = verdict_take_effects(verdict);
        FOREACH (const VerdictEffect, effect, effects)
                verdict_observe(verdict, "node-0",
                                observation_copy(&(Observation){ .check_id = effect->check_id,
                                                .revision = 1,
                                                .round = effect->round,
                                                .certificate_end = served ? served->expires : 0,
                                                .result = g_str_equal(effect->check_id, CHECK)
                                                                          ? of_first
                                                                          : OBSERVATION_OK }),
                                now);
        return effects->len;
}

static void test_confirming_round(void) {
        for (ObservationResult result = OBSERVATION_OK; result <= OBSERVATION_ABSTAINED; result++) {
                _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);
                _cleanup_(outbox_freep) Outbox *outbox = outbox_new(10 * SEC);
                _cleanup_(notifier_freep) Notifier *notifier =
                                notifier_new("node-0", &rule_timing_default, verdict, outbox);

                start(2);
                depend_on_second();
                fixture_commit_status(&value, "check-0001", CHECK_UP, 1);
                maintain(WALL, WALL + MINUTE);
                flip(0, CHECK_DOWN, WALL);
                expect(WALL, "");
                verdict_configure(verdict, value, SEC);
                verdict_lead(verdict, TERM, SEC);

                fixture_apply(&value, notifier_plan(notifier, value, TERM, SEC, WALL + 3 * MINUTE));
                notifier_answered(notifier, CHANGE_DONE, SEC);
                g_assert_cmpuint(fixture_n(value, RECORD_NOTICE), ==, 0);
                g_assert_cmpuint(answer_rounds(verdict, result, SEC), ==, 2);
                fixture_apply(&value, notifier_plan(notifier, value, TERM, SEC, WALL + 3 * MINUTE));
                g_assert_cmpuint(fixture_n(value, RECORD_NOTICE), ==, result != OBSERVATION_OK);
        }
}

static void test_dependency_is_probed(void) {
        _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);

        start(2);
        depend_on_second();
        verdict_configure(verdict, value, SEC);
        verdict_lead(verdict, TERM, SEC);
        verdict_observe(verdict, "node-0",
                        observation_copy(&(Observation){ .check_id = (char *) CHECK,
                                        .revision = 1,
                                        .result = OBSERVATION_FAILED }),
                        SEC);
        g_assert_false(verdict_is_deciding(verdict, "check-0001"));
        g_assert_cmpuint(answer_rounds(verdict, OBSERVATION_FAILED, 3 * SEC), ==, 1);
        g_assert_true(verdict_is_deciding(verdict, "check-0001"));
}

/* The former master's clock was a day ahead. */
static void test_wrong_clock(void) {
        start(2);
        depend_on_second();
        flip(0, CHECK_DOWN, WALL + DAY);
        flip(1, CHECK_DOWN, WALL + DAY);
        expect(WALL, "DOWN name-1, DOWN name-0");
}

static void test_mass_outage(void) {
        const unsigned n_checks = NOTICE_ITEMS_MAX + 10;

        start(n_checks);
        for (unsigned i = 0; i < n_checks; i++)
                flip(i, CHECK_DOWN, WALL);
        fixture_notify_with(&value, &rule_timing_default, TERM, WALL);
        g_assert_cmpuint(fixture_n(value, RECORD_NOTICE), ==, 2);
        g_assert_cmpuint(fixture_notice(value, 0)->items->len + fixture_notice(value, 1)->items->len, ==,
                        n_checks);
}

static unsigned n_started(Outbox *outbox, usec_t now) {
        g_autoptr(GPtrArray) effects = NULL;

        outbox_set_value(outbox, value, now, WALL + now);
        effects = outbox_take_effects(outbox, UINT_MAX);
        return effects->len;
}

static void test_backlog_is_spaced(void) {
        _cleanup_(outbox_freep) Outbox *outbox = outbox_new(10 * SEC);

        start(2);
        fixture_flip_at(&value, "check-0000", CHECK_DOWN, WALL);
        fixture_flip_at(&value, "check-0001", CHECK_DOWN, WALL + SEC);
        outbox_set_master(outbox, true, SEC);
        g_assert_cmpuint(n_started(outbox, SEC), ==, 1);
        outbox_finished(outbox, fixture_notice(value, 0)->id, "webhook", 2 * SEC);
        (void) fixture_outcome(&value, fixture_notice(value, 0), "webhook", ATTEMPT_DELIVERED, WALL);
        g_assert_cmpuint(n_started(outbox, 2 * SEC), ==, 0);
        g_assert_cmpuint(outbox_next_deadline(outbox), ==, 12 * SEC);
        g_assert_cmpuint(n_started(outbox, 12 * SEC), ==, 1);
}

static void test_pause_after_failover(void) {
        for (unsigned n_pending = 1; n_pending <= 2; n_pending++) {
                _cleanup_(outbox_freep) Outbox *outbox = outbox_new(10 * SEC);

                start(2);
                fixture_flip_at(&value, "check-0000", CHECK_DOWN, WALL);
                if (n_pending == 2)
                        fixture_flip_at(&value, "check-0001", CHECK_DOWN, WALL + SEC);
                g_assert_cmpuint(n_started(outbox, SEC), ==, 0);
                outbox_new_term(outbox, 2 * SEC);
                outbox_set_master(outbox, true, 2 * SEC);
                /* With two, it is not known which one the former master was sending. */
                g_assert_cmpuint(n_started(outbox, 2 * SEC), ==, n_pending == 1);
                g_assert_cmpuint(n_started(outbox, 12 * SEC), ==, n_pending == 2);
        }
}

static void test_short_lived_certificate(void) {
        const usec_t hour = USEC_PER_HOUR;

        start(1);
        fixture_put(&value, RECORD_CERTIFICATE,
                        certificate_copy(&(Certificate){ .check_id = (char *) CHECK,
                                        .expires = WALL + 15 * hour,
                                        .lifetime = 15 * hour }));
        expect(WALL + 11 * hour, "");
        expect(WALL + 12 * hour + SEC, "EXPIRING name-0");
        g_assert_nonnull(strstr(last_text, "ends in 3 h"));
        expect(WALL + 13 * hour, "");
        expect(WALL + 14 * hour, "EXPIRING name-0");
}

static void put_certificate_for(unsigned days) {
        fixture_put(&value, RECORD_CERTIFICATE,
                        certificate_copy(&(Certificate){ .check_id = (char *) CHECK,
                                        .expires = WALL + days * USEC_PER_DAY,
                                        .lifetime = 90 * USEC_PER_DAY }));
}

static void test_renewed_only_without_warning(void) {
        start(1);
        put_certificate_for(5);
        expect(WALL, "EXPIRING name-0");
        put_certificate_for(6);
        expect(WALL + USEC_PER_HOUR, "EXPIRING name-0");
        put_certificate_for(90);
        expect(WALL + 2 * USEC_PER_HOUR, "RENEWED name-0");
}

static void test_edit_is_no_delivery(void) {
        for (int is_final = 0; is_final <= 1; is_final++) {
                _cleanup_(value_unrefp) Value *before = NULL;

                start(1);
                fixture_put(&value, RECORD_ALERT, fixture_discord("pager", true));
                flip(0, CHECK_DOWN, WALL);
                expect(WALL, "DOWN name-0");
                (void) fixture_outcome(&value, fixture_find(value, "pager", NOTICE_DOWN), "webhook",
                                is_final ? ATTEMPT_REFUSED : ATTEMPT_RETRY, WALL);
                expect(WALL + DAY, "ALERT FAILING pager-name");
                if (is_final) /* the retry is rejected too */
                        (void) fixture_outcome(&value, fixture_find(value, "pager", NOTICE_DOWN), "webhook",
                                        ATTEMPT_REFUSED, WALL + DAY);

                before = value_ref(value);
                fixture_put(&value, RECORD_ALERT, fixture_discord("pager", false));
                fixture_apply(&value, alerts_on_change(before, value, "node-0", TERM, WALL + DAY));
                expect(WALL + DAY, is_final ? "UNWATCHED pager-name" : "");
                g_assert_null(strstr(last_text, "was down"));
        }
}

static void test_skipped_event_is_no_delivery(void) {
        const AttemptOutcome skipped = { .result = ATTEMPT_DELIVERED, .term = TERM, .skipped = true };
        DeliveryState state;

        start(2);
        fixture_put(&value, RECORD_ALERT, fixture_discord("pager", true));
        flip(0, CHECK_DOWN, WALL);
        expect(WALL, "DOWN name-0");
        (void) fixture_outcome(
                        &value, fixture_find(value, "pager", NOTICE_DOWN), "webhook", ATTEMPT_REFUSED, WALL);
        flip(1, CHECK_UP, WALL + DAY);
        expect(WALL + DAY, "ALERT FAILING pager-name, UP name-1");
        fixture_apply(&value, fixture_on_outcome(value, fixture_find(value, "pager", NOTICE_UP)->id,
                                              "webhook", &skipped, WALL + DAY, &state));
        expect(WALL + DAY, "");
}

/* As if the check was disabled and enabled before its RECOVERED had left. */
static void end_for_good(void) {
        Incident *incident = incident_copy(value_incident(value, CHECK));

        incident->phase = INCIDENT_RECOVERED;
        fixture_put(&value, RECORD_INCIDENT, incident);
}

static void test_waiting_recovered_keeps_the_incident(void) {
        start(1);
        flip(0, CHECK_DOWN, WALL);
        expect(WALL, "DOWN name-0");
        flip(0, CHECK_UP, WALL + MINUTE);
        flip(0, CHECK_DOWN, WALL + 60 * MINUTE);
        expect(WALL + 60 * MINUTE, "");
        g_assert_cmpuint(fixture_n(value, RECORD_INCIDENT), ==, 1);
}

static void test_new_outage_comes_last(void) {
        start(1);
        flip(0, CHECK_DOWN, WALL);
        expect(WALL, "DOWN name-0");
        flip(0, CHECK_UP, WALL + MINUTE);
        end_for_good();
        flip(0, CHECK_DOWN, WALL + 11 * MINUTE);
        expect(WALL + 11 * MINUTE, "RECOVERED name-0, DOWN name-0");
        g_assert_true(g_regex_match_simple(
                        "DOWN name-0\\nRECOVERED name-0: .*\\nDOWN name-0: .*\\nname-0: down since ",
                        last_text, 0, 0));
}

static void test_refusal_committed_by_the_next_master(void) {
        const AttemptOutcome refused = { .result = ATTEMPT_REFUSED, .term = TERM, .answer = "no" };

        for (uint64_t term = TERM; term <= TERM + 1; term++) {
                Delta *outcome, *doubts;
                DeliveryState state;

                start(1);
                fixture_flip(&value, CHECK_DOWN, WALL);
                outcome = fixture_on_outcome(
                                value, fixture_notice(value, 0)->id, "webhook", &refused, WALL, &state);
                doubts = change_find_doubts(value, outcome, term);
                fixture_apply(&value, outcome);
                fixture_apply(&value, doubts);
                flip(0, CHECK_UP, WALL + MINUTE);
                expect(WALL + MINUTE, term == TERM ? "" : "RECOVERED name-0");
        }
}

static void test_longest_target(void) {
        Check *check = fixture_check(0, 30 * SEC);
        g_autofree char *body = NULL;
        const Record *record;
        Record *decoded;

        start(1);
        g_free(check->target);
        check->target = g_strdup_printf(
                        "http://a@b/%0*d", TARGET_MAX_BYTES - (int) strlen("http://a@b/"), 0);
        fixture_put(&value, RECORD_CHECK, check);
        flip(0, CHECK_DOWN, WALL);
        record = value_find(value, RECORD_INCIDENT, value_incident(value, CHECK)->id);
        body = record_copy_body(record);
        g_assert_cmpint(record_decode(RECORD_INCIDENT, record->id, body, record->body_size, &decoded, NULL),
                        ==, 0);
        (void) record_unref(decoded);
}

/* Stands for many notifications. */
static void enlarge(const Notice *notice) {
        Notice *copy = notice_copy(notice);

        ((NoticeItem *) copy->items->pdata[0])->reason = g_strnfill(NOTICES_MAX_BYTES / 2, 'x');
        fixture_put(&value, RECORD_NOTICE, copy);
}

static void test_backlog_in_bytes(void) {
        const Notice *notice;

        start(2);
        fixture_put(&value, RECORD_ALERT, fixture_discord("pager", true));
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "good,bad", true));
        flip(0, CHECK_DOWN, WALL);
        expect(WALL, "DOWN name-0");
        (void) fixture_outcome(
                        &value, fixture_find(value, "ops", NOTICE_DOWN), "good", ATTEMPT_DELIVERED, WALL);
        (void) fixture_outcome(&value, fixture_find(value, "ops", NOTICE_DOWN), "bad", ATTEMPT_RETRY, WALL);
        enlarge(fixture_find(value, "ops", NOTICE_DOWN));
        enlarge(fixture_find(value, "pager", NOTICE_DOWN));

        flip(1, CHECK_DOWN, WALL);
        expect(WALL, "DOWN name-1");
        notice = fixture_summary(value, "ops", "check-0001").oldest_owed;
        g_assert_cmpint(notice_recipient(notice, "good")->state, ==, DELIVERY_OWED);
        g_assert_cmpint(notice_recipient(notice, "bad")->state, ==, DELIVERY_GAVE_UP);
        g_assert_cmpuint(fixture_summary(value, "pager", "check-0001").n_owed, ==, 0);

        (void) fixture_outcome(&value, fixture_find(value, "pager", NOTICE_DOWN), "webhook",
                        ATTEMPT_DELIVERED, WALL);
        expect(WALL, "");
        g_assert_cmpuint(fixture_summary(value, "pager", "check-0001").n_owed, ==, 1);
}

static void test_waiting_needs_no_commit(void) {
        _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);
        _cleanup_(outbox_freep) Outbox *outbox = outbox_new(0);
        _cleanup_(notifier_freep) Notifier *notifier =
                        notifier_new("node-0", &rule_timing_default, verdict, outbox);
        Alert *alert = fixture_discord("oncall", true);

        start(100);
        alert->after_usec = 30 * MINUTE;
        fixture_put(&value, RECORD_ALERT, alert);
        for (unsigned i = 0; i < 100; i++)
                flip(i, CHECK_DOWN, WALL);
        for (usec_t now = 0; now < 30 * MINUTE; now += MINUTE) {
                _cleanup_(delta_freep) Delta *delta = notifier_plan(notifier, value, TERM, now, WALL + now);

                g_assert_true(delta_is_empty(delta));
                g_assert_cmpuint(notifier_deadline(notifier), ==, now + MINUTE);
        }
}

static void test_alerts_take_turns(void) {
        _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);
        _cleanup_(outbox_freep) Outbox *outbox = outbox_new(0);
        _cleanup_(notifier_freep) Notifier *notifier =
                        notifier_new("node-0", &rule_timing_default, verdict, outbox);

        start(2 * NOTICE_ITEMS_MAX);
        fixture_put(&value, RECORD_ALERT, fixture_discord("a", true));
        fixture_put(&value, RECORD_ALERT, fixture_discord("b", true));
        for (unsigned i = 0; i < 2 * NOTICE_ITEMS_MAX; i++)
                flip(i, CHECK_DOWN, WALL);
        for (usec_t now = SEC; now <= 2 * SEC; now += SEC) {
                fixture_apply(&value, notifier_plan(notifier, value, TERM, now, WALL));
                notifier_answered(notifier, CHANGE_DONE, now);
        }
        g_assert_nonnull(fixture_find(value, "a", NOTICE_DOWN));
        g_assert_nonnull(fixture_find(value, "b", NOTICE_DOWN));
        g_assert_nonnull(fixture_find(value, "oncall", NOTICE_DOWN));
}

/* Leads until the first check's transition awaits its commit. Returns the time by then. */
static usec_t propose_up(Verdict *verdict, usec_t now) {
        verdict_configure(verdict, value, now);
        verdict_lead(verdict, TERM, now);
        verdict_confirm(verdict, CHECK, now);
        for (; !verdict_is_proposed(verdict, CHECK); now += SEC) {
                g_assert_cmpuint(now, <, 2 * MINUTE);
                (void) answer_rounds(verdict, OBSERVATION_OK, now);
        }
        g_ptr_array_unref(verdict_take_effects(verdict));
        return now;
}

/* Among many flapping checks, one is always about to change its state. */
static void test_conflict(void) {
        _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);
        _cleanup_(outbox_freep) Outbox *outbox = outbox_new(0);
        _cleanup_(notifier_freep) Notifier *notifier =
                        notifier_new("node-0", &rule_timing_default, verdict, outbox);
        usec_t now = SEC;

        start(2);
        flip(0, CHECK_DOWN, WALL);
        flip(1, CHECK_DOWN, WALL);
        now = propose_up(verdict, now);
        notifier_answered(notifier, CHANGE_CONFLICT, now);
        fixture_apply(&value, notifier_plan(notifier, value, TERM, now + SEC, WALL));
        g_assert_false(incident_is_known(value_incident(value, CHECK)));
        g_assert_true(incident_is_known(value_incident(value, "check-0001")));
}

static void commit_plans(Notifier *notifier, usec_t now) {
        Delta *delta;

        while ((delta = notifier_plan(notifier, value, TERM, now, WALL + now)) && !delta_is_empty(delta)) {
                fixture_apply(&value, delta);
                notifier_answered(notifier, CHANGE_DONE, now);
        }
        (void) delta_free(delta);
}

/* The rounds of a transition are over, and its commit may stall. They confirm nothing that is due later. */
static void test_round_after_stalled_commit(void) {
        static const usec_t stalls[] = { SEC, 90 * SEC };

        for (size_t i = 0; i < G_N_ELEMENTS(stalls); i++) {
                _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);
                _cleanup_(outbox_freep) Outbox *outbox = outbox_new(0);
                _cleanup_(notifier_freep) Notifier *notifier =
                                notifier_new("node-0", &rule_timing_default, verdict, outbox);
                usec_t now = SEC;

                start(1);
                serve(WALL + 2 * DAY);
                now = propose_up(verdict, now);
                commit_plans(notifier, now);

                now += stalls[i];
                fixture_commit_status(&value, CHECK, CHECK_UP, 1);
                verdict_configure(verdict, value, now);
                commit_plans(notifier, now);
                g_assert_null(fixture_find(value, "oncall", NOTICE_EXPIRING));

                g_assert_cmpuint(answer_rounds(verdict, OBSERVATION_OK, now), ==, 1);
                commit_plans(notifier, now);
                g_assert_nonnull(fixture_find(value, "oncall", NOTICE_EXPIRING));
        }
}

/* The end of each round causes a pass. So a request in each pass would probe the dependency in a loop. */
static void test_no_probes_during_stalled_commit(void) {
        _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);
        _cleanup_(outbox_freep) Outbox *outbox = outbox_new(0);
        _cleanup_(notifier_freep) Notifier *notifier =
                        notifier_new("node-0", &rule_timing_default, verdict, outbox);
        Alert *delayed = fixture_discord("oncall", true);
        usec_t now;

        start(2);
        depend_on_second();
        delayed->after_usec = MINUTE;
        fixture_put(&value, RECORD_ALERT, delayed);
        fixture_commit_status(&value, "check-0001", CHECK_UP, 1);
        flip(0, CHECK_DOWN, WALL);
        for (now = propose_up(verdict, MINUTE); now < 3 * MINUTE; now += SEC) {
                commit_plans(notifier, now);
                g_assert_cmpuint(answer_rounds(verdict, OBSERVATION_OK, now), ==, 0);
        }

        verdict_transition_failed(verdict, CHECK, now);
        commit_plans(notifier, now);
        g_assert_null(fixture_find(value, "oncall", NOTICE_DOWN));
        g_assert_cmpuint(answer_rounds(verdict, OBSERVATION_FAILED, now), ==, 2);
        commit_plans(notifier, now);
        g_assert_nonnull(fixture_find(value, "oncall", NOTICE_DOWN));
}

static void test_corrected_pager(void) {
        const unsigned n_checks = 40;
        _cleanup_(value_unrefp) Value *before = NULL;
        Alert *alert = fixture_discord("oncall", true);
        const Notice *notice;

        start(n_checks);
        alert->per_incident = true;
        fixture_put(&value, RECORD_ALERT, alert_copy(alert));
        for (unsigned i = 0; i < n_checks; i++)
                flip(i, CHECK_DOWN, WALL);
        fixture_notify(&value, WALL);
        while ((notice = fixture_summary(value, "oncall", NULL).oldest_owed))
                (void) fixture_outcome(&value, notice, "webhook", ATTEMPT_REFUSED, WALL);

        before = value_ref(value);
        alert->revision++;
        fixture_put(&value, RECORD_ALERT, alert);
        fixture_apply(&value, alerts_on_change(before, value, "node-0", TERM, WALL + SEC));
        fixture_notify(&value, WALL + SEC);
        g_assert_cmpuint(fixture_summary(value, "oncall", NULL).n_owed, ==, n_checks);
}

/* Returns the number of records in the largest change. */
static unsigned notify_in_steps(void) {
        _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);
        _cleanup_(outbox_freep) Outbox *outbox = outbox_new(0);
        _cleanup_(notifier_freep) Notifier *notifier =
                        notifier_new("node-0", &rule_timing_default, verdict, outbox);
        unsigned largest = 0, n = 1;

        for (usec_t now = SEC; n > 0; now += SEC) {
                Delta *delta = notifier_plan(notifier, value, TERM, now, WALL);

                n = delta->ops->len;
                largest = MAX(largest, n);
                fixture_apply(&value, delta);
                notifier_answered(notifier, CHANGE_DONE, now);
        }
        return largest;
}

/* Events wait while a working pager has a long queue. If it fails, all are kept for it. */
static void test_slow_pager(void) {
        const unsigned n_checks = BACKLOG_UNTRIED_MAX + 10;
        Alert *alert = fixture_discord("oncall", true);

        start(n_checks);
        alert->per_incident = true;
        fixture_put(&value, RECORD_ALERT, alert);
        for (unsigned i = 0; i < n_checks; i++)
                flip(i, CHECK_DOWN, WALL);
        g_assert_cmpuint(notify_in_steps(), <=, TRANSITION_OPS_MAX / 4);
        g_assert_cmpuint(count_pending(), ==, BACKLOG_UNTRIED_MAX);

        for (size_t i = 0; i < 2; i++) {
                _cleanup_(value_unrefp) Value *before = value_ref(value);

                fail_oldest("oncall", i == 0 ? ATTEMPT_DELIVERED : ATTEMPT_RETRY, WALL);
                g_assert_cmpuint(count_pending(), ==, i == 0 ? n_checks - 1 : n_checks);
                (void) value_unref(value);
                value = TAKE_PTR(before);
        }
}

static void disable_check(const char *id, usec_t when) {
        _cleanup_(value_unrefp) Value *before = value_ref(value);
        Check *check = check_copy(value_object(value, RECORD_CHECK, id));

        check->disabled = true;
        fixture_put(&value, RECORD_CHECK, check);
        fixture_apply(&value, alerts_on_change(before, value, "node-0", TERM, when));
}

static void test_outages_behind_a_queue(void) {
        RuleTiming timing = rule_timing_default;
        Alert *alert = fixture_discord("oncall", true);

        start(4);
        timing.untried_max = 1;
        alert->per_incident = true;
        fixture_put(&value, RECORD_ALERT, alert);
        for (unsigned i = 0; i < 4; i++) {
                flip(i, CHECK_DOWN, WALL);
                fixture_notify_with(&value, &timing, TERM, WALL);
        }
        flip(1, CHECK_UP, WALL + 15 * SEC);
        disable_check("check-0002", WALL + 15 * SEC);
        maintain(WALL + 20 * SEC,
                        WALL + MINUTE); /* the third outage continues, so a window still holds it */
        fixture_notify_with(&value, &timing, TERM, WALL + 20 * SEC);
        flip(3, CHECK_UP, WALL + 30 * SEC);
        fixture_notify_with(&value, &timing, TERM, WALL + 20 * MINUTE);
        g_assert_cmpuint(count_pending(), ==, 1);

        expect(WALL + 20 * MINUTE, "DOWN name-0, DOWN name-2, UNWATCHED name-2, DOWN name-1");
        expect(WALL + 20 * MINUTE, "RECOVERED name-1"); /* after new votes */
        g_assert_nonnull(strstr(last_text, "was down for 15 s"));
        expect(WALL + DAY, "");
        g_assert_cmpuint(fixture_n(value, RECORD_INCIDENT), ==, 1);
}

/* The message has no room for the last check, whose outage ends before the next message. */
static void test_outage_behind_a_full_message(void) {
        _cleanup_(verdict_freep) Verdict *verdict = verdict_new("node-0", &verdict_timing_default);
        _cleanup_(outbox_freep) Outbox *outbox = outbox_new(10 * SEC);
        _cleanup_(notifier_freep) Notifier *notifier =
                        notifier_new("node-0", &rule_timing_default, verdict, outbox);

        start(NOTICE_ITEMS_MAX + 1);
        for (unsigned i = 0; i <= NOTICE_ITEMS_MAX; i++)
                flip(i, CHECK_DOWN, WALL);
        fixture_apply(&value, notifier_plan(notifier, value, TERM, SEC, WALL));
        flip(999, CHECK_UP, WALL + 8 * SEC);
        while (count_pending() > 0)
                (void) fixture_outcome(&value, fixture_summary(value, "oncall", NULL).oldest_owed, "webhook",
                                ATTEMPT_DELIVERED, WALL);
        fixture_notify(&value, WALL + 10 * SEC);
        keep_text(fixture_find(value, "oncall", NOTICE_DOWN));
        g_assert_nonnull(strstr(last_text, "down for 8 s (then up again; delayed by a long queue)"));
        g_assert_nonnull(fixture_find(value, "oncall", NOTICE_RECOVERED));
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);

        g_test_add_func("/alerts/notifier/renewed-only-without-warning", test_renewed_only_without_warning);
        g_test_add_func("/alerts/notifier/certificate", test_certificate);
        g_test_add_func("/alerts/notifier/certificate-held", test_certificate_held);
        g_test_add_func("/alerts/notifier/failing-alert", test_failing_alert);
        g_test_add_func("/alerts/notifier/failing-without-default", test_failing_alert_without_default);
        g_test_add_func("/alerts/notifier/failing-defaults", test_failing_defaults);
        g_test_add_func("/alerts/notifier/failing-stand-ins", test_failing_stand_ins);
        g_test_add_func("/alerts/notifier/confirming-round", test_confirming_round);
        g_test_add_func("/alerts/notifier/dependency-is-probed", test_dependency_is_probed);
        g_test_add_func("/alerts/notifier/wrong-clock", test_wrong_clock);
        g_test_add_func("/alerts/notifier/mass-outage", test_mass_outage);
        g_test_add_func("/alerts/notifier/backlog-is-spaced", test_backlog_is_spaced);
        g_test_add_func("/alerts/notifier/pause-after-failover", test_pause_after_failover);
        g_test_add_func("/alerts/notifier/short-lived-certificate", test_short_lived_certificate);
        g_test_add_func("/alerts/notifier/edit-is-no-delivery", test_edit_is_no_delivery);
        g_test_add_func("/alerts/notifier/longest-target", test_longest_target);
        g_test_add_func("/alerts/notifier/backlog-in-bytes", test_backlog_in_bytes);
        g_test_add_func("/alerts/notifier/alerts-take-turns", test_alerts_take_turns);
        g_test_add_func("/alerts/notifier/conflict", test_conflict);
        g_test_add_func("/alerts/notifier/round-after-stalled-commit", test_round_after_stalled_commit);
        g_test_add_func("/alerts/notifier/no-probes-during-stall", test_no_probes_during_stalled_commit);
        g_test_add_func("/alerts/notifier/corrected-pager", test_corrected_pager);
        g_test_add_func("/alerts/notifier/outages-behind-a-queue", test_outages_behind_a_queue);
        g_test_add_func("/alerts/notifier/outage-behind-a-full-message", test_outage_behind_a_full_message);
        g_test_add_func("/alerts/notifier/skipped-event", test_skipped_event_is_no_delivery);
        g_test_add_func("/alerts/notifier/no-loop-of-alerts", test_alerts_do_not_report_each_other_for_ever);
        g_test_add_func("/alerts/notifier/late-queue", test_late_queue_is_one_incident);
        g_test_add_func("/alerts/notifier/refused-down", test_refused_down_is_reported);
        g_test_add_func("/alerts/notifier/waiting-recovered", test_waiting_recovered_keeps_the_incident);
        g_test_add_func("/alerts/notifier/new-outage-comes-last", test_new_outage_comes_last);
        g_test_add_func("/alerts/notifier/late-refusal", test_refusal_committed_by_the_next_master);
        g_test_add_func("/notifier/failing-alert-is-removed", test_failing_alert_is_removed);
        g_test_add_func("/notifier/outages-under-an-older-master", test_outages_under_an_older_master);
        g_test_add_func("/alerts/notifier/slow-pager", test_slow_pager);
        g_test_add_func("/alerts/notifier/waiting", test_waiting_needs_no_commit);
        g_test_add_func("/alerts/notifier/certificate-later-level", test_certificate_and_later_level);
        g_test_add_func("/alerts/notifier/certificate-no-earlier-level",
                        test_certificate_without_earlier_level);
        g_test_add_func("/alerts/notifier/warning-alone", test_warning_has_its_own_message);
        g_test_add_func("/alerts/notifier/corrected-certificate", test_later_level_gets_the_correction);
        return g_test_run();
}
