/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What a node knows of a check. Every output words this answer, and works out none of its own: status,
 * dashboard, applet, pages, metrics and the systemd targets. */

#include "consensus/consensus.h"
#include "model/info.h"
#include "verdict/verdict.h"

typedef struct Knowledge {
        CheckState state;   /* the last one that this node has seen committed */
        usec_t since;       /* CLOCK_REALTIME; 0: never */
        Doubt doubt;        /* DOUBT_NONE: the state is current, and is up or down */
        usec_t stale_since; /* CLOCK_REALTIME; 0 unless doubt_is_stale() */
        /* the voters that see the check fail now, and all voters; 0 unless the state is current, and all
         * probe the same target */
        uint64_t failing;
        uint64_t voters;
} Knowledge;

/* What the answers are made of. Both clocks are read at the same moment. */
typedef struct KnowledgeNow {
        const Consensus *consensus;
        const Verdict *verdict;
        usec_t boottime;
        usec_t realtime;
} KnowledgeNow;

/* Nothing is known of a check that does not exist. ret_view may be NULL. It receives the result of
 * verdict_view() without the single votes, and with the staleness of this answer, which the caller frees. */
Knowledge knowledge_of_check(const KnowledgeNow *now, const char *check_id, CheckView **ret_view);
/* Only `doubt` and `stale_since`: whether this node's whole copy of the cluster state is current. */
Knowledge knowledge_of_cluster(const KnowledgeNow *now);
