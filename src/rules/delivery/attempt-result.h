/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How the outcome of a delivery attempt changes a notification. */

#include "cluster/value.h"
#include "model/notice.h"

/* Recipient.met has one bit for each of these. */
typedef enum AttemptResult {
        ATTEMPT_DELIVERED,
        ATTEMPT_RETRY,   /* a temporary failure */
        ATTEMPT_UNKNOWN, /* the message may have arrived; it is sent again */
        ATTEMPT_REFUSED, /* a permanent failure */
        /* cancelled here after the message may have arrived; not counted as an attempt */
        ATTEMPT_BROKEN_OFF,
        ATTEMPT_UNREACHED, /* the server was not reached from that node, which sent nothing */
        ATTEMPT_NEEDS_EDIT /* refused, but an edit of the alert can fix it: a wrong password or URL */
} AttemptResult;

typedef struct AttemptOutcome {
        AttemptResult result;
        usec_t retry_after_usec; /* requested by the server; 0: none */
        uint64_t attempt;        /* its number; the failure of a superseded attempt is ignored */
        uint64_t revision;       /* of the alert that was used, 0: not known */
        uint64_t term;           /* the newest term that the reporting node knows */
        const char *node_id;     /* which node made it; NULL: no node could */
        char *const *able;       /* node IDs of the nodes that can send the alert now, in order */
        bool has_others;         /* more live nodes may be able to send it later */
        bool is_early;           /* it began before Recipient.pause_end */
        bool may_have_arrived;   /* although it was redirected; so it is sent only a few times */
        bool skipped;       /* delivered, but the service takes no such event. So it may still be failing. */
        const char *answer; /* secrets removed; cut at DETAIL_MAX_BYTES */
        const struct Reason *reason; /* of a failure, as in model/answer-reason.h; may be NULL */
} AttemptOutcome;

typedef struct FinishedAttempt {
        char *notice_id;
        char *recipient;
        AttemptOutcome outcome;
} FinishedAttempt;

/* Returns the recipients' new states, or plans their next attempts by delivery/retry.h. The delta is empty
 * if the recipients are gone or the outcomes change nothing. It covers the first *ret_n attempts, at least
 * one.
 *
 * A refusal is final only once every live node that can send was refused, because one node may be blocked or
 * have a wrong credential. Until then the next node tries at once. A node without an answer for 35 minutes
 * counts as unable to send. ATTEMPT_NEEDS_EDIT is retried every 15 minutes, and at once after an edit. A
 * notification expires after GIVE_UP_USEC. alerts/rejected.h makes a rejected DOWN pending again.
 *
 * Recipient.in_doubt is set if any attempt may have arrived. That includes every change of term, because a
 * master may have died before reporting an attempt.
 *
 * Finished notifications are deleted with their templates. The last NOTICES_FAILED_KEPT failures of an alert
 * are kept for users to see. */
Delta *alerts_on_outcomes(const Value *value, FinishedAttempt *const *attempts, size_t n,
                usec_t realtime_usec, size_t *ret_n);

/* The same step for a notification that only this node sends, such as NO QUORUM. No other node can try, so
 * the first refusal is final. If the recipient stays DELIVERY_OWED, the caller plans the pause. */
void recipient_settle_alone(const Notice *notice, Recipient *recipient, const AttemptOutcome *outcome,
                usec_t realtime_usec);

/* Whether the service has rejected the message. A receiver that keeps redirecting may have it instead. */
bool recipient_is_rejected(const Recipient *recipient);
/* Whether a recent attempt ended with ATTEMPT_NEEDS_EDIT. */
bool recipient_needs_edit(const Recipient *recipient);
