/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Attempts that the master delegates to this node, for example because it cannot reach the server or lacks
 * the credential. */

#include <string.h>

#include "base/limits.h"
#include "core/state.h"
#include "delivery/notices.h"
#include "wire/codec.h"

/* The master acts on a value the moment it is committed; this node learns that with the next ping. */
#define CATCH_UP_USEC (5 * USEC_PER_SEC)

void requests_answer(Core *core, const Delivery *delivery, const AttemptOutcome *outcome) {
        (void) core_send(core, delivery->master, METHOD_DELIVERED, &delivered_params_type,
                        &(DeliveredParams){
                                        .notice = delivery->params->notice,
                                        .recipient = delivery->params->recipient,
                                        .attempt = delivery->params->attempt,
                                        .result = (int) outcome->result,
                                        .retry_after = outcome->retry_after_usec,
                                        .answer = (char *) outcome->answer,
                                        .reason = (struct Reason *) outcome->reason,
                                        .skipped = outcome->skipped,
                                        .may_have_arrived = outcome->may_have_arrived,
                        });
}

static void refuse(Core *core, const Delivery *delivery, const char *why) {
        g_autofree char *answer = g_strdup_printf("the sending node rejected the request: %s", why);

        requests_answer(core, delivery, &(AttemptOutcome){ .result = ATTEMPT_UNREACHED, .answer = answer });
}

/* Finds an earlier request for the same attempt, from before a lost lease or connection. *ret_n: the number
 * of this member's requests. The limit is per member, so that no other member can use up the master's
 * slots. */
static Delivery *find_same(
                const Core *core, const char *master, const DeliverParams *params, unsigned *ret_n) {
        Delivery *same = NULL;

        for (unsigned i = 0; i < core->deliveries->len; i++) {
                Delivery *delivery = g_ptr_array_index(core->deliveries, i);

                if (g_strcmp0(delivery->master, master) != 0)
                        continue;
                (*ret_n)++;
                if (delivery->params->attempt == params->attempt &&
                                strcmp(delivery->params->notice, params->notice) == 0 &&
                                strcmp(delivery->params->recipient, params->recipient) == 0)
                        same = delivery;
        }
        return same;
}

int requests_receive(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(deliver_params_freep) DeliverParams *decoded = NULL;
        int r = codec_decode(&deliver_params_type, params, size, (void **) &decoded, reterr);
        unsigned n = 0;
        Delivery *same, *delivery;

        if (r < 0)
                return r;
        same = find_same(core, from, decoded, &n);
        if (same && same->number > 0)
                return 0; /* one answer is enough */
        if (same)
                (void) g_ptr_array_remove_fast(core->deliveries, same);

        delivery = g_new0(Delivery, 1);
        delivery->params = TAKE_PTR(decoded);
        delivery->master = g_strdup(from);
        delivery->sender = g_strdup(core->node_id);
        delivery->deadline = now.boottime + MIN(delivery->params->within, DELIVERY_REQUEST_MAX_USEC);
        delivery->patience = now.boottime + CATCH_UP_USEC;
        if (n < DELIVERY_REQUESTS_MAX) {
                g_ptr_array_add(core->deliveries, delivery);
                return 0;
        }
        refuse(core, delivery, "too many deliveries are in progress");
        delivery_free(delivery);
        return 0;
}

/* Whether this node's value contains everything needed for the message. */
static bool is_known(const Core *core, const Delivery *delivery) {
        const DeliverParams *params = delivery->params;
        const Alert *alert = value_object(core->value, RECORD_ALERT, params->alert);
        const Notice *notice = value_object(core->value, RECORD_NOTICE, params->notice);
        _cleanup_(notice_freep) Notice *test = NULL;

        if (!alert || alert->revision < params->revision)
                return false;
        if (!params->is_test)
                return notice && strcmp(notice->alert_id, alert->id) == 0;
        test = test_message_notice(core->value, params, delivery->master);
        return test && notice_recipient(test, params->recipient);
}

static bool is_owed(const Core *core, const DeliverParams *params) {
        const Recipient *recipient = notices_find_pending(core->value, params->notice, params->recipient);

        return recipient && recipient->attempts < params->attempt;
}

const char *requests_objection(const Core *core, Instant now, const Delivery *delivery) {
        if (now.boottime >= delivery->deadline)
                return "the deadline has passed";
        if (delivery->number > 0 && !delivery->params->is_test && !is_owed(core, delivery->params))
                return "the notification is no longer pending";
        return consensus_check_leader(
                        core->consensus, now.boottime, delivery->master, delivery->params->term);
}

/* Whether an earlier attempt of this node waits for the server's reply to the same message. A master asks
 * again if it lost the connection, or if it is of a version that does not wait as long. */
static bool awaits_reply(const Core *core, const DeliverParams *params) {
        FOREACH (const Delivery, other, core->deliveries)
                if (other->master && other->may_have_arrived &&
                                strcmp(other->params->notice, params->notice) == 0 &&
                                strcmp(other->params->recipient, params->recipient) == 0)
                        return true;
        return false;
}

static bool start(Core *core, Instant now, Delivery *delivery) {
        const DeliverParams *params = delivery->params;
        const char *why = requests_objection(core, now, delivery);
        bool is_final = params->term < consensus_term(core->consensus) ||
                        now.boottime >= MIN(delivery->patience, delivery->deadline);

        if (!why && awaits_reply(core, params)) {
                delivery->patience = delivery->deadline;
                return false;
        }
        if (!why && is_known(core, delivery)) {
                if (params->is_test || is_owed(core, params)) {
                        deliveries_start(core, now, delivery);
                        return true;
                }
                why = "the notification is no longer pending";
                is_final = true;
        }
        if (!is_final)
                return false;
        refuse(core, delivery, why ?: "the notification or the current alert is not known there");
        (void) g_ptr_array_remove_fast(core->deliveries, delivery);
        return true;
}

bool requests_start(Core *core, Instant now) {
        bool any = false;

        for (unsigned i = core->deliveries->len; i > 0; i--) {
                Delivery *delivery = g_ptr_array_index(core->deliveries, i - 1);

                if (delivery->master && delivery->number == 0)
                        any = start(core, now, delivery) || any;
        }
        return any;
}
