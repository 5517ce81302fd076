/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the daemon shows of its objects: the configuration with defaults filled in and secrets masked, and
 * the current state. One table per type serves the lists and properties on D-Bus, all clients, `--json` and
 * the dashboard's columns. The structs of checks and alerts begin with the configuration, and so do their
 * tables (model/check.c, model/alert.c): a new field of a check is shown without another line.
 *
 * On D-Bus and in JSON they are encoded with CODEC_SHOWN (wire/codec.h). */

#include "model/alert.h"
#include "model/check.h"
#include "model/failed-test.h"
#include "model/hold.h"
#include "model/peer.h"

/* An alert that is notified of a check. */
typedef struct NotifiedAlert {
        char *name;
        bool is_default; /* only because it is a default alert */
} NotifiedAlert;
DECLARE_OBJECT(NotifiedAlert, notified_alert);

/* The outage of a check that is down, as alerts/due.h sees it. */
typedef struct OutageInfo {
        char *id;       /* among the outages of the check; it stays while no RECOVERED lies between two */
        usec_t due_at;  /* the end of its shortest delay; 0: it is held back */
        bool is_behind; /* a dependency holds it back, also if no alert applies */
} OutageInfo;
DECLARE_OBJECT(OutageInfo, outage_info);

/* Why the state of a check is not current: see verdict/knowledge.h. */
typedef enum Doubt {
        DOUBT_NONE,
        DOUBT_DISABLED,
        DOUBT_WAITING, /* for the first result, which is not overdue */
        DOUBT_NO_MASTER,
        DOUBT_LAGGING, /* this node lacks what the cluster has committed */
        DOUBT_FEW_VOTES,
        DOUBT_NO_MAJORITY /* a tie, or a majority that the rounds do not confirm */
} Doubt;
DECLARE_STRTAB(doubt, Doubt);

/* The check should have a current state, and has none. */
static inline bool doubt_is_stale(Doubt doubt) {
        return doubt > DOUBT_WAITING;
}

typedef struct CheckInfo {
        Check check; /* must be first */
        CheckState state;
        usec_t since; /* CLOCK_REALTIME, like all instants here; 0: never */
        uint64_t ok;  /* fresh votes */
        uint64_t total;
        char *detail;
        GPtrArray *reasons;   /* of Reason, as from reason_for_clients() */
        char **performance;   /* from the last probe of this node: see plugin_output_readings() */
        usec_t response_time; /* of that probe; 0: it failed, or there was none */
        usec_t stale_since;   /* see doubt_is_stale(); 0: it is not */
        char *stale_reason;   /* a name of Doubt; empty: it is not stale */
        usec_t certificate_expires;
        usec_t certificate_warning; /* when its first EXPIRING is due */
        char *certificate_host;     /* that serves it after a redirect; empty: the target does */
        usec_t last_beat;
        usec_t beat_duration; /* of the run that ended with it */
        usec_t start_delay;   /* Beat.start_delay */
        char *beat_message;
        bool beat_failed;
        char *beat_source; /* beat_source() */
        usec_t running_since;
        usec_t worse_at;   /* changes if a server that is down is worth another notification; 0: not known */
        usec_t late_since; /* late_report_since(); 0 also while the check is stale */
        Instability instability;
        usec_t unstable_since;
        usec_t unstable_until; /* check_status_settled_at() */
        char *unstable_detail; /* as in CheckView, like the next one */
        char *dissent;
        uint64_t recent_probes; /* of this node, at most UNSTABLE_WINDOW */
        uint64_t recent_failed; /* of these */
        GPtrArray *alerts;      /* of NotifiedAlert */
        GPtrArray *holds;       /* of HoldInfo */
        OutageInfo *outage;     /* NULL or empty: there is none */
} CheckInfo;
DECLARE_OBJECT(CheckInfo, check_info);

/* The state for counts and figures. Not knowing is never good news: a stale "up" is unknown, and a stale
 * "down" has not recovered. */
CheckState check_info_state(const CheckInfo *check);
bool check_info_is_server(const CheckInfo *check);
const char *check_info_noun(const CheckInfo *check); /* for people: "server", "job", or else its type */
/* It is down only for the findings of a server that still reports. */
bool check_info_has_findings(const CheckInfo *check);
const char *check_info_stale_words(const CheckInfo *check); /* "too few votes" */

/* One period of an alert's hours. */
typedef struct AlertPeriod {
        usec_t from, until;
        bool active; /* it has begun */
} AlertPeriod;
DECLARE_OBJECT(AlertPeriod, alert_period);

typedef struct AlertInfo {
        Alert alert;      /* must be first */
        char *endpoint;   /* "smtp.example.com:587" */
        uint64_t pending; /* pending notifications */
        char **lacking;   /* NodeIDs of live nodes without its credential */
        usec_t failing_since;
        char *answer;            /* of the server, while it fails */
        FailedTest *failed_test; /* NULL or empty: there is none */
        struct Reason *reason;   /* of the answer; NULL or empty: there is none */
        usec_t retry_at;         /* of the next attempt, while it fails; 0: none is planned */
        GPtrArray *periods;      /* of AlertPeriod: hours_list_periods() */
} AlertInfo;
DECLARE_OBJECT(AlertInfo, alert_info);

typedef struct PeerInfo {
        Peer peer; /* without its certificate */
        bool self; /* it is the node that answers */
        bool live;
        usec_t last_seen;
        char *problem; /* why it does not count although it is live; "": it counts */
        char *remedy;
} PeerInfo;
DECLARE_OBJECT(PeerInfo, peer_info);

/* One result of Diagnose(). */
typedef struct Finding {
        char *name;    /* "clock", "peer alpha", … */
        char *verdict; /* "ok", "warn" or "fail" */
        char *detail;
        char *remedy;          /* "": there is nothing to do */
        struct Remedy *action; /* the same as data; NULL or empty: there is none */
} Finding;
DECLARE_OBJECT(Finding, finding);

/* The result of a test message through one alert. */
typedef struct TestResult {
        char *alert; /* its name */
        bool delivered;
        char *answer;          /* a line for each recipient */
        char *fact;            /* the same for a form; empty: the answer fits */
        struct Reason *reason; /* of the last failure; NULL or empty: none */
} TestResult;
DECLARE_OBJECT(TestResult, test_result);

/* The properties of org.quptime1.Manager. */
typedef struct NodeInfo {
        char *version; /* of the daemon */
        char *directory;
        bool initialized;
        char *node_id;
        char *name;
        char *cluster_id;
        char *fingerprint;
        char *advertise;
        char *master;     /* NodeID; "": none is known */
        char *master_via; /* the node that relays the master's state; "": none */
        char *master_name;
        char *master_via_name;
        uint64_t term;
        bool quorum;
        uint64_t quorum_live;
        uint64_t quorum_need;
        uint64_t config_version;
        uint64_t notes_version; /* changes whenever a note may have changed */
        char *beat_url;         /* the setting of the cluster */
        char *cockpit_url;      /* likewise */
        uint64_t settings_revision;
        bool takes_beats;       /* over HTTP */
        uint64_t join_bytes;    /* that a joining node has received */
        char *hint;
        char *plain_hint;    /* for a reader without a shell */
        GPtrArray *problems; /* of Problem: see problems/hints.h */
        usec_t time;         /* the cluster's, when the daemon answered */
} NodeInfo;
DECLARE_OBJECT(NodeInfo, node_info);

/* The rows that follow the configuration's in the tables of model/check.c and model/alert.c. */
#define CHECK_INFO_FIELDS                                                                                   \
        FIELD(CheckInfo, state, FIELD_ENUM, .names = &check_state_table),                                   \
                        FIELD(CheckInfo, since, FIELD_TIME),                                                \
                        FIELD(CheckInfo, certificate_expires, FIELD_TIME),                                  \
                        FIELD(CheckInfo, certificate_warning, FIELD_TIME),                                  \
                        FIELD(CheckInfo, certificate_host, FIELD_STRING),                                   \
                        FIELD(CheckInfo, last_beat, FIELD_TIME),                                            \
                        FIELD(CheckInfo, beat_duration, FIELD_DURATION),                                    \
                        FIELD(CheckInfo, start_delay, FIELD_DURATION),                                      \
                        FIELD(CheckInfo, beat_message, FIELD_STRING),                                       \
                        FIELD(CheckInfo, beat_failed, FIELD_BOOL),                                          \
                        FIELD(CheckInfo, beat_source, FIELD_STRING),                                        \
                        FIELD(CheckInfo, running_since, FIELD_TIME),                                        \
                        FIELD(CheckInfo, worse_at, FIELD_TIME), FIELD(CheckInfo, late_since, FIELD_TIME),   \
                        FIELD(CheckInfo, ok, FIELD_UINT, .flags = FIELD_LIVE),                              \
                        FIELD(CheckInfo, total, FIELD_UINT), FIELD(CheckInfo, detail, FIELD_STRING),        \
                        FIELD_REASONS(CheckInfo),                                                           \
                        FIELD(CheckInfo, performance, FIELD_STRV, .flags = FIELD_LIVE),                     \
                        FIELD(CheckInfo, response_time, FIELD_USEC, .flags = FIELD_LIVE),                   \
                        FIELD(CheckInfo, stale_since, FIELD_TIME),                                          \
                        FIELD(CheckInfo, stale_reason, FIELD_STRING),                                       \
                        FIELD(CheckInfo, holds, FIELD_LIST, .object = &hold_info_type),                     \
                        FIELD(CheckInfo, alerts, FIELD_LIST, .object = &notified_alert_type),               \
                        FIELD(CheckInfo, instability, FIELD_ENUM, .names = &instability_table),             \
                        FIELD(CheckInfo, unstable_since, FIELD_TIME),                                       \
                        FIELD(CheckInfo, unstable_until, FIELD_TIME),                                       \
                        FIELD(CheckInfo, unstable_detail, FIELD_STRING, .flags = FIELD_LIVE),               \
                        FIELD(CheckInfo, dissent, FIELD_STRING, .flags = FIELD_LIVE),                       \
                        FIELD(CheckInfo, recent_probes, FIELD_UINT, .flags = FIELD_LIVE),                   \
                        FIELD(CheckInfo, recent_failed, FIELD_UINT, .flags = FIELD_LIVE),                   \
                        FIELD(CheckInfo, outage, FIELD_OBJECT, .object = &outage_info_type,                 \
                                        .flags = FIELD_LIVE)

#define ALERT_INFO_FIELDS                                                                                   \
        FIELD(AlertInfo, endpoint, FIELD_STRING),                                                           \
                        FIELD(AlertInfo, pending, FIELD_UINT, .flags = FIELD_LIVE),                         \
                        FIELD(AlertInfo, lacking, FIELD_STRV), FIELD(AlertInfo, failing_since, FIELD_TIME), \
                        FIELD(AlertInfo, answer, FIELD_STRING),                                             \
                        FIELD(AlertInfo, failed_test, FIELD_OBJECT, .object = &failed_test_type),           \
                        FIELD(AlertInfo, reason, FIELD_OBJECT, .object = &reason_type,                      \
                                        .flags = FIELD_YIELDS),                                             \
                        FIELD(AlertInfo, retry_at, FIELD_TIME, .flags = FIELD_YIELDS),                      \
                        FIELD(AlertInfo, periods, FIELD_LIST, .object = &alert_period_type,                 \
                                        .flags = FIELD_YIELDS)
