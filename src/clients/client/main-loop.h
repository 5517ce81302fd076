/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs a client and its live copy in GLib's default main loop. It connects and reconnects automatically. */

#include "client/client.h"

typedef struct ClientLoop ClientLoop;

/* options: copied, but their texts are borrowed, like observer. idle is called when the client has no event
 * left, and after a failed attempt to connect; it may be NULL. */
ClientLoop *client_loop_new(const ClientOptions *options, const ClientObserver *observer,
                void (*idle)(void *userdata), void *userdata);
ClientLoop *client_loop_free(ClientLoop *loop);

/* If there is no connection, tries to connect now. Must not be called from a callback of the client. */
void client_loop_connect(ClientLoop *loop);
/* Call it after each call to the client, because sd-event arms its timers only when it runs. */
void client_loop_wake(ClientLoop *loop);

void client_loop_set_priority(ClientLoop *loop, int priority); /* default: G_PRIORITY_DEFAULT */

Client *client_loop_client(const ClientLoop *loop);    /* NULL: it has never connected */
const char *client_loop_error(const ClientLoop *loop); /* why it has never connected, or NULL */
