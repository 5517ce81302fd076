/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/check-wait.h"

#include <assert.h>
#include <string.h>

#include "base/majority.h"
#include "base/text.h"
#include "cluster/each-host.h"
#include "schedule/throttle.h"

constexpr unsigned FIRST_RUN = 7;
constexpr usec_t SPREAD_USEC = 550 * USEC_PER_MSEC; /* between the first good probes of a run */
constexpr usec_t OVERLAP_USEC = 2 * USEC_PER_SEC;   /* then a slow target gets the next probe */
constexpr unsigned OPEN_MAX = 4;
/* A probe may wait for its server, and the two messages need some time. */
constexpr usec_t ANSWER_SLACK_USEC = THROTTLE_WAIT_MAX_USEC + 2 * USEC_PER_SEC;

/* The probes of one check on one node. */
typedef struct Run {
        const char *node_id; /* in CheckWait.node_ids */
        int rank;            /* as for value_voter(); negative: the node does not vote on the check now */
        unsigned n_passed;   /* in a row */
        unsigned n_failures;
        usec_t passed_at;

        uint64_t open[OPEN_MAX]; /* the numbers of the requests that are not answered yet */
        unsigned n_open;
        uint64_t last_probe; /* that has answered a request */
        usec_t asked_at;     /* of the last request */
        usec_t due;          /* the next request, at the earliest */
        bool has_probed;     /* for this wait, with the present settings */
        bool keeps_pace;     /* the target has asked for a pause, or has refused a login */
        bool is_unable;      /* by its last answer, or for lack of one */
} Run;

typedef enum Obstacle {
        OBSTACLE_NONE,
        OBSTACLE_PROBES,
        OBSTACLE_STATE,
        OBSTACLE_DISABLED,
        OBSTACLE_REMOVED, /* or the caller no longer sees it */
} Obstacle;

typedef struct Awaited {
        Record *record; /* of the check, as it was last seen */
        CheckState state;
        bool is_of_each_host;
        GArray *runs; /* of Run */
        Obstacle obstacle;
        WaitVote *failure; /* the last one that says most; NULL: none */
} Awaited;

struct CheckWait {
        Value *value;      /* that the checks follow; NULL: none yet */
        GPtrArray *all;    /* of Awaited, by name */
        GHashTable *by_id; /* the same */
        GStringChunk *node_ids;
        usec_t fresh_from; /* an earlier run needs one more probe; 0: some check has not passed */
};

/* ---- runs ---- */

static unsigned run_needs(const Run *run) {
        return FIRST_RUN + (run->n_failures > 0 ? 2 * g_bit_storage(run->n_failures) : 0);
}

static bool run_is_complete(const Run *run, usec_t fresh_from) {
        return run->n_passed >= run_needs(run) && run->passed_at >= fresh_from;
}

/* Start only as many probes as the run still needs. Otherwise later good probes could complete the run
 * while an earlier one hangs. */
static bool run_wants_probe(const Run *run, usec_t fresh_from, usec_t now) {
        if (now < run->due || run_is_complete(run, fresh_from))
                return false;
        if (run->n_open == 0)
                return true;
        return run->n_passed > 0 && run->n_open < OPEN_MAX && run->n_passed + run->n_open < run_needs(run) &&
               now >= run->asked_at + OVERLAP_USEC;
}

/* Returns false if that request is not open. */
static bool run_close_request(Run *run, uint64_t number) {
        for (unsigned i = 0; i < run->n_open; i++)
                if (run->open[i] == number) {
                        run->open[i] = run->open[--run->n_open];
                        return true;
                }
        return false;
}

/* The answer may have been a failure. */
static void run_lose_answer(Run *run) {
        run->n_open = 0;
        run->n_passed = 0;
}

static Run *find_run(const Awaited *awaited, const char *node_id) {
        for (unsigned i = 0; i < awaited->runs->len; i++)
                if (g_str_equal(g_array_index(awaited->runs, Run, i).node_id, node_id))
                        return &g_array_index(awaited->runs, Run, i);
        return nullptr;
}

/* ---- lifecycle ---- */

static const Check *check_of(const Awaited *awaited) {
        return awaited->record->object;
}

static void awaited_free(void *p) {
        Awaited *awaited = p;

        (void) record_unref(awaited->record);
        g_array_unref(awaited->runs);
        (void) wait_vote_free(awaited->failure);
        g_free(awaited);
}

static int compare_names(const void *a, const void *b) {
        return g_strcmp0(check_of(*(Awaited *const *) a)->name, check_of(*(Awaited *const *) b)->name);
}

CheckWait *check_wait_new(const Value *value, const GPtrArray *checks) {
        CheckWait *wait = g_new0(CheckWait, 1);

        assert(value);
        assert(checks);

        wait->all = g_ptr_array_new_with_free_func(awaited_free);
        wait->by_id = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);
        wait->node_ids = g_string_chunk_new(256);
        FOREACH (const Check, check, checks) {
                Awaited *awaited = g_new0(Awaited, 1);

                awaited->record = record_ref((Record *) value_find(value, RECORD_CHECK, check->id));
                awaited->runs = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Run));
                g_ptr_array_add(wait->all, awaited);
                (void) g_hash_table_insert(wait->by_id, g_strdup(check->id), awaited);
        }
        g_ptr_array_sort(wait->all, compare_names);
        return wait;
}

CheckWait *check_wait_free(CheckWait *wait) {
        if (!wait)
                return nullptr;

        (void) value_unref(wait->value);
        g_ptr_array_unref(wait->all);
        g_hash_table_unref(wait->by_id);
        g_string_chunk_free(wait->node_ids);
        g_free(wait);
        return nullptr;
}

/* ---- following the cluster state ---- */

/* A node that loses its vote keeps its run, so that it does not log in again if it returns. */
static void follow_voters(CheckWait *wait, Awaited *awaited) {
        const Voters voters = check_probers(wait->value, check_of(awaited));

        for (unsigned i = 0; i < awaited->runs->len; i++)
                g_array_index(awaited->runs, Run, i).rank = -1;
        for (int rank = 0; rank < (int) value_n_voters(wait->value); rank++) {
                const char *node_id = value_voter(wait->value, (size_t) rank);

                if (!voters_include(voters, rank))
                        continue;
                if (!find_run(awaited, node_id))
                        g_array_append_val(awaited->runs,
                                        ((Run){ g_string_chunk_insert_const(wait->node_ids, node_id) }));
                find_run(awaited, node_id)->rank = rank;
        }
}

static void follow_check(CheckWait *wait, Awaited *awaited, const ApiToken *token) {
        Record *record = (Record *) value_find(wait->value, RECORD_CHECK, awaited->record->id);
        const CheckStatus *status = value_object(wait->value, RECORD_STATUS, awaited->record->id);

        if (!record || !api_token_sees(token, record->object)) {
                awaited->obstacle = OBSTACLE_REMOVED;
                awaited->state = CHECK_UNKNOWN;
                g_array_set_size(awaited->runs, 0);
                return;
        }
        if (record != awaited->record && check_probes_differently(check_of(awaited), record->object)) {
                g_array_set_size(awaited->runs, 0);
                awaited->failure = wait_vote_free(awaited->failure);
        }
        record = record_ref(record);
        (void) record_unref(awaited->record);
        awaited->record = record;
        awaited->state = status ? status->state : CHECK_UNKNOWN;
        awaited->is_of_each_host = check_is_of_each_host(wait->value, record->object);
        awaited->obstacle = check_of(awaited)->disabled ? OBSTACLE_DISABLED : OBSTACLE_PROBES;
        if (!check_of(awaited)->disabled)
                follow_voters(wait, awaited);
}

static void follow_value(CheckWait *wait, const WaitSight *sight) {
        if (wait->value == sight->value)
                return;
        (void) value_unref(wait->value);
        wait->value = value_ref((Value *) sight->value);
        FOREACH (Awaited, awaited, wait->all)
                follow_check(wait, awaited, sight->token);
}

/* ---- judging ---- */

typedef struct Count {
        size_t needed;
        size_t n_complete;
        size_t n_fresh; /* of these */
        size_t n_able;  /* to have a fresh run, now or later */
} Count;

static Count count_runs(const CheckWait *wait, const Awaited *awaited, const WaitSight *sight) {
        Count count = {};
        size_t n_voters = 0;

        for (unsigned i = 0; i < awaited->runs->len; i++) {
                const Run *run = &g_array_index(awaited->runs, Run, i);
                const uint64_t bit = run->rank >= 0 ? UINT64_C(1) << run->rank : 0;
                const bool is_fresh = run_is_complete(run, wait->fresh_from);

                if (bit == 0 || sight->deaf & bit)
                        continue;
                n_voters++;
                count.n_complete += run_is_complete(run, /* fresh_from= */ 0);
                count.n_fresh += is_fresh;
                count.n_able += is_fresh || (sight->reachable & bit && !run->is_unable);
        }
        count.needed = awaited->is_of_each_host ? MAX(n_voters, 1) : majority_of(n_voters);
        return count;
}

/* Returns whether the check has passed, however long ago. */
static bool judge_check(
                const CheckWait *wait, Awaited *awaited, const WaitSight *sight, WaitStanding *standing) {
        Count count;

        if (awaited->obstacle == OBSTACLE_REMOVED || awaited->obstacle == OBSTACLE_DISABLED) {
                standing->has_lost_check |= awaited->obstacle == OBSTACLE_REMOVED;
                standing->has_failure = true;
                standing->has_passed = false;
                return false;
        }

        count = count_runs(wait, awaited, sight);
        if (count.n_fresh < count.needed) {
                awaited->obstacle = OBSTACLE_PROBES;
                standing->has_failure |= awaited->failure && awaited->failure->kind != WAIT_VOTE_UNABLE;
        } else
                awaited->obstacle = awaited->state == CHECK_UP ? OBSTACLE_NONE : OBSTACLE_STATE;
        if (count.n_able < count.needed && !standing->blind)
                standing->blind = check_of(awaited)->name;
        standing->has_passed &= awaited->obstacle == OBSTACLE_NONE;
        return count.n_complete >= count.needed && awaited->state == CHECK_UP;
}

/* Returns whether all checks have passed, however long ago. */
static bool judge_all(const CheckWait *wait, const WaitSight *sight, WaitStanding *ret) {
        bool all_have_passed = true;

        *ret = (WaitStanding){ .has_passed = true };
        FOREACH (Awaited, awaited, wait->all)
                all_have_passed &= judge_check(wait, awaited, sight, ret);
        return all_have_passed;
}

WaitStanding check_wait_judge(CheckWait *wait, const WaitSight *sight) {
        WaitStanding standing;

        assert(wait);
        assert(sight);

        follow_value(wait, sight);
        if (!judge_all(wait, sight, &standing))
                wait->fresh_from = 0;
        else if (wait->fresh_from == 0) {
                wait->fresh_from = MAX(usec_sub(sight->now, WAIT_PAUSE_USEC), 1);
                (void) judge_all(wait, sight, &standing);
        }
        return standing;
}

/* ---- requests and votes ---- */

/* Without an extra probe, the answer may take a whole interval. */
static bool is_overdue(const Run *run, const Check *check, usec_t now) {
        return run->n_open > 0 && !run->keeps_pace &&
               now >= usec_add(run->asked_at, check_timeout(check) + ANSWER_SLACK_USEC);
}

/* The check that has waited longest comes first. */
static int compare_due(const void *a, const void *b, void *node_id) {
        const usec_t x = find_run(*(Awaited *const *) a, node_id)->due;
        const usec_t y = find_run(*(Awaited *const *) b, node_id)->due;

        return x < y ? -1 : x > y;
}

static WaitAsk *ask(const Awaited *awaited, Run *run, usec_t now, uint64_t number) {
        run->open[run->n_open++] = number;
        run->asked_at = now;
        return wait_ask_copy(&(WaitAsk){ .number = number,
                        .check = check_of(awaited)->id,
                        .revision = check_of(awaited)->revision,
                        .is_first = !run->has_probed,
                        .keeps_pace = run->keeps_pace });
}

/* A node gets only WAIT_BATCH_MAX probes at a time, so that its regular ones stay on time. */
GPtrArray *check_wait_take_asks(CheckWait *wait, const char *node_id, usec_t now, uint64_t *last_number) {
        GPtrArray *asks = g_ptr_array_new_with_free_func(wait_ask_free_item);
        g_autoptr(GPtrArray) due = g_ptr_array_new();
        unsigned n_open = 0;

        FOREACH (Awaited, awaited, wait->all) {
                Run *run = find_run(awaited, node_id);

                if (!run || run->rank < 0)
                        continue;
                if (is_overdue(run, check_of(awaited), now)) {
                        run_lose_answer(run);
                        run->is_unable = true;
                }
                n_open += run->keeps_pace ? 0 : run->n_open;
                if (run_wants_probe(run, wait->fresh_from, now))
                        g_ptr_array_add(due, awaited);
        }
        if (n_open + due->len > WAIT_BATCH_MAX)
                g_ptr_array_sort_with_data(due, compare_due, (char *) node_id);
        for (unsigned i = 0; i < due->len && n_open + i < WAIT_BATCH_MAX; i++)
                g_ptr_array_add(asks,
                                ask(due->pdata[i], find_run(due->pdata[i], node_id), now, ++*last_number));
        return asks;
}

/* A failure of the target says more than an abstention, and that says more than the fault of a node. */
static void keep_failure(Awaited *awaited, const WaitVote *vote) {
        static_assert(WAIT_VOTE_FAILED < WAIT_VOTE_ABSTAINED && WAIT_VOTE_ABSTAINED < WAIT_VOTE_UNABLE);

        if (awaited->failure && awaited->failure->kind < vote->kind)
                return;
        (void) wait_vote_free(awaited->failure);
        awaited->failure = wait_vote_copy(vote);
}

void check_wait_take_vote(CheckWait *wait, const char *node_id, const WaitVote *vote, usec_t now) {
        Awaited *awaited = g_hash_table_lookup(wait->by_id, vote->check);
        Run *run = awaited ? find_run(awaited, node_id) : nullptr;

        if (!run || !run_close_request(run, vote->number))
                return;
        if (vote->probe > 0 && vote->probe == run->last_probe) /* it has waited for its server meanwhile */
                return;

        run->last_probe = vote->probe;
        run->is_unable = vote->kind == WAIT_VOTE_MISSED || vote->kind == WAIT_VOTE_UNABLE;
        if (vote->kind == WAIT_VOTE_MISSED) {
                run->due = MAX(run->due, now);
                return;
        }

        run->has_probed = true;
        run->keeps_pace = vote->keeps_pace;
        if (vote->kind == WAIT_VOTE_PASSED) {
                run->n_passed++;
                run->passed_at = now;
                run->due = MAX(run->due, run->n_passed < FIRST_RUN ? run->asked_at + SPREAD_USEC : now);
                return;
        }
        /* An abstention ends the run too, because a busy node abstains instead of a failure. */
        run->n_passed = 0;
        run->n_failures++;
        run->due = MAX(usec_add(run->asked_at, WAIT_PAUSE_USEC), usec_add(now, vote->pause));
        keep_failure(awaited, vote);
}

void check_wait_lose_votes(CheckWait *wait, const char *node_id) {
        FOREACH (const Awaited, awaited, wait->all) {
                Run *run = find_run(awaited, node_id);

                if (run && run->n_open > 0)
                        run_lose_answer(run);
        }
}

/* ---- the result ---- */

size_t check_wait_n_checks(const CheckWait *wait) {
        return wait->all->len;
}

static const char *describe(const Awaited *awaited) {
        switch (awaited->obstacle) {
        case OBSTACLE_REMOVED:
                return "the check was removed";
        case OBSTACLE_DISABLED:
                return "the check was disabled";
        case OBSTACLE_STATE:
                return "the probe succeeds, but further probes have not confirmed this yet";
        default:
                return awaited->failure && text_is_set(awaited->failure->detail)
                                       ? awaited->failure->detail
                                       : "too few new probes have passed in a row";
        }
}

GPtrArray *check_wait_list_not_up(const CheckWait *wait) {
        GPtrArray *rows = object_list_new(&not_up_type);

        FOREACH (const Awaited, awaited, wait->all)
                if (awaited->obstacle != OBSTACLE_NONE)
                        g_ptr_array_add(rows, not_up_copy(&(NotUp){ .id = check_of(awaited)->id,
                                                              .name = check_of(awaited)->name,
                                                              .state = awaited->state,
                                                              .detail = (char *) describe(awaited) }));
        return rows;
}
