/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The way to the daemon: a set $QUPTIME_SOCKET, else the system bus if the daemon's name has an owner there,
 * else the private socket, and if no daemon listens there the system bus if it can start the daemon; or what
 * the options say. */

#include "client/client.h"

typedef struct Connection {
        ClientOptions options; /* where: its own */
        sd_bus *bus;
        const char *destination; /* NULL on a private socket: only the daemon can answer there */
        char *address;           /* of the private socket, or NULL */
} Connection;

/* A socket's path as a D-Bus address ("unix:path=…", escaped). An address is only copied. */
char *address_from_text(const char *text);

/* options: copied. Either way connection_done() is needed. */
int connection_open(Connection *connection, const ClientOptions *options, ClientError *reterr);
/* Opens another connection, the way that the first one was made, and waits for nothing: the first call shows
 * whether a daemon answers. 0 or -errno. */
int connection_open_again(Connection *connection);
void connection_close(Connection *connection);
void connection_done(Connection *connection);

/* fills *reterr and returns code */
int client_error_set(ClientError *reterr, int code, const char *format, ...) G_GNUC_PRINTF(3, 4);

/* One line that says how the daemon is started, for messages. */
#define START_COMMANDS                                                                                      \
        "Start the daemon with \"systemctl start quptime\", or run \"quptimed\" in the foreground."
