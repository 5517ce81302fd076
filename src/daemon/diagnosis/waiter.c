/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "diagnosis/waiter.h"

#include <assert.h>

#include "api/answer.h"

struct Waiter {
        LocalNode *local;
        GHashTable *calls; /* the core's number -> Call */
};

Waiter *waiter_new(LocalNode *local) {
        Waiter *waiter = g_new(Waiter, 1);

        assert(local);

        *waiter = (Waiter){ local, g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, nullptr) };
        return waiter;
}

static gboolean give_up(void *number, void *call, void *userdata) {
        const Waiter *waiter = userdata;

        core_cancel_wait(waiter->local->core, *(uint64_t *) number);
        call_fail(call, CHANGE_NO_QUORUM, "The node is stopping.");
        return TRUE;
}

Waiter *waiter_free(Waiter *waiter) {
        if (!waiter)
                return nullptr;

        (void) g_hash_table_foreach_remove(waiter->calls, give_up, waiter);
        g_hash_table_unref(waiter->calls);
        g_free(waiter);
        return nullptr;
}

static void add(Waiter *waiter, uint64_t number, Call *call) {
        (void) g_hash_table_insert(waiter->calls, g_memdup2(&number, sizeof number), call);
        local_defer(waiter->local);
}

void waiter_refresh(Waiter *waiter, usec_t patience, Call *call) {
        add(waiter, core_refresh(waiter->local->core, instant_now(), patience), call);
}

void waiter_wait(Waiter *waiter, const WaitRequest *request, const char *token_id, Call *call) {
        add(waiter, core_wait(waiter->local->core, instant_now(), request, token_id), call);
}

static void answer_wait(Call *call, WaitedEffect *waited) {
        Answer *results;

        if (waited->outcome != CHANGE_DONE)
                return call_fail_with_hint(call, waited->outcome, waited->field, waited->text, "");

        results = answer_new();
        results->total = waited->total;
        results->up = waited->not_up->len == 0;
        results->not_up = TAKE_PTR(waited->not_up);
        call_answer_results(call, results);
}

void waiter_answer(Waiter *waiter, CoreEffect *effect) {
        Call *call = g_hash_table_lookup(waiter->calls, &effect->number);

        if (!call) /* its caller has left */
                return;
        (void) g_hash_table_remove(waiter->calls, &effect->number);
        if (effect->kind == CORE_WAITED)
                answer_wait(call, &effect->waited);
        else
                call_answer(call, &(ManagerAnswer){ .outcome = effect->is_current ? CHANGE_DONE
                                                                                  : CHANGE_NO_QUORUM });
}

static gboolean give_up_if_forgotten(void *number, void *call, void *waiter) {
        return call_is_forgotten(call) && give_up(number, call, waiter);
}

void waiter_drop_forgotten(Waiter *waiter) {
        if (waiter)
                (void) g_hash_table_foreach_remove(waiter->calls, give_up_if_forgotten, waiter);
}
