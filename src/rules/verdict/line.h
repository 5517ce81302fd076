/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What one node knows of its line to an office, and whether a failure behind that line is the target's.
 *
 * After a failed probe, the node tests the path (model/path.h). Unless that test passes, the node abstains.
 *
 * But on a line that loses packets, a test often passes by luck. So the node counts the troubles among its
 * last 40 probes of the path. A trouble is a run of failures, or a pass that takes over a tenth of the
 * timeout. For each one, a silent target must fail three more times in a row, each time with a good test:
 *
 *   probes of the path                  troubles   failures in a row
 *   . . . . . . . . . . . . . . . .     0          1
 *   . . . x x x x x x x . . . . . .     1          4       the line was dead
 *   . s . x . . s s . x x . s . s .     7          20      it loses packets; 20 is the most
 *
 * A line cannot turn an answer into a wrong one, so a refusal or an error page needs only one good test. So
 * does a result that agrees with the committed state.
 *
 * An inverted check passes if nothing answers. So the same rules apply to its passes, and not to its
 * failures. core/path-tests.c starts the tests. */

#include "model/observation.h"

/* Between the starts of two tests of one path. */
constexpr usec_t PATH_TEST_SPACING_USEC = USEC_PER_SEC;

typedef struct LineState LineState;

[[nodiscard]] LineState *line_state_new(void);
LineState *line_state_free(LineState *line);

/* For each of this node's probes of the path: scheduled ones, those of rounds, and tests. */
void line_state_note_probe(LineState *line, const Check *path, const Observation *probe);
[[nodiscard]] bool line_state_is_failing(const LineState *line); /* by the last probe with a result */
/* The target of a check behind the line has answered. */
void line_state_forget_failures(LineState *line, const char *check_id);

/* A line also breaks at the node's end, and the office then needs a moment to connect again:
 *
 *   12:00:00  the node has booted, or its uplink is back
 *   12:00:04  the path fails, and the node abstains
 *   12:00:11  the office connects, and the path passes. From now on, each failure counts
 *   12:01:00  a path that has not passed yet fails */
constexpr usec_t LINE_RETURN_USEC = USEC_PER_MINUTE;

/* Both instants are CLOCK_BOOTTIME. */
typedef struct OwnEnd {
        usec_t now;
        usec_t back_at;    /* the start of the daemon, or the return of the uplink */
        bool lacks_uplink; /* and the line needs it */
} OwnEnd;

/* For each result of the path itself, before it is noted. Makes a failure an abstention if the node's end
 * explains it. state: the committed one of the path */
void line_state_judge_path(LineState *line, const OwnEnd *own, CheckState state, Observation *result);

/* Whether a dead line can explain this result of a check behind it. */
[[nodiscard]] bool result_needs_path_test(const Check *check, const Observation *result);
/* Leaves such a result as it is, or makes it an abstention. test: it began after the result, and was noted.
 * state: the committed one of the check */
void line_state_judge(LineState *line, const Check *path, const Observation *test, const Check *check,
                CheckState state, Observation *result);

/* The first rule alone, for a dry run. */
void result_follow_test(Observation *result, const Check *path, const Observation *test);
/* For a result that a later one replaces before its test ends. */
void result_leave_untested(Observation *result, const Check *path);

/* How much longer the answer to a round can take. path may be nullptr. */
[[nodiscard]] usec_t path_test_duration(const Check *path);
