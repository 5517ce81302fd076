/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <stddef.h>

/* The fewest voters that are more than half of them. */
size_t majority_of(size_t n_voters);
