/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to core/: delivers the NO QUORUM and QUORUM notifications that core/quorum.c has composed.
 *
 * The master's outbox cannot do that, because it commits each step to the cluster state. This one belongs to
 * one node, and is stored in that node's quorum.json. Each recipient gets its notifications in order, and
 * one at a time.
 *
 * A node that is cut off cannot tell whether the others have lost their quorum, too. For example:
 *
 *   10:00  Node c loses its uplink. Nodes a and b keep their master.
 *   10:05  c adds NO QUORUM, but cannot reach the mail server. The cluster has counted 3 losses so far, so
 *          the notification is about loss 4.
 *   10:20  The uplink returns. The mail server is reached before the other nodes, so c stops that attempt.
 *   10:21  c has a master, and adds QUORUM. Both notifications wait for the master's count.
 *   10:22  The count is still 3, so the cluster never lacked a master. c drops both.
 *
 * If the count had become 4, c would have sent both, unless another node had delivered QUORUM already. */

#include "core/core.h"
#include "core/loss.h"
#include "core/quorum-ladder.h"
#include "core/quorum-turns.h"

#define QUORUM_PENDING_MAX 1024

extern const ObjectType quorum_pending_type; /* one notification to one recipient */

typedef struct QuorumOutbox {
        GPtrArray *pending; /* in order; a field of quorum_type, which stores and frees it */
        Turns *turns;
        usec_t send_at; /* CLOCK_BOOTTIME: when quorum_outbox_send() has work */
        bool changed;   /* pending must be stored; the owner resets it */
} QuorumOutbox;

/* What the node knows about its quorum at the moment of a call. */
typedef struct QuorumView {
        bool has_master; /* see quorum_exists() */
        bool is_back;    /* the same, but a short break of contact does not end it */
        usec_t since;    /* of the incident whose NO QUORUM has been added, and whose QUORUM has not; or 0 */
        const Loss *loss;
        QuorumLadder *ladder; /* NULL: there is no loss */
} QuorumView;

/* lifecycle */
void quorum_outbox_init(QuorumOutbox *outbox); /* keeps a list that was read from the file */
void quorum_outbox_done(QuorumOutbox *outbox);

/* notice: copied for each of its recipients, up to QUORUM_PENDING_MAX in all.
 * opens_incident: it is the first NO QUORUM of an incident.
 * needs_proof: it is dropped if the cluster turns out to have kept its quorum. */
void quorum_outbox_add(QuorumOutbox *outbox, const Core *core, Instant now, const Notice *notice,
                bool opens_incident, bool needs_proof);
void quorum_outbox_end_pauses(QuorumOutbox *outbox);
/* The incident has ended. Drops it, with its QUORUM, for the recipients whose turn has never come. */
void quorum_outbox_drop_held(QuorumOutbox *outbox, const QuorumLadder *ladder, usec_t since);

/* Starts the attempts that are due. Store a changed list first, so that a crash forgets nothing that a
 * recipient may have got. */
void quorum_outbox_send(QuorumOutbox *outbox, Core *core, Instant now, const QuorumView *view);
/* number: of a CORE_DELIVER. These two ignore the attempts of other senders. */
bool quorum_outbox_may_deliver(
                QuorumOutbox *outbox, const Core *core, const QuorumView *view, uint64_t number);
void quorum_outbox_delivered(QuorumOutbox *outbox, Core *core, Instant now, const QuorumView *view,
                uint64_t number, const AttemptOutcome *outcome);
void quorum_outbox_receive(
                QuorumOutbox *outbox, Core *core, Instant now, const char *from, const TurnParams *params);

/* questions */
bool quorum_outbox_is_sending(const QuorumOutbox *outbox, uint64_t number);
bool quorum_outbox_has(const QuorumOutbox *outbox, const char *notice_id, const char *address);
