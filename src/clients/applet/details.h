/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The page of one check: its state, votes, last 90 days and incidents. It asks the daemon while it
 * exists. */

#include "applet/feed.h"
#include "applet/widgets.h"

typedef struct Details Details;

/* Becomes the child of `place`. All is borrowed; the page must be freed before the client of the feed.
 * shown: the page has changed. */
Details *details_new(AdwBin *place, Row *row, const Board *board, Feed *feed, void (*shown)(void *userdata),
                void *userdata);
Details *details_free(Details *details);

/* After the board. Returns false if the check is gone. */
bool details_update(Details *details);
void details_describe(const Details *details, GString *text);
