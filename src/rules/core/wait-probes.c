/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* A voter's part in the waits of all nodes. It answers each request with the result of the next probe that
 * begins. That is an ordinary probe, so it keeps its distance from the others of its server, and is also a
 * vote on the state. */

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "cluster/voters.h"
#include "core/state.h"
#include "model/reason.h"
#include "verdict/messages.h"
#include "wire/codec.h"

constexpr unsigned ASKERS_MAX = 128; /* for one probe; a wait that is displaced asks again */

typedef struct WaitAsker {
        uint64_t number;
        char node_id[];
} WaitAsker;

static int compare_texts(const void *a, const void *b, void *userdata) {
        return strcmp(a, b);
}

static void list_free(void *list) {
        g_ptr_array_unref(list);
}

void wait_probes_init(WaitProbes *probes) {
        probes->askers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, list_free);
        probes->votes = g_tree_new_full(compare_texts, /* key_compare_data= */ nullptr, g_free, list_free);
}

void wait_probes_done(WaitProbes *probes) {
        g_hash_table_unref(probes->askers);
        g_tree_unref(probes->votes);
}

/* ---- answers ---- */

static void add_vote(Core *core, const char *node_id, const WaitVote *vote) {
        GPtrArray *votes = g_tree_lookup(core->wait_probes.votes, node_id);

        if (!votes) {
                votes = g_ptr_array_new_with_free_func(wait_vote_free_item);
                g_tree_insert(core->wait_probes.votes, g_strdup(node_id), votes);
        }
        g_ptr_array_add(votes, wait_vote_copy(vote));
}

static WaitVoteKind kind_of(const Observation *observation) {
        if (!observation)
                return WAIT_VOTE_MISSED;
        if (observation->result != OBSERVATION_ABSTAINED)
                return observation->result == OBSERVATION_OK ? WAIT_VOTE_PASSED : WAIT_VOTE_FAILED;
        return observation->reason && reason_fault(observation->reason) == FAULT_NODE ? WAIT_VOTE_UNABLE
                                                                                      : WAIT_VOTE_ABSTAINED;
}

void wait_probes_end(Core *core, const RunningProbe *running, const Observation *observation) {
        WaitVote vote = { .check = (char *) running->check->id, .kind = kind_of(observation) };

        assert(!running->askers || core->wait_probes.n_running > 0); /* each probe ends once */

        if (observation) {
                vote.probe = running->number;
                vote.pause = observation->pause_usec;
                vote.keeps_pace = observation->keeps_pace && vote.pause == 0;
                vote.detail = observation->detail;
        }
        core->wait_probes.n_running -= running->askers != nullptr;
        FOREACH (const WaitAsker, asker, running->askers) {
                vote.number = asker->number;
                add_vote(core, asker->node_id, &vote);
        }
}

static void send_votes(Core *core, const char *node_id, const GPtrArray *votes) {
        for (unsigned i = 0; i < votes->len; i += WAIT_BATCH_MAX) {
                GPtrArray some = { .pdata = votes->pdata + i, .len = MIN(votes->len - i, WAIT_BATCH_MAX) };

                (void) core_send(core, node_id, METHOD_WAIT_VOTES, &wait_votes_type,
                                &(WaitVotes){ .votes = &some });
        }
}

bool wait_probes_decide(Core *core, Instant now) {
        GTreeNode *first = g_tree_node_first(core->wait_probes.votes);
        const char *node_id = first ? g_tree_node_key(first) : nullptr;

        if (!first)
                return false;
        if (g_str_equal(node_id, core->node_id))
                waits_take_votes(core, node_id, g_tree_node_value(first), now.boottime);
        else
                send_votes(core, node_id, g_tree_node_value(first));
        (void) g_tree_remove(core->wait_probes.votes, node_id);
        return true;
}

/* ---- requests ---- */

static void add_asker(Core *core, const char *node_id, const WaitAsk *ask) {
        GPtrArray *askers = g_hash_table_lookup(core->wait_probes.askers, ask->check);
        WaitAsker *asker = g_malloc(sizeof *asker + strlen(node_id) + 1);

        asker->number = ask->number;
        (void) stpcpy(asker->node_id, node_id);
        if (!askers) {
                askers = g_ptr_array_new_with_free_func(g_free);
                (void) g_hash_table_insert(core->wait_probes.askers, g_strdup(ask->check), askers);
        }
        if (askers->len == ASKERS_MAX)
                (void) g_ptr_array_remove_index(askers, 0);
        g_ptr_array_add(askers, asker);
}

static bool can_answer(const Core *core, const Record *record, const WaitAsk *ask) {
        const Check *check = record ? record->object : nullptr;

        if (core->removed)
                return false;
        if (!check || check->revision < ask->revision || check->disabled || !check_has_probe(check))
                return false;
        return votes_on_check(core->value, check, core->node_id) ||
               tries_for_vote(core->value, check, core->node_id);
}

/* A wait has one probe of a check at a time, so only a lying member asks for many more. */
static bool has_room(const Core *core) {
        size_t n_checks;

        (void) value_slice(core->value, RECORD_CHECK, &n_checks);
        return core->wait_probes.n_running < WAITS_MAX * MIN(n_checks, WAIT_BATCH_MAX);
}

/* A probe for a round may have passed since the wait's last answer. */
static bool may_probe_now(const Core *core, const WaitAsk *ask) {
        usec_t ended;
        const Observation *last = verdict_last_probe(core_verdict(core), ask->check, &ended);

        return !ask->keeps_pace || (last && !last->keeps_pace);
}

void wait_probes_take(Core *core, const char *from, const GPtrArray *asks, usec_t now_usec) {
        g_autoptr(GPtrArray) wanted = g_ptr_array_new();

        FOREACH (const WaitAsk, ask, asks) {
                Record *record = (Record *) value_find(core->value, RECORD_CHECK, ask->check);

                if (!can_answer(core, record, ask) || !has_room(core)) {
                        add_vote(core, from, &(WaitVote){ .number = ask->number, .check = ask->check });
                        continue;
                }
                add_asker(core, from, ask);
                if (ask->is_first)
                        core_emit(core, CORE_OUTDATE)->probe.check = record_ref(record);
                if (may_probe_now(core, ask))
                        g_ptr_array_add(wanted, record);
        }
        /* Only now, because checks with the same login would outdate each other's. */
        FOREACH (Record, record, wanted)
                probing_request(core, record, /* round= */ 0, now_usec, now_usec);
}

int wait_probes_receive(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(wait_asks_freep) WaitAsks *message = nullptr;
        const int r = codec_decode(&wait_asks_type, params, size, (void **) &message, reterr);

        if (r < 0)
                return r;
        if (value_peer(core->value, from))
                wait_probes_take(core, from, message->asks, now.boottime);
        return 0;
}

void wait_probes_begin(Core *core, RunningProbe *running) {
        g_autofree char *key = nullptr;

        assert(running->check && !running->askers);

        if (g_hash_table_steal_extended(core->wait_probes.askers, running->check->id, (void **) &key,
                            (void **) &running->askers))
                core->wait_probes.n_running++;
}

static gboolean is_removed(void *check_id, void *askers, void *value) {
        return !value_find(value, RECORD_CHECK, check_id);
}

void wait_probes_follow_checks(Core *core) {
        (void) g_hash_table_foreach_remove(core->wait_probes.askers, is_removed, core->value);
}
