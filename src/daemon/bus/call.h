/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A D-Bus call that waits for the manager. If the caller disconnects, the operation still continues. */

#include "bus/request.h"

typedef struct BusCall BusCall;

/* A negative errno with reterr set if too many wait. The call is the userdata of bus_call_answered(). */
int bus_call_new(Connection *connection, sd_bus_message *message, const Method *method, BusCall **ret,
                sd_bus_error *reterr);
/* Continues a request. began: CLOCK_BOOTTIME. */
typedef void bus_refreshed_t(const Request *request, usec_t began, bool is_current);
/* Holds a request without a dictionary back for core_refresh(). If its caller leaves or cancels it
 * meanwhile, refreshed() is not called. Fails like bus_call_new(). */
int bus_call_refresh(
                const Request *request, usec_t patience, bus_refreshed_t *refreshed, sd_bus_error *reterr);
/* For Change.user. NULL if the caller is a token, or the cluster cannot store the name yet. */
const char *bus_call_user(const BusCall *call);
/* Passes the change to the manager, which answers the call. */
void bus_call_change(BusCall *call, Change *change_consumed);
typedef struct CallCounts {
        unsigned all, of_token;
} CallCounts;
/* The calls of the method that wait, on all connections. token_id may be NULL. */
CallCounts bus_calls_count(const Bus *bus, const Method *method, const char *token_id);
/* Answers and frees the call within CallWithToken() that has this number and sender, if there is one. */
void bus_call_cancel(Connection *connection, const char *sender, uint64_t number);
/* Cancels the manager's callback. */
BusCall *bus_call_free(BusCall *call);
/* a manager_answer_t; sends the results that the method has, and frees the call */
void bus_call_answered(void *userdata, const ManagerAnswer *answer);
