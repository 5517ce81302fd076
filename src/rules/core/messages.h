/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The messages of core/, all one-way. See also consensus/messages.h and verdict/messages.h. */

#include "model/notice.h"

#define METHOD_CREDENTIALS "alert.credentials" /* to all: CredentialsHeld */
#define METHOD_DELIVER "alert.deliver"         /* from the master: DeliverParams */
#define METHOD_DELIVERED "alert.delivered"     /* to the node that asked: DeliveredParams */

#define METHOD_SHUTDOWN "node.shutdown" /* to the master: ShutdownParams */
#define METHOD_CONTACT "node.contact"   /* to each new leader: ContactParams */
#define METHOD_TAKES_BEATS "node.beats" /* to all: TakesBeats */

#define METHOD_HEARTBEAT_CALL "heartbeat.call"     /* from the master: {} */
#define METHOD_HEARTBEAT_CALLED "heartbeat.called" /* the answer: HeartbeatResult */
#define METHOD_HEARTBEAT_STATE "heartbeat.state"   /* from the master, to all: HeartbeatResult */

typedef struct HeartbeatResult {
        char *problem; /* empty: heartbeat_url was called */
} HeartbeatResult;
DECLARE_OBJECT(HeartbeatResult, heartbeat_result);

/* It is always about the sender, and the master chooses the duration. */
typedef struct ShutdownParams {
        bool active;         /* false: the node is back, or its shutdown was cancelled */
        usec_t announced_at; /* CLOCK_REALTIME of the sender; the same in each repeat */
} ShutdownParams;
DECLARE_OBJECT(ShutdownParams, shutdown_params);

typedef struct TakesBeats {
        bool takes; /* over HTTP */
} TakesBeats;
DECLARE_OBJECT(TakesBeats, takes_beats);

/* When the sender last had a master. */
typedef struct ContactParams {
        uint64_t term;      /* of the new leader */
        uint64_t last_term; /* of that master */
        usec_t ago;         /* 0: unknown, because the sender was restarted since */
} ContactParams;
DECLARE_OBJECT(ContactParams, contact_params);

/* The names of the alerts' credentials that the sender can read. */
typedef struct CredentialsHeld {
        char **names;
} CredentialsHeld;
DECLARE_OBJECT(CredentialsHeld, credentials_held);

/* Asks the receiver to make an attempt. The receiver renders the message from its own committed value, which
 * gives the same bytes. No secret is sent. */
typedef struct DeliverParams {
        uint64_t term;
        char *notice; /* ID of the notification or test */
        char *recipient;
        uint64_t attempt;  /* from 1 */
        usec_t within;     /* time limit for sending the last bytes */
        char *alert;       /* its id */
        uint64_t revision; /* minimum revision of the alert: an old password would be refused again */
        bool is_test;
        char *check;               /* test: ID of a real check; empty for the sample */
        int event;                 /* of such a test: NoticeEvent */
        usec_t when;               /* of a test */
        struct ReportText *report; /* that is sent like a test, or NULL */
} DeliverParams;
DECLARE_OBJECT(DeliverParams, deliver_params);

typedef struct DeliveredParams {
        char *notice;
        char *recipient;
        uint64_t attempt;
        int result; /* AttemptResult */
        usec_t retry_after;
        char *answer; /* secrets removed */
        bool skipped;
        bool may_have_arrived;
        struct Reason *reason; /* as in AttemptOutcome */
} DeliveredParams;
DECLARE_OBJECT(DeliveredParams, delivered_params);
