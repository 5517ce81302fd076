/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "net/address.h"

/* Converts the international labels of a name to their xn-- form, as browsers and curl do (UTS 46,
 * non-transitional). A label that has no such form stays as it is. The caller frees. */
char *dns_name_to_ascii(const char *name);

/* Whether hosts may know the name without the DNS: it has one label, or ends in ".local". */
bool dns_name_is_local(const char *name);
bool dns_name_is_of_mdns(const char *name); /* one label before ".local": RFC 6762 section 3 */
/* The name for PTR records: RFC 1035 section 3.5, RFC 3596 section 2.5. The caller frees. */
char *dns_name_of_address(const Address *address);
char *dns_name_random(const char *domain); /* one that no cache has; the caller frees */
