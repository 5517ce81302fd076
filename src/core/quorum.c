/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/quorum.h"

#include <string.h>

#include "base/limits.h"
#include "base/short-list.h"
#include "base/text.h"
#include "core/loss.h"
#include "core/quorum-turns.h"
#include "core/state.h"
#include "core/unconfirmed.h"
#include "delivery/notices.h"
#include "delivery/retry.h"
#include "wire/codec.h"
#include "wording/message-zone.h"
#include "wording/message.h"

#define PENDING_MAX 1024
#define SENDING_MAX 16
#define NAMES_SHOWN_MAX 5
#define LOOK_USEC (2 * USEC_PER_SEC)       /* between two looks at the failing checks */
#define LEARN_USEC (75 * USEC_PER_SEC)     /* by then, a master has committed its last gap */
#define RECONNECT_USEC (30 * USEC_PER_SEC) /* from the return of the network until a master is heard */

/* One notification to one recipient. After a restart it is due at once. */
typedef struct Pending {
        Notice *notice; /* without recipients */
        Recipient *recipient;
        /* Of NO QUORUM: Skipped.losses, if the cluster has lost its quorum too. 0: it is sent in any
         * case. */
        uint64_t loss;
        uint64_t number; /* of the running attempt, or 0 */
        usec_t due;      /* CLOCK_BOOTTIME */
        bool was_online; /* in this process, and no attempt has failed to connect since */
        bool is_stopped; /* the running attempt may not send its last bytes */
} Pending;

struct Quorum {
        char *node_id;
        usec_t since;       /* CLOCK_REALTIME, the start of the incident; 0: there is none */
        usec_t reported_at; /* CLOCK_REALTIME */
        char **alerts;      /* IDs of those that get QUORUM */
        GPtrArray *pending; /* in order */
        char **checks;      /* IDs of failing checks that were reported */

        /* not stored; CLOCK_BOOTTIME */
        Loss loss;
        usec_t report_at;
        usec_t update_at; /* the earliest report of further failing checks */
        usec_t look_at;
        Unconfirmed *unconfirmed; /* NULL: there is a master */
        Turns *turns;
        usec_t send_at;
        bool changed;
};

static const Field pending_fields[] = {
        FIELD(Pending, notice, FIELD_OBJECT, .object = &notice_type, .flags = FIELD_REQUIRED),
        FIELD(Pending, recipient, FIELD_OBJECT, .object = &recipient_type, .flags = FIELD_REQUIRED),
        FIELD(Pending, loss, FIELD_UINT),
};
static const ObjectType pending_type = OBJECT_TYPE(Pending, "notification", pending_fields);

static const Field quorum_fields[] = {
        FIELD(Quorum, node_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Quorum, since, FIELD_TIME),
        FIELD(Quorum, reported_at, FIELD_TIME),
        FIELD(Quorum, alerts, FIELD_STRV, .max = ALERTS_MAX),
        FIELD(Quorum, pending, FIELD_LIST, .object = &pending_type, .max = PENDING_MAX),
        FIELD(Quorum, checks, FIELD_STRV, .max = CHECKS_MAX),
};
const ObjectType quorum_type = OBJECT_TYPE(Quorum, "quorum", quorum_fields);

Quorum *quorum_new(const char *node_id, const char *kept) {
        Quorum *quorum = NULL;

        if (!kept || codec_decode(&quorum_type, kept, strlen(kept), (void **) &quorum, NULL) < 0 ||
                        g_strcmp0(quorum->node_id, node_id) != 0) {
                (void) quorum_free(quorum);
                quorum = object_new(&quorum_type);
                quorum->node_id = g_strdup(node_id);
        }
        quorum->pending = quorum->pending ?: object_list_new(&pending_type);
        quorum->turns = turns_new();
        quorum->report_at = quorum->look_at = USEC_INFINITY;
        quorum->send_at = quorum->pending->len > 0 ? 0 : USEC_INFINITY;
        return quorum;
}

Quorum *quorum_free(Quorum *quorum) {
        if (!quorum)
                return NULL;

        (void) unconfirmed_free(quorum->unconfirmed);
        (void) turns_free(quorum->turns);
        return object_free(&quorum_type, quorum);
}

/* ---- what to say ---- */

/* "a", "a and b", "a, b and c", "a, b, c, d and 3 more" */
static void append_names(GString *text, const char *prefix, const GPtrArray *names) {
        if (names->len > 0)
                short_list_append_prose(g_string_append(text, prefix), names, NAMES_SHOWN_MAX);
}

static PeerProblem problem_of(const Core *core, Instant now, const char *node_id) {
        PeerLife life;

        consensus_peer_life(core->consensus, now.boottime, node_id, &life);
        return life.problem;
}

static void append_uncounted(GString *text, const Core *core, Instant now, PeerProblem problem) {
        g_autoptr(GPtrArray) peers = value_in_order(core->value, RECORD_PEER), names = g_ptr_array_new();

        FOREACH (const Peer, peer, peers)
                if (!peer->joining && problem_of(core, now, peer->node_id) == problem)
                        g_ptr_array_add(names, (char *) peer_name(peer));
        if (names->len == 0)
                return;
        append_names(text, text->len > 0 ? "; " : "", names);
        g_string_append_printf(text, " %s not count: %s", names->len == 1 ? "does" : "do",
                        peer_problem_summary(problem));
}

static Transition *describe(const Core *core, Instant now, bool is_lost) {
        g_autoptr(GPtrArray) peers = value_in_order(core->value, RECORD_PEER);
        g_autoptr(GPtrArray) heard = g_ptr_array_new(), silent = g_ptr_array_new();
        char *name = (char *) value_node_name(core->value, core->node_id);
        g_autoptr(GString) text = g_string_new(NULL);
        g_autofree char *detail = NULL;

        FOREACH (const Peer, peer, peers) {
                PeerLife life;

                consensus_peer_life(core->consensus, now.boottime, peer->node_id, &life);
                if (!peer->joining && strcmp(peer->node_id, core->node_id) != 0)
                        g_ptr_array_add(life.live ? heard : silent, (char *) peer_name(peer));
        }
        append_names(text, "reaches ", heard);
        append_names(text, heard->len > 0 ? ", not " : "cannot reach ", silent);
        for (PeerProblem problem = PEER_PROBLEM_NONE + 1; problem < _PEER_PROBLEM_MAX; problem++)
                append_uncounted(text, core, now, problem);
        if (loss_is_unsteady(&core->quorum->loss, core, now.boottime))
                g_string_append(text, "; the nodes keep losing their master");
        detail = text_clean(is_lost ? text->str : "", DETAIL_MAX_BYTES);
        return transition_copy(&(Transition){
                        .check = &(Check){ .id = core->node_id, .name = name, .type = CHECK_NODE },
                        .from = is_lost ? CHECK_UP : CHECK_DOWN,
                        .to = is_lost ? CHECK_DOWN : CHECK_UP,
                        .total = value_n_voters(core->value),
                        .ok = heard->len + 1,
                        .not_ok = silent->len,
                        .detail = detail,
                        .node_id = core->node_id,
                        .node_name = name,
                        .when = usec_sub(now.realtime,
                                        is_lost ? 0 : now.boottime - core->quorum->loss.back_at),
        });
}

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
static void drop_superseded(Quorum *quorum, const char *alert_id, const char *address) {
        bool has_ended = false;

        for (unsigned i = 0; i < quorum->pending->len; i++) {
                const Pending *pending = g_ptr_array_index(quorum->pending, i);

                if (!is_to(pending, alert_id, address))
                        continue;
                if (has_ended)
                        (void) object_free(&pending_type, g_ptr_array_remove_index(quorum->pending, i--));
                else
                        has_ended = is_about(pending, NOTICE_QUORUM);
        }
}

/* A newer NO QUORUM replaces one that waits behind another, so that updates do not pile up. */
static void drop_outdated(Quorum *quorum, const char *alert_id, const char *address) {
        Pending *last = NULL;
        unsigned n = 0;

        FOREACH (Pending, pending, quorum->pending)
                if (is_to(pending, alert_id, address)) {
                        last = pending;
                        n = is_about(pending, NOTICE_NO_QUORUM) ? n + 1 : 0;
                }
        if (n > 1 && g_ptr_array_remove(quorum->pending, last))
                (void) object_free(&pending_type, last);
}

/* The first notification of an incident has an ID that the later ones can derive, also after a restart. */
static void join_thread(const Quorum *quorum, const Alert *alert, Notice *notice) {
        _cleanup_(notice_freep) Notice *first = notice_begin(
                        alert, /* sequence= */ 0, /* term= */ 0, quorum->since, quorum->node_id);
        NoticeItem *item = g_ptr_array_index(notice->items, 0);

        if (strv_has(quorum->alerts, alert->id))
                item->thread = TAKE_PTR(first->id);
        else {
                g_free(notice->id);
                notice->id = TAKE_PTR(first->id);
        }
}

static uint64_t count_losses(const Core *core) {
        return history_skipped(value_history(core->value)).losses;
}

static void enqueue(Core *core, Instant now, const Alert *alert, const Transition *transition,
                NoticeEvent event) {
        _cleanup_(notice_freep) Notice *notice = notice_compose(alert, transition, event);
        const bool is_counted = event == NOTICE_NO_QUORUM && transition->total > 2 &&
                                !feature_is_lacked(core, FEATURE_ACCOUNTS) &&
                                !loss_is_unsteady(&core->quorum->loss, core, now.boottime);
        const uint64_t loss = is_counted ? count_losses(core) + 1 : 0;
        Quorum *quorum = core->quorum;
        NoticeItem *item;
        Notice bare;

        if (!notice)
                return;
        item = g_ptr_array_index(notice->items, 0);
        g_free(item->incident);
        item->incident = g_strdup_printf(
                        "quorum-%.8s-%" G_GUINT64_FORMAT, quorum->node_id, quorum->since / USEC_PER_SEC);
        item->since = quorum->since;
        item->note = event == NOTICE_NO_QUORUM ? unconfirmed_describe(quorum->unconfirmed, alert) : NULL;
        join_thread(quorum, alert, notice);
        notice_set_zone(notice, alert);
        bare = *notice;
        bare.recipients = NULL;
        FOREACH (Recipient, recipient, notice->recipients) {
                if (event == NOTICE_NO_QUORUM && quorum->reported_at == 0)
                        drop_superseded(quorum, alert->id, recipient->address);
                else if (event == NOTICE_NO_QUORUM)
                        drop_outdated(quorum, alert->id, recipient->address);
                if (event == NOTICE_NO_QUORUM)
                        turns_note_loss(quorum->turns, now, alert->id, recipient->address);
                if (quorum->pending->len < PENDING_MAX) {
                        Pending *pending = object_copy(&pending_type, &(Pending){ &bare, recipient, loss });

                        pending->was_online = true;
                        g_ptr_array_add(quorum->pending, pending);
                }
        }
}

typedef enum Report {
        REPORT_LOST,   /* the first NO QUORUM, or its daily repeat */
        REPORT_UPDATE, /* NO QUORUM again, for the alerts of checks that have begun to fail */
        REPORT_BACK
} Report;

static bool can_send(const Core *core, const Alert *alert) {
        return !alert->disabled && !value_find(core->value, RECORD_ALERT, alert->id)->newer &&
               peer_is_among(value_peer(core->value, core->node_id), alert->senders);
}

static bool has_default_alert(const Core *core) {
        size_t n;
        Record *const *records = value_slice(core->value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++) {
                const Alert *alert = records[i]->object;

                if (alert->is_default && !alert->disabled)
                        return true;
        }
        return false;
}

/* Without a default alert, the alerts of the checks must say that these are not watched. */
static bool watches_cluster(const Core *core, const Alert *alert) {
        size_t n;
        Record *const *records = value_slice(core->value, RECORD_CHECK, &n);

        if (alert->is_default || has_default_alert(core))
                return alert->is_default;
        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (!check->disabled && alert_applies(alert, check))
                        return true;
        }
        return false;
}

/* Returns whether the alert is notified. Unless it watches the cluster, only its failing checks concern
 * it. */
static bool report_to(
                Core *core, Instant now, const Alert *alert, const Transition *transition, Report kind) {
        Quorum *quorum = core->quorum;
        bool is_due = strv_has(quorum->alerts, alert->id);

        if (kind == REPORT_LOST)
                is_due = is_due ||
                         (can_send(core, alert) && (unconfirmed_has_failing(quorum->unconfirmed, alert) ||
                                                                   watches_cluster(core, alert)));
        else if (kind == REPORT_UPDATE)
                is_due = can_send(core, alert) && unconfirmed_has_new(quorum->unconfirmed, alert);
        if (is_due)
                enqueue(core, now, alert, transition,
                                kind == REPORT_BACK ? NOTICE_QUORUM : NOTICE_NO_QUORUM);
        return is_due;
}

static void report(Core *core, Instant now, Report kind) {
        const bool is_lost = kind != REPORT_BACK;
        _cleanup_(transition_freep) Transition *transition = describe(core, now, is_lost);
        g_autoptr(GPtrArray) alerts = value_in_order(core->value, RECORD_ALERT);
        g_autoptr(GStrvBuilder) notified = g_strv_builder_new();
        CoreEffect *effect = core_emit(core, CORE_QUORUM);
        Quorum *quorum = core->quorum;

        effect->quorum.regained = !is_lost;
        effect->quorum.detail = g_strdup(transition->detail);
        FOREACH (const Alert, alert, alerts)
                if (report_to(core, now, alert, transition, kind) || strv_has(quorum->alerts, alert->id))
                        g_strv_builder_add(notified, alert->id);
        g_strfreev(quorum->alerts);
        quorum->alerts = is_lost ? g_strv_builder_end(notified) : NULL;
        g_strfreev(quorum->checks);
        quorum->checks = is_lost ? unconfirmed_take(quorum->unconfirmed) : NULL;
        quorum->update_at = usec_add(now.boottime, core->timing.node_silent);
        quorum->send_at = 0;
        quorum->changed = true;
        if (kind == REPORT_UPDATE)
                return;
        quorum->reported_at = is_lost ? now.realtime : 0;
        FOREACH (Pending, pending, quorum->pending) /* the network may be back, too */
                pending->due = 0;
}

/* ---- when to say it ---- */

bool quorum_exists(const Core *core, Instant now) {
        const char *leader = consensus_leader(core->consensus);
        size_t n = value_n_voters(core->value), n_counting = 0, n_problems = 0;

        if (strcmp(leader, core->node_id) == 0 ? !core_is_master(core, now) : *leader == '\0')
                return false;
        if (!consensus_has_problem(core->consensus))
                return true;
        for (size_t i = 0; i < n; i++) {
                const char *voter = value_voter(core->value, i);
                PeerLife life;

                consensus_peer_life(core->consensus, now.boottime, voter, &life);
                n_problems += life.problem != PEER_PROBLEM_NONE;
                /* The master may reach a node that this node does not. */
                n_counting += life.problem == PEER_PROBLEM_NONE &&
                              (life.live || strcmp(leader, core->node_id) != 0);
        }
        return n_problems == 0 || n_counting * 2 > n;
}

/* Only a cluster with a master can have removed this node. */
static bool is_outside(const Core *core, Instant now) {
        return core->removed || consensus_is_rejected(core->consensus, now.boottime) ||
               value_voter_rank(core->value, core->node_id) < 0;
}

static void end_loss(Core *core, Instant now) {
        Quorum *quorum = core->quorum;

        if (quorum->since > 0)
                report(core, now, REPORT_BACK);
        quorum->since = 0;
        quorum->report_at = quorum->look_at = USEC_INFINITY;
        quorum->unconfirmed = unconfirmed_free(quorum->unconfirmed);
}

/* After a restart, the incident may be open already. */
static void begin_loss(Core *core, Instant now) {
        const RuleTiming *timing = &core->timing;
        Quorum *quorum = core->quorum;
        usec_t rest = quorum->since > 0 ? usec_sub(timing->no_quorum_again,
                                                          usec_sub(now.realtime, quorum->reported_at))
                                        : 0;

        quorum->report_at = usec_add(now.boottime, MAX(timing->no_quorum, rest));
        quorum->update_at = usec_add(now.boottime, timing->no_quorum);
        quorum->look_at = usec_add(now.boottime, timing->no_quorum / 4); /* not in every election */
        quorum->unconfirmed = unconfirmed_new(quorum->checks);
}

static usec_t quorum_look_at(const Quorum *quorum) {
        return quorum->loss.back_at > 0 ? quorum->look_at : MIN(quorum->report_at, quorum->look_at);
}

static void follow_loss(Core *core, Instant now) {
        Quorum *quorum = core->quorum;

        if (now.boottime >= quorum_look_at(quorum)) {
                unconfirmed_look(quorum->unconfirmed, core, now);
                quorum->look_at = now.boottime + LOOK_USEC;
        }
        if (quorum->loss.back_at > 0) /* this master may last */
                return;
        if (now.boottime >= quorum->report_at) {
                if (quorum->since == 0)
                        quorum->since = MAX(usec_sub(now.realtime, now.boottime - quorum->loss.since), 1);
                quorum->report_at = usec_add(now.boottime, MAX(core->timing.no_quorum_again, USEC_PER_SEC));
                report(core, now, REPORT_LOST);
        } else if (quorum->since > 0 && now.boottime >= quorum->update_at &&
                        unconfirmed_has_new(quorum->unconfirmed, /* alert= */ NULL))
                report(core, now, REPORT_UPDATE);
}

static void watch(Core *core, Instant now) {
        Loss *loss = &core->quorum->loss;
        const bool is_member = !is_outside(core, now);

        if (!is_member)
                loss->since = 0;
        switch (loss_follow(loss, core, now.boottime, !is_member || quorum_exists(core, now))) {
        case LOSS_NONE:
                end_loss(core, now);
                break;
        case LOSS_BEGINS:
                begin_loss(core, now);
                break;
        case LOSS_LASTS:
                follow_loss(core, now);
                break;
        }
}

/* ---- sending ---- */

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

static void drop(Quorum *quorum, Pending *pending) {
        (void) g_ptr_array_remove(quorum->pending, pending);
        (void) object_free(&pending_type, pending);
        quorum->send_at = 0;
        quorum->changed = true;
}

/* Such a service has opened an incident for the NO QUORUM of each node. A plain webhook keeps none. */
static bool takes_turns(const Core *core, const Pending *pending) {
        const Alert *alert = value_object(core->value, RECORD_ALERT, pending->notice->alert_id);

        return alert && (!alert_is_per_incident(alert) || g_strcmp0(alert->type_name, "webhook") == 0);
}

static TurnStep ask_turn(Core *core, Instant now, const Pending *pending) {
        const Quorum *quorum = core->quorum;

        if (!takes_turns(core, pending) || !quorum_exists(core, now) ||
                        loss_is_unsteady(&quorum->loss, core, now.boottime))
                return TURN_GO;
        if (quorum->since > 0) /* if this master lasts, the nodes take turns */
                return TURN_WAIT;
        return turns_ask(core->quorum->turns, core, now, pending->notice->alert_id,
                        pending->recipient->address);
}

static void end_turn(Core *core, Instant now, const Pending *pending, AttemptResult result) {
        const char *alert_id = pending->notice->alert_id, *address = pending->recipient->address;
        const bool is_back = is_about(pending, NOTICE_QUORUM);

        if (!is_back && result != ATTEMPT_UNREACHED && result != ATTEMPT_RETRY)
                turns_note_loss(core->quorum->turns, now, alert_id, address);
        if (takes_turns(core, pending) && (is_back || result != ATTEMPT_DELIVERED))
                turns_finish(core->quorum->turns, core, now, alert_id, address,
                                result == ATTEMPT_DELIVERED ? TURN_DELIVERED : TURN_FAILED);
}

/* The node has a master again, and the cluster state shows no sign that the others ever lacked one. */
static bool seems_own_trouble(const Core *core, Instant now, const Pending *pending) {
        return count_losses(core) < pending->loss && quorum_exists(core, now);
}

static bool is_of_incident(const Pending *pending, const Pending *of) {
        return is_to(pending, of->notice->alert_id, of->recipient->address) &&
               notice_first(pending->notice)->since == notice_first(of->notice)->since;
}

/* If the recipient has heard nothing of the incident, it needs no QUORUM either. */
static void drop_own_trouble(Quorum *quorum, Pending *first) {
        const bool is_unheard = !notice_first(first->notice)->thread && !first->recipient->in_doubt;

        for (unsigned i = quorum->pending->len; is_unheard && quorum->pending->pdata[--i] != first;)
                if (is_of_incident(quorum->pending->pdata[i], first))
                        drop(quorum, quorum->pending->pdata[i]);
        drop(quorum, first);
}

/* Only a node that has caught up can know. */
static void review_pending(Core *core, Instant now) {
        const bool is_current = consensus_committed_term(core->consensus) == consensus_term(core->consensus);
        Quorum *quorum = core->quorum;

        if (quorum->loss.back_at == 0 || now.boottime < quorum->loss.back_at + LEARN_USEC)
                return;
        for (unsigned i = 0; i < quorum->pending->len; i++) {
                Pending *pending = quorum->pending->pdata[i];

                if (!is_current)
                        pending->loss = 0;
                if (pending->number == 0 && seems_own_trouble(core, now, pending)) {
                        drop_own_trouble(quorum, pending);
                        i--;
                }
        }
}

/* Returns whether an attempt has begun. If another node has delivered QUORUM, a NO QUORUM that is still
 * pending is outdated too. */
static bool start_in_turn(Core *core, Instant now, Pending *pending) {
        TurnStep step = seems_own_trouble(core, now, pending) ? TURN_WAIT : ask_turn(core, now, pending);

        if (step == TURN_GO && start(core, pending))
                return true;
        if (step == TURN_WAIT)
                core->quorum->send_at = MIN(core->quorum->send_at, now.boottime + TURN_POLL_USEC);
        else
                drop(core->quorum, pending);
        return false;
}

static void start_due(Core *core, Instant now) {
        g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        Quorum *quorum = core->quorum;
        g_autoptr(GPtrArray) all = g_ptr_array_copy(quorum->pending, NULL, NULL);
        unsigned n_sending = 0;

        quorum->send_at = USEC_INFINITY;
        FOREACH (const Pending, pending, all)
                n_sending += pending->number > 0;
        FOREACH (Pending, pending, all) {
                bool is_first = g_hash_table_add(seen, g_strjoin("\n", pending->notice->alert_id,
                                                                       pending->recipient->address, NULL));

                if (!is_first || pending->number > 0 || n_sending >= SENDING_MAX)
                        continue;
                if (pending->due > now.boottime)
                        quorum->send_at = MIN(quorum->send_at, pending->due);
                else
                        n_sending += start_in_turn(core, now, pending);
        }
}

bool quorum_decide(Core *core, Instant now) {
        Quorum *quorum = core->quorum;

        watch(core, now);
        if (quorum->changed) {
                quorum->changed = false;
                core_emit(core, CORE_KEEP)->kept = codec_encode_text(&quorum_type, quorum);
                return true;
        }
        if (now.boottime < quorum->send_at)
                return false;
        review_pending(core, now);
        start_due(core, now);
        return true;
}

static Pending *find(const Quorum *quorum, uint64_t number) {
        FOREACH (Pending, pending, quorum->pending)
                if (number > 0 && pending->number == number)
                        return pending;
        return NULL;
}

/* If the network has just returned, the service is reached sooner than the other nodes. */
bool quorum_may_deliver(Core *core, Instant now, uint64_t number) {
        Pending *pending = find(core->quorum, number);

        if (!pending)
                return false;
        pending->is_stopped = count_losses(core) < pending->loss &&
                              (!pending->was_online || quorum_exists(core, now));
        return !pending->is_stopped;
}

bool quorum_is_sending(const Quorum *quorum, uint64_t number) {
        return find(quorum, number);
}

void quorum_delivered(Core *core, Instant now, uint64_t number, const AttemptOutcome *outcome) {
        Pending *pending = find(core->quorum, number);
        Recipient *recipient;
        Notice *result;

        if (!pending)
                return;
        pending->was_online = pending->is_stopped || outcome->result != ATTEMPT_UNREACHED;
        if (pending->is_stopped) {
                pending->is_stopped = false;
                pending->number = 0;
                pending->due = quorum_exists(core, now)
                                               ? 0
                                               : now.boottime + MIN(RECONNECT_USEC, core->timing.no_quorum);
                core->quorum->send_at = 0;
                return;
        }
        recipient = pending->recipient;
        recipient->attempts++;
        if (outcome->result == ATTEMPT_UNKNOWN)
                core->quorum->changed = recipient->in_doubt = true;
        g_free(recipient->answer);
        recipient->answer = text_clean(outcome->answer ?: "", DETAIL_MAX_BYTES);
        if (outcome->result == ATTEMPT_DELIVERED)
                recipient->state = DELIVERY_DELIVERED;
        else if (outcome->result == ATTEMPT_REFUSED)
                recipient->state = DELIVERY_REFUSED;
        else if (retry_gives_up(pending->notice->created, now.realtime, recipient->attempts))
                recipient->state = DELIVERY_GAVE_UP;

        result = notice_copy(pending->notice);
        result->recipients = result->recipients ?: object_list_new(&recipient_type);
        g_ptr_array_add(result->recipients, recipient_copy(recipient));
        core_emit(core, CORE_QUORUM_ATTEMPTED)->quorum_notice = record_new(RECORD_NOTICE, result);

        if (outcome->result == ATTEMPT_DELIVERED)
                outbox_reached(core->outbox, pending->notice->alert_id, recipient->address);
        end_turn(core, now, pending, outcome->result);
        pending->number = 0;
        pending->due = now.boottime + retry_delay(outcome->result == ATTEMPT_NEEDS_EDIT
                                                                      ? RETRY_RARELY
                                                                      : recipient->attempts,
                                                      outcome->retry_after_usec, number);
        core->quorum->send_at = 0;
        if (recipient->state != DELIVERY_OWED)
                drop(core->quorum, pending);
}

int quorum_receive(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(turn_params_freep) TurnParams *decoded = NULL;
        int r = codec_decode(&turn_params_type, params, size, (void **) &decoded, reterr);

        if (r < 0)
                return r;
        turns_receive(core->quorum->turns, core, now, from, decoded);
        if (core->quorum->pending->len > 0)
                core->quorum->send_at = 0;
        return 0;
}

bool core_quorum_is_pending(const Core *core, const char *notice_id, const char *address) {
        FOREACH (const Pending, pending, core->quorum->pending)
                if (g_strcmp0(pending->notice->id, notice_id) == 0 &&
                                g_strcmp0(pending->recipient->address, address) == 0)
                        return true;
        return false;
}

usec_t quorum_deadline(const Quorum *quorum) {
        return MIN(quorum_look_at(quorum), quorum->send_at);
}
