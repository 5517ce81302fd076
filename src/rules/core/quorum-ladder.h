/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Internal to core/: which alerts get this node's NO QUORUM, and when.
 *
 * A node that has lost the others cannot tell whether they are dead, or whether they work on without it. So
 * its message follows the escalation. For example, ops has a delay of 1 minute, sms of 10 and boss of 30:
 *
 *   10:00  Node c loses its VPN.
 *   10:05  c sends NO QUORUM to ops. If that fails, sms gets it now.
 *   10:10  c sends it to sms.
 *   10:20  The VPN is back. ops and sms get QUORUM, and boss has had no message.
 *
 * If c knows that no majority has a master, all three get NO QUORUM at 10:05. */

#include "core/loss.h"
#include "core/unconfirmed.h"

#define FAILED_FOR_GOOD UINT64_MAX

typedef struct QuorumLadder QuorumLadder; /* of one loss */

/* earlier_usec: how long the loss had lasted when this process began to see it */
QuorumLadder *quorum_ladder_new(usec_t earlier_usec);
QuorumLadder *quorum_ladder_free(QuorumLadder *ladder);

/* steps */
void quorum_ladder_review(QuorumLadder *ladder, const Core *core, Instant now, const Loss *loss,
                const Unconfirmed *unconfirmed);
void quorum_ladder_note_delivered(QuorumLadder *ladder, const char *alert_id);
/* number: of the attempt, or FAILED_FOR_GOOD if none follows */
void quorum_ladder_note_failed(QuorumLadder *ladder, const char *alert_id, uint64_t number);

/* questions, as of the last review */
/* The loss concerns the alert, this node may send through it, and its turn has come. */
bool quorum_ladder_is_due(const QuorumLadder *ladder, const char *alert_id);
/* An earlier level comes first. An alert that was due waits again, if it only stood in for that level. */
bool quorum_ladder_holds(const QuorumLadder *ladder, const char *alert_id);
