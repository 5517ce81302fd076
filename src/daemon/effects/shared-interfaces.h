/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which networks this node shares with other nodes, for probes/secret-fence.h. */

#include "node/local.h"

/* The interfaces through which this node reaches one of these nodes at a private address. The caller frees
 * the list, which may be empty. */
[[nodiscard]] char **shared_interfaces(const LocalNode *local, char *const *node_ids);
