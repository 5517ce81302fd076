/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* When the checks of a wait have passed. The wait asks each voter for one probe after the other, and counts
 * only the answers to its own requests. So no earlier probe counts, and no clocks are compared.
 *
 * A check passes if a majority of its voters has a run of good probes, and its state is up. A check of each
 * host needs all of them. A run needs 7 probes at first. Each failure begins a new one, so the runs must
 * grow, or a long wait would pass by luck in the end:
 *
 *   failures so far   0   1   2 to 3   4 to 7   8 to 15
 *   the run needs     7   9   11       13       15
 *
 * If half of the requests fail, a voter ever completes a run with a chance of 1/128 + 1/512 + 2/2048 + …,
 * which is 1.2 %. The first 7 probes are spread over more than 3 seconds, for a target that crashes soon
 * after each start. Those of a slow target overlap.
 *
 * Once all checks have passed, a voter whose run is older probes once more. Its target may have broken while
 * the wait was for another one.
 *
 * Instants are CLOCK_BOOTTIME. */

#include "cluster/value.h"
#include "model/wait.h"
#include "verdict/messages.h"

constexpr usec_t WAIT_STEP_USEC = 200 * USEC_PER_MSEC; /* between two calls of check_wait_take_asks() */
constexpr usec_t WAIT_PAUSE_USEC = 5 * USEC_PER_SEC;   /* from a probe that has not passed to the next */

typedef struct CheckWait CheckWait;

/* What the node with the wait knows. The masks are those of Voters. */
typedef struct WaitSight {
        const Value *value;
        const ApiToken *token; /* of the caller, or NULL */
        usec_t now;
        uint64_t reachable;
        uint64_t deaf; /* nodes of LEVEL_MIN answer no wait, so they are left out */
} WaitSight;

typedef struct WaitStanding {
        bool has_passed;
        bool has_lost_check; /* it was removed, so the wait cannot pass any more */
        bool has_failure;    /* a check has not passed, and the nodes are not the cause */
        const char *blind;   /* the name of a check that too few nodes can probe; NULL: none */
} WaitStanding;

/* lifecycle; checks: of Check, from the value */
CheckWait *check_wait_new(const Value *value, const GPtrArray *checks);
CheckWait *check_wait_free(CheckWait *wait);

/* steps */
/* The result is valid until the next call. */
[[nodiscard]] WaitStanding check_wait_judge(CheckWait *wait, const WaitSight *sight);
/* Of WaitAsk: what is due for that node, after check_wait_judge(). Each takes the next number after
 * *last_number. The caller frees the array. */
[[nodiscard]] GPtrArray *check_wait_take_asks(
                CheckWait *wait, const char *node_id, usec_t now, uint64_t *last_number);
void check_wait_take_vote(CheckWait *wait, const char *node_id, const WaitVote *vote, usec_t now);
void check_wait_lose_votes(
                CheckWait *wait, const char *node_id); /* it has a new connection, so some may be lost */

/* questions, after check_wait_judge() */
size_t check_wait_n_checks(const CheckWait *wait);
GPtrArray *check_wait_list_not_up(
                const CheckWait *wait); /* of NotUp, by name; for a field, which then owns it */
