/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "../alerts/fixture.h"

#include "../../inside.h"
#include "../cluster/planner.h"
#include "base/limits.h"
#include "delivery/backlog.h"
#include "delivery/outbox.h"
#include "delivery/retry.h"

/* This node's clock begins anywhere; the wall clock is what notices are dated with. */
#define BOOT (77 * SEC)

static Value *value;
static Outbox *outbox;
static usec_t now; /* since the beginning */

static void start(void) {
        value = fixture_value(3, 60, 30 * SEC);
        outbox = outbox_new(/* gather_usec= */ 0);
        now = 0;
        outbox_set_master(outbox, true, BOOT);
}

static void finish(void) {
        outbox = outbox_free(outbox);
        value = value_unref(value);
}

static void committed(void) {
        outbox_set_value(outbox, value, BOOT + now, WALL + now);
}

/* with what came of these attempts */
static void committed_all(const GPtrArray *effects) {
        committed();
        for (guint i = 0; i < effects->len; i++) {
                const OutboxEffect *effect = g_ptr_array_index(effects, i);

                outbox_settled(outbox, effect->notice_id, effect->recipient, BOOT + now);
        }
}

static void flip(const char *check_id, CheckState to) {
        fixture_flip_at(&value, check_id, to, WALL + now);
        committed();
}

/* Compares what is to be done with a text like "START oncall DOWN webhook 1". */
static void expect(const char *const *expected) {
        g_autoptr(GPtrArray) effects = outbox_take_effects(outbox, UINT_MAX);

        for (guint i = 0; i < effects->len; i++) {
                const OutboxEffect *effect = g_ptr_array_index(effects, i);
                const Notice *notice = value_object(value, RECORD_NOTICE, effect->notice_id);
                g_autofree char *text = g_strdup_printf("%s %s %s %s %" G_GUINT64_FORMAT,
                                effect->kind == OUTBOX_START ? "START" : "CANCEL",
                                notice ? notice->alert_id : "-",
                                notice ? notice_event_to_string(notice_first(notice)->event) : "-",
                                effect->recipient, effect->attempt);

                g_assert_cmpstr(text, ==, expected[i]);
        }
        g_assert_null(expected[effects->len]);
}
#define EXPECT(...) expect((const char *const[]){ __VA_ARGS__ __VA_OPT__(, ) NULL })

static size_t count_effects(OutboxEffectKind kind) {
        g_autoptr(GPtrArray) effects = outbox_take_effects(outbox, UINT_MAX);
        size_t n = 0;

        for (guint i = 0; i < effects->len; i++)
                n += ((const OutboxEffect *) g_ptr_array_index(effects, i))->kind == kind;
        return n;
}

/* The attempt ended, and its outcome was committed. */
static void settle(const char *alert_id, NoticeEvent event, const char *recipient, AttemptResult result) {
        const Notice *notice = fixture_find(value, alert_id, event);
        g_autofree char *id = g_strdup(notice->id);

        outbox_finished(outbox, id, recipient, BOOT + now);
        (void) fixture_outcome(&value, notice, recipient, result, WALL + now);
        committed();
        outbox_settled(outbox, id, recipient, BOOT + now);
}

static void test_what_is_owed_is_sent(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "a@x,b@x", true));
        flip(CHECK, CHECK_UP);
        EXPECT("START ops UP a@x 1", "START ops UP b@x 1");
        g_assert_cmpuint(outbox_n_owed(outbox), ==, 2);
        g_assert_cmpuint(outbox_n_running(outbox), ==, 2);
        g_assert_cmpuint(outbox_next_deadline(outbox), ==, USEC_INFINITY);
        settle("ops", NOTICE_UP, "b@x", ATTEMPT_DELIVERED);
        g_assert_cmpuint(outbox_n_owed(outbox), ==, 1);
        g_assert_cmpuint(outbox_n_running(outbox), ==, 1); /* a@x goes on, though its record changed */
        settle("ops", NOTICE_UP, "a@x", ATTEMPT_DELIVERED);
        g_assert_cmpuint(outbox_n_owed(outbox), ==, 0);
        EXPECT();
        finish();
}

static void test_only_the_master_sends(void) {
        start();
        outbox_set_master(outbox, false, BOOT);
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        flip(CHECK, CHECK_DOWN);
        outbox_tick(outbox, BOOT);
        EXPECT();
        g_assert_cmpuint(outbox_n_owed(outbox), ==, 1);
        outbox_set_master(outbox, true, BOOT);
        outbox_set_master(outbox, true, BOOT);
        EXPECT("START oncall DOWN webhook 1");
        finish();
}

/* The master takes only a few starts in each turn of its loop. */
static void test_losing_the_mastership_withdraws_starts(void) {
        g_autoptr(GPtrArray) first = NULL;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "a@x,b@x", true));
        flip(CHECK, CHECK_DOWN);
        first = outbox_take_effects(outbox, 1);
        g_assert_cmpuint(first->len, ==, 1);
        outbox_set_master(outbox, false, BOOT);
        EXPECT("CANCEL ops DOWN a@x 1");
        outbox_set_master(outbox, true, BOOT);
        EXPECT("START ops DOWN a@x 1", "START ops DOWN b@x 1");
        finish();
}

static void test_losing_the_mastership_cancels(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "a@x,b@x", true));
        flip(CHECK, CHECK_DOWN);
        EXPECT("START ops DOWN a@x 1", "START ops DOWN b@x 1");
        outbox_finished(outbox, fixture_notice(value, 0)->id, "b@x", BOOT);
        outbox_set_master(outbox, false, BOOT);
        EXPECT("CANCEL ops DOWN a@x 1");
        g_assert_cmpuint(outbox_n_running(outbox), ==, 0);
        g_assert_cmpuint(outbox_next_deadline(outbox), ==, USEC_INFINITY);
        /* as master again: what came of a@x is unknown; of b@x it is known, and on its way to be committed
         */
        outbox_set_master(outbox, true, BOOT);
        EXPECT("START ops DOWN a@x 1");
        (void) fixture_outcome(&value, fixture_notice(value, 0), "b@x", ATTEMPT_RETRY, WALL);
        committed();
        EXPECT(); /* another master's outcome might show so: ours is not committed */
        outbox_settled(outbox, fixture_notice(value, 0)->id, "b@x", BOOT);
        EXPECT();
        outbox_tick(outbox, BOOT + 6 * SEC);
        EXPECT("START ops DOWN b@x 2");
        finish();
}

static void test_a_relay_that_wants_rest_gets_it(void) {
        g_autofree char *busy = NULL, *fine = NULL;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("busy", true));
        fixture_put(&value, RECORD_ALERT, fixture_discord("fine", true));
        for (unsigned i = 0; i < 6; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", i);

                flip(id, CHECK_DOWN);
        }
        g_assert_cmpuint(count_effects(OUTBOX_START), ==, 2 * DELIVERIES_PER_ALERT);
        busy = g_strdup(fixture_summary(value, "busy", CHECK).oldest_owed->id);
        fine = g_strdup(fixture_summary(value, "fine", CHECK).oldest_owed->id);

        outbox_hold(outbox, busy, BOOT + 60 * SEC);
        outbox_finished(outbox, busy, "webhook", BOOT);
        EXPECT();
        outbox_finished(outbox, fine, "webhook", BOOT);
        EXPECT("START fine DOWN webhook 1");
        g_assert_cmpuint(outbox_next_deadline(outbox), ==, BOOT + 60 * SEC);
        outbox_tick(outbox, BOOT + 60 * SEC - 1);
        EXPECT();
        outbox_hold(outbox, "no-such-notice", BOOT + 90 * SEC);
        outbox_tick(outbox, BOOT + 60 * SEC);
        EXPECT("START busy DOWN webhook 1");
        finish();
}

/* Nobody could send it; now somebody can: not in 5 s, but now. Others keep their time. */
static void test_a_woken_alert_does_not_wait(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        fixture_put(&value, RECORD_ALERT, fixture_discord("other", true));
        flip(CHECK, CHECK_DOWN);
        EXPECT("START oncall DOWN webhook 1", "START other DOWN webhook 1");
        for (unsigned i = 0; i < 2; i++) {
                g_autofree char *id = g_strdup(fixture_notice(value, i)->id);

                outbox_finished(outbox, id, "webhook", BOOT);
                (void) fixture_outcome(&value, fixture_notice(value, i), "webhook", ATTEMPT_RETRY, WALL);
                committed();
                outbox_settled(outbox, id, "webhook", BOOT);
        }
        EXPECT();
        outbox_wake(outbox, "no-such-alert", BOOT + SEC);
        EXPECT();
        outbox_wake(outbox, "oncall", BOOT + SEC);
        EXPECT("START oncall DOWN webhook 2");
        outbox_wake(outbox, "oncall", BOOT + SEC); /* in flight already */
        EXPECT();
        finish();
}

/* Three nodes send what may be sent, for so long, and all attempts have this result. logins: of each node */
static void send_for(usec_t duration, AttemptResult result, unsigned logins[3]) {
        static char *const nodes[] = { (char *) "node-0", (char *) "node-1", (char *) "node-2", NULL };
        usec_t end = now + duration;

        memset(logins, 0, 3 * sizeof *logins);
        while (now < end) {
                g_autoptr(GPtrArray) effects = outbox_take_effects(outbox, UINT_MAX);
                usec_t next;

                for (guint i = 0; i < effects->len; i++) {
                        const OutboxEffect *effect = g_ptr_array_index(effects, i);
                        _cleanup_(notice_freep) Notice *notice =
                                        notice_copy(value_object(value, RECORD_NOTICE, effect->notice_id));
                        const Recipient *recipient = g_ptr_array_index(notice->recipients, 0);
                        const char *node_id = retry_node(nodes, "node-0", recipient->tried, false);
                        AttemptOutcome outcome = { .result = result,
                                .term = TERM,
                                .node_id = node_id,
                                .able = nodes,
                                .answer = "535 wrong password" };
                        DeliveryState state;

                        logins[node_id[5] - '0']++;
                        if (result == ATTEMPT_NEEDS_EDIT) /* as the manager does */
                                outbox_hold(outbox, notice->id, BOOT + now + SEC);
                        outbox_finished(outbox, notice->id, effect->recipient, BOOT + now);
                        fixture_apply(&value, fixture_on_outcome(value, notice->id, effect->recipient,
                                                              &outcome, WALL + now, &state));
                }
                committed_all(effects);
                if (effects->len > 0)
                        continue;
                next = outbox_next_deadline(outbox);
                now = next == USEC_INFINITY ? end : MAX(now, next - BOOT);
                outbox_tick(outbox, BOOT + now);
        }
}

/* Servers ban an address after a few wrong passwords, often five in ten minutes. */
static void test_a_wrong_password_is_not_tried_with_each_mail(void) {
        unsigned logins[3];

        start();
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "a@x", true));
        for (unsigned i = 0; i < 50; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", i);

                flip(id, CHECK_DOWN);
        }
        send_for(10 * 60 * SEC, ATTEMPT_NEEDS_EDIT, logins);
        for (unsigned i = 0; i < 3; i++) {
                g_test_message("node-%u: %u", i, logins[i]);
                g_assert_cmpuint(logins[i], >=, 1);
                g_assert_cmpuint(logins[i], <=, DELIVERIES_PER_ALERT + 1);
        }
        send_for(3600 * SEC, ATTEMPT_NEEDS_EDIT, logins);
        for (unsigned i = 0; i < 3; i++) {
                g_test_message("node-%u: %u", i, logins[i]);
                g_assert_cmpuint(logins[i], <=, 3600 / 120);
        }

        /* a test arrived */
        outbox_wake(outbox, "ops", BOOT + now);
        send_for(1, ATTEMPT_DELIVERED, logins);
        g_assert_cmpuint(outbox_n_owed(outbox), ==, 0);
        finish();
}

/* ---- the end of a pause ---- */

static const AttemptOutcome accepted = { .result = ATTEMPT_DELIVERED },
                            unreached = { .result = ATTEMPT_UNREACHED };

static void answer(const OutboxEffect *effect, AttemptOutcome outcome) {
        static char *const nodes[] = { (char *) "node-0", (char *) "node-1", NULL };
        const Notice *notice = value_object(value, RECORD_NOTICE, effect->notice_id);

        outcome.able = nodes;
        outcome.node_id = retry_node(
                        nodes, "node-0", notice_recipient(notice, effect->recipient)->tried, false);
        outbox_record(outbox, effect->notice_id, effect->recipient, &outcome);
        outbox_finished(outbox, effect->notice_id, effect->recipient, BOOT + now);
}

static void commit_outcomes(const Change *change) {
        _cleanup_(change_answer_freep) ChangeAnswer *result = NULL;
        Delta *delta;

        change_plan(value, change, WALL + now, "node-0", planner_id, &(Planner){}, &delta, &result);
        fixture_apply(&value, delta);
        committed();
        outbox_answered(outbox, CHANGE_DONE, BOOT + now);
}

/* Two nodes send for so long. Messages about CHECK get the first outcome. Returns the number of attempts. */
static unsigned serve(usec_t duration, AttemptOutcome of_check, AttemptOutcome of_others) {
        const usec_t end = now + duration;
        unsigned n = 0;

        while (now < end) {
                g_autoptr(GPtrArray) effects = outbox_take_effects(outbox, UINT_MAX);
                _cleanup_(change_freep) Change *change = NULL;

                FOREACH (const OutboxEffect, effect, effects) {
                        const Notice *notice = value_object(value, RECORD_NOTICE, effect->notice_id);

                        answer(effect, g_str_equal(fixture_check_id(notice), CHECK) ? of_check : of_others);
                }
                n += effects->len;
                change = outbox_plan(outbox, value, TERM, BOOT + now, WALL + now);
                if (change)
                        commit_outcomes(change);
                else if (effects->len == 0)
                        now = CLAMP(usec_sub(outbox_next_deadline(outbox), BOOT), now, end);
                outbox_tick(outbox, BOOT + now);
        }
        return n;
}

/* The DOWN of CHECK is early in a pause of at least ten minutes. */
static void start_paused(AttemptOutcome outcome) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        flip(CHECK, CHECK_DOWN);
        (void) serve(600 * SEC, outcome, outcome);
}

static void fail_over(void) {
        (void) outbox_free(outbox);
        outbox = outbox_new(/* gather_usec= */ 0);
        committed();
        outbox_set_master(outbox, true, BOOT + now);
}

static void test_a_delivery_ends_pauses(void) {
        start_paused(unreached);
        fail_over();
        flip("check-0001", CHECK_DOWN);
        g_assert_cmpuint(serve(10 * SEC, accepted, (AttemptOutcome){ ATTEMPT_DELIVERED, .skipped = true }),
                        ==, 1);
        flip("check-0002", CHECK_DOWN);
        g_assert_cmpuint(serve(SEC, accepted, accepted), ==, 2);
        g_assert_cmpuint(outbox_n_owed(outbox), ==, 0);
        finish();
}

static void test_a_new_message_ends_pauses(void) {
        start_paused(unreached);
        for (unsigned i = 1; i < 50; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", i);

                flip(id, CHECK_DOWN);
        }
        (void) serve(300 * SEC, unreached, unreached);
        flip(CHECK, CHECK_UP);
        g_assert_cmpuint(serve(10 * SEC, unreached, unreached), ==, 2); /* one message, by each node */
        flip("check-0001", CHECK_UP);
        g_assert_cmpuint(serve(SEC, accepted, accepted), ==, 52);
        finish();
}

static void assert_pause_is_kept(void) {
        fail_over();
        flip(CHECK, CHECK_UP);
        flip("check-0001", CHECK_DOWN);
        g_assert_cmpuint(serve(60 * SEC, accepted, accepted), ==, 1);
        g_assert_cmpuint(serve(900 * SEC, accepted, accepted), ==, 2);
        finish();
}

static void test_binding_pauses(void) {
        Notice *notice;

        start_paused((AttemptOutcome){ ATTEMPT_RETRY, .retry_after_usec = 900 * SEC });
        assert_pause_is_kept();
        start_paused((AttemptOutcome){ .result = ATTEMPT_NEEDS_EDIT });
        assert_pause_is_kept();

        start_paused(unreached);
        notice = notice_copy(fixture_notice(value, 0));
        notice_recipient(notice, "webhook")->retry_at += SEC; /* by an older master */
        fixture_put(&value, RECORD_NOTICE, notice);
        assert_pause_is_kept();
}

static void test_one_bad_message_among_many(void) {
        const AttemptOutcome busy = { .result = ATTEMPT_RETRY };
        unsigned n = 0;

        start_paused(busy);
        for (unsigned i = 0; i < 360; i++) {
                outbox_reached(outbox, "oncall", "webhook");
                n += serve(10 * SEC, busy, busy);
        }
        g_assert_cmpuint(n, >, 4); /* of the plan, in this hour */
        g_assert_cmpuint(n, <=, 4 + 7);
        finish();
}

/* When a message fails for good that is also tried early, at this interval. */
static usec_t time_to_fail(AttemptOutcome outcome, usec_t interval) {
        start_paused(outcome);
        while (outbox_n_owed(outbox) > 0 && now < 2 * GIVE_UP_USEC) {
                outbox_wake(outbox, "oncall", BOOT + now);
                (void) serve(interval, outcome, outcome);
        }
        finish();
        return now;
}

static void test_early_attempts_keep_the_plan(void) {
        usec_t refused = time_to_fail((AttemptOutcome){ ATTEMPT_REFUSED, .has_others = true }, 20 * SEC);
        usec_t expired = time_to_fail(unreached, 300 * SEC);

        g_assert_cmpuint(refused, >=, 33 * USEC_PER_MINUTE);
        g_assert_cmpuint(refused, <=, 38 * USEC_PER_MINUTE);
        g_assert_cmpuint(expired, >=, GIVE_UP_USEC);
        g_assert_cmpuint(expired, <=, GIVE_UP_USEC + 300 * SEC);
}

static void test_dead_relays_do_not_take_all_places(void) {
        g_autoptr(GPtrArray) retries = NULL;
        bool reached = false;

        start();
        for (unsigned i = 0; i < 10; i++) {
                g_autofree char *id = g_strdup_printf("dead-%u", i);

                fixture_put(&value, RECORD_ALERT, fixture_discord(id, true));
        }
        for (unsigned i = 0; i < 10; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", i);

                flip(id, CHECK_DOWN);
        }
        now += SEC;
        for (unsigned i = 0; i < 100;) { /* everything has been tried once */
                g_autoptr(GPtrArray) effects = outbox_take_effects(outbox, UINT_MAX);

                for (guint k = 0; k < effects->len; k++, i++) {
                        const OutboxEffect *effect = g_ptr_array_index(effects, k);
                        const Notice *notice = value_object(value, RECORD_NOTICE, effect->notice_id);

                        outbox_finished(outbox, effect->notice_id, effect->recipient, BOOT + now);
                        (void) fixture_outcome(&value, notice, effect->recipient, ATTEMPT_RETRY, WALL + now);
                }
                committed_all(effects);
        }
        now += 60 * SEC;
        outbox_tick(outbox, BOOT + now);
        retries = outbox_take_effects(outbox, UINT_MAX);
        g_assert_cmpuint(retries->len, ==, DELIVERIES_AT_ONCE);
        fixture_put(&value, RECORD_ALERT, fixture_discord("well", true));
        flip("check-0050", CHECK_DOWN);
        EXPECT();
        for (guint i = 0; i < retries->len && !reached; i++) {
                const OutboxEffect *retry = g_ptr_array_index(retries, i);
                g_autoptr(GPtrArray) effects = NULL;

                outbox_finished(outbox, retry->notice_id, retry->recipient, BOOT + now);
                effects = outbox_take_effects(outbox, UINT_MAX);
                for (guint k = 0; k < effects->len; k++) {
                        const OutboxEffect *effect = g_ptr_array_index(effects, k);
                        const Notice *notice = value_object(value, RECORD_NOTICE, effect->notice_id);

                        g_assert_cmpuint(effect->attempt, ==, 1); /* no second retry before it */
                        reached = reached || strcmp(notice->alert_id, "well") == 0;
                }
        }
        g_assert_true(reached);
        finish();
}

static void test_nothing_starts_before_the_outcome_is_committed(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        flip(CHECK, CHECK_DOWN);
        EXPECT("START oncall DOWN webhook 1");
        outbox_finished(outbox, fixture_notice(value, 0)->id, "webhook", BOOT);
        outbox_finished(outbox, "no-such-notice", "webhook", BOOT);
        for (unsigned i = 0; i < 10; i++) {
                committed();
                outbox_tick(outbox, BOOT + 3600 * SEC);
        }
        EXPECT();
        finish();
}

static void test_a_retry_waits_for_its_time(void) {
        usec_t deadline;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        flip(CHECK, CHECK_DOWN);
        EXPECT("START oncall DOWN webhook 1");
        settle("oncall", NOTICE_DOWN, "webhook", ATTEMPT_RETRY);
        EXPECT();
        deadline = outbox_next_deadline(outbox);
        g_assert_cmpuint(deadline, >=, BOOT + 5 * SEC);
        g_assert_cmpuint(deadline, <=, BOOT + 5500 * USEC_PER_MSEC);
        outbox_tick(outbox, deadline - 1);
        EXPECT();
        outbox_tick(outbox, deadline);
        EXPECT("START oncall DOWN webhook 2");
        finish();
}

static void test_a_new_master_goes_on_with_the_plan(void) {
        Outbox *other = outbox_new(/* gather_usec= */ 0);
        usec_t deadline;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        flip(CHECK, CHECK_DOWN);
        for (unsigned i = 0; i < 8; i++)
                (void) fixture_outcome(
                                &value, fixture_notice(value, 0), "webhook", ATTEMPT_RETRY, WALL + now);
        /* its own clock, its wall clock a minute ahead */
        outbox_set_master(other, true, 5 * SEC);
        outbox_set_value(other, value, 5 * SEC, WALL + 60 * SEC);
        deadline = outbox_next_deadline(other);
        g_assert_cmpuint(deadline, >=, 5 * SEC + 840 * SEC);
        g_assert_cmpuint(deadline, <=, 5 * SEC + 930 * SEC);
        (void) outbox_free(other);

        /* one whose wall clock is years behind waits no longer than was planned */
        other = outbox_new(/* gather_usec= */ 0);
        outbox_set_master(other, true, 5 * SEC);
        outbox_set_value(other, value, 5 * SEC, 1000 * SEC);
        g_assert_cmpuint(outbox_next_deadline(other), >=, 5 * SEC + 900 * SEC);
        g_assert_cmpuint(outbox_next_deadline(other), <=, 5 * SEC + 990 * SEC);
        (void) outbox_free(other);
        finish();
}

static void test_a_clock_that_was_wrong_delays_nothing(void) {
        Outbox *other = outbox_new(/* gather_usec= */ 0);

        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        flip(CHECK, CHECK_DOWN);
        (void) fixture_outcome(
                        &value, fixture_notice(value, 0), "webhook", ATTEMPT_RETRY, WALL + 3600 * SEC);
        /* the master that failed was an hour ahead of the one that goes on */
        outbox_set_master(other, true, BOOT);
        outbox_set_value(other, value, BOOT, WALL);
        g_assert_cmpuint(outbox_next_deadline(other), >=, BOOT + 5 * SEC);
        g_assert_cmpuint(outbox_next_deadline(other), <=, BOOT + 6 * SEC);
        (void) outbox_free(other);
        finish();
}

static void test_a_pair_keeps_its_order(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "a@x,b@x", true));
        flip(CHECK, CHECK_DOWN);
        now += SEC;
        flip(CHECK, CHECK_UP);
        EXPECT("START ops DOWN a@x 1", "START ops DOWN b@x 1");
        /* per recipient: b waits for nobody but itself */
        settle("ops", NOTICE_DOWN, "b@x", ATTEMPT_DELIVERED);
        EXPECT("START ops RECOVERED b@x 1");
        settle("ops", NOTICE_DOWN, "a@x", ATTEMPT_RETRY);
        EXPECT(); /* RECOVERED does not overtake a DOWN that waits for its retry */
        now += 6 * SEC;
        outbox_tick(outbox, BOOT + now);
        EXPECT("START ops DOWN a@x 2");
        settle("ops", NOTICE_DOWN, "a@x", ATTEMPT_REFUSED);
        EXPECT("START ops RECOVERED a@x 1");
        finish();
}

static void test_pairs_do_not_wait_for_each_other(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("hangs", true));
        fixture_put(&value, RECORD_ALERT, fixture_discord("works", true));
        flip(CHECK, CHECK_DOWN);
        now += SEC;
        flip(CHECK, CHECK_UP);
        flip("check-0001", CHECK_UP);
        g_assert_cmpuint(count_effects(OUTBOX_START), ==, 4);
        settle("works", NOTICE_DOWN, "webhook", ATTEMPT_DELIVERED);
        EXPECT("START works RECOVERED webhook 1");
        finish();
}

static void test_one_alert_has_so_many_attempts_in_flight(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("one", true));
        for (unsigned i = 0; i < 20; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", i);

                flip(id, CHECK_UP);
        }
        g_assert_cmpuint(count_effects(OUTBOX_START), ==, DELIVERIES_PER_ALERT);
        fixture_put(&value, RECORD_ALERT, fixture_discord("two", true));
        flip("check-0050", CHECK_UP);
        EXPECT("START two UP webhook 1");
        g_assert_cmpuint(outbox_n_owed(outbox), ==, 22);
        finish();
}

static void test_the_oldest_goes_first(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("one", true));
        for (unsigned i = 0; i < 20; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", 19 - i);

                now += SEC;
                flip(id, CHECK_UP);
        }
        (void) count_effects(OUTBOX_START);
        for (unsigned i = 0; i < 16; i++) {
                g_autoptr(GPtrArray) effects = NULL;
                const Notice *oldest = fixture_summary(value, "one", NULL).oldest_owed;
                g_autofree char *id = g_strdup(oldest->id);

                outbox_finished(outbox, id, "webhook", BOOT + now);
                (void) fixture_outcome(&value, oldest, "webhook", ATTEMPT_DELIVERED, WALL + now);
                committed();
                outbox_settled(outbox, id, "webhook", BOOT + now);
                effects = outbox_take_effects(outbox, UINT_MAX);
                g_assert_cmpuint(effects->len, ==, 1);
                g_assert_cmpuint(((const Notice *) value_object(value, RECORD_NOTICE,
                                                  ((const OutboxEffect *) g_ptr_array_index(effects, 0))
                                                                  ->notice_id))
                                                 ->created,
                                ==, WALL + (i + 5) * SEC);
        }
        finish();
}

static void test_all_alerts_together_have_a_limit(void) {
        g_autoptr(GPtrArray) effects = NULL;
        const OutboxEffect *first;
        const Notice *notice;

        start();
        for (unsigned i = 0; i < 50; i++) {
                g_autofree char *id = g_strdup_printf("alert-%02u", i);

                fixture_put(&value, RECORD_ALERT, fixture_discord(id, true));
        }
        flip(CHECK, CHECK_UP);
        effects = outbox_take_effects(outbox, UINT_MAX);
        g_assert_cmpuint(effects->len, ==, DELIVERIES_AT_ONCE);
        g_assert_cmpuint(outbox_n_running(outbox), ==, DELIVERIES_AT_ONCE);
        first = g_ptr_array_index(effects, 0);
        notice = value_object(value, RECORD_NOTICE, first->notice_id);
        settle(notice->alert_id, NOTICE_UP, "webhook", ATTEMPT_DELIVERED);
        g_assert_cmpuint(count_effects(OUTBOX_START), ==, 1);
        finish();
}

/* Their servers may all hang. */
static void test_customers_leave_half_of_the_slots(void) {
        g_autoptr(GPtrArray) effects = NULL;
        const Notice *first;

        start();
        flip(CHECK, CHECK_UP);
        for (unsigned i = 0; i < 50; i++) {
                g_autofree char *id = g_strdup_printf("alert-%02u", i);
                Alert *alert = fixture_discord(id, true);

                alert->customer = i < 49;
                fixture_put(&value, RECORD_ALERT, alert);
        }
        flip(CHECK, CHECK_DOWN);
        effects = outbox_take_effects(outbox, UINT_MAX);
        g_assert_cmpuint(effects->len, ==, 1 + DELIVERIES_AT_ONCE / 2);
        first = value_object(value, RECORD_NOTICE, ((const OutboxEffect *) effects->pdata[0])->notice_id);
        g_assert_cmpstr(first->alert_id, ==, "alert-49");
        finish();
}

static void test_what_is_owed_no_longer_is_cancelled(void) {
        Value *after;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("one", true));
        fixture_put(&value, RECORD_ALERT, fixture_discord("two", true));
        flip(CHECK, CHECK_DOWN);
        g_assert_cmpuint(count_effects(OUTBOX_START), ==, 2);
        after = value_ref(value);
        fixture_delete(&after, RECORD_ALERT, "one");
        fixture_apply(&after, alerts_on_change(value, after, "node-0", 1, WALL));
        (void) value_unref(value);
        value = after;
        committed();
        EXPECT("CANCEL - - webhook 1");
        g_assert_cmpuint(outbox_n_running(outbox), ==, 1);
        g_assert_cmpuint(outbox_n_owed(outbox), ==, 1);
        finish();
        g_assert_null(outbox_free(NULL));
        g_assert_null(outbox_effect_free(NULL));
}

/* Everything, for weeks, against a relay of moods: in the end nothing is owed, and each recipient got what
 * it was owed in order. */
static void test_a_relay_of_moods(void) {
        g_autoptr(GRand) rand = g_rand_new_with_seed(5);
        g_autoptr(GHashTable) last = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        unsigned n_delivered = 0;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "a@x,b@x,c@x", true));
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        for (unsigned step = 0; step < 3000 || outbox_n_owed(outbox) > 0; step++) {
                g_autoptr(GPtrArray) effects = NULL;

                g_assert_cmpuint(step, <, 20000);
                now += (usec_t) g_rand_int_range(rand, 1, 60) * SEC;
                if (step < 2000 && g_rand_int_range(rand, 0, 10) == 0) {
                        g_autofree char *id = g_strdup_printf("check-%04d", g_rand_int_range(rand, 0, 3));
                        const CheckStatus *status = value_object(value, RECORD_STATUS, id);

                        flip(id, status && status->state == CHECK_UP ? CHECK_DOWN : CHECK_UP);
                }
                outbox_tick(outbox, BOOT + now);
                effects = outbox_take_effects(outbox, UINT_MAX);
                for (guint i = 0; i < effects->len; i++) {
                        const OutboxEffect *effect = g_ptr_array_index(effects, i);
                        const Notice *notice = value_object(value, RECORD_NOTICE, effect->notice_id);
                        g_autofree char *lane = g_strdup_printf("%s %s %s", fixture_check_id(notice),
                                        notice->alert_id, effect->recipient);
                        int die = g_rand_int_range(rand, 0, 10);
                        AttemptResult result = die < 5   ? ATTEMPT_DELIVERED
                                               : die < 8 ? ATTEMPT_RETRY
                                               : die < 9 ? ATTEMPT_UNKNOWN
                                                         : ATTEMPT_REFUSED;

                        g_assert_cmpint(effect->kind, ==, OUTBOX_START);
                        if (result == ATTEMPT_DELIVERED) {
                                n_delivered++;
                                g_assert_cmpuint(GPOINTER_TO_UINT(g_hash_table_lookup(last, lane)), <,
                                                notice_first(notice)->transition->number);
                                g_hash_table_insert(last, g_strdup(lane),
                                                GUINT_TO_POINTER((guint) notice_first(notice)
                                                                                 ->transition->number));
                        }
                        outbox_finished(outbox, effect->notice_id, effect->recipient, BOOT + now);
                        (void) fixture_outcome(&value, notice, effect->recipient, result, WALL + now);
                }
                if (effects->len > 0)
                        committed_all(effects);
        }
        g_assert_cmpuint(n_delivered, >, 300);
        g_assert_cmpuint(outbox_n_running(outbox), ==, 0);
        finish();
}

static void fail_checks(unsigned n) {
        for (unsigned i = 0; i < n; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", i);

                fixture_flip_at(&value, id, CHECK_DOWN, WALL);
        }
        committed();
}

/* Delivers the messages that have been started. */
static unsigned deliver_started(void) {
        g_autoptr(GPtrArray) effects = outbox_take_effects(outbox, UINT_MAX);

        FOREACH (const OutboxEffect, effect, effects) {
                outbox_record(outbox, effect->notice_id, effect->recipient,
                                &(AttemptOutcome){ .result = ATTEMPT_DELIVERED });
                outbox_finished(outbox, effect->notice_id, effect->recipient, BOOT + now);
        }
        return effects->len;
}

static bool plans_change(void) {
        _cleanup_(change_freep) Change *change = outbox_plan(outbox, value, TERM, BOOT + now, WALL + now);

        return change;
}

/* The outcomes of a stream of messages are committed together, and not too many wait for that. */
static void test_a_stream(void) {
        const unsigned n_alerts = 10, n_checks = 60;
        unsigned n_sent = 0, n;

        start();
        for (unsigned i = 0; i < n_alerts; i++) {
                g_autofree char *id = g_strdup_printf("alert-%u", i);

                fixture_put(&value, RECORD_ALERT, fixture_discord(id, true));
        }
        fail_checks(n_checks);
        (void) deliver_started();
        g_assert_true(plans_change());
        outbox_answered(outbox, CHANGE_CONFLICT, BOOT + now);

        while ((n = deliver_started()) > 0)
                n_sent += n;
        g_assert_cmpuint(n_sent, <, (n_alerts * n_checks) - DELIVERIES_AT_ONCE);
        now += SEC;
        g_assert_true(plans_change());
        outbox_answered(outbox, CHANGE_DONE, BOOT + now);
        g_assert_cmpuint(deliver_started(), >, 0);
        g_assert_false(plans_change());
        now = outbox_next_deadline(outbox) - BOOT;
        g_assert_cmpuint(now, <=, SEC + SEC / 10);
        g_assert_true(plans_change());
        finish();
}

/* Answers each change of the outbox in this way. Returns for how long it has asked, but an hour at most. */
static usec_t keep_answering(ChangeOutcome outcome) {
        const usec_t begun = now;

        for (; now - begun < USEC_PER_HOUR && plans_change(); now += SEC / 2)
                outbox_answered(outbox, outcome, BOOT + now);
        return now - begun;
}

/* The next master has not followed this node, so it never accepts its outcomes. No other failure counts. */
static void test_refused_outcomes_are_dropped(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        flip(CHECK, CHECK_DOWN);
        g_assert_cmpuint(deliver_started(), ==, 1);
        g_assert_cmpuint(keep_answering(CHANGE_REFUSED), ==, USEC_PER_HOUR);

        outbox_set_master(outbox, false, BOOT + now);
        g_assert_cmpuint(keep_answering(CHANGE_NO_QUORUM), ==, USEC_PER_HOUR);
        g_assert_cmpuint(keep_answering(CHANGE_REFUSED), ==, USEC_PER_MINUTE);
        finish();
}

/* The master has given up waiting for the sending node. Its answer comes while that is being committed. */
static void test_a_late_delivery_is_not_repeated(void) {
        g_autofree char *id = NULL;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        flip(CHECK, CHECK_DOWN);
        EXPECT("START oncall DOWN webhook 1");
        id = g_strdup(fixture_notice(value, 0)->id);
        outbox_record(outbox, id, "webhook", &(AttemptOutcome){ .result = ATTEMPT_UNKNOWN, .attempt = 1 });
        outbox_finished(outbox, id, "webhook", BOOT);
        g_assert_true(plans_change());

        outbox_record(outbox, id, "webhook", &(AttemptOutcome){ .result = ATTEMPT_DELIVERED, .attempt = 1 });
        outbox_delivered_late(outbox, id, "webhook", BOOT);
        (void) fixture_outcome(&value, fixture_notice(value, 0), "webhook", ATTEMPT_UNKNOWN, WALL);
        committed();
        outbox_answered(outbox, CHANGE_DONE, BOOT);
        now = USEC_PER_MINUTE;
        outbox_tick(outbox, BOOT + now);
        EXPECT();
        g_assert_true(plans_change());
        finish();
}

static void test_a_late_delivery_cancels_the_next_attempt(void) {
        g_autofree char *id = NULL;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("oncall", true));
        flip(CHECK, CHECK_DOWN);
        EXPECT("START oncall DOWN webhook 1");
        id = g_strdup(fixture_notice(value, 0)->id);
        outbox_finished(outbox, id, "webhook", BOOT);
        (void) fixture_outcome(&value, fixture_notice(value, 0), "webhook", ATTEMPT_UNKNOWN, WALL);
        committed();
        outbox_settled(outbox, id, "webhook", BOOT);
        now = USEC_PER_MINUTE;
        outbox_tick(outbox, BOOT + now);
        EXPECT("START oncall DOWN webhook 2");

        outbox_delivered_late(outbox, id, "webhook", BOOT + now);
        EXPECT("CANCEL oncall DOWN webhook 2");
        finish();
}

static void free_attempt(void *attempt) {
        g_free(((FinishedAttempt *) attempt)->notice_id);
        g_free(attempt);
}

static void test_outcomes_together_equal_single_ones(void) {
        static const AttemptResult results[] = { ATTEMPT_DELIVERED, ATTEMPT_DELIVERED, ATTEMPT_RETRY,
                ATTEMPT_REFUSED, ATTEMPT_UNKNOWN };
        g_autoptr(GRand) rand = g_rand_new_with_seed(7);
        g_autoptr(GPtrArray) attempts = g_ptr_array_new_with_free_func(free_attempt);
        _cleanup_(value_unrefp) Value *singly = NULL;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_smtp("ops", "a@x,b@x", true));
        fail_checks(60);
        for (unsigned i = 0; i < 200; i++) {
                const FinishedAttempt attempt = {
                        .notice_id = g_strdup(
                                        fixture_notice(value, (size_t) g_rand_int_range(rand, 0, 60))->id),
                        .recipient = (char *) (g_rand_boolean(rand) ? "a@x" : "b@x"),
                        .outcome = { .result = results[g_rand_int(rand) % G_N_ELEMENTS(results)],
                                        .term = TERM },
                };

                g_ptr_array_add(attempts, g_memdup2(&attempt, sizeof attempt));
        }

        singly = value_ref(value);
        for (size_t done = 0, n, one; done < attempts->len; done += n) {
                FinishedAttempt *const *rest = (FinishedAttempt *const *) attempts->pdata + done;

                fixture_apply(&value, alerts_on_outcomes(value, rest, attempts->len - done, WALL, &n));
                g_assert_cmpuint(n, >=, MIN(attempts->len - done, 2));
                for (size_t i = 0; i < n; i++)
                        fixture_apply(&singly, alerts_on_outcomes(singly, rest + i, 1, WALL, &one));
                g_assert_false(value_differs(value, singly, RECORD_KINDS_ALL));
        }
        finish();
}

/* ---- warnings ---- */

#define OTHER "check-0007"

/* Commits a message to the alert "hook" about one check, or two. A second later, the test goes on. */
static void warn(NoticeEvent event, const char *check_id, const char *second_id) {
        const Alert *alert = value_object(value, RECORD_ALERT, "hook");
        Notice *notice =
                        notice_begin(alert, notices_last_sequence(value, "hook") + 1, TERM, WALL + now, "w");

        (void) notice_add_item(notice, event, fixture_transition(value, check_id, CHECK_UP, WALL + now));
        if (second_id)
                (void) notice_add_item(
                                notice, event, fixture_transition(value, second_id, CHECK_UP, WALL + now));
        fixture_put(&value, RECORD_NOTICE, notice);
        committed();
        now += SEC;
}

static void begin_with_failing_warning(NoticeEvent event, const char *second_id) {
        g_autofree char *start_of_it =
                        g_strdup_printf("START hook %s webhook 1", notice_event_to_string(event));

        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("hook", true));
        warn(event, CHECK, second_id);
        EXPECT(start_of_it);
        settle("hook", event, "webhook", ATTEMPT_UNKNOWN);
}

static void pass_an_hour(void) {
        now += 3600 * SEC;
        outbox_tick(outbox, BOOT + now);
}

static void test_down_overtakes_warnings(void) {
        static const NoticeEvent pairs[][2] = { { NOTICE_UNSTABLE, NOTICE_STABLE },
                { NOTICE_EXPIRING, NOTICE_RENEWED } };

        for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
                g_autofree char *first = g_strdup_printf(
                                "START hook %s webhook 2", notice_event_to_string(pairs[i][0]));
                g_autofree char *end = g_strdup_printf(
                                "START hook %s webhook 1", notice_event_to_string(pairs[i][1]));
                AlertFailure failure;

                begin_with_failing_warning(pairs[i][0], /* second_id= */ NULL);
                warn(pairs[i][1], CHECK, /* second_id= */ NULL);
                EXPECT();
                flip(CHECK, CHECK_DOWN);
                EXPECT("START hook DOWN webhook 1");
                settle("hook", NOTICE_DOWN, "webhook", ATTEMPT_DELIVERED);
                pass_an_hour();
                EXPECT();
                g_assert_false(alert_failure(value, value_object(value, RECORD_ALERT, "hook"), &failure));
                g_assert_false(failure.is_retrying || failure.pending_since > 0);

                outbox = outbox_free(outbox); /* a new master decides the same */
                outbox = outbox_new(/* gather_usec= */ 0);
                outbox_set_master(outbox, true, BOOT + now);
                committed();
                EXPECT();

                flip(CHECK, CHECK_UP);
                EXPECT("START hook RECOVERED webhook 1");
                settle("hook", NOTICE_RECOVERED, "webhook", ATTEMPT_DELIVERED);
                EXPECT(first);
                settle("hook", pairs[i][0], "webhook", ATTEMPT_DELIVERED);
                EXPECT(end);
                finish();
        }
}

/* Otherwise ALERT FAILING would get no end for as long as the outage lasts. */
static void test_warning_behind_an_overtaken_one_is_not_late(void) {
        AlertFailure failure;

        begin_with_failing_warning(NOTICE_EXPIRING, /* second_id= */ NULL);
        warn(NOTICE_EXPIRING, CHECK, OTHER);
        flip(CHECK, CHECK_DOWN);
        EXPECT("START hook DOWN webhook 1");
        (void) alert_failure(value, value_object(value, RECORD_ALERT, "hook"), &failure);
        g_assert_cmpuint(failure.pending_since, >, 0);

        settle("hook", NOTICE_DOWN, "webhook", ATTEMPT_DELIVERED);
        pass_an_hour();
        EXPECT();
        g_assert_false(alert_failure(value, value_object(value, RECORD_ALERT, "hook"), &failure));
        g_assert_cmpuint(failure.pending_since, ==, 0);
        finish();
}

/* Otherwise ALERT FAILING would end between the attempts for two recipients, and begin again. */
static void test_warning_beside_an_overtaken_one_is_late(void) {
        AlertFailure failure;

        begin_with_failing_warning(NOTICE_EXPIRING, /* second_id= */ NULL);
        flip(CHECK, CHECK_DOWN);
        EXPECT("START hook DOWN webhook 1");
        settle("hook", NOTICE_DOWN, "webhook", ATTEMPT_DELIVERED);
        warn(NOTICE_EXPIRING, OTHER, /* second_id= */ NULL);
        EXPECT("START hook EXPIRING webhook 1");
        (void) alert_failure(value, value_object(value, RECORD_ALERT, "hook"), &failure);
        g_assert_cmpuint(failure.pending_since, ==, WALL + now - SEC);
        finish();
}

/* It is not retried during the outage, so ALERT FAILING would last although the service works. */
static void test_overtaken_warning_starts_no_alert_failing(void) {
        AlertFailure failure;

        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("hook", true));
        warn(NOTICE_EXPIRING, CHECK, /* second_id= */ NULL);
        EXPECT("START hook EXPIRING webhook 1");
        flip(CHECK, CHECK_DOWN);
        settle("hook", NOTICE_EXPIRING, "webhook", ATTEMPT_UNKNOWN);
        EXPECT("START hook DOWN webhook 1");
        g_assert_true(alert_failure(value, value_object(value, RECORD_ALERT, "hook"), &failure));
        g_assert_cmpuint(failure.checks_since, ==, 0);

        settle("hook", NOTICE_DOWN, "webhook", ATTEMPT_UNKNOWN);
        g_assert_true(alert_failure(value, value_object(value, RECORD_ALERT, "hook"), &failure));
        g_assert_cmpuint(failure.checks_since, >, 0);
        finish();
}

/* As for a certificate that has expired. It does not hold back RECOVERED, which the next DOWN would wait
 * for. */
static void test_warning_during_an_outage(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("hook", true));
        flip(CHECK, CHECK_DOWN);
        warn(NOTICE_EXPIRING, CHECK, /* second_id= */ NULL);
        EXPECT("START hook DOWN webhook 1");
        settle("hook", NOTICE_DOWN, "webhook", ATTEMPT_DELIVERED);
        EXPECT("START hook EXPIRING webhook 1");
        settle("hook", NOTICE_EXPIRING, "webhook", ATTEMPT_UNKNOWN);
        warn(NOTICE_UNSTABLE, CHECK, /* second_id= */ NULL);
        EXPECT("START hook UNSTABLE webhook 1");
        flip(CHECK, CHECK_UP);
        EXPECT("START hook RECOVERED webhook 1");
        finish();
}

static void test_outage_hides_no_warning_about_another_check(void) {
        begin_with_failing_warning(NOTICE_EXPIRING, OTHER);
        flip(CHECK, CHECK_DOWN);
        EXPECT("START hook DOWN webhook 1");
        pass_an_hour();
        EXPECT();
        settle("hook", NOTICE_DOWN, "webhook", ATTEMPT_DELIVERED);
        EXPECT("START hook EXPIRING webhook 2");
        finish();
}

static void test_warnings_leave_a_slot(void) {
        start();
        fixture_put(&value, RECORD_ALERT, fixture_discord("hook", true));
        for (unsigned i = 10; i < 22; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", i);

                warn(NOTICE_UNSTABLE, id, /* second_id= */ NULL);
        }
        g_assert_cmpuint(count_effects(OUTBOX_START), ==, DELIVERIES_PER_ALERT - 1);
        flip(CHECK, CHECK_DOWN);
        EXPECT("START hook DOWN webhook 1");
        finish();
}

static void test_down_is_next_after_the_pause(void) {
        start();
        outbox = outbox_free(outbox);
        outbox = outbox_new(/* gather_usec= */ 10 * SEC);
        outbox_set_master(outbox, true, BOOT);
        fixture_put(&value, RECORD_ALERT, fixture_discord("hook", true));
        warn(NOTICE_UNSTABLE, OTHER, /* second_id= */ NULL);
        EXPECT("START hook UNSTABLE webhook 1");
        warn(NOTICE_EXPIRING, OTHER, /* second_id= */ NULL);
        settle("hook", NOTICE_UNSTABLE, "webhook", ATTEMPT_UNKNOWN);
        flip(CHECK, CHECK_DOWN);
        outbox_tick(outbox, BOOT + now + 9 * SEC); /* the retry of UNSTABLE is due */
        EXPECT();
        outbox_tick(outbox, BOOT + now + 10 * SEC);
        EXPECT("START hook DOWN webhook 1");
        finish();
}

/* Another process may just have sent a message that this one has never seen. */
static void test_missed_values_begin_a_pause(void) {
        start();
        outbox = outbox_free(outbox);
        outbox = outbox_new(/* gather_usec= */ 10 * SEC);
        outbox_set_master(outbox, true, BOOT);
        fixture_put(&value, RECORD_ALERT, fixture_discord("hook", true));
        outbox_missed_values(outbox, BOOT);
        flip(CHECK, CHECK_DOWN);
        outbox_tick(outbox, BOOT + 10 * SEC - 1);
        EXPECT();
        g_assert_cmpuint(outbox_next_deadline(outbox), ==, BOOT + 10 * SEC);
        outbox_tick(outbox, BOOT + 10 * SEC);
        EXPECT("START hook DOWN webhook 1");
        finish();
}

static void test_warnings_fill_no_backlog_for_down(void) {
        Alert *alert = fixture_discord("hook", true);

        start();
        alert->per_incident = true;
        fixture_put(&value, RECORD_ALERT, alert);
        for (unsigned i = 0; i < 3; i++)
                warn(NOTICE_UNSTABLE, OTHER, /* second_id= */ NULL);
        g_assert_true(backlog_is_draining(value, alert, /* is_warning= */ true, /* untried_max= */ 3));
        g_assert_false(backlog_is_draining(value, alert, /* is_warning= */ false, /* untried_max= */ 3));
        finish();
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);

        g_test_add_func("/delivery/outbox/owed-is-sent", test_what_is_owed_is_sent);
        g_test_add_func("/delivery/outbox/only-the-master", test_only_the_master_sends);
        g_test_add_func("/delivery/outbox/losing-the-mastership", test_losing_the_mastership_cancels);
        g_test_add_func("/delivery/outbox/withdrawn", test_losing_the_mastership_withdraws_starts);
        g_test_add_func("/delivery/outbox/wake", test_a_woken_alert_does_not_wait);
        g_test_add_func("/delivery/outbox/hold", test_a_relay_that_wants_rest_gets_it);
        g_test_add_func("/delivery/outbox/wrong-password",
                        test_a_wrong_password_is_not_tried_with_each_mail);
        g_test_add_func("/delivery/outbox/dead-relays", test_dead_relays_do_not_take_all_places);
        g_test_add_func("/delivery/outbox/waits-for-the-commit",
                        test_nothing_starts_before_the_outcome_is_committed);
        g_test_add_func("/delivery/outbox/retry", test_a_retry_waits_for_its_time);
        g_test_add_func("/delivery/outbox/wrong-clock", test_a_clock_that_was_wrong_delays_nothing);
        g_test_add_func("/delivery/outbox/new-master", test_a_new_master_goes_on_with_the_plan);
        g_test_add_func("/delivery/outbox/missed-values", test_missed_values_begin_a_pause);
        g_test_add_func("/delivery/outbox/order", test_a_pair_keeps_its_order);
        g_test_add_func("/delivery/outbox/pairs-side-by-side", test_pairs_do_not_wait_for_each_other);
        g_test_add_func("/delivery/outbox/limit-per-alert", test_one_alert_has_so_many_attempts_in_flight);
        g_test_add_func("/delivery/outbox/oldest-first", test_the_oldest_goes_first);
        g_test_add_func("/delivery/outbox/limit-in-all", test_all_alerts_together_have_a_limit);
        g_test_add_func("/delivery/outbox/customers-leave-half", test_customers_leave_half_of_the_slots);
        g_test_add_func("/delivery/outbox/owed-no-longer", test_what_is_owed_no_longer_is_cancelled);
        g_test_add_func("/delivery/outbox/relay-of-moods", test_a_relay_of_moods);
        g_test_add_func("/delivery/outbox/stream", test_a_stream);
        g_test_add_func("/delivery/outbox/refused-outcomes", test_refused_outcomes_are_dropped);
        g_test_add_func("/delivery/outbox/late-delivery", test_a_late_delivery_is_not_repeated);
        g_test_add_func("/delivery/outbox/late-delivery-cancels",
                        test_a_late_delivery_cancels_the_next_attempt);
        g_test_add_func("/delivery/outbox/outcomes-together", test_outcomes_together_equal_single_ones);
        g_test_add_func("/delivery/outbox/delivery-ends-pauses", test_a_delivery_ends_pauses);
        g_test_add_func("/delivery/outbox/new-message-ends-pauses", test_a_new_message_ends_pauses);
        g_test_add_func("/delivery/outbox/binding-pauses", test_binding_pauses);
        g_test_add_func("/delivery/outbox/one-bad-message-among-many", test_one_bad_message_among_many);
        g_test_add_func("/delivery/outbox/early-attempts-keep-the-plan", test_early_attempts_keep_the_plan);
        g_test_add_func("/delivery/outbox/warning/overtaken", test_down_overtakes_warnings);
        g_test_add_func("/delivery/outbox/warning/behind-overtaken",
                        test_warning_behind_an_overtaken_one_is_not_late);
        g_test_add_func("/delivery/outbox/warning/beside-overtaken",
                        test_warning_beside_an_overtaken_one_is_late);
        g_test_add_func("/delivery/outbox/warning/overtaken-fails",
                        test_overtaken_warning_starts_no_alert_failing);
        g_test_add_func("/delivery/outbox/warning/during-an-outage", test_warning_during_an_outage);
        g_test_add_func("/delivery/outbox/warning/other-check",
                        test_outage_hides_no_warning_about_another_check);
        g_test_add_func("/delivery/outbox/warning/slot", test_warnings_leave_a_slot);
        g_test_add_func("/delivery/outbox/warning/pause", test_down_is_next_after_the_pause);
        g_test_add_func("/delivery/outbox/warning/backlog", test_warnings_fill_no_backlog_for_down);
        return g_test_run();
}
