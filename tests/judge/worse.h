/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The clauses about trouble that gets worse: twins.c and noise.c have their days. laws.c lists them under
 * their laws. */

#include "truth.h"

char *unannounced(const Trial *trial);
char *hidden_by_lesser(const Trial *trial);
char *below_quota(const Trial *trial);
char *above_quota(const Trial *trial);
char *death_skips_first_level(const Trial *trial);
