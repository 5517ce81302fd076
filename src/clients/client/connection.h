/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds the daemon and connects. quctl(1), CONNECTION, describes the order. */

#include "api/container.h"
#include "client/client.h"
#include "client/error.h"
#include "client/ssh.h"

typedef struct Connection {
        ClientOptions options; /* where: its own */
        sd_bus *bus;
        const char *destination; /* NULL on a private socket: only the daemon can answer there */
        char *address;           /* of the private socket, or NULL */
        Ssh *ssh;                /* only with on_desktop */
} Connection;

/* A socket's path as a D-Bus address ("unix:path=…", escaped). An address is only copied. */
char *address_from_text(const char *text);

/* options: copied. Either way connection_done() is needed. */
int connection_open(Connection *connection, const ClientOptions *options, ClientError *reterr);
/* Reconnects to the same place without waiting. The first call shows whether a daemon is there. 0 or
 * -errno. */
int connection_open_again(Connection *connection);
void connection_disconnect(Connection *connection);
void connection_done(Connection *connection);

/* Waits for the greeting of the bus. sd_bus_call() and sd_bus_flush() would wait 90 s, whatever the
 * timeout. */
int client_bus_wait_ready(sd_bus *bus, usec_t timeout_usec);

/* Both return 1, 0 or -errno, and start no service. */
int client_bus_has_owner(sd_bus *bus, const char *name);
int client_bus_can_start(sd_bus *bus, const char *name);

#define START_COMMANDS                                                                                      \
        advice_for_here("Start the daemon with \"systemctl start quptime\", start its container, or run "   \
                        "\"quptimed\" in "                                                                  \
                        "the foreground.",                                                                  \
                        "Start the node's container, or wait until it has started.")
