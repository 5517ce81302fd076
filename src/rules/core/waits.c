/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The waits that callers have begun on this node. verdict/check-wait.h says when their checks have passed.
 * This file adds that a wait trusts only a current value: it selects its checks from one, and proves that
 * again each second, and once more before it answers. It needs no master in between, so it outlasts an
 * election. */

#include <assert.h>

#include "base/limits.h"
#include "cluster/wait-selection.h"
#include "consensus/refusal.h"
#include "core/state.h"
#include "verdict/check-wait.h"
#include "wire/codec.h"

constexpr usec_t REFRESH_EVERY_USEC = USEC_PER_SEC;

typedef struct Waiting {
        uint64_t number;
        WaitRequest *request;
        char *token_id; /* NULL: the caller is a user */
        usec_t deadline;
        CheckWait *wait; /* NULL: the checks are not selected yet */
        usec_t step_at;

        uint64_t refresh; /* under way; 0: none */
        usec_t refresh_began;
        bool is_ending;     /* the answer follows that refresh */
        usec_t current_at;  /* the value has all that was confirmed until then */
        usec_t blind_since; /* too few nodes can probe a check; 0: enough can */
} Waiting;

void waiting_free(void *p) {
        Waiting *waiting = p;

        (void) wait_request_free(waiting->request);
        g_free(waiting->token_id);
        (void) check_wait_free(waiting->wait);
        g_free(waiting);
}

/* ---- events ---- */

static void begin_refresh(Core *core, Waiting *waiting, usec_t now_usec) {
        waiting->refresh = refresh_request(core, now_usec + WAIT_TROUBLE_USEC);
        waiting->refresh_began = now_usec;
}

uint64_t core_wait(Core *core, Instant now, const WaitRequest *request, const char *token_id) {
        Waiting *waiting = g_new0(Waiting, 1);

        assert(core);
        assert(request && request->timeout > 0);

        core_happened(core, now);
        waiting->number = ++core->last_number;
        waiting->request = wait_request_copy(request);
        waiting->token_id = g_strdup(token_id);
        waiting->deadline = usec_add(now.boottime, request->timeout);
        waiting->current_at = refresh_trouble_since(core, now.boottime);
        begin_refresh(core, waiting, now.boottime);
        g_ptr_array_add(core->waits, waiting);
        return waiting->number;
}

void core_cancel_wait(Core *core, uint64_t number) {
        FOREACH (Waiting, waiting, core->waits)
                if (waiting->number == number) {
                        (void) g_ptr_array_remove(core->waits, waiting);
                        return;
                }
}

void waits_take_votes(Core *core, const char *from, const GPtrArray *votes, usec_t now_usec) {
        FOREACH (const Waiting, waiting, core->waits)
                FOREACH (const WaitVote, vote, votes)
                        if (waiting->wait)
                                check_wait_take_vote(waiting->wait, from, vote, now_usec);
}

int waits_receive(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(wait_votes_freep) WaitVotes *message = nullptr;
        const int r = codec_decode(&wait_votes_type, params, size, (void **) &message, reterr);

        if (r < 0)
                return r;
        waits_take_votes(core, from, message->votes, now.boottime);
        return 0;
}

void waits_connected(Core *core, const char *node_id) {
        FOREACH (const Waiting, waiting, core->waits)
                if (waiting->wait)
                        check_wait_lose_votes(waiting->wait, node_id);
}

/* ---- answers; each returns true, because the wait has ended ---- */

static bool answer(Core *core, const Waiting *waiting, WaitedEffect result) {
        CoreEffect *effect = core_emit(core, CORE_WAITED);

        effect->number = waiting->number;
        effect->waited = result;
        return true;
}

static bool answer_with_checks(Core *core, const Waiting *waiting) {
        return answer(core, waiting,
                        (WaitedEffect){ .total = check_wait_n_checks(waiting->wait),
                                        .not_up = check_wait_list_not_up(waiting->wait) });
}

static bool answer_unavailable(Core *core, const Waiting *waiting, char *text_consumed) {
        return answer(core, waiting, (WaitedEffect){ .outcome = CHANGE_NO_QUORUM, .text = text_consumed });
}

static bool answer_blind(Core *core, const Waiting *waiting, const char *check_name) {
        return answer_unavailable(core, waiting,
                        g_strdup_printf("Too few nodes can probe the check \"%s\" now. Try again later.",
                                        check_name));
}

static bool answer_outdated(Core *core, const Waiting *waiting, usec_t now_usec) {
        const char *consequence = "The states of the checks are not known.";

        if (consensus_currency(core->consensus, now_usec).has_master)
                return answer_unavailable(core, waiting,
                                g_strconcat("This node lags behind the others. ", consequence, nullptr));
        return answer_unavailable(core, waiting,
                        refusal_without_quorum(consensus_census(core->consensus, now_usec), consequence));
}

/* ---- steps ---- */

static WaitSight look_around(const Core *core, const ApiToken *token, usec_t now_usec) {
        WaitSight sight = { .value = core->value, .token = token, .now = now_usec };

        for (size_t i = 0; i < value_n_voters(core->value); i++) {
                const char *node_id = value_voter(core->value, i);
                const bool is_own = g_str_equal(node_id, core->node_id);
                PeerLife life;

                consensus_peer_life(core->consensus, now_usec, node_id, &life);
                if (is_own || (life.live && g_hash_table_contains(core->connected, node_id)))
                        sight.reachable |= UINT64_C(1) << i;
                if (core_upgrade_of(core, node_id) == UPGRADE_MISSING)
                        sight.deaf |= UINT64_C(1) << i;
        }
        return sight;
}

static void ask_voters(Core *core, CheckWait *wait, const WaitSight *sight) {
        for (size_t i = 0; i < value_n_voters(core->value); i++) {
                const char *node_id = value_voter(core->value, i);
                g_autoptr(GPtrArray) asks = nullptr;

                if (!((sight->reachable & ~sight->deaf) >> i & 1))
                        continue;
                asks = check_wait_take_asks(wait, node_id, sight->now, &core->last_ask);
                if (asks->len > 0 && g_str_equal(node_id, core->node_id))
                        wait_probes_take(core, node_id, asks, sight->now);
                else if (asks->len > 0)
                        (void) core_send(core, node_id, METHOD_WAIT_ASK, &wait_asks_type,
                                        &(WaitAsks){ .asks = asks });
        }
}

static bool needs_regular_refresh(const Waiting *waiting, usec_t now_usec) {
        return waiting->refresh == 0 && now_usec >= waiting->refresh_began + REFRESH_EVERY_USEC;
}

/* Returns true if the wait has ended, like the next two. is_current: its last refresh has just ended. */
static bool follow_checks(Core *core, Waiting *waiting, const WaitSight *sight, bool is_current) {
        const WaitStanding standing = check_wait_judge(waiting->wait, sight);
        const bool is_over =
                        standing.has_passed || standing.has_lost_check || sight->now >= waiting->deadline;

        waiting->blind_since = standing.blind ? waiting->blind_since ?: sight->now : 0;
        if (standing.blind && sight->now >= waiting->blind_since + WAIT_TROUBLE_USEC)
                return answer_blind(core, waiting, standing.blind);
        if (is_over && is_current && waiting->is_ending)
                return standing.blind && !standing.has_failure ? answer_blind(core, waiting, standing.blind)
                                                               : answer_with_checks(core, waiting);

        if ((is_over && !waiting->is_ending) || needs_regular_refresh(waiting, sight->now))
                begin_refresh(core, waiting, sight->now);
        waiting->is_ending = is_over;
        if (sight->now >= waiting->step_at && !is_over)
                ask_voters(core, waiting->wait, sight);
        return false;
}

static bool follow_caller(Core *core, Waiting *waiting, Instant now, bool is_current) {
        const ApiToken *token = waiting->token_id
                                                ? value_object(core->value, RECORD_TOKEN, waiting->token_id)
                                                : nullptr;
        const WaitSight sight = look_around(core, token, now.boottime);

        if (waiting->token_id && (!token || api_token_has_ended(token, now.realtime)))
                return answer(core, waiting,
                                (WaitedEffect){ .outcome = CHANGE_FORBIDDEN,
                                                .text = g_strdup("The token has ended or was removed.") });
        if (!waiting->wait) {
                WaitRefusal refusal;
                g_autoptr(GPtrArray) checks = wait_select(core->value, token, waiting->request, &refusal);

                if (!checks)
                        return answer(core, waiting,
                                        (WaitedEffect){ .outcome = refusal.outcome,
                                                        .field = refusal.field,
                                                        .text = refusal.text });
                waiting->wait = check_wait_new(core->value, checks);
                waiting->step_at = now.boottime;
        }
        return follow_checks(core, waiting, &sight, is_current);
}

static bool has_refreshed(const Core *core, const Waiting *waiting) {
        return waiting->refresh > 0 && refresh_is_proven(core, waiting->refresh);
}

static bool step(Core *core, Waiting *waiting, Instant now) {
        const bool is_current = has_refreshed(core, waiting);
        const usec_t give_up_at = MIN(waiting->current_at + WAIT_TROUBLE_USEC,
                        usec_add(waiting->deadline, API_REFRESH_USEC));

        if (is_current) {
                waiting->refresh = 0;
                waiting->current_at = waiting->refresh_began;
        } else if (now.boottime >= give_up_at)
                return answer_outdated(core, waiting, now.boottime);
        return (waiting->wait || is_current) && follow_caller(core, waiting, now, is_current);
}

bool waits_decide(Core *core, Instant now) {
        FOREACH (Waiting, waiting, core->waits) {
                if (now.boottime < waiting->step_at && !has_refreshed(core, waiting))
                        continue;
                if (step(core, waiting, now))
                        (void) g_ptr_array_remove(core->waits, waiting);
                else if (now.boottime >= waiting->step_at)
                        waiting->step_at = now.boottime + WAIT_STEP_USEC;
                return true;
        }
        return false;
}

usec_t waits_deadline(const Core *core) {
        usec_t deadline = USEC_INFINITY;

        FOREACH (const Waiting, waiting, core->waits)
                deadline = MIN(deadline, waiting->step_at);
        return deadline;
}
