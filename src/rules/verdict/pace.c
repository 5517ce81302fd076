/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/pace.h"

#include "schedule/schedule.h"
#include "verdict/check-votes.h"

#define EXPIRED_PERIOD_USEC (3 * USEC_PER_SEC) /* 20 probes take a minute */
#define JUST_PROBED_USEC (10 * USEC_PER_SEC)   /* a probe that ends so shortly before another replaces it */

/* A registry limits its queries, a plug-in may be costly, and another method may change something. Jobs and
 * nodes have no probes. */
static bool is_harmless(const Check *check) {
        if (check->type == CHECK_HTTP)
                return g_str_equal(check_method(check), "GET") || g_str_equal(check_method(check), "HEAD");
        return check->type != CHECK_DOMAIN && check->type != CHECK_EXEC && check->type != CHECK_BEAT &&
               check->type != CHECK_NODE;
}

usec_t pace_time_to_see_repair(const Check *check) {
        if (check->type == CHECK_BEAT || check->type == CHECK_NODE ||
                        check_interval(check) > PACE_FIRST_PAUSE_USEC)
                return 0;
        return check_interval(check) + ROUNDS_NEEDED * verdict_timing_default.confirm_delay;
}

static bool may_probe_early(const CheckVotes *votes) {
        return votes && votes->status && votes->may_repeat && is_harmless(votes->check);
}

usec_t verdict_outage_delay(const Verdict *verdict, const char *check_id, usec_t realtime_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        usec_t age, pause = PACE_FIRST_PAUSE_USEC;

        if (!may_probe_early(votes) || check_votes_state(votes) != CHECK_DOWN)
                return 0;
        age = usec_sub(realtime_usec, ((const CheckStatus *) votes->status->object)->since);
        for (usec_t next = pause; schedule_is_worth_early_probe(votes->check, pause); next += pause) {
                if (next > usec_add(age, JUST_PROBED_USEC))
                        return next - age;
                pause *= 2;
        }
        return 0;
}

/* Until the renewal counts, all outputs show the old end. That is urgent only if they say "expired". */
usec_t verdict_renewal_period(const Verdict *verdict, const char *check_id, usec_t realtime_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        const Certificate *old;

        if (!may_probe_early(votes) || !certificates_need_probes(verdict, votes))
                return 0;
        old = votes->certificate->object;
        return old->expires <= realtime_usec ? EXPIRED_PERIOD_USEC : SCHEDULE_REPEAT_USEC;
}

/* A round asks all voters, so one vote is enough to prevent it. The master may be no voter itself. */
static bool has_asked_for_pause(const Verdict *verdict, const CheckVotes *votes, usec_t now_usec) {
        const usec_t fresh_after = check_votes_fresh_after(verdict, votes, now_usec);

        for (size_t i = 0; i < votes->ballot.n; i++)
                if (ballot_is_fresh(&votes->ballot, i, fresh_after) &&
                                votes->ballot.slots[i].observation->keeps_pace)
                        return true;
        return false;
}

bool verdict_backs_off(const Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);

        return votes && check_votes_state(votes) == CHECK_DOWN && is_harmless(votes->check) &&
               schedule_is_worth_early_probe(votes->check, PACE_FIRST_PAUSE_USEC) &&
               !has_asked_for_pause(verdict, votes, now_usec);
}

usec_t verdict_refresh_outage(Verdict *verdict, const char *check_id, usec_t now_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        usec_t voted_at, stale_at;

        if (!verdict_backs_off(verdict, check_id, now_usec))
                return USEC_INFINITY;
        /* A round counts even without answers, or it would be repeated without a pause. */
        voted_at = usec_sub(ballot_majority_at(&votes->ballot), VOTE_EPOCH_USEC);
        stale_at = MAX(voted_at, votes->round_opened_at) + SCHEDULE_REPEAT_USEC;
        if (now_usec < stale_at)
                return stale_at;
        verdict_ask_round(verdict, check_id, now_usec);
        return now_usec + SCHEDULE_REPEAT_USEC;
}
