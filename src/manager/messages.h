/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the managers of two nodes say to each other besides the register (consensus/messages.h) and what is
 * about checks and alerts (verdict/messages.h, core/messages.h): mostly calls. */

#include "alerts/delivery-history.h"
#include "manager/manager.h"
#include "model/peer.h"

#define METHOD_TEST_ALERT "alert.test" /* call to the master: TestAlertParams -> TestResults */
#define METHOD_REACH "alert.reach"     /* call to any member: {} -> ReachResult */
#define METHOD_EXPLAIN "check.explain" /* call to any member: ExplainParams -> Explanation */
#define METHOD_TOLD "check.told"       /* message to all, of who sent: ToldParams */
#define METHOD_TEST_CHECK "check.test" /* call to the master: TestCheckParams -> TestResults */
#define METHOD_CLOCK "node.clock"      /* call to any member: {} -> ClockResult */
#define METHOD_JOIN_OFFER "join.offer" /* call of an inviter: JoinOffer -> {} : would you join? */
#define METHOD_JOIN_ADOPT "join.adopt" /* JoinOffer -> {} : do it */

typedef struct TestAlertParams {
        char *alert;
} TestAlertParams;
DECLARE_OBJECT(TestAlertParams, test_alert_params);

typedef struct TestResults {
        GPtrArray *tests; /* of TestResult, one for each alert */
} TestResults;
DECLARE_OBJECT(TestResults, test_results);

/* What the receiver knows about a check by itself: alerts/explanation.h. */
typedef struct ExplainParams {
        char *check; /* its id */
} ExplainParams;
DECLARE_OBJECT(ExplainParams, explain_params);

/* What came of an attempt: alerts/delivery-history.h. */
typedef struct ToldParams {
        char *check; /* its id */
        DeliveryReport *telling;
} ToldParams;
DECLARE_OBJECT(ToldParams, told_params);

typedef struct TestCheckParams {
        char *check;
        int event; /* NoticeEvent */
} TestCheckParams;
DECLARE_OBJECT(TestCheckParams, test_check_params);

/* What time it is where the call came to; how long that took is the caller's to measure. */
typedef struct ClockResult {
        usec_t realtime;
} ClockResult;
DECLARE_OBJECT(ClockResult, clock_result);

/* One alert's mail server or webhook, as the receiver reaches it. */
typedef struct Reached {
        char *alert;   /* its id */
        char *problem; /* secrets removed; "": none */
} Reached;
DECLARE_OBJECT(Reached, reached);

typedef struct ReachResult {
        GPtrArray *servers; /* of Reached */
} ReachResult;
DECLARE_OBJECT(ReachResult, reach_result);

typedef struct JoinOffer {
        char *cluster_id;
        uint64_t version; /* of the document */
        GPtrArray *peers; /* of Peer: all members, and the invited itself as joining (adopt) */
} JoinOffer;
DECLARE_OBJECT(JoinOffer, join_offer);
