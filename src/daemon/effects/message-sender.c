/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "effects/message-sender.h"

#include <assert.h>

#include "model/reason.h"
#include "node/credentials.h"
#include "senders/sender.h"

typedef struct Delivery {
        MessageSender *sender;
        uint64_t number;
        char *alert_id;
        Sending *sending;
} Delivery;

struct MessageSender {
        LocalNode *local;
        SenderContext *senders;
        Measurements *measurements;
        GHashTable *running; /* number -> Delivery */
};

static void delivery_free(void *p) {
        Delivery *delivery = p;

        (void) send_cancel(delivery->sending);
        g_free(delivery->alert_id);
        g_free(delivery);
}

MessageSender *message_sender_new(LocalNode *local, SenderContext *senders, Measurements *measurements) {
        MessageSender *sender = g_new0(MessageSender, 1);

        assert(local);

        sender->local = local;
        sender->senders = senders;
        sender->measurements = measurements;
        sender->running = g_hash_table_new_full(g_int64_hash, g_int64_equal, NULL, delivery_free);
        return sender;
}

MessageSender *message_sender_free(MessageSender *sender) {
        if (!sender)
                return NULL;

        g_hash_table_unref(sender->running);
        g_free(sender);
        return NULL;
}

static void finish(Delivery *delivery, const AttemptOutcome *outcome) {
        MessageSender *sender = delivery->sender;

        measurements_sent(sender->measurements, sender->local->value, delivery->alert_id, outcome->result);
        core_delivered(sender->local->core, instant_now(), delivery->number, outcome);
        (void) g_hash_table_remove(sender->running, &delivery->number);
}

static void on_sent(void *userdata, const AttemptOutcome *outcome) {
        Delivery *delivery = userdata;
        LocalNode *local = delivery->sender->local;

        delivery->sending = NULL; /* frees itself after this call */
        finish(delivery, outcome);
        local_run(local);
}

/* Called just before the last bytes are sent. */
static bool may_send(void *userdata) {
        const Delivery *delivery = userdata;
        return core_may_deliver(delivery->sender->local->core, instant_now(), delivery->number);
}

void message_sender_start(MessageSender *sender, const CoreEffect *effect) {
        Delivery *delivery = g_new0(Delivery, 1);
        _cleanup_(alert_freep) Alert *resolved = NULL;
        g_autofree char *error = NULL;
        int r;

        delivery->sender = sender;
        delivery->number = effect->number;
        delivery->alert_id = g_strdup(effect->deliver.alert->id);
        (void) g_hash_table_insert(sender->running, &delivery->number, delivery);

        r = credentials_resolve(effect->deliver.alert->object, &resolved, &error);
        if (r >= 0)
                r = send_start(sender->senders, resolved, effect->deliver.recipient, effect->deliver.message,
                                may_send, on_sent, delivery, &delivery->sending);
        if (r < 0)
                finish(delivery, &(AttemptOutcome){ .result = ATTEMPT_UNREACHED,
                                                 .answer = error ?: g_strerror(-r),
                                                 .reason = &(Reason){ .fault = FAULT_NODE } });
}

void message_sender_cancel(MessageSender *sender, uint64_t number) {
        assert(sender);
        (void) g_hash_table_remove(sender->running, &number);
}
