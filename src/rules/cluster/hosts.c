/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/hosts.h"

#include "cluster/each-host.h"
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

uint64_t check_hosts(const Value *value, const Check *check) {
        const Check *sole;

        if (check_is_of_each_host(value, check))
                return voters_that_reach(value, check, (Earned){}).mask;
        sole = check_sole_node(value, check);
        return sole && check_runs_on_its_node(check) ? nodes_to_mask(value, (char *[]){ sole->id, NULL })
                                                     : 0;
}

uint64_t check_hosts_of_outage(const Value *value, const Check *check) {
        const Reachers *reach = check_reach(value, check);

        return reach && reach->failed ? failed_hosts(value, reach) : check_hosts(value, check);
}

const Check *check_of_node(const Value *value, size_t rank) {
        return value_object(value, RECORD_CHECK, value_voter(value, rank));
}

/* check may be NULL. */
static bool selects(const Period *period, const Check *check) {
        return check && period_covers(period, check->id, check->tags);
}

static uint64_t selected_nodes(const Value *value, const Period *period) {
        uint64_t nodes = 0;

        for (size_t i = 0; !period->all && i < value_n_voters(value); i++)
                if (selects(period, check_of_node(value, i)))
                        nodes |= UINT64_C(1) << i;
        return nodes;
}

uint64_t nodes_in_maintenance(const Value *value, usec_t realtime_usec) {
        uint64_t nodes = 0;
        size_t n;
        Record *const *records = value_slice(value, RECORD_PERIOD, &n);

        for (size_t i = 0; i < n; i++) {
                const Period *period = records[i]->object;

                if (period->start <= realtime_usec && realtime_usec < period->end)
                        nodes |= selected_nodes(value, period);
        }
        return nodes;
}

bool period_reaches(const Value *value, const Period *period, const Check *check) {
        uint64_t hosts;

        if (selects(period, check))
                return true;
        hosts = check_hosts(value, check);
        return hosts != 0 && (hosts & ~selected_nodes(value, period)) == 0;
}

bool period_selects_node(const Value *value, const Period *period) {
        return selected_nodes(value, period) != 0;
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
