/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Finds out for how long the cluster had no master, so that this time does not count as up.
 *
 * No single node knows that: it may have been cut off from a master that worked. So each node reports its
 * last contact to each new leader. A majority includes a node that worked with the last master. A node that
 * was restarted does not know when. If no node knows, the gap counts as long. */

#include <string.h>

#include "core/state.h"
#include "wire/codec.h"

static void add_report(Core *core, Instant now, const char *node_id, const ContactParams *params) {
        int rank = value_voter_rank(core->value, node_id);

        if (rank < 0 || rank >= PEERS_MAX || params->term != consensus_term(core->consensus))
                return;
        core->gaps.reports[rank] = (ContactReport){
                .term = params->term,
                .last_term = params->last_term,
                .at = params->ago > 0 ? usec_sub(now.realtime, params->ago) : 0,
        };
}

int gaps_receive(Core *core, Instant now, const char *from, const char *params, size_t size, char **reterr) {
        _cleanup_(contact_params_freep) ContactParams *decoded = NULL;
        int r = codec_decode(&contact_params_type, params, size, (void **) &decoded, reterr);

        if (r >= 0)
                add_report(core, now, from, decoded);
        return r;
}

static void report(Core *core, Instant now, const char *leader) {
        Gaps *gaps = &core->gaps;
        const ContactParams params = {
                .term = consensus_term(core->consensus),
                .last_term = gaps->contact_term,
                .ago = gaps->contact_at > 0 ? MAX(usec_sub(now.boottime, gaps->contact_at), 1) : 0,
        };

        gaps->reported_term = params.term;
        if (strcmp(leader, core->node_id) == 0)
                add_report(core, now, leader, &params);
        else
                (void) core_send(core, leader, METHOD_CONTACT, &contact_params_type, &params);
}

/* When the last master is known to have worked. 0: unknown. USEC_INFINITY: too few nodes have reported. */
static usec_t last_contact(const Core *core, uint64_t term) {
        ContactReport last = {};
        size_t n = 0;

        for (size_t i = 0; i < PEERS_MAX; i++) {
                const ContactReport *other = &core->gaps.reports[i];

                if (other->term != term || other->last_term >= term)
                        continue;
                n++;
                if (other->last_term > last.last_term ||
                                (other->last_term == last.last_term && other->at > last.at))
                        last = *other;
        }
        return n > value_n_voters(core->value) / 2 ? last.at : USEC_INFINITY;
}

/* Returns whether the gap counts. */
static bool set_gap(Core *core, usec_t from, usec_t to) {
        if (usec_sub(to, from) < core->timing.node_silent) /* an election may take that long */
                return false;
        notifier_set_resumed(core->notifier, to);
        return true;
}

/* A single host stays master while it is paused. */
static bool has_overslept(const Core *core, Instant now) {
        usec_t idle_until = core->history.idle_until;

        return idle_until > 0 && now.boottime >= usec_add(idle_until, HISTORY_BLIND_MIN_USEC);
}

static void find_gap(Core *core, Instant now, uint64_t term) {
        Gaps *gaps = &core->gaps;
        usec_t from;

        if (gaps->master_term != term) {
                gaps->master_term = term;
                gaps->master_since = now.realtime;
        } else if ((gaps->is_lost || has_overslept(core, now)) && /* no other node was master meanwhile */
                        set_gap(core, usec_sub(now.realtime, now.boottime - gaps->contact_at), now.realtime))
                gaps->found_term = term;

        /* A later report comes from a node that was away, and says nothing about the others. */
        if (gaps->found_term == term || now.realtime > usec_add(gaps->master_since, core->timing.grace))
                return;
        from = last_contact(core, term);
        if (from == USEC_INFINITY)
                return;
        if (from > 0) /* otherwise a later report may know it */
                gaps->found_term = term;
        (void) set_gap(core, from, gaps->master_since);
}

bool gaps_decide(Core *core, Instant now) {
        const char *leader = consensus_leader(core->consensus);
        uint64_t term = consensus_term(core->consensus);
        Gaps *gaps = &core->gaps;
        bool works;

        if (*leader && gaps->reported_term != term) {
                report(core, now, leader);
                return true;
        }
        works = quorum_exists(core, now) && consensus_committed_term(core->consensus) == term;
        if (works && core_is_master(core, now))
                find_gap(core, now, term);
        gaps->is_lost = !works;
        if (works) {
                gaps->contact_term = term;
                gaps->contact_at = now.boottime;
        }
        return false;
}
