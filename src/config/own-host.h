/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A target such as localhost is another service on each node, so a majority says nothing about any of
 * them. */

#include "model/check.h"

/* The target is the probing host itself, and several hosts vote. peers: of Peer. */
bool check_means_several_hosts(const Check *check, const GPtrArray *peers);
