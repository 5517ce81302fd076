/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The findings about poor lines between nodes. They stay for an hour after the trouble. */

#include "node/local.h"

GPtrArray *lines_slow(const LocalNode *local); /* of SlowLink, as this node has seen them */
/* links: those that the node has seen; may be NULL. A link that the findings already have is skipped. */
void lines_report_slow(
                const LocalNode *local, const char *node_id, const GPtrArray *links, GPtrArray *findings);
void lines_report_elections(const LocalNode *local, GPtrArray *findings);
/* needed: the least election timeout that would do. The caller frees the text. */
char *lines_remedy(const LocalNode *local, usec_t needed);
