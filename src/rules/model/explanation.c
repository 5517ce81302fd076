/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/explanation.h"

#include "base/limits.h"
#include "base/list.h"
#include "model/findings.h"
#include "model/level.h"
#include "model/reason.h"
#include "model/vantage.h"

static const Field round_view_fields[] = {
        FIELD(RoundView, number, FIELD_UINT),
        FIELD(RoundView, open, FIELD_BOOL),
        FIELD(RoundView, age, FIELD_DURATION),
        FIELD(RoundView, ok, FIELD_UINT),
        FIELD(RoundView, not_ok, FIELD_UINT),
        FIELD(RoundView, abstained, FIELD_UINT),
        FIELD(RoundView, silent, FIELD_UINT),
        FIELD(RoundView, said, FIELD_STRING, .max = NAME_MAX_BYTES),
};
const ObjectType round_view_type = OBJECT_TYPE(RoundView, "round", round_view_fields);

static const Field delivery_report_fields[] = {
        FIELD_AS("notification_id", DeliveryReport, notice, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(DeliveryReport, event, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(DeliveryReport, number, FIELD_UINT),
        FIELD(DeliveryReport, alert, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(DeliveryReport, alert_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(DeliveryReport, recipient, FIELD_STRING, .max = ADVERTISE_MAX_BYTES + NAME_MAX_BYTES),
        FIELD(DeliveryReport, result, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(DeliveryReport, attempts, FIELD_UINT),
        FIELD(DeliveryReport, answer, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(DeliveryReport, node_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(DeliveryReport, node_name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(DeliveryReport, created, FIELD_TIME),
        FIELD(DeliveryReport, at, FIELD_TIME),
        FIELD(DeliveryReport, retry_at, FIELD_TIME),
        FIELD(DeliveryReport, kept, FIELD_BOOL),
};
const ObjectType delivery_report_type = OBJECT_TYPE(DeliveryReport, "delivery", delivery_report_fields);

static const Field explained_vote_fields[] = {
        FIELD(ExplainedVote, node_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(ExplainedVote, name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(ExplainedVote, advertise, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
        FIELD(ExplainedVote, result, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(ExplainedVote, counts, FIELD_BOOL),
        FIELD(ExplainedVote, is_outsider, FIELD_BOOL),
        FIELD(ExplainedVote, detail, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(ExplainedVote, reason, FIELD_OBJECT, .object = &reason_type),
        FIELD(ExplainedVote, address, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(ExplainedVote, name_scope, FIELD_ENUM, .names = &name_scope_table),
        FIELD(ExplainedVote, round, FIELD_UINT),
        FIELD(ExplainedVote, age, FIELD_DURATION),
        FIELD(ExplainedVote, total, FIELD_DURATION),
        FIELD(ExplainedVote, resolve, FIELD_DURATION),
        FIELD(ExplainedVote, connect, FIELD_DURATION),
        FIELD(ExplainedVote, tls, FIELD_DURATION),
        FIELD(ExplainedVote, first_byte, FIELD_DURATION),
        FIELD(ExplainedVote, certificate_expires, FIELD_TIME),
        FIELD(ExplainedVote, recent, FIELD_LIST, .object = &recent_probe_type, .max = RECENT_PROBES_MAX),
        FIELD(ExplainedVote, failure, FIELD_OBJECT, .object = &failed_probe_type),
        FIELD(ExplainedVote, failed_step, FIELD_ENUM, .names = &login_step_table, .since = LEVEL_2_1),
        FIELD(ExplainedVote, next_login_in, FIELD_DURATION, .since = LEVEL_2_1),
};
const ObjectType explained_vote_type = OBJECT_TYPE(ExplainedVote, "vote", explained_vote_fields);

const char *explained_votes_unreached_note(const GPtrArray *votes) {
        FOREACH (const ExplainedVote, vote, votes)
                if (reason_is_refused_login(vote->reason))
                        return "No " UNPASSED_RULE ".";
        return "No " UNREACHED_RULE ".";
}

static const Field ladder_step_fields[] = {
        FIELD(LadderStep, alert, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(LadderStep, after, FIELD_DURATION),
        FIELD(LadderStep, hours, FIELD_STRING),
        FIELD(LadderStep, hours_for, FIELD_DURATION),
        FIELD(LadderStep, turn, FIELD_STRING, .max = NAME_MAX_BYTES, .since = LEVEL_2_1),
        FIELD(LadderStep, sent_at, FIELD_TIME),
        FIELD(LadderStep, next, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(LadderStep, next_at, FIELD_TIME),
        FIELD(LadderStep, held, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(LadderStep, undelivered, FIELD_STRING, .max = NAME_MAX_BYTES),
};
const ObjectType ladder_step_type = OBJECT_TYPE(LadderStep, "step", ladder_step_fields);

static const Field shared_incident_fields[] = {
        FIELD(SharedIncident, alert, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(SharedIncident, key, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(SharedIncident, checks, FIELD_UINT),
};
const ObjectType shared_incident_type =
                OBJECT_TYPE(SharedIncident, "shared_incident", shared_incident_fields);

static const Field explanation_fields[] = {
        FIELD(Explanation, id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Explanation, name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, type, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, target, FIELD_STRING, .max = TARGET_MAX_BYTES),
        FIELD(Explanation, disabled, FIELD_BOOL),
        FIELD(Explanation, alerts, FIELD_STRV, .max = ALERTS_MAX),
        FIELD(Explanation, state, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, since, FIELD_TIME),
        FIELD(Explanation, transitions, FIELD_UINT),
        FIELD(Explanation, decided_by, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, decided_by_name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, decided_term, FIELD_UINT),
        FIELD(Explanation, decided_ok, FIELD_UINT),
        FIELD(Explanation, decided_not_ok, FIELD_UINT),
        FIELD(Explanation, decided_detail, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(Explanation, decided_body, FIELD_STRING),
        FIELD(Explanation, instability, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, unstable_since, FIELD_TIME),
        FIELD(Explanation, unstable_until, FIELD_TIME),
        FIELD(Explanation, could_quote_body, FIELD_BOOL),
        FIELD(Explanation, certificate_expires, FIELD_TIME),
        FIELD(Explanation, certificate_name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, certificate_host, FIELD_STRING, .max = ADVERTISE_MAX_BYTES),
        FIELD(Explanation, every, FIELD_DURATION),
        FIELD(Explanation, schedule, FIELD_STRING),
        FIELD(Explanation, grace, FIELD_DURATION),
        FIELD(Explanation, last_beat, FIELD_TIME),
        FIELD(Explanation, beat_duration, FIELD_DURATION),
        FIELD(Explanation, beat_message, FIELD_STRING),
        FIELD(Explanation, beat_source, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, beat_output, FIELD_STRING),
        FIELD(Explanation, findings, FIELD_LIST, .object = &shown_finding_type),
        FIELD(Explanation, running_since, FIELD_TIME),
        FIELD(Explanation, late_since, FIELD_TIME),
        FIELD(Explanation, next_beat, FIELD_TIME),
        FIELD(Explanation, node_id, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, term, FIELD_UINT),
        FIELD(Explanation, master, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, master_name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, quorum, FIELD_BOOL),
        FIELD(Explanation, source, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, asked, FIELD_UINT),
        FIELD(Explanation, answered, FIELD_UINT),
        FIELD(Explanation, interval, FIELD_DURATION),
        FIELD(Explanation, timeout, FIELD_DURATION),
        FIELD(Explanation, fresh_for, FIELD_DURATION),
        FIELD(Explanation, confirm_delay, FIELD_DURATION),
        FIELD(Explanation, rounds_needed, FIELD_UINT),
        FIELD(Explanation, voters, FIELD_UINT),
        FIELD(Explanation, missing_nodes, FIELD_STRV, .max = PEERS_MAX),
        FIELD(Explanation, majority, FIELD_UINT),
        FIELD(Explanation, steady_probes, FIELD_UINT),
        FIELD(Explanation, ok, FIELD_UINT),
        FIELD(Explanation, not_ok, FIELD_UINT),
        FIELD(Explanation, abstained, FIELD_UINT),
        FIELD(Explanation, stale, FIELD_BOOL),
        FIELD(Explanation, stale_for, FIELD_DURATION),
        FIELD(Explanation, detail, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(Explanation, unstable_detail, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(Explanation, dissent, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(Explanation, only_from, FIELD_STRING, .max = ONLY_FROM_MAX_BYTES),
        FIELD(Explanation, down_needs_all, FIELD_BOOL),
        FIELD(Explanation, each_host, FIELD_BOOL, .since = LEVEL_2_1),
        FIELD(Explanation, withholds_secret, FIELD_BOOL, .since = LEVEL_2_1),
        FIELD(Explanation, voters_note, FIELD_STRING, .max = VOTERS_NOTE_MAX_BYTES),
        FIELD(Explanation, votes, FIELD_LIST, .object = &explained_vote_type, .max = PEERS_MAX),
        FIELD(Explanation, phase, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, candidate, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Explanation, agreed, FIELD_UINT),
        FIELD(Explanation, due_in, FIELD_DURATION),
        FIELD(Explanation, rounds, FIELD_LIST, .object = &round_view_type, .max = EXPLAINED_ROUNDS_MAX),
        FIELD(Explanation, holds, FIELD_LIST, .object = &hold_info_type),
        FIELD(Explanation, deliveries, FIELD_LIST, .object = &delivery_report_type,
                        .max = EXPLAINED_DELIVERIES_MAX),
        FIELD(Explanation, description, FIELD_STRING, .max = DESCRIPTION_MAX_BYTES, .flags = FIELD_TEXT),
        FIELD(Explanation, ladder, FIELD_LIST, .object = &ladder_step_type, .max = ALERTS_MAX),
        FIELD(Explanation, withheld, FIELD_LIST, .object = &withheld_type, .max = WITHHELD_SHOWN_MAX),
        FIELD(Explanation, notified, FIELD_STRV, .max = ALERTS_MAX),
        FIELD(Explanation, undelivered, FIELD_LIST, .object = &delivery_report_type,
                        .max = EXPLAINED_DELIVERIES_MAX),
        FIELD(Explanation, shared, FIELD_LIST, .object = &shared_incident_type, .max = ALERTS_MAX),
};
const ObjectType explanation_type = OBJECT_TYPE(Explanation, "explanation", explanation_fields);
