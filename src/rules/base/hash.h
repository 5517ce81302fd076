/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Hashes that all nodes must compute alike, in every version. They do not resist an attacker. */

#include <stdint.h>

/* Every bit of the result depends on every bit of x. */
uint64_t hash_mix(uint64_t x);
uint64_t hash_text(const char *text);
