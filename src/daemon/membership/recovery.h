/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "quptimed --recover": makes a stopped node the only member of its cluster, without the consent of a
 * majority. */

#include "base/cleanup.h"
#include "cluster/value.h"
#include "membership/roll-call.h"

typedef struct Recovery Recovery;

/* Root becomes the owner of the node's files. Other users stay as they are. */
int recovery_become_owner(const Paths *paths, char **reterr_text);

/* Locks and reads the node's files. Root becomes their owner first, so that the daemon can use new files.
 * Sets reterr_is_damaged to true if a file is lost, invalid or out of date. */
int recovery_new(Recovery **ret, bool *reterr_is_damaged, char **reterr_text);
Recovery *recovery_free(Recovery *recovery);
DEFINE_CLEANUP(Recovery, recovery_free);

const Value *recovery_value(const Recovery *recovery); /* before the recovery */
const Peer *recovery_survivor(const Recovery *recovery);
int recovery_ask_others(const Recovery *recovery, RollCall *ret);

/* Removes all other nodes and rotates the cluster secret, in one transaction. */
int recovery_commit(Recovery *recovery, char **reterr_text);
