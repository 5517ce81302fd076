/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The voter's half of the mark "unstable": it remembers its probes, and says in its vote what they show. */

#include <assert.h>
#include <errno.h>

#include "base/hash.h"
#include "cluster/hosts.h"
#include "cluster/silent.h"
#include "verdict/check-votes.h"

static bool is_in_window(const Value *value, const Check *check, usec_t realtime_usec) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_PERIOD, &n);

        for (size_t i = 0; i < n; i++) {
                const Period *period = records[i]->object;

                if (period->start <= realtime_usec && realtime_usec < period->end &&
                                period_reaches(value, period, check))
                        return true;
        }
        return false;
}

/* A dependency that is only unstable excuses nothing: visitors of this target do get errors. It holds back
 * the message instead, see alerts/instability.h. */
static bool is_excused(const Value *value, const Check *check, usec_t realtime_usec) {
        g_autoptr(GPtrArray) dependencies = dependencies_of(value, check);

        FOREACH (const Check, other, dependencies)
                if (dependency_is_down(value, other->id))
                        return true;
        return is_in_window(value, check, realtime_usec);
}

/* An hourly check that is down gets early probes (verdict/pace.h). If its target answers now and then,
 * one outage would give it five drops, and the mark would last for a day. */
static bool is_in_slow_outage(const CheckVotes *votes) {
        return check_votes_state(votes) == CHECK_DOWN && check_interval(votes->check) > USEC_PER_MINUTE;
}

static RecentFlags find_flags(const Verdict *verdict, const CheckVotes *votes,
                const Observation *observation, usec_t realtime_usec) {
        const bool begins_run =
                        observation->result == OBSERVATION_FAILED && recent_would_drop(votes->recent);
        RecentFlags flags = check_votes_state(votes) == CHECK_DOWN ? RECENT_DOWN : 0;

        if (begins_run && (is_in_slow_outage(votes) ||
                                          is_excused(verdict->value, votes->check, realtime_usec)))
                flags |= RECENT_EXCUSED;
        return flags;
}

/* NULL: there is nothing to say, so a vote at rest does not grow. */
static TrackRecord *make_track_record(const CheckVotes *votes, usec_t now_usec) {
        const TrackRecord track = recent_track(votes->recent, now_usec);

        if (!check_can_be_unstable(votes->check))
                return NULL;
        if (track.is_unstable || check_votes_is_marked(votes)) {
                TrackRecord *whole = track_record_copy(&track);

                whole->bad_server = evidence_bad_server(&votes->evidence, (unsigned) track.failed);
                return whole;
        }
        return track.is_erratic ? track_record_copy(&(TrackRecord){ .is_erratic = true }) : NULL;
}

void verdict_note_own_probe(Verdict *verdict, Observation *observation, usec_t calm, usec_t now_usec,
                usec_t realtime_usec) {
        CheckVotes *votes = verdict_find(verdict, observation->check_id);

        assert(!observation->track);

        if (!votes) {
                observation->facts = server_facts_free(observation->facts);
                return;
        }
        evidence_add(&votes->evidence, observation, realtime_usec);
        votes->recent = votes->recent ?: recent_new(calm, now_usec);
        votes->probed_at = realtime_usec;
        votes->may_repeat = !observation->keeps_pace;
        recent_add(votes->recent, observation, find_flags(verdict, votes, observation, realtime_usec),
                        now_usec);
        if (observation->result != OBSERVATION_ABSTAINED)
                observation->track = make_track_record(votes, now_usec);
}

/* Whether the turns of a balancer may be in step with the probes. With three servers of which one is dead,
 * three nodes and a round make six requests. So the same node fails in each interval. */
static bool may_be_in_step(const CheckVotes *votes, const Observation *observation) {
        const bool is_scheduled = observation->round == 0;

        return observation->result == OBSERVATION_FAILED && is_scheduled && votes->ballot.n > 1 &&
               check_votes_state(votes) == CHECK_UP && recent_count(votes->recent).failed >= UNSTABLE_DROPS;
}

/* A regular extra probe would only bring another number of servers into step, so a coin decides. */
bool verdict_wants_extra_probe(const Verdict *verdict, const Observation *observation, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, observation->check_id);

        return votes && check_can_be_unstable(votes->check) && !observation->keeps_pace &&
               may_be_in_step(votes, observation) && hash_mix(now_usec) % 2 == 0;
}

const Recent *verdict_recent(const Verdict *verdict, const char *check_id) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        return votes ? votes->recent : NULL;
}

FailedProbe *verdict_last_failure(const Verdict *verdict, const char *check_id) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        return votes ? evidence_last_failure(&votes->evidence) : NULL;
}

const Observation *verdict_last_probe(
                const Verdict *verdict, const char *check_id, usec_t *ret_realtime_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        /* The votes on jobs and nodes are no probes, so they leave no Recent. */
        const int own = votes && votes->recent ? check_votes_slot(verdict, votes, verdict->node_id)
                                               : -ENOENT;
        const Observation *vote = own >= 0 ? votes->ballot.slots[own].observation : NULL;

        assert(ret_realtime_usec);

        if (!vote || vote->result == OBSERVATION_ABSTAINED)
                return NULL;
        *ret_realtime_usec = votes->probed_at;
        return vote;
}
