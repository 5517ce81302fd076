/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Starts, stops and replaces the parts that depend on the cluster state. */

#include "manager/manager.h"
#include "node/calls.h"
#include "node/identity-files.h"
#include "store/store.h"
#include "transport/identity.h"

/* store is consumed. The transport must exist. */
int manager_start_parts(Manager *manager, Store *store, const Durable *durable, char **reterr_text);
void manager_stop_parts(Manager *manager);
/* Fails the pending requests to join a cluster. */
void manager_drop_adoptions(Manager *manager);
/* Creates the transport. It listens on the sockets from systemd, or on the address in node.yaml. */
int manager_listen(Manager *manager, char **reterr_text);
/* The work of "quctl init". -EINVAL: an option is invalid. */
int manager_initialize(
                Manager *manager, const InitOptions *options, bool *ret_made_secret, char **reterr_text);
/* "quctl init" with the settings of store/environment.h. */
int manager_init_from_environment(Manager *manager, char **reterr_text);
/* Resets this node without asking its cluster. */
void manager_forget_identity(Manager *manager, Call *call);
/* ASK_RESET_NODE: leaves the cluster first. */
void manager_reset(Manager *manager, const char *node_id, Call *call);
/* Checks whether manager_listen() would succeed with this address. */
int manager_try_listen(Manager *manager, const TransportIdentity *identity, const char *address,
                uint16_t port, char **reterr_text);
