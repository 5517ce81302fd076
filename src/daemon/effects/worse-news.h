/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Tells the journal and the clients that a server has got worse: alerts/worse.h. */

#include "cluster/events.h"
#include "node/local.h"

/* For CLUSTER_WORSE. */
void worse_news_log(const ClusterEvent *event, const Value *after);
/* For that and CLUSTER_WORSE_AT. The node must have an observer. */
void worse_news_announce(LocalNode *local, const ClusterEvent *event, const Value *after);
