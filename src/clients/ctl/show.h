/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The tables of status and the list verbs. Columns and legends match those of qu. */

#include "ctl/context.h"
#include "display/text.h"
#include "model/info.h"

void show_node_info(const NodeInfo *node);
void show_peers(const Context *context, const GPtrArray *peers);
Color check_state_color(const CheckInfo *check);
void show_checks(const Context *context, const GPtrArray *checks, bool with_tags, usec_t now_realtime);

/* Prints nothing, not even the heading, if no alert is failing. */
void show_failing_alerts(const GPtrArray *alerts, const char *heading);
