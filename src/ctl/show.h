/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The tables of status and the list verbs. Columns and legends match those of qu. */

#include "ctl/context.h"
#include "model/info.h"

void show_node(const NodeInfo *node);
void show_peers(const Context *context, const GPtrArray *peers);
void show_checks(const Context *context, const GPtrArray *checks, usec_t now_realtime);

/* Prints nothing, not even the heading, if no alert is failing. */
void show_failing_alerts(const GPtrArray *alerts, const char *heading);

/* Describes the results of TestAlert, or of TestCheck if is_check. Caller frees. */
char *test_results_text(const GPtrArray *results, bool is_check, bool *ret_delivered);

/* Table cells. Caller frees. */
char *check_alerts_text(const GPtrArray *alerts); /* of NotifiedAlert: "oncall*,boss", or "-" */
char *check_state_text(const CheckInfo *check, usec_t now_realtime);
char *check_votes_text(const CheckInfo *check);
/* What fails, or else what is worth knowing about a healthy check. */
char *check_detail_text(const CheckInfo *check, usec_t now_realtime);
/* Always false for a disabled check, whose state is out of date. */
bool check_is(const CheckInfo *check, CheckState state);
