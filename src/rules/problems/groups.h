/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The group of a check, and the order in which all clients list checks. */

#include "problems/reading.h"

/* In the order of lists. The first three need attention. */
typedef enum CheckGroup {
        GROUP_DOWN,
        GROUP_STALE,
        GROUP_UNSTABLE,
        GROUP_UP,
        GROUP_WAITING,
        GROUP_DISABLED,
        GROUP_COUNT
} CheckGroup;

CheckGroup check_group(const CheckInfo *check);
const char *check_group_name(CheckGroup group);  /* "waiting" */
const char *check_group_title(CheckGroup group); /* "Waiting for the first result" */

/* Always false for a disabled check, whose state is out of date. */
bool check_is(const CheckInfo *check, CheckState state);
const char *check_word(const CheckInfo *check); /* "down", "up", "unknown" or "disabled" */
/* states: such words. NULL or empty: any state. */
bool check_has_state(const CheckInfo *check, char *const *states);
/* It is up, and has the mark "unstable". An outage or a stale state is the greater news. */
bool check_is_unstable(const CheckInfo *check);
bool check_is_late(const CheckInfo *check);   /* a server that is still up, although its report is overdue */
bool check_is_marked(const CheckInfo *check); /* unstable or late */
/* Why a check has that mark. detail: CheckInfo.unstable_detail. last_failure: CheckInfo.unstable_until as
 * text, or NULL. The caller frees the result. */
char *instability_reason(Instability instability, const char *detail, const char *last_failure);
/* The nodes that keep failing while it is up, or NULL. */
const char *check_dissent(const CheckInfo *check);
const HoldInfo *check_find_hold(const CheckInfo *check, HoldKind kind); /* NULL: it has none */

/* The place of a check in lists. */
typedef struct CheckUrgency {
        CheckGroup group;
        bool is_later; /* within the group */
        usec_t down_since;
} CheckUrgency;
CheckUrgency check_urgency(const CheckInfo *check);
int urgency_compare(CheckUrgency a, CheckUrgency b);
/* The order of lists, for two CheckInfo. A stable sort leaves equal checks in the order of the
 * configuration. */
int check_compare_urgency(const void *a, const void *b);
bool check_is_listed(const CheckInfo *check, const ClusterReading *reading);
/* The listed checks in that order, borrowed from the reading. The caller frees the array. */
GPtrArray *checks_by_urgency(const ClusterReading *reading);
