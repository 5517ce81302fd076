/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Which checks share a card, beside a notifier that sends the real DOWN. */

#include "../alerts/master.h"
#include "history/cards.h"

#define SECOND "check-0001"
#define THIRD "check-0002"

/* selected and note may be NULL. */
static GPtrArray *list(const Master *m, const char *selected, NoteInfo *note) {
        _cleanup_(holds_freep) Holds *holds =
                        holds_new(m->value, &rule_timing_default, /* master= */ NULL, WALL + m->now);
        const CardFilter filter = { .checks = (char *[]){ (char *) selected, NULL } };
        g_autoptr(GPtrArray) notes = g_ptr_array_new();
        GPtrArray *cards;
        uint64_t total;

        if (note)
                g_ptr_array_add(notes, note);
        cards = cards_list(holds, notes, &filter, &total);
        g_ptr_array_set_free_func(cards, card_free_item);
        g_assert_cmpuint(cards->len, ==, MIN(total, CARDS_MAX));
        return cards;
}

/* "[2!] [0 1!]": the last digits of the checks on each card, with "!" if they escalate. */
static void expect(const Master *m, const char *selected, NoteInfo *note, const char *expected) {
        g_autoptr(GPtrArray) cards = list(m, selected, note);
        g_autoptr(GString) text = g_string_new(NULL);

        FOREACH (const Card, card, cards) {
                const char *separator = text->len > 0 ? " [" : "[";

                FOREACH (const CardCheck, check, card->checks) {
                        g_string_append_printf(text, "%s%s%s", separator, check->id + strlen("check-000"),
                                        check->escalates ? "!" : "");
                        separator = " ";
                }
                g_string_append(text, card->may_resolve ? " resolve]" : "]");
        }
        g_assert_cmpstr(text->str, ==, expected);
}

static void acknowledge(Master *m, const char *check_id) {
        Incident *incident = incident_copy(value_incident(m->value, check_id));

        incident->ack_until = WALL + m->now + USEC_PER_DAY;
        fixture_put(&m->value, RECORD_INCIDENT, incident);
}

static void come_up(Master *m, const char *check_id) {
        master_flip(m, check_id, CHECK_UP);
        master_vote(m, check_id, OBSERVATION_OK);
}

/* The RECOVERED of an acknowledged check waits, and then needs a current vote. */
static void stay_up(Master *m, const char *check_id) {
        master_wait(m, 30 * MINUTE);
        master_vote(m, check_id, OBSERVATION_OK);
        master_wait(m, 30 * MINUTE);
}

static void test_together_and_apart(void) {
        _cleanup_(master_done) Master m = master_begin(1, 3);

        expect(&m, CHECK, NULL, "");
        master_go_down(&m, CHECK);
        acknowledge(&m, CHECK);
        master_wait(&m, MINUTE);
        master_go_down(&m, SECOND);
        master_wait(&m, 60 * MINUTE);
        master_go_down(&m, THIRD);
        expect(&m, NULL, NULL, "[2!] [0 1!]");

        come_up(&m, CHECK);
        come_up(&m, SECOND);
        stay_up(&m, CHECK);
        g_assert_null(value_incident(m.value, SECOND));
        expect(&m, NULL, NULL, "[2!]");
        expect(&m, SECOND, NULL, "[0 1] [2!]");
}

static void test_a_note_keeps_it_open(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);
        char *checks[] = { (char *) CHECK, NULL };
        NoteInfo note = { .note = { .thread = (char *) "t", .checks = checks }, .at = WALL + MINUTE };

        fixture_put(&m.value, RECORD_PAGE,
                        page_copy(&(Page){ .id = (char *) "p", .name = (char *) "p", .checks = checks }));
        master_go_down(&m, CHECK);
        master_go_down(&m, SECOND);
        master_wait(&m, 5 * MINUTE);
        expect(&m, NULL, &note, "[0! 1!]");
        come_up(&m, CHECK);
        come_up(&m, SECOND);
        expect(&m, NULL, &note, "[0 1 resolve]");
        note.at = WALL + USEC_PER_DAY;
        expect(&m, NULL, &note, "");
}

static void test_an_acknowledgement_keeps_it_open(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        g_autoptr(GPtrArray) cards = NULL;

        master_go_down(&m, CHECK);
        master_wait(&m, MINUTE);
        acknowledge(&m, CHECK);
        come_up(&m, CHECK);
        expect(&m, NULL, NULL, "[0]");
        cards = list(&m, NULL, NULL);
        FOREACH (const CardCheck, check, ((Card *) cards->pdata[0])->checks)
                g_assert_true(check->is_acknowledged && !check->is_down);
        stay_up(&m, CHECK);
        expect(&m, NULL, NULL, "");
}

static void test_planned_work_has_none(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);

        master_go_down(&m, CHECK);
        master_wait(&m, MINUTE);
        fixture_put(&m.value, RECORD_PERIOD,
                        period_copy(&(Period){ .id = (char *) "w",
                                        .all = true,
                                        .start = WALL + m.now,
                                        .end = WALL + USEC_PER_DAY }));
        master_wait(&m, 10 * SEC);
        master_go_down(&m, SECOND);
        expect(&m, NULL, NULL, "[0]");
}

static void test_behind_a_dependency(void) {
        _cleanup_(master_done) Master m = master_begin(1, 2);
        g_autoptr(GPtrArray) cards = NULL;

        master_add_dependency(&m, SECOND);
        master_go_down(&m, SECOND);
        master_go_down(&m, CHECK);
        master_wait(&m, MINUTE);
        expect(&m, NULL, NULL, "[0! 1!]");
        cards = list(&m, NULL, NULL);
        FOREACH (const CardCheck, check, ((Card *) cards->pdata[0])->checks)
                g_assert_cmpint(check->is_behind, ==, g_str_equal(check->id, CHECK));
}

static void test_notified_only_after_delivery(void) {
        _cleanup_(master_done) Master m = master_begin(1, 1);
        g_autoptr(GPtrArray) waiting = NULL, pending = NULL, delivered = NULL;
        const Notice *down;

        master_set_delay(&m, MINUTE);
        master_go_down(&m, CHECK);
        waiting = list(&m, NULL, NULL);
        g_assert_cmpstr(((Card *) waiting->pdata[0])->next_alert, ==, "ops-name");
        g_assert_cmpuint(((Card *) waiting->pdata[0])->next_at, ==, WALL + m.now + MINUTE);

        master_set_delay(&m, 0);
        master_wait(&m, MINUTE);
        pending = list(&m, NULL, NULL);
        g_assert_null(((Card *) pending->pdata[0])->notified);
        g_assert_cmpstr(((Card *) pending->pdata[0])->undelivered[0], ==, "ops-name");

        down = fixture_summary(m.value, "ops", NULL).oldest_owed;
        g_assert(down);
        (void) fixture_outcome(&m.value, down, "webhook", ATTEMPT_DELIVERED, WALL + m.now);
        delivered = list(&m, NULL, NULL);
        g_assert_cmpstr(((Card *) delivered->pdata[0])->notified[0], ==, "ops-name");
}

static void test_too_many_checks(void) {
        _cleanup_(master_done) Master m = master_begin(1, CARD_CHECKS_MAX + 1);
        g_autoptr(GPtrArray) cards = NULL;
        const Card *card;

        for (unsigned i = 0; i <= CARD_CHECKS_MAX; i++) {
                g_autofree char *id = g_strdup_printf("check-%04u", i);
                _cleanup_(transition_freep) Transition *down =
                                fixture_transition(m.value, id, CHECK_DOWN, WALL);

                fixture_apply(&m.value,
                                incidents_on_transitions(m.value, &down, 1, &rule_timing_default, NULL));
        }
        acknowledge(&m, CHECK);
        cards = list(&m, NULL, NULL);
        card = cards->pdata[0];
        g_assert_cmpuint(card->n_down, ==, CARD_CHECKS_MAX + 1);
        g_assert_cmpuint(card->checks->len, ==, CARD_CHECKS_MAX);
        FOREACH (const CardCheck, check, card->checks)
                g_assert_true(check->escalates);
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/history/cards/together-and-apart", test_together_and_apart);
        g_test_add_func("/history/cards/a-note-keeps-it-open", test_a_note_keeps_it_open);
        g_test_add_func("/history/cards/acknowledged", test_an_acknowledgement_keeps_it_open);
        g_test_add_func("/history/cards/planned-work-has-none", test_planned_work_has_none);
        g_test_add_func("/history/cards/behind-a-dependency", test_behind_a_dependency);
        g_test_add_func("/history/cards/notified-only-after-delivery", test_notified_only_after_delivery);
        g_test_add_func("/history/cards/too-many-checks", test_too_many_checks);
        return g_test_run();
}
