/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The names that need no name server: those of hosts(5), and localhost (RFC 6761 section 6.3). */

#include <stdio.h>

#include "base/limits.h"
#include "net/address.h"

/* Returns how many addresses of that family or AF_UNSPEC the host has, or -errno if the file exists but
 * cannot be read now. */
int hosts_find(const char *file, const char *host, int family, Address ret[static ADDRESSES_MAX]);
size_t hosts_search(FILE *file, const char *host, int family, Address ret[static ADDRESSES_MAX]);
/* The first name in the line that has this name, or whose address has it for PTR records. NULL: there is
 * none. The caller frees. */
char *hosts_canonical_name(const char *file, const char *name);
