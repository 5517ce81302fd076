/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Proves that this node's value has all changes that were confirmed before some instant, on whichever node.
 *
 * The proof is a change that changes nothing. The master answers it only while it has its lease, and this
 * node passes the answer on only once it shows the master's value. So it also works through a peer, and with
 * a master of LEVEL_MIN. One such change is under way at a time, and serves all that have asked before. */

#include <assert.h>

#include "core/state.h"
#include "wire/json-writer.h"

constexpr usec_t PROOF_USEC = 5 * USEC_PER_SEC; /* for one attempt */
constexpr usec_t RETRY_USEC = 100 * USEC_PER_MSEC;

typedef struct RefreshCaller {
        uint64_t number;
        usec_t deadline;
} RefreshCaller;

void refresh_init(Refresh *refresh) {
        *refresh = (Refresh){};
        refresh->callers = g_array_new(
                        /* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(RefreshCaller));
}

void refresh_done(Refresh *refresh) {
        g_array_unref(refresh->callers);
}

usec_t refresh_trouble_since(const Core *core, usec_t now_usec) {
        const Currency currency = consensus_currency(core->consensus, now_usec);

        return currency.has_master ? now_usec : currency.at;
}

uint64_t refresh_request(Core *core, usec_t until) {
        core->refresh.wanted_until = MAX(core->refresh.wanted_until, until);
        core->refresh.wanted = ++core->last_number;
        return core->refresh.wanted;
}

bool refresh_is_proven(const Core *core, uint64_t number) {
        return number <= core->refresh.proven;
}

uint64_t core_refresh(Core *core, Instant now, usec_t patience) {
        RefreshCaller caller;

        assert(core);

        core_happened(core, now);
        caller.deadline = usec_add(refresh_trouble_since(core, now.boottime), patience);
        caller.number = refresh_request(core, caller.deadline);
        g_array_append_val(core->refresh.callers, caller);
        return caller.number;
}

void refresh_answered(Core *core, Instant now, uint64_t number, ChangeOutcome outcome) {
        core->refresh.is_under_way = false;
        if (outcome == CHANGE_DONE)
                core->refresh.proven = number;
        else
                core->refresh.again_at = now.boottime + RETRY_USEC;
}

static bool answer_callers(Core *core, usec_t now_usec) {
        GArray *callers = core->refresh.callers;
        const unsigned n_before = callers->len;

        for (unsigned i = 0; i < callers->len;) {
                const RefreshCaller caller = g_array_index(callers, RefreshCaller, i);
                CoreEffect *effect;

                if (!refresh_is_proven(core, caller.number) && now_usec < caller.deadline) {
                        i++;
                        continue;
                }
                effect = core_emit(core, CORE_REFRESHED);
                effect->number = caller.number;
                effect->is_current = refresh_is_proven(core, caller.number);
                (void) g_array_remove_index(callers, i);
        }
        return callers->len < n_before;
}

static bool needs_attempt(const Refresh *refresh) {
        return !refresh->is_under_way && refresh->wanted > refresh->proven;
}

/* It ends the acknowledgements of no check. */
static Change *change_of_nothing(void) {
        return change_copy(&(Change){ .kind = CHANGE_ACKNOWLEDGE, .body = (char *) JSON_EMPTY_OBJECT });
}

bool refresh_decide(Core *core, Instant now) {
        Refresh *refresh = &core->refresh;

        if (answer_callers(core, now.boottime))
                return true;
        if (now.boottime >= refresh->wanted_until)
                refresh->wanted = 0;
        if (!needs_attempt(refresh) || now.boottime < refresh->again_at)
                return false;

        refresh->is_under_way = true;
        changes_submit(core, now, change_of_nothing(), now.boottime + PROOF_USEC, ASKER_REFRESH,
                        refresh->wanted);
        return true;
}

usec_t refresh_deadline(const Core *core) {
        const Refresh *refresh = &core->refresh;
        usec_t deadline = needs_attempt(refresh) ? refresh->again_at : USEC_INFINITY;

        for (unsigned i = 0; i < refresh->callers->len; i++)
                deadline = MIN(deadline, g_array_index(refresh->callers, RefreshCaller, i).deadline);
        return deadline;
}
