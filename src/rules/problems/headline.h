/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The list of problems in brief: a sentence for each kind, or its first few entries. */

#include "problems/outage-words.h"
#include "problems/overview.h"

/* Fills in the state and the texts, from the counts and the problems. blindness: why this node knows nothing
 * current, or NULL. titled: the outages without those of lost nodes, which get a sentence of their own. */
void headline_write(Overview *overview, const char *blindness, OutageTally outages, OutageTally titled);

/* The caller frees the following texts. */

/* The rest of its text, and what else needs attention: " Node charlie is offline.", or empty. */
char *overview_after_headline(const Overview *overview);
/* For a line that has the quorum and the number of outages already. Empty if nothing else needs a person. */
char *overview_other_troubles(const Overview *overview);

/* For a client that also lists the checks and nodes: the problems that these rows do not show, the worst
 * first and at most max_per_kind of a kind. They are borrowed, and the caller frees the array. *ret_n_more:
 * how many are left out. */
GPtrArray *overview_beside_rows(const Overview *overview, unsigned max_per_kind, unsigned *ret_n_more);
