/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Loads the cluster state at startup, and verifies all digests and hashes. */

#include "store/meta.h"
#include "store/store.h"

/* Returns 1 if a value was converted from a former format, so that it differs from the rows.
 * -EBADMSG and what is wrong in reterr_why */
int load_durable(sqlite3 *db, const Meta *meta, Durable **ret, char **reterr_why);
