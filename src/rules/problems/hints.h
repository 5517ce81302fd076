/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The problems that only the daemon of a node can see. It offers them as NodeInfo.problems, and also words
 * them as NodeInfo.hint.  */

#include "model/problem.h"
#include "problems/reading.h"

/* The most important one comes first. */
typedef enum Hint {
        HINT_REMOVED,
        HINT_REMOVAL_CLAIMED,
        HINT_DISK_FAILED,
        HINT_UNKNOWN_NODE,
        HINT_NO_QUORUM,
        HINT_SECOND_CLUSTER,
        HINT_CLOCKS_DISAGREE,
        HINT_CLOCK_WRONG,
        HINT_UNCOUNTED,
        HINT_HEARTBEAT_STOPPED,
        HINT_HEARTBEAT_FAILS,
        HINT_OVERLOADED,
        HINT_OTHER_PORT,
        HINT_NO_SPARE_NODE,
        HINT_TWO_NODES,
        HINT_FOUR_NODES,
        HINT_EDIT_REJECTED,
        _HINT_MAX
} Hint;

const char *hint_text(Hint hint);       /* a fact, and advice for a terminal */
const char *hint_plain_text(Hint hint); /* names no command */
/* Appends nothing if the rows of the nodes show the same problem. directory: NodeInfo.directory */
void hint_add_problem(Hint hint, const char *directory, GPtrArray *problems);

/* Appends copies of NodeInfo.problems. */
void problems_of_this_node(const NodeInfo *node, usec_t now, GPtrArray *problems);
