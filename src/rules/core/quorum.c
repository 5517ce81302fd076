/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/quorum.h"

#include <string.h>

#include "base/limits.h"
#include "base/short-list.h"
#include "base/text.h"
#include "core/loss.h"
#include "core/quorum-ladder.h"
#include "core/quorum-outbox.h"
#include "core/state.h"
#include "core/unconfirmed.h"
#include "delivery/notices.h"
#include "model/reason.h"
#include "wire/codec.h"
#include "wording/message-zone.h"

#define NAMES_SHOWN_MAX 5
#define LOOK_USEC (2 * USEC_PER_SEC) /* between two looks at the failing checks */

struct Quorum {
        char *node_id;
        usec_t since;       /* CLOCK_REALTIME, the start of the incident; 0: there is none */
        usec_t reported_at; /* CLOCK_REALTIME */
        char **alerts;      /* IDs of those that get QUORUM */
        QuorumOutbox outbox;
        char **checks; /* IDs of failing checks that were reported */

        /* not stored; CLOCK_BOOTTIME */
        Loss loss;
        usec_t report_at;
        usec_t update_at; /* the earliest report of further failing checks */
        usec_t climb_at;  /* the earliest report to a further alert */
        usec_t look_at;
        Unconfirmed *unconfirmed; /* NULL: there is a master */
        QuorumLadder *ladder;     /* likewise */
        bool changed;             /* it must be stored */
};

static const Field quorum_fields[] = {
        FIELD(Quorum, node_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Quorum, since, FIELD_TIME),
        FIELD(Quorum, reported_at, FIELD_TIME),
        FIELD(Quorum, alerts, FIELD_STRV, .max = ALERTS_MAX),
        FIELD_AS("pending", Quorum, outbox.pending, FIELD_LIST, .object = &quorum_pending_type,
                        .max = QUORUM_PENDING_MAX),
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
        quorum_outbox_init(&quorum->outbox);
        quorum->report_at = quorum->look_at = USEC_INFINITY;
        return quorum;
}

Quorum *quorum_free(Quorum *quorum) {
        if (!quorum)
                return NULL;

        (void) unconfirmed_free(quorum->unconfirmed);
        (void) quorum_ladder_free(quorum->ladder);
        quorum_outbox_done(&quorum->outbox);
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

static void add_uncounted(GPtrArray *reasons, const Core *core, Instant now, PeerProblem problem) {
        g_autoptr(GPtrArray) peers = value_in_order(core->value, RECORD_PEER), names = g_ptr_array_new();
        GString *subject;
        Reason *reason;

        FOREACH (const Peer, peer, peers)
                if (!peer->joining && problem_of(core, now, peer->node_id) == problem)
                        g_ptr_array_add(names, (char *) peer_name(peer));
        if (names->len == 0)
                return;
        subject = g_string_new(NULL);
        append_names(subject, "", names);
        reason = peer_problem_reason(problem);
        reason->subject = g_string_free(subject, /* free_segment= */ FALSE);
        reason->down = names->len;
        g_ptr_array_add(reasons, reason);
}

static void add_rejecting(GPtrArray *reasons, const Core *core, Instant now, const Peer *peer) {
        Reason *reason;
        PeerLife life;

        consensus_peer_life(core->consensus, now.boottime, peer->node_id, &life);
        if (!life.rejection)
                return;
        reason = rejection_reason(life.rejection, /* has_quorum= */ false);
        reason->subject = g_strdup(peer_name(peer));
        g_ptr_array_add(reasons, reason);
}

static Transition *describe(const Core *core, Instant now, bool is_lost) {
        g_autoptr(GPtrArray) peers = value_in_order(core->value, RECORD_PEER);
        g_autoptr(GPtrArray) heard = g_ptr_array_new(), silent = g_ptr_array_new();
        char *name = (char *) value_node_name(core->value, core->node_id);
        g_autoptr(GString) text = g_string_new(NULL);
        g_autoptr(GPtrArray) reasons = reasons_new();
        Transition *transition;

        FOREACH (const Peer, peer, peers) {
                PeerLife life;

                consensus_peer_life(core->consensus, now.boottime, peer->node_id, &life);
                if (!peer->joining && strcmp(peer->node_id, core->node_id) != 0)
                        g_ptr_array_add(life.live ? heard : silent, (char *) peer_name(peer));
        }
        append_names(text, "reaches ", heard);
        append_names(text, heard->len > 0 ? ", not " : "cannot reach ", silent);
        if (text->len > 0)
                (void) reasons_add(&reasons, &(Reason){ .kind = REASON_NODES_UNREACHED, .text = text->str });
        for (PeerProblem problem = PEER_PROBLEM_NONE + 1; problem < _PEER_PROBLEM_MAX; problem++)
                add_uncounted(reasons, core, now, problem);
        FOREACH (const Peer, peer, peers)
                if (reasons->len <= NAMES_SHOWN_MAX)
                        add_rejecting(reasons, core, now, peer);
        if (loss_is_unsteady(&core->quorum->loss, core, now.boottime))
                (void) reasons_add(&reasons,
                                &(Reason){ .text = (char *) "the nodes keep losing their master" });
        transition = transition_copy(&(Transition){
                        .check = &(Check){ .id = core->node_id, .name = name, .type = CHECK_NODE },
                        .from = is_lost ? CHECK_UP : CHECK_DOWN,
                        .to = is_lost ? CHECK_DOWN : CHECK_UP,
                        .total = value_n_voters(core->value),
                        .ok = heard->len + 1,
                        .not_ok = silent->len,
                        .node_id = core->node_id,
                        .node_name = name,
                        .when = usec_sub(now.realtime,
                                        is_lost ? 0 : now.boottime - core->quorum->loss.back_at),
        });
        transition_set_reasons(transition, is_lost ? reasons : NULL, value_level(core->value));
        return transition;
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

static void enqueue(Core *core, Instant now, const Alert *alert, const Transition *transition,
                NoticeEvent event) {
        _cleanup_(notice_freep) Notice *notice = notice_compose(alert, transition, event);
        /* With two voters, the loss of either is a loss for both. If masters come and go, this node is not
         * cut off. */
        const bool needs_proof = event == NOTICE_NO_QUORUM && transition->total > 2 &&
                                 !loss_is_unsteady(&core->quorum->loss, core, now.boottime);
        Quorum *quorum = core->quorum;
        const bool opens_incident = event == NOTICE_NO_QUORUM && !strv_has(quorum->alerts, alert->id);
        NoticeItem *item;

        if (!notice)
                return;
        item = g_ptr_array_index(notice->items, 0);
        g_free(item->incident);
        item->incident = g_strdup_printf(
                        "quorum-%.8s-%" G_GUINT64_FORMAT, quorum->node_id, quorum->since / USEC_PER_SEC);
        item->since = quorum->since;
        if (event == NOTICE_NO_QUORUM)
                unconfirmed_note(quorum->unconfirmed, alert, item);
        join_thread(quorum, alert, notice);
        notice_set_zone(notice, alert);
        quorum_outbox_add(&quorum->outbox, core, now, notice, opens_incident, needs_proof);
}

typedef enum Report {
        REPORT_LOST,   /* the first NO QUORUM, or its daily repeat */
        REPORT_UPDATE, /* NO QUORUM again, for the alerts of checks that have begun to fail */
        REPORT_CLIMB,  /* the first NO QUORUM for the alerts whose turn has come since */
        REPORT_BACK
} Report;

static bool gets_report(const Quorum *quorum, const Alert *alert, Report kind) {
        const bool is_notified = strv_has(quorum->alerts, alert->id);

        if (kind == REPORT_BACK)
                return is_notified;
        if (alert->customer) /* it may have become one since its NO QUORUM */
                return false;
        if (!is_notified && !quorum_ladder_is_due(quorum->ladder, alert->id))
                return false;
        if (kind == REPORT_LOST)
                return true;
        /* If an update is about to follow, that is the first message of a further alert. */
        if (unconfirmed_has_new(quorum->unconfirmed, alert))
                return kind == REPORT_UPDATE;
        return !is_notified;
}

static bool can_climb(const Core *core) {
        size_t n;
        Record *const *records = value_slice(core->value, RECORD_ALERT, &n);

        for (size_t i = 0; i < n; i++)
                if (gets_report(core->quorum, records[i]->object, REPORT_CLIMB))
                        return true;
        return false;
}

/* A removed alert can return with its ID, for example from an older copy of the configuration. It then needs
 * its QUORUM. And a second "first" NO QUORUM would have the ID of the first, with another text. */
static void keep_removed(const Core *core, GStrvBuilder *notified, unsigned n_alerts) {
        for (char **id = core->quorum->alerts; id && *id && n_alerts < ALERTS_MAX; id++)
                if (!value_find(core->value, RECORD_ALERT, *id)) {
                        g_strv_builder_add(notified, *id);
                        n_alerts++;
                }
}

static void notify(Core *core, Instant now, const Transition *transition, Report kind) {
        const bool is_lost = kind != REPORT_BACK;
        g_autoptr(GPtrArray) alerts = value_in_order(core->value, RECORD_ALERT);
        g_autoptr(GStrvBuilder) notified = g_strv_builder_new();
        Quorum *quorum = core->quorum;

        FOREACH (const Alert, alert, alerts) {
                const bool gets_it = gets_report(quorum, alert, kind);

                if (gets_it)
                        enqueue(core, now, alert, transition, is_lost ? NOTICE_NO_QUORUM : NOTICE_QUORUM);
                if (gets_it || strv_has(quorum->alerts, alert->id))
                        g_strv_builder_add(notified, alert->id);
        }
        keep_removed(core, notified, alerts->len);
        g_strfreev(quorum->alerts);
        quorum->alerts = is_lost ? g_strv_builder_end(notified) : NULL;
        quorum->changed = true;
}

static void climb(Core *core, Instant now) {
        _cleanup_(transition_freep) Transition *transition = describe(core, now, /* is_lost= */ true);

        notify(core, now, transition, REPORT_CLIMB);
}

static void report(Core *core, Instant now, Report kind) {
        const bool is_lost = kind != REPORT_BACK;
        _cleanup_(transition_freep) Transition *transition = describe(core, now, is_lost);
        CoreEffect *effect = core_emit(core, CORE_QUORUM);
        Quorum *quorum = core->quorum;

        effect->quorum.regained = !is_lost;
        effect->quorum.detail = g_strdup(transition->detail);
        notify(core, now, transition, kind);
        g_strfreev(quorum->checks);
        quorum->checks = is_lost ? unconfirmed_take(quorum->unconfirmed) : NULL;
        quorum->update_at = usec_add(now.boottime, core->timing.node_silent);
        quorum->outbox.send_at = 0; /* a notification that waits for its turn may go now */
        if (kind == REPORT_UPDATE)
                return;
        quorum->reported_at = is_lost ? now.realtime : 0;
        quorum_outbox_end_pauses(&quorum->outbox); /* the network may be back, too */
}

/* ---- when to say it ---- */

bool quorum_exists(const Core *core, Instant now) {
        const char *leader = consensus_master(core->consensus, now.boottime);
        size_t n = value_n_voters(core->value), n_counting = 0, n_problems = 0;

        if (!*leader)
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
        if (quorum->since > 0 && quorum->ladder)
                quorum_outbox_drop_held(&quorum->outbox, quorum->ladder, quorum->since);
        quorum->since = 0;
        quorum->ladder = quorum_ladder_free(quorum->ladder);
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
        quorum->climb_at = quorum->look_at;
        quorum->unconfirmed = unconfirmed_new(quorum->checks);
        quorum->ladder = quorum_ladder_new(quorum->since > 0 ? usec_sub(now.realtime, quorum->since) : 0);
        if (quorum->since > 0) /* for the stored notifications */
                quorum_ladder_review(quorum->ladder, core, now, &quorum->loss, quorum->unconfirmed);
}

static usec_t quorum_look_at(const Quorum *quorum) {
        return quorum->loss.back_at > 0 ? quorum->look_at : MIN(quorum->report_at, quorum->look_at);
}

static void follow_loss(Core *core, Instant now) {
        Quorum *quorum = core->quorum;
        const bool looks = now.boottime >= quorum_look_at(quorum);

        if (looks) {
                unconfirmed_look(quorum->unconfirmed, core, now);
                quorum_ladder_review(quorum->ladder, core, now, &quorum->loss, quorum->unconfirmed);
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
        else if (quorum->since > 0 && looks && now.boottime >= quorum->climb_at && can_climb(core))
                climb(core, now);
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

/* A node returns at 10:20:00 with a pending NO QUORUM, and its connection stalls from 10:20:28 to 10:20:31.
 * These three seconds without a master do not make that message true. Masters that keep coming and going
 * do. */
static bool is_back(const Core *core, Instant now) {
        const Loss *loss = &core->quorum->loss;

        if (core->quorum->since == 0 || quorum_exists(core, now))
                return true;
        return loss_has_recent_master(loss, core, now.boottime) &&
               !loss_is_unsteady(loss, core, now.boottime);
}

static QuorumView view_of(const Core *core, Instant now) {
        return (QuorumView){
                .has_master = quorum_exists(core, now),
                .is_back = is_back(core, now),
                .since = core->quorum->since,
                .ladder = core->quorum->ladder,
                .loss = &core->quorum->loss,
        };
}

bool quorum_decide(Core *core, Instant now) {
        Quorum *quorum = core->quorum;
        QuorumView view;

        watch(core, now);
        if (quorum->changed || quorum->outbox.changed) {
                quorum->changed = quorum->outbox.changed = false;
                core_emit(core, CORE_KEEP)->kept = codec_encode_text(&quorum_type, quorum);
                return true;
        }
        if (now.boottime < quorum->outbox.send_at)
                return false;
        view = view_of(core, now);
        quorum_outbox_send(&quorum->outbox, core, now, &view);
        return true;
}

bool quorum_may_deliver(Core *core, Instant now, uint64_t number) {
        const QuorumView view = view_of(core, now);

        return quorum_outbox_may_deliver(&core->quorum->outbox, core, &view, number);
}

bool quorum_is_sending(const Quorum *quorum, uint64_t number) {
        return quorum_outbox_is_sending(&quorum->outbox, number);
}

void quorum_delivered(Core *core, Instant now, uint64_t number, const AttemptOutcome *outcome) {
        const QuorumView view = view_of(core, now);

        if (view.since > 0 && view.ladder && quorum_is_sending(core->quorum, number))
                core->quorum->look_at = 0; /* the outcome may change whose turn it is */
        quorum_outbox_delivered(&core->quorum->outbox, core, now, &view, number, outcome);
}

int quorum_receive(
                Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(turn_params_freep) TurnParams *decoded = NULL;
        int r = codec_decode(&turn_params_type, params, size, (void **) &decoded, reterr);

        if (r < 0)
                return r;
        quorum_outbox_receive(&core->quorum->outbox, core, now, from, decoded);
        return 0;
}

bool core_quorum_is_pending(const Core *core, const char *notice_id, const char *address) {
        return quorum_outbox_has(&core->quorum->outbox, notice_id, address);
}

usec_t quorum_deadline(const Quorum *quorum) {
        return MIN(quorum_look_at(quorum), quorum->outbox.send_at);
}
