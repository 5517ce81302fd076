/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs the client library in GLib's default main loop, and copies its view of the daemon to a board. The
 * feed reconnects automatically. Of several hosts, it uses one for as long as that has a quorum. */

#include "applet/board.h"
#include "applet/wake.h"
#include "client/client.h"

typedef struct FeedObserver {
        void (*updated)(void *userdata);       /* the board was */
        void (*disconnecting)(void *userdata); /* feed_client() is about to be freed, or to change */
} FeedObserver;

typedef struct Feed Feed;

/* board, observer: borrowed for the life of the feed; where: copied; for CLIENT_HOST, see applet/hosts.h */
Feed *feed_new(Board *board, ClientWay way, const char *where, const FeedObserver *observer, void *userdata);
Feed *feed_free(Feed *feed);

void feed_set_live(Feed *feed, bool live); /* whether to poll values without signals; initially false */
void feed_read_all_checks(Feed *feed);     /* from now on, also of a large cluster */
void feed_refresh(Feed *feed);             /* reads or connects now */
void feed_set_network(Feed *feed, Network network); /* initially NETWORK_ONLINE */
/* The daemon is only the default. Until it has answered, its absence is no trouble. */
void feed_set_unchosen(Feed *feed);
/* After sleep or a change of the network, connects again if that may help. */
void feed_wake(Feed *feed, bool has_slept);

/* For calls that the caller makes before it returns to the main loop. NULL: it has never connected. */
Client *feed_client(Feed *feed);
