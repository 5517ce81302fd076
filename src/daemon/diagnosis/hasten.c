/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "diagnosis/hasten.h"

#include <string.h>

#include "base/limits.h"
#include "consensus/refusal.h"
#include "node/messages.h"
#include "node/poll.h"
#include "transport/transport.h"
#include "wire/codec.h"

struct Hastener {
        LocalNode *local;
        Prober *prober;
        GPtrArray *inquiries; /* of Inquiry */
};

typedef struct Inquiry {
        Hastener *hastener;
        Call *call;
        Poll *poll;
        bool probes_here;
} Inquiry;

static void inquiry_free(void *p) {
        Inquiry *inquiry = p;

        (void) poll_free(inquiry->poll);
        g_free(inquiry);
}

static bool probes_here(const LocalNode *local, const Check *check) {
        return check && !check->disabled &&
               voters_include(check_probers(local->value, check),
                               value_voter_rank(local->value, local_node_id(local)));
}

/* For the waits of a node of LEVEL_MIN. A node that abstains repeats its probe by itself. */
static bool may_probe_again(const LocalNode *local, const Check *check) {
        usec_t ended;
        const Observation *last = verdict_last_probe(core_verdict(local->core), check->id, &ended);

        return last && !last->keeps_pace;
}

static void hasten_here(Hastener *hastener, const Check *check, bool is_repeated) {
        LocalNode *local = hastener->local;

        if (!is_repeated)
                prober_outdate(hastener->prober, check);
        else if (!may_probe_again(local, check))
                return;
        core_hasten(local->core, instant_now(), check->id);
        local_defer(local);
}

void hastener_call(Hastener *hastener, const char *params, TransportCall *call) {
        _cleanup_(hasten_params_freep) HastenParams *decoded = NULL;
        g_autofree char *error = NULL;
        const Check *check;

        if (codec_decode(&hasten_params_type, params, strlen(params), (void **) &decoded, &error) < 0) {
                transport_call_fail(call, error);
                return;
        }
        check = value_object(hastener->local->value, RECORD_CHECK, decoded->check);
        if (!probes_here(hastener->local, check)) {
                transport_call_fail(call, "this node does not probe that check");
                return;
        }
        hasten_here(hastener, check, decoded->repeated);
        transport_call_reply(call, "{}");
}

static void on_answers(void *userdata) {
        Inquiry *inquiry = userdata;
        const LocalNode *local = inquiry->hastener->local;
        const GPtrArray *answers = poll_answers(inquiry->poll);
        g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
        g_auto(GStrv) names = NULL;

        if (inquiry->probes_here)
                g_strv_builder_add(builder, value_node_name(local->value, local_node_id(local)));
        FOREACH (const PollAnswer, answer, answers)
                if (answer->result)
                        g_strv_builder_add(builder, value_node_name(local->value, answer->node_id));
        names = g_strv_builder_end(builder);

        if (*names)
                call_answer(inquiry->call, &(ManagerAnswer){ .outcome = CHANGE_DONE, .affected = names });
        else
                call_fail_with_hint(inquiry->call, CHANGE_REFUSED, /* field= */ NULL,
                                "The nodes of this check are offline.", " Run \"quctl doctor\".");
        g_ptr_array_remove_fast(inquiry->hastener->inquiries, inquiry);
}

static Poll *poll_voters(Hastener *hastener, const Check *check, Inquiry *inquiry) {
        g_autofree char *params =
                        codec_encode_text(&hasten_params_type, &(HastenParams){ .check = check->id });
        const Voters voters = check_probers(hastener->local->value, check);
        const PollQuestion question = {
                .method = METHOD_HASTEN,
                .params = params,
                .only_live = true,
                .voters = &voters,
                .within = EXPLAIN_ASK_USEC,
        };

        if (probes_here(hastener->local, check))
                hasten_here(hastener, check, /* is_repeated= */ false);
        return poll_new(hastener->local, &question, on_answers, inquiry);
}

static void ask_voters(Hastener *hastener, const Check *check, Call *call) {
        Inquiry *inquiry = g_new0(Inquiry, 1);

        inquiry->hastener = hastener;
        inquiry->call = call;
        inquiry->probes_here = probes_here(hastener->local, check);
        inquiry->poll = poll_voters(hastener, check, inquiry);
        g_ptr_array_add(hastener->inquiries, inquiry);
}

void hastener_ask(Hastener *hastener, const char *id_or_name, Call *call) {
        const Check *check = value_check(hastener->local->value, id_or_name);
        ManagerStatus status;

        local_status(hastener->local, &status);
        if (!check)
                call_fail_missing(call, "check", id_or_name);
        else if (check->type == CHECK_BEAT)
                call_fail(call, CHANGE_REFUSED,
                                "A beat check has no probe. Run the job again, or record a good run with "
                                "\"quctl beat\". A server reports a repair within a minute.");
        else if (!check_has_probe(check))
                call_fail(call, CHANGE_REFUSED, "A %s check has no probe.", check_type_name(check));
        else if (check->disabled)
                call_fail(call, CHANGE_REFUSED, "The check \"%s\" is disabled. Enable it first.",
                                check->name);
        else if (!status.quorum) {
                g_autofree char *refusal = refusal_without_quorum(
                                consensus_census(core_consensus(hastener->local->core), now_boottime()),
                                "A probe cannot change the state.");

                call_fail(call, CHANGE_NO_QUORUM, "%s", refusal);
        } else if (hastener->inquiries->len >= EXPLAIN_AT_ONCE)
                call_fail(call, CHANGE_REFUSED, "Too many probes were requested. Try again in a moment.");
        else
                ask_voters(hastener, check, call);
}

Hastener *hastener_new(LocalNode *local, Prober *prober) {
        Hastener *hastener = g_new0(Hastener, 1);

        hastener->local = local;
        hastener->prober = prober;
        hastener->inquiries = g_ptr_array_new_with_free_func(inquiry_free);
        return hastener;
}

Hastener *hastener_free(Hastener *hastener) {
        if (!hastener)
                return NULL;

        FOREACH (const Inquiry, inquiry, hastener->inquiries)
                call_fail(inquiry->call, CHANGE_REFUSED, "The node is stopping.");
        g_ptr_array_unref(hastener->inquiries);
        g_free(hastener);
        return NULL;
}
