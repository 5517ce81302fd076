/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Seeds for the pure code, from random_bytes(). */

#include <stdint.h>

uint64_t random_uint64(void);
