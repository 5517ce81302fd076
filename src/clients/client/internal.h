/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Declarations shared within the library. */

#include "api/methods.h"
#include "client/connection.h"

typedef struct Live Live;

struct Client {
        Connection connection;
        sd_event *event;     /* NULL: only calls that wait */
        GPtrArray *calls;    /* of Call: not answered, or not shown by the live copy yet */
        struct Call *asking; /* the call for which polkit asks a person; NULL: none */
        Live *live;          /* NULL: the daemon is not followed */
        int64_t clock_error; /* of this host, against the cluster's time */
};

void client_note_time(Client *client, const NodeInfo *node); /* it was read just now */

/* ---- calls.c ---- */

usec_t client_timeout(const Client *client, const Method *method);
/* Converts a D-Bus error to *reterr and returns its code. method: NULL for a call that only reads. */
int client_error_from_bus(const Client *client, ClientError *reterr, const sd_bus_error *error, int r,
                const Method *method, usec_t timeout);
/* Converts the reply to an asynchronous call. 0: no error. */
int client_error_from_reply(const Client *client, ClientError *reterr, sd_bus_message *reply,
                const Method *method, usec_t timeout);
int client_error_not_understood(ClientError *reterr, const char *text);
/* Completes the answered calls, after the live copy was refreshed or failed. */
void calls_settle(Client *client);
/* Fails all unanswered calls with this text. */
void calls_end(Client *client, const char *text);

/* Whether the daemon has rejected the request because it is a ReadJson(). The caller then repeats the
 * request, and request_new() calls the method directly. error: the error of the reply, or NULL */
bool request_falls_back(Client *client, sd_bus_message *request, const sd_bus_error *error);

/* Uses ReadJson() if the method and the daemon allow it. json: the arguments; interactive: polkit may ask a
 * person */
int request_new(const Client *client, const Method *method, const char *json, bool interactive,
                sd_bus_message **ret, ClientError *reterr);
int answer_read(const Method *method, sd_bus_message *reply, Answer **ret, ClientError *reterr);

/* ---- lists.c ---- */

int node_request(const Client *client, sd_bus_message **ret);
/* Reads an a{sv} of properties into the fields that have their names; the others stay. */
int properties_read(sd_bus_message *m, const ObjectType *type, void *object);
char *page_arguments(unsigned offset, unsigned limit); /* of ListChecks; caller frees */

/* ---- live.c ---- */

/* Refreshes the live copy, then calls calls_settle(). Returns false if there is no connection. */
bool live_settle(Live *live);
Live *live_free(Live *live);
