/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Writes the cluster state that a node starts with after init, joining or recovery. */

#include "node/identity-files.h"
#include "node/local.h"

/* The cluster state of a new cluster with only this node. */
Value *first_state(const NodeConfig *config, const TransportIdentity *identity, const char *name);
/* Create the database, or replace its content in one transaction. Both block, and no core may be running. */
int local_create_state(LocalNode *local, const char *state_id, const Value *value, char **reterr_text);
int local_replace_state(LocalNode *local, const Value *value, char **reterr_text);
/* A write that commits this whole state. */
ConsensusWrite *state_batch(const Value *value, uint64_t term, uint64_t seq);
/* Writes one batch and waits for it. Consumes the store and the batch. */
int state_write(const IdentityFiles *files, Store *store, ConsensusWrite *batch, char **reterr_text);
