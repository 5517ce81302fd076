/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "verdict/verdict.h"

/* Master: whether a majority is served a later end than the committed one, which needs more probes to count.
 * A voter is left out for an hour after the committed certificate has returned to it, because the target
 * then serves both. */
bool verdict_sees_renewal(const Verdict *verdict, const char *check_id, usec_t now_usec);
