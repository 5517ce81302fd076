/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/groups.h"

#include "base/text.h"
#include "model/node-check.h"

/* ---- one check ---- */

bool check_is(const CheckInfo *check, CheckState state) {
        return !check->check.disabled && check_info_state(check) == state;
}

const char *check_word(const CheckInfo *check) {
        return check->check.disabled ? "disabled" : check_state_to_string(check_info_state(check));
}

bool check_has_state(const CheckInfo *check, char *const *states) {
        return !states || !*states || strv_has(states, check_word(check));
}

bool check_is_unstable(const CheckInfo *check) {
        return check_is(check, CHECK_UP) && check->instability != INSTABILITY_NONE;
}

bool check_is_late(const CheckInfo *check) {
        return check_is(check, CHECK_UP) && check->late_since > 0;
}

bool check_is_marked(const CheckInfo *check) {
        return check_is_unstable(check) || check_is_late(check);
}

/* No signal announces the detail, so a client may have none yet, or one of an earlier phase. After a
 * restart, the mark also outlasts the failures that the nodes remember. An outage does not move
 * last_failure, so probes may have failed since then. */
char *instability_reason(Instability instability, const char *detail, const char *last_failure) {
        if (instability == INSTABILITY_SETTLING && last_failure)
                return g_strdup_printf(
                                "no brief failure since %s; waiting for more good probes", last_failure);
        if (instability == INSTABILITY_SETTLING)
                return g_strdup("waiting for a run of good probes");
        if (text_is_set(detail))
                return g_strdup(detail);
        if (instability == INSTABILITY_UPLINK)
                return g_strdup("some probes have timed out; the connection of the node may be the cause");
        return g_strdup("some probes have failed");
}

const char *check_dissent(const CheckInfo *check) {
        return check_is(check, CHECK_UP) && text_is_set(check->dissent) ? check->dissent : NULL;
}

const HoldInfo *check_find_hold(const CheckInfo *check, HoldKind kind) {
        FOREACH (const HoldInfo, hold, check->holds)
                if (hold->kind == kind)
                        return hold;
        return NULL;
}

/* ---- groups ---- */

static const struct {
        const char *name, *title;
} groups[GROUP_COUNT] = {
        [GROUP_DOWN] = { "down", "Down" },
        [GROUP_STALE] = { "stale", "No current state" },
        [GROUP_UNSTABLE] = { "unstable", "Unstable" },
        [GROUP_UP] = { "up", "Up" },
        [GROUP_WAITING] = { "waiting", "Waiting for the first result" },
        [GROUP_DISABLED] = { "disabled", "Disabled" },
};

CheckGroup check_group(const CheckInfo *check) {
        if (check->check.disabled)
                return GROUP_DISABLED;
        if (check_is(check, CHECK_DOWN))
                return GROUP_DOWN;
        if (check_is(check, CHECK_UP))
                return check_is_unstable(check) ? GROUP_UNSTABLE : GROUP_UP;
        return check->stale_since > 0 ? GROUP_STALE : GROUP_WAITING;
}

const char *check_group_name(CheckGroup group) {
        return groups[group].name;
}

const char *check_group_title(CheckGroup group) {
        return groups[group].title;
}

/* ---- order ---- */

static bool is_explained(const CheckInfo *check) {
        return check_find_hold(check, HOLD_BEHIND) || check_find_hold(check, HOLD_MAINTENANCE) ||
               check_find_hold(check, HOLD_ACKNOWLEDGED);
}

/* Up, but a node fails or cannot probe. */
static bool is_disputed(const CheckInfo *check) {
        return check_group(check) == GROUP_UP && (text_is_set(check->detail) || check_dissent(check));
}

CheckUrgency check_urgency(const CheckInfo *check) {
        const CheckGroup group = check_group(check);

        if (group == GROUP_DOWN)
                return (CheckUrgency){ group, .is_later = is_explained(check), .down_since = check->since };
        return (CheckUrgency){ group, .is_later = !is_disputed(check) && !check_is_late(check) };
}

/* Outages that need a person come first, and among them the newest. */
int urgency_compare(CheckUrgency a, CheckUrgency b) {
        if (a.group != b.group)
                return (int) a.group - (int) b.group;
        if (a.is_later != b.is_later)
                return a.is_later ? 1 : -1;
        return (a.down_since < b.down_since) - (a.down_since > b.down_since);
}

int check_compare_urgency(const void *a, const void *b) {
        return urgency_compare(check_urgency(a), check_urgency(b));
}

static int compare_items(const void *a, const void *b) {
        return check_compare_urgency(*(CheckInfo *const *) a, *(CheckInfo *const *) b);
}

bool check_is_listed(const CheckInfo *check, const ClusterReading *reading) {
        return reading->shows_node_checks || !node_check_is_hidden(check);
}

GPtrArray *checks_by_urgency(const ClusterReading *reading) {
        GPtrArray *checks = g_ptr_array_new();

        FOREACH (CheckInfo, check, reading->checks)
                if (check_is_listed(check, reading))
                        g_ptr_array_add(checks, check);
        g_ptr_array_sort(checks, compare_items);
        return checks;
}
