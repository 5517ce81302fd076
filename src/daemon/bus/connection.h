/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A connection to a bus daemon or to a client of the private socket, with its signals and pending calls. */

#include <sys/types.h>
#include <systemd/sd-bus.h>

#include "bus/signal-queue.h"
#include "manager/manager.h"

typedef struct Bus Bus;

/* The caller of the method within a CallWithToken(). */
typedef struct TokenCaller {
        const ApiToken *token;
        usec_t began;    /* CLOCK_BOOTTIME, like the next */
        usec_t deadline;
        uint64_t number; /* for CancelCall(); 0: none */
} TokenCaller;

typedef struct Connection {
        Bus *bus;
        sd_bus *sd;
        bool private;      /* a client of the private socket */
        bool unprivileged; /* private, but never authorized, whatever its user */
        bool greeted;      /* the client has sent a message; an earlier signal would confuse sd-bus */
        bool dead;         /* nothing more is sent; freed in the next turn */
        unsigned number;   /* names a private client: ":1.number" */
        uid_t uid;         /* of the client, or of the last authorized caller */
        pid_t pid;         /* likewise; 0: not known */
        sd_event_source *greeting; /* until a private client has authenticated */
        bool matches_manager;      /* a private client has a match for the manager's path alone */
        bool matches_more;         /* it has any other match, or is a monitor */
        SignalQueue queue;
        unsigned holds_signals;     /* flags of SignalHold */
        bool flushing;              /* the last flush left signals in the queue */
        uint64_t n_unread;          /* after the last flush */
        int n_unread_bytes;         /* likewise, in the socket */
        usec_t progress_usec;       /* CLOCK_MONOTONIC: when the client last read */
        GPtrArray *calls;           /* of BusCall */
        GPtrArray *access_requests; /* of AccessRequest */
        const void *granted;        /* the authorized message being handled */
        const char *granted_action;
        const TokenCaller *token_caller; /* while the handler of that method runs; else NULL */
} Connection;

/* Registers all objects on it and keeps a reference of sd; the connection belongs to the bus. */
int connection_new(Bus *bus, sd_bus *sd, bool private, uid_t uid, pid_t pid, Connection **ret);
/* The install callback of a match. The bus limits the number of matches, and without a callback sd-bus
 * disconnects if one is rejected. */
int connection_ignore_match_result(sd_bus_message *m, void *userdata, sd_bus_error *reterr);
/* Calls gone when the name leaves the bus. This is best effort: if the match is late or rejected, a reply is
 * merely wasted. Does nothing on a private connection. */
int connection_watch_name(Connection *connection, const char *name, sd_bus_message_handler_t gone,
                void *userdata, sd_bus_slot **ret);
Connection *connection_free(Connection *connection);

/* Safe within callbacks: the connection is freed in the next turn. */
void connection_close(Connection *connection, const char *reason);

/* dbus-daemon disconnects the sender of a message above 32 MiB. Without a bus, the specification's limit on
 * arrays applies. */
static inline size_t connection_body_max(const Connection *connection) {
        return connection->private ? (size_t) 64 * 1024 * 1024 : (size_t) 32 * 1024 * 1024 - 4096;
}

/* Whether all signals and replies have been written. */
bool connection_is_drained(const Connection *connection);

typedef enum FlushResult {
        FLUSH_DONE,  /* nothing waits */
        FLUSH_AGAIN, /* more can go at once */
        FLUSH_WAIT   /* the other side reads slowly */
} FlushResult;
/* Sends at most n queued signals. Closes the connection if the other side has stopped reading. */
FlushResult connection_flush(Connection *connection, unsigned n);
