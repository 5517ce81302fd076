/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How configuration changes and delivery attempts change notifications.
 *
 * Each function takes a committed value and returns a Delta to commit. There is no other state, so a new
 * master continues where the old one stopped. Instants are CLOCK_REALTIME, because other nodes read them. */

#include "cluster/value.h"
#include "model/notice.h"

/* Returns what a configuration change means for incidents and notifications; the delta may be empty.
 *
 * Pending notifications are dropped for removed recipients and disabled alerts. If a DOWN reaches nobody for
 * that reason, or had failed before the alert was edited, it is due again while its outage lasts. */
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
        bool has_others;         /* more live nodes may be able to send it later */
        bool is_early;           /* it began before Recipient.pause_end */
        bool may_have_arrived;   /* although it was refused; so it is repeated at most once */
        bool skipped;       /* delivered, but the service takes no such event. So it may still be failing. */
        const char *answer; /* secrets removed; cut at DETAIL_MAX_BYTES */
} AttemptOutcome;

typedef struct FinishedAttempt {
        char *notice_id;
        char *recipient;
        AttemptOutcome outcome;
} FinishedAttempt;

/* Returns the recipients' new states, or plans their next attempts by alerts/retry.h. The delta is empty if
 * the recipients are gone or the outcomes change nothing. It covers the first *ret_n attempts, at least one.
 *
 * A refusal is final only once every live node that can send was refused, because one node may be blocked or
 * have a wrong credential. Until then the next node tries at once. A node without an answer for 35 minutes
 * counts as unable to send. ATTEMPT_NEEDS_EDIT is retried every 15 minutes, and at once after an edit. A
 * notification expires after GIVE_UP_USEC.
 *
 * Recipient.in_doubt is set if any attempt may have arrived. That includes every change of term, because a
 * master may have died before reporting an attempt.
 *
 * Finished notifications are deleted with their templates. The last NOTICES_FAILED_KEPT failures of an alert
 * are kept for users to see. */
Delta *alerts_on_outcomes(const Value *value, FinishedAttempt *const *attempts, size_t n,
                usec_t realtime_usec, size_t *ret_n);

/* questions */

/* Whether a recent attempt ended with ATTEMPT_NEEDS_EDIT. */
bool recipient_needs_edit(const Recipient *recipient);

/* Whether the alert is enabled and has this recipient. address: RECIPIENT_WEBHOOK for a webhook. */
bool alert_has_recipient(const Alert *alert, const char *address);

/* Summarizes an alert's failed deliveries, both pending and final. A final failure counts until the
 * recipient gets a later notification. If it began an incident, it counts for as long as that is open. */
typedef struct AlertFailure {
        usec_t since; /* CLOCK_REALTIME, creation of the oldest such notification */
        /* These two leave out the notifications that are only about other alerts. 0: there is none. */
        usec_t checks_since;  /* like `since` */
        usec_t pending_since; /* creation of the oldest pending notification, failed or not */
        const char *answer;   /* of the last attempt; borrowed from the value */
        usec_t at;            /* of that attempt */
        bool needs_edit;      /* an edit of the alert can fix it */
        bool is_retrying;     /* a pending notification has failed, perhaps before an edit */
} AlertFailure;
/* Returns false if the alert has no failures. */
bool alert_failure(const Value *value, const Alert *alert, AlertFailure *ret);
/* Adds one notification of the alert, for callers that handle all alerts in one pass. */
void alert_failure_add(AlertFailure *failure, const Value *value, const Alert *alert, const Notice *notice);

/* For `quctl check test`: an uncommitted notification about a simulated transition of a real check (copied).
 * event: NOTICE_DOWN, NOTICE_RECOVERED or NOTICE_UP. The detail starts with "[test]". test_id becomes the
 * notification's ID. */
Notice *alerts_check_test_notice(const Value *value, const Alert *alert, const Check *check,
                NoticeEvent event, const char *test_id, const char *node_id, uint64_t term,
                usec_t realtime_usec);

/* For `quctl alert test`: an uncommitted notification that "sample-check" is down. If the alert has a
 * template, the check is named "homepage", as in qu. The ID is derived from test_id, which must be
 * unique. */
Notice *alerts_test_notice(const Value *value, const Alert *alert, const char *test_id, const char *node_id,
                uint64_t term, usec_t realtime_usec);
