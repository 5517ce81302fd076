/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which checks are about the host that probes them. Such a target is another service on each node, so a
 * majority says nothing about any of them. And it stops when its node stops.
 *
 * For a command this is a guess. In doubt, the guess causes a warning, but holds no notification back. */

#include "model/check.h"

/* Whether the address leads every host to itself, as "localhost" does. text: a URL, HOST:PORT or HOST */
bool names_own_host(const char *text);

/* The target is the probing host itself, and several hosts vote. peers: of Peer. */
bool check_means_several_hosts(const Check *check, const GPtrArray *peers);
/* A unit, a known local plug-in, or a command that names only the local host. A port on loopback may be a
 * tunnel, so the other types never do. */
bool check_runs_on_its_node(const Check *check);
