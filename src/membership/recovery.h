/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "quptimed --recover": makes a stopped node the only member of its cluster, without the consent of a
 * majority. */

#include "base/cleanup.h"
#include "cluster/value.h"

typedef struct Recovery Recovery;

/* Locks and reads the node's files. Root becomes their owner first, so that the daemon can use new files.
 * Sets reterr_is_damaged to true if a file is lost, invalid or out of date. */
int recovery_new(Recovery **ret, bool *reterr_is_damaged, char **reterr_text);
Recovery *recovery_free(Recovery *recovery);
DEFINE_CLEANUP(Recovery, recovery_free);

const Value *recovery_value(const Recovery *recovery); /* before the recovery */
const Peer *recovery_survivor(const Recovery *recovery);

/* Removes all other nodes and rotates the cluster secret, in one transaction. */
int recovery_commit(Recovery *recovery, char **reterr_text);
