/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the private view keeps from its readers, and whom it answers. */

#include "model/check.h"

/* The settings as YAML. Secrets are hidden, and so is all that a probe sends: users may have put a password
 * into a field that is no secret. The caller frees. */
char *private_settings(const Check *check);

/* Whether this value of the header Host is localhost or an IP address. Any other name may belong to a
 * foreign site that lets it resolve to this host, so that its scripts can read the view (DNS rebinding). */
bool private_host_is_allowed(const char *host);
