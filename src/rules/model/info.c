/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/info.h"

#include "base/limits.h"
#include "base/text.h"
#include "model/beat.h"
#include "model/problem.h"
#include "model/reason.h"
#include "model/remedy.h"

static const Field notified_alert_fields[] = {
        FIELD(NotifiedAlert, name, FIELD_STRING),
        FIELD_AS("default", NotifiedAlert, is_default, FIELD_BOOL),
};
const ObjectType notified_alert_type = OBJECT_TYPE(NotifiedAlert, "alert", notified_alert_fields);

static const Field outage_info_fields[] = {
        FIELD(OutageInfo, id, FIELD_STRING),
        FIELD(OutageInfo, due_at, FIELD_TIME),
        FIELD_AS("behind", OutageInfo, is_behind, FIELD_BOOL),
};
const ObjectType outage_info_type = OBJECT_TYPE(OutageInfo, "outage", outage_info_fields);

DEFINE_STRTAB(doubt, Doubt, "none", "disabled", "waiting", "no-master", "lagging", "few-votes",
                "no-majority");

CheckState check_info_state(const CheckInfo *check) {
        if (check->check.disabled)
                return CHECK_UNKNOWN;
        if (check->state == CHECK_DOWN || (check->state == CHECK_UP && check->stale_since == 0))
                return check->state;
        return CHECK_UNKNOWN;
}

bool check_info_is_server(const CheckInfo *check) {
        return g_strcmp0(check->beat_source, BEAT_SOURCE_SERVER) == 0;
}

const char *check_info_noun(const CheckInfo *check) {
        return text_is_set(check->beat_source) ? check->beat_source : check_type_name(&check->check);
}

bool check_info_has_findings(const CheckInfo *check) {
        return check->state == CHECK_DOWN && check->stale_since == 0 &&
               reasons_find(check->reasons, REASON_SERVER_FINDINGS) &&
               !reasons_find(check->reasons, REASON_SERVER_LATE);
}

const char *check_info_stale_words(const CheckInfo *check) {
        switch (doubt_from_string(check->stale_reason ?: "")) {
        case DOUBT_NO_MASTER:
                return "no master";
        case DOUBT_LAGGING:
                return "this node lags";
        case DOUBT_NO_MAJORITY:
                return "no majority";
        default:
                return "too few votes";
        }
}

static const Field peer_info_fields[] = {
        FIELD_AS("node_id", PeerInfo, peer.node_id, FIELD_STRING, .flags = FIELD_FIXED),
        FIELD_AS("name", PeerInfo, peer.name, FIELD_STRING),
        FIELD_AS("advertise", PeerInfo, peer.advertise, FIELD_STRING),
        FIELD_AS("fingerprint", PeerInfo, peer.fingerprint, FIELD_STRING),
        FIELD_AS("joining", PeerInfo, peer.joining, FIELD_BOOL),
        FIELD(PeerInfo, self, FIELD_BOOL, .flags = FIELD_FIXED),
        FIELD(PeerInfo, live, FIELD_BOOL),
        FIELD(PeerInfo, last_seen, FIELD_TIME, .flags = FIELD_LIVE),
        FIELD(PeerInfo, problem, FIELD_STRING),
        FIELD(PeerInfo, remedy, FIELD_STRING),
        FIELD_AS("revision", PeerInfo, peer.revision, FIELD_UINT),
};
const ObjectType peer_info_type = OBJECT_TYPE(PeerInfo, "peer", peer_info_fields);

static const Field alert_period_fields[] = {
        FIELD(AlertPeriod, from, FIELD_TIME),
        FIELD(AlertPeriod, until, FIELD_TIME),
        FIELD(AlertPeriod, active, FIELD_BOOL),
};
const ObjectType alert_period_type = OBJECT_TYPE(AlertPeriod, "period", alert_period_fields);

static const Field finding_fields[] = {
        FIELD(Finding, name, FIELD_STRING),
        FIELD(Finding, verdict, FIELD_STRING),
        FIELD(Finding, detail, FIELD_STRING),
        FIELD(Finding, remedy, FIELD_STRING),
        FIELD(Finding, action, FIELD_OBJECT, .object = &remedy_type),
};
const ObjectType finding_type = OBJECT_TYPE(Finding, "finding", finding_fields);

static const Field test_result_fields[] = {
        FIELD(TestResult, alert, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(TestResult, delivered, FIELD_BOOL),
        FIELD(TestResult, answer, FIELD_STRING, .max = TEST_TEXT_MAX_BYTES),
        FIELD(TestResult, fact, FIELD_STRING, .max = TEST_TEXT_MAX_BYTES),
        FIELD(TestResult, reason, FIELD_OBJECT, .object = &reason_type),
};
const ObjectType test_result_type = OBJECT_TYPE(TestResult, "test", test_result_fields);

static const Field node_info_fields[] = {
        FIELD(NodeInfo, version, FIELD_STRING, .flags = FIELD_FIXED),
        FIELD(NodeInfo, directory, FIELD_STRING, .flags = FIELD_FIXED),
        FIELD(NodeInfo, initialized, FIELD_BOOL),
        FIELD(NodeInfo, node_id, FIELD_STRING),
        FIELD(NodeInfo, name, FIELD_STRING),
        FIELD(NodeInfo, cluster_id, FIELD_STRING),
        FIELD(NodeInfo, fingerprint, FIELD_STRING),
        FIELD(NodeInfo, advertise, FIELD_STRING),
        FIELD(NodeInfo, master, FIELD_STRING),
        FIELD(NodeInfo, master_via, FIELD_STRING),
        FIELD(NodeInfo, master_name, FIELD_STRING),
        FIELD(NodeInfo, master_via_name, FIELD_STRING),
        FIELD(NodeInfo, term, FIELD_UINT),
        FIELD(NodeInfo, quorum, FIELD_BOOL),
        FIELD(NodeInfo, quorum_live, FIELD_UINT),
        FIELD(NodeInfo, quorum_need, FIELD_UINT),
        FIELD(NodeInfo, config_version, FIELD_UINT),
        FIELD(NodeInfo, notes_version, FIELD_UINT),
        FIELD(NodeInfo, beat_url, FIELD_STRING),
        FIELD(NodeInfo, cockpit_url, FIELD_STRING),
        FIELD(NodeInfo, settings_revision, FIELD_UINT),
        FIELD(NodeInfo, join_bytes, FIELD_UINT),
        FIELD(NodeInfo, hint, FIELD_STRING),
        FIELD(NodeInfo, plain_hint, FIELD_STRING),
        FIELD_AS("local_problems", NodeInfo, problems, FIELD_LIST, .object = &local_problem_type),
        FIELD(NodeInfo, takes_beats, FIELD_BOOL, .flags = FIELD_LIVE),
        FIELD(NodeInfo, time, FIELD_TIME, .flags = FIELD_LIVE),
};
const ObjectType node_info_type = OBJECT_TYPE(NodeInfo, "node", node_info_fields);
