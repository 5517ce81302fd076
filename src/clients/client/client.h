/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Client library: calls to a daemon, and a live copy of its checks, peers and alerts with an event for each
 * change. quctl, the dashboard and quptime-http use it. Nothing here prints or exits. */

#include <systemd/sd-bus.h>
#include <systemd/sd-event.h>

#include "api/answer.h"
#include "base/cleanup.h"
#include "base/usec.h"

typedef struct Client Client;

/* ---- the connection ---- */

typedef enum ClientWay {
        CLIENT_CHOOSE, /* $QUPTIME_SOCKET, else the system bus, else the private socket */
        CLIENT_SYSTEM,
        CLIENT_USER,
        CLIENT_ADDRESS,     /* where: a D-Bus address, or the path of a private socket */
        CLIENT_HOST,        /* where: [USER@]HOST, over ssh */
        CLIENT_MACHINE,     /* where: [USER@]NAME, a local container */
        CLIENT_MACHINE_USER /* the same, on its session bus */
} ClientWay;

typedef struct ClientOptions {
        ClientWay way;
        const char *where;
        bool may_start; /* a call may start the daemon; following it never does */
        /* There is no terminal. Polkit asks through the agent of the session, and ssh asks nothing and
         * connects in the background. */
        bool on_desktop;
        usec_t timeout_usec; /* of a call; 0: 30 s, and more if the daemon waits for another host */
        /* Polkit is about to ask for a password on this terminal, or has finished. NULL: never ask. */
        void (*asking)(void *userdata, bool begins);
        void *userdata;
} ClientOptions;

#define NOT_INITIALIZED_TEXT "This node is not initialized. Run \"quctl init\" or \"quctl join\" first."

/* Why a call failed. */
typedef struct ClientError {
        /* -errno. -ENOTCONN: no daemon; -ENONET: no quorum; -EINVAL: the options are wrong; -ENOENT: no such
         * object */
        int code;
        char *name; /* the daemon's own: "org.quptime1.Error.NotFound"; NULL: none */
        char *text; /* full sentences for users, not escaped */
        /* The parts of the text, for callers that arrange them anew. See client/error.c. */
        unsigned line, column; /* in a configuration that was sent; 0: none */
        char *field;           /* "interval" or "checks[2].interval"; NULL: none */
        char *problem;         /* the text without position, field and remedy */
        const char *remedy;    /* a sentence that says what to run; static; NULL: none */
} ClientError;
void client_error_done(ClientError *error);

/* Connects. options: copied. event: borrowed; NULL: only client_call() is used. */
int client_new(const ClientOptions *options, sd_event *event, Client **ret, ClientError *reterr);
Client *client_free(Client *client); /* calls that are not answered yet end with an error */
DEFINE_CLEANUP(Client, client_free);

/* The message bus of the daemon's machine, for questions to other services; NULL: it is a private socket. */
sd_bus *client_message_bus(const Client *client);

/* ---- calls ----
 *
 * The arguments are a JSON object with the names of api/methods.h: EditCheck takes {"id_or_name":
 * "homepage", "fields": {"interval": "15s"}}. An argument that is missing is empty; NULL: all are. */

/* Waits. ret: may be NULL. Like each read and the live copy, it fails if the daemon is too old. */
int client_call(Client *client, const char *method, const char *json, Answer **ret, ClientError *reterr);

/* Asynchronous. done is called exactly once, from the event loop, with either error or answer (borrowed).
 * With a live copy, done is delayed until the copy shows the change. During an election, the call is retried
 * for a few seconds. */
typedef void (*client_done_t)(void *userdata, const ClientError *error, const Answer *answer);
void client_ask(Client *client, const char *method, const char *json, client_done_t done, void *userdata);
/* Likewise, with its own timeout. The call is never repeated, because its caller can try another node. */
void client_ask_once(Client *client, const char *method, const char *json, usec_t timeout_usec,
                client_done_t done, void *userdata);
/* Cancels the callbacks with this userdata. The calls continue. */
void client_forget(Client *client, const void *userdata);

/* {"NAME":"VALUE",…} of pairs of texts that end with NULL; a pair without a value is left out. Caller
 * frees. */
char *client_arguments(const char *name, const char *value, ...) G_GNUC_NULL_TERMINATED;

/* The properties of the daemon, which no method returns. Waits. */
int client_read_node(Client *client, NodeInfo **ret, ClientError *reterr);
/* The cluster's time, which dates all that the daemon says. Until the node is read, this host's. */
usec_t client_time(const Client *client);
/* ListChecks, a page at a time: with thousands of checks the first are there long before the last. Waits.
 * checks: of CheckInfo, consumed. With tags, the checks that they do not select may be missing. */
typedef void (*client_page_t)(GPtrArray *checks, void *userdata);
int client_read_checks(Client *client, char *const *tags, client_page_t take, void *userdata,
                ClientError *reterr);
/* Returns all rows of a method such as ListChecks. Waits. */
int client_read(Client *client, const char *method, GPtrArray **ret, ClientError *reterr);
/* Returns the checks that the text can mean as ID, name or start of an ID, or the first few of them.
 * Waits. */
int client_find_checks(Client *client, const char *text, GPtrArray **ret, ClientError *reterr);
/* The arguments of QueryChecks() for the checks with this whole target. The caller frees. */
char *client_target_query(const char *target);
const ObjectType *client_type(const char *method);

/* ---- the live copy ----
 *
 * It is read once and then follows the daemon's signals. Values without signals (votes, details, last
 * contact) are read again every two seconds, and less often if that takes long. If the daemon disappears,
 * the library connects again as soon as it is back. */

typedef struct ClientTransition {
        const char *check_id, *check, *from, *to, *when, *detail;
} ClientTransition;

typedef struct ClientWorse {
        const char *check_id, *check, *cause, *when, *detail;
} ClientWorse;

typedef struct ClientDelivery {
        const char *notice, *alert, *check, *event, *recipient, *result, *answer;
} ClientDelivery;

typedef struct ClientObserver {
        bool node_only; /* the node is followed, no lists are read */
        bool on_demand; /* signals are applied, but only client_refresh() reads again */
        /* For a client that runs all day: the checks follow their signals, and are read again only if that
         * is not enough. The rest is read every 30 s, which also detects a daemon that hangs. */
        bool frugal;
        bool with_cards;                 /* client/cards.h */
        void (*changed)(void *userdata); /* the copy or client_problem() changed */
        void (*transition)(void *userdata, const ClientTransition *transition);
        /* The same for the mark "unstable": from and to are names of Instability. */
        void (*stability)(void *userdata, const ClientTransition *transition);
        void (*worse)(void *userdata, const ClientWorse *worse);
        void (*delivery)(void *userdata, const ClientDelivery *delivery);
        /* A reading has ended. error: 0, also if the node is not initialized; -ENOTCONN: no daemon. */
        void (*refreshed)(void *userdata, int error);
} ClientObserver;

/* observer: borrowed for the client's life */
void client_follow(Client *client, const ClientObserver *observer, void *userdata);
/* Whether values without signals are read periodically (default: true). Signals still cause reads. */
void client_set_polling(Client *client, bool polling);
void client_refresh(Client *client); /* also reconnects if necessary */
/* If the connection is lost, reconnects before it returns. Must not be called from a callback. */
void client_reconnect(Client *client);

/* Borrowed until the next changed(); a list can be kept by a reference. */
const NodeInfo *client_node(const Client *client); /* NULL: not read yet */
GPtrArray *client_peers(const Client *client);     /* of PeerInfo */
GPtrArray *client_checks(const Client *client);    /* of CheckInfo, in the order of the configuration */
GPtrArray *client_alerts(const Client *client);    /* of AlertInfo */
/* Why the copy is not up to date: one sentence. NULL: it is. */
const char *client_problem(const Client *client);
/* The host has rejected the SSH login, and the next attempt waits for minutes. */
bool client_is_denied(const Client *client);
usec_t client_read_at(const Client *client); /* client_time() of the last complete reading; 0: none */
