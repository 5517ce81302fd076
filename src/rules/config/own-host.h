/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which checks are about the host that probes them. Such a target is another service on each node, so a
 * majority says nothing about any of them. And it stops when its node stops.
 *
 * For a command this is a guess. In doubt, the guess causes a warning, but holds no notification back. */

#include "model/check.h"

/* Whether the address leads every host to itself, as "localhost" does. text: a URL, HOST:PORT or HOST */
bool names_own_host(const char *text);

/* How a check without `nodes` is about the host of each node: see cluster/each-host.h. */
typedef enum OwnTarget {
        OWN_TARGET_NONE,     /* also an unclear command, and a check with `nodes` */
        OWN_TARGET_LOOPBACK, /* a service, which only some hosts may have */
        OWN_TARGET_PLUGIN,   /* what every host has, such as a disk */
} OwnTarget;
OwnTarget check_own_target(const Check *check);
/* As in the quick start. A single node shares its host, too. peers: of Peer. */
bool peers_share_host(const GPtrArray *peers);

/* The target may be the probing host itself, and yet a majority of several hosts decides. */
bool check_means_several_hosts(const Check *check, const GPtrArray *peers);
/* A unit, a known local plug-in, or a command that names only the local host. A port on loopback may be a
 * tunnel, so the other types never do. */
bool check_runs_on_its_node(const Check *check);
