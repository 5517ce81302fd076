/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Limits on the terms and seqs that other nodes send. Terms only grow, so a lying member could exhaust the
 * numbers. A message is ignored if it is further ahead than an honest node can be. A large jump is accepted
 * once per E, which is enough for a returning node. At E = 1 s, exhausting seqs takes thirty years, and
 * terms five hundred. */

#include <string.h>

#include "consensus/state.h"

#define CLAIM_LAST (UINT64_MAX / 4)             /* leaves room to count further */
#define REPORT_AGAIN_USEC (1 * USEC_PER_MINUTE) /* per peer */

typedef struct Claim {
        uint64_t term; /* the greatest of each that the message names */
        uint64_t seq;
} Claim;

static Claim claim_of(const ObjectType *type, const void *message) {
        Claim claim = {};

        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];

                if (field->flags & FIELD_TERM)
                        claim.term = MAX(claim.term, *FIELD_AT(const uint64_t, field, message));
                else if (field->flags & FIELD_SEQ)
                        claim.seq = MAX(claim.seq, *FIELD_AT(const uint64_t, field, message));
        }
        return claim;
}

static uint64_t newest_seq(const Consensus *c) {
        return MAX(MAX(c->memory.accepted.at.seq, c->shown.at.seq), c->known_committed.seq);
}

/* A node without a value has just joined, and has nothing to compare with. */
static bool is_plausible(Consensus *c, Claim claim, bool binds) {
        uint64_t term = c->memory.term, seq = newest_seq(c);

        if (claim.term > CLAIM_LAST || claim.seq > CLAIM_LAST)
                return false;
        if (c->memory.accepted.at.seq == 0)
                return true;
        if (claim.term > term + TERM_AHEAD_MAX || claim.seq > seq + SEQ_AHEAD_MAX)
                return false;
        if (!binds || (claim.term <= term + TERM_LEAP_MAX && claim.seq <= seq + SEQ_LEAP_MAX))
                return true;

        if (c->now < c->leap_next)
                return false;
        c->leap_next = c->now + value_election_timeout(c, c->memory.accepted.value);
        return true;
}

static void report(Consensus *c, const char *from, Claim claim) {
        Peering *peering;
        ConsensusEffect *effect;

        if (!consensus_is_member(c, from))
                return;
        peering = peering_get(c, from);
        if (peering->implausible_at > 0 && c->now - peering->implausible_at < REPORT_AGAIN_USEC)
                return;
        peering->implausible_at = c->now;

        effect = consensus_effect_new(CONSENSUS_IMPLAUSIBLE);
        effect->impossible.node = g_strdup(from);
        effect->impossible.term = claim.term;
        effect->impossible.seq = claim.seq;
        consensus_emit(c, effect, /* immediate= */ true);
}

bool plausibility_check(
                Consensus *c, const char *from, const ObjectType *type, const void *message, bool binds) {
        Claim claim = claim_of(type, message);

        if (type == &vote_request_type && ((const VoteRequest *) message)->trial)
                binds = false;
        if (is_plausible(c, claim, binds))
                return true;
        report(c, from, claim);
        return false;
}
