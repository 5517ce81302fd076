/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Running attempts. The outbox decides which are due. Here the master chooses the sending node and collects
 * the outcome. */

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "config/diagnostic.h"
#include "core/state.h"
#include "delivery/notices.h"
#include "delivery/retry.h"
#include "model/answer-reason.h"
#include "wire/codec.h"
#include "wording/message.h"

/* The time that another node has to send the last bytes. Its answer may take answer_usec() more. */
#define WITHIN_USEC (MAIL_DEADLINE_USEC + 5 * USEC_PER_SEC)
#define ANSWER_USEC (5 * USEC_PER_SEC)
#define HANDOVER_DELAY_USEC (2 * USEC_PER_SEC) /* for a prompt answer of the server, and its commit */
/* If this node did not reach an alert's server, other nodes try first for this long. */
#define UNREACHED_KEPT_USEC (5 * USEC_PER_MINUTE)

void delivery_free(void *p) {
        Delivery *delivery = p;

        (void) deliver_params_free(delivery->params);
        g_free(delivery->sender);
        g_free(delivery->master);
        g_strfreev(delivery->tried);
        g_free(delivery);
}

static bool is_here(const Core *core, const Delivery *delivery) {
        return strcmp(delivery->sender, core->node_id) == 0;
}

static bool is_owed(const Delivery *delivery) {
        return !delivery->master && !delivery->test;
}

static Delivery *find_number(const Core *core, uint64_t number) {
        for (unsigned i = 0; number > 0 && i < core->deliveries->len; i++)
                if (((Delivery *) g_ptr_array_index(core->deliveries, i))->number == number)
                        return g_ptr_array_index(core->deliveries, i);
        return NULL;
}

/* ---- outcomes ---- */

static gboolean is_old(gpointer alert_id, gpointer since, gpointer now_usec) {
        return *(const usec_t *) now_usec >= *(const usec_t *) since + UNREACHED_KEPT_USEC;
}

/* Otherwise each of many messages would wait for a port that is blocked. */
static void note_reach(Core *core, Instant now, const Delivery *delivery, AttemptResult result) {
        (void) g_hash_table_foreach_remove(core->unreached, is_old, &now.boottime);
        if (result == ATTEMPT_UNREACHED)
                g_hash_table_replace(core->unreached, g_strdup(delivery->params->alert),
                                g_memdup2(&now.boottime, sizeof now.boottime));
        else
                (void) g_hash_table_remove(core->unreached, delivery->params->alert);
}

static void report(Core *core, const Delivery *delivery, const AttemptOutcome *outcome) {
        Record *notice = (Record *) value_find(core->value, RECORD_NOTICE, delivery->params->notice);
        CoreEffect *effect;

        if (!notice || !delivery->sender)
                return;
        effect = core_emit(core, CORE_ATTEMPTED);
        effect->attempt.notice = record_ref(notice);
        effect->attempt.recipient = g_strdup(delivery->params->recipient);
        effect->attempt.count = delivery->params->attempt;
        effect->attempt.sender = g_strdup(delivery->sender);
        effect->attempt.delivered = outcome->result == ATTEMPT_DELIVERED;
        effect->attempt.skipped = outcome->skipped;
        effect->attempt.answer = g_strdup(outcome->answer ?: "");
        effect->attempt.fact = g_strdup(answer_fact(outcome->answer, outcome->reason));
}

/* It is committed with the next change. */
static void record_outcome(
                Core *core, Instant now, const Delivery *delivery, const AttemptOutcome *outcome) {
        const Alert *alert = value_object(core->value, RECORD_ALERT, delivery->params->alert);
        bool has_others = false;
        g_auto(GStrv) able = alert ? holders_able(core, now, alert, &has_others) : NULL;

        outbox_record(core->outbox, delivery->params->notice, delivery->params->recipient,
                        &(AttemptOutcome){
                                        .result = outcome->result,
                                        .retry_after_usec = outcome->retry_after_usec,
                                        .attempt = delivery->params->attempt,
                                        .revision = delivery->params->revision,
                                        .node_id = delivery->sender,
                                        .able = able,
                                        .has_others = has_others,
                                        .skipped = outcome->skipped,
                                        .may_have_arrived = outcome->may_have_arrived,
                                        .answer = outcome->answer,
                                        .reason = outcome->reason,
                        });
}

static void settle(Core *core, Instant now, const Delivery *delivery, const AttemptOutcome *outcome) {
        const DeliverParams *params = delivery->params;
        /* Do not repeat a wrong password with another mail before the outcome is committed. */
        usec_t rest = outcome->result == ATTEMPT_NEEDS_EDIT
                                      ? USEC_PER_SEC
                                      : MIN(outcome->retry_after_usec, RETRY_AFTER_MAX_USEC);

        report(core, delivery, outcome);
        record_outcome(core, now, delivery, outcome);
        if (rest > 0)
                outbox_hold(core->outbox, params->notice, now.boottime + rest);
        outbox_finished(core->outbox, params->notice, params->recipient, now.boottime);
}

static void end(Core *core, Instant now, Delivery *delivery, const AttemptOutcome *outcome) {
        if (delivery->master)
                requests_answer(core, delivery, outcome);
        else if (delivery->test) {
                test_message_ended(core, now, delivery, outcome);
                return;
        } else {
                if (is_here(core, delivery))
                        note_reach(core, now, delivery, outcome->result);
                settle(core, now, delivery, outcome);
        }
        (void) g_ptr_array_remove_fast(core->deliveries, delivery);
}

/* The attempt was abandoned. Still record a delivery, so that the message is not sent again. */
static void end_overtaken(Core *core, Instant now, Delivery *delivery, const AttemptOutcome *outcome) {
        if (outcome->result != ATTEMPT_DELIVERED)
                return;
        report(core, delivery, outcome);
        record_outcome(core, now, delivery, outcome);
        outbox_delivered_late(
                        core->outbox, delivery->params->notice, delivery->params->recipient, now.boottime);
        (void) g_ptr_array_remove_fast(core->deliveries, delivery);
}

void core_delivered(Core *core, Instant now, uint64_t number, const AttemptOutcome *outcome) {
        Delivery *delivery = find_number(core, number);

        now = core_now(core, now);
        core_happened(core, now);
        quorum_delivered(core, now, number, outcome);
        if (!delivery || !is_here(core, delivery))
                return;
        if (outcome->result == ATTEMPT_DELIVERED)
                sent_add(core, delivery->params, outcome);
        if (delivery->is_over)
                end_overtaken(core, now, delivery, outcome);
        else
                end(core, now, delivery, outcome);
}

void deliveries_cancelled(Core *core, uint64_t number) {
        Delivery *delivery = find_number(core, number);

        if (delivery)
                (void) g_ptr_array_remove_fast(core->deliveries, delivery);
}

/* ---- another node sends ---- */

/* Without an answer the outcome is unknown, unless the request was never sent. */
static void give_up_waiting(Core *core, Instant now, Delivery *delivery, const char *why) {
        g_autofree char *answer = g_strdup_printf("the sending node gave no answer: %s", why);
        const AttemptOutcome outcome = {
                .result = delivery->started ? ATTEMPT_UNKNOWN : ATTEMPT_UNREACHED,
                .answer = answer,
        };

        if (!delivery->started || !is_owed(delivery)) {
                end(core, now, delivery, &outcome);
                return;
        }
        settle(core, now, delivery, &outcome);
        delivery->is_over = true;
}

void deliveries_lose(Core *core, Instant now, const char *sender) {
        for (unsigned i = core->deliveries->len; i > 0; i--) {
                Delivery *delivery = g_ptr_array_index(core->deliveries, i - 1);

                if (!delivery->master && !delivery->is_over && strcmp(delivery->sender, sender) == 0)
                        give_up_waiting(core, now, delivery, "the connection was lost");
                /* That master stops waiting too, and counts the pause before its next message from now. */
                else if (g_strcmp0(delivery->master, sender) == 0)
                        delivery->deadline = MIN(delivery->deadline, now.boottime);
        }
}

static bool end_late(Core *core, Instant now) {
        bool any = false;

        for (unsigned i = core->deliveries->len; i > 0; i--) {
                Delivery *delivery = g_ptr_array_index(core->deliveries, i - 1);

                if (delivery->master || is_here(core, delivery) || now.boottime < delivery->deadline)
                        continue;
                if (delivery->is_over)
                        (void) g_ptr_array_remove_fast(core->deliveries, delivery);
                else
                        give_up_waiting(core, now, delivery, "timeout");
                any = true;
        }
        return any;
}

/* If two attempts match, prefers the one that still waits for its answer. */
static Delivery *find_asked(const Core *core, const char *sender, const DeliveredParams *params) {
        Delivery *found = NULL;

        for (unsigned i = 0; i < core->deliveries->len; i++) {
                Delivery *delivery = g_ptr_array_index(core->deliveries, i);

                if (!delivery->master && (!found || found->is_over) &&
                                strcmp(delivery->sender, sender) == 0 &&
                                delivery->params->attempt == params->attempt &&
                                strcmp(delivery->params->notice, params->notice) == 0 &&
                                strcmp(delivery->params->recipient, params->recipient) == 0)
                        found = delivery;
        }
        return found;
}

int deliveries_receive(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(delivered_params_freep) DeliveredParams *decoded = NULL;
        int r = codec_decode(&delivered_params_type, params, size, (void **) &decoded, reterr);
        Delivery *delivery = r < 0 ? NULL : find_asked(core, from, decoded);
        _cleanup_(reason_freep) Reason *reason = NULL;
        g_autofree char *answer = NULL;
        AttemptOutcome outcome;

        if (!delivery)
                return r;
        answer = text_clean(decoded->answer, DETAIL_MAX_BYTES);
        reason = reason_received(decoded->reason);
        outcome = (AttemptOutcome){
                .result = decoded->result == ATTEMPT_BROKEN_OFF ? ATTEMPT_UNKNOWN
                                                                : (AttemptResult) decoded->result,
                .retry_after_usec = MIN(decoded->retry_after, RETRY_AFTER_MAX_USEC),
                .skipped = decoded->skipped,
                .may_have_arrived = decoded->may_have_arrived,
                .answer = answer,
                .reason = reason,
        };
        if (!delivery->is_over)
                end(core, now, delivery, &outcome);
        else
                end_overtaken(core, now, delivery, &outcome);
        return 0;
}

/* ---- starting ---- */

/* A mail server may take long to reply to the last bytes. A node that gave up meanwhile would cause a
 * duplicate. A test is never repeated, and a user waits for it. */
static usec_t answer_usec(const Core *core, const DeliverParams *params) {
        const Alert *alert = value_object(core->value, RECORD_ALERT, params->alert);

        return ANSWER_USEC +
               (alert && alert_kind(alert) == ALERT_SMTP && !params->is_test ? MAIL_REPLY_USEC : 0);
}

void deliveries_start(Core *core, Instant now, Delivery *delivery) {
        CoreEffect *effect;

        delivery->number = ++core->last_number;
        if (is_here(core, delivery))
                effect = core_emit(core, CORE_DELIVER);
        else {
                delivery->params->within = WITHIN_USEC;
                delivery->deadline = now.boottime + WITHIN_USEC + answer_usec(core, delivery->params);
                effect = core_send(core, delivery->sender, METHOD_DELIVER, &deliver_params_type,
                                delivery->params);
        }
        effect->number = delivery->number;
}

/* The result is borrowed; NULL: no live node can send. If all remaining nodes have tried, starts over. */
static const char *choose_sender(
                const Core *core, Instant now, const char *alert_id, char *const *able, char *const *tried) {
        const usec_t *since = g_hash_table_lookup(core->unreached, alert_id);
        bool is_last = since && now.boottime < *since + UNREACHED_KEPT_USEC;

        return retry_node(able, core->node_id, tried, is_last)
                               ?: retry_node(able, core->node_id, NULL, is_last);
}

static void start_owed(Core *core, Instant now, const OutboxEffect *start) {
        const Notice *notice = value_object(core->value, RECORD_NOTICE, start->notice_id);
        const Alert *alert = notice ? value_object(core->value, RECORD_ALERT, notice->alert_id) : NULL;
        g_auto(GStrv) able = alert ? holders_able(core, now, alert, NULL) : NULL;
        const Recipient *recipient = notice ? notice_recipient(notice, start->recipient) : NULL;
        g_autofree char *answer = NULL;
        Delivery *delivery;

        if (!alert) /* the next value removes it from the outbox */
                return;
        delivery = g_new0(Delivery, 1);
        delivery->params = deliver_params_new();
        delivery->params->term = consensus_term(core->consensus);
        delivery->params->notice = g_strdup(start->notice_id);
        delivery->params->recipient = g_strdup(start->recipient);
        delivery->params->attempt = start->attempt;
        delivery->params->alert = g_strdup(alert->id);
        delivery->params->revision = alert->revision;
        delivery->sender = g_strdup(
                        choose_sender(core, now, alert->id, able, recipient ? recipient->tried : NULL));
        if (delivery->sender) {
                (void) g_hash_table_remove(core->starved, alert->id);
                g_ptr_array_add(core->deliveries, delivery);
                deliveries_start(core, now, delivery);
                return;
        }
        (void) g_hash_table_add(core->starved, g_strdup(alert->id));
        answer = holders_lack(alert);
        settle(core, now, delivery, &(AttemptOutcome){ .result = ATTEMPT_UNREACHED, .answer = answer });
        delivery_free(delivery);
}

static void cancel_owed(Core *core, const OutboxEffect *cancel) {
        for (unsigned i = 0; i < core->deliveries->len; i++) {
                Delivery *delivery = g_ptr_array_index(core->deliveries, i);

                if (!is_owed(delivery) || delivery->is_over ||
                                strcmp(delivery->params->notice, cancel->notice_id) != 0 ||
                                strcmp(delivery->params->recipient, cancel->recipient) != 0)
                        continue;
                if (delivery->may_have_arrived)
                        outbox_record(core->outbox, delivery->params->notice, delivery->params->recipient,
                                        &(AttemptOutcome){ .result = ATTEMPT_BROKEN_OFF,
                                                        .attempt = delivery->params->attempt });
                delivery->is_over = true;
                if (!delivery->started)
                        (void) g_ptr_array_remove_fast(core->deliveries, delivery);
                else if (is_here(core, delivery))
                        core_emit(core, CORE_CANCEL)->number = delivery->number;
                return;
        }
}

/* Handles all outbox effects in one step. An outcome that arrived in the middle of a cancellation would not
 * be awaited, and the message would be sent again. */
static bool follow_outbox(Core *core, Instant now) {
        g_autoptr(GPtrArray) effects = NULL;

        outbox_set_master(core->outbox, core_is_master(core, now), now.boottime);
        outbox_tick(core->outbox, now.boottime);
        effects = outbox_take_effects(core->outbox, UINT_MAX);
        for (unsigned i = 0; i < effects->len; i++) {
                const OutboxEffect *effect = g_ptr_array_index(effects, i);

                if (effect->kind == OUTBOX_START)
                        start_owed(core, now, effect);
                else
                        cancel_owed(core, effect);
        }
        return effects->len > 0;
}

bool deliveries_follow(Core *core, Instant now) {
        bool any = end_late(core, now);

        holders_wake(core, now);
        return follow_outbox(core, now) || any;
}

usec_t deliveries_deadline(const Core *core) {
        usec_t deadline = outbox_next_deadline(core->outbox);

        for (unsigned i = 0; i < core->deliveries->len; i++) {
                const Delivery *delivery = g_ptr_array_index(core->deliveries, i);

                if (delivery->master && delivery->number == 0)
                        deadline = MIN(deadline, MIN(delivery->patience, delivery->deadline));
                else if (!delivery->master && !is_here(core, delivery))
                        deadline = MIN(deadline, delivery->deadline);
        }
        return deadline;
}

/* ---- sending ---- */

static gboolean has_left(gpointer notice_id, gpointer value, gpointer core) {
        return !value_find(((const Core *) core)->value, RECORD_NOTICE, notice_id);
}

/* once for each notification, however often it is sent */
static void report_faults(Core *core, Record *notice, GPtrArray *faults) {
        CoreEffect *effect;

        (void) g_hash_table_foreach_remove(core->warned, has_left, core);
        if (faults->len == 0 || !g_hash_table_add(core->warned, g_strdup(notice->id)))
                return;
        effect = core_emit(core, CORE_TEMPLATE);
        effect->bad_template.notice = record_ref(notice);
        effect->bad_template.faults = g_ptr_array_ref(faults);
}

/* -ENOENT: the alert, check or notification was removed */
static int render(Core *core, const Delivery *delivery, Message **ret) {
        g_autoptr(GPtrArray) faults = diagnostic_list_new();
        Record *owed = (Record *) value_find(core->value, RECORD_NOTICE, delivery->params->notice);
        _cleanup_(notice_freep) Notice *test = NULL;
        int r;

        if (delivery->params->is_test) /* it says "sent by" this node */
                test = test_message_notice(core->value, delivery->params, core->node_id);
        if (!test && !owed)
                return -ENOENT;
        r = message_render_for_sender(core->value, test ?: owed->object, ret, faults);
        if (r >= 0 && owed && !delivery->master)
                report_faults(core, owed, faults);
        return r;
}

static bool end_if_sent(Core *core, Instant now, Delivery *delivery) {
        const DeliveredParams *sent = sent_find(core, delivery->params);

        if (!sent)
                return false;
        g_free(delivery->sender);
        delivery->sender = g_strdup(core->node_id);
        end(core, now, delivery,
                        &(AttemptOutcome){ .result = ATTEMPT_DELIVERED,
                                        .skipped = sent->skipped,
                                        .answer = sent->answer ?: "" });
        core_happened(core, now);
        return true;
}

/* A successor would repeat a message whose result is not committed yet. */
static void mark_irrevocable(Core *core, Instant now, Delivery *delivery) {
        delivery->may_have_arrived = true;
        if (is_owed(delivery))
                consensus_delay_handover(core->consensus, now.boottime + HANDOVER_DELAY_USEC);
}

Preparation deliveries_prepare(Core *core, Instant now, CoreEffect *effect) {
        Delivery *delivery = find_number(core, effect->number);
        Record *alert;

        if (!delivery)
                return quorum_is_sending(core->quorum, effect->number) ? DELIVERY_READY : DELIVERY_DROPPED;
        if (is_owed(delivery) && !core_is_master(core, now)) { /* the lease has ended meanwhile */
                (void) g_ptr_array_remove_fast(core->deliveries, delivery);
                (void) follow_outbox(core, now); /* cancels the others, too */
                return DELIVERY_DROPPED;
        }
        if (end_if_sent(core, now, delivery))
                return DELIVERY_DROPPED;
        delivery->started = true;
        if (effect->kind == CORE_SEND) {
                mark_irrevocable(core, now, delivery); /* a request to another node cannot be recalled */
                return DELIVERY_READY;
        }

        alert = (Record *) value_find(core->value, RECORD_ALERT, delivery->params->alert);
        if (!alert || render(core, delivery, &effect->deliver.message) < 0) {
                end(core, now, delivery,
                                &(AttemptOutcome){ .result = ATTEMPT_UNREACHED,
                                                .answer = "the alert, check or notification was removed" });
                return DELIVERY_DROPPED;
        }
        effect->deliver.alert = record_ref(alert);
        effect->deliver.recipient = g_strdup(delivery->params->recipient);
        return DELIVERY_READY;
}

bool core_may_deliver(Core *core, Instant now, uint64_t number) {
        Delivery *delivery = find_number(core, number);

        if (!delivery)
                return quorum_may_deliver(core, now, number);
        if (delivery->is_over || (delivery->master && requests_objection(core, now, delivery)) ||
                        (is_owed(delivery) && !core_is_master(core, now)))
                return false;
        mark_irrevocable(core, now, delivery);
        return true;
}
