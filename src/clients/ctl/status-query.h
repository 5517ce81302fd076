/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The checks that the summary of "quctl status" shows. If possible, the daemon chooses them. */

#include "ctl/check-list.h"
#include "problems/query.h"

#define STATUS_TERMINAL_ROWS 200

/* clang-format off */
#define STATUS_QUERY_FLAGS \
        { .name = "search", .value = "TEXT", .max = QUERY_SEARCH_MAX_BYTES, \
          .help = "Show only checks that contain this text" }, \
        { .name = "group", .value = "GROUP", \
          .choices = "attention attention-or-late down stale unstable up waiting disabled maintenance", \
          .help = "Show only one group, such as attention, down or maintenance" }, \
        { .name = "sort", .value = "ORDER", .names = &check_order_table, .standard = "urgency", \
          .help = "Sort by urgency, severity, name, response or tag" }, \
        { .name = "offset", .type = FLAG_NUMBER, .value = "N", .help = "Skip the first N checks" }, \
        { .name = "limit", .type = FLAG_NUMBER, .value = "N", \
          .standard = G_STRINGIFY(STATUS_TERMINAL_ROWS) " on a terminal", \
          .help = "Show at most N checks, or all with 0" }, \
        { .name = "fold", .type = FLAG_LIST, .value = "SECTION,…", \
          .help = "Only count the checks of these sections, in the JSON of --sort=tag" }
/* clang-format on */

bool status_query_is_given(const Arguments *arguments);                         /* one of these flags */
CheckQuery status_query_of(const Context *context, const Arguments *arguments); /* borrows from them */

/* Returns the results of QueryChecks(), and counts the selected checks in the list, as reading it does.
 * counts_alerts: CheckList.n_enabled and n_with_alert are needed too. cluster: lacks the time and the
 * checks. */
ExitStatus status_query_answer(Context *context, const CheckQuery *query, CheckList *list,
                bool counts_alerts, const ClusterReading *cluster, Answer **ret);

/* Completes CheckList.n_unprobed after the checks were read. Only the daemon knows the delay of CANNOT
 * PROBE, so this asks it if a check is stale. */
ExitStatus status_query_count_unprobed(Context *context, CheckList *list);
