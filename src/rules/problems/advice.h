/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "model/problem.h"

/* The remedy for a terminal: 'run "quctl alert edit ops --smtp-port PORT", then "quctl alert test ops"'.
 * NULL: there is none. The caller frees the result. */
char *problem_advice(const Problem *problem);
/* 'retrying at WHEN; to try now, run …'. when: Problem.retry_at in the reader's words, or NULL. */
char *problem_advice_with_retry(const Problem *problem, const char *when);
