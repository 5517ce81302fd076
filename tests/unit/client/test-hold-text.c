/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/hold-text.h"

#define NOON (20000 * USEC_PER_DAY + 12 * USEC_PER_HOUR)

static void test_recovery_is_not_promised_for_the_past(void) {
        const HoldInfo hold = { .kind = HOLD_RECOVERING, .until = NOON };
        g_autofree char *before = hold_text(&hold, NOON - USEC_PER_MINUTE);
        g_autofree char *after = hold_text(&hold, NOON + USEC_PER_SEC);

        g_assert_cmpstr(before, ==, "RECOVERED at 12:00");
        g_assert_cmpstr(after, ==, "RECOVERED waits for votes");
}

static void test_waiting(void) {
        static const struct {
                HoldKind kind;
                const char *alert;
                usec_t until;
                const char *text;
        } cases[] = {
                { HOLD_WAITING, "sms", NOON + USEC_PER_HOUR, "DOWN at 13:00" },
                { HOLD_WAITING, "sms", NOON - USEC_PER_SEC, "DOWN is due" },
                { HOLD_WAITING, "sms", 0, "DOWN waits" },
                { HOLD_WAITING, NULL, NOON + USEC_PER_HOUR, "waiting until 13:00" },
                { HOLD_ESCALATING, "sms", NOON + USEC_PER_HOUR, "sms at 13:00" },
        };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                const HoldInfo hold = { cases[i].kind, (char *) cases[i].alert, cases[i].until };
                g_autofree char *text = hold_text(&hold, NOON);

                g_assert_cmpstr(text, ==, cases[i].text);
        }
}

static void test_phrases_name_the_message(void) {
        const HoldInfo first = { HOLD_WAITING, "ops", NOON + 44 * USEC_PER_SEC };
        const HoldInfo later = { HOLD_ESCALATING, "sms", NOON + 9 * USEC_PER_MINUTE };
        const HoldInfo further = { HOLD_ESCALATING, "ops", NOON + USEC_PER_MINUTE,
                .reason = "further failure" };
        g_autofree char *first_text = hold_phrase(&first, NOON), *later_text = hold_phrase(&later, NOON);
        g_autofree char *further_text = hold_phrase(&further, NOON);
        g_autofree char *later_for_scripts = hold_phrase_for_scripts(&later, NOON);
        g_autofree char *further_for_scripts = hold_phrase_for_scripts(&further, NOON);

        g_assert_cmpstr(first_text, ==, "message in 44s");
        g_assert_cmpstr(later_text, ==, "message to sms in 9m");
        g_assert_cmpstr(further_text, ==, "further message to ops in 1m");
        g_assert_cmpstr(later_for_scripts, ==, "DOWN to sms due in 9m");
        g_assert_cmpstr(further_for_scripts, ==, "STILL DOWN to ops due in 1m");
}

static void test_durations(void) {
        static const struct {
                usec_t usec;
                const char *text;
        } cases[] = { { USEC_PER_MINUTE, "1m" }, { USEC_PER_HOUR, "1h" }, { 6666666, "7s" },
                { 500000, "500ms" }, { 90 * USEC_PER_SEC, "1m30s" }, { 70 * USEC_PER_MINUTE, "1h10m" },
                { 0, "0s" } };

        for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
                g_autofree char *text = duration_text(cases[i].usec);

                g_assert_cmpstr(text, ==, cases[i].text);
        }
}

int main(int argc, char **argv) {
        (void) g_setenv("TZ", "UTC", /* overwrite= */ TRUE);
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/hold-text/recovery", test_recovery_is_not_promised_for_the_past);
        g_test_add_func("/hold-text/waiting", test_waiting);
        g_test_add_func("/hold-text/phrases", test_phrases_name_the_message);
        g_test_add_func("/hold-text/durations", test_durations);
        return g_test_run();
}
