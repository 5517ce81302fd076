/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/quorum-outbox.h"

#include <assert.h>

#include "core/state.h"
#include "delivery/attempt-result.h"
#include "delivery/notices.h"
#include "delivery/retry.h"
#include "former/reasons.h"
#include "wording/message.h"

#define SENDING_MAX 16
#define LEARN_USEC (75 * USEC_PER_SEC)     /* by then, a master has committed its last gap */
#define RECONNECT_USEC (30 * USEC_PER_SEC) /* from the return of the network until a master is heard */

/* One notification to one recipient. After a restart it is due at once. */
typedef struct Pending {
        Notice *notice; /* without recipients */
        Recipient *recipient;
        /* Of NO QUORUM: what count_losses() becomes if the cluster has lost its quorum, too. 0: the
         * notification is sent in any case. */
        uint64_t loss;
        uint64_t number; /* of the running attempt, or 0 */
        usec_t due;      /* CLOCK_BOOTTIME */
        bool was_online; /* in this process, and no attempt has failed to connect since */
        bool is_stopped; /* the running attempt may not send its last bytes */
} Pending;

static const Field pending_fields[] = {
        FIELD(Pending, notice, FIELD_OBJECT, .object = &notice_type, .flags = FIELD_REQUIRED),
        FIELD(Pending, recipient, FIELD_OBJECT, .object = &recipient_type, .flags = FIELD_REQUIRED),
        FIELD(Pending, loss, FIELD_UINT),
};
const ObjectType quorum_pending_type = OBJECT_TYPE(Pending, "notification", pending_fields);

void quorum_outbox_init(QuorumOutbox *outbox) {
        outbox->pending = outbox->pending ?: object_list_new(&quorum_pending_type);
        FOREACH (Pending, pending, outbox->pending)
                former_reasons_read(&notice_type, pending->notice);
        outbox->turns = turns_new();
        outbox->send_at = outbox->pending->len > 0 ? 0 : USEC_INFINITY;
}

void quorum_outbox_done(QuorumOutbox *outbox) {
        outbox->turns = turns_free(outbox->turns);
}

/* ---- adding ---- */

static bool is_to(const Pending *pending, const char *alert_id, const char *address) {
        return g_strcmp0(pending->notice->alert_id, alert_id) == 0 &&
               g_strcmp0(pending->recipient->address, address) == 0;
}

static bool is_about(const Pending *pending, NoticeEvent event) {
        FOREACH (const NoticeItem, item, pending->notice->items)
                if (item->event == event)
                        return true;
        return false;
}

/* A new incident begins. The recipient may know of the oldest pending one, so that stays up to its
 * QUORUM. */
static void drop_superseded(QuorumOutbox *outbox, const char *alert_id, const char *address) {
        bool has_ended = false;

        for (unsigned i = 0; i < outbox->pending->len; i++) {
                const Pending *pending = g_ptr_array_index(outbox->pending, i);

                if (!is_to(pending, alert_id, address))
                        continue;
                if (has_ended)
                        (void) object_free(&quorum_pending_type,
                                        g_ptr_array_remove_index(outbox->pending, i--));
                else
                        has_ended = is_about(pending, NOTICE_QUORUM);
        }
}

/* A newer NO QUORUM replaces one that waits behind another, so that updates do not pile up. */
static void drop_outdated(QuorumOutbox *outbox, const char *alert_id, const char *address) {
        Pending *last = NULL;
        unsigned n = 0;

        FOREACH (Pending, pending, outbox->pending)
                if (is_to(pending, alert_id, address)) {
                        last = pending;
                        n = is_about(pending, NOTICE_NO_QUORUM) ? n + 1 : 0;
                }
        if (n > 1 && g_ptr_array_remove(outbox->pending, last))
                (void) object_free(&quorum_pending_type, last);
}

/* How often the whole cluster has lacked a master, as its masters have committed afterwards. */
static uint64_t count_losses(const Core *core) {
        return history_skipped(value_history(core->value)).losses;
}

void quorum_outbox_add(QuorumOutbox *outbox, const Core *core, Instant now, const Notice *notice,
                bool opens_incident, bool needs_proof) {
        const NoticeEvent event = notice_first(notice)->event;
        const uint64_t loss = needs_proof ? count_losses(core) + 1 : 0;
        Notice bare = *notice;

        assert(event == NOTICE_NO_QUORUM || (event == NOTICE_QUORUM && !opens_incident && !needs_proof));

        bare.recipients = NULL;
        FOREACH (Recipient, recipient, notice->recipients) {
                if (opens_incident)
                        drop_superseded(outbox, notice->alert_id, recipient->address);
                else if (event == NOTICE_NO_QUORUM)
                        drop_outdated(outbox, notice->alert_id, recipient->address);
                if (event == NOTICE_NO_QUORUM)
                        turns_note_loss(outbox->turns, now, notice->alert_id, recipient->address);
                if (outbox->pending->len < QUORUM_PENDING_MAX) {
                        Pending *pending = object_copy(
                                        &quorum_pending_type, &(Pending){ &bare, recipient, loss });

                        pending->was_online = true;
                        g_ptr_array_add(outbox->pending, pending);
                }
        }
        outbox->send_at = 0;
        outbox->changed = true;
}

void quorum_outbox_end_pauses(QuorumOutbox *outbox) {
        FOREACH (Pending, pending, outbox->pending)
                pending->due = 0;
        outbox->send_at = 0;
}

/* ---- starting attempts ---- */

/* Returns false if the alert no longer has the recipient. */
static bool start(Core *core, Pending *pending) {
        Record *alert = (Record *) value_find(core->value, RECORD_ALERT, pending->notice->alert_id);
        CoreEffect *effect;
        Message *message;
        unsigned flags;

        if (!alert || !alert_has_recipient(alert->object, pending->recipient->address) ||
                        message_render(core->value, pending->notice, &message, &flags, /* faults= */ NULL) <
                                        0)
                return false;
        effect = core_emit(core, CORE_DELIVER);
        effect->number = pending->number = ++core->last_number;
        effect->deliver.alert = record_ref(alert);
        effect->deliver.recipient = g_strdup(pending->recipient->address);
        effect->deliver.message = message;
        return true;
}

static void drop(QuorumOutbox *outbox, Pending *pending) {
        (void) g_ptr_array_remove(outbox->pending, pending);
        (void) object_free(&quorum_pending_type, pending);
        outbox->send_at = 0;
        outbox->changed = true;
}

/* Such a service has opened an incident for the NO QUORUM of each node. A plain webhook keeps none. */
static bool takes_turns(const Core *core, const Pending *pending) {
        const Alert *alert = value_object(core->value, RECORD_ALERT, pending->notice->alert_id);

        return alert && (!alert_is_per_incident(alert) || g_strcmp0(alert->type_name, "webhook") == 0);
}

static TurnStep ask_turn(QuorumOutbox *outbox, Core *core, Instant now, const QuorumView *view,
                const Pending *pending) {
        if (!takes_turns(core, pending) || !view->has_master ||
                        loss_is_unsteady(view->loss, core, now.boottime))
                return TURN_GO;
        if (view->since > 0) /* if this master lasts, the nodes take turns */
                return TURN_WAIT;
        return turns_ask(outbox->turns, core, now, pending->notice->alert_id, pending->recipient->address);
}

static void end_turn(QuorumOutbox *outbox, Core *core, Instant now, const Pending *pending,
                AttemptResult result) {
        const char *alert_id = pending->notice->alert_id, *address = pending->recipient->address;
        const bool is_back = is_about(pending, NOTICE_QUORUM);

        if (!is_back && result != ATTEMPT_UNREACHED && result != ATTEMPT_RETRY)
                turns_note_loss(outbox->turns, now, alert_id, address);
        if (takes_turns(core, pending) && (is_back || result != ATTEMPT_DELIVERED))
                turns_finish(outbox->turns, core, now, alert_id, address,
                                result == ATTEMPT_DELIVERED ? TURN_DELIVERED : TURN_FAILED);
}

/* The node has a master again, and the cluster state shows no sign that the others ever lacked one. */
static bool seems_own_trouble(const Core *core, const QuorumView *view, const Pending *pending) {
        return count_losses(core) < pending->loss && view->is_back;
}

static bool is_of_incident(const Pending *pending, const Pending *of) {
        return is_to(pending, of->notice->alert_id, of->recipient->address) &&
               notice_first(pending->notice)->since == notice_first(of->notice)->since;
}

/* It begins its incident, and has surely not arrived. */
static bool is_unheard(const Pending *pending) {
        return !notice_first(pending->notice)->thread && !pending->recipient->in_doubt;
}

/* If the recipient has heard nothing of the incident, it needs no QUORUM either. */
static void withdraw(QuorumOutbox *outbox, Pending *first) {
        for (unsigned i = outbox->pending->len; is_unheard(first) && outbox->pending->pdata[--i] != first;)
                if (is_of_incident(outbox->pending->pdata[i], first))
                        drop(outbox, outbox->pending->pdata[i]);
        drop(outbox, first);
}

static bool is_held(const Pending *pending, const QuorumLadder *ladder, usec_t since) {
        return ladder && notice_first(pending->notice)->since == since && is_unheard(pending) &&
               quorum_ladder_holds(ladder, pending->notice->alert_id);
}

void quorum_outbox_drop_held(QuorumOutbox *outbox, const QuorumLadder *ladder, usec_t since) {
        for (unsigned i = 0; i < outbox->pending->len;) {
                Pending *pending = outbox->pending->pdata[i];

                if (pending->number == 0 && is_held(pending, ladder, since))
                        withdraw(outbox, pending);
                else
                        i++;
        }
}

/* Drops the notifications about this node's own trouble, once the master has had time to count a loss. Only
 * a node that has caught up can know the count. Any other node sends them. */
static void review_pending(QuorumOutbox *outbox, const Core *core, Instant now, const QuorumView *view) {
        const bool is_current = consensus_committed_term(core->consensus) == consensus_term(core->consensus);

        if (view->loss->back_at == 0 || now.boottime < view->loss->back_at + LEARN_USEC)
                return;
        for (unsigned i = 0; i < outbox->pending->len; i++) {
                Pending *pending = outbox->pending->pdata[i];

                if (!is_current)
                        pending->loss = 0;
                if (pending->number == 0 && seems_own_trouble(core, view, pending)) {
                        withdraw(outbox, pending);
                        i--;
                }
        }
}

/* Returns whether an attempt has begun. If another node has delivered QUORUM, a NO QUORUM that is still
 * pending is outdated too. */
static bool start_in_turn(
                QuorumOutbox *outbox, Core *core, Instant now, const QuorumView *view, Pending *pending) {
        const bool must_wait = seems_own_trouble(core, view, pending) ||
                               is_held(pending, view->ladder, view->since);
        const TurnStep step = must_wait ? TURN_WAIT : ask_turn(outbox, core, now, view, pending);

        if (step == TURN_GO && start(core, pending))
                return true;
        if (step == TURN_WAIT)
                outbox->send_at = MIN(outbox->send_at, now.boottime + TURN_POLL_USEC);
        else
                drop(outbox, pending);
        return false;
}

static void start_due(QuorumOutbox *outbox, Core *core, Instant now, const QuorumView *view) {
        g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        g_autoptr(GPtrArray) all = g_ptr_array_copy(outbox->pending, NULL, NULL);
        unsigned n_sending = 0;

        outbox->send_at = USEC_INFINITY;
        FOREACH (const Pending, pending, all)
                n_sending += pending->number > 0;
        FOREACH (Pending, pending, all) {
                bool is_first = g_hash_table_add(seen, g_strjoin("\n", pending->notice->alert_id,
                                                                       pending->recipient->address, NULL));

                if (!is_first || pending->number > 0 || n_sending >= SENDING_MAX)
                        continue;
                if (pending->due > now.boottime)
                        outbox->send_at = MIN(outbox->send_at, pending->due);
                else
                        n_sending += start_in_turn(outbox, core, now, view, pending);
        }
}

void quorum_outbox_send(QuorumOutbox *outbox, Core *core, Instant now, const QuorumView *view) {
        assert(!outbox->changed);

        review_pending(outbox, core, now, view);
        start_due(outbox, core, now, view);
}

void quorum_outbox_receive(
                QuorumOutbox *outbox, Core *core, Instant now, const char *from, const TurnParams *params) {
        turns_receive(outbox->turns, core, now, from, params);
        if (outbox->pending->len > 0)
                outbox->send_at = 0;
}

/* ---- running attempts ---- */

static Pending *find(const QuorumOutbox *outbox, uint64_t number) {
        FOREACH (Pending, pending, outbox->pending)
                if (number > 0 && pending->number == number)
                        return pending;
        return NULL;
}

/* If the network has just returned, the service is reached sooner than the other nodes. */
bool quorum_outbox_may_deliver(
                QuorumOutbox *outbox, const Core *core, const QuorumView *view, uint64_t number) {
        Pending *pending = find(outbox, number);

        if (!pending)
                return false;
        pending->is_stopped = count_losses(core) < pending->loss && (!pending->was_online || view->is_back);
        return !pending->is_stopped;
}

/* A stopped attempt does not count, and has shown that the network works. Without a master, the next attempt
 * leaves the other nodes time to reconnect. */
static void end_stopped(const Core *core, Instant now, const QuorumView *view, Pending *pending) {
        pending->is_stopped = false;
        pending->was_online = true;
        pending->due = view->is_back ? 0 : now.boottime + MIN(RECONNECT_USEC, core->timing.no_quorum);
}

static void emit_attempted(Core *core, const Pending *pending) {
        Notice *result = notice_copy(pending->notice);

        result->recipients = result->recipients ?: object_list_new(&recipient_type);
        g_ptr_array_add(result->recipients, recipient_copy(pending->recipient));
        core_emit(core, CORE_QUORUM_ATTEMPTED)->quorum_notice = record_new(RECORD_NOTICE, result);
}

/* The master's outbox commits the end of a pause on the wall clock, so that the next master can continue it.
 * No other node continues this one, so it is on CLOCK_BOOTTIME and is not stored. */
static usec_t pause_after(const Recipient *recipient, const AttemptOutcome *outcome, uint64_t seed) {
        const uint64_t pause = outcome->result == ATTEMPT_NEEDS_EDIT ? RETRY_RARELY : recipient->attempts;

        return retry_delay(pause, outcome->retry_after_usec, seed);
}

/* An alert has failed when its last recipient has. One failed attempt may be a lost packet, so it counts
 * only if no second one follows within seconds. An update that fails does not undo the first message. */
static void inform_ladder(const QuorumOutbox *outbox, const QuorumView *view, const Pending *pending,
                uint64_t number, AttemptResult result) {
        const NoticeItem *item = notice_first(pending->notice);
        const char *alert_id = pending->notice->alert_id;
        const bool is_current = item->since == view->since;
        bool is_final = is_current && pending->recipient->state != DELIVERY_OWED;

        if (!view->ladder || (is_current && item->thread))
                return;
        if (result == ATTEMPT_DELIVERED) {
                if (is_current)
                        quorum_ladder_note_delivered(view->ladder, alert_id);
                return;
        }
        FOREACH (const Pending, other, outbox->pending) {
                if (other == pending || !g_str_equal(other->notice->alert_id, alert_id))
                        continue;
                if (other->number > 0)
                        return;
                is_final = is_final && notice_first(other->notice)->thread;
        }
        if (is_final)
                quorum_ladder_note_failed(view->ladder, alert_id, FAILED_FOR_GOOD);
        else if (pending->recipient->attempts > 1 || result == ATTEMPT_NEEDS_EDIT)
                quorum_ladder_note_failed(view->ladder, alert_id, number);
}

void quorum_outbox_delivered(QuorumOutbox *outbox, Core *core, Instant now, const QuorumView *view,
                uint64_t number, const AttemptOutcome *outcome) {
        Pending *pending = find(outbox, number);

        if (!pending)
                return;
        pending->number = 0;
        outbox->send_at = 0;
        if (pending->is_stopped)
                return end_stopped(core, now, view, pending);

        pending->was_online = outcome->result != ATTEMPT_UNREACHED;
        recipient_settle_alone(pending->notice, pending->recipient, outcome, now.realtime);
        if (outcome->result == ATTEMPT_UNKNOWN) /* withdraw() needs the doubt after a restart, too */
                outbox->changed = true;
        emit_attempted(core, pending);

        if (outcome->result == ATTEMPT_DELIVERED)
                outbox_reached(core->outbox, pending->notice->alert_id, pending->recipient->address);
        end_turn(outbox, core, now, pending, outcome->result);
        inform_ladder(outbox, view, pending, number, outcome->result);
        if (pending->recipient->state == DELIVERY_OWED)
                pending->due = now.boottime + pause_after(pending->recipient, outcome, /* seed= */ number);
        else
                drop(outbox, pending);
}

/* ---- questions ---- */

bool quorum_outbox_is_sending(const QuorumOutbox *outbox, uint64_t number) {
        return find(outbox, number);
}

bool quorum_outbox_has(const QuorumOutbox *outbox, const char *notice_id, const char *address) {
        FOREACH (const Pending, pending, outbox->pending)
                if (g_strcmp0(pending->notice->id, notice_id) == 0 &&
                                g_strcmp0(pending->recipient->address, address) == 0)
                        return true;
        return false;
}
