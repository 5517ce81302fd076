/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Sends the results of a method as a long reply, one row of a list at a time. If the call is
 * ReadJson(), they are the members of one JSON object. */

#include "api/answer.h"
#include "bus/request.h"

/* A result that is an object must have no field that is hidden from users. */
void results_send(Connection *connection, sd_bus_message *call, const Method *method,
                Answer *results_consumed);

typedef struct ListRange {
        uint64_t offset, limit;
        char **tags; /* NULL: the request has no filter */
} ListRange;

/* For objects that have signals. make() is called when the reply begins, with the request's arguments. */
typedef Answer *results_make_t(Bus *bus, const ListRange *range);
void results_send_objects(const Request *request, results_make_t *make, char *const *tags);
