/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A check of a node's own host stands for each host. "localhost:8080" and "check_disk -p /" are another
 * target on each node, so two healthy disks must not outvote a full one.
 *
 *   DOWN   needs one voter that fails in both rounds, and names its host.
 *          A further host that fails is a further failure, as a new finding of a server is.
 *   UP     needs every voter. After an outage, it needs those that have failed, and no other failure.
 *
 * A node becomes a voter as at a private target (cluster/reach.h), so a service that only alpha runs stays
 * up when bravo joins. Every host has a disk, so at a local plug-in a failure earns the vote too. A node
 * that is absent or in maintenance does not vote. But if it has failed, it stays a voter: its death repairs
 * nothing.
 *
 * check_target_place() says to which checks this applies. The master commits that as Reachers.each_host, and
 * all other code follows the record. verdict/each-host.c is the master's part. */

#include "cluster/voters.h"

[[nodiscard]] bool check_is_of_each_host(const Value *value, const Check *check);
[[nodiscard]] bool value_has_check_of_each_host(const Value *value);            /* visits all Reachers */
[[nodiscard]] uint64_t failed_hosts(const Value *value, const Reachers *reach); /* as Voters.mask */
/* reach: has each_host */
[[nodiscard]] Voters each_host_voters(const Value *value, const Reachers *reach);
