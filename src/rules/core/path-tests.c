/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Holds the failures of checks behind a line back, and tests their path. verdict/line.h has the rule.
 *
 * A path has one test at a time, and at most one a second. A test that passes serves the failures that ended
 * before it began. One that does not pass serves all that wait. */

#include <assert.h>
#include <string.h>

#include "cluster/paths.h"
#include "cluster/secret-tries.h"
#include "cluster/voters.h"
#include "core/state.h"
#include "verdict/line.h"

constexpr usec_t LOOK_AGAIN_USEC = 2 * USEC_PER_SEC; /* at a target that must fail several times */

typedef struct HeldFailure {
        uint64_t number; /* of its RunningProbe, which an edit may have cancelled since */
        Record *check;
        Observation *observation;
        bool is_served; /* by the test that runs */
} HeldFailure;

typedef struct PathWatch {
        Record *path;
        LineState *line;
        GQueue held;     /* of HeldFailure, oldest first */
        uint64_t number; /* of the test that runs; 0: none */
        usec_t test_at;  /* CLOCK_BOOTTIME of the next test, at the earliest */
} PathWatch;

struct PathTests {
        GHashTable *watches; /* ID of a path -> PathWatch */
        GPtrArray *busy;     /* the watches with a failure or a test */
        usec_t back_at;      /* as in OwnEnd */
};

/* ---- lifecycle ---- */

static void held_failure_free(void *p) {
        HeldFailure *held = p;

        (void) record_unref(held->check);
        (void) observation_free(held->observation);
        g_free(held);
}

static void watch_free(void *p) {
        PathWatch *watch = p;

        (void) record_unref(watch->path);
        (void) line_state_free(watch->line);
        g_queue_clear_full(&watch->held, held_failure_free);
        g_free(watch);
}

PathTests *path_tests_new(void) {
        PathTests *tests = g_new0(PathTests, 1);

        tests->watches = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, watch_free);
        tests->busy = g_ptr_array_new();
        return tests;
}

PathTests *path_tests_free(PathTests *tests) {
        g_hash_table_unref(tests->watches);
        g_ptr_array_unref(tests->busy);
        g_free(tests);
        return nullptr;
}

static PathWatch *watch_of(Core *core, const char *path_id) {
        PathWatch *watch = g_hash_table_lookup(core->path_tests->watches, path_id);
        Record *path = record_ref((Record *) value_find(core->value, RECORD_CHECK, path_id));

        if (!watch) {
                watch = g_new0(PathWatch, 1);
                watch->line = line_state_new();
                (void) g_hash_table_insert(core->path_tests->watches, g_strdup(path_id), watch);
        }
        (void) record_unref(watch->path);
        watch->path = path;
        return watch;
}

static bool is_busy(const PathWatch *watch) {
        return watch->number != 0 || watch->held.length > 0;
}

static gboolean is_needless(void *path_id, void *watch, void *value) {
        const Check *path = value_object(value, RECORD_CHECK, path_id);

        return !is_busy(watch) && !(path && check_is_path(value, path));
}

void path_tests_follow_checks(Core *core) {
        (void) g_hash_table_foreach_remove(core->path_tests->watches, is_needless, core->value);
}

/* ---- results of the checks ---- */

/* All nodes vote on a job, also those that have never reached its path. These go by the path's state. */
bool path_tests_are_needed(const Core *core, const Check *check, const Observation *observation) {
        const Check *path = check_path(core->value, check);

        if (!path || !result_needs_path_test(check, observation))
                return false;
        return check->type != CHECK_BEAT || votes_on_check(core->value, path, core->node_id);
}

void path_tests_hold(Core *core, const RunningProbe *running, Observation *failure_consumed) {
        PathWatch *watch = watch_of(core, check_path(core->value, running->check->object)->id);
        HeldFailure *held = g_new0(HeldFailure, 1);

        held->number = running->number;
        held->check = record_ref(running->check);
        held->observation = failure_consumed;
        if (!is_busy(watch))
                g_ptr_array_add(core->path_tests->busy, watch);
        g_queue_push_tail(&watch->held, held);
}

static void release(Core *core, Instant now, PathWatch *watch, GList *link) {
        HeldFailure *held = link->data;

        g_queue_delete_link(&watch->held, link);
        if (!is_busy(watch))
                (void) g_ptr_array_remove(core->path_tests->busy, watch);
        probing_release(core, now, held->number, TAKE_PTR(held->observation));
        held_failure_free(held);
}

/* Otherwise the older failure would become the newer vote. */
static void release_overtaken(Core *core, Instant now, PathWatch *watch, const char *check_id) {
        for (GList *link = watch->held.head, *next; link; link = next) {
                const HeldFailure *held = link->data;

                next = link->next;
                if (!g_str_equal(held->observation->check_id, check_id))
                        continue;
                result_leave_untested(held->observation, watch->path->object);
                release(core, now, watch, link);
        }
}

void path_tests_note_return(Core *core, Instant now) {
        core->path_tests->back_at = now.boottime;
}

/* The first failure counts, but the test of the uplink ends before the second round can confirm it. */
static void test_uplink(Core *core, Instant now, const Check *path, bool is_up, const Observation *result) {
        const bool fails = result->result == OBSERVATION_FAILED;
        const UplinkNeed need = !fails  ? UPLINK_NEEDED_LATER
                                : is_up ? UPLINK_NEEDED_AT_ONCE
                                        : UPLINK_NEEDED_NOW;

        if (uplink_begin_test(core->uplink, core->value, path->id, need, now.boottime))
                (void) core_emit(core, CORE_TEST_UPLINK);
}

void path_tests_judge_path(Core *core, Instant now, const Check *check, Observation *result) {
        OwnEnd own = { .now = now.boottime, .back_at = core->path_tests->back_at };
        const CheckStatus *status;
        CheckState state;

        if (!check_is_path(core->value, check))
                return;
        status = value_object(core->value, RECORD_STATUS, check->id);
        state = status ? status->state : CHECK_UNKNOWN;
        /* A tunnel needs the uplink. Another path may be the router of that uplink, whose failure counts. */
        if (value_n_voters(core->value) == 1 && path_is_tunnel(core->value, check)) {
                own.lacks_uplink = uplink_lost_since(core->uplink, core->value) > 0;
                test_uplink(core, now, check, state == CHECK_UP && !own.lacks_uplink, result);
        }
        line_state_judge_path(watch_of(core, check->id)->line, &own, state, result);
}

void path_tests_note_result(Core *core, Instant now, const Check *check, const Observation *observation) {
        const Check *path = check_path(core->value, check);
        PathWatch *watch = path ? g_hash_table_lookup(core->path_tests->watches, path->id) : nullptr;

        if (observation->result == OBSERVATION_ABSTAINED)
                return;
        if (watch) {
                line_state_forget_failures(watch->line, check->id);
                release_overtaken(core, now, watch, check->id);
        } else if (check_is_path(core->value, check))
                line_state_note_probe(watch_of(core, check->id)->line, check, observation);
}

/* ---- tests ---- */

static void start_test(Core *core, Instant now, PathWatch *watch) {
        CoreEffect *effect = core_emit(core, CORE_PROBE);

        watch->number = effect->number = ++core->last_number;
        watch->test_at = now.boottime + PATH_TEST_SPACING_USEC;
        effect->probe.check = record_ref(watch->path);
        effect->probe.due = now.boottime;
        effect->probe.fence = secret_fence_of(core->value, watch->path->object, core->node_id);
        effect->probe.is_path_test = true;
        for (GList *link = watch->held.head; link; link = link->next)
                ((HeldFailure *) link->data)->is_served = true;
}

bool path_tests_decide(Core *core, Instant now) {
        FOREACH (PathWatch, watch, core->path_tests->busy)
                if (watch->number == 0 && watch->test_at <= now.boottime) {
                        start_test(core, now, watch);
                        return true;
                }
        return false;
}

usec_t path_tests_deadline(const Core *core) {
        usec_t deadline = USEC_INFINITY;

        FOREACH (const PathWatch, watch, core->path_tests->busy)
                if (watch->number == 0)
                        deadline = MIN(deadline, watch->test_at);
        return deadline;
}

static void judge(const Core *core, Instant now, const PathWatch *watch, const Observation *test,
                const HeldFailure *held) {
        const CheckStatus *status = value_object(core->value, RECORD_STATUS, held->check->id);
        Observation *result = held->observation;
        const bool was_vote = result->result != OBSERVATION_ABSTAINED;
        bool needs_repeat;

        line_state_judge(watch->line, watch->path->object, test, held->check->object,
                        status ? status->state : CHECK_UNKNOWN, result);
        needs_repeat = was_vote && result->result == OBSERVATION_ABSTAINED && test->result == OBSERVATION_OK;
        if (needs_repeat && !result->keeps_pace)
                result->look_again_usec = now.boottime + LOOK_AGAIN_USEC;
}

static void end_test(Core *core, Instant now, PathWatch *watch, const Observation *test) {
        /* The path's own probe may be minutes away, and its DOWN must explain the abstentions. */
        if (test->result == OBSERVATION_FAILED && !line_state_is_failing(watch->line))
                schedule_hasten(core->schedule, watch->path->id, now.boottime);
        line_state_note_probe(watch->line, watch->path->object, test);

        while (watch->held.head) {
                const HeldFailure *held = watch->held.head->data;

                if (test->result == OBSERVATION_OK && !held->is_served)
                        break;
                judge(core, now, watch, test, held);
                release(core, now, watch, watch->held.head);
        }
        watch->number = 0;
        if (!is_busy(watch))
                (void) g_ptr_array_remove(core->path_tests->busy, watch);
}

bool path_tests_probed(Core *core, Instant now, uint64_t number, const Observation *test) {
        assert(number != 0);

        FOREACH (PathWatch, watch, core->path_tests->busy)
                if (watch->number == number) {
                        end_test(core, now, watch, test);
                        return true;
                }
        return false;
}
