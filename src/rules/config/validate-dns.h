/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The rules for dns checks and name servers. These return NULL for a valid value. The caller frees. */

#include "config/diagnostic.h"
#include "model/check.h"

Diagnostic *dns_settings_problem(const Check *check);
/* Whether the check can never succeed. Such a check may be stored, so this is only for new values. */
Diagnostic *dns_futility(const Check *check);
/* of a check; the name servers of the cluster must be addresses */
Diagnostic *name_servers_problem(char *const *resolvers);
