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

int main(int argc, char **argv) {
        (void) g_setenv("TZ", "UTC", /* overwrite= */ TRUE);
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/hold-text/recovery", test_recovery_is_not_promised_for_the_past);
        return g_test_run();
}
