/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Passes beats to the daemon, which verifies their tokens.
 *
 * Every token is verified at once, and only the responses to wrong tokens are limited. A limit before the
 * verification would let wrong tokens keep out right ones, because all clients of a proxy look the same. */

#include "client/main-loop.h"
#include "http/request.h"

typedef struct HttpBeats HttpBeats;

HttpBeats *http_beats_new(ClientLoop *loop); /* loop: borrowed */
/* After each reading of the daemon, as ClientObserver.refreshed: tells a new daemon that this process takes
 * beats. */
void http_beats_announce(HttpBeats *beats, int error);
HttpBeats *http_beats_free(HttpBeats *beats); /* after the requests, and before the loop */

void http_beats_serve(HttpBeats *beats, Request *request); /* its path begins with BEAT_PATH_PREFIX */
