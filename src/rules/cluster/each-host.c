/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/each-host.h"

#include "base/list.h"
#include "model/findings.h"

bool check_is_of_each_host(const Value *value, const Check *check) {
        const Reachers *reach = check_reach(value, check);

        return reach && reach->each_host;
}

bool value_has_check_of_each_host(const Value *value) {
        size_t n;
        Record *const *records = value_slice(value, RECORD_REACH, &n);

        for (size_t i = 0; i < n; i++)
                if (((const Reachers *) records[i]->object)->each_host)
                        return true;
        return false;
}

uint64_t failed_hosts(const Value *value, const Reachers *reach) {
        uint64_t hosts = 0;

        FOREACH (const ListedFinding, failure, reach->failed)
                hosts |= nodes_to_mask(value, (char *[]){ failure->text, nullptr });
        return hosts;
}

/* If no host is left, the check is not observed, or is in maintenance itself: see check_hosts(). */
Voters each_host_voters(const Value *value, const Reachers *reach) {
        const Probers *probers = value_probers(value);
        const uint64_t hosts = nodes_to_mask(value, reach->nodes);
        const uint64_t excused = nodes_to_mask(value, probers->absent) |
                                 nodes_to_mask(value, probers->in_maintenance);
        const uint64_t left = (hosts & ~excused) | failed_hosts(value, reach);

        return left != 0 ? voters_of_mask(left) : voters_without_absent(value, voters_of_mask(hosts));
}
