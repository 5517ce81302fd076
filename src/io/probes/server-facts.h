/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Fills Observation.facts. A later call replaces what an earlier server has shown. */

#include "model/observation.h"
#include "net/http-head.h"
#include "net/resolver.h"
#include "net/tls-session.h"

void server_facts_note_addresses(Observation *observation, const ResolveAnswer *answer);
void server_facts_note_dial(Observation *observation, bool is_connected);
void server_facts_note_certificate(
                Observation *observation, const TlsPeer *peer); /* NULL: it has shown none */
/* Appends to the route, unless that ends with this origin. */
void server_facts_note_origin(Observation *observation, const char *origin);
/* Keeps the few headers that identify a server or a request. */
void server_facts_note_headers(Observation *observation, const HttpHead *head);
