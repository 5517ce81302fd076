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
        bool has_accepted_version;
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

/* Uses ReadJson() if the method allows it. json: the arguments; interactive: polkit may ask a
 * person */
int request_new(const Client *client, const Method *method, const char *json, bool interactive,
                sd_bus_message **ret, ClientError *reterr);
int answer_read(const Method *method, sd_bus_message *reply, Answer **ret, ClientError *reterr);

/* A read that is sent at once, and waited for later. So it needs no round trip of its own. */
typedef struct Pending {
        sd_bus_slot *slot;     /* NULL: nothing is sent */
        sd_bus_message *reply; /* NULL: not there yet */
} Pending;
int pending_send(Client *client, sd_bus_message *request, Pending *pending, ClientError *reterr);
int pending_wait(Client *client, Pending *pending, sd_bus_message **ret, ClientError *reterr);
void pending_done(Pending *pending);

/* ---- version.c ---- */

/* Fails if the daemon is too old. version: its property Version */
int version_accept(Client *client, const char *version, ClientError *reterr);
/* Sends the question for the version, unless that is accepted already, or a live copy reads it. */
int version_ask(Client *client, Pending *question, ClientError *reterr);
/* Passes the answer to version_accept(). Does nothing if no question is open. */
int version_wait(Client *client, Pending *question, ClientError *reterr);

/* ---- lists.c ---- */

/* member: "GetAll" or "Get". The interface of the manager is already appended. */
int properties_request(const Client *client, const char *member, sd_bus_message **ret);
/* Reads an a{sv} of properties into the fields that have their names; the others stay. */
int properties_read(sd_bus_message *m, const ObjectType *type, void *object);
/* Of ListTaggedChecks, or of ListChecks if tags is NULL. The caller frees the result. */
char *page_arguments(char *const *tags, unsigned offset, unsigned limit);

/* ---- live.c ---- */

/* Refreshes the live copy, then calls calls_settle(). Returns false if there is no connection. */
bool live_settle(Live *live);
Live *live_free(Live *live);
