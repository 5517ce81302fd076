/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Planned work on a node covers what runs on it. If only charlie may probe these checks, a window on charlie
 * does this to them:
 *
 *   unit cron.service               covers it, as if the window named it
 *   exec check_disk -p /            the same, because the command names no other host
 *   exec check_ssh db.example.com   holds back CANNOT PROBE, but not DOWN: the work is not on that machine
 *   tcp printer:631                 the same
 *
 * A check of each host (cluster/each-host.h) is covered while all its hosts are.
 *
 * Nothing of this is stored, so it follows every edit. Only the history writes the covered checks down. */

#include "cluster/value.h"

/* The check of the only node that may probe this check. NULL: there are several, or none. */
const Check *check_sole_node(const Value *value, const Check *check);
/* As Voters.mask: the nodes on whose hosts the check's targets run. 0: none, or that is not known. */
uint64_t check_hosts(const Value *value, const Check *check);
/* The same, but only the hosts that have failed, while a check of each host is down. */
uint64_t check_hosts_of_outage(const Value *value, const Check *check);
/* The check of the node with that rank, or NULL. */
const Check *check_of_node(const Value *value, size_t rank);
/* As Voters.mask: the nodes that a period selects by name or tag, at that instant. */
uint64_t nodes_in_maintenance(const Value *value, usec_t realtime_usec);

/* Whether the period covers the check: by itself, or through the node that it runs on. */
bool period_reaches(const Value *value, const Period *period, const Check *check);
/* Whether the period selects a node by its name or a tag. Only then can it reach further checks. */
bool period_selects_node(const Value *value, const Period *period);
/* The IDs of the checks that the period covers only through their nodes, sorted. The caller frees the array;
 * the IDs are borrowed. */
GPtrArray *period_hosted_checks(const Value *value, const Period *period);
