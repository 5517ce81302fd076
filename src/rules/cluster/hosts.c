/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/hosts.h"

#include "config/own-host.h"

const Check *check_sole_node(const Value *value, const Check *check) {
        const char *sole = NULL;

        for (size_t i = 0; i < value_n_voters(value); i++) {
                const char *node_id = value_voter(value, i);

                if (check->nodes && !peer_is_among(value_peer(value, node_id), check->nodes))
                        continue;
                if (sole)
                        return NULL;
                sole = node_id;
        }
        return sole ? value_object(value, RECORD_CHECK, sole) : NULL;
}

/* check may be NULL. */
static bool selects(const Period *period, const Check *check) {
        return check && period_covers(period, check->id, check->tags);
}

bool period_reaches(const Value *value, const Period *period, const Check *check) {
        return selects(period, check) ||
               (selects(period, check_sole_node(value, check)) && check_runs_on_its_node(check));
}

bool period_selects_node(const Value *value, const Period *period) {
        for (size_t i = 0; !period->all && i < value_n_voters(value); i++)
                if (selects(period, value_object(value, RECORD_CHECK, value_voter(value, i))))
                        return true;
        return false;
}

GPtrArray *period_hosted_checks(const Value *value, const Period *period) {
        GPtrArray *ids = g_ptr_array_new();
        size_t n;
        Record *const *records = value_slice(value, RECORD_CHECK, &n);

        if (!period_selects_node(value, period))
                return ids;
        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (!selects(period, check) && period_reaches(value, period, check))
                        g_ptr_array_add(ids, check->id);
        }
        return ids;
}
