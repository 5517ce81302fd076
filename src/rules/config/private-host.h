/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which targets only one network can reach. */

#include "model/check.h"

/* A numeric address of a private network, of a link or of the host itself. A name never is one. */
bool text_is_private_address(const char *text);
/* A guess: such an address, a name without a dot, or a name in a domain such as .lan. */
bool host_looks_private(const char *host);
/* The same guess for an enabled or disabled check that names no nodes. A target on loopback is left to
 * config/own-host.h. */
bool check_shares_private_target(const Check *check);
