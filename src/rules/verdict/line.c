/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/line.h"

#include <assert.h>

#include "model/proxy.h"
#include "model/reason.h"
#include "verdict/ballot.h"

constexpr unsigned PROBES_KEPT = 40;
constexpr unsigned FAILURES_PER_TROUBLE = 3;
constexpr unsigned FAILURES_MAX = 20;
constexpr unsigned SLOW_SHARE_OF_TIMEOUT = 10;
constexpr usec_t RETURN_LOOK_USEC = 5 * USEC_PER_SEC;

struct LineState {
        uint64_t troubles; /* one bit for each probe of the path; the lowest is the last */
        bool is_failing;
        usec_t passed_at;
        GHashTable *failures; /* check ID -> how many in a row, each with a good test */
};

LineState *line_state_new(void) {
        LineState *line = g_new0(LineState, 1);

        line->failures = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, nullptr);
        return line;
}

LineState *line_state_free(LineState *line) {
        if (!line)
                return nullptr;

        g_hash_table_unref(line->failures);
        g_free(line);
        return nullptr;
}

void line_state_note_probe(LineState *line, const Check *path, const Observation *probe) {
        const bool fails = probe->result == OBSERVATION_FAILED;
        const bool is_slow = probe->total > check_timeout(path) / SLOW_SHARE_OF_TIMEOUT;
        const bool is_trouble = fails ? !line->is_failing : is_slow;

        if (probe->result == OBSERVATION_ABSTAINED)
                return;
        line->troubles = (line->troubles << 1 | is_trouble) & ((UINT64_C(1) << PROBES_KEPT) - 1);
        line->is_failing = fails;
        if (fails)
                g_hash_table_remove_all(line->failures);
}

bool line_state_is_failing(const LineState *line) {
        return line->is_failing;
}

void line_state_forget_failures(LineState *line, const char *check_id) {
        (void) g_hash_table_remove(line->failures, check_id);
}

/* A dead tunnel makes the node abstain by itself. The test then lets it name the line. */
static bool may_lack_tunnel(const Check *check, const Observation *abstention) {
        const ReasonKind kind = abstention->reason ? abstention->reason->kind : REASON_OTHER;

        return proxy_is_set(check->proxy) && !abstention->keeps_pace && kind != REASON_OVERLOADED &&
               kind != REASON_STALLED;
}

bool result_needs_path_test(const Check *check, const Observation *result) {
        if (check->type == CHECK_BEAT) /* a job that reports its own failure has used the line for that */
                return result->result == OBSERVATION_FAILED && reason_is_missing_beat(result->reason);
        if (result->result == OBSERVATION_ABSTAINED)
                return may_lack_tunnel(check, result);
        return result->result == (check->invert ? OBSERVATION_OK : OBSERVATION_FAILED);
}

/* What the probe has seen may come from the line, so it must not describe the target. */
static void abstain(Observation *result, const Reason *reason) {
        result->result = OBSERVATION_ABSTAINED;
        observation_set_reason(result, reason);
        result->failed_step = LOGIN_STEP_NONE;
        result->next_login = 0;
        g_clear_pointer(&result->excerpt, g_free);
        result->facts = server_facts_free(result->facts);
}

void line_state_judge_path(LineState *line, const OwnEnd *own, CheckState state, Observation *result) {
        const bool may_return = line->passed_at < own->back_at && own->now < own->back_at + LINE_RETURN_USEC;

        if (result->result == OBSERVATION_OK)
                line->passed_at = own->now;
        if (result->result != OBSERVATION_FAILED)
                return;
        if (own->lacks_uplink)
                abstain(result, &(Reason){ .kind = REASON_NO_INTERNET });
        else if (may_return && state == CHECK_UP) {
                abstain(result, &(Reason){ .fault = FAULT_NODE,
                                                .text = (char *) "this node was away, and the line has not "
                                                                 "returned yet" });
                result->look_again_usec = own->now + RETURN_LOOK_USEC;
        }
}

void result_leave_untested(Observation *result, const Check *path) {
        if (result->result != OBSERVATION_ABSTAINED)
                abstain(result, &(Reason){ .kind = REASON_PATH_POOR, .subject = path->name });
}

void result_follow_test(Observation *result, const Check *path, const Observation *test) {
        const bool is_node_unable = test->result == OBSERVATION_ABSTAINED && test->reason;

        if (is_node_unable)
                abstain(result, test->reason);
        else if (test->result != OBSERVATION_OK)
                abstain(result, &(Reason){ .kind = REASON_PATH_FAILS, .subject = path->name });
}

/* A job retries its beat by itself. Nothing is known of the cause of an inverted pass, or of a plug-in. */
static bool may_be_packet_loss(const Check *check, const Observation *result) {
        const bool is_answer = reason_says_more(result->reason, &(Reason){ .kind = REASON_TIMEOUT });

        if (check->type == CHECK_BEAT)
                return false;
        return !is_answer || reason_measures_time(result->reason) || check->type == CHECK_ICMP ||
               check->type == CHECK_EXEC;
}

static unsigned failures_needed(const LineState *line) {
        const unsigned n_troubles = (unsigned) __builtin_popcountll(line->troubles);

        return MIN(1 + FAILURES_PER_TROUBLE * n_troubles, FAILURES_MAX);
}

static unsigned count_failure(LineState *line, const char *check_id) {
        const unsigned before = GPOINTER_TO_UINT(g_hash_table_lookup(line->failures, check_id));
        const unsigned n = MIN(before + 1, FAILURES_MAX);

        (void) g_hash_table_replace(line->failures, g_strdup(check_id), GUINT_TO_POINTER(n));
        return n;
}

void line_state_judge(LineState *line, const Check *path, const Observation *test, const Check *check,
                CheckState state, Observation *result) {
        assert(check->id);

        result_follow_test(result, path, test);
        if (result->result == OBSERVATION_ABSTAINED)
                return;
        if (count_failure(line, check->id) >= failures_needed(line))
                return;
        if (observation_contradicts(result, state) && may_be_packet_loss(check, result))
                abstain(result, &(Reason){ .kind = REASON_PATH_POOR, .subject = path->name });
}

/* A test may be under way already, and the next one may be slow. */
usec_t path_test_duration(const Check *path) {
        return path ? MAX(check_timeout(path), PATH_TEST_SPACING_USEC) + check_timeout(path) : 0;
}
