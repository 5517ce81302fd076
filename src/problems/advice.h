/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Keeps facts and advice apart. The caller frees all results. */

#include "model/problem.h"

/* The hint of a node, for readers without a shell. Accepts NULL. It is never for the words of a job or a
 * server. "an edit was rejected; run quctl doctor" loses its second clause. */
char *text_without_advice(const char *text);

/* The remedy for a terminal: 'run "quctl alert edit ops --smtp-port PORT", then "quctl alert test ops"'.
 * NULL: there is none. */
char *problem_advice(const Problem *problem);
