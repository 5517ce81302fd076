/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/withhold.h"

#include <assert.h>

#include "alerts/causes.h"
#include "base/text.h"
#include "cluster/each-host.h"
#include "config/own-host.h"
#include "model/path.h"
#include "verdict/certificates.h"
#include "verdict/pace.h"

/* A confirming round is awaited this long from its request. The confirmation then counts as long again. */
#define CONFIRM_USEC USEC_PER_MINUTE
#define RENEWAL_POLL_USEC (10 * USEC_PER_SEC) /* a vote with another certificate causes no pass by itself */

void withholder_init(Withholder *withholder, Verdict *verdict) {
        *withholder = (Withholder){
                .verdict = verdict,
                .asked = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
                .watched = g_hash_table_new_full(NULL, NULL, NULL, g_free),
        };
}

void withholder_done(Withholder *withholder) {
        g_clear_pointer(&withholder->asked, g_hash_table_unref);
        g_clear_pointer(&withholder->watched, g_hash_table_unref);
}

void withholder_forget(Withholder *withholder) {
        if (g_hash_table_size(withholder->asked) > 0)
                g_hash_table_remove_all(withholder->asked);
}

static gboolean is_outdated(gpointer id, gpointer since, gpointer now) {
        return *(const usec_t *) now >= *(const usec_t *) since + 2 * CONFIRM_USEC;
}

void withholder_begin_pass(Withholder *withholder, uint64_t term, usec_t now_usec) {
        withholder->term = term;
        withholder->now = now_usec;
        withholder->deadline = USEC_INFINITY;
        g_hash_table_remove_all(withholder->watched);
        (void) g_hash_table_foreach_remove(withholder->asked, is_outdated, &now_usec);
}

/* ---- rounds ---- */

/* Whether the instant is in the future. If so, there is another pass by then. */
static bool is_before(Withholder *withholder, usec_t instant) {
        if (withholder->now < instant)
                withholder->deadline = MIN(withholder->deadline, instant);
        return withholder->now < instant;
}

/* Returns when the key was first asked for. */
static usec_t note_request(Withholder *withholder, const char *key) {
        const usec_t *since = g_hash_table_lookup(withholder->asked, key);

        if (since)
                return *since;
        (void) g_hash_table_insert(
                        withholder->asked, g_strdup(key), g_memdup2(&withholder->now, sizeof(usec_t)));
        return withholder->now;
}

void withholder_ask_round(Withholder *withholder, const Check *check, const char *key) {
        if (verdict_is_deciding(withholder->verdict, check->id) ||
                        g_hash_table_contains(withholder->asked, key))
                return;
        verdict_ask_round(withholder->verdict, check->id, withholder->now);
        (void) note_request(withholder, key);
}

bool withholder_round_has_failed(const Withholder *withholder, const Check *check, const char *key) {
        const usec_t *asked = g_hash_table_lookup(withholder->asked, key);

        return asked && verdict_has_failed_since(withholder->verdict, check->id, *asked);
}

/* Returns when the dependency must be looked at again, by the cluster's clock. */
static usec_t refresh_dependency(Withholder *withholder, Holds *holds, const Check *check) {
        const CheckStatus *status = value_object(holds->value, RECORD_STATUS, check->id);
        usec_t end, again;

        if (!status || status->state != CHECK_DOWN)
                return USEC_INFINITY;
        end = holds_wait_end(holds, status->since, holds->timing->behind);
        if (!holds_wait_until(holds, end))
                return USEC_INFINITY;
        again = verdict_refresh_outage(withholder->verdict, check->id, withholder->now);
        return again == USEC_INFINITY ? end : MIN(end, holds->now + (again - withholder->now));
}

void withholder_watch_dependencies(Withholder *withholder, Holds *holds, const Check *check) {
        const GPtrArray *dependencies = holds_dependencies_of(holds, check);

        FOREACH (const Dependency, dependency, dependencies) {
                usec_t *again = g_hash_table_lookup(withholder->watched, dependency->check);

                if (!again) {
                        again = g_new(usec_t, 1);
                        *again = refresh_dependency(withholder, holds, dependency->check);
                        (void) g_hash_table_insert(withholder->watched, dependency->check, again);
                }
                holds_wake_at(holds, *again);
        }
}

/* No round can begin while a transition awaits its commit. The request is then left to a later pass. */
static bool can_begin_round(const Withholder *withholder, const Check *check) {
        return !verdict_is_proposed(withholder->verdict, check->id);
}

/* Whether the round of the key cannot begin yet, or is under way and may still be awaited. */
static bool awaits_round(Withholder *withholder, const Check *check, const char *key) {
        usec_t asked;

        if (!g_hash_table_contains(withholder->asked, key) && !can_begin_round(withholder, check))
                return true;
        asked = note_request(withholder, key);
        return verdict_is_deciding(withholder->verdict, check->id) &&
               is_before(withholder, asked + CONFIRM_USEC);
}

/* ---- reasons ---- */

/* Whether the target may have been repaired minutes or hours ago, in a pause between its probes. */
static bool may_be_repaired(const Withholder *withholder, const Holds *holds, const Incident *incident,
                const Check *check) {
        return incident->kind == INCIDENT_OUTAGE &&
               holds->now >= usec_add(incident->transition->when, PACE_FIRST_PAUSE_USEC) &&
               verdict_backs_off(withholder->verdict, check->id, withholder->now);
}

/* A DOWN that was held back may be outdated. And a new master does not know whether the old one was still
 * probing the dependencies. A round that reaches no majority leaves the state, so DOWN is sent. */
static bool is_confirmed(Withholder *withholder, Holds *holds, const Incident *incident, const Check *check,
                const IncidentAlert *sent, usec_t waited_until) {
        bool was_held = waited_until > 0 || (sent && (sent->maintenance || sent->behind || sent->moves));
        g_autofree char *key = NULL;
        bool is_taken_over;

        assert(check); /* the rules begin nothing about a check that is gone */

        is_taken_over = incident->transition->term != withholder->term && check_has_dependencies(check);
        if (!was_held && !is_taken_over && !may_be_repaired(withholder, holds, incident, check))
                return true;
        key = g_strdup_printf("%s down %" G_GUINT64_FORMAT, incident->id, waited_until);
        if (!g_hash_table_contains(withholder->asked, key) && can_begin_round(withholder, check))
                verdict_confirm(withholder->verdict, check->id, withholder->now);
        holds_wake_on_round(holds);
        return !awaits_round(withholder, check, key);
}

/* A service stopped during planned work, and its node is still off. No probe has failed since that work, so
 * the DOWN of the node is the only news. The check is probed again when the node returns. */
static bool is_off_with_node(Holds *holds, const Candidate *candidate) {
        return candidate->sent && candidate->sent->maintenance &&
               (check_runs_on_its_node(candidate->check) ||
                               check_is_of_each_host(holds->value, candidate->check)) &&
               alert_knows_cause(holds, candidate->alert, candidate->check);
}

/* A node that returns may abstain before any vote on the node itself shows its return. So if a voter is down
 * but votes, one round first shows whether it is still down. */
static bool awaits_returning_voter(Withholder *withholder, Holds *holds, const Check *check) {
        const Voters voters = check_voters(holds->value, check);
        bool awaits = false;

        assert(check);

        for (size_t i = 0; i < value_n_voters(holds->value); i++) {
                const char *node_id = value_voter(holds->value, i);
                const Check *node = value_object(holds->value, RECORD_CHECK, node_id);
                const Incident *outage = value_incident(holds->value, node_id);
                g_autofree char *key = NULL;

                if (!node || !outage || outage->phase != INCIDENT_OPEN || !voters_include(voters, (int) i) ||
                                verdict_lacks_vote(withholder->verdict, check->id, node_id, withholder->now))
                        continue;
                key = g_strconcat(outage->id, " return", NULL);
                withholder_ask_round(withholder, node, key);
                awaits |= awaits_round(withholder, node, key);
        }
        if (awaits)
                holds_wake_on_round(holds);
        return awaits;
}

static HoldKind confirm_reminder(Withholder *withholder, Holds *holds, const Candidate *candidate) {
        g_autofree char *key = NULL;

        assert(candidate->check);

        if (!may_be_repaired(withholder, holds, candidate->incident, candidate->check))
                return HOLD_NONE;
        key = g_strdup_printf("%s reminder %s %" G_GUINT64_FORMAT, candidate->incident->id,
                        candidate->alert->id, candidate->sent->last_at);
        withholder_ask_round(withholder, candidate->check, key);
        if (!awaits_round(withholder, candidate->check, key))
                return HOLD_NONE;
        holds_wake_on_round(holds);
        return HOLD_DOWN_UNCONFIRMED;
}

/* While a RECOVERED waited for the alert's hours, the check's next incident may have begun. RECOVERED is
 * then true only together with the new DOWN. So it waits while the rules hold that DOWN back, and then for
 * the round that confirms it. It does not wait for hours that never begin again. */
static bool awaits_next_down(Withholder *withholder, Holds *holds, const Incident *ended, const Check *check,
                const Alert *alert) {
        const Incident *next = check ? value_incident(holds->value, check->id) : NULL;
        const IncidentAlert *sent;
        RuleResult down;

        if (!alert_may_miss_end(alert) || ended->phase != INCIDENT_RECOVERED || !next ||
                        next->phase != INCIDENT_OPEN)
                return false;
        sent = incident_find_alert(next, alert->id);
        down = rules_apply(holds, next, check, alert, sent);
        if (down.action == RULE_HOLD)
                return holds_hours_start(holds, alert, holds->now) != USEC_INFINITY;
        return down.action == RULE_SEND && down.event == NOTICE_DOWN &&
               !is_confirmed(withholder, holds, next, check, sent, down.waited_until);
}

/* Unlike a DOWN, a RECOVERED that was held back needs a majority. The round only hurries the votes. Without
 * them it waits, and CANNOT PROBE says why. */
static bool is_recovery_confirmed(
                Withholder *withholder, Holds *holds, const Check *check, usec_t held_until) {
        g_autofree char *key = g_strdup_printf("%s up %" G_GUINT64_FORMAT, check->id, held_until);
        usec_t due = usec_sub(withholder->now, usec_sub(holds->now, held_until));

        /* A clock that was set can put the end of the hold into the future. Then all votes are too old. */
        if (holds_is_confirmed(holds, check, held_until > holds->now ? 0 : due))
                return true;
        withholder_ask_round(withholder, check, key);
        if (verdict_is_deciding(withholder->verdict, check->id))
                holds_wake_on_round(holds);
        return false;
}

/* The committed end may be an interval old, so a round comes first. If that round finds no majority, the
 * warning is sent all the same. If it finds a later end, the warning waits until the renewal counts or the
 * old certificate returns. */
static HoldKind confirm_expiry(
                Withholder *withholder, Holds *holds, const Incident *incident, const Check *check) {
        g_autofree char *key = NULL;

        assert(check);

        if (verdict_sees_renewal(withholder->verdict, check->id, withholder->now)) {
                (void) is_before(withholder, withholder->now + RENEWAL_POLL_USEC);
                return HOLD_RENEWING;
        }
        /* A check that is enabled again gets an incident with the same ID. */
        key = g_strdup_printf("%s expiring %" G_GUINT64_FORMAT, incident->id, incident->since);
        withholder_ask_round(withholder, check, key);
        if (!awaits_round(withholder, check, key))
                return HOLD_NONE;
        holds_wake_on_round(holds);
        return HOLD_END_UNCONFIRMED;
}

/* The other checks may be about to get their verdicts too, and one message should name them all. */
static bool awaits_other_verdicts(Holds *holds, const Incident *ended, bool has_unprobed) {
        return has_unprobed &&
               holds_wait_out(holds, ended->transition->when, rule_timing_spread(holds->timing));
}

HoldKind withhold_find(Withholder *withholder, Holds *holds, const Candidate *candidate) {
        const Incident *incident = candidate->incident;
        const Check *check = candidate->check;
        const Alert *alert = candidate->alert;
        const RuleResult *due = candidate->due;

        assert(due->action == RULE_SEND);

        if (due->held_until > 0 && check &&
                        !is_recovery_confirmed(withholder, holds, check, due->held_until))
                return HOLD_UP_UNCONFIRMED;

        switch (due->event) {
        case NOTICE_DOWN:
                /* The DOWN of an outage that has ended only waited behind a queue. */
                if (incident->phase != INCIDENT_OPEN)
                        break;
                if (is_off_with_node(holds, candidate))
                        return HOLD_NODES_DOWN;
                if (!is_confirmed(withholder, holds, incident, check, candidate->sent, due->waited_until))
                        return HOLD_DOWN_UNCONFIRMED;
                break;
        case NOTICE_REMINDER:
                return confirm_reminder(withholder, holds, candidate);
        case NOTICE_RECOVERED:
                if (awaits_next_down(withholder, holds, incident, check, alert))
                        return HOLD_DOWN_AGAIN;
                break;
        case NOTICE_EXPIRING:
                return confirm_expiry(withholder, holds, incident, check);
        case NOTICE_CANNOT_PROBE:
                if (!holds_lacks_verdict(holds, check))
                        return HOLD_AWAITS_VOTES;
                if (alert_knows_dead_path(holds, alert, check))
                        return HOLD_PATH_DOWN;
                if (alert_knows_cause(holds, alert, check))
                        return HOLD_NODES_DOWN;
                if (awaits_returning_voter(withholder, holds, check))
                        return HOLD_AWAITS_VOTES;
                break;
        case NOTICE_PROBED_AGAIN:
                if (awaits_other_verdicts(holds, incident, candidate->has_unprobed))
                        return HOLD_OTHER_CHECKS;
                break;
        case NOTICE_UNSTABLE:
                return candidate->spacing.unstable_at > 0 ? HOLD_SPACED : HOLD_NONE;
        case NOTICE_STABLE:
                return candidate->spacing.stable_at > 0 ? HOLD_SPACED : HOLD_NONE;
        case NOTICE_ALERT_FAILING:
                if (candidate->is_needless_stand_in)
                        return HOLD_DEFAULT_ALERT_WORKS;
                break;
        default:
                break;
        }
        return HOLD_NONE;
}

bool withhold_ends_soon(const Verdict *verdict, const Check *check, HoldKind reason) {
        if (reason == HOLD_UP_UNCONFIRMED)
                return verdict_is_deciding(verdict, check->id) &&
                       !verdict_is_contradicted(verdict, check->id);
        return reason == HOLD_DOWN_UNCONFIRMED || reason == HOLD_END_UNCONFIRMED;
}
