/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Each node makes its own explanation of a check. The node that the client asked merges them. */

#include "delivery/delivery-history.h"
#include "model/explanation.h"
#include "model/info.h"
#include "verdict/verdict.h"

/* This node's own data. The view must include its votes. */
typedef struct ExplanationSources {
        const Value *value; /* committed */
        const Check *check; /* from the value */
        const CheckView *view;
        const Judgement *judgement;
        const Recent *recent;       /* may be NULL */
        usec_t booted_at;           /* for recent_list() */
        const FailedProbe *failure; /* the last one of this node, or NULL */
        const DeliveryHistory *history;
        const char *node_id;
        const char *master;
        uint64_t term;
        bool quorum;
} ExplanationSources;
Explanation *explanation_new_of(const ExplanationSources *sources);

/* Merges and consumes another node's explanation of the same check. The master contributes rounds, all votes
 * and the messages that it withholds, other nodes only their own vote. All nodes contribute deliveries and
 * their own recent probes. Texts are sanitized first. */
void explanation_merge(Explanation *explanation, Explanation *other);
/* After the last merge: drops the deliveries that are remembered as pending, but will not be tried again. */
void explanation_drop_cancelled(Explanation *explanation, const Value *value);
/* After the last merge: fills in the names of the nodes. */
void explanation_name_nodes(Explanation *explanation, const Value *value);
/* Once, as the last step: fills in notified and undelivered. */
void explanation_add_notified(Explanation *explanation, const Value *value);
