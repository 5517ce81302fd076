/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* resolvers.json, the servers of a DnsMemory. Without it, the node learns them again when its uplink works.
 * So a damaged file is ignored, and nothing waits for the write. */

#include "node/local.h"

char **resolvers_file_read(const LocalNode *local);          /* the caller frees them; may be NULL */
void resolvers_file_write(LocalNode *local, char **servers); /* copied */
