/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Reads cluster.yaml from this host's disk, because no method returns the secrets in it. */

#include "ctl/context.h"

/* Waits until the file is current, and prints any error. consequence: of a file that stays different, such
 * as "no backup was written". *ret must be NULL; free it with secret_free(). */
ExitStatus node_file_read(Context *context, const NodeInfo *node, const char *consequence, char **ret);
