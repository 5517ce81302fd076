/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Runs the client library in GLib's default main loop, and copies its view of the daemon to a board. The
 * feed reconnects automatically. */

#include "applet/board.h"
#include "client/client.h"

typedef struct FeedObserver {
        void (*status)(void *userdata); /* feed_problem() has changed */
        void (*transition)(void *userdata, const char *check_id, const char *name, RowState from,
                        RowState to, const char *detail);
} FeedObserver;

typedef struct Feed Feed;

/* board, address, observer: borrowed for the life of the feed */
Feed *feed_new(Board *board, ClientWay way, const char *address, const FeedObserver *observer,
                void *userdata);
Feed *feed_free(Feed *feed);

void feed_set_live(Feed *feed, bool live); /* whether to poll votes and details; initially false */
void feed_refresh(Feed *feed);             /* reads or connects now */

/* Why the board is out of date, safe to display; NULL: it is current. Borrowed until the next status(). */
const char *feed_problem(const Feed *feed);
