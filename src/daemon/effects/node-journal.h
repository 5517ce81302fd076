/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Logs local events: leader, lease, disk and probes. effects/announcements.h logs the cluster's events. */

#include "core/core.h"
#include "node/local.h"

/* Most effects cause no entry. */
void node_journal_effect(const LocalNode *local, const CoreEffect *effect);

/* this node's answer to a round */
void node_journal_vote(const Check *check, const Observation *observation);
/* this node cannot probe the check, or can again */
void node_journal_abstention(const Check *check, const Observation *observation);
void node_journal_overload(bool overloaded);
