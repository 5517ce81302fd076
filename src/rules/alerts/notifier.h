/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Applies the rules (alerts/rules.h) to the incidents, and gathers what is due into notifications. A pass
 * leaves out the outages for which nothing can have changed (alerts/rests.h).
 *
 * Only the master uses it. One delta holds both the new notifications and what each alert now knows. So a
 * new master continues where the old one stopped. */

#include "alerts/holds.h"
#include "alerts/missed-beats.h"
#include "delivery/outbox.h"

typedef struct Notifier Notifier;

/* The verdict is asked for confirming rounds. The outbox knows when an alert may get its next message. Both
 * are borrowed, like the timing. */
Notifier *notifier_new(
                const char *node_id, const RuleTiming *timing, Verdict *verdict, const Outbox *outbox);
Notifier *notifier_free(Notifier *notifier);
DEFINE_CLEANUP(Notifier, notifier_free);

/* What the rules need besides the cluster state. */
typedef struct NotifierInputs {
        Skipped skipped;   /* until now */
        bool lacks_uplink; /* this is the only node, and it has none now */
        JobReceivers receivers;
} NotifierInputs;
/* Call this before each notifier_plan(). They are copied. */
void notifier_set_inputs(Notifier *notifier, const NotifierInputs *inputs);

/* Returns the records to commit, which may be none. Returns NULL at no cost if nothing can have become due
 * since the last call. now_usec: CLOCK_BOOTTIME. */
Delta *notifier_plan(Notifier *notifier, const Value *value, uint64_t term, usec_t now_usec,
                usec_t realtime_usec);
/* The result of committing a delta that was not empty. Nothing is planned until then. */
void notifier_answered(Notifier *notifier, ChangeOutcome outcome, usec_t now_usec);
/* The cluster's clock has changed. The arguments are as in ClusterClock. Without agreement, no period is
 * deleted. */
void notifier_set_clock(Notifier *notifier, bool is_agreed, usec_t behind, usec_t ahead);
/* The cluster had no master until this instant of CLOCK_REALTIME. */
void notifier_set_resumed(Notifier *notifier, usec_t resumed);
/* The only node had no uplink between these instants of CLOCK_REALTIME. */
void notifier_set_offline(Notifier *notifier, usec_t from, usec_t to);
/* Of StatusNote, oldest first; consumed. RECOVERED points out those about its check. */
void notifier_set_open_notes(Notifier *notifier, GPtrArray *notes);
const GPtrArray *notifier_open_notes(const Notifier *notifier); /* may be NULL */
/* Of Withheld: the check's events that were due in the last pass, but were not sent. It is empty unless this
 * node is master. The caller owns the list and its elements. */
GPtrArray *notifier_withheld(const Notifier *notifier, const char *check_id);
/* This node is not master. */
void notifier_pause(Notifier *notifier);

usec_t notifier_deadline(const Notifier *notifier); /* of notifier_plan() */
