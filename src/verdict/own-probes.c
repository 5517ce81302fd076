/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The voter's half of the mark "unstable": it remembers its probes, and says in its vote what they show. */

#include <assert.h>
#include <errno.h>

#include "base/hash.h"
#include "base/text.h"
#include "verdict/check-votes.h"

#define SURVEY_LASTS_USEC (10 * USEC_PER_SEC) /* a survey visits all checks */

static bool is_in_window(const Value *value, const Check *check, usec_t realtime_usec) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_PERIOD, &n);

        for (size_t i = 0; i < n; i++) {
                const Period *period = records[i]->object;

                if (period->start <= realtime_usec && realtime_usec < period->end &&
                                period_covers(period, check->id, check->tags))
                        return true;
        }
        return false;
}

/* A dependency that is only unstable excuses nothing: visitors of this target do get errors. It holds back
 * the message instead, see alerts/instability.h. */
static bool is_excused(const Value *value, const Check *check, usec_t realtime_usec) {
        g_autoptr(GPtrArray) dependencies = dependencies_of(value, check);

        FOREACH (const Check, other, dependencies) {
                const CheckStatus *status = value_object(value, RECORD_STATUS, other->id);

                if (status && status->state == CHECK_DOWN)
                        return true;
        }
        return is_in_window(value, check, realtime_usec);
}

/* An hourly check that is down is probed every minute (verdict/pace.h). If its target answers now and then,
 * one outage would give it five drops, and the mark would last for a day. */
static bool is_in_slow_outage(const CheckVotes *votes) {
        return check_votes_state(votes) == CHECK_DOWN && check_interval(votes->check) > USEC_PER_MINUTE;
}

static FailureFlags judge_failure(const Verdict *verdict, const CheckVotes *votes, const Observation *failed,
                usec_t realtime_usec) {
        /* A probe that began late has less than the whole timeout. */
        const bool is_timeout = failed->total >= check_timeout(votes->check) / 10 * 9;
        FailureFlags flags = is_timeout ? FAILURE_TIMEOUT : 0;

        if (recent_would_drop(votes->recent) &&
                        (is_in_slow_outage(votes) ||
                                        is_excused(verdict->value, votes->check, realtime_usec)))
                flags |= FAILURE_EXCUSED;
        return flags;
}

/* Whether this node has timeouts with most hosts. A host is an address, because one slow server often has
 * several names. Public and other hosts are counted apart, or a healthy LAN would outvote a poor uplink.
 *
 * The checks reach their fifth drop at different times, and the first one must already be judged right. So
 * one timeout is enough for a host, but the hosts besides the worst need five together. With 5, 2, 2, 1 and
 * 0 timeouts, the uplink is in doubt. With 5, 1 and 0, it is not. */
static bool most_hosts_time_out(const Verdict *verdict, bool is_public) {
        g_autoptr(GHashTable) hosts = g_hash_table_new(NULL, NULL); /* CheckVotes.host -> most timeouts */
        unsigned n_slow = 0, sum = 0, worst = 0;

        FOREACH (const CheckVotes, votes, verdict->checks) {
                void *host = GUINT_TO_POINTER(votes->host);
                const unsigned known = GPOINTER_TO_UINT(g_hash_table_lookup(hosts, host));
                unsigned timeouts;

                if (!votes->recent || !host || votes->is_public != is_public)
                        continue;
                timeouts = MAX(recent_count(votes->recent).timeouts, known);
                (void) g_hash_table_insert(hosts, host, GUINT_TO_POINTER(timeouts));
                n_slow += known == 0 && timeouts > 0;
                sum += timeouts - known;
                worst = MAX(worst, timeouts);
        }
        return n_slow >= majority_of(g_hash_table_size(hosts)) && sum - worst >= UNSTABLE_DROPS;
}

/* With several voters, a majority rules out the path of one. A lone voter has only its other checks. */
static bool doubts_uplink(Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const RecentCounts counts = recent_count(votes->recent);
        HostSurvey *survey = &verdict->surveys[votes->is_public];

        if (votes->ballot.n > 1 || counts.drops < UNSTABLE_DROPS ||
                        counts.timeouts < majority_of(counts.drops))
                return false;
        if (now_usec >= survey->until)
                *survey = (HostSurvey){ now_usec + SURVEY_LASTS_USEC,
                        most_hosts_time_out(verdict, votes->is_public) };
        return survey->most_time_out;
}

/* NULL: there is nothing to say, so a vote at rest does not grow. */
static TrackRecord *make_track_record(const CheckVotes *votes, usec_t calm, usec_t now_usec) {
        const RecentCounts counts = recent_count(votes->recent);

        if (!check_can_be_unstable(votes->check))
                return NULL;
        if (recent_is_unstable(votes->recent, now_usec))
                return track_record_copy(&(TrackRecord){
                                .is_unstable = true,
                                .probes = counts.probes,
                                .failed = counts.failed,
                                .reason = (char *) recent_reason(votes->recent),
                                .doubts_uplink = votes->doubts_uplink,
                });
        if (!check_votes_is_marked(votes))
                return NULL;
        return track_record_copy(&(TrackRecord){
                        .is_calm = recent_is_calm(votes->recent, now_usec),
                        .is_steady = recent_is_steady(votes->recent, calm, now_usec),
        });
}

void verdict_note_own_probe(Verdict *verdict, Observation *observation, usec_t calm, usec_t now_usec,
                usec_t realtime_usec) {
        CheckVotes *votes = verdict_find(verdict, observation->check_id);
        FailureFlags flags = 0;

        assert(!observation->track);

        if (!votes)
                return;
        votes->recent = votes->recent ?: recent_new(now_usec);
        votes->probed_at = realtime_usec;
        votes->is_public |= observation->is_public;
        votes->may_repeat = !observation->keeps_pace;
        if (text_is_set(observation->address))
                votes->host = g_str_hash(observation->address);
        if (observation->result == OBSERVATION_FAILED)
                flags = judge_failure(verdict, votes, observation, realtime_usec);
        /* The doubt is kept until the next drop. Other checks may forget their timeouts much earlier. */
        if (recent_add(votes->recent, observation, flags, now_usec))
                votes->doubts_uplink = doubts_uplink(verdict, votes, now_usec);
        if (observation->result != OBSERVATION_ABSTAINED)
                observation->track = make_track_record(votes, calm, now_usec);
}

/* Whether the turns of a balancer may be in step with the probes. With three servers of which one is dead:
 *
 *   while up     three nodes and a round make six requests, so the same node fails in each interval
 *   while down   a lone voter passes its probe and the first round, and fails the second in each interval */
static bool may_be_in_step(const CheckVotes *votes, const Observation *observation) {
        const RecentCounts counts = recent_count(votes->recent);
        const bool is_scheduled = observation->round == 0;

        if (!observation_contradicts(observation, check_votes_state(votes)))
                return false;
        if (check_votes_state(votes) == CHECK_DOWN)
                return !is_scheduled && votes->ballot.n == 1 && counts.drops >= UNSTABLE_DROPS;
        return is_scheduled && votes->ballot.n > 1 && counts.failed >= UNSTABLE_DROPS &&
               check_votes_state(votes) == CHECK_UP;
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
