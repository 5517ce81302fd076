/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "history/grouping.h"

#include <assert.h>

#include "model/page-data.h"

bool grouping_add(Grouping *grouping, Interval outage) {
        const bool is_first = grouping->n_incidents == 0;
        const int64_t joins_until = MIN(grouping->time.end, grouping->time.start + PAGE_TOGETHER_SEC);

        assert(is_first || outage.start >= grouping->time.start);

        if (is_first || outage.start > joins_until) {
                grouping->n_incidents++;
                grouping->time = outage;
                return true;
        }
        grouping->time.end = MAX(grouping->time.end, outage.end);
        return false;
}
