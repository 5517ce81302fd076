/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "core/loss.h"

#include "alerts/alerts.h"
#include "core/state.h"

#define DECIDE_USEC (30 * USEC_PER_SEC) /* two rounds of a target that hangs, and a commit */
#define UNSTEADY_MASTERS 3

static usec_t time_to_decide(const Core *core) {
        return MIN(DECIDE_USEC, core->timing.no_quorum / 3);
}

static bool has_pending(const Value *value) {
        size_t n;
        Record *const *notices = value_slice(value, RECORD_NOTICE, &n);

        for (size_t i = 0; i < n; i++)
                if (notice_is_owed(notices[i]->object))
                        return true;
        return false;
}

/* A master ends the loss only once it has had the time to report an outage. Otherwise a series of
 * short-lived masters would keep NO QUORUM from being sent, although none of them decides anything.
 *
 * A round survives a lapse of the lease, but not a new term. So the term must be 30 s old. A delivery needs
 * a lease without a lapse. So if notifications are pending, the master also needs 10 s of such a lease. A
 * follower does not ask that, because its own breaks of contact say nothing about the master's lease. */
static bool has_lasted(const Loss *loss, const Core *core, usec_t now) {
        const bool leads = g_str_equal(consensus_leader(core->consensus), core->node_id);

        if (value_n_voters(core->value) == 1)
                return true;
        if (now < loss->term_since + time_to_decide(core))
                return false;
        return !leads || now >= loss->back_at + time_to_decide(core) / 3 || !has_pending(core->value);
}

static void note_master(Loss *loss, uint64_t term, usec_t now) {
        if (loss->back_at == 0 || loss->term != term)
                loss->n_masters++;
        if (loss->term != term)
                loss->term_since = now;
        loss->term = term;
        loss->back_at = loss->back_at ?: now;
        loss->master_at = now;
}

LossStep loss_follow(Loss *loss, const Core *core, usec_t now, bool has_master) {
        if (has_master) {
                note_master(loss, consensus_term(core->consensus), now);
                if (loss->since > 0 && !has_lasted(loss, core, now))
                        return LOSS_LASTS;
                loss->since = 0;
                return LOSS_NONE;
        }

        loss->back_at = 0;
        if (loss->since > 0)
                return LOSS_LASTS;
        loss->since = MAX(now, 1);
        loss->n_masters = 0;
        return LOSS_BEGINS;
}

bool loss_has_recent_master(const Loss *loss, const Core *core, usec_t now) {
        return loss->master_at > 0 && now < loss->master_at + time_to_decide(core);
}

bool loss_is_unsteady(const Loss *loss, const Core *core, usec_t now) {
        return loss->since > 0 && loss->n_masters >= UNSTEADY_MASTERS &&
               loss_has_recent_master(loss, core, now);
}
