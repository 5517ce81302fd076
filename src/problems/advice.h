/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps facts and advice apart. The caller frees all results. */

#include "model/problem.h"

/* A hint, or the reason of a probe or sender, for readers without a shell. Accepts NULL.
 * "the registry gives no expiry date; enter it with --expires" loses its second clause. */
char *text_without_advice(const char *text);
/* "CLAIM: REASON", or the claim alone if the reason is empty. The reason loses its advice. */
char *fact_with_reason(char *claim_consumed, const char *reason);

/* The remedy for a terminal: 'run "quctl alert edit ops --smtp-port PORT", then "quctl alert test ops"'.
 * NULL: there is none. */
char *problem_advice(const Problem *problem);
