/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "alerts/unmonitored.h"

#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/majority.h"
#include "cluster/paths.h"
#include "cluster/voters.h"
#include "model/stored-reasons.h"

/* A node that only does not count for the quorum still probes and votes. */
static bool still_votes(const CheckStatus *status) {
        g_autoptr(GPtrArray) reasons = stored_reasons_get(&check_status_type, status);

        return reasons_find(reasons, REASON_NODE_UNCOUNTED) || reasons_find(reasons, REASON_DISK_FAILING) ||
               reasons_find(reasons, REASON_NODE_REBOOTS);
}

static bool is_away(const Value *value, const char *node_id) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, node_id);

        return status && status->state == CHECK_DOWN && !still_votes(status);
}

/* As Voters.mask. */
static uint64_t find_away(const Value *value) {
        uint64_t away = 0;

        for (size_t i = 0; i < value_n_voters(value); i++)
                if (is_away(value, value_voter(value, i)))
                        away |= UINT64_C(1) << i;
        return away;
}

/* With `probes`, any eligible node takes the place of a voter that is away. At a private target, any node
 * that has reached it is enough, unless another one has contradicted it. */
static bool lacks_majority(const Value *value, const Check *check, int rank, uint64_t away) {
        const Reachers *reach = check_reach(value, check);
        Check unlimited = *check;
        Voters eligible;
        size_t n_left;

        if (reach) {
                eligible = voters_that_reach(value, check, (Earned){});
                return voters_include(eligible, rank) &&
                       (eligible.mask & ~away & ~nodes_to_mask(value, reach->contradicted)) == 0;
        }
        unlimited.probes = (char *) PROBES_ALL;
        eligible = check_voters(value, &unlimited);
        n_left = (size_t) __builtin_popcountll(eligible.mask & ~away);
        return voters_include(eligible, rank) && n_left < majority_of(check_voters(value, check).n);
}

static Unmonitored *shorten(GPtrArray *names) {
        g_autoptr(GStrvBuilder) first = g_strv_builder_new();
        Unmonitored *unmonitored = unmonitored_new();
        size_t size = 0;

        g_ptr_array_sort(names, compare_strings_at);
        for (unsigned i = 0; i < MIN(names->len, UNMONITORED_NAMES_MAX); i++) {
                size += strlen(names->pdata[i]);
                if (size <= UNMONITORED_NAMES_MAX_BYTES)
                        g_strv_builder_add(first, names->pdata[i]);
        }
        unmonitored->names = g_strv_builder_end(first);
        unmonitored->total = names->len;
        return unmonitored;
}

static void add_checks_of_node(const Value *value, const Check *node, const Alert *alert, GPtrArray *names) {
        const uint64_t away = find_away(value);
        const int rank = value_voter_rank(value, node->id);
        size_t n;
        Record *const *records = value_slice(value, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (!check->disabled && check->type != CHECK_NODE && alert_applies(alert, check) &&
                                lacks_majority(value, check, rank, away))
                        g_ptr_array_add(names, check->name ?: check->id);
        }
}

static void add_checks_behind(
                const Value *value, const char *path_id, const Alert *alert, GPtrArray *names) {
        const Check *path = value_object(value, RECORD_CHECK, path_id);
        g_autoptr(GPtrArray) behind = path ? checks_behind(value, path) : NULL;

        FOREACH (const Check, check, behind)
                if (!check->disabled && alert_applies(alert, check))
                        g_ptr_array_add(names, check->name ?: check->id);
}

Unmonitored *unmonitored_find(const Value *value, const NoticeItem *item, const Alert *alert) {
        const Check *cause = item->transition->check;
        g_autoptr(GPtrArray) names = NULL;

        if (item->event != NOTICE_DOWN || !value_is_down(value, cause->id))
                return NULL;

        names = g_ptr_array_new();
        if (cause->type != CHECK_NODE)
                add_checks_behind(value, cause->id, alert, names);
        else if (is_away(value, cause->id))
                add_checks_of_node(value, cause, alert, names);
        return names->len > 0 ? shorten(names) : NULL;
}
