/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Builds a reply in portions. One turn of the loop for all of it could cost a master its lease.
 *
 * The replies in progress take turns, so a large one does not delay the others until its end. */

#include "bus/connection.h"

/* A client must receive each change of an object after the reply that may lack it. So the connection sends
 * no signal meanwhile. It builds one reply with each of these flags at a time. */
typedef enum SignalHold {
        HOLD_FOR_LIST = 1 << 0,
        HOLD_FOR_ALL_OBJECTS = 1 << 1, /* never begins before the connection has sent everything */
} SignalHold;

typedef struct ReplyKind {
        /* Appends one row, and adds its bytes to *size. Returns 1 if more follows. */
        int (*append)(void *state, sd_bus_message *reply, size_t *size);
        void (*free)(void *state);
        const char *advice;   /* if the reply does not fit one message */
        unsigned pending_max; /* unfinished replies of one method to one caller */
        SignalHold hold;      /* 0 if the reply has no objects with signals */
} ReplyKind;

/* Answers the call, at once if the reply is short. Also sends the errors. */
void long_reply_start(
                Connection *connection, sd_bus_message *call, const ReplyKind *kind, void *state_consumed);
FlushResult long_replies_continue(Bus *bus); /* one portion */
void long_replies_cancel(Connection *connection);
