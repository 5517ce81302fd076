/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Finds the check that /probe?target=…&module=… means. The rules are in quptime-http(8). */

#include "model/info.h"

typedef struct ProbeTargets ProbeTargets;

ProbeTargets *probe_targets_new(const GPtrArray *checks); /* of CheckInfo, borrowed; NULL: none */
ProbeTargets *probe_targets_free(ProbeTargets *targets);

/* module and hostname may be NULL. The checks of `targets` have masked keys, so with_target lists those that
 * the daemon has found for the whole target, or is NULL.
 * -ENOENT: no check fits. -ENOTUNIQ: several fit equally well. */
int probe_targets_find(const ProbeTargets *targets, const char *target, const char *module,
                const char *hostname, const GPtrArray *with_target, const CheckInfo **ret);
