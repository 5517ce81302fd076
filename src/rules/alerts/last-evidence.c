/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/last-evidence.h"

#include <assert.h>

#include "alerts/account.h"
#include "cluster/silent.h"
#include "model/beat.h"
#include "verdict/pace.h"

/* The first pause of an outage and the rounds after it fit into this time. */
#define TRUSTED_USEC (PACE_FIRST_PAUSE_USEC + 30 * USEC_PER_SEC)
/* One more failed probe causes no pass by itself. All outages are polled at the same instants, so that they
 * share a commit. */
#define POLL_USEC (15 * USEC_PER_SEC)
#define STEP_PER_OUTAGE_USEC (2 * USEC_PER_SEC)

static bool has_rare_evidence(const Holds *holds, const Check *check) {
        if (check->type == CHECK_BEAT)
                return value_is_server(holds->value, check->id) &&
                       !server_is_silent(holds->value, check->id);
        return check->type != CHECK_NODE && check_interval(check) > PACE_FIRST_PAUSE_USEC;
}

/* 0: the votes or the last report show no failure. */
static usec_t find_last_failure(Holds *holds, const Check *check) {
        if (check->type == CHECK_BEAT) {
                const Beat *beat = value_object(holds->value, RECORD_BEAT, check->id);

                return beat_has_findings(beat) ? beat->at : 0;
        }
        holds_wake_at(holds, holds->now - holds->now % POLL_USEC + POLL_USEC);
        return usec_sub(holds->now,
                        verdict_failure_age(holds->master->verdict, check->id, holds->master->boottime));
}

/* By how much the evidence must advance to be worth a commit. All probed outages together then rewrite at
 * most 30 incidents a minute. A young outage may do so whenever its time has doubled, so that a crash cannot
 * take most of it. The report of a server is a commit anyway. */
static usec_t least_step(const Holds *holds, const Check *check, const LastEvidence *stored) {
        size_t n_down;

        if (check->type == CHECK_BEAT)
                return USEC_PER_SEC;
        (void) value_index(holds->value, RECORD_STATUS, VALUE_DOWN, &n_down);
        return MAX(MIN(n_down * STEP_PER_OUTAGE_USEC, stored->down), USEC_PER_SEC);
}

/* Evidence from the future has the date of a wrong clock, and is replaced too. */
static bool is_outdated(const Holds *holds, const Check *check, const LastEvidence *stored, usec_t at) {
        return !stored || at >= usec_add(stored->at, least_step(holds, check, stored)) ||
               stored->at > holds->now;
}

static bool is_out_of_sight(const Holds *holds, const Check *check) {
        return check->type != CHECK_BEAT && check->type != CHECK_NODE &&
               value_find(holds->value, RECORD_BLIND, check->id);
}

/* The last failure before the blind time, while the stretch that it belongs to is still open. NULL if it is
 * not known, or the stored one is as good. A restart forgets the probes, but a frequent one has failed at
 * most an interval before that gap. */
static LastEvidence *find_last_sight(Holds *holds, const Incident *incident, const Check *check) {
        const Account *account = incident_account(incident);
        const Skipped *gap = &holds->skipped;
        usec_t at, later_gap = 0;

        if (account->kind != TIME_DOWN)
                return NULL;
        at = find_last_failure(holds, check);
        if (at <= gap->to) {
                later_gap = usec_sub(gap->total, account->skipped);
                if (has_rare_evidence(holds, check) || later_gap == 0)
                        return NULL;
                if (later_gap > usec_sub(gap->to, gap->from)) /* an earlier gap has no date */
                        return NULL;
                at = usec_sub(gap->from, check_interval(check));
        }
        at = MAX(at, MAX(account->since, incident->transition->when));
        if (!holds_has_happened(holds, at) || (account->evidence && at <= account->evidence->at))
                return NULL;
        return last_evidence_copy(&(LastEvidence){
                        .at = at,
                        .trusted_for = TRUSTED_USEC,
                        .down = account_down_at(holds, incident, usec_add(at, later_gap)),
        });
}

bool last_evidence_find(Holds *holds, const Incident *incident, const Check *check, LastEvidence **ret) {
        const Account *account = incident_account(incident);
        usec_t at;

        assert(holds->master);
        assert(incident->kind == INCIDENT_OUTAGE && incident->phase == INCIDENT_OPEN);

        *ret = NULL;
        if (!account)
                return false;
        if (is_out_of_sight(holds, check)) {
                *ret = find_last_sight(holds, incident, check);
                return *ret;
        }
        if (!has_rare_evidence(holds, check))
                return account->evidence;

        at = find_last_failure(holds, check);
        if (at == 0 || holds_wait_until(holds, at))
                return false;
        /* The outage has just begun, or its stored account lacks the evidence. Its time so far stays. */
        if (!account->evidence)
                at = holds->now;
        if (!is_outdated(holds, check, account->evidence, at))
                return false;

        /* A server reports a repair at once, so its findings hold until the next report is due. */
        *ret = last_evidence_copy(&(LastEvidence){
                        .at = at,
                        .trusted_for = TRUSTED_USEC + (check->type == CHECK_BEAT ? check->every : 0),
                        .down = account_down_at(holds, incident, at),
        });
        return true;
}

uint64_t last_evidence_of_recovery(const Value *value, const char *check_id) {
        const Incident *incident = value_incident(value, check_id);
        const Account *account = incident ? incident_account(incident) : NULL;
        const History *history = value_history(value);

        if (!history || !account || incident->phase != INCIDENT_UP || account->doubted_from == 0)
                return 0;
        return usec_add(account->doubted_from, history->ahead) / USEC_PER_SEC;
}

/* The second of the evidence itself is down, so that no outage is left without one. */
uint64_t last_evidence_doubt(const Value *value, const char *check_id, usec_t instant, bool is_left_down) {
        const Incident *incident = value_incident(value, check_id);
        const History *history = value_history(value);
        const Skipped skipped = history_skipped(history);

        if (!history || !incident || account_unconfirmed(incident, &skipped, instant, is_left_down) == 0)
                return 0;
        return usec_add(incident->account->evidence->at, history->ahead) / USEC_PER_SEC + 1;
}

uint64_t last_evidence_of_unwatched(const Value *value, const char *check_id, usec_t instant) {
        const Incident *incident = value_incident(value, check_id);
        const History *history = value_history(value);
        const Skipped skipped = history_skipped(history);
        Unwatched last_part;

        if (!history || !incident)
                return 0;
        last_part = account_unconfirmed_end(incident, &skipped, instant,
                        pace_time_to_see_repair(incident->transition->check), /* is_left_down= */ true);
        if (last_part.total > 0)
                return usec_add(last_part.from, history->ahead) / USEC_PER_SEC;
        return last_evidence_doubt(value, check_id, instant, /* is_left_down= */ true);
}
