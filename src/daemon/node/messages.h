/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Messages between the managers of two nodes. The core does not see them. */

#include "delivery/delivery-history.h"
#include "model/peer.h"
#include "node/interface.h"

#define METHOD_TEST_ALERT "alert.test"     /* call to the master: TestAlertParams -> TestResults */
#define METHOD_REACH "alert.reach"         /* call to any member: {} -> ReachResult */
#define METHOD_EXPLAIN "check.explain"     /* call to any member: ExplainParams -> Explanation */
#define METHOD_REPORT "check.report"       /* broadcast by the master: ReportParams */
#define METHOD_TEST_CHECK "check.test"     /* call to the master: TestCheckParams -> TestResults */
#define METHOD_TRY "check.try"             /* call to any member: TryParams -> ExplainedVote */
#define METHOD_HASTEN "check.hasten"       /* call to any member: HastenParams -> {} */
#define METHOD_TIMES "check.times"         /* call to any member: TimesParams -> TimesResult */
#define METHOD_SUMS "check.sums"           /* call to any member: SumsParams -> SumsResult */
#define METHOD_CLOCK "node.clock"          /* call to any member: {} -> ClockResult */
#define METHOD_JOIN_REQUEST "join.request" /* call of an invited host to a member: JoinRequest -> {} */
#define METHOD_JOIN_OFFER "join.offer"     /* call to a new node, which changes nothing: JoinOffer -> {} */
#define METHOD_JOIN_ADOPT "join.adopt"     /* call to a new node, which then joins: JoinOffer -> {} */

typedef struct TestAlertParams {
        char *alert;
        ReportText *report; /* to send instead of the test message, or NULL */
} TestAlertParams;
DECLARE_OBJECT(TestAlertParams, test_alert_params);

typedef struct TestResults {
        GPtrArray *tests; /* of TestResult, one for each alert */
} TestResults;
DECLARE_OBJECT(TestResults, test_results);

typedef struct ExplainParams {
        char *check; /* its id */
} ExplainParams;
DECLARE_OBJECT(ExplainParams, explain_params);

typedef struct HastenParams {
        char *check;   /* its id */
        bool repeated; /* by a wait on a node of LEVEL_MIN, so it ends no pause */
} HastenParams;
DECLARE_OBJECT(HastenParams, hasten_params);

/* The result of a delivery attempt. */
typedef struct ReportParams {
        char *check; /* its id */
        DeliveryReport *report;
} ReportParams;
DECLARE_OBJECT(ReportParams, report_params);

typedef struct TestCheckParams {
        char *check;
        int event; /* NoticeEvent */
} TestCheckParams;
DECLARE_OBJECT(TestCheckParams, test_check_params);

typedef struct TryParams {
        Check *check;
        bool is_lone_voter;
        bool has_fence;  /* for all nodes but the trusted ones: cluster/secret-tries.h */
        char **trusted;  /* their IDs */
} TryParams;
DECLARE_OBJECT(TryParams, try_params);

/* As in ResponseRange. */
typedef struct TimesParams {
        char *check; /* its id */
        usec_t from, to;
        bool days;
} TimesParams;
DECLARE_OBJECT(TimesParams, times_params);

#define TIMES_ROWS_MAX 1024 /* more than a node keeps */

typedef struct TimesResult {
        GPtrArray *times; /* of ResponseTime, oldest first */
} TimesResult;
DECLARE_OBJECT(TimesResult, times_result);

typedef struct SumsParams {
        char **checks; /* IDs */
        usec_t from, to;
} SumsParams;
DECLARE_OBJECT(SumsParams, sums_params);

typedef struct SumsResult {
        GPtrArray *sums; /* of ResponseTime: one for each check, in their order, without a start */
} SumsResult;
DECLARE_OBJECT(SumsResult, sums_result);

/* A node that has often been slow to answer the sender's pings. */
typedef struct SlowLink {
        char *node_id;
        uint64_t times;
        usec_t round_trip; /* the longest */
        usec_t ago;        /* the last time */
} SlowLink;
DECLARE_OBJECT(SlowLink, slow_link);

typedef struct ClockResult {
        usec_t realtime;
        char *version;         /* of quptime */
        char **unconnected;    /* IDs of the members to which the sender has no connection */
        GPtrArray *slow_links; /* of SlowLink */
} ClockResult;
DECLARE_OBJECT(ClockResult, clock_result);

/* One alert's mail server or webhook, as the receiver reaches it. */
typedef struct Reached {
        char *alert;           /* its id */
        char *problem;         /* secrets removed; "": none */
        struct Reason *reason; /* of the problem, as in model/answer-reason.h; may be NULL */
} Reached;
DECLARE_OBJECT(Reached, reached);

typedef struct ReachResult {
        GPtrArray *servers; /* of Reached */
} ReachResult;
DECLARE_OBJECT(ReachResult, reach_result);

typedef struct JoinOffer {
        char *cluster_id;
        uint64_t version; /* of the cluster configuration */
        GPtrArray *peers; /* of Peer, including the new node; only for METHOD_JOIN_ADOPT */
} JoinOffer;
DECLARE_OBJECT(JoinOffer, join_offer);

/* The new node's answer to METHOD_JOIN_OFFER. */
typedef struct JoinConsent {
        char *name;
} JoinConsent;
DECLARE_OBJECT(JoinConsent, join_consent);

typedef struct JoinRequest {
        char *token_key; /* in hex */
        char *key;       /* in hex; the member proves it when it connects back */
        char *name;      /* NULL: that of the invitation, or of the host */
        char *advertise; /* NULL: the address of this connection, with `port` */
        uint64_t port;
        /* the member continues on this connection, and ignores key, advertise and port */
        bool outbound_only;
} JoinRequest;
DECLARE_OBJECT(JoinRequest, join_request);
