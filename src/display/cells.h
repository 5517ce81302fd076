/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Texts about checks and test messages that quctl and the dashboard both show. */

#include "display/text.h"
#include "model/explanation.h"
#include "model/info.h"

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
/* It is up, and has the mark "unstable". An outage or a stale state is the greater news. */
bool check_is_unstable(const CheckInfo *check);
/* Why a check has that mark. detail: CheckInfo.unstable_detail; the result may borrow from it. */
const char *instability_reason(Instability instability, const char *detail);
/* The nodes that keep failing while it is up, or NULL. */
const char *check_dissent(const CheckInfo *check);

Color vote_color(const ExplainedVote *vote);
Color headline_color(CheckState state);
