/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <stdint.h>

/* Derives a UUID (RFC 9562, version 4) from a random seed and advances the seed. The caller frees it. */
char *uuid_new(uint64_t *seed);

/* Derives an independent seed. */
uint64_t uuid_seed(uint64_t *seed);
