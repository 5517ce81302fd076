/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Texts about checks and test messages that quctl and the dashboard both show. */

#include "display/text.h"
#include "model/explanation.h"
#include "model/info.h"
#include "problems/overview.h"

/* Describes the results of TestAlert, or of TestCheck if is_check. Caller frees. */
char *test_results_text(const GPtrArray *results, bool is_check, bool *ret_delivered);

/* Table cells. Caller frees. */
char *check_alerts_text(const GPtrArray *alerts); /* of NotifiedAlert: "oncall*,boss", or "-" */
char *check_state_text(const CheckInfo *check, usec_t now_realtime);
char *check_votes_text(const CheckInfo *check, usec_t now_realtime);
/* What fails, or else what is worth knowing about a healthy check. */
char *check_detail_text(const CheckInfo *check, usec_t now_realtime, bool for_people);
/* instability_reason() in the client's time zone. until: CheckInfo.unstable_until. */
char *unstable_reason(Instability instability, const char *detail, usec_t until, usec_t now_realtime);

Color vote_color(const ExplainedVote *vote);
Color severity_color(Severity severity);
Color headline_color(CheckState state);
Color overview_color(const Overview *overview);
