/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Plays each kind of application through each fault, on one node and on three, and judges it by the laws.
 * What stays wrong has a row in `known`. */

#include <stdint.h>
#include <string.h>

#include "login-world.h"

#define N_SEEDS 2

static const char *const breach_names[] = { "false DOWN", "no DOWN", "no UNSTABLE", "late UP", "locks" };

static const AppFault faults[] = {
        { "none" },
        { "restarts", .restarts = true },
        { "password", .changes_password = true },
        { "password+waits", .changes_password = true, .has_waits = true },
        { "third401", .now_and_then = 401 },
        { "third500", .now_and_then = 500 },
        { "503", .everywhere = 503 },
        { "404", .everywhere = 404 },
        { "200", .everywhere = 200 },
        { "403", .everywhere = 403 },
        { "word", .lacks_word = true },
        { "word+start", .lacks_word = true, .restarts_nodes = true },
        { "login500", .login_status = 500 },
        { "forgets", .forgets = true },
        { "none+start", .restarts_nodes = true },
        { "password+start", .changes_password = true, .restarts_nodes = true },
        { "503+start", .everywhere = 503, .restarts_nodes = true },
        { "404+start", .everywhere = 404, .restarts_nodes = true },
        { "200+start", .everywhere = 200, .restarts_nodes = true },
        { "200+waits", .everywhere = 200, .has_waits = true },
        { "200+502", .everywhere = 200, .in_between = 502 },
        { "json200", .everywhere = 200, .is_json = true },
        { "json404", .everywhere = 404, .is_json = true },
        { "402", .everywhere = 402 },
        { "password+200", .changes_password = true, .in_between = 200 },
};

/* The first row that matches counts a run. */
typedef struct Known {
        Breach breach;
        const char *faults, *apps; /* patterns */
        bool needs_three_nodes;
        unsigned ceiling;
} Known;

static const Known known[] = {
        /* A wrong password looks like a broken page, and a repair changes no answer. */
        { BREACH_FALSE_DOWN, "password*", "bare", false, 24 },
        { BREACH_LATE_UP, "*", "bare", false, 24 },
        /* These look like a wrong password, so the message is CANNOT PROBE, and the logins pause. */
        { BREACH_NO_DOWN, "403", "*", false, 44 },
        { BREACH_NO_DOWN, "forgets", "*", false, 28 },
        { BREACH_LATE_UP, "forgets", "*", false, 67 },
        /* The nodes end each other's sessions. Such an account needs --nodes. */
        { BREACH_FALSE_DOWN, "*", "one-*", true, 1 },
        { BREACH_NO_DOWN, "*", "one-*", true, 7 },
        { BREACH_NO_UNSTABLE, "*", "one-*", true, 5 },
        { BREACH_LATE_UP, "*", "one-*", true, 83 },
        /* Likewise, a slow login ends the session that another probe of the same node is using. */
        { BREACH_LATE_UP, "*", "one-slow", false, 2 },
        /* By chance, two new sessions in a row are turned away, which looks like a wrong password. */
        { BREACH_LATE_UP, "third401", "*", false, 1 },
};

static unsigned n_known[G_N_ELEMENTS(known)];

static void count(const LoginPlay *play, Breach breach) {
        for (size_t i = 0; i < G_N_ELEMENTS(known); i++)
                if (known[i].breach == breach &&
                                g_pattern_match_simple(known[i].faults, play->fault->name) &&
                                g_pattern_match_simple(known[i].apps, play->kind->name) &&
                                (play->n_nodes > 1 || !known[i].needs_three_nodes)) {
                        n_known[i]++;
                        return;
                }
        g_test_message("%s: %s with %s on %u nodes for %u min, seed %u", breach_names[breach],
                        play->kind->name, play->fault->name, play->n_nodes,
                        (unsigned) (play->lasts / USEC_PER_MINUTE), play->seed);
        g_test_fail();
}

static void play_fault(const AppKind *kind, const AppFault *fault) {
        static uint32_t seed;

        for (unsigned i = 0; i < 4 * N_SEEDS; i++) {
                const LoginPlay play = { kind, fault, i % 2 ? 3 : 1, (i / 2 % 2 ? 40 : 3) * USEC_PER_MINUTE,
                        ++seed };
                const unsigned breaches = login_world_play(&play);

                for (Breach breach = 0; breach < _BREACH_MAX; breach++)
                        if (breaches >> breach & 1)
                                count(&play, breach);
        }
}

static void test_laws(void) {
        for (size_t i = 0; i < G_N_ELEMENTS(faults); i++)
                for (size_t k = 0; k < G_N_ELEMENTS(app_kinds); k++)
                        play_fault(&app_kinds[k], &faults[i]);

        for (size_t i = 0; i < G_N_ELEMENTS(known); i++) {
                g_test_message("%s: %s with %s: %u of at most %u", breach_names[known[i].breach],
                                known[i].apps, known[i].faults, n_known[i], known[i].ceiling);
                if (n_known[i] > known[i].ceiling)
                        g_test_fail();
        }
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, nullptr);
        g_test_add_func("/verdict/logins/laws", test_laws);
        return g_test_run();
}
