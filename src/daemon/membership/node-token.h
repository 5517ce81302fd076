/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* "quctl node token", on the new host. A member that has the token connects to this node, and adds it as
 * with the cluster secret (joining.h). Only the transport has the token's key, so a restart ends the
 * token. */

#include "membership/lifecycle.h"
#include "node/local.h"

/* Initializes the node if necessary. The answer has the token, which replaces an earlier one. */
void node_token_make(LocalNode *local, const Lifecycle *lifecycle, const InitOptions *options, Call *call);
/* When this node joins a cluster, or is reset. */
void node_token_end(LocalNode *local);
