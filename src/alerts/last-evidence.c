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

/* Evidence from the future has the date of a wrong clock, and is replaced too. */
static bool is_outdated(const Holds *holds, const LastEvidence *stored, usec_t at) {
        return !stored || at >= usec_add(stored->at, USEC_PER_SEC) || stored->at > holds->now;
}

bool last_evidence_find(Holds *holds, const Incident *incident, const Check *check, LastEvidence **ret) {
        const Account *account = incident_account(incident);
        usec_t at;

        assert(holds->master);
        assert(incident->kind == INCIDENT_OUTAGE && incident->phase == INCIDENT_OPEN);

        *ret = NULL;
        if (!account)
                return false;
        if (!holds->master->has_new_facts || !has_rare_evidence(holds, check))
                return account->evidence;

        at = find_last_failure(holds, check);
        if (at == 0 || holds_wait_until(holds, at))
                return false;
        /* The outage has just begun, or an older master has recorded its time so far. That figure stays. */
        if (!account->evidence)
                at = holds->now;
        if (!is_outdated(holds, account->evidence, at))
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
