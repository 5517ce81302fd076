/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Rotation of the cluster secret and of this node's key.
 *
 * A new secret is one commit. Every node copies it to node.yaml, at the latest when it starts.
 *
 * A new key takes three steps, and the peers accept this node after a crash between any two:
 *
 * 1. Commit its fingerprint as next_fingerprint. The peers accept both keys.
 * 2. Replace the key on disk, atomically. Until then the new key is only in memory.
 * 3. Commit it as the only key. The node repeats this step until it succeeds, also after a restart. */

#include "node/local.h"

typedef struct Rotation Rotation;

Rotation *rotation_new(LocalNode *local);
void rotation_abort(Rotation *rotation); /* fails a pending call; accepts NULL */
Rotation *rotation_free(Rotation *rotation);

void rotation_of_secret(LocalNode *local, Call *call);
void rotation_of_key(Rotation *rotation, Call *call);

void rotation_committed(Rotation *rotation);
/* For a cluster state without a secret: that of this node, or a new one if quptime has not generated that.
 * The caller frees it. */
char *rotation_secret_to_share(const LocalNode *local);
/* Lets a member with the cluster secret add this node. */
void rotation_offer_secret(LocalNode *local);
