/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Serves /metrics in GLib's default main loop. A thread queries the daemon. Requests that arrive during a
 * query share its result. */

#include <glib.h>

#include "base/cleanup.h"

#define HTTP_CONNECTIONS_MAX 64
#define HTTP_CONNECTION_SEC 20 /* a client that needs longer is disconnected */

typedef struct Server Server;

Server *server_new(void);
Server *server_free(Server *server);
DEFINE_CLEANUP(Server, server_free);

int server_listen(Server *server, int fd); /* a listening socket; consumed */
