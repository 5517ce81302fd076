/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The stub of systemd-resolved answers some names by itself: see "Synthetic records" in systemd-resolved(8).
 * Only for these is it bypassed, since it alone knows which server has which domain. */

#include "net/dns-config.h"

/* Whether one of the servers is that stub, and would not ask the DNS for the name. */
bool dns_stub_hides(const DnsConfig *config, const char *name);
/* The servers behind it, as in ResolverOptions. NULL: none is known. The caller frees. */
char *dns_stub_servers(void);
