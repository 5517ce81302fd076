/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* resolvers.json: the resolvers and the IP versions that have reached the internet. Without it, the node
 * learns them again when its uplink works. So a damaged file is ignored, and nothing waits for the write. */

#include "net/dns-memory.h"
#include "net/family-memory.h"
#include "node/local.h"

/* Both memories must be empty. The caller frees dns->servers. */
void resolvers_file_read(const LocalNode *local, DnsMemory *dns, FamilyMemory *families);
void resolvers_file_write(LocalNode *local, const DnsMemory *dns, const FamilyMemory *families); /* copied */
