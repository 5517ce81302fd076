/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The voter's half of the mark "unstable": it remembers its probes, and says in its vote what they show. */

#include <assert.h>

#include "base/hash.h"
#include "config/host.h"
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

static bool is_excused(const Value *value, const Check *check, usec_t realtime_usec) {
        g_autoptr(GPtrArray) dependencies = dependencies_of(value, check);

        FOREACH (const Check, other, dependencies) {
                const CheckStatus *status = value_object(value, RECORD_STATUS, other->id);

                if (status && (status->state == CHECK_DOWN || status->instability != INSTABILITY_NONE))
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

/* Whether this node has had a timeout with most hosts. One timeout is enough, because the checks reach their
 * fifth drop at different times, and the first one must already be judged right. Public and other hosts are
 * counted apart, or a healthy LAN would outvote a poor uplink. */
static bool most_hosts_time_out(const Verdict *verdict, bool is_public) {
        g_autoptr(GHashTable) hosts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        g_autoptr(GHashTable) slow = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

        FOREACH (const CheckVotes, votes, verdict->checks) {
                const bool has_host = votes->check->type != CHECK_UNIT && votes->check->type != CHECK_EXEC;
                char *host;

                if (!votes->recent || !has_host || votes->is_public != is_public)
                        continue;
                host = host_of_target(votes->check->target);
                if (recent_count(votes->recent).timeouts > 0)
                        (void) g_hash_table_add(slow, g_strdup(host));
                (void) g_hash_table_add(hosts, host);
        }
        return g_hash_table_size(slow) > 1 &&
               g_hash_table_size(slow) >= majority_of(g_hash_table_size(hosts));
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
        if (check_votes_is_marked(votes) && recent_is_steady(votes->recent, calm, now_usec))
                return track_record_copy(&(TrackRecord){ .is_steady = true });
        return NULL;
}

void verdict_note_own_probe(Verdict *verdict, Observation *observation, usec_t calm, usec_t now_usec,
                usec_t realtime_usec) {
        CheckVotes *votes = verdict_find(verdict, observation->check_id);
        FailureFlags flags = 0;

        assert(!observation->track);

        if (!votes)
                return;
        votes->recent = votes->recent ?: recent_new(now_usec);
        votes->is_public |= observation->is_public;
        votes->may_repeat = !observation->keeps_pace;
        if (observation->result == OBSERVATION_FAILED)
                flags = judge_failure(verdict, votes, observation, realtime_usec);
        /* The doubt is kept until the next drop. Other checks may forget their timeouts much earlier. */
        if (recent_add(votes->recent, observation, flags, now_usec))
                votes->doubts_uplink = doubts_uplink(verdict, votes, now_usec);
        if (observation->result != OBSERVATION_ABSTAINED)
                observation->track = make_track_record(votes, calm, now_usec);
}

/* Three nodes and a round make six requests in an interval. With three or six servers, the dead one can so
 * fall to the same node each time. A regular extra probe would only bring another number of servers into
 * step, so a coin decides. */
bool verdict_wants_extra_probe(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        if (!votes || votes->ballot.n == 1 || !check_can_be_unstable(votes->check))
                return false;
        if (check_votes_state(votes) != CHECK_UP || check_votes_is_marked(votes))
                return false;
        return recent_count(votes->recent).failed >= UNSTABLE_DROPS && hash_mix(now_usec) % 2 == 0;
}

const Recent *verdict_recent(const Verdict *verdict, const char *check_id) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        return votes ? votes->recent : NULL;
}
