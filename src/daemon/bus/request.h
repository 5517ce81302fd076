/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* One call of a method of org.quptime1.Manager, with its arguments. */

#include "api/methods.h"
#include "bus/connection.h"

typedef struct Request {
        Connection *connection;
        Manager *manager;
        sd_bus_message *message;
        const Method *method;
        bool has_second_action; /* the further polkit action that these arguments need */

        /* The arguments, by their names in api/methods.c; NULL or 0 if the method has no such argument. The
         * texts are borrowed from the message. */
        const char *id; /* also "id_or_name", "node_id" and "name" */
        const char *address;
        const char *cursor;
        const char *duration;
        const char *fingerprint;
        const char *kind;
        const char *method_name; /* "method" */
        const char *object;
        const char *state;
        const char *text;
        const char *token;
        uint64_t call;
        uint64_t deadline;
        uint64_t limit;
        uint64_t offset;
        uint64_t revision;
        uint64_t version;
        GString *dictionary; /* the argument of type a{sv}, as JSON */
} Request;

/* Answers at once, or passes the call on. Returns a negative errno, with reterr set if the caller made a
 * mistake. */
typedef int request_handler_t(const Request *request, sd_bus_error *reterr);

int request_read_arguments(Request *request, sd_bus_error *reterr);
/* For ReadJson(): runs a request for the method, whose arguments are the members of outer's dictionary. A
 * missing argument is empty. */
int request_run_inner(
                const Request *outer, const Method *method, request_handler_t *run, sd_bus_error *reterr);
/* Overwrites the dictionary, which may contain a secret. */
void request_done(Request *request);
