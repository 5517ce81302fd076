/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the cores of two nodes say to each other besides the register (consensus/messages.h) and what is
 * about checks (verdict/messages.h): notifications. */

#include "model/notice.h"

#define METHOD_CREDENTIALS "alert.credentials" /* to all: CredentialsHeld */
#define METHOD_DELIVER "alert.deliver"         /* of the master: DeliverParams; DeliveredParams follows */
#define METHOD_DELIVERED "alert.delivered"     /* to the node that asked: DeliveredParams */

/* Which of the credentials that alerts name the sender holds: names only. */
typedef struct CredentialsHeld {
        char **names;
} CredentialsHeld;
DECLARE_OBJECT(CredentialsHeld, credentials_held);

/* An attempt that the receiver is to make. It renders from its own committed value: rendering is pure, so
 * the bytes are the same on every node. No secret travels. */
typedef struct DeliverParams {
        uint64_t term;
        char *notice; /* its id; of a test the id that it gets */
        char *recipient;
        uint64_t attempt;  /* from 1 */
        usec_t within;     /* from now on, for the last bytes to leave */
        char *alert;       /* its id */
        uint64_t revision; /* of the alert, at least: an old password would be refused again */
        bool is_test;
        char *check; /* of a test about a real check, its id; else the invented one */
        int event;   /* of such a test: NoticeEvent */
        usec_t when; /* of a test */
} DeliverParams;
DECLARE_OBJECT(DeliverParams, deliver_params);

typedef struct DeliveredParams {
        char *notice;
        char *recipient;
        uint64_t attempt;
        int result; /* AttemptResult */
        usec_t retry_after;
        char *answer; /* secrets removed */
} DeliveredParams;
DECLARE_OBJECT(DeliveredParams, delivered_params);
