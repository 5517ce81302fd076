/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* How configuration changes change notifications.
 *
 * Each function takes a committed value and returns a Delta to commit. There is no other state, so a new
 * master continues where the old one stopped. Instants are CLOCK_REALTIME, because other nodes read them. */

#include "cluster/value.h"
#include "delivery/attempt-result.h"
#include "model/notice.h"

/* Returns what a configuration change means for incidents and notifications; the delta may be empty.
 *
 * Pending notifications are dropped for removed recipients and disabled alerts. If a DOWN reaches nobody for
 * that reason, or had failed before the alert was edited, it is due again while its outage lasts. */
Delta *alerts_on_change(const Value *before, const Value *after, const char *node_id, uint64_t term,
                usec_t realtime_usec);

/* Whether it is new, or has other settings than before. Its place in cluster.yaml is no setting. */
bool alert_was_edited(const Value *before, const Alert *alert);

/* questions */

/* Summarizes an alert's failed deliveries, both pending and final. A final failure counts until the
 * recipient gets a later notification. If it began an incident, it counts for as long as that is open. */
typedef struct AlertFailure {
        usec_t since; /* CLOCK_REALTIME, creation of the oldest such notification */
        /* These two leave out the notifications that are only about other alerts, and the warnings that an
         * outage has overtaken. 0: there is none. */
        usec_t checks_since;         /* like `since` */
        usec_t pending_since;        /* creation of the oldest pending notification, failed or not */
        const char *answer;          /* of the last attempt; borrowed from the value */
        const struct Reason *reason; /* of that answer, likewise; may be NULL */
        usec_t at;                   /* of that attempt */
        usec_t retry_at;             /* of the next attempt that is planned; 0: none */
        bool needs_edit;             /* an edit of the alert can fix it */
        bool is_retrying;            /* a pending notification has failed, perhaps before an edit */
        bool has_overtaken;          /* a warning before `pending_since` waits for the end of an outage */
} AlertFailure;
/* Returns false if the alert has no failures. */
bool alert_failure(const Value *value, const Alert *alert, AlertFailure *ret);
/* Adds one notification of the alert, for callers that handle all alerts in one pass. */
void alert_failure_add(AlertFailure *failure, const Value *value, const Alert *alert, const Notice *notice);

/* Whether there is an enabled alert, and each one is retrying a message about a check that was made at
 * `since` or earlier. A message that was rejected does not count: see alerts/untold.h. Neither does a
 * customer's alert. */
bool alerts_are_all_retrying(const Value *value, usec_t since);

/* For `quctl check test`: an uncommitted notification about a simulated transition of a real check (copied).
 * event: DOWN, RECOVERED, UP, UNSTABLE or STABLE. The detail starts with "[test]". test_id becomes the
 * notification's ID. */
Notice *alerts_check_test_notice(const Value *value, const Alert *alert, const Check *check,
                NoticeEvent event, const char *test_id, const char *node_id, uint64_t term,
                usec_t realtime_usec);

/* For `quctl alert test`: an uncommitted notification that "sample-check" is down. If the alert has a
 * template, the check is named "homepage", as in qu. The ID is derived from test_id, which must be
 * unique. */
Notice *alerts_test_notice(const Value *value, const Alert *alert, const char *test_id, const char *node_id,
                uint64_t term, usec_t realtime_usec);
