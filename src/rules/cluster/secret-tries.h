/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A try for a vote sends no secret to a stranger.
 *
 * For example, a check logs in at http://192.168.1.50/ at home. The rented bravo has another machine at that
 * address, and without verified TLS it cannot tell the two apart. So only trusted nodes may send the secret
 * to a private address:
 *
 *   Until a node has a vote   the nodes in Reachers.trying. That list begins with the node that took the
 *                             check. The master adds one more whenever all of them have failed.
 *   From then on              the nodes that have passed there.
 *
 * Any other node tries only if it reaches a trusted node through the same interface as the target, and so is
 * in its network. probes/secret-fence.h tests that. */

#include "cluster/reach.h"

/* Whether a secret of the check would travel without verified TLS, to a server that may be private. */
[[nodiscard]] bool check_exposes_secret(const Value *value, const Check *check);
/* As Voters.mask: the nodes that may try until one has a vote. */
[[nodiscard]] uint64_t nodes_whose_turn_it_is(const Value *value, const Check *check);
/* NULL if the node may probe any address. Otherwise the IDs of the trusted nodes, which may be none. The
 * caller frees. */
[[nodiscard]] char **secret_fence_of(const Value *value, const Check *check, const char *node_id);
/* Whether the probe has ended at that fence. */
[[nodiscard]] bool probe_was_fenced(const Observation *probe);

#define FENCE_FIELD "nodes" /* Reason.field of such a probe, whose kind is REASON_PASSWORD_WITHHELD */
