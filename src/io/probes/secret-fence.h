/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps the secret of a check from a stranger at a private address: see cluster/secret-tries.h. The fence
 * looks the target up before the probe begins, because a login comes before the connection to the target. */

#include "probes/probe.h"

typedef struct SecretFence SecretFence;

/* Call it right after probe_start(). The probe abstains if its target is private, unless this node reaches
 * each of its addresses through one of these results of address_network(). They are copied, and may be
 * none. */
void probe_set_fence(Probe *probe, char *const *interfaces, bool is_in_container);

/* Private to probes/. */
/* Ends the probe, or frees the fence and calls `passed`. */
void secret_fence_start(Probe *probe, void (*passed)(Probe *probe));
void secret_fence_expire(Probe *probe);
SecretFence *secret_fence_free(SecretFence *fence);
