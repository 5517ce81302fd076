/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which notifications a transition causes, and how delivery attempts change them.
 *
 * Each function takes a committed value and returns a Delta to commit. There is no other state, so a new
 * master continues where the old one stopped. Instants are CLOCK_REALTIME, because other nodes read them. */

#include "cluster/value.h"
#include "model/notice.h"

/* transitions and changes */

/* Returns the new CheckStatus and its notifications:
 *   any -> down     DOWN to every effective alert
 *   down -> up      RECOVERED to each recipient whose DOWN is pending, delivered or possibly delivered
 *   unknown -> up   UP to every effective alert, only the first time
 *
 * Fills in transition->number and ->check. Returns NULL if the check or its state has changed since. If
 * NOTICES_OWED_MAX are pending for one alert and check, the oldest DOWN/RECOVERED pair is dropped. The next
 * notification counts the dropped ones. */
Delta *alerts_on_transition(const Value *value, Transition *transition);
/* Combines transitions in one delta, until it has TRANSITION_OPS_MAX records. *ret_n: how many were
 * processed. An outdated transition is skipped and gets number 0. Returns NULL if all are outdated. */
Delta *alerts_on_transitions(const Value *value, Transition *const *transitions, size_t n, size_t *ret_n);

/* Returns the changes to notifications that a configuration change causes; the delta may be empty.
 *
 * Removing a check that is down sends UNWATCHED to the recipients that would get RECOVERED. Pending
 * notifications are dropped for removed recipients and for removed or disabled alerts. A current DOWN that
 * may have arrived is kept as expired, in case the recipient returns. */
Delta *alerts_on_change(const Value *before, const Value *after, const char *node_id, uint64_t term,
                usec_t realtime_usec);

/* deliveries */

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
        bool has_others;         /* more live nodes can send it, but are not connected now */
        const char *answer;      /* secrets removed; cut at DETAIL_MAX_BYTES */
} AttemptOutcome;

/* Returns the recipient's new state, or plans its next attempt by alerts/retry.h. Sets *ret_state. Returns
 * NULL if the recipient is gone or the outcome changes nothing.
 *
 * A refusal is final only once every live node that can send was refused, because one node may be blocked or
 * have a wrong credential. Until then the next node tries at once. A node without an answer for 35 minutes
 * counts as unable to send. ATTEMPT_NEEDS_EDIT is retried every 15 minutes, and at once after an edit. A
 * notification expires after GIVE_UP_USEC.
 *
 * Recipient.in_doubt is set if any attempt may have arrived. That includes every change of term, because a
 * master may have died before reporting an attempt.
 *
 * Finished notifications are deleted with their templates. A DOWN is kept during its outage, to find the
 * recipients of RECOVERED. The last NOTICES_FAILED_KEPT failures of an alert are kept for users to see. */
Delta *alerts_on_outcome(const Value *value, const char *notice_id, const char *recipient,
                const AttemptOutcome *outcome, usec_t realtime_usec, DeliveryState *ret_state);

/* questions */

/* Whether a recent attempt ended with ATTEMPT_NEEDS_EDIT. */
bool recipient_needs_edit(const Recipient *recipient);

/* Whether the alert is enabled and has this recipient. address: RECIPIENT_WEBHOOK for a webhook. */
bool alert_has_recipient(const Alert *alert, const char *address);

/* Summarizes an alert's failed deliveries, both pending and final. */
typedef struct AlertFailure {
        usec_t since;       /* CLOCK_REALTIME, creation of the oldest such notification */
        const char *answer; /* of the last attempt; borrowed from the value */
        usec_t at;          /* of that attempt */
        bool needs_edit;    /* an edit of the alert can fix it */
} AlertFailure;
/* Returns false if the alert has no failures. */
bool alert_failure(const Value *value, const Alert *alert, AlertFailure *ret);
/* Adds one notification of the alert, for callers that handle all alerts in one pass. */
void alert_failure_add(AlertFailure *failure, const Alert *alert, const Notice *notice);

typedef struct AlertSummary {
        size_t n_owed;             /* pending notifications */
        size_t n_failed;           /* kept notifications that failed permanently or expired */
        const Notice *oldest_owed; /* borrowed from the value; NULL: none */
        const Notice *last_failed; /* borrowed from the value; NULL: none */
} AlertSummary;
/* alert_id NULL: of all alerts; check_id NULL: about all checks */
AlertSummary alerts_summary(const Value *value, const char *alert_id, const char *check_id);

/* For `quctl check test`: an uncommitted notification about a simulated transition of a real check (copied).
 * event: NOTICE_DOWN, NOTICE_RECOVERED or NOTICE_UP. The detail starts with "[test]". test_id becomes the
 * notification's ID. */
Notice *alerts_check_test_notice(const Value *value, const Alert *alert, const Check *check,
                NoticeEvent event, const char *test_id, const char *node_id, uint64_t term,
                usec_t realtime_usec);

/* For `quctl alert test`: an uncommitted notification that the sample check "homepage" is down. Its ID is
 * derived from test_id, which must be unique. */
Notice *alerts_test_notice(const Value *value, const Alert *alert, const char *test_id, const char *node_id,
                uint64_t term, usec_t realtime_usec);
