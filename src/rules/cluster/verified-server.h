/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Many healthy databases have a self-signed certificate. So a check that has never verified a certificate of
 * its server abstains for an unknown issuer or name. If it has verified one, clients that verify are locked
 * out by the new one, and the check is down.
 *
 * The cluster state gives each node the same answer, also after a restart. The Certificate record exists
 * once the voters have verified one, and ends when the check gets another server. Where that record cannot
 * tell, the check counts as having verified one. */

#include "cluster/value.h"

bool check_may_have_verified_server(const Value *value, const Check *check);
