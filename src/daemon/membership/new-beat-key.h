/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Generates the cluster's key for beats (model/beat-key.h), and submits it. Both answer the call. */

#include "node/local.h"

void beat_key_create(LocalNode *local, Call *call); /* keeps a key that exists */
void beat_key_rotate(LocalNode *local, Call *call);
