/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tells the manager whether this node takes beats over HTTP. It does while a client that has called
 * ServeBeats() is connected. It also does while systemd listens for quptime-http, which then starts with the
 * first request. In doubt it does, because the other answer keeps a late job from going down. */

#include "bus/request.h"

typedef struct BeatServers BeatServers;

BeatServers *beat_servers_new(Bus *bus);
BeatServers *beat_servers_free(BeatServers *servers);

bool beat_servers_take_beats(const BeatServers *servers); /* accepts NULL */

void beat_servers_follow_system(BeatServers *servers);                        /* Bus.system has changed */
void beat_servers_forget(BeatServers *servers, const Connection *connection); /* before it is freed */
request_handler_t serve_beats;
