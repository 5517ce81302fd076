/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Starting and stopping what depends on the register, for manager.c and init.c. */

#include "manager/identity-files.h"
#include "manager/manager.h"
#include "store/store.h"
#include "transport/identity.h"

/* store is consumed. The transport must be there. */
int manager_start_parts(Manager *manager, Store *store, const Durable *durable, char **reterr_text);
void manager_stop_parts(Manager *manager);
/* who invites us is told that it comes to nothing */
void manager_drop_adoptions(Manager *manager);
/* makes the transport and listens, on what was handed over or where node.yaml says */
int manager_listen(Manager *manager, char **reterr_text);
/* First start on a directory of the original: makes the register from its cluster.yaml, as a cluster of
 * one. */
int manager_import_qu(Manager *manager, char **reterr_text);
/* whether that would work, without keeping anything */
int manager_try_listen(Manager *manager, const TransportIdentity *identity, const char *address,
                uint16_t port, char **reterr_text);

/* The cluster state of a new cluster with only this node. */
Value *first_state(const NodeConfig *config, const TransportIdentity *identity);
/* Create the database, or replace its content in one transaction. Both block, and no core may be running. */
int manager_create_state(Manager *manager, const char *state_id, const Value *value, char **reterr_text);
int manager_replace_state(Manager *manager, const Value *value, char **reterr_text);
