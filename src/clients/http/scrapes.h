/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Serves /metrics and /probe from the live copy. A scrape refreshes the copy if it is outdated, and all
 * requests share that reading. The daemon is not asked while nothing scrapes. */

#include "client/main-loop.h"
#include "http/request.h"

typedef struct Scrapes Scrapes;

Scrapes *scrapes_new(ClientLoop *loop);  /* loop: borrowed; its observer has on_demand */
Scrapes *scrapes_free(Scrapes *scrapes); /* after the requests, and before the loop */

/* for the ClientObserver */
void scrapes_changed(Scrapes *scrapes);
void scrapes_refreshed(Scrapes *scrapes, int error);

void scrapes_serve_metrics(Scrapes *scrapes, Request *request);
void scrapes_serve_probe(Scrapes *scrapes, Request *request);
