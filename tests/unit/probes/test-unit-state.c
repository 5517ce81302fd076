/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* tests/systemd/test_units.py has real units. */

#include <signal.h>

#include "model/to-phrase.h"
#include "probes/unit-state.h"

static void assert_problem(
                const UnitState *state, const UnitState *triggered, ReasonKind kind, const char *expected) {
        _cleanup_(reason_freep) Reason *reason =
                        unit_state_problem(state, triggered, /* monotonic= */ 1, /* realtime= */ 1);
        g_autofree char *detail = reason_to_phrase(reason);

        g_assert_cmpstr(detail, ==, expected);
        g_assert_cmpint(reason->kind, ==, kind);
}

static void assert_restart(char *result, int code, int status, ReasonKind kind, const char *expected) {
        const UnitState state = { .load = "loaded",
                .active = "activating",
                .sub = "auto-restart",
                .result = result,
                .exit_code = code,
                .exit_status = status };

        assert_problem(&state, /* triggered= */ NULL, kind, expected);
}

static void test_restart(void) {
        assert_restart("exit-code", CLD_EXITED, 1, REASON_UNIT_CRASHED,
                        "crashed with status 1, and restarts");
        assert_restart("core-dump", CLD_DUMPED, SIGSEGV, REASON_UNIT_CRASHED,
                        "crashed with SIGSEGV, and restarts");
        assert_restart("oom-kill", CLD_KILLED, SIGKILL, REASON_UNIT_CRASHED,
                        "failed (oom-kill), and restarts");
        assert_restart("success", CLD_EXITED, 0, REASON_OTHER, "activating (auto-restart)");
}

static void test_failure(void) {
        UnitState unit = { .id = "a.service",
                .active = "failed",
                .failure = "exit-code",
                .failure_code = CLD_EXITED,
                .failure_status = 3 };

        assert_problem(&unit, /* triggered= */ NULL, REASON_UNIT_FAILED,
                        "failed (exit-code): exit status 3");
        assert_problem(&(UnitState){ .active = "active" }, &unit, REASON_UNIT_FAILED,
                        "a.service failed (exit-code): exit status 3");

        unit.failure_code = CLD_KILLED; /* systemd has ended it, and then ExecStop= has failed */
        unit.failure_status = SIGTERM;
        assert_problem(&unit, /* triggered= */ NULL, REASON_UNIT_FAILED, "failed (exit-code)");
        unit.failure = "signal";
        assert_problem(&unit, /* triggered= */ NULL, REASON_UNIT_FAILED,
                        "failed (signal): killed by SIGTERM");
}

int main(int argc, char **argv) {
        g_test_init(&argc, &argv, NULL);
        g_test_add_func("/probes/unit-state/restart", test_restart);
        g_test_add_func("/probes/unit-state/failure", test_failure);
        return g_test_run();
}
