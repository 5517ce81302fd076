/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Pipelines that call any node and wait for checks, and the judge of the answers. It knows which changes
 * were confirmed before a call, and which probes began after it. */

#include "base/limits.h"
#include "base/majority.h"
#include "cluster/voters.h"
#include "oracle.h"

constexpr unsigned GOOD_PROBES_MIN = 7; /* of one voter: docs/api.md */

typedef struct SimCall {
        int node;
        unsigned life;
        uint64_t number; /* of the core */
        usec_t began;
        uint64_t next_change; /* all before it were confirmed when the call began */
        bool is_answered;
        char *check_id;             /* NULL: it is no wait */
        unsigned n_good[NODES_MAX]; /* probes of that check which began after the call */
} SimCall;

void call_free(void *data) {
        SimCall *call = data;

        g_free(call->check_id);
        g_free(call);
}

/* ---- the callers ---- */

static uint64_t next_unconfirmed(const Sim *sim) {
        uint64_t next = 0;

        FOREACH (const SimAsked, asked, sim->asked_list)
                if (asked->answered && asked->outcome == CHANGE_DONE && asked->number > 0)
                        next = MAX(next, asked->number + 1);
        return next;
}

/* From the newest value, which the node may lack. NULL: there is none. */
static const Check *some_check(Sim *sim) {
        size_t n;
        Record *const *records = value_slice(sim->oracle->newest, RECORD_CHECK, &n);
        const Check *check = n > 0 ? records[sim_random(sim, n)]->object : nullptr;

        return check && check_has_probe(check) ? check : nullptr;
}

static SimCall *call_node(Sim *sim, SimNode *node, const Check *check, usec_t timeout) {
        SimCall *call = g_new(SimCall, 1);

        *call = (SimCall){ .node = node->index,
                .life = node->life,
                .began = sim->now,
                .next_change = next_unconfirmed(sim),
                .check_id = check ? g_strdup(check->id) : nullptr };
        g_ptr_array_add(sim->calls, call);
        if (check)
                call->number = core_wait(node->core, node_now(sim, node),
                                &(WaitRequest){ .checks = (char *[]){ call->check_id, nullptr },
                                                .timeout = timeout },
                                /* token_id= */ nullptr);
        else
                call->number = core_refresh(node->core, node_now(sim, node), API_REFRESH_USEC);
        sim_say(sim, node, "is called: %s%s (call %" G_GUINT64_FORMAT ")", check ? "a wait for " : "a read",
                        call->check_id ?: "", call->number);
        node_carry_out(sim, node);
        return call;
}

void callers_call(Sim *sim) {
        SimNode *node = &sim->nodes[sim_random(sim, sim->n_nodes)];

        if (node_runs(sim, node))
                (void) call_node(sim, node, sim_chance(sim, 40) ? some_check(sim) : nullptr,
                                (1 + sim_random(sim, 20)) * USEC_PER_SEC);
}

/* ---- the judge ---- */

void callers_probed(Sim *sim, const SimNode *node, const SimProbe *probe) {
        FOREACH (SimCall, call, sim->calls)
                if (g_strcmp0(call->check_id, probe->check->id) == 0 && probe->began >= call->began)
                        call->n_good[node->index] += probe->result == OBSERVATION_OK;
}

static void judge_age(Sim *sim, const SimNode *node, const SimCall *call) {
        (void) finding(FOUND_CURRENT_ANSWER, call->next_change > 0);
        if (value_meta(core_value(node->core))->next_change < call->next_change)
                sim_fail(sim, "n%d answers a call without a change that was confirmed before", node->index);
}

static void judge_pass(Sim *sim, const SimNode *node, const SimCall *call) {
        const Value *value = core_value(node->core);
        const Check *check = value_object(value, RECORD_CHECK, call->check_id);
        size_t n_voters = 0, n_convinced = 0;

        (void) finding(FOUND_PASSED_WAIT, true);
        if (!check || check->disabled) {
                sim_fail(sim, "n%d passes a wait for a check that is not probed", node->index);
                return;
        }
        for (size_t rank = 0; rank < value_n_voters(value); rank++) {
                const char *id = value_voter(value, rank);
                const SimNode *voter = sim_find(sim, id);

                if (!voters_include(check_probers(value, check), (int) rank) ||
                                core_upgrade_of(node->core, id) == UPGRADE_MISSING)
                        continue;
                n_voters++;
                n_convinced += voter && call->n_good[voter->index] >= GOOD_PROBES_MIN;
        }
        if (n_convinced < majority_of(n_voters))
                sim_fail(sim, "n%d passes a wait for %s, although only %zu of %zu voters have seen it work",
                                node->index, check->id, n_convinced, n_voters);
}

static SimCall *find_call(const Sim *sim, const SimNode *node, uint64_t number) {
        FOREACH (SimCall, call, sim->calls)
                if (call->node == node->index && call->life == node->life && call->number == number)
                        return call->is_answered ? nullptr : call;
        return nullptr;
}

void callers_answered(Sim *sim, SimNode *node, const CoreEffect *effect) {
        SimCall *call = find_call(sim, node, effect->number);
        const bool is_wait = effect->kind == CORE_WAITED;
        const bool is_available = is_wait ? effect->waited.outcome != CHANGE_NO_QUORUM : effect->is_current;
        const bool has_passed =
                        is_wait && effect->waited.outcome == CHANGE_DONE && effect->waited.not_up->len == 0;

        if (!call) {
                sim_fail(sim, "n%d answers a call twice, or one that nobody made", node->index);
                return;
        }
        call->is_answered = true;
        sim_say(sim, node, "answers call %" G_GUINT64_FORMAT ": %s", call->number,
                        has_passed ? "all is up" : (is_available ? "current" : "unavailable"));
        (void) finding(FOUND_UNAVAILABLE, !is_available);
        if (is_available)
                judge_age(sim, node, call);
        if (has_passed)
                judge_pass(sim, node, call);
}

static const gint64 *place_of(const Sim *sim, const SimAsked *asked) {
        return g_hash_table_lookup(sim->oracle->places, asked->id);
}

/* Whatever its answer was, a change must not be made after one that its user has asked for since. */
static void judge_order(Sim *sim, const SimAsked *early) {
        const gint64 *place = place_of(sim, early);

        if (!place || !early->answered)
                return;
        for (unsigned i = early->n_asked_before_answer; i < sim->asked_list->len; i++) {
                const SimAsked *late = sim->asked_list->pdata[i];

                if (place_of(sim, late) && *place_of(sim, late) < *place)
                        sim_fail(sim, "%s was made after %s, which was asked for after its answer",
                                        early->id, late->id);
        }
}

void callers_judge(Sim *sim) {
        FOREACH (const SimAsked, asked, sim->asked_list)
                judge_order(sim, asked);
        FOREACH (const SimCall, call, sim->calls) {
                const SimNode *node = &sim->nodes[call->node];

                if (!call->is_answered && node->up && node->life == call->life)
                        sim_fail(sim, "n%d never answers call %" G_GUINT64_FORMAT, node->index,
                                        call->number);
        }
}
