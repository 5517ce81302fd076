/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The time from the end of the recorded history until now.
 *
 * An idle master records only once a minute. But every change is recorded at once, so a node whose states
 * are current knows that nothing has changed since. Its readers continue the entries to now, exactly as the
 * next commit will. With a record until 14:00:00 and an outage from 13:59:56, the history, the report and
 * the page all have 25 s at 14:00:21.
 *
 * Nothing is continued beyond its evidence: neither an outage in a long pause between its probes
 * (alerts/last-evidence.h), nor the seconds of an unstable period after its last failed probe, nor the time
 * up of a server whose report is late (history/late-reports.h).
 *
 * A Present borrows nothing, so it may pass to another thread. Instants are Unix seconds. */

#include "history/check-past.h"
#include "verdict/knowledge.h"

typedef struct Present {
        bool is_current;
        int64_t until;      /* readers end here: now, or History.until unless it is current */
        GHashTable *stale;  /* ID of a check -> int64_t, from when on its state is not continued */
        GHashTable *failed; /* ID of an unstable check -> LastFailure */
} Present;

/* skipped: recorder_skipped(), which includes a gap that is not committed yet. */
Present *present_new(const KnowledgeNow *now, const Skipped *skipped);
Present *present_free(Present *present);
DEFINE_CLEANUP(Present, present_free);

/* The record from which to read. It borrows the members of `recorded`. */
History present_history(const Present *present, const History *recorded);
/* Call this for each past that was read from that record. */
void present_complete(const Present *present, const char *check_id, CheckPast *past);
