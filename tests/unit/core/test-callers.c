/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What a pipeline gets from a whole cluster: reads that are current, and waits for checks. */

#include <string.h>

#include "../../inside.h"
#include "base/limits.h"
#include "cluster.h"
#include "verdict/check-wait.h"

#define STEP (100 * USEC_PER_MSEC)

typedef struct Answer {
        usec_t at; /* 0: none yet */
        bool is_current;
        ChangeOutcome outcome;
        unsigned n_not_up;
        char text[256]; /* of the refusal, or of the first check that is not up */
} Answer;
static Answer answer;
static usec_t called_at;
static unsigned n_logins[3];

static void note_waited(const WaitedEffect *waited) {
        const NotUp *first = waited->not_up && waited->not_up->len > 0 ? waited->not_up->pdata[0] : nullptr;

        answer = (Answer){ .at = cluster.now, .outcome = waited->outcome };
        answer.n_not_up = first ? waited->not_up->len : 0;
        (void) g_strlcpy(answer.text, first ? first->detail : waited->text ?: "", sizeof answer.text);
}

/* Probes that take a while. */
typedef struct SlowProbe {
        Host *host;
        uint64_t number;
        usec_t ends;
} SlowProbe;
static GQueue slow_probes;
static usec_t probes_take;
static usec_t paused_until; /* the target answers with Retry-After */

static void end_slow_probes(void) {
        const SlowProbe *probe;

        while ((probe = g_queue_peek_head(&slow_probes)) && probe->ends <= cluster.now) {
                core_probed(probe->host->core, cluster_now(), probe->number, observation_new());
                g_free(g_queue_pop_head(&slow_probes));
        }
}

/* Returns false for a target that answers at once, and asks for no pause. */
static bool probe_odd_target(Host *host, uint64_t number) {
        Observation *observation;

        if (probes_take > 0)
                g_queue_push_tail(&slow_probes,
                                g_memdup2(&(SlowProbe){ host, number, cluster.now + probes_take },
                                                sizeof(SlowProbe)));
        if (cluster.now >= paused_until)
                return probes_take > 0;
        observation = observation_new();
        observation->result = OBSERVATION_FAILED;
        observation->detail = g_strdup("status 503");
        observation->keeps_pace = true;
        observation->pause_usec = paused_until - cluster.now;
        core_probed(host->core, cluster_now(), number, observation);
        return true;
}

static bool note_effect(Host *host, const CoreEffect *effect) {
        if (effect->kind == CORE_REFRESHED)
                answer = (Answer){ .at = cluster.now, .is_current = effect->is_current };
        if (effect->kind == CORE_WAITED)
                note_waited(&effect->waited);
        if (effect->kind == CORE_OUTDATE)
                n_logins[host - cluster.hosts]++;
        return effect->kind == CORE_PROBE && probe_odd_target(host, effect->number);
}

static void add_check(const char *name) {
        g_autofree char *json = g_strdup_printf(
                        "{'name':'%s','type':'tcp','target':'%s.example.com:80','tags':['shop']}", name,
                        name);

        assert_done(cluster_change(CHANGE_ADD, "check", nullptr, json));
}

static void begin(unsigned n_nodes) {
        cluster_begin(n_nodes);
        add_check("web");
        cluster_play(MINUTE);
        memset(n_logins, 0, sizeof n_logins);
}

static void set_failing(const char *name) {
        for (unsigned i = 0; i < G_N_ELEMENTS(cluster.hosts); i++)
                cluster.hosts[i].failing = name;
}

static void begin_wait_as(unsigned i, const char *token_id) {
        const WaitRequest request = { .tags = (char *[]){ (char *) "shop", nullptr },
                .timeout = WAIT_DEFAULT_USEC };

        answer = (Answer){};
        called_at = cluster.now;
        (void) core_wait(cluster.hosts[i].core, cluster_now(), &request, token_id);
}

static void begin_wait(unsigned i) {
        begin_wait_as(i, /* token_id= */ nullptr);
}

static void begin_read(unsigned i) {
        answer = (Answer){};
        called_at = cluster.now;
        (void) core_refresh(cluster.hosts[i].core, cluster_now(), API_REFRESH_USEC);
}

/* Returns the time since the call. */
static usec_t await_answer(void) {
        while (answer.at == 0 && cluster.now < called_at + 2 * MINUTE) {
                cluster_play(STEP);
                end_slow_probes();
        }
        g_assert_cmpuint(answer.at, >, 0);
        return answer.at - called_at;
}

static bool has_passed(void) {
        return answer.at > 0 && answer.outcome == CHANGE_DONE && answer.n_not_up == 0;
}

/* ---- reads ---- */

static void test_read_sees_confirmed_change(void) {
        begin(3);
        cluster.hosts[2].stalled_until = cluster.now + 3 * SEC;
        add_check("new");
        g_assert_null(value_check(core_value(cluster.hosts[2].core), "new"));

        begin_read(2);
        (void) await_answer();
        g_assert_true(answer.is_current);
        g_assert_nonnull(value_check(core_value(cluster.hosts[2].core), "new"));
        cluster_end();
}

static void test_read_of_node_that_is_cut_off(void) {
        begin(3);
        for (unsigned i = 0; i < 3; i++) {
                cluster.hosts[i].is_cut_off = true;
                cluster_play(10 * SEC);
                begin_read(i);
                g_assert_cmpuint(await_answer(), <=, API_REFRESH_USEC);
                g_assert_false(answer.is_current);
                cluster.hosts[i].is_cut_off = false;
                cluster_play(MINUTE);
        }
        cluster_end();
}

static void test_read_writes_nothing(void) {
        uint64_t seq;

        begin(3);
        seq = consensus_committed_seq(core_consensus(cluster.hosts[0].core));
        for (unsigned i = 0; i < 3; i++) {
                begin_read(i);
                g_assert_cmpuint(await_answer(), <, STEP);
                g_assert_true(answer.is_current);
        }
        g_assert_cmpuint(consensus_committed_seq(core_consensus(cluster.hosts[0].core)), ==, seq);
        cluster_end();
}

/* ---- the target ---- */

static void test_healthy_target(const void *data) {
        const unsigned n_nodes = GPOINTER_TO_UINT(data);

        begin(n_nodes);
        for (unsigned i = 0; i < n_nodes; i++) {
                begin_wait(i);
                g_assert_cmpuint(await_answer(), <=, 5 * SEC);
                g_assert_true(has_passed());
        }
        for (unsigned i = 0; i < n_nodes; i++)
                g_assert_cmpuint(n_logins[i], ==, n_nodes);
        cluster_end();
}

/* The node with the wait does not have the check yet. */
static void test_new_check(void) {
        Change *change = change_copy(&(Change){ .id = (char *) "put",
                        .kind = CHANGE_ADD,
                        .object_kind = (char *) "check",
                        .body = (char *) "{\"name\":\"new\",\"type\":\"tcp\",\"target\":\"new:80\","
                                         "\"tags\":[\"shop\"]}" });

        begin(3);
        set_failing("new");
        cluster.hosts[2].stalled_until = cluster.now + SEC;
        core_submit(cluster.hosts[0].core, cluster_now(), change, cluster.now + SEC);
        cluster_play(STEP);
        begin_wait(2);
        (void) await_answer();
        g_assert_cmpuint(answer.n_not_up, ==, 1);
        cluster_end();
}

static void test_target_has_just_broken(const void *data) {
        const unsigned n_nodes = GPOINTER_TO_UINT(data);

        begin(n_nodes);
        set_failing("web");
        begin_wait(n_nodes - 1);
        g_assert_cmpuint(await_answer(), >=, WAIT_DEFAULT_USEC);
        g_assert_cmpint(answer.outcome, ==, CHANGE_DONE);
        g_assert_cmpstr(answer.text, ==, "status 404 No such token");
        for (unsigned i = 0; i < n_nodes; i++)
                g_assert_cmpuint(n_logins[i], ==, 1);
        cluster_end();
}

static void test_target_comes_up(const void *data) {
        begin(GPOINTER_TO_UINT(data));
        for (usec_t broken_for = SEC; broken_for < 30 * SEC; broken_for += 4 * SEC) {
                set_failing("web");
                cluster_play(2 * MINUTE);
                begin_wait(0);
                cluster_play(broken_for);
                g_assert_cmpuint(answer.at, ==, 0);
                set_failing(nullptr);
                g_assert_cmpuint(await_answer(), <=, broken_for + 20 * SEC);
                g_assert_true(has_passed());
        }
        cluster_end();
}

static void test_slow_target(const void *data) {
        begin(GPOINTER_TO_UINT(data));
        probes_take = 9 * SEC;
        begin_wait(0);
        (void) await_answer();
        g_assert_true(has_passed());
        probes_take = 0;
        g_queue_clear_full(&slow_probes, g_free);
        cluster_end();
}

static void test_retry_after(void) {
        begin(3);
        assert_done(cluster_change(CHANGE_EDIT, "check", "web", "{'interval':'1h'}"));
        paused_until = cluster.now + 12 * SEC;
        begin_wait(1);
        g_assert_cmpuint(await_answer(), <=, 12 * SEC + 20 * SEC);
        g_assert_true(has_passed());
        paused_until = 0;
        cluster_end();
}

/* It works for 3 seconds, and is then broken for as long. */
static void test_crash_loop(void) {
        begin(1);
        for (unsigned phase = 0; phase < 60; phase += 7) {
                begin_wait(0);
                for (unsigned i = phase; answer.at == 0; i++) {
                        set_failing(i % 60 < 30 ? nullptr : "web");
                        cluster_play(STEP);
                }
                g_assert_cmpuint(answer.n_not_up, ==, 1);
                set_failing(nullptr);
                cluster_play(2 * MINUTE);
        }
        cluster_end();
}

static void test_passed_check_breaks_during_wait(void) {
        begin(3);
        add_check("db");
        set_failing("db");
        begin_wait(0);
        cluster_play(10 * SEC);
        set_failing("web");
        (void) await_answer();
        g_assert_cmpuint(answer.n_not_up, ==, 1);
        cluster_end();
}

/* The state stays up, which is the worst case. */
static bool passes_by_luck(unsigned n_nodes, usec_t timeout, GRand *dice) {
        g_autoptr(GPtrArray) checks = g_ptr_array_new();
        WaitSight sight = { .value = cluster_value(), .reachable = UINT64_MAX };
        uint64_t last_number = 0;
        CheckWait *wait;

        g_ptr_array_add(checks, (Check *) value_check(sight.value, "web"));
        wait = check_wait_new(sight.value, checks);
        for (sight.now = MINUTE; sight.now < MINUTE + timeout; sight.now += WAIT_STEP_USEC) {
                if (check_wait_judge(wait, &sight).has_passed)
                        break;
                for (unsigned i = 0; i < n_nodes; i++) {
                        const char *node_id = cluster.hosts[i].id;
                        g_autoptr(GPtrArray) asks =
                                        check_wait_take_asks(wait, node_id, sight.now, &last_number);

                        FOREACH (const WaitAsk, ask, asks) {
                                WaitVote vote = { .number = ask->number, .check = ask->check };

                                vote.kind = g_rand_boolean(dice) ? WAIT_VOTE_PASSED : WAIT_VOTE_FAILED;
                                check_wait_take_vote(wait, node_id, &vote, sight.now);
                        }
                }
        }
        (void) check_wait_free(wait);
        return sight.now < MINUTE + timeout;
}

static void test_half_of_requests_fail(const void *data) {
        const unsigned n_nodes = GPOINTER_TO_UINT(data);
        g_autoptr(GRand) dice = g_rand_new_with_seed(1);
        unsigned n_passed = 0, n_long_passed = 0;

        begin(n_nodes);
        for (unsigned i = 0; i < 400; i++)
                n_passed += passes_by_luck(n_nodes, WAIT_DEFAULT_USEC, dice);
        for (unsigned i = 0; i < 60; i++)
                n_long_passed += passes_by_luck(n_nodes, API_WAIT_MAX_USEC, dice);
        g_test_message("%u of 400 waits have passed, and %u of 60 long ones", n_passed, n_long_passed);
        g_assert_cmpuint(n_passed, <=, 400 / 20);
        g_assert_cmpuint(n_long_passed, <=, 60 / 20);
        cluster_end();
}

/* ---- the nodes ---- */

static void test_election(void) {
        begin(3);
        begin_wait(1);
        cluster_play(500 * USEC_PER_MSEC);
        host_stop(0);
        (void) await_answer();
        g_assert_true(has_passed());
        cluster_end();
}

static void test_no_quorum(void) {
        begin(3);
        set_failing("web");
        begin_wait(2);
        cluster_play(5 * SEC);
        host_stop(0);
        host_stop(1);
        g_assert_cmpuint(await_answer(), <=, 5 * SEC + WAIT_TROUBLE_USEC);
        g_assert_cmpuint(answer.at - called_at, >=, WAIT_TROUBLE_USEC);
        g_assert_cmpint(answer.outcome, ==, CHANGE_NO_QUORUM);
        cluster_end();
}

static void test_node_without_link_to_master(void) {
        begin(3);
        cluster.hosts[2].is_cut_from[0] = true;
        cluster_play(MINUTE);
        begin_wait(2);
        g_assert_cmpuint(await_answer(), <=, 5 * SEC);
        g_assert_true(has_passed());
        cluster_end();
}

static void test_one_node_sees_a_failure(void) {
        begin(3);
        cluster.hosts[1].probes_fail = true;
        begin_wait(1);
        g_assert_cmpuint(await_answer(), <=, 5 * SEC);
        g_assert_true(has_passed());
        cluster_end();
}

/* ---- the caller ---- */

static void test_removed_check(void) {
        begin(3);
        set_failing("web");
        begin_wait(1);
        cluster_play(5 * SEC);
        assert_done(cluster_change(CHANGE_REMOVE, "check", "web", nullptr));
        g_assert_cmpuint(await_answer(), <=, 6 * SEC);
        g_assert_cmpstr(answer.text, ==, "the check was removed");
        cluster_end();
}

static void test_removed_token(void) {
        begin(3);
        set_failing("web");
        cluster_add_token("deploy", "'allow':['test'],'tags':['shop']");
        begin_wait_as(2, "deploy");
        cluster_play(5 * SEC);
        g_assert_cmpuint(answer.at, ==, 0);
        assert_done(cluster_change(CHANGE_REMOVE_TOKEN, "token", "deploy", nullptr));
        g_assert_cmpuint(await_answer(), <=, 6 * SEC);
        g_assert_cmpint(answer.outcome, ==, CHANGE_FORBIDDEN);
        cluster_end();
}

static void add_for_one_and_three(const char *name, GTestDataFunc test) {
        g_autofree char *one = g_strconcat(name, "/one-node", nullptr);
        g_autofree char *three = g_strconcat(name, "/three-nodes", nullptr);

        g_test_add_data_func(one, GUINT_TO_POINTER(1), test);
        g_test_add_data_func(three, GUINT_TO_POINTER(3), test);
}

int main(int argc, char *argv[]) {
        g_test_init(&argc, &argv, nullptr);
        cluster_election = ELECTION_QUICK;
        cluster_options.intercept = note_effect;

        g_test_add_func("/callers/read/confirmed-change", test_read_sees_confirmed_change);
        g_test_add_func("/callers/read/cut-off", test_read_of_node_that_is_cut_off);
        g_test_add_func("/callers/read/writes-nothing", test_read_writes_nothing);
        add_for_one_and_three("/callers/wait/healthy", test_healthy_target);
        add_for_one_and_three("/callers/wait/just-broken", test_target_has_just_broken);
        add_for_one_and_three("/callers/wait/comes-up", test_target_comes_up);
        add_for_one_and_three("/callers/wait/half-fail", test_half_of_requests_fail);
        add_for_one_and_three("/callers/wait/slow", test_slow_target);
        g_test_add_func("/callers/wait/retry-after", test_retry_after);
        g_test_add_func("/callers/wait/crash-loop", test_crash_loop);
        g_test_add_func("/callers/wait/new-check", test_new_check);
        g_test_add_func("/callers/wait/breaks-meanwhile", test_passed_check_breaks_during_wait);
        g_test_add_func("/callers/wait/election", test_election);
        g_test_add_func("/callers/wait/no-quorum", test_no_quorum);
        g_test_add_func("/callers/wait/through-a-peer", test_node_without_link_to_master);
        g_test_add_func("/callers/wait/one-bad-path", test_one_node_sees_a_failure);
        g_test_add_func("/callers/wait/removed-check", test_removed_check);
        g_test_add_func("/callers/wait/removed-token", test_removed_token);
        return g_test_run();
}
